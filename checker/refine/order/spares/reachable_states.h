// Refutes with an easier problem, in which the items of a part may happen in any order and any number of times.
//
//   ReachableStates reachable(problem, order, twins, initial_state);
//   if (reachable.AllReject(item, budget)) ...        // no order gets past the item
//
// Each state of each order is one of these states. They do not record which operations with an unknown outcome have
// been used, so their number does not grow with the subsets of those. They are listed only as far as a question needs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <vector>

#include "checker/refine/backtrack/state_set.h"
#include "checker/refine/order/order_problem.h"
#include "checker/refine/order/part/twins.h"

namespace kelpie::refine {

class ReachableStates {
 public:
  // The problem outlives the object. Requires: it has try_steps.
  ReachableStates(const OrderProblem& problem, const PartOrder& order, const Twins& twins, const eval::State& initial);

  // False also if the states are too many, or a step cannot be evaluated. Each step counts as a cut of the budget.
  [[nodiscard]] bool AllReject(ItemId item, CutBudget& budget);
  // The same, but the last items of the lane of `local` keep their order, and only items of other lanes come between
  // them. An order passes these items in that way, from one of the reachable states. So a process that takes a lock
  // twice is refuted without a search over all that the others may have done by then. It gives up after a few
  // thousand steps. Requires: nothing else was asked.
  [[nodiscard]] bool AllRejectInLane(const PartOrder& order, const Twins& twins, LocalId local, CutBudget& budget);

 private:
  using Numbers = std::set<std::uint32_t>;  // of states

  // Adds to `to` the successors of the states in `from`. False: it has given up.
  [[nodiscard]] bool Step(const Numbers& from, ItemId item, Numbers& to, CutBudget& budget);
  // Adds the states to which any number of these items lead.
  [[nodiscard]] bool Close(Numbers& states, const std::vector<ItemId>& items, CutBudget& budget);
  // Adds the successors of the next state.
  void Expand(CutBudget& budget);

  const OrderProblem& problem_;
  std::vector<ItemId> changing_;  // one of all twins that may write
  StateSet states_;
  std::size_t expanded_count_ = 0;
  std::size_t lane_step_count_ = 0;
  ItemId accepted_ = kNoItem;  // the last item that some state may accept
  bool has_given_up_ = false;
};

}  // namespace kelpie::refine
