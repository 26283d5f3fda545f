// States found by their keys, where states are not their own: what SYMMETRY and VIEW take for one has one key.
//
//   KeyTable keys(width, &memory);
//   if (keys.Find(key, &end) == kNoParent) keys.Add(end, key, place);
//
// A key is a row of numbers of interned values, as a state is. Memory: 4 bytes a value of a key, and 16 to 32 a state.
// Threads: several may find while nobody adds.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

#include "checker/explore/store/large_table.h"
#include "checker/explore/store/number_table.h"
#include "checker/explore/store/row_hash.h"
#include "checker/explore/store/state_order.h"

namespace kelpie::explore {

class KeyTable {
 public:
  KeyTable(std::size_t width, LargeMemory* memory) : width_(width), rows_(memory), places_(false, memory) {}

  // The place of the state that has this key, or kNoParent. `end`: where the search ended, for Add.
  [[nodiscard]] std::uint32_t Find(std::span<const std::uint32_t> key, std::size_t* end) const {
    return places_.Find(
        TagOf(SumOf(key)),
        [&](std::uint32_t place) { return std::equal(key.begin(), key.end(), &rows_[place * width_]); }, end);
  }
  // Requires: Find did not find the key, and ended there; nothing was added since. The place has no key.
  void Add(std::size_t end, std::span<const std::uint32_t> key, std::uint32_t place) {
    const std::size_t key_end = (std::size_t{place} + 1) * width_;
    if (key_end > rows_.size()) rows_.resize(key_end);
    std::copy(key.begin(), key.end(), rows_.data() + key_end - width_);
    (void)places_.Add(
        end, TagOf(SumOf(key)), [](std::uint32_t) { return false; }, place);
    places_.Reserve(++count_ + 1);
  }

  // Calls visit(number) for the numbers of all keys.
  template <typename Visit>
  void VisitNumbers(const Visit& visit) const {
    std::for_each(rows_.data(), rows_.data() + rows_.size(), visit);
  }

  // In files from now on, if its memory puts large tables there. May throw SpillFailure.
  void Move() {
    rows_.Move();
    places_.Move();
  }
  template <typename Visit>
  void VisitTables(const Visit& visit) const {
    visit(rows_);
    visit(places_.buckets());
  }

 private:
  static_assert(NumberTable::kNone == kNoParent);

  std::size_t width_;
  LargeTable<std::uint32_t> rows_;  // by place
  NumberTable places_;
  std::size_t count_ = 0;
};

}  // namespace kelpie::explore
