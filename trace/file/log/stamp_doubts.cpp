#include "trace/file/log/stamp_doubts.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>
#include <vector>

#include "trace/file/log/field_use.h"
#include "trace/file/log/file_times.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace {

bool IsDigitRun(std::string_view run) { return !run.empty() && IsDigit(run[0]); }

// Runs of digits, runs of letters, and single other characters.
std::vector<std::string_view> RunsOf(std::string_view text) {
  const auto kind = [](char c) { return IsDigit(c) ? 1 : IsLetter(c) ? 2 : 0; };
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

// What follows the stamp with which `value` begins, and is not read. Nothing if it does not begin with the time of day
// of `stamp`.
std::optional<std::string_view> UnreadRest(std::string_view value, const TimeStamp& stamp) {
  const auto is_same = [&](const TimeStamp& own) {
    return (own.local_value() - stamp.local_value()) % kNsPerDay == 0 &&
           own.zone_minutes.has_value() == stamp.zone_minutes.has_value();
  };
  if (const std::optional<TimeStamp> whole = ParseStamp(value); whole && is_same(*whole)) return "";
  const std::optional<LeadingStamp> leading = FindLeadingStamp(value);
  if (!leading || leading->begin > 1 || !is_same(leading->stamp)) return std::nullopt;
  // Nothing changes the meaning of an offset, but GMT may go on as `GMT Daylight Time`.
  const std::string_view last = value.substr(leading->end - 1, 1);
  if (stamp.zone_minutes && (last == "Z" || IsDigitRun(last))) return "";
  // Digits right after the time are a fraction of a second.
  value.remove_prefix(std::min(value.find_first_not_of(",:0123456789", leading->end), value.size()));
  return value.substr(std::min(value.find_first_not_of(' '), value.size()));
}

// Whether the words after a stamp in this field may be a message, and no part of the stamp.
bool MayBeMessage(const ReaderOptions& options, const std::string& name, std::string_view rest) {
  constexpr std::array<std::string_view, 7> kNames = {"message", "@message", "msg", "log", "line", "body", "_raw"};
  constexpr std::size_t kRestBytesMax = 32;
  return !MayNameStamp(name) &&
         (rest.size() > kRestBytesMax || NamesField(options, name) || std::ranges::count(kNames, LowerCase(name)) > 0);
}

// Whether the digits can be the value of this conversion of strptime.
bool FitsConversion(char letter, std::string_view digits) {
  constexpr std::string_view kLetters = "mdHIMS";
  constexpr std::array<std::string_view, 6> kGreatest = {"12", "31", "24", "12", "59", "60"};
  const std::size_t index = kLetters.find(letter);
  return index == std::string_view::npos || digits.size() < 2 || digits <= kGreatest[index];
}

}  // namespace

