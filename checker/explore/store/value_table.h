// Values given numbers: equal values have one number, and one object. So have their parts one object, so that equal
// values are seen to be equal by looking at pointers, and what many values have in common is there once.
//
//   ValueTable table;
//   std::uint32_t id = table.Intern(value);     table.value(id) is the object all users share
//
// Threads: a table for several freezes its values (checker/value/value.h). Between BeginWork and EndWork each thread may
// find and intern, with its own index, until there is no room (NoRoom is thrown, and what was interned stays).
// Memory: one handle a distinct value, and one a distinct part, with 16 to 32 bytes to find it; they stay until the
// table is gone, or Collect is told that nobody needs them. Cost: O(1) probes, each a comparison of hashes; one
// comparison of values on a hit.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <optional>
#include <vector>

#include "checker/explore/store/number_table.h"
#include "checker/explore/store/shared_list.h"
#include "checker/value/value.h"
#include "checker/value/value_order.h"

namespace kelpie::explore {

class ValueTable {
 public:
  // Whose objects the parts of values are. A value has its parts shared once, so of several tables that have the same
  // values one may share them.
  enum class Parts : std::uint8_t { kShared, kAsTheyAre };

  // `gives_numbers`: objects know their number, so that finding it takes no look at the table. One thread at a time may
  // intern in such tables, whichever they are, but for those that work at one together.
  explicit ValueTable(std::size_t thread_count = 1, bool gives_numbers = false, Parts parts = Parts::kShared,
                      LargeMemory* memory = &LargeMemory::Plain())
      : shares_parts_(parts == Parts::kShared),
        name_(gives_numbers ? NextName() : 0),
        numbers_(thread_count > 1, memory),
        part_numbers_(thread_count > 1, memory),
        of_threads_(thread_count),
        values_(memory),
        parts_(memory) {
    if (is_shared()) scalars_.assign(kScalarsMax, kNone);
  }

  [[nodiscard]] std::uint32_t Intern(const eval::Value& value, std::size_t thread = 0) {
    if (const std::uint32_t known = QuickFind(value); known != kNone) return known;
    const std::uint32_t tag = NumberTable::TagOf(value.hash());
    const auto is_it = [&](std::uint32_t id) { return eval::Same(values_[id], value); };
    std::size_t end = 0;
    if (const std::uint32_t known = numbers_.Find(tag, is_it, &end); known != kNone) return known;
    if (is_at_work_ && !HasRoom()) throw NoRoom();
    if (shares_parts_) value.ShareParts([&](eval::Value& part) { SharePart(part, thread); });
    const std::uint32_t id = Append(value, tag, end, thread);
    if (!is_at_work_) numbers_.Reserve(values_.size() + 1);
    return id;
  }
  // The number of a value that has one already.
  [[nodiscard]] std::optional<std::uint32_t> Find(const eval::Value& value) const {
    if (const std::uint32_t known = QuickFind(value); known != kNone) return known;
    if (PlaceOf(value) < scalars_.size()) return std::nullopt;
    const std::uint32_t id = numbers_.Find(NumberTable::TagOf(value.hash()),
                                           [&](std::uint32_t known) { return eval::Same(values_[known], value); });
    return id == kNone ? std::nullopt : std::optional(id);
  }
  [[nodiscard]] const eval::Value& value(std::uint32_t id) const { return values_[id]; }
  // Requires: no thread is at work.
  [[nodiscard]] std::size_t size() const { return values_.size() - LeftOf(&OfThread::values) - freed_count(); }
  // Of the table, its values and their parts.
  [[nodiscard]] std::size_t memory_bytes() const {
    return values_.capacity_bytes() + parts_.capacity_bytes() + numbers_.buckets().bytes() +
           part_numbers_.buckets().bytes() + freed_.bytes() + block_bytes();
  }
  // Of the values and their parts alone.
  [[nodiscard]] std::size_t block_bytes() const {
    std::size_t bytes = 0;
    for (const OfThread& own : of_threads_) bytes += own.block_bytes;
    return bytes;
  }
  // To files, if its memory puts large tables there. May throw SpillFailure.
  void Move() {
    values_.Move();
    parts_.Move();
    numbers_.Move();
    part_numbers_.Move();
  }

