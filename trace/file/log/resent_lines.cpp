#include "trace/file/log/resent_lines.h"

#include <algorithm>
#include <optional>
#include <unordered_map>

#include "trace/file/json_write.h"
#include "trace/file/log/file_times.h"
#include "trace/file/log/step_lines.h"
#include "trace/file/trace_reader.h"

namespace kelpie::trace::file {

namespace {

std::string ContentOfLine(const Event& line) {
  std::string content(TextOfLine(line));
  if (line.claims.size() == 1) AppendJson(Value::Record(line.claims[0].args.named), content);
  return content;
}

// Calls `visit(line, is_late)` for each line with a time until it returns false. A batch that is sent again ends with
// the greatest time, so such a line is late if it follows a late one.
template <typename Visit>
void VisitTimedLines(const Log& log, const IsStep& is_step, const Visit& visit) {
  Result<TraceReader> reader = TraceReader::Open(log.path, log.options);
  std::int64_t greatest = INT64_MIN;
  bool is_late = false;
  for (LocatedEvent line; reader.ok() && !reader->has_header() && TryNext(reader, line);) {
    const std::optional<std::int64_t> time = line.time ? line.time : line.stamp_ns;
    if (!time || (is_step && IsIgnoredLine(line, is_step))) continue;
    is_late = *time < greatest || (is_late && *time == greatest);
    greatest = std::max(greatest, *time);
    if (!visit(line, is_late)) return;
  }
}

}  // namespace

ResentLines FindResentLines(std::vector<Log> logs, std::uint64_t last_line) {
  ResentLines found;
  for (Log& log : logs) {
    log.options.is_verbatim = log.options.keeps_stamps = log.options.allows_plain_clocks = true;
    log.options.copy = nullptr;
    log.options.own_fields = nullptr;
    std::unordered_map<std::string, std::uint64_t> originals;  // by the content of late lines; 0: not seen yet
    // Asking the rules costs nearly as much as a check, so the first pass takes every line for a step.
    VisitTimedLines(log, nullptr, [&](const LocatedEvent& line, bool is_late) {
      if (is_late) originals.emplace(ContentOfLine(line.event), 0);
      return line.line < last_line || !originals.empty();
    });
    if (originals.empty()) continue;
    VisitTimedLines(log, log.options.is_step, [&](const LocatedEvent& line, bool is_late) {
      const auto original = originals.find(ContentOfLine(line.event));
      // Only a line in its place is an original: equal lines that are late together may be steps of one writer.
      if (original != originals.end() && !is_late) original->second = line.line;
      if (original == originals.end() || !is_late || original->second == 0) return true;
      if (found.places.empty()) {
        found.first = {.file = line.file, .line = line.line, .offset = line.offset};
        found.original_line = original->second;
      }
      found.places.emplace(line.file, line.offset);
      return true;
    });
  }
  return found;
}

}  // namespace kelpie::trace::file
