#include "checker/eval/action/group_planner.h"

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

constexpr std::size_t kGroupsMax = 4096;

// Does what stands there depend on the state and the group's bindings alone, without effects?
bool IsOfStateAlone(const Interpreter& in, const GroupPlace& place, std::map<NodeId, CodeFootprint>& footprints) {
  // Groups differ mostly in their bindings.
  const CodeFootprint& footprint = footprints.try_emplace(place.node, in.code(), place.node).first->second;
  std::set<SlotId> bound(place.cleared.begin(), place.cleared.end());
  for (const auto& binding : place.bindings) bound.insert(binding.first);
  return footprint.is_pure() && !footprint.ReadsOtherLocals(bound);
}

// Are all its sets there whatever the state is?
bool HasFixedSets(const Interpreter& in, const Node& quantifier) {
  const auto binders = in.code().bound(quantifier);
  CodeFootprint sets(in.code());
  for (const Binder& binder : binders) {
    if (binder.set == kNoNode) return false;
    sets.Add(binder.set);
  }
  return sets.is_clean() && sets.variables().empty();
}

// As ActExists: the place with each choice of values for the quantifier's names. False: the visitor stopped.
bool ForEachBound(Interpreter& in, const Node& node, std::size_t index, std::size_t slot, GroupPlace& place, Value* f,
                  FunctionRef<bool(GroupPlace&)> visit) {
  const Binder& binder = in.code().binders[node.b + index];
  const bool is_last = binder.is_tuple || slot + 1 == binder.slots.size();
  return ForEach(in, binder.set, f, [&](const Value& element) {
    in.Bind(binder, slot, element, f);
    GroupPlace inner = place;
    for (std::size_t i = binder.is_tuple ? 0 : slot; i < (binder.is_tuple ? binder.slots.size() : slot + 1); ++i) {
      inner.bindings.emplace_back(binder.slots[i], f[binder.slots[i]]);
    }
    if (is_last && index + 1 == node.c) return visit(inner);
    return ForEachBound(in, node, is_last ? index + 1 : index, is_last ? 0 : slot + 1, inner, f, visit);
  });
}

// The arguments of the functions or records in a set, each with the set of its values. Empty for any other set.
std::vector<std::pair<Value, NodeId>> ComponentsOfType(Interpreter& in, NodeId set, Value* f) {
  const Node& type = in.node(DescriptionOf(in, set));
  std::vector<std::pair<Value, NodeId>> components;
  if (type.op == Opcode::kRecordSet) {
    for (const NodeId field : in.code().list(type))
      components.emplace_back(in.literals()[type.a + components.size()], field);
  } else if (type.op == Opcode::kFunctionSet && IsFinite(in, type.a, f)) {
    const Value domain = in.Finite(type.a, f);
    if (!domain.is_set()) return {};
    for (const Value& key : domain.items()) components.emplace_back(key, type.b);
  }
  return components;
}

// Splits a test of membership in a constant type into at most `leaves_max` tests of its parts, and tests of sizes.
void PlanType(Interpreter& in, const GroupPlace& place, std::size_t leaves_max, Value* f,
              std::vector<GroupPlace>& places) {
  places.push_back(place);
  if (place.path.size() == Reads::kPathMax) return;
  const auto components = ComponentsOfType(in, place.node, f);
  if (components.size() > leaves_max) return;
  places.back().size = components.size();
  for (const auto& [key, set] : components) {
    GroupPlace part = place;
    part.node = set;
    part.path.push_back(key);
    PlanType(in, part, leaves_max / components.size(), f, places);
  }
}

bool IsTypeOfVariable(Interpreter& in, const Node& node, Value* f) {
  if (node.op != Opcode::kIn || in.node(node.a).op != Opcode::kVariable) return false;
  const CodeFootprint type(in.code(), node.b);
  if (!type.is_clean() || !type.variables().empty()) return false;
  const std::size_t count = ComponentsOfType(in, node.b, f).size();
  return count > 0 && count <= Reads::kEntriesMax;
}

