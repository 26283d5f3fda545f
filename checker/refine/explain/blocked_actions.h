// Why the hidden actions that could have changed a false formula did not happen.
//
//   AddBlockedActions(stepper, hidden.claims(), frontier, event, context, report);
//
// It tries single steps from the given states, without their guards, and takes no closure. The nearest instance of an
// action is one after which the event is possible, or else the one that comes nearest to the wanted value. An action is
// left out if that instance is enabled. Limits: 64 states, 1,000 instances of an action, and Budget::explain_work_max.
#pragma once

#include <vector>

#include "checker/refine/stepper.h"

namespace kelpie::refine {

// Sets `blocked` of the report's first explanation, if there is one and repairs are wanted. `frontier`: the states
// before the event, with those that hidden steps have led to.
[[gnu::cold]] void AddBlockedActions(Stepper& stepper, const std::vector<eval::ClaimedAction>& hidden,
                                     const Frontier& frontier, const observe::Observation& event,
                                     const StepContext& context, CheckResult& report);

}  // namespace kelpie::refine
