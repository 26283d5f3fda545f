// Explains a state without a step: each action with its nearest false guard.
//
//   ExplainDisabled(evaluator, state, stuck);      // a deadlock, or a false ENABLED of the evaluator's Next
#pragma once

#include <string>

#include "checker/eval/action/branch_ranking.h"
#include "checker/report/stuck.h"

namespace kelpie::driver {

// Lists at most ten actions, the nearest first. Requires: `stuck.explained` has the evaluator's program.
void ExplainDisabled(eval::Evaluator& evaluator, const eval::State& state, report::Stuck& stuck);

// The explanation has no writers yet.
[[nodiscard]] refine::Explanation ExplanationOf(eval::BranchRanking::Miss miss, const eval::State& state,
                                                const report::CheckCase& names);

// Adds the warning `incomplete-report`, unless there is one.
void NoteIncomplete(const std::string& reason, report::Stuck& stuck);
void NoteIncomplete(const eval::EvalError& error, report::Stuck& stuck);

}  // namespace kelpie::driver
