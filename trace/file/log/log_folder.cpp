#include "trace/file/log/log_folder.h"

#include <algorithm>
#include <filesystem>
#include <initializer_list>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "trace/file/run.h"
#include "trace/file/trace_reader.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::trace::file {

namespace {

using LogPath = std::filesystem::path;

bool EndsWithAny(std::string_view name, std::initializer_list<std::string_view> ends) {
  return std::any_of(ends.begin(), ends.end(), [&](std::string_view end) { return name.ends_with(end); });
}

bool IsOwnTraceName(std::string_view name) { return EndsWithAny(name, {".ktrace", ".jsonl", ".ndjson"}); }
bool IsLogName(std::string_view name) { return IsOwnTraceName(name) || EndsWithAny(name, {".log", ".edn", ".logfmt"}); }
bool MayBeLogName(std::string_view name) {
  return !name.starts_with('.') && !EndsWithAny(name, {".tla", ".cfg", ".md", ".html", ".xml"});
}

std::string WithoutCompression(std::string name) {
  if (EndsWithAny(name, {".gz", ".zst", ".zstd"})) name.resize(name.rfind('.'));
  return name;
}

// A file as a part of a log.
struct LogPart {
  std::string log;  // the name of the newest part, without compression
  std::string file;
  std::int64_t number = -1;  // of app.log.3; larger ones are older
  std::string date;          // with its numbers padded, so that its order as text is that of age

