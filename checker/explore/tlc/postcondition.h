// The model's POSTCONDITIONs, which are asked for when all is done, up to the first that is false.
//
//   JudgePostconditions(evaluator, running, result);
//
// Where nothing failed it may fail: the result's outcome. Where an invariant, a property or a deadlock did, it is
// evaluated too, as by TLC, for what it writes down of CounterExample; the outcome stands, and an error of it is the
// result's error. Where the search was not finished, it is not asked.
#pragma once

#include "checker/eval/running.h"
#include "checker/explore/explorer.h"

namespace kelpie::explore {

void JudgePostconditions(eval::Evaluator& evaluator, eval::RunningExploration& running, ExploreResult& result);

// The trace of the result as TLC's CounterExample (running.h).
[[nodiscard]] eval::Value FailureRecord(const program::Program& program, const ExploreResult& result);

}  // namespace kelpie::explore
