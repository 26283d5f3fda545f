// Numbers tuples of one length in the order in which they first occur.
//
//   const std::uint64_t number = tuples.NumberOf(codes);
//
// A full table forgets its tuples, and goes on counting. So one tuple may get several numbers, but two tuples never get
// the same one. The numbers that are in use differ modulo kTuplesMax. Threads: one.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "checker/explore/store/row_hash.h"
#include "checker/explore/store/row_layout.h"

namespace kelpie::explore {

class TupleNumbers {
 public:
  static constexpr std::size_t kTuplesMax = std::size_t{1} << 15U;

  [[nodiscard]] std::uint64_t NumberOf(Row tuple) {
    if (size_ > 0 && IsAt(last_, tuple)) return forgotten_count_ + last_;
    if (2 * size_ == buckets_.size()) Grow(tuple.size());
    std::uint16_t& bucket = BucketOf(tuple);
    if (bucket == 0) {
      words_.insert(words_.end(), tuple.begin(), tuple.end());
      bucket = static_cast<std::uint16_t>(++size_);
    }
    last_ = bucket - 1U;
    return forgotten_count_ + last_;
  }
  // The number of the next new tuple.
  [[nodiscard]] std::uint64_t count() const { return forgotten_count_ + size_; }

 private:
  [[nodiscard]] bool IsAt(std::size_t index, Row tuple) const {
    const std::uint32_t* word = words_.data() + index * tuple.size();
    for (const std::uint32_t wanted : tuple) {
      if (*word++ != wanted) return false;
    }
    return true;
  }
  std::uint16_t& BucketOf(Row tuple) {
    for (std::size_t at = TagOf(SumOf(tuple));; ++at) {
      std::uint16_t& bucket = buckets_[at & (buckets_.size() - 1)];
      if (bucket == 0 || IsAt(bucket - 1U, tuple)) return bucket;
    }
  }
  [[gnu::noinline]] void Grow(std::size_t length) {
    buckets_.assign(std::clamp<std::size_t>(4 * buckets_.size(), 16, 2 * kTuplesMax), 0);
    if (size_ == kTuplesMax) {
      forgotten_count_ += size_;
      size_ = 0;
      words_.clear();
    }
    for (std::size_t i = 0; i < size_; ++i)
      BucketOf(Row(words_).subspan(i * length, length)) = static_cast<std::uint16_t>(i + 1);
  }

  std::vector<std::uint32_t> words_;
  std::vector<std::uint16_t> buckets_;  // an index plus one, or 0
  std::size_t size_ = 0;
  std::size_t last_ = 0;
  std::uint64_t forgotten_count_ = 0;
};

}  // namespace kelpie::explore
