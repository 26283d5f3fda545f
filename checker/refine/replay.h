// Evaluates Next once more for a step of which both states are known.
//
//   ReplayStep(evaluator, inversion, &claim, before, after, [&](const eval::Successor& step) { ...; return true; });
#pragma once

#include "checker/eval/evaluator.h"
#include "checker/refine/inversion.h"

namespace kelpie::refine {

// Visits each branch of Next that leads from `before` to `after` and satisfies the claim; null: any branch. A branch
// is skipped if it binds a variable in an infinite set and neither the claim nor `after` shows its value.
void ReplayStep(eval::Evaluator& evaluator, Inversion& inversion, const eval::ClaimedAction* claim,
                const eval::State& before, const eval::State& after, const eval::Evaluator::SuccessorVisitor& visit);

}  // namespace kelpie::refine
