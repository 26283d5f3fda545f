// Next, taken apart into groups of steps.
#include <algorithm>

#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/scopes.h"

namespace kelpie::eval {

namespace {

constexpr std::size_t kGroupsMax = 4096;

}  // namespace

const std::vector<StepGroup>& Machine::StepGroups() {
  if (!groups_.empty()) return groups_;
  Entry entry(*this);
  Value* f = nullptr;
  try {
    f = entry.Start(CompiledFor(program_.next, Mode::kStep));
  } catch (const EvalFailure&) {
    group_places_.assign(1, {});  // one group, whose steps meet the error again
    groups_.emplace_back();
    return groups_;
  }
  const NodeId root = code_->units[0].body;
  try {
    GroupPlace place;
    if (!options_.counts_truths) PlanGroups(root, place, f);
  } catch (const EvalFailure&) {
    group_places_.clear();  // met again, in its turn, where the whole is asked
  }
  if (group_places_.empty() || group_places_.size() > kGroupsMax) {
    group_places_.assign(1, {});
    group_places_[0].node = root;
  }
  for (const GroupPlace& place : group_places_) {
    StepGroup& group = groups_.emplace_back();
    group.is_cachable = IsOfStateAlone(place) && !options_.counts_truths;
    const Node& node = nodes_[place.node];
    if (node.op != Opcode::kExists || !node.is_step()) continue;
    const Binder& first = code_->binders[node.b];
    if (first.is_tuple || first.set == kNoNode || nodes_[first.set].op != Opcode::kVariable) continue;
    group.elements_of = nodes_[first.set].a;
  }
  return groups_;
}

// Does what stands there depend on the state and the group's bindings alone, without effects?
bool Machine::IsOfStateAlone(const GroupPlace& place) const {
  CodeFootprint footprint(*code_);
  footprint.Add(place.node);
  std::set<SlotId> bound(place.cleared.begin(), place.cleared.end());
  for (const auto& binding : place.bindings) bound.insert(binding.first);
  return footprint.is_clean() && !footprint.ReadsOtherLocals(bound);
}

// Are all its sets there whatever the state is?
bool Machine::HasFixedSets(const Node& quantifier) const {
  const auto binders = code_->bound(quantifier);
  CodeFootprint sets(*code_);
  for (const Binder& binder : binders) {
    if (binder.set == kNoNode) return false;
    sets.Add(binder.set);
  }
  return sets.is_clean() && sets.variables().empty();
}

// Down through disjunctions, operators put in place, and quantifiers over sets that no state changes.
void Machine::PlanGroups(NodeId id, GroupPlace& place, Value* f) {
  if (group_places_.size() > kGroupsMax) return;
  const Node& node = nodes_[id];
  if (node.op == Opcode::kOr && node.is_step()) {
    for (const NodeId operand : code_->list(node)) PlanGroups(operand, place, f);
    return;
  }
  if (node.op == Opcode::kInline && node.is_step()) {
    GroupPlace inner = place;
    const program::Call& call = code_->calls[node.b];
    for (const SlotId slot : call.memo_slots) f[slot] = Value::Unset();
    inner.cleared.insert(inner.cleared.end(), call.memo_slots.begin(), call.memo_slots.end());
    if (call.definition.is_valid()) inner.inlines.push_back(id);
    return PlanGroups(node.a, inner, f);
  }
  if (node.op == Opcode::kExists && node.is_step() && HasFixedSets(node)) {
    return ForEachBound(node, 0, 0, place, f, [&](GroupPlace& inner) {
      PlanGroups(node.a, inner, f);
      return group_places_.size() <= kGroupsMax;
    });
  }
  place.node = id;
  group_places_.push_back(place);
}

// As ActExists: the place with each choice of values for the quantifier's names.
void Machine::ForEachBound(const Node& node, std::size_t index, std::size_t slot, GroupPlace& place, Value* f,
                           FunctionRef<bool(GroupPlace&)> visit) {
  const Binder& binder = code_->binders[node.b + index];
  const bool is_last = binder.is_tuple || slot + 1 == binder.slots.size();
  (void)ForEach(binder.set, f, [&](const Value& element) {
    Bind(binder, slot, element, f);
    GroupPlace inner = place;
    for (std::size_t i = binder.is_tuple ? 0 : slot; i < (binder.is_tuple ? binder.slots.size() : slot + 1); ++i) {
      inner.bindings.emplace_back(binder.slots[i], f[binder.slots[i]]);
    }
    if (is_last && index + 1 == node.c) return visit(inner);
    bool goes_on = true;
    ForEachBound(node, is_last ? index + 1 : index, is_last ? 0 : slot + 1, inner, f,
                 [&](GroupPlace& bound) { return goes_on = visit(bound); });
    return goes_on;
  });
}

Status Machine::RunGroup(std::size_t group, const State& state, const SuccessorRequest& request,
                         const Evaluator::SuccessorVisitor& visit, Reads* reads, const Value* element) {
  Entry entry(*this);
  const GroupPlace& place = group_places_[group];
  Value* const f = entry.Start(CompiledFor(program_.next, Mode::kStep));
  try {
    now_.state = state.data();
    now_.reads = reads;
    now_.notes_changes = true;
    BeginSearch(TakeBuffer(spec_.variables.size()), request);
    for (const auto& [slot, value] : place.bindings) f[slot] = value;
    for (const SlotId slot : place.cleared) f[slot] = Value::Unset();
    if (!place.inlines.empty()) {
      now_.action = place.inlines.back();
      now_.action_frame = f;
    }
    const auto finish = [&] { return Finish(visit); };
    if (element == nullptr) {
      (void)Act(place.node, f, finish, {.is_named = true});
    } else {
      const Node& node = nodes_[place.node];
      const Binder& binder = code_->binders[node.b];
      Bind(binder, 0, *element, f);
      const bool is_last = binder.slots.size() == 1;
      (void)ActExists(place.node, node, is_last ? 1 : 0, is_last ? 0 : 1, f, finish, {.is_named = true});
    }
  } catch (EvalFailure& failure) {
    for (auto inlined = place.inlines.rbegin(); inlined != place.inlines.rend(); ++inlined) {
      AddErrorFrame(failure.error, *inlined, f);
    }
    return std::move(failure.error);
  }
  return std::nullopt;
}

}  // namespace kelpie::eval
