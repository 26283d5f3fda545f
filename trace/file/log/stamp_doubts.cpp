#include "trace/file/log/stamp_doubts.h"

#include <algorithm>
#include <cctype>
#include <chrono>
#include <utility>
#include <vector>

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
  const std::chrono::sys_time<std::chrono::nanoseconds> utc{std::chrono::nanoseconds(stamp.value)};
  const std::chrono::year_month_day date(
      std::chrono::floor<std::chrono::days>(utc + std::chrono::minutes(stamp.named_zone_minutes)));
  return "day " + std::to_string(static_cast<unsigned>(date.day())) + " of month " +
         std::to_string(static_cast<unsigned>(date.month()));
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

void StampDoubts::NoteIncomplete(const TimeStamp& stamp, bool is_line_time, const LocatedEvent& line,
                                 const std::string& file) {
  using Guess = TimeStamp::Guess;
  const auto doubt = [&](DoubtKind kind, std::string cause) {
    return Doubt(kind, {.file = file, .line = line.line, .offset = line.offset}, std::move(cause));
  };
  if (stamp.guess == Guess::kUnreadDate && (!missing_ || missing_->key.empty())) {
    const std::string advice = ProposeTimeFields(line.event);
    missing_ = doubt(DoubtKind::kMissingDate,
                     "only the time of day was read of this line's stamp" + (advice.empty() ? "" : ": " + advice))
                   .WithKey(kUnreadKey);
  } else if (stamp.clock == TimeStamp::Clock::kTimeOfDay && is_line_time && !missing_) {
    missing_ = doubt(DoubtKind::kMissingDate, "this stamp has no date, so LineTime does not count a pause of days");
  }
  const std::optional<std::int64_t> last =
      stamp.clock == TimeStamp::Clock::kYearless ? std::exchange(last_yearless_, stamp.value) : std::nullopt;
  if (guessed_) return;
  if (stamp.guess == Guess::kDateOrder) {
    guessed_ =
        doubt(DoubtKind::kGuessedDate,
              "the log does not settle which number of a date is the day; this one was read as " + DateTextOf(stamp));
  } else if (stamp.guess == Guess::kZone) {
    guessed_ = doubt(DoubtKind::kGuessedDate, "the name of this stamp's zone has several meanings, and was read as " +
                                                  ZoneText(stamp.named_zone_minutes));
  } else if (last && !stamp.has_leap_day && SpansLeapDay(*last, stamp)) {
    guessed_ = doubt(DoubtKind::kGuessedDate, "this stamp has no year, and February was taken to have 28 days");
  }
}

void StampDoubts::NoteUnread(const LocatedEvent& line, const std::string& file) {
  if (has_stamp_ || unread_) return;
  if (std::string advice = ProposeTimeFields(line.event); !advice.empty())
    unread_ = {DoubtKind::kMissingDate, {.file = file, .line = line.line, .offset = line.offset}, std::move(advice)};
}

ReadWarnings StampDoubts::found() const {
  ReadWarnings all;
  for (const std::optional<ReadWarning>& one : {guessed_, missing_, has_stamp_ ? std::nullopt : unread_}) {
    if (one) all.push_back(*one);
  }
  return all;
}

std::string ZoneText(std::int64_t minutes) {
  const std::int64_t rest = std::abs(minutes) % 60;
  if (minutes == 0) return "UTC";
  return (minutes < 0 ? "UTC-" : "UTC+") + std::to_string(std::abs(minutes) / 60) +
         (rest == 0 ? "" : ":" + std::to_string(rest));
}

}  // namespace kelpie::trace::file
