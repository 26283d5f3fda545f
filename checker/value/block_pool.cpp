#include "checker/value/block_pool.h"

#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <bit>
#include <cstdlib>
#include <new>

#include "checker/value/block_source.h"
#include "checker/value/large_blocks.h"
#include "checker/value/value_work.h"

namespace kelpie::eval {

namespace {

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr bool kIsPooled = false;
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
constexpr bool kIsPooled = false;
#else
constexpr bool kIsPooled = true;
#endif
#else
constexpr bool kIsPooled = true;
#endif

constexpr std::size_t kStep = 16;
constexpr std::size_t kClassCount = 33;  // 0: malloc's; else blocks of class * kStep bytes
// Only a BlockSource has larger blocks: class kClassCount + n has those of 2^n bytes.
constexpr std::size_t kListCount = kClassCount + 64;
constexpr std::size_t kChunkBytes = std::size_t{64} << 10;

struct FreeBlock {
  FreeBlock* next;
};
using Lists = std::array<FreeBlock*, kListCount>;

// What threads left behind, list by list.
std::array<std::atomic<FreeBlock*>, kListCount> left_blocks;

thread_local constinit Lists lists{};

// Gives the lists of a thread to others when it ends; values that die after it only begin new ones.
struct Leaver {
  ~Leaver() {
    for (std::size_t i = 1; i < kListCount; ++i) {
      if (lists[i] == nullptr) continue;
      FreeBlock* last = lists[i];
      while (last->next != nullptr) last = last->next;
      last->next = left_blocks[i].load(std::memory_order_relaxed);
      while (!left_blocks[i].compare_exchange_weak(last->next, lists[i], std::memory_order_release,
                                                   std::memory_order_relaxed)) {
      }
      lists[i] = nullptr;
    }
  }
};

// Blocks are looked at anywhere, and there are many: once a thread has taken some chunks, further ones lie in large
// pages, so that a look does not miss the processor's table of pages as well (checker/explore/store/large_memory.h).
void* TakeChunk(std::size_t bytes) {
  constexpr std::size_t kPageBytes = std::size_t{2} << 20;
  constexpr std::size_t kSmallChunks = 32;
  static thread_local std::size_t count = 0;
  static thread_local char* page = nullptr;
  static thread_local std::size_t used = kPageBytes;
  BlockSource* const source = block_source.load(std::memory_order_acquire);
  if (source == nullptr && (count++ < kSmallChunks || bytes > kChunkBytes)) return std::malloc(bytes);
  if (bytes >= kPageBytes) return source->TakePages(bytes);
  if (used + bytes > kPageBytes) {
    used = kPageBytes;
    page = static_cast<char*>(source != nullptr ? source->TakePages(kPageBytes) : std::aligned_alloc(kPageBytes, kPageBytes));
    if (page == nullptr) return nullptr;
#ifdef MADV_HUGEPAGE
    (void)madvise(page, kPageBytes, MADV_HUGEPAGE);
#endif
    used = 0;
  }
  used += bytes;
  return page + used - bytes;
}

// Cuts a chunk into blocks, unless others left some.
[[gnu::noinline]] void* Refill(std::size_t size_class) {
  static thread_local const Leaver leaver;
  FreeBlock* left = left_blocks[size_class].exchange(nullptr, std::memory_order_acquire);
  if (left == nullptr) {
    const std::size_t bytes = size_class < kClassCount ? size_class * kStep : std::size_t{1} << (size_class - kClassCount);
    const std::size_t chunk_bytes = std::max(bytes, kChunkBytes);
    auto* chunk = static_cast<char*>(TakeChunk(chunk_bytes));
    if (chunk == nullptr) throw std::bad_alloc();
    for (std::size_t at = chunk_bytes / bytes * bytes; at != 0; at -= bytes) {
      left = new (chunk + at - bytes) FreeBlock{left};
    }
  }
  lists[size_class] = left->next;
  return left;
}

}  // namespace

std::uint8_t BlockPool::ClassOf(std::size_t bytes) {
  const std::size_t wanted = (bytes + kStep - 1) / kStep;
  return static_cast<std::uint8_t>(kIsPooled && wanted < kClassCount ? wanted : 0);
}

void* BlockPool::Take(std::size_t bytes, std::uint8_t& size_class) {
  block_bytes += bytes;
  std::size_t wanted = size_class = ClassOf(bytes);
  if (wanted == 0) {
    if (bytes >= kLargeBlockBytes) {
      if (void (*const notify)() = on_large_block.load(std::memory_order_relaxed)) notify();
    }
    if (!kIsPooled || bytes == 0 || block_source.load(std::memory_order_relaxed) == nullptr) {
      void* memory = std::malloc(bytes);
      if (memory == nullptr) throw std::bad_alloc();
      return memory;
    }
    wanted = size_class = static_cast<std::uint8_t>(kClassCount + std::bit_width(bytes - 1));
  }
  FreeBlock* block = lists[wanted];
  if (block == nullptr) [[unlikely]]
    return Refill(wanted);
  lists[wanted] = block->next;
  return block;
}

void BlockPool::Give(void* block, std::uint8_t size_class) {
  if (size_class == 0) {
    std::free(block);
    return;
  }
  lists[size_class] = new (block) FreeBlock{lists[size_class]};
}

}  // namespace kelpie::eval
