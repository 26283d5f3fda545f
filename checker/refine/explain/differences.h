// How two values differ: what an event shows of a large value is mostly wrong in one entry, and people look for that.
//
//   for (const observe::Mismatch& m : PlacesOf(mismatch, 4)) Print(m.path, m.found, m.expected);
//   std::sort(.., [&](const Value& a, const Value& b) { return Distance(a, real) < Distance(b, real); });
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "checker/observe/observation.h"

namespace kelpie::refine {

// 0: the same value. Numbers are as far apart as their difference; sets by the elements that one of them lacks;
// functions by the sum over their entries; anything else by one, or by much more where the kinds differ.
[[nodiscard]] std::uint64_t Distance(const eval::Value& a, const eval::Value& b);

// The same mismatch, told of the deepest places that differ: the first ones, at most `places_max`.
// Requires: places_max > 0.
[[nodiscard]] std::vector<observe::Mismatch> PlacesOf(const observe::Mismatch& mismatch, std::size_t places_max);

// What is shown of a whole function differs in one entry, mostly: that is the place to name.
void GoToDifference(observe::StatePath& path, eval::Value& shown, eval::Value& real);

// `value` with another one at a place below it, if there is that place.
[[nodiscard]] eval::Value PutAt(const eval::Value& value, std::span<const eval::Value> steps, const eval::Value& item);

// By text a value is met; the smallest change is tried first, and stays unless another one explains more.
template <typename Reached, typename ValueOf>
std::vector<typename Reached::mapped_type*> ByDistance(Reached& reached, const eval::Value& shown, ValueOf value_of) {
  std::vector<std::pair<std::uint64_t, typename Reached::mapped_type*>> order;
  for (auto& [text, one] : reached) {
    const eval::Value* value = value_of(one);
    order.emplace_back(value != nullptr ? Distance(shown, *value) : UINT64_MAX, &one);
  }
  std::stable_sort(order.begin(), order.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  std::vector<typename Reached::mapped_type*> sorted;
  for (const auto& [distance, one] : order) sorted.push_back(one);
  return sorted;
}

}  // namespace kelpie::refine
