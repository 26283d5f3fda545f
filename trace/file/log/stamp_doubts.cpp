#include "trace/file/log/stamp_doubts.h"

#include <algorithm>
#include <cctype>
#include <chrono>
#include <utility>
#include <vector>

#include "trace/file/log/field_use.h"
#include "trace/file/log/file_times.h"
#include "trace/file/log/lower_case.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::trace::file {

namespace {

bool IsDigitRun(std::string_view run) { return !run.empty() && run[0] >= '0' && run[0] <= '9'; }

// Runs of digits, runs of letters, and single other characters.
std::vector<std::string_view> RunsOf(std::string_view text) {
  const auto kind = [](unsigned char c) { return std::isdigit(c) != 0 ? 1 : std::isalpha(c) != 0 ? 2 : 0; };
  std::vector<std::string_view> runs;
  for (std::size_t at = 0, end = 1; at < text.size(); at = end++) {
    while (end < text.size() && kind(text[at]) != 0 && kind(text[end]) == kind(text[at])) ++end;
    runs.push_back(text.substr(at, end - at));
  }
  return runs;
}

std::string FormatOfWord(std::string_view word) {
  const std::string lower = LowerCase(word);
  const auto is_among = [&](std::string_view names) {
    return lower.size() >= 3 && names.find(" " + lower) != std::string_view::npos;
  };
  if (is_among(" january february march april may june july august september october november december")) return "%b";
  if (is_among(" monday tuesday wednesday thursday friday saturday sunday")) return "%a";
  if (lower == "am" || lower == "pm") return "%p";
  return InNamedZone({}, word, {}) ? "%Z" : word == "%" ? "%%" : std::string(word);
}

std::string DateTextOf(const TimeStamp& stamp) {
  const std::chrono::sys_time<std::chrono::nanoseconds> local{std::chrono::nanoseconds(stamp.local_value())};
  const std::chrono::year_month_day date(std::chrono::floor<std::chrono::days>(local));
  return "day " + std::to_string(static_cast<unsigned>(date.day())) + " of month " +
         std::to_string(static_cast<unsigned>(date.month()));
}

// The first word that is a date with its year, and not the value of a pair.
std::optional<std::int64_t> FindDate(std::string_view text) {
  constexpr std::string_view kBreaks = " \t,;|[]()\"";
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = std::min(text.find_first_of(kBreaks, at), text.size());
    const std::string_view word = text.substr(at, end - at);
    if (word.size() < std::string_view("1/2/2026").size() || !IsDigitRun(word)) continue;
    if (const auto date = ParseStamp(std::string(word) + " 00:00"); date && date->has_year()) return date->value;
  }
  return std::nullopt;
}

}  // namespace

std::string ProposeTimeFormat(std::string_view text) {
  const std::vector<std::string_view> runs = RunsOf(text);
  const auto has = [&](std::string_view part) {
    return std::ranges::any_of(runs, [&](std::string_view run) { return FormatOfWord(run) == part; });
  };
  const auto first = std::ranges::find_if(runs, IsDigitRun);
  if (first == runs.end() || runs.size() == 1) return "";
  const bool is_year_first = first->size() >= 4;
  const auto is_day = [](std::string_view run) { return run.size() == 2 && run > "12"; };
  const bool is_day_first = is_day(*first) || (runs.end() - first > 2 && first[1] == "." && !is_day(first[2]));
  // The fields that the numbers stand for, in their order.
  std::string open = is_year_first ? "Ymd" : is_day_first ? "dmY" : "mdY";
  if (has("%b")) std::erase(open, 'm');
  open += has("%p") ? "IMSf" : "HMSf";
  std::string format;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    std::string_view run = runs[i];
    const bool is_after_time = open.find('M') == std::string::npos;
    if (is_after_time && (run == "+" || run == "-") && text.end() - run.end() >= 4) return format + "%z";
    if (!IsDigitRun(run)) format += FormatOfWord(run);
    // A time may come before the year, or without one.
    const std::size_t hour = open.find_first_of("HI");
    if (IsDigitRun(run) && run.size() <= 2 && hour != std::string::npos &&
        text.substr(run.end() - text.begin()).starts_with(':'))
      open = open.substr(hour) + open.substr(0, hour);
    while (IsDigitRun(run)) {
      if (open.starts_with('f') && runs[i - 1] == " ") open.erase(0, 1);
      if (open.empty()) return "";
      const bool is_short_year = open[0] == 'Y' && (run.size() < 4 || run.size() == 6);
      format += {'%', is_short_year ? 'y' : open[0]};
      run.remove_prefix(std::min(run.size(), open[0] == 'f' ? run.size() : format.back() == 'Y' ? 4 : 2));
      open.erase(0, 1);
    }
  }
  return format.find("%d") == std::string::npos ? "" : format;
}

