#include "checker/cli/default_jobs.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "trace/file/run.h"

namespace kelpie::cli {

namespace {

// What cannot be read counts as empty; the check reports it.
std::uint64_t EstimateTraceBytes(const std::filesystem::path& trace) {
  constexpr std::uint64_t kCompressionRatio = 10;
  const auto size_of = [](const std::filesystem::path& file) -> std::uint64_t {
    std::error_code error;
    const std::uintmax_t size = std::filesystem::file_size(file, error);
    const bool is_compressed = file.extension() == ".gz" || file.extension() == ".zst";
    return error ? 0 : size * (is_compressed ? kCompressionRatio : 1);
  };
  std::uint64_t bytes = size_of(trace);
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator at(trace, error), end; at != end; at.increment(error))
    bytes += size_of(at->path());
  return bytes;
}

}  // namespace

std::size_t DefaultJobCount(const std::vector<std::string>& traces, const CheckOptions& options, MachineSize machine) {
  constexpr std::uint64_t kSearchBytes = std::uint64_t{1} << 30U;
  constexpr std::uint64_t kBytesPerTraceByte = 32;  // parallel jobs keep every distinct string
  const os::OutsideOptions& outside = options.evaluation.outside;
  const bool may_interfere = outside.may_execute || !outside.write_folder.empty();
  if (traces.size() < 2 || may_interfere || std::ranges::any_of(traces, trace::file::IsReadOnce)) return 1;
  std::uint64_t largest_bytes = 0;
  for (const std::string& trace : traces) largest_bytes = std::max(largest_bytes, EstimateTraceBytes(trace));
  const std::uint64_t fitting_count = machine.memory_bytes / (kSearchBytes + kBytesPerTraceByte * largest_bytes);
  return std::clamp<std::uint64_t>(fitting_count, 1, std::min(machine.core_count, traces.size()));
}

}  // namespace kelpie::cli
