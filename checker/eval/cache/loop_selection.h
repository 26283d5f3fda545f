// Chooses the indexes that narrow a loop, for SelectElements (element_index.h).
//
//   \E m \in msgs : m.type = "job" /\ m.id \notin done /\ (m.to = n \/ m.from = n) /\ ...
//
// A loop begins with one index by its first tests. Once it has visited many elements in ten runs, it uses its normal
// form (analysis/element_tests.h), and visits the union of what the alternatives select. An alternative narrows the
// elements in stages, until few are left: first by the tests that read only the element and the state, and then by
// those that read parameters too. A stage whose index does not last is left out, so it does not spoil the others.
//
// The loop evaluates its own body for the selected elements, and they include all that may have an error.
#pragma once

#include <cstddef>

#include "checker/eval/action/claimed_action.h"
#include "checker/eval/cache/loop_cache.h"

namespace kelpie::eval {

// `body`: as in FindElementTests.
[[nodiscard]] LoopPlan& PlanOfLoop(Interpreter& in, const Loop& loop, NodeId body = kNoNode);

// A run of the loop has evaluated its body for so many elements.
void NoteVisits(Interpreter& in, const Loop& loop, std::size_t count, NodeId body = kNoNode);

// As SelectElements, for the \E of an action. `claim`: the search takes only the disjuncts that lead to it. May be
// null.
void SelectForAction(Interpreter& in, const Loop& loop, LoopElements& elements, Value* f, const ClaimedAction* claim);

}  // namespace kelpie::eval
