#include "checker/refine/directed/subgoals.h"

#include <optional>
#include <utility>

namespace kelpie::refine {

Conditions SubgoalFinder::Of(const Conditions& goal, const eval::State& state) {
  std::pair<GoalDistance, std::uint32_t> least = {TotalDistance(goal, state), 0};  // and the false guards
  if (least.first == 0) return {};
  std::optional<eval::ClaimedAction> nearest;
  for (const eval::ClaimedAction& action : hidden_) {
    forced_.ForEach(action, state, [&](const ForcedSteps::Instance& instance, const eval::Successor& next) {
      if (instance.false_guards.of_arguments > 0) return false;  // so have all later ones
      ++state_count_;
      const std::pair rank = {TotalDistance(goal, next.state), instance.false_guards.of_state};
      if (rank < least) {
        least = rank;
        // The arguments of a group of actions stay open.
        const eval::ActionInstance& step = next.action();
        nearest = step.definition == action.paths->definition ? forced_.ClaimOf(instance, step) : instance.claim;
      }
      return true;
    });
  }
  if (!nearest || least.second == 0) return {};
  observe::Observation& step = steps_.emplace_back();
  step.kind = trace::EventKind::kStep;
  step.steps.emplace_back().action = std::move(nearest);
  return finder_.Of(step).front();
}

std::uint64_t SubgoalFinder::TakeStateCount() { return std::exchange(state_count_, 0); }

}  // namespace kelpie::refine
