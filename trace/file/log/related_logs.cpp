#include "trace/file/log/related_logs.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "trace/file/input.h"
#include "trace/file/log/ignored_lines.h"
#include "trace/file/log/log_family.h"
#include "trace/file/log/log_parts.h"
#include "trace/file/run.h"
#include "trace/file/sniff.h"

namespace kelpie::trace::file {

namespace {

// The lines of a log's parts as they are written, without empty ones. A part ends at its first error.
class RawLines {
 public:
  // Skips the lines in `ignored`, unless that is null. Both outlive the object.
  RawLines(const Log& log, IgnoredLines* ignored) : log_(log), ignored_(ignored) { Advance(); }

  // Empty at the end.
  [[nodiscard]] std::string_view line() const { return line_; }

  void Advance() {
    for (line_ = {}; line_.empty();) {
      if (!input_ || !ReadLine(*input_)) {
        if (next_part_ > log_.options.log.later_parts.size()) return;
        OpenNextPart();
      } else if (ignored_ != nullptr && ignored_->Contains(input_->path(), number_)) {
        line_ = {};
      }
    }
  }

 private:
  void OpenNextPart() {
    constexpr std::size_t kPartBufferBytes = 16U << 10U;
    const std::size_t part = next_part_++;
    Result<Input> input = Input::Open(part == 0 ? log_.path : log_.options.log.later_parts[part - 1], kPartBufferBytes);
    input_.reset();
    number_ = 0;
    if (!input.ok() || !input->DetectCompression(log_.options.unpacked_bytes_max).ok()) return;
    SelectEncoding(input_.emplace(std::move(*input)));
  }

  bool ReadLine(Input& input) {
    std::size_t feed = input.data().find('\n');
    while (feed == std::string_view::npos && !input.at_end()) {
      const std::size_t searched = input.data().size();
      if (searched > log_.options.line_bytes_max || !input.Ensure(searched + 1).ok()) return false;
      feed = input.data().find('\n', searched);
    }
    if (input.data().empty()) return false;
    line_ = input.data().substr(0, feed);
    input.Consume(std::min(line_.size() + 1, input.data().size()));
    ++number_;
    return true;
  }

  const Log& log_;
  IgnoredLines* ignored_;
  std::size_t next_part_ = 0;
  std::optional<Input> input_;
  std::uint64_t number_ = 0;
  std::string_view line_;
};

bool AreAllStepsIn(const Log& copy, const Log& original, IgnoredLines& ignored) {
  RawLines wanted(copy, &ignored);
  for (RawLines steps(original, &ignored); !steps.line().empty() && !wanted.line().empty(); steps.Advance()) {
    if (steps.line() == wanted.line()) wanted.Advance();
  }
  return wanted.line().empty();
}

}  // namespace

std::vector<CopiedLog> FindCopiedLogs(const std::vector<Log>& logs, const IsStep& is_step) {
  std::vector<CopiedLog> copies;
  if (logs.size() < 2 || kComparedLogsCap.IsReached(logs.size())) return copies;
  IgnoredLines ignored(logs, is_step);
  std::vector<std::string> first_steps;  // empty: the log has none, or is a copy
  first_steps.reserve(logs.size());
  for (const Log& log : logs) first_steps.emplace_back(RawLines(log, &ignored).line());
  std::unordered_multimap<std::string_view, std::size_t> by_first_step;
  const std::vector<std::string> keys = first_steps;
  for (std::size_t i = 0; i < logs.size(); ++i) by_first_step.emplace(keys[i], i);
  for (std::size_t original = 0; original < logs.size(); ++original) {
    if (first_steps[original].empty()) continue;
    std::vector<bool> begins_in_original(logs.size());
    for (RawLines lines(logs[original], nullptr); !lines.line().empty(); lines.Advance()) {
      for (auto [log, end] = by_first_step.equal_range(lines.line()); log != end; ++log)
        begins_in_original[log->second] = !first_steps[log->second].empty();
    }
    for (std::size_t i = 0; i < logs.size(); ++i) {
      if (i == original || !begins_in_original[i] || !AreAllStepsIn(logs[i], logs[original], ignored)) continue;
      copies.push_back({logs[i].path, logs[original].path});
      first_steps[i].clear();
    }
  }
  return copies;
}

std::vector<std::string> FindOlderParts(const std::string& path) {
  const std::filesystem::path file(path);
  const std::string name = file.filename().string();
  const PartsByLog logs = LogPartsIn(file.has_parent_path() ? file.parent_path().string() : ".", file.stem().string());
  const auto log = logs.find(name);
  std::vector<std::string> older;
  if (log == logs.end() || log->second.back().file != name) return older;
  for (const LogPart& part : log->second) {
    if (!part.is_newest()) older.push_back((file.parent_path() / part.file).string());
  }
  return older;
}

std::vector<std::string> FindPartsAfterMissingDays(const Log& log) {
  const auto day_of = [](const std::string& path) {
    return DayOfName(std::filesystem::path(path).filename().string());
  };
  std::vector<std::string> parts;
  std::optional<std::int64_t> before = day_of(log.path);
  for (const std::string& part : log.options.log.later_parts) {
    const std::optional<std::int64_t> day = day_of(part);
    if (before && day && *day > *before + 1) parts.push_back(part);
    before = day;
  }
  return parts;
}

bool AreNamedAlike(const std::string& path, const std::string& other) {
  return FamilyNameOf(LogNameOf(path)).family == FamilyNameOf(LogNameOf(other)).family;
}

bool MayBeLog(const std::string& path) {
  const std::string name = std::filesystem::path(path).filename().string();
  const auto is_end = [&](std::string_view end) { return name.ends_with(end); };
  constexpr std::array<std::string_view, 4> kOtherEnds = {".md", ".html", ".xml", ".sarif"};
  return !name.starts_with('.') && std::ranges::none_of(kOtherEnds, is_end) && !BelongsBesideTrace(path);
}

bool HasCompressedName(const std::string& path) {
  return path.ends_with(".gz") || path.ends_with(".zst") || path.ends_with(".zstd");
}

std::string LogNameOf(const std::string& path) {
  const std::filesystem::path file(path);
  std::string name = file.filename().string();
  for (const auto& [log, parts] : LogPartsIn(file.has_parent_path() ? file.parent_path().string() : ".")) {
    if (std::ranges::count(parts, name, &LogPart::file) > 0) return log;
  }
  return name;
}

}  // namespace kelpie::trace::file
