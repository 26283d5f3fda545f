#include "trace/file/log/log_folder.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "trace/file/follower.h"
#include "trace/file/log/field_use.h"
#include "trace/file/log/file_times.h"
#include "trace/file/log/ignored_lines.h"
#include "trace/file/log/log_cache.h"
#include "trace/file/log/log_family.h"
#include "trace/file/log/log_parts.h"
#include "trace/file/log/related_logs.h"
#include "trace/file/log/stamp_order.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace {

using LogPath = std::filesystem::path;

constexpr const char* kNoOverlap = " do not overlap in time, and so may be parts of one log";

bool IsEmptyFile(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_empty(path, ignored);
}

// What the beginning of a file says about its origin. A file that cannot be read says nothing; its reader reports why.
struct LogOrigin {
  bool has_header = false;  // or it is binary
  bool names_node = false;
  bool has_ids = false;  // its events continue those of another file
};

LogOrigin OriginOf(const std::string& path, ReaderOptions options) {
  if (options.is_verbatim) return {.names_node = options.envelope && options.envelope->names_node};
  if (IsReadOnce(path)) return {.has_header = true};
  options.allows_plain_clocks = true;
  options.buffer_bytes = 4096;
  Result<TraceReader> reader = TraceReader::Open(path, options);
  if (!reader.ok()) return {};
  if (reader->has_header() || reader->format() != Format::kJsonLines) return {.has_header = true};
  LocatedEvent first;
  for (std::uint64_t i = 0; i < options.log_limits.origin_lines_max && TryNext(reader, first); ++i) {
    if (first.event.log && first.event.log->is_text) continue;
    const EventId& id = first.event.id;
    return {.names_node = !id.node.empty(), .has_ids = id.incarnation != 0 || (options.any_first_seq && id.seq != 1)};
  }
  return {};
}

// Whether the first lines count or pair themselves, as those of one node do.
bool HasOwnOrder(const Log& log) {
  ReaderOptions options = log.options;
  options.own_fields = nullptr;
  options.allows_plain_clocks = true;
  options.stamp_order = nullptr;
  options.log.name.clear();
  options.log.is_node = false;
  Result<TraceReader> reader = TraceReader::Open(log.path, options);
  LocatedEvent line;
  for (std::size_t i = 0; i < options.log_limits.sample_lines_max && TryNext(reader, line); ++i) {
    if (line.counter || line.has_plain_clock || line.event.kind != EventKind::kStep) return true;
  }
  return false;
}

FileTimes::Parts PathsOf(const Log& log) {
  FileTimes::Parts paths = log.options.log.later_parts;
  paths.insert(paths.begin(), log.path);
  return paths;
}

class LogLister {
 public:
  // `ignored` may be null.
  LogLister(std::string folder, const ReaderOptions& options, IgnoredLines* ignored = nullptr)
      : folder_(std::move(folder)), options_(options), step_times_(options, ignored) {}

  Result<Logs> List() {
    PartsByLog chosen = Choose(WithoutIgnored(LogPartsIn(folder_)));
    std::map<std::string, int> stems;
    std::vector<Guess> guessed;
    for (const auto& [name, parts] : chosen) ++stems[StemOf(name)];
    for (auto& [name, parts] : chosen) {
      Status checked = CheckParts(parts);
      if (!checked.ok()) return checked.TakeError();
      if (options_.is_foreign && parts.size() > 1) CompareWithTimes(parts);
      WarnOfMissingParts(parts);
      WarnOfEmptyArchives(parts);
      Log& log = logs_.all.emplace_back(Log{PathOf(parts.front()), options_});
      for (std::size_t i = 1; i < parts.size(); ++i) log.options.log.later_parts.push_back(PathOf(parts[i]));
      log.options.log.has_dated_parts = IsDated(parts.front());
      // Kelpie's own events name their node; two such files without one are more likely two runs.
      if (chosen.size() == 1 || (!options_.is_foreign && IsOwnTraceName(name))) continue;
      const LogOrigin origin = OriginOf(log.path, log.options);
      if (origin.has_header) continue;
      log.options.log.is_node = !origin.names_node && !origin.has_ids;
      if (log.options.log.is_node && !std::ranges::all_of(PathsOf(log), IsEmptyFile))
        guessed.push_back({name, FamilyNameOf(name), logs_.all.size() - 1});
      log.options.log.name = log.options.log.is_node && stems[StemOf(name)] == 1 ? StemOf(name) : name;
    }
    const Envelope* const envelope = options_.envelope.get();
    const bool is_stated = envelope != nullptr && (envelope->is_causal || envelope->has_time);
    if (guessed.size() > 1 && options_.is_foreign && !is_stated) {
      ReviseGuess(std::move(guessed));
    } else if (guessed.size() > 1 && IsOrderDeclared()) {
      // The stamps order the files anyway, but a log has only one end.
      JoinFamilies(guessed);
      DropJoinedLogs();
    }
    return std::move(logs_);
  }

