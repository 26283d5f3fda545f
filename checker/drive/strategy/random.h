// The seeded generator of `drive`: the same seed gives the same numbers on every machine.
//
// Source: Steele, Lea and Flood, Fast Splittable Pseudorandom Number Generators (2014).
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace kelpie::drive {

class Random {
 public:
  explicit Random(std::uint64_t seed) : state_(seed) { state_ = Next(); }

  // Requires: count > 0.
  std::size_t Below(std::size_t count) { return Next() % count; }

  // For a choice in one pass: true if the item with this weight replaces the one chosen so far.
  bool Replaces(std::uint64_t weight, std::uint64_t& total) {
    total += weight;
    return weight > 0 && Below(total) < weight;
  }

  template <typename Item>
  void Shuffle(std::vector<Item>& items) {
    for (std::size_t count = items.size(); count > 1; --count) std::swap(items[count - 1], items[Below(count)]);
  }

 private:
  std::uint64_t Next() {
    std::uint64_t bits = state_ += 0x9e3779b97f4a7c15U;
    bits = (bits ^ (bits >> 30U)) * 0xbf58476d1ce4e5b9U;
    bits = (bits ^ (bits >> 27U)) * 0x94d049bb133111ebU;
    return bits ^ (bits >> 31U);
  }

  std::uint64_t state_;
};

}  // namespace kelpie::drive