  [[nodiscard]] bool is_newest() const { return number < 0 && date.empty(); }
  [[nodiscard]] auto age() const { return std::tuple(is_newest(), -number, date); }
};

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

std::string PaddedDate(std::string date) {
  constexpr std::size_t kIndexDigits = 3;
  const std::size_t dot = date.rfind('.');
  if (IsDaySuffix(date) && dot != std::string::npos && dot >= 8)
    date.insert(dot + 1, dot + 1 + kIndexDigits - date.size(), '0');
  return date;
}

// ".log" of app.1.log, and nothing of app.log.1.
std::string ExtensionOf(const std::string& name) {
  const std::size_t dot = name.rfind('.');
  const bool is_word =
      dot != std::string::npos && dot > 0 && name.find_first_of("0123456789-_", dot) == std::string::npos;
  return is_word ? name.substr(dot) : "";
}

// `names`: all files of the folder, without compression.
LogPart LogPartOf(const std::string& file, const std::set<std::string>& names) {
  constexpr std::size_t kNumberDigitsMax = 6;
  const std::string name = WithoutCompression(file);
  const std::string extension = ExtensionOf(name);
  const std::string stem = name.substr(0, name.size() - extension.size());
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

using PartsByLog = std::map<std::string, std::vector<LogPart>>;  // oldest first

PartsByLog LogPartsIn(const std::string& folder) {
  std::set<std::string> files;
  std::set<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error);
       !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    std::error_code ignored;
    const std::string file = entry->path().filename().string();
    if (entry->is_directory(ignored)) continue;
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

// What the beginning of a file says about its origin. A file that cannot be read says nothing; its reader reports why.
struct LogOrigin {
  bool has_header = false;  // or it is binary
  bool names_node = false;
  bool has_ids = false;  // its events continue those of another file
};

LogOrigin OriginOf(const std::string& path, ReaderOptions options) {
  constexpr int kTextLinesMax = 10'000;
  if (options.is_verbatim) return {.names_node = options.envelope && options.envelope->names_node};
  if (IsReadOnce(path)) return {.has_header = true};
  options.allows_plain_clocks = true;
  options.buffer_bytes = 4096;
  Result<TraceReader> reader = TraceReader::Open(path, options);
  if (!reader.ok()) return {};
  if (reader->has_header() || reader->format() != Format::kJsonLines) return {.has_header = true};
  LocatedEvent first;
  for (int i = 0; i < kTextLinesMax; ++i) {
    const Result<bool> more = reader->Next(first);
    if (!more.ok() || !*more) break;
    if (first.event.log && first.event.log->is_text) continue;
    const EventId& id = first.event.id;
    return {.names_node = !id.node.empty(), .has_ids = id.incarnation != 0 || (options.any_first_seq && id.seq != 1)};
  }
  return {};
}

class LogLister {
 public:
  LogLister(std::string folder, const ReaderOptions& options) : folder_(std::move(folder)), options_(options) {}

  Result<Logs> List() {
    const PartsByLog chosen = Choose(LogPartsIn(folder_));
    std::map<std::string, int> stems;
    std::vector<std::string> guessed;
    for (const auto& [name, parts] : chosen) ++stems[StemOf(name)];
    for (const auto& [name, parts] : chosen) {
      Status checked = CheckParts(parts);
      if (!checked.ok()) return checked.TakeError();
      Log& log = logs_.all.emplace_back(Log{PathOf(parts.front()), options_});
      for (std::size_t i = 1; i < parts.size(); ++i) log.options.log.later_parts.push_back(PathOf(parts[i]));
      // Kelpie's own events name their node; two such files without one are more likely two runs.
      if (chosen.size() == 1 || (!options_.is_foreign && IsOwnTraceName(name))) continue;
      const LogOrigin origin = OriginOf(log.path, log.options);
      if (origin.has_header) continue;
      log.options.log.is_node = !origin.names_node && !origin.has_ids;
      if (log.options.log.is_node) guessed.push_back(name);
      log.options.log.name = log.options.log.is_node && stems[StemOf(name)] == 1 ? StemOf(name) : name;
    }
    const Envelope* const envelope = options_.envelope.get();
    const bool is_stated = envelope != nullptr && (envelope->is_causal || envelope->has_time);
    if (guessed.size() > 1 && options_.is_foreign && !is_stated) WarnOfGuess(guessed);
    return std::move(logs_);
  }

 private:
  // Logging libraries disagree on whether app-1.log is older than app.log, so such names are not joined.
  void WarnOfGuess(const std::vector<std::string>& names) {
    constexpr std::size_t kNamedMax = 3;
    const auto is_numbered_copy = [&](const std::string& name) {
      const std::string extension = ExtensionOf(name);
      const std::string stem = name.substr(0, name.size() - extension.size());
      const std::size_t number = stem.find_last_not_of("0123456789-_.:T()") + 1;
      return number < stem.size() && std::ranges::binary_search(names, stem.substr(0, number) + extension);
    };
    std::string message;
    for (std::size_t i = 0; i < std::min(names.size(), kNamedMax); ++i)
      message.append(i == 0 ? "" : ", ").append(names[i]);
    if (names.size() > kNamedMax) message += " and " + std::to_string(names.size() - kNamedMax) + " more";
    message +=
        " were taken as concurrent nodes; confirm that with node |-> LineFile in LogFields, or name the parts of "
        "one log app.log.2, app.log.1, app.log";
    logs_.warnings.push_back({DoubtKind::kGuessedNodes, {.file = folder_}, message});
    if (std::ranges::any_of(names, is_numbered_copy))
      logs_.warnings.push_back({DoubtKind::kPartsAsNodes, {.file = folder_}, "the names suggest parts of one log"});
  }

  static std::string StemOf(const std::string& name) { return IsLogName(name) ? LogPath(name).stem().string() : name; }
  [[nodiscard]] std::string PathOf(const LogPart& part) const { return (LogPath(folder_) / part.file).string(); }

  [[nodiscard]] PartsByLog Choose(PartsByLog all) const {
    PartsByLog own;
    bool is_run = !options_.is_foreign;
    for (const auto& [name, parts] : all) {
      const auto is_own = [](const LogPart& part) { return IsOwnTraceName(part.file); };
      if (std::none_of(parts.begin(), parts.end(), is_own)) continue;
      const LogPart& newest = *std::find_if(parts.rbegin(), parts.rend(), is_own);
      const LogOrigin origin =
          options_.is_foreign || parts.size() > 1 ? OriginOf(PathOf(newest), options_) : LogOrigin();
      is_run = is_run || origin.has_header;
      for (const LogPart& part : parts) {
        // A file with a header is a whole, and a compressed file beside its original is a copy.
        const bool is_part = !origin.has_header && (is_own(part) || part.age() != newest.age());
        if (is_part || is_own(part)) own[is_part ? name : part.file].push_back(part);
      }
    }
    if (is_run && !own.empty()) return own;
    const bool is_any_named = std::any_of(all.begin(), all.end(), [](const auto& log) { return IsLogName(log.first); });
    const bool takes_any_name = !is_any_named && options_.is_foreign;
    std::erase_if(all,
                  [&](const auto& log) { return takes_any_name ? !MayBeLogName(log.first) : !IsLogName(log.first); });
    for (auto& [name, parts] : own) all[name] = std::move(parts);
    return all;
  }

  Status CheckParts(const std::vector<LogPart>& parts) {
    for (std::size_t i = 1; i < parts.size(); ++i) {
      const LogPart& older = parts[i - 1];
      const LogPart& part = parts[i];
      if (older.age() == part.age() || (!part.is_newest() && older.date.empty() != part.date.empty())) {
        return Error{.kind = ErrorKind::kRepeatedEvent,
                     .place = {.file = PathOf(part)},
                     .message = "the names of two parts of a rotated log do not say which is older",
                     .found = older.file + " and " + part.file,
                     .hint = "remove the copy, or number all parts"};
      }
      if (older.number > std::max<std::int64_t>(part.number, 0) + 1) {
        logs_.warnings.push_back(
            {DoubtKind::kMissingPart,
             {.file = PathOf(older)},
             "the rotated log has no part " + std::to_string(older.number - 1) + " after this one"});
      }
    }
    return {};
  }

  std::string folder_;
  const ReaderOptions& options_;
  Logs logs_;
};

}  // namespace

Result<Logs> ListLogs(const std::string& path, const ReaderOptions& options) {
  std::error_code ignored;
  // The parts of a log that is still written change their names.
  if (path != "-" && !options.wait && std::filesystem::is_directory(path, ignored)) {
    Result<Logs> logs = LogLister(path, options).List();
    if (!logs.ok() || !logs->all.empty()) return logs;
  }
  Result<std::vector<std::string>> files = OpenRun(path);
  if (!files.ok()) return files.TakeError();
  Logs logs;
  for (std::string& file : *files) logs.all.push_back({std::move(file), options});
  return logs;
}

std::vector<std::string> LogNamedFiles(const std::string& folder) {
  std::vector<std::string> files;
  for (const auto& [name, parts] : LogPartsIn(folder)) {
    if (!IsLogName(name)) continue;
    for (const LogPart& part : parts) files.push_back((LogPath(folder) / part.file).string());
  }
  return files;
}

}  // namespace kelpie::trace::file
