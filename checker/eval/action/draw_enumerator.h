// Makes a computation that draws random numbers meet every outcome, by running it once for each sequence of draws.
//
//   DrawEnumerator draws;
//   do Run([&](std::uint64_t count) { return draws.Below(count); }); while (draws.Advance());
//
// Requires: the computation depends on nothing but its draws. The sequences come in lexicographic order.
#pragma once

#include <cstdint>
#include <vector>

namespace kelpie::eval {

class DrawEnumerator {
 public:
  static constexpr std::uint64_t kRunsMax = 10'000;

  // Requires: count > 0.
  std::uint64_t Below(std::uint64_t count) {
    if (position_ == digits_.size()) digits_.push_back({0, count});
    return digits_[position_++].value % count;
  }

  // Prepares the next run. False: every sequence was met, or is_cut_off().
  [[nodiscard]] bool Advance() {
    while (!digits_.empty() && ++digits_.back().value == digits_.back().count) digits_.pop_back();
    position_ = 0;
    return !digits_.empty() && ++run_count_ < kRunsMax;
  }
  [[nodiscard]] bool is_cut_off() const { return run_count_ >= kRunsMax; }

 private:
  struct Digit {
    std::uint64_t value = 0;
    std::uint64_t count = 0;
  };
  std::vector<Digit> digits_;
  std::size_t position_ = 0;
  std::uint64_t run_count_ = 0;
};

}  // namespace kelpie::eval
