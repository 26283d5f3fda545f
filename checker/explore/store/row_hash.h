// The hash of a row of numbers: a sum of a term for each of them, so that who changes a few numbers knows the new one.
//
//   std::uint64_t sum = SumOf(row);
//   sum += TermOf(slot, number) - TermOf(slot, row[slot]);      // after row[slot] = number
//   table.Find(TagOf(sum), ...);
//
// Source: multilinear hashing (Lemire and Kaser, Strongly universal string hashing is fast, 2014), mixed because tables
// take low bits.
#pragma once

#include <array>
#include <cstdint>
#include <span>

namespace kelpie::explore {

// Odd numbers without a pattern, one for each of the first variables: those of splitmix64.
inline constexpr std::array<std::uint64_t, 256> kFactors = [] {
  std::array<std::uint64_t, 256> factors{};
  std::uint64_t state = 0;
  for (std::uint64_t& factor : factors) {
    std::uint64_t mixed = state += 0x9e3779b97f4a7c15ULL;
    mixed = (mixed ^ (mixed >> 30)) * 0xbf58476d1ce4e5b9ULL;
    mixed = (mixed ^ (mixed >> 27)) * 0x94d049bb133111ebULL;
    factor = (mixed ^ (mixed >> 31)) | 1;
  }
  return factors;
}();

[[nodiscard]] inline std::uint64_t TermOf(std::size_t slot, std::uint32_t number) {
  return (std::uint64_t{number} + 1) * kFactors[slot % kFactors.size()];
}
[[nodiscard]] inline std::uint32_t TagOf(std::uint64_t sum) {
  return static_cast<std::uint32_t>(((sum ^ (sum >> 32)) * 0x9e3779b97f4a7c15ULL) >> 32);
}
[[nodiscard]] inline std::uint64_t SumOf(std::span<const std::uint32_t> row) {
  std::uint64_t sum = 0;
  for (std::size_t slot = 0; slot < row.size(); ++slot) sum += TermOf(slot, row[slot]);
  return sum;
}

}  // namespace kelpie::explore
