// The deepest places in which two values differ. The result depends on the values alone, and not on what they share.
//
//   for (const ValueChange& change : ChangesBetween(before, after)) ...
#pragma once

#include <optional>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::driver {

struct ValueChange {
  std::vector<eval::Value> path;
  std::optional<eval::Value> before;  // nothing: the key or the element is new
  std::optional<eval::Value> after;   // nothing: it is gone
  bool is_element = false;            // of the set at the path
};

// Cost: O(size of the values).
[[nodiscard]] std::vector<ValueChange> ChangesBetween(const eval::Value& before, const eval::Value& after);

}  // namespace kelpie::driver
