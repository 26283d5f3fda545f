// The part of a value that some keys lead to.
//
//   const eval::Value* part = Follow(state[path.slot], path.steps);
//
// It is inline because the comparison with a trace calls it for every fact.
#pragma once

#include <vector>

#include "checker/value/value.h"

namespace kelpie::observe {

// Null where a step leads outside a DOMAIN, or into a value without parts. The latter sets `is_impossible`.
[[nodiscard, gnu::always_inline]] inline const eval::Value* Follow(const eval::Value& root,
                                                                   const std::vector<eval::Value>& steps,
                                                                   bool* is_impossible = nullptr) {
  const eval::Value* at = &root;
  for (const eval::Value& step : steps) {
    if (!at->is_function()) {
      if (is_impossible != nullptr) *is_impossible = true;
      return nullptr;
    }
    at = at->Apply(step);
    if (at == nullptr) return nullptr;
  }
  return at;
}

}  // namespace kelpie::observe