 private:
  // A log that is taken for a node.
  struct Guess {
    std::string name;
    FamilyName family;
    std::size_t index = 0;  // in logs_.all
  };

  [[nodiscard]] bool IsOrderDeclared() const {
    return options_.stamp_order && options_.stamp_order->is_declared && !options_.stamp_order->stated_clock;
  }

  static bool IsDated(const LogPart& part) { return !part.date.empty() && part.count < 0; }

  [[nodiscard]] std::vector<TimeSpan> SpansOf(const std::vector<Guess>& guessed, FileTimes& times) const {
    std::vector<FileTimes::Parts> paths;
    paths.reserve(guessed.size());
    for (const Guess& guess : guessed) paths.push_back(PathsOf(logs_.all[guess.index]));
    return times.SpansOf(paths);
  }

  // Those with several members.
  static std::map<std::string, std::vector<Guess>> FamiliesOf(const std::vector<Guess>& guessed) {
    std::map<std::string, std::vector<Guess>> families;
    for (const Guess& guess : guessed) families[guess.family.family].push_back(guess);
    std::erase_if(families, [](const auto& family) { return family.second.size() < 2; });
    return families;
  }

  static bool HasPlainName(const std::vector<Guess>& members) {
    return std::ranges::any_of(members, [](const Guess& guess) { return guess.family.is_plain; });
  }

  static bool AreNamedLikeParts(const std::vector<Guess>& members) {
    const auto suggests_part = [](const Guess& guess) { return guess.family.suggests_part; };
    return HasPlainName(members) || std::ranges::count_if(members, suggests_part) > 1;
  }

  // Logging libraries disagree on whether app-1.log is older than app.log, so only times can join such names. Every
  // line counts: processes that ran side by side are no parts of one log, even if they took their steps in turn.
  void JoinFamilies(const std::vector<Guess>& guessed) {
    for (const auto& [family, members] : FamiliesOf(guessed)) {
      const std::vector<TimeSpan> spans = SpansOf(members, times_);
      const std::vector<SpanJoint> joints = JointsOf(spans);
      const auto has = [&](SpanJoint joint) { return std::ranges::count(joints, joint) > 0; };
      if (spans.size() == members.size() && !has(SpanJoint::kOverlap) &&
          (AreNamedLikeParts(members) || !has(SpanJoint::kTouch)))
        Join(members, spans);
    }
  }

  // Joins the logs that are parts of one, and says what is guessed about the others.
  void ReviseGuess(std::vector<Guess> guessed) {
    JoinFamilies(guessed);
    std::erase_if(guessed, [this](const Guess& guess) { return logs_.all[guess.index].path.empty(); });
    if (guessed.size() > 1) {
      WarnOfGuess(guessed);
      if (std::optional<ReadWarning> suspicion = SuspectParts(guessed)) logs_.warnings.push_back(std::move(*suspicion));
    }
    DropJoinedLogs();
  }

  void DropJoinedLogs() {
    std::erase_if(logs_.all, [](const Log& log) { return log.path.empty(); });
    if (logs_.all.size() > 1) return;
    logs_.all[0].options.log.is_node = false;
    logs_.all[0].options.log.name.clear();
  }

  // `spans` are those of all members. The oldest log gets the files of the others, whose paths become empty.
  void Join(const std::vector<Guess>& members, const std::vector<TimeSpan>& spans) {
    Log& oldest = logs_.all[members[spans[0].index].index];
    const bool is_in_name_order = std::ranges::is_sorted(spans, {}, &TimeSpan::index);
    const std::optional<TimeStamp> first = times_.FirstOf(PathsOf(oldest));
    // A time of day alone does not say which file is older.
    if (!first || (first->clock == TimeStamp::Clock::kTimeOfDay && !is_in_name_order)) return;
    if ((!options_.is_verbatim && NamesField(options_, "node")) || HasOwnOrder(oldest)) return;
    for (std::size_t i = 1; i < spans.size(); ++i) {
      const Guess& older = members[spans[i - 1].index];
      const Guess& newer = members[spans[i].index];
      std::vector<std::string>& later = oldest.options.log.later_parts;
      const std::string last_path = later.empty() ? oldest.path : later.back();
      for (std::string& path : PathsOf(logs_.all[newer.index])) later.push_back(std::move(path));
      logs_.all[newer.index].path.clear();
      if (!IsOrderDeclared() && older.family.number && newer.family.number &&
          std::abs(*newer.family.number - *older.family.number) > 1) {
        logs_.warnings.push_back(
            {DoubtKind::kMissingPart,
             {.file = last_path},
             "the log has no part with a number between those of " + older.name + " and " + newer.name});
      }
    }
    logs_.warnings.push_back({DoubtKind::kOrderedByTime,
                              {.file = folder_},
                              members[spans[0].index].name + " to " + members[spans.back().index].name +
                                  " follow each other in time, and were read as one log"});
  }

