// A formula with the values that its bound names had when it was explained. It can be evaluated in other states.
//
//   conjunct.instance = CaptureFormula(in, node, frame);
//   const std::optional<bool> truth = conjunct.instance->truth_in(other_state, conjunct.instance->after);
//
// LET definitions and the arguments of inlined operators are evaluated anew in each state.
#pragma once

#include <functional>
#include <memory>
#include <optional>

#include "checker/program/code.h"
#include "checker/program/program.h"
#include "checker/value/value.h"

namespace kelpie::eval {

class Interpreter;

class FormulaInstance {
 public:
  const program::Program* program = nullptr;  // whose variables the states have
  State before;
  State after;  // a variable that the step has not assigned yet is unset
  // Nothing: the evaluation fails. An action is true once it gets to an unset variable, because its guards have held.
  std::function<std::optional<bool>(const State&, const State&)> truth_in;
  std::shared_ptr<void> owner = {};  // keeps an evaluator alive that was made only for the explanation
};

// Null in an initial predicate, and for a formula with effects. Use the result only while the interpreter exists.
[[nodiscard]] std::shared_ptr<FormulaInstance> CaptureFormula(Interpreter& in, program::NodeId id, const Value* f);

}  // namespace kelpie::eval
