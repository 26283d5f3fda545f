// A large function without a few of its keys, at the cost of those keys.
//
//   std::optional<Value> rest = RestrictByFewKeys(table, table.Domain().WithoutElement(key));
#pragma once

#include <optional>

#include "checker/value/value.h"

namespace kelpie::eval {

// The function on the set `domain`. Nothing: the set has another key, or a copy would be about as cheap.
// Cost: O(log n) for each key in the mean of many, if `domain` was made by changes of the function's own.
[[nodiscard]] std::optional<Value> RestrictByFewKeys(const Value& function, const Value& domain);

}  // namespace kelpie::eval
