// Reads a value as TLC prints it. Private to this library.
//
//   ParseTlaValue("<<n1, {1, 2}, [a |-> \"x\"], (1 :> TRUE @@ 3 :> FALSE), 1..3>>", 64)
#pragma once

#include <optional>
#include <string_view>

#include "trace/value/value.h"

namespace kelpie::trace::file {

// A name is a model value. Nothing: the text is no such value, or nests deeper than `depth_max`.
[[nodiscard]] std::optional<Value> ParseTlaValue(std::string_view text, int depth_max);

}  // namespace kelpie::trace::file
