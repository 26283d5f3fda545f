#include "checker/cli/default_jobs.h"

#include <algorithm>

#include "checker/driver/repeat/repeated_check.h"
#include "trace/file/run.h"

namespace kelpie::cli {

std::size_t DefaultJobCount(const std::vector<std::string>& traces, const CheckOptions& options, MachineSize machine) {
  constexpr std::uint64_t kSearchBytes = std::uint64_t{1} << 30U;
  constexpr std::uint64_t kBytesPerTraceByte = 32;  // parallel jobs keep every distinct string
  if (traces.size() < 2 || driver::AllowsSideEffects(options) || std::ranges::any_of(traces, trace::file::IsReadOnce))
    return 1;
  std::uint64_t largest_bytes = 0;
  for (const std::string& trace : traces) largest_bytes = std::max(largest_bytes, driver::EstimateTraceBytes(trace));
  const std::uint64_t fitting_count = machine.memory_bytes / (kSearchBytes + kBytesPerTraceByte * largest_bytes);
  return std::clamp<std::uint64_t>(fitting_count, 1, std::min(machine.core_count, traces.size()));
}

std::size_t DefaultEntityJobCount(const std::string& trace, const CheckOptions& options, std::size_t core_count) {
  constexpr std::uint64_t kShortBytesMax = 256U << 10U;
  constexpr std::size_t kCountMax = 8;
  if (options.maps.empty()) return 1;
  const bool is_finished = !options.follow && !trace::file::IsReadOnce(trace);
  return is_finished && driver::EstimateTraceBytes(trace) <= kShortBytesMax ? 1 : std::min(core_count, kCountMax);
}

}  // namespace kelpie::cli
