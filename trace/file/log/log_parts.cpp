#include "trace/file/log/log_parts.h"

#include <algorithm>
#include <filesystem>
#include <initializer_list>
#include <optional>
#include <set>
#include <utility>

#include "trace/file/log/log_family.h"
#include "trace/file/log/related_logs.h"

namespace kelpie::trace::file {

namespace {

bool EndsWithAny(std::string_view name, std::initializer_list<std::string_view> ends) {
  return std::any_of(ends.begin(), ends.end(), [&](std::string_view end) { return name.ends_with(end); });
}

std::string WithoutCompression(std::string name) {
  if (HasCompressedName(name)) name.resize(name.rfind('.'));
  return name;
}

// Whether the text is a date, perhaps with a time: 20240131, 2024-01-31T10-00-00.000.
bool IsDateSuffix(std::string_view text) {
  const auto digits = std::count_if(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
  return digits >= 8 && text.find_first_not_of("0123456789") >= 4 &&
         text.find_first_not_of("0123456789-_.:TZ") == std::string_view::npos;
}

// Whether a date names a day, perhaps with the number of a part: 2024-01-31.2. A time of day may be when a process
// began.
bool IsDaySuffix(std::string_view text) {
  const std::size_t size = text.size() > 4 && text[4] > '/' && text[4] <= '9' ? 8 : 10;
  return (text.starts_with("19") || text.starts_with("20")) && text.size() >= size &&
         (text.size() == size || (text[size] == '.' && text.size() <= size + 4));
}

// The number of a part may follow the day: 2024-01-31.2, or 2024-01-31-2 as Log4j writes it.
std::string PaddedDate(std::string date) {
  constexpr std::size_t kIndexDigits = 3;
  const std::size_t joint = date.find_last_of(".-_");
  const bool has_index = joint != std::string::npos && joint >= 8 && date.size() <= joint + 1 + kIndexDigits &&
                         IsDaySuffix(date.substr(0, joint));
  if (has_index) date.insert(joint + 1, joint + 1 + kIndexDigits - date.size(), '0');
  return date;
}

// app_r00001.log, app_r2024-01-31_10-00-00.log and app_rCURRENT.log, as flexi_logger names them.
std::optional<LogPart> InfixedPartOf(const std::string& file, const std::string& stem, const std::string& extension) {
  constexpr std::size_t kCountDigits = 5;
  const std::size_t at = stem.rfind("_r");
  if (at == std::string::npos) return std::nullopt;
  LogPart part{.log = stem.substr(0, at) + "_rCURRENT" + extension, .file = file, .date = stem.substr(at + 2)};
  if (part.date.size() == kCountDigits && part.date.find_first_not_of("0123456789") == std::string::npos)
    part.count = std::stoll(part.date);
  return part.count >= 0 || IsDateSuffix(part.date) ? std::optional(std::move(part)) : std::nullopt;
}

// `names`: all files of the folder, without compression.
LogPart LogPartOf(const std::string& file, const std::set<std::string>& names) {
  constexpr std::size_t kNumberDigitsMax = 6;
  const std::string name = WithoutCompression(file);
  const std::string extension = ExtensionOf(name);
  const std::string stem = name.substr(0, name.size() - extension.size());
  // app-2024-01-31.log beside app-2024-01-31.log.1 is a log with parts of its own.
  const auto next = names.upper_bound(name);
  if (next != names.end() && next->starts_with(name + ".") &&
      next->find_first_not_of("0123456789", name.size() + 1) == std::string::npos && IsLogName(name))
    return {.log = name, .file = file};
  if (std::optional<LogPart> part = InfixedPartOf(file, stem, extension); part && !IsOwnTraceName(name))
    return std::move(*part);
  for (std::size_t at = stem.find_first_of(".-_", 1); at != std::string::npos; at = stem.find_first_of(".-_", at + 1)) {
    const std::string log = stem.substr(0, at) + extension;
    const std::string suffix = stem.substr(at + 1);
    LogPart dated = {.log = log, .file = file, .date = PaddedDate(suffix)};
    if (IsDateSuffix(suffix) && IsDaySuffix(suffix) && !IsOwnTraceName(name)) return dated;
    // node.1 and node.1.log may be processes, unless the log that they would be parts of is there.
    if (!names.contains(log) && !(extension.empty() && IsLogName(log))) continue;
    if (IsDateSuffix(suffix)) return dated;
    const bool is_number = !suffix.empty() && suffix.size() <= kNumberDigitsMax &&
                           suffix.find_first_not_of("0123456789") == std::string::npos;
    if (is_number && stem[at] == '.') return {.log = log, .file = file, .number = std::stoll(suffix)};
  }
  return {.log = name, .file = file};
}

}  // namespace

std::int64_t FindMissingIndex(const LogPart& older, const LogPart& newer) {
  // The day and the number that PaddedDate has given three digits.
  const auto split = [](const std::string& date) {
    const std::size_t joint = date.find_last_of(".-_");
    const bool has_index = joint != std::string::npos && date.size() == joint + 4 &&
                           IsDaySuffix(date.substr(0, joint)) &&
                           date.find_first_not_of("0123456789", joint + 1) == std::string::npos;
    return has_index ? std::pair(date.substr(0, joint), std::stoll(date.substr(joint + 1))) : std::pair(date, -1LL);
  };
  const auto [older_day, older_index] = split(older.date);
  const auto [day, index] = split(newer.date);
  const std::int64_t next = day == older_day ? std::max(older_index + 1, 1LL) : 1;
  // Only a dot tells the number of a part from an hour.
  return index > next && newer.date[day.size()] == '.' ? next : -1;
}

bool IsOwnTraceName(std::string_view name) { return EndsWithAny(name, {".ktrace", ".jsonl", ".ndjson"}); }
bool IsLogName(std::string_view name) { return IsOwnTraceName(name) || EndsWithAny(name, {".log", ".edn", ".logfmt"}); }

PartsByLog LogPartsIn(const std::string& folder, std::string_view prefix) {
  std::set<std::string> files;
  std::set<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error);
       !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    std::error_code ignored;
    const std::string file = entry->path().filename().string();
    if (!file.starts_with(prefix) || entry->is_directory(ignored)) continue;
    files.insert(file);
    names.insert(WithoutCompression(file));
  }
  PartsByLog logs;
  for (const std::string& file : files) {
    LogPart part = LogPartOf(file, names);
    logs[part.log].push_back(std::move(part));
  }
  // A single dated file keeps its name, which is that of its node.
  for (auto log = logs.begin(); log != logs.end();) {
    const auto next = std::next(log);
    if (log->second.size() == 1 && !log->second[0].date.empty() &&
        !ExtensionOf(WithoutCompression(log->second[0].file)).empty()) {
      auto single = logs.extract(log);
      single.key() = WithoutCompression(single.mapped()[0].file);
      single.mapped()[0].date.clear();
      logs.insert(std::move(single));
    }
    log = next;
  }
  for (auto& [name, parts] : logs)
    std::stable_sort(parts.begin(), parts.end(), [](const LogPart& a, const LogPart& b) { return a.age() < b.age(); });
  return logs;
}

}  // namespace kelpie::trace::file
