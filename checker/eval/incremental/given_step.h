// The truth of a formula about a step that is there, such as the next-state relation of what a specification refines.
//
// Most such formulas are true, by one disjunct and one value of each \E. That one is looked for where the step points
// (frame_conditions.h, step_clues.h). Only where it is not found is the formula evaluated in text order.
#pragma once

#include <optional>
#include <span>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

// Throws EvalFailure.
bool HoldsOfStep(Interpreter& in, Interpreter::Entry& entry, ExprId formula, const State& state, const State& next);
// As in Evaluator.
Result<std::optional<std::size_t>> FirstBroken(Interpreter& in, std::span<const program::ActionProperty> properties,
                                               const State& state, const State& next);

}  // namespace kelpie::eval
