// A table that grows large where it lies: what is in it is not copied, and what is new in it is touched, and cleared by
// the system, when somebody writes there. Where several threads fill it, growing takes nobody's time.
//
//   LargeTable<Node> nodes(&memory);
//   nodes.push_back(node);  nodes.resize(1'000'000);      // new elements are zeros
//
// Requires: zeros are a T, and its bytes may be moved (of eval::Value both is true). Elements are destroyed with the
// table. Cost of growing: O(1) from 4 MiB on, but for what lies in files; below it what is there is copied.
// May throw SpillFailure. Threads: one changes its size; elements are anybody's.
#pragma once

#include <algorithm>
#include <cstring>
#include <type_traits>
#include <utility>

#include "checker/explore/store/large_memory.h"

namespace kelpie::explore {

template <typename T>
class LargeTable {
 public:
  explicit LargeTable(LargeMemory* memory = &LargeMemory::Plain()) : memory_(memory) {}
  LargeTable(const LargeTable&) = delete;
  LargeTable& operator=(const LargeTable&) = delete;
  ~LargeTable() {
    if constexpr (!std::is_trivially_destructible_v<T>) std::for_each(data(), data() + size_, [](T& t) { t.~T(); });
    memory_->Give(items_, bytes());
  }

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::size_t capacity() const { return capacity_; }
  [[nodiscard]] std::size_t bytes() const { return capacity_ * sizeof(T); }
  [[nodiscard]] T* data() { return items_; }
  [[nodiscard]] const T* data() const { return items_; }
  [[nodiscard]] T& operator[](std::size_t at) { return items_[at]; }
  [[nodiscard]] const T& operator[](std::size_t at) const { return items_[at]; }

  // When there is no room for one more. Where growing costs nothing, little is taken beyond what is wanted.
  [[nodiscard]] std::size_t next_capacity() const {
    const bool is_copied = bytes() < LargeMemory::kMappedBytes || memory_->is_in_files();
    return capacity_ + (is_copied ? capacity_ : capacity_ / 8);
  }

  void reserve(std::size_t count) {
    if (count > capacity_) Grow(count);
  }
  // Requires: it does not become smaller.
  void resize(std::size_t count) {
    if (count > capacity_) Grow(std::max(count, next_capacity()));
    size_ = count;
  }
  void push_back(const T& item) {
    const std::size_t at = size_;
    resize(at + 1);
    items_[at] = item;
  }
  void swap(LargeTable& other) {
    std::swap(memory_, other.memory_);
    std::swap(items_, other.items_);
    std::swap(size_, other.size_);
    std::swap(capacity_, other.capacity_);
  }
  // To where its memory puts what is taken now.
  void Move() {
    if (capacity_ > 0) Grow(capacity_);
  }
  [[nodiscard]] LargeMemory* memory() const { return memory_; }

 private:
  void Grow(std::size_t capacity) {
    items_ = static_cast<T*>(memory_->Grow(items_, bytes(), capacity * sizeof(T)));
    capacity_ = capacity;
  }

  // Threads that look up items need this line of memory; who adds some writes to the next one.
  alignas(kLine) LargeMemory* memory_;
  T* items_ = nullptr;
  alignas(kLine) std::size_t size_ = 0;
  std::size_t capacity_ = 0;
};

}  // namespace kelpie::explore