std::string ProposeTimeFormat(std::string_view text) {
  const std::vector<std::string_view> runs = RunsOf(text);
  const auto has = [&](std::string_view part) {
    return std::ranges::any_of(runs, [&](std::string_view run) { return FormatOfWord(run) == part; });
  };
  auto first = std::ranges::find_if(runs, IsDigitRun);  // of the date, which may follow the time
  if (runs.end() - first > 1 && first->size() <= 2 && first[1] == ":") {
    while (first != runs.end() && (IsDigitRun(*first) || *first == ":" || *first == ".")) ++first;
    first = std::find_if(first, runs.end(), IsDigitRun);
  }
  const bool is_compact = (text.size() == 12 || text.size() == 14) && text.starts_with("20");
  // %p does not read `p.m.`.
  if (first == runs.end() || (runs.size() == 1 && !is_compact) || (has(".") && (has("m") || has("M")))) return "";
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
    const bool is_in_date = open.find_first_of("dmY") != std::string::npos && format.size() > 1 &&
                            std::string_view("dmbY").find(format.back()) != std::string_view::npos;
    if (is_after_time && !is_in_date && (run == "+" || run == "-") &&
        text.end() - run.end() >= (format.ends_with(' ') ? 2 : 4)) {
      const std::string_view before = runs[i - 1];
      while (i + 1 < runs.size() && (IsDigitRun(runs[i + 1]) || runs[i + 1] == ":")) ++i;
      if (format.ends_with("%Z")) format.replace(format.size() - 2, 2, before);  // %Z would take the offset too
      format += "%z";
      continue;
    }
    if (!IsDigitRun(run)) format += FormatOfWord(run);
    // A time may come before the year, or without one.
    const std::size_t hour = open.find_first_of("HI");
    if (IsDigitRun(run) && run.size() <= 2 && hour != std::string::npos &&
        text.substr(run.end() - text.begin()).starts_with(':'))
      open = open.substr(hour) + open.substr(0, hour);
    if (IsDigitRun(run) && open.starts_with("Sf") && open.size() > 2 && runs[i - 1] != ":") open.erase(0, 2);
    // Such a number is a year, so the numbers before it were misread.
    if (IsDigitRun(run) && run.size() > 2 && open.find_first_of("MS") == 0) return "";
    while (IsDigitRun(run)) {
      if (open.starts_with('f') && runs[i - 1] == " ") open.erase(0, 1);
      if (open.empty() || !FitsConversion(open[0], run.substr(0, 2))) return "";
      const bool is_short_year = open[0] == 'Y' && (run.size() < 4 || run.size() == 6);
      format += {'%', is_short_year ? 'y' : open[0]};
      run.remove_prefix(std::min(run.size(), open[0] == 'f' ? run.size() : format.back() == 'Y' ? 4 : 2));
      open.erase(0, 1);
    }
  }
  return format.find("%d") == std::string::npos ? "" : format;
}

