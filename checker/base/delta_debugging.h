// Removes units from a failing input while it keeps failing: lines of a log, events of a trace, or requests of a run.
//
//   const DeltaDebugging search{.units = ..., .try_without = ...};
//   while (search.RemoveRanges(count / 2, 1) || search.RemovePair()) {}
//
// Each pass returns whether it has removed something.
// Source: Zeller and Hildebrandt, Simplifying and Isolating Failure-Inducing Input (2002).
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <functional>
#include <numeric>
#include <span>
#include <vector>

namespace kelpie::base {

// The units 0 to count - 1.
[[nodiscard]] inline std::vector<std::size_t> FirstUnits(std::size_t count) {
  std::vector<std::size_t> units(count);
  std::iota(units.begin(), units.end(), 0);
  return units;
}

struct DeltaDebugging {
  // The units that may still be removed, in ascending order.
  std::function<std::vector<std::size_t>()> units;
  // Removes the units if the input fails without them. Earlier units keep their numbers. It returns false at once
  // when the caller's budget is spent.
  std::function<bool(std::span<const std::size_t>)> try_without;

  // Ranges whose length halves, from the end, because a later unit often needs an earlier one. Requires: shortest > 0.
  [[nodiscard]] bool RemoveRanges(std::size_t longest, std::size_t shortest) const {
    bool is_any_removed = false;
    for (std::size_t length = std::max(longest, shortest); length >= shortest; length /= 2) {
      const std::vector<std::size_t> all = units();
      for (std::size_t end = all.size(); end > 0; end -= std::min(end, length)) {
        const std::size_t count = std::min(end, length);
        is_any_removed = try_without(std::span(all).subspan(end - count, count)) || is_any_removed;
      }
    }
    return is_any_removed;
  }

  // Two units that can only go together, such as a send and its receive.
  [[nodiscard]] bool RemovePair() const {
    constexpr std::size_t kUnitsMax = 40;  // the tries grow with the square
    const std::vector<std::size_t> all = units();
    for (std::size_t first = 0; all.size() <= kUnitsMax && first < all.size(); ++first) {
      for (std::size_t second = first + 1; second < all.size(); ++second) {
        if (try_without(std::array{all[first], all[second]})) return true;
      }
    }
    return false;
  }

  // One range of three or more units at any offset, in a short input.
  [[nodiscard]] bool RemoveUnalignedRange() const {
    constexpr std::size_t kUnitsMax = 12;
    const std::vector<std::size_t> all = units();
    for (std::size_t length = 3; all.size() <= kUnitsMax && length < all.size(); ++length) {
      for (std::size_t begin = 0; begin + length <= all.size(); ++begin) {
        if (try_without(std::span(all).subspan(begin, length))) return true;
      }
    }
    return false;
  }
};

}  // namespace kelpie::base
