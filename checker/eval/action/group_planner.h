// Splits Next into groups of steps, and a predicate into conjuncts, that can be evaluated and cached one by one.
//
//   for (std::size_t i = 0; i < planner.StepGroups().size(); ++i) generator.GroupSuccessors(planner.step_place(i),
//   ...);
//
// Each plan is made at the first call and kept. evaluator.h states the contracts.
#pragma once

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/context.h"

namespace kelpie::eval {

// Where a group of steps stands in the code of Next, or of truths in that of a predicate.
struct GroupPlace {
  NodeId node = kNoNode;
  std::vector<std::pair<SlotId, Value>> bindings;
  std::vector<SlotId> cleared;  // of the operators on the way
  std::vector<NodeId> inlines;  // those operators, outermost first
  std::vector<NodeId> counts;   // the kCount nodes on the way
  // A part of `variable \in Type`: the value at `path` is a function with `size` arguments, or else is in the set
  // `node`.
  std::optional<std::uint32_t> variable;
  std::vector<Value> path;
  std::size_t size = 0;
};

class GroupPlanner {
 public:
  explicit GroupPlanner(Interpreter& in) : in_(in) {}

  const std::vector<StepGroup>& StepGroups();
  // Requires: StepGroups was called.
  [[nodiscard]] const GroupPlace& step_place(std::size_t group) const { return group_places_[group]; }
  std::optional<std::size_t> PredicateGroups(ExprId predicate);
  Result<bool> HoldsGroup(ExprId predicate, std::size_t group, const State& state, const State* next, Reads* reads);

 private:
  void PlanGroups(NodeId id, GroupPlace& place, Value* f, bool splits_bindings);

  Interpreter& in_;
  std::vector<StepGroup> groups_;  // of Next; none: not planned yet
  std::vector<GroupPlace> group_places_;
  std::map<std::uint32_t, std::optional<std::vector<GroupPlace>>> predicate_places_;  // by ExprId; null: it has none
};

}  // namespace kelpie::eval
