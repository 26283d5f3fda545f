// Values in the JSON of TLC's counterexamples.
//
//   TlcJson(value)      // [n1 |-> {1, 2}] is {"n1":[1,2]}
//
// Sets and sequences are arrays, model values are strings, and an argument of a function that is no string is its TLA+
// text. Different values may therefore have the same JSON.
#pragma once

#include <string>

#include "checker/value/value.h"
#include "trace/value/value.h"

namespace kelpie::tlc {

[[nodiscard]] std::string TlcJson(const eval::Value& value);

// Is `written`, as trace/file reads it, the JSON of `value`? The elements of a set may come in any order.
// Cost: O(size) for sets in the same order, else up to O(size^2).
[[nodiscard]] bool IsJsonOf(const trace::Value& written, const eval::Value& value);

}  // namespace kelpie::tlc
