// CHOOSE from a large set without a visit of each element.
//
//   CHOOSE m \in msgs : m.id = i                  by an index (cache/element_index.h)
//   CHOOSE x \in S : \A y \in S : y <= x          the last element, if S has only integers
#pragma once

#include "checker/eval/expr/loop_elements.h"

namespace kelpie::eval {

// The element that the whole loop would choose. Unset: the caller has to run that loop. Requires: `elements` are those
// of the CHOOSE `id`, and they are listed.
[[nodiscard]] Value ChooseDirectly(Interpreter& in, NodeId id, LoopElements elements, Value* f);

}  // namespace kelpie::eval
