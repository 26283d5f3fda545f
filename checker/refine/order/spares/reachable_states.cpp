#include "checker/refine/order/spares/reachable_states.h"

#include <optional>
#include <utility>

namespace kelpie::refine {

ReachableStates::ReachableStates(const OrderProblem& problem, const PartOrder& order, const Twins& twins,
                                 const eval::State& initial)
    : problem_(problem) {
  for (LocalId local = 0; local < order.size(); ++local) {
    const ItemId item = order[local].item;
    if (order.is_optional(local) && problem.setup.overlooked == OverlookedDependence::kLostChanges) continue;
    if (twins.first_twin(local) == local && problem.items[item].observation.is_seen &&
        problem.footprints[item].has_write())
      changing_.push_back(item);
  }
  states_.Insert(initial);
}

void ReachableStates::Expand(CutBudget& budget) {
  constexpr std::size_t kStepsMax = 500'000;
  const std::size_t states_max = problem_.setup.reduces_at_once ? 64 : 8'192;
  const eval::State state = states_.states()[expanded_count_++];
  for (const ItemId item : changing_) {
    ++budget.cuts;
    std::optional<Frontier> successors = problem_.try_steps(state, item);
    has_given_up_ = !successors || states_.size() > states_max || states_.size() * changing_.size() > kStepsMax ||
                    budget.is_spent();
    if (has_given_up_) return;
    for (Candidate& successor : *successors) states_.Insert(std::move(successor.state));
  }
}

bool ReachableStates::AllReject(ItemId item, CutBudget& budget) {
  if (item == accepted_ || !problem_.items[item].observation.is_seen) return false;
  for (std::size_t tested_count = 0; !has_given_up_;) {
    for (; tested_count < states_.size(); ++tested_count) {
      ++budget.cuts;
      const std::optional<Frontier> successors = problem_.try_steps(states_.states()[tested_count], item);
      if (successors && successors->empty()) continue;
      accepted_ = item;
      return false;
    }
    if (expanded_count_ == states_.size()) return true;
    Expand(budget);
  }
  return false;
}

}  // namespace kelpie::refine
