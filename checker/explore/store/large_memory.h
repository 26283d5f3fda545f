// Memory of tables that grow large and are looked at anywhere: a look then misses the processor's table of pages as
// well as its caches, unless the pages are large. Measured with bench/specs/Letters: README.md.
//
//   LargeMemory memory;
//   void* table = memory.Grow(nullptr, 0, 1 << 20);      // zeros; who wants elements has a LargeTable
//   memory.MoveToFiles("/var/tmp");     // what is taken from now on lies in files, as far as memory is short
//
// Files have no name and are gone with the process. Threads: one takes and gives back.
#pragma once

#include <cstddef>
#include <cstdlib>
#include <new>
#include <stdexcept>
#include <string>
#include <unordered_map>
#include <vector>

namespace kelpie::explore {

inline constexpr std::size_t kLine = 64;  // bytes of memory that processors fetch, and hand one another, at a time

// A file could not be made as large as a table; what() says where and why.
struct SpillFailure : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// Memory of malloc, in pages of 2 MiB where it is large and the system has them to spare.
[[nodiscard]] void* TakePages(std::size_t bytes);

class LargeMemory {
 public:
  static constexpr std::size_t kSmallBytes = std::size_t{64} << 10;  // below that never in files
  static constexpr std::size_t kMappedBytes = std::size_t{4} << 20;  // from there on it grows without being copied

  LargeMemory() = default;
  LargeMemory(const LargeMemory&) = delete;
  LargeMemory& operator=(const LargeMemory&) = delete;
  // That of everybody, which never is in files. Any thread.
  [[nodiscard]] static LargeMemory& Plain();

  // So many bytes that begin with those of `old`, which is gone (null: there was nothing); the others are zeros.
  // Throws SpillFailure, once blocks are in files; `old` stays then.
  [[nodiscard]] void* Grow(void* old, std::size_t old_bytes, std::size_t bytes);
  void Give(void* memory, std::size_t bytes);

  void MoveToFiles(std::string directory) { directory_ = std::move(directory); }
  [[nodiscard]] bool is_in_files() const { return !directory_.empty(); }
  [[nodiscard]] std::size_t file_bytes() const { return file_bytes_; }
  // Requires: is_in_files. May throw SpillFailure.
  [[nodiscard]] void* TakeFile(std::size_t bytes);

 private:
  std::string directory_;
  std::unordered_map<void*, std::size_t> files_;  // bytes, by where they are mapped
  std::size_t file_bytes_ = 0;
};

template <typename T>
struct LargeAllocator {
  using value_type = T;

  LargeAllocator() = default;
  template <typename U>
  explicit LargeAllocator(const LargeAllocator<U>& /*other*/) {}

  T* allocate(std::size_t count) { return static_cast<T*>(TakePages(count * sizeof(T))); }
  void deallocate(T* block, std::size_t /*count*/) { std::free(block); }
  friend bool operator==(const LargeAllocator&, const LargeAllocator&) { return true; }
};

template <typename T>
using LargeVector = std::vector<T, LargeAllocator<T>>;

}  // namespace kelpie::explore
