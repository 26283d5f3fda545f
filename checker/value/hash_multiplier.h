// The constant of multiplicative hashing. MixHash in value.h is the stronger mix that is built on it.
//
//   const std::size_t slot = (bits * kHashMultiplier) >> (64 - table_bits);      // the high bits are the good ones
#pragma once

#include <cstdint>

namespace kelpie::eval {

inline constexpr std::uint64_t kHashMultiplier = 0x9e3779b97f4a7c15ULL;  // 2^64 divided by the golden ratio

}  // namespace kelpie::eval
