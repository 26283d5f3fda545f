// Follows unmet conditions back to the guards of a hidden step, as goal regression does in planning.
//
//   SubgoalFinder subgoals(stepper, hidden.claims(), finder);
//   const Conditions guards = subgoals.Of(conditions, state);
//
// The conditions of an event give no direction to the steps that only prepare the last hidden one, such as the votes
// before a decision. The guards of that last step do. Limits: those of ForcedSteps.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "checker/refine/directed/preconditions.h"
#include "checker/refine/explain/forced_steps.h"

namespace kelpie::refine {

class SubgoalFinder {
 public:
  // All arguments outlive the object.
  SubgoalFinder(Stepper& stepper, const std::vector<eval::ClaimedAction>& hidden, PreconditionFinder& finder)
      : forced_(stepper), hidden_(hidden), finder_(finder) {}

  // The preconditions of the hidden step that, without its guards, comes nearest to the goal. Empty: no step comes
  // nearer, or that one is enabled. They are valid while this object exists.
  [[nodiscard]] Conditions Of(const Conditions& goal, const eval::State& state);
  // The states that were generated since the last call.
  [[nodiscard]] std::uint64_t TakeStateCount();

 private:
  ForcedSteps forced_;
  const std::vector<eval::ClaimedAction>& hidden_;
  PreconditionFinder& finder_;
  std::deque<observe::Observation> steps_;  // the conditions refer to them
  std::uint64_t state_count_ = 0;
};

}  // namespace kelpie::refine
