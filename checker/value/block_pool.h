// Memory for values: blocks of a few sizes, taken and given back some millions of times a second.
//
//   std::uint8_t size_class = 0;
//   void* memory = BlockPool::Take(bytes, size_class);      BlockPool::Give(memory, size_class);
//
// Each thread has lists of free blocks, without locks; what a thread leaves when it ends is taken over by the next one
// that needs blocks. A block may be given back by another thread than took it. Memory: never given back to the system,
// used again. Larger blocks, and all of them under sanitizers, which look at each by itself, are malloc's,
// unless there is a block_source.
// Cost: a few loads and stores; malloc and free were a tenth of an exploration (README.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

namespace kelpie::eval {

class BlockPool {
 public:
  [[nodiscard]] static void* Take(std::size_t bytes, std::uint8_t& size_class);
  static void Give(void* block, std::uint8_t size_class);
  [[nodiscard]] static std::uint8_t ClassOf(std::size_t bytes);
};

// For other small objects that come and go with each step.
template <typename T>
struct PoolAllocator {
  using value_type = T;
  PoolAllocator() = default;
  template <typename Other>
  PoolAllocator(const PoolAllocator<Other>&) {}  // NOLINT: implicit, as allocators are
  [[nodiscard]] T* allocate(std::size_t count) {
    std::uint8_t size_class = BlockPool::ClassOf(count * sizeof(T));
    if (size_class == 0) return std::allocator<T>().allocate(count);
    return static_cast<T*>(BlockPool::Take(count * sizeof(T), size_class));
  }
  void deallocate(T* block, std::size_t count) {
    const std::uint8_t size_class = BlockPool::ClassOf(count * sizeof(T));
    if (size_class == 0) return std::allocator<T>().deallocate(block, count);
    BlockPool::Give(block, size_class);
  }
  friend bool operator==(PoolAllocator, PoolAllocator) { return true; }
};

}  // namespace kelpie::eval