  // The threads start, with room for so many values and parts; they have stopped.
  void BeginWork(std::size_t room, const Executor& execute = {}) {
    const std::size_t threads = of_threads_.size();
    const std::size_t part_count = parts_.size() - LeftOf(&OfThread::parts);
    numbers_.Reserve(values_.MakeRoom(size() + std::max(room, freed_count()), threads), execute, threads);
    part_numbers_.Reserve(parts_.MakeRoom(part_count + room, threads), execute, threads);
    is_at_work_ = true;
  }
  void EndWork() { is_at_work_ = false; }
  [[nodiscard]] bool is_at_work() const { return is_at_work_; }

  // Calls visit(value) for each value that has a number. Requires: no thread is at work.
  template <typename Visit>
  void VisitValues(const Visit& visit) const {
    for (std::size_t id = 0; id < values_.size(); ++id) visit(values_[id]);
  }
  // How many numbers there were until now, those of values that are gone included.
  [[nodiscard]] std::size_t number_count() const { return values_.size(); }
  // All but the values with these numbers are gone, and so are parts that nobody has any more; their numbers and memory
  // are for new ones. Returns how many there were. Requires: no thread is at work; nobody remembers those numbers, and
  // with several threads nobody has those values, or parts of them, unless he marked them (FrozenValues::Mark).
  // Cost: O(values and parts).
  std::size_t Collect(const std::vector<bool>& is_needed, const Executor& execute = {});

 private:
  static constexpr std::uint32_t kNone = NumberTable::kNone;
  static constexpr std::uint64_t kScalarsMax = std::uint64_t{1} << 16;
  static_assert(kNone == eval::Value::kNoNumber);

  using Taken = TakenPlaces;
  struct alignas(kLine) OfThread {
    eval::FrozenValues frozen;
    std::size_t block_bytes = 0;  // of values and parts
    Taken values;
    Taken freed;  // places of values that are gone
    Taken parts;
  };
  [[nodiscard]] std::size_t LeftOf(Taken OfThread::*taken) const {
    std::size_t count = 0;
    for (const OfThread& own : of_threads_) count += (own.*taken).left();
    return count;
  }

  // Of values that are gone, and have no new ones in their places.
  [[nodiscard]] std::size_t freed_count() const {
    return freed_.bytes() == 0 ? 0 : freed_.left() + LeftOf(&OfThread::freed);
  }
  // Who finds freed places left may come too late for them, once: there is room for those as well.
  [[nodiscard]] bool HasRoom() const {
    const std::size_t threads = of_threads_.size();
    return values_.HasRoom(2 * threads) || freed_.left() >= threads * Taken::kAtOnce;
  }
  [[nodiscard]] std::uint32_t TakePlace(OfThread& own) {
    const std::uint32_t freed = freed_.Take(own.freed);
    if (freed != kNone) return freed;
    return is_at_work_ ? values_.Take(own.values) : values_.Append({});
  }
  void GiveBackPlace(OfThread& own, std::uint32_t id) {
    values_[id] = eval::Value::Unset();
    if (!freed_.GiveBack(own.freed, id)) own.values.GiveBack();
  }
  // Collect: what nobody needs is let go.
  std::size_t DropValues(const std::vector<bool>& is_needed);
  std::size_t DropParts();

  // Tables of one process have names, to tell whose number an object has; 0 is nobody's, and that of all tables when
  // there were too many.
  static std::uint16_t NextName() {
    static std::atomic<std::uint32_t> count = 0;
    const std::uint32_t name = ++count;
    return name <= UINT16_MAX ? static_cast<std::uint16_t>(name) : 0;
  }
  // Of a small scalar; of all others no place there is.
  static std::uint64_t PlaceOf(const eval::Value& value) {
    const bool is_small = value.kind() < eval::ValueKind::kSet && value.Identity() < kScalarsMax / 8;
    return is_small ? value.Identity() * 8 + static_cast<std::uint64_t>(value.kind()) : UINT64_MAX;
  }
  [[nodiscard]] bool is_shared() const { return of_threads_.size() > 1; }
  // Without a look at the table: by the number that the object has, or a small scalar's place.
  [[nodiscard]] std::uint32_t QuickFind(const eval::Value& value) const {
    if (value.kind() >= eval::ValueKind::kSet) return name_ == 0 ? kNone : value.NumberIn(name_);
    const std::uint64_t place = PlaceOf(value);
    if (place >= scalars_.size()) return kNone;
    return std::atomic_ref(const_cast<std::uint32_t&>(scalars_[place])).load(std::memory_order_acquire);
  }

