// What a false Assert means in the check of a trace: its branch has no step, as if a guard were false.
//
//   Status status = evaluator.Successors(state, request, visit);
//   if (DropFalseAssertion(program, status)) ...   // the steps of all other branches were visited
//
// Successors still returns the assertion, unless another error has ended the search. An exploration stops at it.
#pragma once

#include "checker/eval/eval_error.h"
#include "checker/program/program.h"

namespace kelpie::eval {

[[nodiscard]] inline bool IsFalseAssertion(const program::Program& program, const EvalError& error) {
  return error.kind == ErrorKind::kAssert && program.draws_are_choices;
}

// Returns whether `status` was a false assertion, and then clears it.
inline bool DropFalseAssertion(const program::Program& program, Status& status) {
  if (!status || !IsFalseAssertion(program, *status)) return false;
  status.reset();
  return true;
}

}  // namespace kelpie::eval
