// Watches the resident memory of the process from a thread of its own, so that the system need not kill it.
//
//   const MemoryGuard guard([&](std::uint64_t limit_mib) { ... });      // asks the work to end
//
// The limit is three quarters of MemoryBytesMax(), or that of `ulimit -m` if it is lower. If the work goes on growing,
// to twice the limit or to nearly all memory, the guard prints an error and ends the process with exit code 2. So it is
// for programs to use, not for libraries. On Linux without /proc it does nothing.
#pragma once

#include <cstdint>
#include <functional>

#include "checker/base/ticker.h"

namespace kelpie::os {

// The resident memory without the pages of files. It is 0 if the system does not tell it, or a sanitizer inflates it.
[[nodiscard]] std::uint64_t OwnResidentBytes();

class MemoryGuard {
 public:
  // `on_limit` may be called many times.
  explicit MemoryGuard(std::function<void(std::uint64_t limit_mib)> on_limit);

 private:
  base::Ticker ticker_;
};

}  // namespace kelpie::os
