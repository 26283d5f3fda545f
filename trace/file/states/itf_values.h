// Values as ITF files have them, compared by meaning. Private to this library.
//
//   IsSameInItf(Value::Model("n1"), Value::String("n1"));     // true
//
// ITF writes a model value as a string, sets and maps in any order, and a function as a map, a record or a list.
#pragma once

#include "trace/value/value.h"

namespace kelpie::trace::file {

// Whether the two may be written alike. Unknown parts equal only each other. O(n log n) for each level of nesting.
[[nodiscard]] bool IsSameInItf(const Value& a, const Value& b);

[[nodiscard]] bool HasUnknownPart(const Value& value);

}  // namespace kelpie::trace::file
