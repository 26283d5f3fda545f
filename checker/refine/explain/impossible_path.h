// A path of an event that leads into a value without parts, such as slot.v where slot is Nil.
//
//   if (!IsPathPossible(path, frontier, step, evaluator)) Fail(ImpossiblePathError(program, path), where);
//
// Such a path makes one candidate disagree. It is bad input only if it is impossible in all states around the step.
#pragma once

#include "checker/eval/evaluator.h"
#include "checker/observe/observation.h"
#include "checker/refine/frontier.h"

namespace kelpie::refine {

// Whether only a BranchSearch can evaluate the guards of the step's rule. Requires: the step has no branches.
[[nodiscard]] bool NeedsSearchForGuards(const observe::ObservedStep& step);
[[nodiscard]] observe::ObservedStep WithoutAbsentReads(observe::ObservedStep step, const eval::State& state);

// Whether the path meets only functions in some state of the frontier, or after some step of the claimed action.
// Under a mapping it is also true if the rule may be false without that path, so that a guard protects it.
// Cost: one step from each candidate, within a fixed bound on work.
[[nodiscard]] bool IsPathPossible(const observe::StatePath& path, const Frontier& frontier,
                                  const observe::ObservedStep& step, eval::Evaluator& evaluator);

[[nodiscard]] observe::BadInput ImpossiblePathError(const program::Program& program, const observe::StatePath& path);

}  // namespace kelpie::refine
