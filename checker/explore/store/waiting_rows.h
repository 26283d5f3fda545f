// States that threads have found, and judged, where who merges says which state of a key is kept: rows of numbers, and
// those of their keys.
//
//   waiting.MakeRoom(1000, execute, thread_count);                  // nobody is at work
//   if (waiting.Find(row, tag) == WaitingRows::kNone) waiting.Add(row, key, index);    // any thread
//   waiting.Clear();                                                // all of them were merged
//
// So a state that many steps lead to at about the same time is judged once. Memory: as much room as was made.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <span>

#include "checker/explore/store/large_table.h"
#include "checker/explore/store/number_table.h"
#include "checker/explore/store/row_hash.h"
#include "checker/explore/store/shared_list.h"

namespace kelpie::explore {

class WaitingRows {
 public:
  static constexpr std::uint32_t kNone = NumberTable::kNone;

  WaitingRows(std::size_t width, std::size_t key_width) : key_width_(key_width), stride_(1 + width + key_width) {}

  // Its place, or kNone. `tag`: TagOf(SumOf(row)).
  [[nodiscard]] std::uint32_t Find(std::span<const std::uint32_t> row, std::uint32_t tag) const {
    return places_.Find(tag, [&](std::uint32_t place) { return IsRow(place, row); });
  }
  // Its place, or that of who was first. `from`: the state that leads there. May throw NoRoom.
  std::uint32_t Add(std::span<const std::uint32_t> row, std::span<const std::uint32_t> key, std::uint32_t from) {
    const std::uint32_t place = std::atomic_ref(size_).fetch_add(1, std::memory_order_relaxed);
    if (place >= room_) throw NoRoom();
    std::uint32_t* to = rows_.data() + place * stride_;
    *to = from;
    (void)std::copy(key.begin(), key.end(), std::copy(row.begin(), row.end(), to + 1));
    const std::uint32_t tag = TagOf(SumOf(row));
    std::size_t end = 0;
    const auto is_it = [&](std::uint32_t known) { return IsRow(known, row); };
    const std::uint32_t known = places_.Find(tag, is_it, &end);
    return known != kNone ? known : places_.Add(end, tag, is_it, place);
  }
  // The numbers of the state at this place, and behind them those of its key.
  [[nodiscard]] std::span<const std::uint32_t> row(std::uint32_t place) const {
    return {rows_.data() + place * stride_ + 1, stride_ - 1};
  }
  // The first state that was found to lead there.
  [[nodiscard]] std::uint32_t from(std::uint32_t place) const { return rows_[place * stride_]; }

  // For so many more at least.
  void MakeRoom(std::size_t count, const Executor& execute, std::size_t thread_count) {
    size_ = std::min(size_, room_);
    if (size_ + count <= room_) return;
    room_ = static_cast<std::uint32_t>(size_ + count);
    rows_.resize(std::max(rows_.size(), room_ * stride_));
    places_.Reserve(room_, execute, thread_count);
  }
  void Clear() {
    if (size_ > 0) places_.Clear();
    size_ = 0;
  }
  // The rows have this width from now on.
  void Reset(std::size_t width) {
    Clear();
    stride_ = 1 + width + key_width_;
    room_ = 0;
  }

 private:
  [[nodiscard]] bool IsRow(std::uint32_t place, std::span<const std::uint32_t> row) const {
    return std::equal(row.begin(), row.end(), &rows_[place * stride_ + 1]);
  }

  std::size_t key_width_;
  std::size_t stride_;
  std::uint32_t room_ = 0;
  LargeTable<std::uint32_t> rows_;  // by place: from, the row, and its key
  NumberTable places_{true};
  alignas(kLine) std::uint32_t size_ = 0;  // more than room_, where threads found none
};

}  // namespace kelpie::explore