  // The first sign that logs which stay nodes are parts.
  std::optional<ReadWarning> SuspectParts(const std::vector<Guess>& guessed) {
    const auto suspect = [this](const Guess& one, const Guess& other, const char* reason) {
      return ReadWarning{DoubtKind::kPartsAsNodes, {.file = folder_}, one.name + " and " + other.name + reason};
    };
    for (const auto& [family, members] : FamiliesOf(guessed)) {
      const std::vector<TimeSpan> spans = SpansOf(members, step_times_);
      const auto overlaps = static_cast<std::size_t>(std::ranges::count(JointsOf(spans), SpanJoint::kOverlap));
      if (!spans.empty() && overlaps == 0) return suspect(members[spans[0].index], members[spans[1].index], kNoOverlap);
      // Files with a date in their names that overlap in time are processes that began then.
      if (HasPlainName(members) || (AreNamedLikeParts(members) && overlaps + 1 < members.size()))
        return suspect(members[0], members[1], " are named like parts of one log");
    }
    const std::vector<TimeSpan> spans = SpansOf(guessed, step_times_);
    const std::vector<SpanJoint> joints = JointsOf(spans);
    const auto gap = static_cast<std::size_t>(std::ranges::find(joints, SpanJoint::kGap) - joints.begin());
    if (gap == joints.size()) return std::nullopt;
    return suspect(guessed[spans[gap].index], guessed[spans[gap + 1].index], kNoOverlap);
  }

  void WarnOfGuess(const std::vector<Guess>& guessed) {
    constexpr std::size_t kNamedMax = 3;
    std::string message = JoinedAtMost(guessed, kNamedMax, &Guess::name);
    message +=
        " were taken as concurrent nodes; confirm that with node |-> LineFile in LogFields, or name the parts of "
        "one log app.log.2, app.log.1, app.log";
    logs_.warnings.push_back({DoubtKind::kGuessedNodes, {.file = folder_}, message});
  }

  // Reverses numbered parts that their times show to be numbered upwards, as Log4j does by default. Names and times
  // that disagree in another way may be due to a clock that was set.
  void CompareWithTimes(std::vector<LogPart>& parts) {
    std::vector<FileTimes::Parts> paths;
    std::vector<TimeStamp> firsts;
    for (const LogPart& part : parts) {
      const std::optional<TimeStamp> first = times_.FirstOf(paths.emplace_back(1, PathOf(part)));
      if (first && (firsts.empty() || first->clock == firsts[0].clock)) firsts.push_back(*first);
    }
    const bool has_days = !firsts.empty() && firsts[0].clock != TimeStamp::Clock::kTimeOfDay;
    const auto is_not_later = [](const TimeStamp& older, const TimeStamp& newer) {
      return TimeBetween(older.value, newer) <= 0;
    };
    if ((!has_days && IsDated(parts[0])) || std::ranges::adjacent_find(firsts, is_not_later) == firsts.end()) return;
    const std::vector<TimeSpan> spans = times_.SpansOf(paths);
    if (std::ranges::is_sorted(spans, {}, &TimeSpan::index)) return;
    // The part without a number is the newest, but may be the oldest if each day has its own log.
    const bool is_plain_first = parts[spans.front().index].is_newest() && FamilyNameOf(parts[0].log).suggests_part;
    const auto upwards = [&](const TimeSpan& span) {
      return parts[span.index].is_newest() && !is_plain_first ? INT64_MAX : parts[span.index].number;
    };
    const auto is_undated = [](const LogPart& part) { return part.date.empty(); };
    const auto is_overlap = [&](const TimeSpan& older, const TimeSpan& newer) {
      return older.begin == newer.begin && older.end > newer.begin;
    };
    if (has_days && std::ranges::all_of(parts, is_undated) && std::ranges::is_sorted(spans, {}, upwards) &&
        std::ranges::adjacent_find(spans, is_overlap) == spans.end()) {
      std::reverse(parts.begin(), parts.end() - (parts.back().is_newest() && !is_plain_first ? 1 : 0));
      logs_.warnings.push_back(
          {DoubtKind::kOrderedByTime,
           {.file = PathOf(parts[0])},
           "by its time stamps this is the oldest part, so the parts were read by rising numbers"});
      return;
    }
    const auto earlier = std::ranges::is_sorted_until(spans, {}, &TimeSpan::index) - 1;
    logs_.warnings.push_back({DoubtKind::kTimeGoesBack,
                              {.file = PathOf(parts[earlier->index])},
                              "by its name this part was read after " + parts[(earlier + 1)->index].file +
                                  ", but its time stamps are earlier"});
  }

