// How many traces `check` takes at a time without --jobs.
//
//   options.jobs = DefaultJobCount(traces, options, {os::CoreCount(), os::MemoryBytesMax()});
//
// It is one for each core, unless that could change a result or exhaust the memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "checker/driver/check_options.h"

namespace kelpie::cli {

struct MachineSize {
  std::size_t core_count = 1;
  std::uint64_t memory_bytes = 0;
};

[[nodiscard]] std::size_t DefaultJobCount(const std::vector<std::string>& traces, const CheckOptions& options,
                                          MachineSize machine);

// The threads for the entities of one log. One thread reads it, and cannot feed more than a few.
[[nodiscard]] std::size_t DefaultEntityJobCount(const std::string& trace, const CheckOptions& options,
                                                std::size_t core_count);

}  // namespace kelpie::cli
