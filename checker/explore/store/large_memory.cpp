#include "checker/explore/store/large_memory.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <system_error>

namespace kelpie::explore {

namespace {

constexpr std::size_t kPageBytes = std::size_t{2} << 20;

// From here on memory is the system's own, in whole large pages.
constexpr std::size_t kMappedBytes = LargeMemory::kMappedBytes;

std::size_t InPages(std::size_t bytes) { return (bytes + kPageBytes - 1) / kPageBytes * kPageBytes; }

// A wish: without it everything works, more slowly.
void AskForLargePages([[maybe_unused]] void* memory, [[maybe_unused]] std::size_t bytes) {
#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)
  (void)madvise(memory, bytes, MADV_HUGEPAGE);
#endif
}

// Where a large page begins. Null: there is no room.
void* Map(std::size_t bytes) {
  const std::size_t taken = InPages(bytes) + kPageBytes;
  void* memory = mmap(nullptr, taken, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED) return nullptr;
  char* const begin = static_cast<char*>(memory);
  const std::size_t before = (kPageBytes - reinterpret_cast<std::uintptr_t>(begin) % kPageBytes) % kPageBytes;
  if (before > 0) munmap(begin, before);
  munmap(begin + before + InPages(bytes), kPageBytes - before);
  AskForLargePages(begin + before, InPages(bytes));
  return begin + before;
}

// Null: there is no room, and the old memory stays.
void* GrowMapped(void* old, std::size_t old_bytes, std::size_t bytes) {
  void* const wanted = Map(bytes);
  if (wanted == nullptr) return nullptr;
#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)
  void* const moved = mremap(old, InPages(old_bytes), InPages(bytes), MREMAP_MAYMOVE | MREMAP_FIXED, wanted);
  if (moved != MAP_FAILED) return moved;
#endif
  std::memcpy(wanted, old, old_bytes);  // not every system moves pages
  munmap(old, InPages(old_bytes));
  return wanted;
}

void* GrowSmall(void* old, std::size_t old_bytes, std::size_t bytes) {
  void* const memory = std::realloc(old, bytes);
  if (memory != nullptr) std::memset(static_cast<char*>(memory) + old_bytes, 0, bytes - old_bytes);
  return memory;
}

int OpenWithoutName(const std::string& directory) {
  std::string path = directory + "/kelpie-spill-XXXXXX";
  const int named = mkostemp(path.data(), O_CLOEXEC);
  if (named >= 0) (void)unlink(path.c_str());
  return named;
}

// Gives an empty file its length and its blocks. Returns 0 or an errno value.
int ReserveBlocks(int file, std::size_t bytes) {
#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)
  return posix_fallocate(file, 0, static_cast<off_t>(bytes));
#else
  const std::string zeros(std::min(bytes, kPageBytes), '\0');
  while (bytes > 0) {
    const ssize_t written = write(file, zeros.data(), std::min(bytes, zeros.size()));
    if (written < 0 && errno != EINTR) return errno;
    if (written > 0) bytes -= static_cast<std::size_t>(written);
  }
  return 0;
#endif
}

}  // namespace

void* TakePages(std::size_t bytes) {
  void* memory = bytes < kMappedBytes ? std::malloc(bytes) : std::aligned_alloc(kPageBytes, InPages(bytes));
  if (memory == nullptr) throw std::bad_alloc();
  if (bytes >= kMappedBytes) AskForLargePages(memory, bytes);
  return memory;
}

LargeMemory& LargeMemory::Plain() {
  static LargeMemory plain;
  return plain;
}

void* LargeMemory::Grow(void* old, std::size_t old_bytes, std::size_t bytes) {
  const bool is_for_file = is_in_files() && bytes >= kSmallBytes;
  const bool is_in_file = !files_.empty() && files_.contains(old);
  void* memory = nullptr;
  if (is_for_file || is_in_file || (old_bytes < kMappedBytes) != (bytes < kMappedBytes)) {
    memory = is_for_file ? TakeFile(bytes) : bytes < kMappedBytes ? std::calloc(bytes, 1) : Map(bytes);
    if (memory != nullptr && old != nullptr) {
      std::memcpy(memory, old, std::min(old_bytes, bytes));
      Give(old, old_bytes);
    }
  } else {
    memory = bytes < kMappedBytes ? GrowSmall(old, old_bytes, bytes) : GrowMapped(old, old_bytes, bytes);
  }
  if (memory == nullptr) throw std::bad_alloc();
  return memory;
}

// All of the file is there before it is used: a full disk is an error here and no signal later.
void* LargeMemory::TakeFile(std::size_t bytes) {
  const auto fail = [&](const char* what, int error) {
    throw SpillFailure(directory_ + ": " + what + " of " + std::to_string(bytes) +
                       " bytes: " + std::generic_category().message(error));
  };
  const int file = OpenWithoutName(directory_);
  if (file < 0) fail("there can be no file", errno);
  int error = ReserveBlocks(file, bytes);
  void* memory = MAP_FAILED;
  if (error == 0) {
    memory = mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    error = errno;
  }
  close(file);
  if (memory == MAP_FAILED) fail("there is no room for a file", error);
  files_.emplace(memory, bytes);
  file_bytes_ += bytes;
  return memory;
}

void LargeMemory::Give(void* memory, std::size_t bytes) {
  if (!files_.empty() && files_.erase(memory) > 0) {
    file_bytes_ -= bytes;
    munmap(memory, bytes);
  } else if (bytes < kMappedBytes) {
    std::free(memory);
  } else {
    munmap(memory, InPages(bytes));
  }
}

}  // namespace kelpie::explore