  // It is written to a place of this thread and entered then. Where another thread was first with an equal one, the
  // place is free again, and the object has the other's number.
  std::uint32_t Append(const eval::Value& value, std::uint32_t tag, std::size_t end, std::size_t thread) {
    const bool is_scalar = value.kind() < eval::ValueKind::kSet;
    // A frozen object is not written to any more: one of its own for the number.
    const eval::Value own = value.is_frozen() ? value.InOwnBlock() : value;
    const std::uint32_t id = TakePlace(of_threads_[thread]);
    if (name_ != 0 && !is_scalar) own.SetNumber(name_, id);
    if (!is_scalar) Adopt(own, thread);
    values_[id] = own;
    const std::uint32_t first = numbers_.Add(
        end, tag, [&](std::uint32_t known) { return eval::Same(values_[known], own); }, id);
    if (first != id) {
      GiveBackPlace(of_threads_[thread], id);
      if (name_ != 0 && !is_scalar) own.SetNumber(name_, first);
      if (!is_scalar) of_threads_[thread].block_bytes -= own.BlockBytes();
    }
    if (is_scalar) KeepScalar(value, first);
    return first;
  }
  void KeepScalar(const eval::Value& value, std::uint32_t id) {
    const std::uint64_t place = PlaceOf(value);
    if (place >= kScalarsMax) return;
    if (place >= scalars_.size()) scalars_.resize(std::min(place * 2 + 64, kScalarsMax), kNone);
    std::atomic_ref(scalars_[place]).store(id, std::memory_order_release);
  }
  void Adopt(const eval::Value& value, std::size_t thread) {
    OfThread& own = of_threads_[thread];
    if (is_shared()) own.frozen.Freeze(value);
    own.block_bytes += value.BlockBytes();
  }

  void SharePart(eval::Value& part, std::size_t thread) {
    const std::uint32_t tag = NumberTable::TagOf(part.hash());
    const auto is_it = [&](std::uint32_t id) { return eval::Same(parts_[id], part); };
    std::uint32_t id = part_numbers_.Find(tag, is_it);
    if (id == kNone) {
      part.ShareParts([&](eval::Value& inner) { SharePart(inner, thread); });
      if (is_at_work_ && !parts_.HasRoom(of_threads_.size())) throw NoRoom();
      std::size_t end = 0;  // inner parts have moved it
      id = part_numbers_.Find(tag, is_it, &end);
      if (id == kNone) id = AppendPart(part, tag, end, thread);
      if (!is_at_work_) part_numbers_.Reserve(parts_.size() + 1);
    }
    if (!parts_[id].is_same_object(part)) part = parts_[id];
  }
  std::uint32_t AppendPart(const eval::Value& part, std::uint32_t tag, std::size_t end, std::size_t thread) {
    Adopt(part, thread);
    const std::uint32_t id = is_at_work_ ? parts_.Take(of_threads_[thread].parts) : parts_.Append({});
    parts_[id] = part;
    const std::uint32_t first = part_numbers_.Add(
        end, tag, [&](std::uint32_t known) { return eval::Same(parts_[known], part); }, id);
    if (first == id) return id;
    of_threads_[thread].parts.GiveBack();
    of_threads_[thread].block_bytes -= part.BlockBytes();
    return first;
  }

  const bool shares_parts_;
  const std::uint16_t name_;
  bool is_at_work_ = false;
  std::vector<std::uint32_t> scalars_;  // by PlaceOf
  NumberTable numbers_;
  NumberTable part_numbers_;
  std::vector<OfThread> of_threads_;  // what it froze outlives the values
  SharedList<eval::Value> values_;    // unset: the value is gone
  FreedPlaces freed_;
  SharedList<eval::Value> parts_;
};

}  // namespace kelpie::explore
