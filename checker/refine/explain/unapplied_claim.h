// Why Next does not apply the claimed operator to the claimed arguments in a state.
//
//   if (auto obstacle = FindObstacle(stepper, *step.action, state)) explanation.formula = obstacle->formula;
//
// It follows the expanded Next to each application of the operator, also past false conditions, and takes the
// application with the fewest wrong arguments, and then with the fewest false conditions. Cost: at most 20,000 visits
// of a node.
#pragma once

#include <optional>
#include <string>

#include "checker/refine/stepper.h"

namespace kelpie::refine {

struct Obstacle {
  observe::FalseFormula formula;  // the application, a set of an \E, or a condition
  std::string remark;             // one clause
  std::string constant = {};      // of the model file, if it is the set that lacks an argument
  bool is_in_every_state = false;
};

// Nothing: Next applies the operator so, or has a form that is not followed.
[[nodiscard]] std::optional<Obstacle> FindObstacle(Stepper& stepper, const eval::ClaimedAction& claim,
                                                   const eval::State& state);

}  // namespace kelpie::refine
