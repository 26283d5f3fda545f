#include "checker/eval/constraints.h"

namespace kelpie::eval {

Constraints::Constraints(Evaluator& evaluator) : evaluator_(evaluator) {
  for (const auto& part : program::SplitConstraints(evaluator.program())) of_states_.push_back(part.expr);
}

Result<bool> Constraints::Allow(const State& state) {
  const auto first = evaluator_.FirstFalse(of_states_, state);
  if (!first.ok()) return first.error();
  return !first.value().has_value();
}

Result<bool> Constraints::Allow(const State& state, const State& next) {
  Result<bool> allowed = Allow(next);
  for (const resolve::DefinitionId id : evaluator_.program().action_constraints) {
    if (!allowed.ok() || !allowed.value()) break;
    allowed = evaluator_.Holds(evaluator_.program().Body(id), &state, &next);
  }
  return allowed;
}

}  // namespace kelpie::eval
