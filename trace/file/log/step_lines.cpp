#include "trace/file/log/step_lines.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "trace/file/log/log_folder.h"
#include "trace/file/log/time_stamp.h"
#include "trace/file/trace_reader.h"

namespace kelpie::trace::file {

namespace {

void AddLinesOfLog(const Log& log, const IsStep& is_step, StepLines& found) {
  Result<TraceReader> reader = TraceReader::Open(log.path, log.options);
  if (!reader.ok() || reader->has_header()) return;
  std::optional<std::int64_t> last_ns;
  std::optional<std::int64_t> latest_step_ns;
  bool was_ignored = false;
  std::uint64_t last_step_line = 0;
  std::string file;
  for (LocatedEvent line;;) {
    const Result<bool> more = reader->Next(line);
    if (!more.ok() || !*more) return;
    if (file != line.file) last_step_line = 0;
    file = line.file;
    const bool is_ignored = IsIgnoredLine(line, is_step);
    if (!is_ignored) last_step_line = line.line;
    if (is_ignored || found.IsIgnored(file, line.line)) {
      std::vector<bool>& ignored = found.ignored[file];
      ignored.resize(std::max<std::size_t>(ignored.size(), line.line + 1));
      ignored[line.line] = line.line != last_step_line;
    }
    const std::optional<std::int64_t> time_ns = line.event.hybrid_ns;
    if (!time_ns) continue;
    found.has_misplaced_noise = found.has_misplaced_noise || (time_ns < last_ns && (is_ignored || was_ignored));
    last_ns = time_ns;
    was_ignored = is_ignored;
    if (is_ignored) continue;
    latest_step_ns = std::max(latest_step_ns.value_or(*time_ns), *time_ns);
    found.lateness_ns =
        std::max(found.lateness_ns, TimeBetween(*time_ns, {TimeStamp::Clock::kNumber, *latest_step_ns}));
  }
}

}  // namespace

bool StepLines::IsIgnored(const std::string& file, std::uint64_t line) const {
  const auto lines = ignored.find(file);
  return lines != ignored.end() && line < lines->second.size() && lines->second[line];
}

StepLines FindStepLines(const std::string& path, const ReaderOptions& options, const IsStep& is_step) {
  StepLines found;
  const Result<Logs> logs = ListLogs(path, options);
  for (std::size_t i = 0; logs.ok() && i < logs->all.size(); ++i) AddLinesOfLog(logs->all[i], is_step, found);
  return found;
}

}  // namespace kelpie::trace::file