std::string ProposeTimeFields(const Event& line, TimeKeys* keys) {
  const auto advice = [keys](std::string_view stamp, const std::string& time) {
    if (keys != nullptr) *keys = {time, ProposeTimeFormat(stamp)};
    return "`" + PrintableLine(stamp) +
           "` looks like a time stamp in a form that is not read; if it is one, check this format and give LogFields "
           "time |-> " +
           time + ", time_format |-> " + QuotedString(ProposeTimeFormat(stamp));
  };
  const auto has_time = [](std::string_view stamp) { return ProposeTimeFormat(stamp).find("%M") != std::string::npos; };
  constexpr std::size_t kBytesMax = 48;
  if (line.claims.size() != 1) return "";
  constexpr std::size_t kOthersMax = 5;
  std::string proposal;
  std::size_t count = 0;
  for (const auto& [name, value] : line.claims[0].args.named) {
    const bool is_number = value.kind() == ValueKind::kInt && MayNameStamp(name);
    const std::string text = is_number ? std::to_string(value.as_int()) : value.text();
    if (name == "text" || text.size() > (MayNameStamp(name) ? 2 : 1) * kBytesMax ||
        !(MayNameStamp(name) ? !ProposeTimeFormat(text).empty() : has_time(text)))
      continue;
    if (count == 0) proposal = advice(text, "event[" + QuotedString(name) + "]");
    if (count == 1) proposal += "; choose the field that says when the line happened, which may instead be";
    if (count >= 1 && count <= kOthersMax) proposal += (count == 1 ? " `" : ", `") + PrintableLine(name) + "`";
    ++count;
  }
  if (count > kOthersMax + 1) proposal += " or " + std::to_string(count - kOthersMax - 1) + " more";
  if (count > 0) return proposal;
  const std::string_view text = TextOfLine(line).substr(0, kBytesMax);
  // The words of a row run across its cells.
  const std::size_t cell_end = text.find_first_of(",;|\t");
  if (cell_end < text.find_first_of(" :") && !line.log->is_text) return "";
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

void StampDoubts::NoteRests(const TimeStamp& stamp, const LocatedEvent& line, const std::string& file) {
  if (envelope_ != nullptr && !envelope_->unread_time.empty()) {
    if (const auto rest = UnreadRest(envelope_->unread_time, stamp)) return NoteRest("", *rest, line, file);
  } else if (envelope_ != nullptr && envelope_->last_stamp != nullptr) {
    return NoteRest("", "", line, file);
  }
  const bool is_count = !stamp.has_unit() || (stamp.clock == TimeStamp::Clock::kUtc && !stamp.zone_minutes);
  if (is_count || line.event.claims.size() != 1) return;
  const std::vector<Value::Field>& fields = line.event.claims[0].args.named;
  const auto shape_of = [&stamp](std::string_view value) {
    const char last = value.empty() || IsDigitRun(value.substr(value.size() - 1)) ? '0' : value.back();
    return Shape(value.size(), last, stamp.tick_ns, stamp.zone_minutes.has_value());
  };
  // A stamp of the same shape has no rest either, so an ordinary log is not parsed twice.
  if (!rest_ && whole_index_ < fields.size() && shape_of(fields[whole_index_].second.text()) == whole_shape_) return;
  for (std::size_t i = 0; i < fields.size(); ++i) {
    const auto& [name, value] = fields[i];
    if (name == "text" || value.text().find(':') == std::string::npos) continue;
    const std::optional<std::string_view> rest = UnreadRest(value.text(), stamp);
    if (!rest || MayBeMessage(options_, name, *rest)) continue;
    NoteRest(name, *rest, line, file);
    if (rest->empty()) std::tie(whole_index_, whole_shape_) = std::pair(i, shape_of(value.text()));
  }
}

void StampDoubts::NoteRest(const std::string& field, std::string_view rest, const LocatedEvent& line,
                           const std::string& file) {
  const std::string& first = first_rests_.try_emplace(field, rest).first->second;
  const bool is_same = rest == first;
  if (rest_ ? is_same || !rest_->is_note : is_same && rest.empty()) return;
  const auto quoted = [](std::string_view one) { return one.empty() ? "nothing" : "`" + PrintableLine(one) + "`"; };
  const std::string cause = "the end of a stamp was not read: " + quoted(rest) + " in this line" +
                            (is_same ? "" : ", but " + quoted(first) + " in an earlier one") +
                            "; for `time_format`, let `time` replace an unknown zone by its offset";
  rest_ = Doubt(is_same ? DoubtKind::kPartialStamp : DoubtKind::kMissingDate,
                {.file = file, .line = line.line, .offset = line.offset}, cause)
              .WithKey(is_same ? "" : kUnreadKey);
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
  if ((!missing_ || missing_->key.empty()) &&
      (stamp.guess == Guess::kUnreadDate || (counts_days && HasOtherDate(line.event)))) {
    const std::string advice = ProposeTimeFields(line.event);
    missing_ = doubt(DoubtKind::kMissingDate, (stamp.clock == TimeStamp::Clock::kYearless
                                                   ? "the year of this line's stamp was not read"
                                                   : "only the time of day was read of this line's stamp") +
                                                  (advice.empty() ? "" : ": " + advice))
                   .WithKey(kUnreadKey);
  } else if (!missing_ && counts_days && last && stamp.value < last->value &&
             std::abs(TimeBetween(last->value, stamp)) > kNsPerHour) {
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
  for (const std::optional<ReadWarning>& one : {guessed_, missing_, rest_, stamp_count_ > 0 ? std::nullopt : unread_}) {
    if (one) all.push_back(*one);
  }
  // Another meaning would move all times of the check alike.
  if (guessed_ && one_zone_count_ == stamp_count_ && !options_.log.is_node)
    all.front() = all.front().As(DoubtKind::kGuessedZone);
  return all;
}

std::string ZoneText(std::int64_t minutes) {
  const std::int64_t rest = std::abs(minutes) % 60;
  if (minutes == 0) return "UTC";
  return (minutes < 0 ? "UTC-" : "UTC+") + std::to_string(std::abs(minutes) / 60) +
         (rest == 0 ? "" : ":" + std::to_string(rest));
}

}  // namespace kelpie::trace::file
