// Separates a violation from a value that the log may have meant otherwise, such as an array that may be a set.
//
//   if (MayBeMisread(step, frontier, evaluator)) Fail(step.guess->error, where);
#pragma once

#include "checker/eval/evaluator.h"
#include "checker/observe/observation.h"
#include "checker/refine/frontier.h"

namespace kelpie::refine {

// Requires: no state of the frontier explains the step. False: the other reading is refused, too, or there is none.
[[nodiscard]] bool MayBeMisread(const observe::ObservedStep& step, const Frontier& frontier,
                                eval::Evaluator& evaluator);

}  // namespace kelpie::refine
