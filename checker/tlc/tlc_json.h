// Compares a value with the JSON of a counterexample of TLC, which eval::JsonText describes.
#pragma once

#include "checker/value/value.h"
#include "trace/value/value.h"

namespace kelpie::tlc {

// Is `written`, as trace/file reads it, the JSON of `value`? The elements of a set may come in any order.
// Cost: O(size) for sets in the same order, else up to O(size^2).
[[nodiscard]] bool IsJsonOf(const trace::Value& written, const eval::Value& value);

}  // namespace kelpie::tlc
