// A hash of the form of a value, by which an index knows without comparing whether TLC would refuse to.
//
//   if (AreOfOneType(TypeSignature(key), TypeSignature(wanted))) ...   // key = wanted is TRUE or FALSE
//
// A set, or a function of more than 16 entries, has the form of one element or entry. Cost: O(parts that it looks at).
#pragma once

#include <cstdint>

#include "checker/value/value.h"

namespace kelpie::eval {

// The signature of a model value without a type, which may be compared with every value.
inline constexpr std::uint64_t kAnyType = 0;

[[nodiscard]] std::uint64_t TypeSignature(const Value& value);

[[nodiscard]] inline bool AreOfOneType(std::uint64_t a, std::uint64_t b) {
  return a == b || a == kAnyType || b == kAnyType;
}

// The signature of the elements of a set together with those of `others`. If they differ, it is like that of no value.
[[nodiscard]] std::uint64_t CommonType(const Value& set, std::uint64_t others = kAnyType);

}  // namespace kelpie::eval
