// A list of 32-bit numbers that needs no allocation while it is short, as most edges and clocks of items are.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace kelpie::refine {

class NumberList {
 public:
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] bool empty() const { return size_ == 0; }
  [[nodiscard]] std::uint32_t* begin() { return long_.empty() ? short_.data() : long_.data(); }
  [[nodiscard]] const std::uint32_t* begin() const { return long_.empty() ? short_.data() : long_.data(); }
  [[nodiscard]] std::uint32_t* end() { return begin() + size_; }
  [[nodiscard]] const std::uint32_t* end() const { return begin() + size_; }
  [[nodiscard]] std::uint32_t& operator[](std::size_t i) { return begin()[i]; }
  [[nodiscard]] std::uint32_t operator[](std::size_t i) const { return begin()[i]; }

  void push_back(std::uint32_t number) {
    Reserve(size_ + 1);
    begin()[size_++] = number;
  }
  // New numbers are 0.
  void resize(std::size_t size) {
    Reserve(size);
    if (size > size_) std::fill(end(), begin() + size, 0);
    size_ = static_cast<std::uint32_t>(size);
  }
  void SortUnique() {
    if (size_ < 2) return;
    std::sort(begin(), end());
    size_ = static_cast<std::uint32_t>(std::unique(begin(), end()) - begin());
  }

 private:
  void Reserve(std::size_t size) {
    if (size <= short_.size() || size <= long_.size()) return;
    const bool was_short = long_.empty();
    long_.resize(size);
    if (was_short) std::ranges::copy(short_, long_.begin());
  }

  std::uint32_t size_ = 0;
  std::array<std::uint32_t, 7> short_ = {};
  std::vector<std::uint32_t> long_;  // not empty: it has the numbers
};

}  // namespace kelpie::refine