std::string ProposeTimeFields(const Event& line) {
  const auto advice = [](std::string_view stamp, const std::string& time) {
    return "`" + PrintableLine(stamp) +
           "` looks like a time stamp in a form that is not read; if it is one, check this format and give LogFields "
           "time |-> " +
           time + ", time_format |-> " + QuotedString(ProposeTimeFormat(stamp));
  };
  const auto has_time = [](std::string_view stamp) { return ProposeTimeFormat(stamp).find("%M") != std::string::npos; };
  constexpr std::size_t kBytesMax = 48;
  if (line.claims.size() != 1) return "";
  for (const auto& [name, value] : line.claims[0].args.named) {
    const std::string& text = value.text();
    if (name != "text" && text.size() <= kBytesMax &&
        (MayNameStamp(name) ? !ProposeTimeFormat(text).empty() : has_time(text)))
      return advice(text, "event[" + QuotedString(name) + "]");
  }
  const std::string_view text = TextOfLine(line).substr(0, kBytesMax);
  std::string pattern = R"(\\S+)";
  for (std::size_t end = text.find(' '); end != std::string_view::npos; pattern += R"( +\\S+)") {
    if (has_time(text.substr(0, end)))
      return advice(text.substr(0, end), "Captures(event.text, \"^(" + pattern + ")\")[1]");
    end = text.find(' ', text.find_first_not_of(' ', end));
  }
  return "";
}

bool StampDoubts::HasOtherDate(const Event& line) {
  if (line.claims.size() != 1) return false;
  std::optional<std::int64_t> date;
  for (const auto& [name, value] : line.claims[0].args.named) {
    const std::optional<std::int64_t> own = date ? std::nullopt : FindDate(value.text());
    if (own && (name == "text" || !NamesField(options_, name))) date = own;
  }
  if (!date_) date_ = date;
  return date && date != date_;
}

void StampDoubts::NoteIncomplete(const TimeStamp& stamp, bool is_line_time, const LocatedEvent& line,
                                 const std::string& file) {
  using Guess = TimeStamp::Guess;
  const auto doubt = [&](DoubtKind kind, std::string cause) {
    return Doubt(kind, {.file = file, .line = line.line, .offset = line.offset}, std::move(cause));
  };
  std::optional<TimeStamp> last = stamp.is_cyclic() ? std::exchange(last_, stamp) : std::nullopt;
  if (last && last->clock != stamp.clock) last.reset();
  const bool counts_days = is_line_time && stamp.clock == TimeStamp::Clock::kTimeOfDay;
  constexpr std::int64_t kHourNs = 3'600'000 * kNsPerMs;
  if ((!missing_ || missing_->key.empty()) &&
      (stamp.guess == Guess::kUnreadDate || (counts_days && HasOtherDate(line.event)))) {
    const std::string advice = ProposeTimeFields(line.event);
    missing_ = doubt(DoubtKind::kMissingDate,
                     "only the time of day was read of this line's stamp" + (advice.empty() ? "" : ": " + advice))
                   .WithKey(kUnreadKey);
  } else if (!missing_ && counts_days && last && stamp.value < last->value &&
             std::abs(TimeBetween(last->value, stamp)) > kHourNs) {
    missing_ = doubt(DoubtKind::kMissingDate, "this stamp has no date, and follows a pause of one night or more")
                   .WithKey(TimeBetween(last->value, stamp) < 0 ? kUnreadKey : "");
  }
  if (stamp_count_ == 1) first_zone_ = stamp.zone_minutes;
  if (stamp.guess == Guess::kZone && stamp.zone_minutes == first_zone_) ++one_zone_count_;
  if (guessed_) return;
  if (stamp.guess == Guess::kDateOrder) {
    guessed_ =
        doubt(DoubtKind::kGuessedDate,
              "the log does not settle which number of a date is the day; this one was read as " + DateTextOf(stamp));
  } else if (stamp.guess == Guess::kZone) {
    guessed_ = doubt(DoubtKind::kGuessedDate, "the name of this stamp's zone has several meanings, and was read as " +
                                                  ZoneText(stamp.named_zone_minutes));
  } else if (last && last->zone_minutes.has_value() != stamp.zone_minutes.has_value()) {
    guessed_ = doubt(DoubtKind::kGuessedDate, "only some stamps of this log have a zone; the others were read as UTC");
  } else if (last && !stamp.has_leap_day && SpansLeapDay(last->value, stamp)) {
    guessed_ = doubt(DoubtKind::kGuessedDate, "this stamp has no year, and February was taken to have 28 days");
  }
}

void StampDoubts::NoteUnread(const LocatedEvent& line, const std::string& file) {
  if (stamp_count_ > 0 || unread_) return;
  if (std::string advice = ProposeTimeFields(line.event); !advice.empty())
    unread_ = {DoubtKind::kMissingDate, {.file = file, .line = line.line, .offset = line.offset}, std::move(advice)};
}

ReadWarnings StampDoubts::found() const {
  ReadWarnings all;
  for (const std::optional<ReadWarning>& one : {guessed_, missing_, stamp_count_ > 0 ? std::nullopt : unread_}) {
    if (one) all.push_back(*one);
  }
  // Another meaning would move all times of the check alike.
  if (guessed_ && one_zone_count_ == stamp_count_ && !options_.log.is_node) all.front().is_note = true;
  return all;
}

std::string ZoneText(std::int64_t minutes) {
  const std::int64_t rest = std::abs(minutes) % 60;
  if (minutes == 0) return "UTC";
  return (minutes < 0 ? "UTC-" : "UTC+") + std::to_string(std::abs(minutes) / 60) +
         (rest == 0 ? "" : ":" + std::to_string(rest));
}

}  // namespace kelpie::trace::file
