// The names, applications and paths of the state in a compiled expression, with their values, for a report.
//
//   conjunct.parts = CollectParts(in, node, frame, nullptr);
//
// A part that depends on a name without a value here, such as the variable of an inner quantifier, is left out.
#pragma once

#include <functional>
#include <vector>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

// With `visit_choice` it also adds the paths that operators and quantifiers read, and visits each IF and CASE that the
// value passes through.
[[nodiscard]] std::vector<ConjunctValue::Part> CollectParts(Interpreter& in, NodeId id, Value* f,
                                                            const std::function<void(NodeId)>& visit_choice);

// False for the CASE that stands for a table of the model file. Requires: the node is an IF or a CASE.
[[nodiscard]] bool IsWrittenChoice(const Interpreter& in, const Node& choice);
[[nodiscard]] NodeId BranchOf(Interpreter& in, NodeId choice, Value* f);

}  // namespace kelpie::eval