  static std::string StemOf(const std::string& name) { return IsLogName(name) ? LogPath(name).stem().string() : name; }
  [[nodiscard]] std::string PathOf(const LogPart& part) const { return (LogPath(folder_) / part.file).string(); }

  [[nodiscard]] PartsByLog WithoutIgnored(PartsByLog all) const {
    if (!options_.ignored_files) return all;
    for (auto& [name, parts] : all) {
      std::erase_if(parts, [&, &log = name](const LogPart& part) {
        return MatchesFileName(*options_.ignored_files, log) || MatchesFileName(*options_.ignored_files, part.file);
      });
    }
    std::erase_if(all, [](const auto& log) { return log.second.empty(); });
    return all;
  }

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
    std::erase_if(all, [&](const auto& log) {
      if (IsLogName(log.first)) return false;
      const auto has_content = [this](const LogPart& part) { return !IsEmptyFile(PathOf(part)); };
      const bool is_declared = options_.ignored_files && std::ranges::any_of(log.second, has_content);
      return !(takes_any_name || is_declared) || !MayBeLog(PathOf(log.second.back()));
    });
    for (auto& [name, parts] : own) all[name] = std::move(parts);
    return all;
  }

  [[nodiscard]] Status CheckParts(const std::vector<LogPart>& parts) const {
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
    }
    return {};
  }

  // The reader refuses an archive that is cut off after its first bytes.
  void WarnOfEmptyArchives(const std::vector<LogPart>& parts) {
    for (const LogPart& part : parts) {
      if (!HasCompressedName(part.file) || !IsEmptyFile(PathOf(part))) continue;
      logs_.warnings.push_back(
          {DoubtKind::kMissingPart, {.file = PathOf(part)}, "the archive has no bytes, so its lines are lost"});
    }
  }

  void WarnOfMissingParts(const std::vector<LogPart>& parts) {
    const bool is_rising = parts.size() > 1 && parts[0].number < parts[1].number;
    for (std::size_t i = 1; i < parts.size(); ++i) {
      const LogPart& older = parts[i - 1];
      const LogPart& part = parts[i];
      std::int64_t missing = older.count >= 0 && part.count > older.count + 1 ? older.count + 1 : -1;
      const std::int64_t next = std::max<std::int64_t>(older.number, 0) + 1;
      if (is_rising && part.number > next) missing = next;
      if (!is_rising && older.number > std::max<std::int64_t>(part.number, 0) + 1) missing = older.number - 1;
      if (missing < 0) missing = FindMissingIndex(older, part);
      if (missing < 0) continue;
      logs_.warnings.push_back({DoubtKind::kMissingPart,
                                {.file = PathOf(older)},
                                "the rotated log has no part " + std::to_string(missing) + " after this one"});
    }
  }

  std::string folder_;
  const ReaderOptions& options_;
  FileTimes times_{options_};
  FileTimes step_times_;
  Logs logs_;
};

// A pattern for the name of a log also covers its rotated parts.
ReadWarnings UndeclaredEntries(const std::vector<std::string>& paths, std::set<std::string> read,
                               const std::vector<std::string>& ignored) {
  for (const std::string& folder : paths) {
    for (const auto& [name, parts] : ignored.empty() ? PartsByLog() : LogPartsIn(folder)) {
      if (!MatchesFileName(ignored, name)) continue;
      for (const LogPart& part : parts) read.insert((LogPath(folder) / part.file).string());
    }
  }
  return UnreadEntries(paths, read, ignored);
}

