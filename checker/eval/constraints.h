// Is a state, or a step, within the constraints of the model file? For those who go through steps again.
//
//   Constraints constraints(evaluator);
//   Result<bool> allowed = constraints.Allow(state, next);   // next within CONSTRAINT, the step in ACTION_CONSTRAINT
#pragma once

#include <vector>

#include "checker/eval/evaluator.h"

namespace kelpie::eval {

class Constraints {
 public:
  explicit Constraints(Evaluator& evaluator);

  [[nodiscard]] Result<bool> Allow(const State& state);
  [[nodiscard]] Result<bool> Allow(const State& state, const State& next);

 private:
  Evaluator& evaluator_;
  std::vector<resolve::ExprId> of_states_;
};

}  // namespace kelpie::eval
