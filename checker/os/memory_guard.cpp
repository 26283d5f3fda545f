#include "checker/os/memory_guard.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <string_view>
#include <utility>

#include "checker/os/stack.h"
#include "trace/io/program.h"

namespace kelpie::os {

namespace {

constexpr std::uint64_t kLookIntervalMs = 20;

#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)

// Without the pages of files, which the system can drop. It allocates nothing, because memory may be short.
std::uint64_t ResidentBytes() {
  const int file = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
  if (file < 0) return 0;
  std::array<char, 128> text{};
  const bool is_read = read(file, text.data(), text.size() - 1) > 0;
  close(file);
  if (!is_read) return 0;
  char* rest = text.data();
  std::array<std::uint64_t, 3> pages{};  // all, resident, and resident ones of files
  for (std::uint64_t& count : pages) count = std::strtoull(rest, &rest, 10);
  return (pages[1] - std::min(pages[1], pages[2])) * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
}

#else

// The most that was resident so far, with the pages of files.
std::uint64_t ResidentBytes() {
#ifdef __APPLE__
  constexpr std::uint64_t kUnitBytes = 1;
#else
  constexpr std::uint64_t kUnitBytes = 1024;
#endif
  rusage usage{};
  return getrusage(RUSAGE_SELF, &usage) == 0 ? static_cast<std::uint64_t>(usage.ru_maxrss) * kUnitBytes : 0;
}

#endif

std::function<void()> MakeLook(std::function<void(std::uint64_t)> on_limit) {
  const std::uint64_t all = MemoryBytesMax();
  std::uint64_t limit = all / 4 * 3;
  if (rlimit asked{}; getrlimit(RLIMIT_RSS, &asked) == 0) limit = std::min<std::uint64_t>(limit, asked.rlim_cur);
  const std::uint64_t last = limit + std::min(limit, all / 16 * 15 - limit);
  return [limit, last, on_limit = std::move(on_limit)] {
    const std::uint64_t bytes = ResidentBytes();
    if (bytes > limit) on_limit(limit >> 20U);
    if (bytes <= last) return;
    constexpr std::string_view kMessage =
        "kelpie: limit reached: out of memory, in work that cannot be stopped; the check is inconclusive\n";
    trace::io::ExitAtOnce(2, kMessage);
  };
}

}  // namespace

std::uint64_t OwnResidentBytes() {
#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)
  static const bool is_sanitized = dlsym(RTLD_DEFAULT, "__sanitizer_get_heap_size") != nullptr;
  if (!is_sanitized) return ResidentBytes();
#endif
  return 0;
}

MemoryGuard::MemoryGuard(std::function<void(std::uint64_t)> on_limit)
    : ticker_(kLookIntervalMs, MakeLook(std::move(on_limit))) {}

}  // namespace kelpie::os