// Only the whole test can tell a value that is not of the type from one that cannot be compared with it.
Result<bool> HoldsPartOfType(Interpreter& in, const GroupPlace& place, Value* f) {
  const Value* value = &in.now().state[*place.variable];
  for (const Value& key : place.path) value = value != nullptr && value->is_function() ? value->Apply(key) : nullptr;
  if (in.now().reads != nullptr)
    in.now().reads->AddPath(*place.variable, place.size > 0 ? Reads::PlaceKind::kSize : Reads::PlaceKind::kAt,
                            place.path);
  if (value != nullptr && (place.size > 0 ? value->is_function() && value->size() == place.size
                                          : Contains(in, place.node, f, *value, place.node)))
    return true;
  return EvalError{ErrorKind::kType, "a part of the variable is not of its type", {}, {}, {}};
}

// False: there are too many.
bool PlanPredicate(Interpreter& in, NodeId id, GroupPlace& place, Value* f, std::vector<GroupPlace>& places) {
  constexpr std::size_t kPredicateGroupsMax = 64;  // each is asked by itself
  const Node& node = in.node(id);
  if (node.op == Opcode::kAnd) {
    for (const NodeId operand : in.code().list(node)) {
      if (!PlanPredicate(in, operand, place, f, places)) return false;
    }
    return true;
  }
  if (node.op == Opcode::kInline) {
    GroupPlace inner = place;
    const program::Call& call = in.code().calls[node.b];
    for (const SlotId slot : call.memo_slots) f[slot] = Value::Unset();
    inner.cleared.insert(inner.cleared.end(), call.memo_slots.begin(), call.memo_slots.end());
    return PlanPredicate(in, node.a, inner, f, places);
  }
  if (node.op == Opcode::kForAll && HasFixedSets(in, node)) {
    return ForEachBound(in, node, 0, 0, place, f,
                        [&](GroupPlace& inner) { return PlanPredicate(in, node.a, inner, f, places); });
  }
  GroupPlace group = place;
  group.node = id;
  if (IsTypeOfVariable(in, node, f)) {
    group.node = node.b;
    group.variable = in.node(node.a).a;
    PlanType(in, group, Reads::kEntriesMax, f, places);
  } else {
    places.push_back(std::move(group));
  }
  return places.size() <= kPredicateGroupsMax;
}

}  // namespace

const std::vector<StepGroup>& GroupPlanner::StepGroups() {
  if (!groups_.empty()) return groups_;
  Interpreter::Entry entry(in_);
  Value* f = nullptr;
  try {
    f = entry.Start(in_.CompiledFor(in_.program().next, Mode::kStep));
  } catch (const EvalFailure&) {
    group_places_.assign(1, {});  // one group, whose steps meet the error again
    groups_.emplace_back();
    return groups_;
  }
  const NodeId root = in_.code().units[0].body;
  // Where the bindings are too many or cannot be listed, the disjuncts are still groups.
  for (const bool splits_bindings : {true, false}) {
    group_places_.clear();
    try {
      GroupPlace place;
      PlanGroups(root, place, f, splits_bindings);
      if (group_places_.size() <= kGroupsMax) break;
    } catch (const EvalFailure&) {
      group_places_.clear();  // met again, in its turn, where the quantifier is evaluated
    }
  }
  if (group_places_.empty() || group_places_.size() > kGroupsMax) group_places_.assign(1, {.node = root});
  std::map<NodeId, CodeFootprint> footprints;
  for (const GroupPlace& place : group_places_) {
    StepGroup& group = groups_.emplace_back();
    group.is_cachable = IsOfStateAlone(in_, place, footprints) && !in_.options().counts_truths;
    const Node& node = in_.node(place.node);
    if (node.op != Opcode::kExists || !node.is_step()) continue;
    const Binder& first = in_.code().binders[node.b];
    if (first.is_tuple || first.set == kNoNode || in_.node(first.set).op != Opcode::kVariable) continue;
    group.elements_of = in_.node(first.set).a;
  }
  return groups_;
}

