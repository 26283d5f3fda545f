#include "checker/refine/directed/subgoals.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace kelpie::refine {

namespace {

// The arguments of a group of actions stay open.
eval::ClaimedAction WithArguments(const program::Program& program, eval::ClaimedAction claim,
                                  const eval::ActionInstance& step) {
  if (step.definition != claim.paths->definition) return claim;
  const auto& parameters = program.spec->definition(step.definition).parameters;
  claim.parameters.resize(parameters.size());
  for (const auto& [name, value] : step.arguments) {
    const auto parameter = std::ranges::find(parameters, name, &resolve::Parameter::name);
    if (parameter != parameters.end()) claim.parameters[parameter - parameters.begin()] = value;
  }
  return claim;
}

}  // namespace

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
        nearest = WithArguments(program_, instance.claim, next.action());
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
