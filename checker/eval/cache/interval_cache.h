// Makes a long interval from a recent one that ends nearby, as 1..Len(h) does along a growing history.
//
//   const Value indices = in.loops().intervals().Make(1, history.size());
//
// The two sets then share their elements, so the new one, and finding how the two differ, cost O(log n) in the mean.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "checker/value/value.h"

namespace kelpie::eval {

class IntervalCache {
 public:
  // Shorter intervals are built as fast.
  static constexpr std::size_t kSizeMin = Value::kBlockMax + 1;

  // The set of `size` integers from `low` on. Requires: they all fit 64 bits.
  [[nodiscard]] Value Make(std::int64_t low, std::size_t size);

 private:
  struct Entry {
    std::int64_t low = 0;
    Value set = Value::Unset();
    std::uint64_t last_use = 0;
  };

  std::array<Entry, 16> entries_;
  std::uint64_t use_count_ = 0;
};

}  // namespace kelpie::eval