// Down through disjunctions, operators put in place, and quantifiers over sets that no state changes.
void GroupPlanner::PlanGroups(NodeId id, GroupPlace& place, Value* f, bool splits_bindings) {
  if (group_places_.size() > kGroupsMax) return;
  const Node& node = in_.node(id);
  if (node.op == Opcode::kOr && node.is_step()) {
    for (const NodeId operand : in_.code().list(node)) PlanGroups(operand, place, f, splits_bindings);
    return;
  }
  if (node.op == Opcode::kInline && node.is_step()) {
    GroupPlace inner = place;
    const program::Call& call = in_.code().calls[node.b];
    for (const SlotId slot : call.memo_slots) f[slot] = Value::Unset();
    inner.cleared.insert(inner.cleared.end(), call.memo_slots.begin(), call.memo_slots.end());
    if (call.definition.is_valid()) inner.inlines.push_back(id);
    return PlanGroups(node.a, inner, f, splits_bindings);
  }
  if (node.op == Opcode::kCount && node.is_step()) {
    GroupPlace inner = place;
    inner.counts.push_back(id);
    return PlanGroups(node.a, inner, f, splits_bindings);
  }
  if (splits_bindings && node.op == Opcode::kExists && node.is_step() && HasFixedSets(in_, node)) {
    ForEachBound(in_, node, 0, 0, place, f, [&](GroupPlace& inner) {
      PlanGroups(node.a, inner, f, splits_bindings);
      return group_places_.size() <= kGroupsMax;
    });
    return;
  }
  place.node = id;
  group_places_.push_back(place);
}

std::optional<std::size_t> GroupPlanner::PredicateGroups(ExprId predicate) {
  const auto [known, is_new] = predicate_places_.try_emplace(predicate.index);
  std::optional<std::vector<GroupPlace>>& groups = known->second;
  if (!is_new) return groups ? std::optional(groups->size()) : std::nullopt;
  if (in_.options().counts_truths) return std::nullopt;
  Interpreter::Entry entry(in_);
  try {
    Value* f = entry.Start(in_.CompiledFor(predicate, Mode::kStep));
    // Of a large function or set what changed is looked at, element by element.
    const Increment& increment = in_.now().compiled->increment;
    const bool is_function = increment.form == Increment::Form::kFunctionSet;
    const bool is_fixed = is_function && in_.node(in_.node(increment.root).b).op == Opcode::kOnce;
    if ((is_function && !is_fixed) || increment.form == Increment::Form::kSubset) return std::nullopt;
    std::vector<GroupPlace> places;
    GroupPlace place;
    const NodeId root = in_.code().units[0].body;
    if (!PlanPredicate(in_, root, place, f, places)) places.assign(1, {.node = root});
    std::map<NodeId, CodeFootprint> footprints;
    for (const GroupPlace& made : places) {
      if (!IsOfStateAlone(in_, made, footprints)) return std::nullopt;
    }
    groups = std::move(places);
  } catch (const EvalFailure&) {
    return std::nullopt;  // met again where the whole is asked
  }
  return groups->size();
}

Result<bool> GroupPlanner::HoldsGroup(ExprId predicate, std::size_t group, const State& state, const State* next,
                                      Reads* reads) {
  const GroupPlace& place = (*predicate_places_.at(predicate.index))[group];
  Interpreter::Entry entry(in_);
  try {
    Value* f = in_.BeginEvaluation(entry, predicate, &state, next);
    in_.now().reads = reads;
    in_.now().next_from = next != nullptr ? static_cast<std::uint32_t>(state.size()) : 0;
    for (const auto& [slot, value] : place.bindings) f[slot] = value;
    for (const SlotId slot : place.cleared) f[slot] = Value::Unset();
    if (place.variable) return HoldsPartOfType(in_, place, f);
    return in_.Test(place.node, f);
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

}  // namespace kelpie::eval
