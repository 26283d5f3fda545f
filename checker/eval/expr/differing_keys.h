// Narrows a loop to the keys at which two functions are not the same object.
//
//   \A k \in Keys : store[k] # snapshot[k] => ...       \E k \in Keys : store[k] # snapshot[k] /\ ...
//
// A value equals itself without an error, so a key that both functions have with one object cannot matter to the loop.
// Nothing is remembered: the functions must share most of their parts, as a table does with a recent copy of it.
#pragma once

#include "checker/eval/analysis/element_tests.h"
#include "checker/eval/expr/loop_elements.h"

namespace kelpie::eval {

// False: the elements stay as they are, because the differences are many or costly to find, or the loop may meet an
// error at another key. Requires: the elements of the loop `id` are listed, and no test before this one has an error.
[[nodiscard]] bool SelectDifferingKeys(Interpreter& in, NodeId id, const ElementTest& test, LoopElements& elements,
                                       Value* f);

}  // namespace kelpie::eval
