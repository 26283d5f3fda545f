// A Bloom filter of the values that steps had as arguments. It tells blame that the steps which were not kept say
// nothing about a value, so that the trace need not be checked again for them.
//
//   filter.Add(claim);
//   if (!filter.MayContain(value)) ...       // no claim had it
//
// Memory: 140 KiB. After 100,000 different values, MayContain is true for 3 % of all others.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "checker/eval/action/claimed_action.h"
#include "checker/value/value.h"

namespace kelpie::refine {

class ArgumentFilter {
 public:
  void Add(const eval::ClaimedAction& claim) {
    for (const std::optional<eval::Value>& value : claim.parameters) {
      if (value) Add(*value);
    }
    for (const auto& [name, value] : claim.bound) Add(value);
  }

  [[nodiscard]] bool MayContain(const eval::Value& value) const {
    const auto [first, second] = PositionsOf(value);
    return bits_[first] && bits_[second];
  }

 private:
  static constexpr unsigned kPositionBits = 20;
  static constexpr std::size_t kBitCount = std::size_t{1} << kPositionBits;
  static constexpr unsigned kRecentBits = 9;
  static constexpr std::uint64_t kGoldenRatio = 0x9e3779b97f4a7c15;

  [[nodiscard]] static std::array<std::size_t, 2> PositionsOf(const eval::Value& value) {
    const std::uint64_t high = (value.hash() * kGoldenRatio) >> (64 - 2 * kPositionBits);
    return {high % kBitCount, high / kBitCount};
  }

  void Add(const eval::Value& value) {
    if (!value.is_scalar()) return SetBits(value);
    std::optional<eval::Value>& recent = recent_[(value.Identity() * kGoldenRatio) >> (64 - kRecentBits)];
    if (recent && recent->kind() == value.kind() && recent->Identity() == value.Identity()) return;
    recent = value;
    SetBits(value);
  }

  void SetBits(const eval::Value& value) {
    for (const std::size_t position : PositionsOf(value)) bits_[position] = true;
  }

  std::vector<bool> bits_ = std::vector<bool>(kBitCount);
  // Scalars whose bits are set. Most arguments recur, and need no hash of their text again.
  std::vector<std::optional<eval::Value>> recent_ = std::vector<std::optional<eval::Value>>(1U << kRecentBits);
};

}  // namespace kelpie::refine