// The options on which a listing depends, of those that differ between the users of a cache.
std::string ListingKey(const std::string& folder, const ReaderOptions& options) {
  const Envelope* const envelope = options.envelope.get();
  const StampOrder* const stamps = options.stamp_order.get();
  std::string key = std::to_string(options.own_fields ? options.own_fields->count() : 0) + " ";
  for (const bool flag : {options.is_verbatim, envelope != nullptr, envelope != nullptr && envelope->names_node,
                          envelope != nullptr && (envelope->is_causal || envelope->has_time),
                          stamps != nullptr && stamps->is_declared && !stamps->stated_clock,
                          stamps != nullptr && stamps->separates_processes})
    key += flag ? '1' : '0';
  if (options.ignored_files) key += Joined(*options.ignored_files, "/") + "//";
  return key + folder;
}

Result<Logs> ListFolder(const std::string& folder, const ReaderOptions& options) {
  if (!options.cache) return LogLister(folder, options).List();
  const std::string key = ListingKey(folder, options);
  if (const std::shared_ptr<const Logs> known = options.cache->FindListing(key)) {
    Logs logs{.warnings = known->warnings};
    for (const Log& log : known->all) logs.all.emplace_back(Log{log.path, options}).options.log = log.options.log;
    return logs;
  }
  Result<Logs> logs = LogLister(folder, options).List();
  if (!logs.ok()) return logs;
  const auto kept = std::make_shared<Logs>(*logs);
  for (Log& log : kept->all) log.options = {.log = std::move(log.options.log)};  // they would keep the cache alive
  options.cache->KeepListing(key, kept);
  return logs;
}

}  // namespace

Result<Logs> ListLogs(const std::string& path, const ReaderOptions& options) {
  std::error_code ignored;
  // The parts of a log that is still written change their names.
  if (path != "-" && !options.wait && std::filesystem::is_directory(path, ignored)) {
    Result<Logs> logs = ListFolder(path, options);
    if (!logs.ok() || !logs->all.empty()) return logs;
  }
  Result<std::vector<std::string>> files = Follower::ListFiles(options.wait, path);
  if (options.ignored_files && (files.ok() || !options.wait) && std::filesystem::is_directory(path, ignored)) {
    const auto is_ignored = [&](const std::string& file) { return MatchesFileName(*options.ignored_files, file); };
    if (files.ok()) std::erase_if(*files, is_ignored);
    if (!files.ok() || files->empty()) {
      return Error{.kind = ErrorKind::kEmptyRun,
                   .place = {.file = path},
                   .message = "the folder has no log, or IgnoredFiles matches every log",
                   .hint = "name the folder that has the logs, or narrow the patterns"};
    }
  }
  if (!files.ok()) return files.TakeError();
  Logs logs;
  for (std::string& file : *files) {
    Log& log = logs.all.emplace_back(Log{std::move(file), options});
    if (!options.wait || !options.is_foreign || files->size() == 1) continue;
    // A followed log may still be empty, so only LogFields can say that none of its lines names a node.
    log.options.log.name = LogPath(log.path).filename().string();
    log.options.log.is_node = options.is_verbatim && !OriginOf(log.path, options).names_node;
  }
  return logs;
}

std::optional<ReadWarning> SuspectPartsBySteps(const std::string& folder, const ReaderOptions& options,
                                               const IsStep& is_step) {
  const Result<Logs> logs = ListLogs(folder, options);
  if (!logs.ok()) return std::nullopt;
  IgnoredLines ignored(logs->all, is_step);
  const Result<Logs> again = LogLister(folder, options, &ignored).List();
  for (const ReadWarning& warning : again.ok() ? again->warnings : logs->warnings) {
    if (warning.is(DoubtKind::kPartsAsNodes)) return warning;
  }
  return std::nullopt;
}

ReadWarnings UnreadEntriesOnce(const std::vector<std::string>& paths, const std::set<std::string>& read,
                               const ReaderOptions& options) {
  const std::vector<std::string> ignored = options.ignored_files.value_or(std::vector<std::string>());
  if (!options.cache || options.wait || paths.size() != 1) return UndeclaredEntries(paths, read, ignored);
  std::string key = "unread " + Joined(ignored, "/") + "//" + paths.front();
  for (const std::string& file : read) key.append(1, '\0').append(file);
  std::shared_ptr<const Logs> known = options.cache->FindListing(key);
  if (!known) known = std::make_shared<const Logs>(Logs{.warnings = UndeclaredEntries(paths, read, ignored)});
  options.cache->KeepListing(key, known);
  return known->warnings;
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
