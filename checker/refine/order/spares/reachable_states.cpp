#include "checker/refine/order/spares/reachable_states.h"

#include <algorithm>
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

bool ReachableStates::Step(const Numbers& from, ItemId item, Numbers& to, CutBudget& budget) {
  constexpr std::uint64_t kStepsMax = 4'096;
  constexpr std::uint64_t kBudgetShares = 16;  // the search that follows a failure needs the others
  for (const std::uint32_t state : from) {
    ++budget.cuts;
    std::optional<Frontier> successors = problem_.try_steps(states_.states()[state], item);
    if (!successors || ++lane_step_count_ > std::min(kStepsMax, budget.left() / kBudgetShares)) return false;
    for (Candidate& successor : *successors) to.insert(states_.Insert(std::move(successor.state)).first);
  }
  return true;
}

bool ReachableStates::Close(Numbers& states, const std::vector<ItemId>& items, CutBudget& budget) {
  for (Numbers fresh = states; !fresh.empty();) {
    Numbers next;
    if (!std::ranges::all_of(items, [&](ItemId item) { return Step(fresh, item, next, budget); })) return false;
    std::erase_if(next, [&](std::uint32_t state) { return !states.insert(state).second; });
    fresh = std::move(next);
  }
  return true;
}

bool ReachableStates::AllRejectInLane(const PartOrder& order, const Twins& twins, LocalId local, CutBudget& budget) {
  constexpr std::uint32_t kKeptMax = 8;
  std::set<ItemId> of_others;
  for (LocalId other = 0; other < order.size(); ++other) {
    if (order[other].lane != order[local].lane) of_others.insert(order[twins.first_twin(other)].item);
  }
  std::vector<ItemId> between = changing_;
  std::erase_if(between, [&](ItemId item) { return !of_others.contains(item); });
  Numbers states = {0};
  if (order.is_optional(local) || !Close(states, changing_, budget)) return false;
  const std::vector<LocalId>& lane = order.lanes()[order[local].lane].locals;
  const std::uint32_t last = order[local].position;
  for (std::uint32_t position = last - std::min(last, kKeptMax); position <= last; ++position) {
    const ItemId item = order[lane[position]].item;
    if (!problem_.items[item].observation.is_seen) continue;
    Numbers next;
    if (!Step(states, item, next, budget) || !Close(next, between, budget)) return false;
    if (next.empty()) return true;
    states = std::move(next);
  }
  return false;
}

}  // namespace kelpie::refine
