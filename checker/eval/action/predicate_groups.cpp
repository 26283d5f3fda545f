// A predicate, taken apart into what can be asked by itself.
#include "checker/eval/scopes.h"

namespace kelpie::eval {

// False: there are too many.
bool Machine::PlanPredicate(NodeId id, GroupPlace& place, Value* f, std::vector<GroupPlace>& places) {
  constexpr std::size_t kGroupsMax = 64;  // each is asked by itself
  const Node& node = nodes_[id];
  if (node.op == Opcode::kAnd) {
    for (const NodeId operand : code_->list(node)) {
      if (!PlanPredicate(operand, place, f, places)) return false;
    }
    return true;
  }
  if (node.op == Opcode::kInline) {
    GroupPlace inner = place;
    const program::Call& call = code_->calls[node.b];
    for (const SlotId slot : call.memo_slots) f[slot] = Value::Unset();
    inner.cleared.insert(inner.cleared.end(), call.memo_slots.begin(), call.memo_slots.end());
    return PlanPredicate(node.a, inner, f, places);
  }
  if (node.op == Opcode::kForAll && HasFixedSets(node)) {
    bool goes_on = true;
    ForEachBound(node, 0, 0, place, f,
                 [&](GroupPlace& inner) { return goes_on = PlanPredicate(node.a, inner, f, places); });
    return goes_on;
  }
  places.push_back(place);
  places.back().node = id;
  return places.size() <= kGroupsMax;
}

std::optional<std::size_t> Machine::PredicateGroups(ExprId predicate) {
  const auto [known, is_new] = predicate_places_.try_emplace(predicate.index);
  std::optional<std::vector<GroupPlace>>& groups = known->second;
  if (!is_new) return groups ? std::optional(groups->size()) : std::nullopt;
  if (options_.counts_truths) return std::nullopt;
  Entry entry(*this);
  try {
    Value* f = entry.Start(CompiledFor(predicate, Mode::kStep));
    // Of a large function or set what changed is looked at, element by element.
    const Increment& increment = now_.compiled->increment;
    const bool is_function = increment.form == Increment::Form::kFunctionSet;
    const bool is_fixed = is_function && nodes_[nodes_[increment.root].b].op == Opcode::kOnce;
    if ((is_function && !is_fixed) || increment.form == Increment::Form::kSubset) return std::nullopt;
    std::vector<GroupPlace> places;
    GroupPlace place;
    const NodeId root = code_->units[0].body;
    if (!PlanPredicate(root, place, f, places)) {
      places.assign(1, {});
      places[0].node = root;
    }
    for (const GroupPlace& made : places) {
      if (!IsOfStateAlone(made)) return std::nullopt;
    }
    groups = std::move(places);
  } catch (const EvalFailure&) {
    return std::nullopt;  // met again where the whole is asked
  }
  return groups->size();
}

Result<bool> Machine::HoldsGroup(ExprId predicate, std::size_t group, const State& state, const State* next,
                                 Reads* reads) {
  const GroupPlace& place = (*predicate_places_.at(predicate.index))[group];
  Entry entry(*this);
  try {
    Value* f = BeginEvaluation(entry, predicate, &state, next);
    now_.reads = reads;
    now_.next_from = next != nullptr ? static_cast<std::uint32_t>(state.size()) : 0;
    for (const auto& [slot, value] : place.bindings) f[slot] = value;
    for (const SlotId slot : place.cleared) f[slot] = Value::Unset();
    return Test(place.node, f);
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

}  // namespace kelpie::eval
