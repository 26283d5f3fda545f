// A hash table that forgets the keys that were used least recently, so that its memory is bounded.
//
//   RecentTable<int> last(50'000);
//   ++last[key];                      // a key that is new, or was forgotten, has a default value
#pragma once

#include <cstdint>
#include <unordered_map>
#include <utility>

namespace kelpie::diff {

template <typename Entry>
class RecentTable {
 public:
  // Holds at least the last `count` keys, and at most twice as many.
  explicit RecentTable(std::size_t count) : count_(count) {}

  // The reference is valid until the next call.
  Entry& operator[](std::uint64_t key) {
    if (const auto found = young_.find(key); found != young_.end()) return found->second;
    auto node = old_.extract(key);
    if (young_.size() >= count_) old_ = std::exchange(young_, {});
    return node ? young_.insert(std::move(node)).position->second : young_[key];
  }

 private:
  std::size_t count_;
  std::unordered_map<std::uint64_t, Entry> young_;
  std::unordered_map<std::uint64_t, Entry> old_;
};

}  // namespace kelpie::diff
