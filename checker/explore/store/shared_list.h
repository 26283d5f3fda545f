// A list that grows large, to which several threads may add at once.
//
//   SharedList<eval::Value> list;
//   list.MakeRoom(1000);                                     // nobody else is at it
//   if (!list.HasRoom(thread_count)) throw NoRoom();
//   const std::uint32_t at = list.Take();  list[at] = value;   // any thread
//
// Requires: an element is read by who wrote it, or was told of it by who did.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <utility>
#include <vector>

#include "checker/explore/store/large_table.h"

namespace kelpie::explore {

// Threads have used up the room that was made for them: when all have stopped there can be more.
struct NoRoom {};

// Places that one thread has taken and not used. Several at a time, so that threads seldom write to one line of
// memory.
struct TakenPlaces {
  static constexpr std::uint32_t kAtOnce = 16;
  std::uint32_t next = 0;
  std::uint32_t end = 0;
  [[nodiscard]] std::uint32_t left() const { return end - next; }
  // What Take returned last.
  void GiveBack() { --next; }
};

template <typename T>
class SharedList {
 public:
  using Taken = TakenPlaces;

  explicit SharedList(LargeMemory* memory = &LargeMemory::Plain()) : items_(memory) {}
  void Move() { items_.Move(); }

  // Those included that were taken and not used.
  [[nodiscard]] std::size_t size() const {
    return std::atomic_ref(const_cast<std::uint32_t&>(size_)).load(std::memory_order_relaxed);
  }
  [[nodiscard]] const T& operator[](std::size_t at) const { return items_[at]; }
  [[nodiscard]] T& operator[](std::size_t at) { return items_[at]; }
  [[nodiscard]] std::size_t capacity_bytes() const { return items_.bytes(); }

  // Each of so many threads may take one more.
  [[nodiscard]] bool HasRoom(std::size_t thread_count) const {
    return size() + thread_count * Taken::kAtOnce <= items_.size();
  }
  // For so many elements in all, and what so many threads take without using it. Returns for how many there is room
  // now.
  std::size_t MakeRoom(std::size_t count, std::size_t thread_count) {
    const std::size_t wanted = count + 2 * thread_count * Taken::kAtOnce;
    if (wanted > items_.size()) items_.resize(wanted);
    return items_.size();
  }
  // Elements behind are let go by who calls. Requires: nobody else is at it, or has places taken.
  void Shrink(std::size_t count) { size_ = static_cast<std::uint32_t>(count); }
  // The place of one more.
  [[nodiscard]] std::uint32_t Take(Taken& taken) {
    if (taken.left() == 0) {
      taken.next = std::atomic_ref(size_).fetch_add(Taken::kAtOnce, std::memory_order_relaxed);
      taken.end = taken.next + Taken::kAtOnce;
    }
    return taken.next++;
  }
  // The same for who is alone, and needs no room beforehand.
  std::uint32_t Append(T value) {
    if (size_ == items_.size()) {
      items_.push_back(std::move(value));
    } else {
      items_[size_] = std::move(value);
    }
    return size_++;
  }

 private:
  LargeTable<T> items_;
  alignas(kLine) std::uint32_t size_ = 0;
};

// Places of such a list whose elements are gone, for new ones. Threads: several may take, each what Taken says.
class FreedPlaces {
 public:
  using Taken = TakenPlaces;
  static constexpr std::uint32_t kNone = UINT32_MAX;

  // Requires: nobody else is at it, or has places taken.
  void Assign(std::vector<std::uint32_t> places) {
    places_ = std::move(places);
    taken_count_ = 0;
  }
  // Without those that threads have taken.
  [[nodiscard]] std::size_t left() const {
    if (places_.empty()) return 0;
    const std::size_t taken = std::atomic_ref(const_cast<std::uint32_t&>(taken_count_)).load(std::memory_order_relaxed);
    return places_.size() - std::min(taken, places_.size());
  }
  // kNone: there is none.
  [[nodiscard]] std::uint32_t Take(Taken& taken) {
    if (taken.left() == 0) {
      if (left() == 0) return kNone;
      taken.next = std::atomic_ref(taken_count_).fetch_add(Taken::kAtOnce, std::memory_order_relaxed);
      taken.end = std::max(taken.next, std::min<std::uint32_t>(taken.next + Taken::kAtOnce, size()));
      if (taken.left() == 0) return kNone;
    }
    return places_[taken.next++];
  }
  // The place was taken last, and goes back. False: it was none of these.
  [[nodiscard]] bool GiveBack(Taken& taken, std::uint32_t place) const {
    if (taken.next == 0 || taken.next > places_.size() || places_[taken.next - 1] != place) return false;
    taken.GiveBack();
    return true;
  }
  [[nodiscard]] std::size_t bytes() const { return places_.size() * sizeof(std::uint32_t); }

 private:
  [[nodiscard]] std::uint32_t size() const { return static_cast<std::uint32_t>(places_.size()); }

  std::vector<std::uint32_t> places_;
  alignas(kLine) std::uint32_t taken_count_ = 0;  // more than there are, where threads found none
};

}  // namespace kelpie::explore
