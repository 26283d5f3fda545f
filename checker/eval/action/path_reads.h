// Records a nested application, such as v[p].f, as one read of that path and not as a read of all of v[p].
//
//   if (IsPathOfVariable(code, id) && in.now().reads != nullptr) value = ReadPath(in, id, f, PathArguments::kFind);
#pragma once

#include <cstdint>

#include "checker/eval/context.h"

namespace kelpie::eval {

enum class PathArguments : std::uint8_t { kFind, kEvaluate };

// Whether the node applies a variable, or a primed one, to between two and Reads::kPathMax arguments in turn.
[[nodiscard]] bool IsPathOfVariable(const Code& code, NodeId id);
// Null if the path has no value, or lies in a state that is being built. The caller then evaluates and records as
// usual. Requires: IsPathOfVariable, and reads are being recorded.
[[nodiscard]] const Value* ReadPath(Interpreter& in, NodeId id, Value* f, PathArguments arguments);

}  // namespace kelpie::eval
