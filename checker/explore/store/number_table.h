// Numbers found by the hashes of what they stand for. What that is, who asks knows: open addressing over eight bytes a
// bucket.
//
//   NumberTable numbers;
//   std::size_t end = 0;
//   std::uint32_t known = numbers.Find(tag, is_it, &end);             // is_it(number): is it what is wanted?
//   if (known == NumberTable::kNone) known = numbers.Add(end, tag, is_it, number);
//   numbers.Reserve(count + 1);
//
// Threads: several may call Find and Add at once, if the table is shared and has room for all that they add. What a
// number stands for is written before it is added. Of several that add the same, one is first, and the others get its
// number: so that nobody waits, each brings a number of its own.
// Cost: O(1) looks at memory, each of which may be anywhere: Expect fetches it beforehand.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <utility>
#include <vector>

#include "checker/explore/executor.h"
#include "checker/explore/store/large_table.h"

namespace kelpie::explore {

class NumberTable {
 public:
  static constexpr std::uint32_t kNone = UINT32_MAX;

  explicit NumberTable(bool is_shared = false, LargeMemory* memory = &LargeMemory::Plain())
      : is_shared_(is_shared), buckets_(memory) {
    buckets_.resize(kBucketsMin);
  }

  // The half of a hash that buckets keep and are found by.
  [[nodiscard]] static std::uint32_t TagOf(std::uint64_t hash) { return static_cast<std::uint32_t>(hash >> 32); }

  // `end`: where the search ended, for Add.
  template <typename IsIt>
  [[nodiscard]] std::uint32_t Find(std::uint32_t tag, const IsIt& is_it, std::size_t* end = nullptr) const {
    for (std::size_t at = tag & mask();; at = (at + 1) & mask()) {
      const std::uint64_t bucket = Load(at);
      if (bucket == kEmpty) {
        if (end != nullptr) *end = at;
        return kNone;
      }
      if (TagIn(bucket) == tag && is_it(NumberIn(bucket))) return NumberIn(bucket);
    }
  }

  // Its number from now on, or that of who was first with it. Requires: Find did not find it, and ended there; nothing
  // was reserved since.
  template <typename IsIt>
  std::uint32_t Add(std::size_t end, std::uint32_t tag, const IsIt& is_it, std::uint32_t number) {
    if (!is_shared_) {
      buckets_[end] = Bucket(tag, number);
      return number;
    }
    for (std::size_t at = end;; at = (at + 1) & mask()) {
      std::uint64_t bucket = Load(at);
      if (bucket == kEmpty && std::atomic_ref(buckets_[at]).compare_exchange_strong(bucket, Bucket(tag, number)))
        return number;
      if (TagIn(bucket) == tag && is_it(NumberIn(bucket))) return NumberIn(bucket);
    }
  }

  // Room for so many numbers, half of the buckets in use. Requires: nobody else is at it. So many jobs do it together.
  void Reserve(std::size_t count, const Executor& execute = {}, std::size_t job_count = 1) {
    if (count * 2 <= buckets_.size()) return;
    constexpr std::size_t kBucketsWorthAJob = std::size_t{1} << 14;
    std::size_t size = buckets_.size();
    while (size < count * 2) size *= 2;
    LargeTable<std::uint64_t> larger(buckets_.memory());
    larger.resize(size);
    if (!execute || buckets_.size() < kBucketsWorthAJob * job_count) {
      CopyPart(larger, 0, 1);
    } else {
      execute(job_count, [&](std::size_t job) { CopyPart(larger, job, job_count); });
    }
    buckets_.swap(larger);
  }

  // What Reserve will take beside the present buckets, if `count` grows by a little.
  [[nodiscard]] std::size_t GrowthBytes(std::size_t count) const {
    return (count + count / 16) * 2 > buckets_.size() ? 2 * buckets_.bytes() : 0;
  }

  // Each number becomes new_number(number); kNone: it is gone. Requires: nobody else is at it. Cost: O(room).
  template <typename NewNumber>
  void Renumber(const NewNumber& new_number) {
    // What stands between two empty buckets belongs there: nothing but that has to move.
    std::vector<std::uint64_t> between;
    const std::size_t first = EmptyFrom(0);
    for (std::size_t empty = first; empty < first + buckets_.size();) {
      between.clear();
      for (++empty; buckets_[empty & mask()] != kEmpty; ++empty)
        between.push_back(std::exchange(buckets_[empty & mask()], kEmpty));
      for (const std::uint64_t bucket : between) {
        const std::uint32_t number = new_number(NumberIn(bucket));
        if (number == kNone) continue;
        buckets_[EmptyFrom(TagIn(bucket) & mask()) & mask()] = Bucket(TagIn(bucket), number);
      }
    }
  }

  // Requires: nobody else is at it. Cost: O(room).
  void Clear() { std::fill_n(buckets_.data(), buckets_.size(), kEmpty); }

  void Expect(std::uint32_t tag) const { __builtin_prefetch(&buckets_[tag & mask()]); }
  // The number that Find looks at first, if it is one of that tag.
  [[nodiscard]] std::uint32_t First(std::uint32_t tag) const {
    const std::uint64_t bucket = Load(tag & mask());
    return TagIn(bucket) == tag ? NumberIn(bucket) : kNone;
  }

  // In a file from now on, if its memory puts large tables there. May throw SpillFailure.
  void Move() { buckets_.Move(); }
  [[nodiscard]] const LargeTable<std::uint64_t>& buckets() const { return buckets_; }

 private:
  static constexpr std::size_t kBucketsMin = 1024;
  // New memory is full of them: no number is kNone, whose complement this is.
  static constexpr std::uint64_t kEmpty = 0;

  static std::uint64_t Bucket(std::uint32_t tag, std::uint32_t number) { return (std::uint64_t{tag} << 32) | ~number; }
  static std::uint32_t TagIn(std::uint64_t bucket) { return static_cast<std::uint32_t>(bucket >> 32); }
  static std::uint32_t NumberIn(std::uint64_t bucket) { return ~static_cast<std::uint32_t>(bucket); }
  [[nodiscard]] std::size_t mask() const { return buckets_.size() - 1; }
  [[nodiscard]] std::uint64_t Load(std::size_t at) const {
    // A plain load on the processors that we know.
    return std::atomic_ref(const_cast<std::uint64_t&>(buckets_[at])).load(std::memory_order_acquire);
  }

  // Jobs need not look out for one another: a part ends at an empty bucket, which nobody was moved across when there
  // was less room, and with more room nobody is moved further.
  void CopyPart(LargeTable<std::uint64_t>& larger, std::size_t part, std::size_t part_count) const {
    const std::size_t last = part + 1 == part_count ? buckets_.size() + EmptyFrom(0) : BeginOf(part + 1, part_count);
    for (std::size_t from = BeginOf(part, part_count); from < last; ++from) {
      const std::uint64_t bucket = buckets_[from & mask()];
      if (bucket == kEmpty) continue;
      std::size_t at = TagIn(bucket) & (larger.size() - 1);
      while (larger[at] != kEmpty) at = (at + 1) & (larger.size() - 1);
      larger[at] = bucket;
    }
  }
  [[nodiscard]] std::size_t BeginOf(std::size_t part, std::size_t part_count) const {
    return EmptyFrom(buckets_.size() * part / part_count);
  }
  [[nodiscard]] std::size_t EmptyFrom(std::size_t at) const {
    while (buckets_[at & mask()] != kEmpty) ++at;
    return at;
  }

  bool is_shared_;
  LargeTable<std::uint64_t> buckets_;
};

}  // namespace kelpie::explore
