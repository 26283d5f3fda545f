// Recognises the action that only keeps a finished algorithm from deadlock, as PlusCal's translator writes it:
//
//   Terminating == (\A self \in ProcSet : pc[self] = "Done") /\ UNCHANGED vars
//
// No program takes that step, so it is no gap of coverage. Another action that changes nothing, such as a read, is one.
#pragma once

#include "checker/program/program.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

// Whether the action has no parameters and changes nothing, and either waits for `pc` to be "Done" or is named
// Terminating.
[[nodiscard]] bool IsTermination(const program::Program& program, const program::ActionOperator& action);

// Removes such actions, and those with a conjunct that is a false switch (resolve::IsSwitch), from the coverage of a
// result that has not taken them, with their conditions, guards and pairs.
void RemoveImpossibleActions(const program::Program& program, CheckResult& result);

}  // namespace kelpie::refine
