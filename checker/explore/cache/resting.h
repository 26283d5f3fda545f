// Whether remembering is worth it: a memory that seldom knows the answer rests, longer each time.
//
//   if (resting.IsAwake()) { ... look; if it is known: resting.Hit(); ... }
//
// Cost: a few additions. Threads: one.
#pragma once

#include <algorithm>
#include <cstdint>

namespace kelpie::explore {

class Resting {
 public:
  // Counts the question. False: it is not worth looking, nor remembering.
  [[nodiscard]] bool IsAwake() {
    if (rest_count_ > 0) {
      --rest_count_;
      return false;
    }
    if (++look_count_ < kWindow) return true;
    const bool is_worth_it = hit_count_ * kHitsWanted >= look_count_;
    look_count_ = hit_count_ = 0;
    if (is_worth_it) {
      rest_length_ = kRestMin;
      return true;
    }
    rest_count_ = rest_length_;
    rest_length_ = std::min(rest_length_ * 2, kRestMax);
    return false;
  }
  void Hit() { ++hit_count_; }

 private:
  static constexpr std::uint32_t kWindow = 1024;   // questions between two looks at how many were answered
  static constexpr std::uint32_t kHitsWanted = 3;  // at least one question in so many
  static constexpr std::uint32_t kRestMin = 4096;  // questions
  static constexpr std::uint32_t kRestMax = 1U << 15;

  std::uint32_t look_count_ = 0;
  std::uint32_t hit_count_ = 0;
  std::uint32_t rest_count_ = 0;  // questions still to be slept through
  std::uint32_t rest_length_ = kRestMin;
};

}  // namespace kelpie::explore
