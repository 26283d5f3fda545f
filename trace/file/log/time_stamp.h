// Finds the time stamp of a line of a log, whether or not the mapping uses it. Private to this library.
//
//   StampFinder stamps(options);
//   if (const std::optional<TimeStamp> stamp = stamps.Find(event, "10:00:01 INFO up")) use(stamp->value);
//
// It is the stamp with which the text begins, or else a field with a usual name. Stamps are only compared with others
// of the same clock. A stamp such as 01/02/2026 10:00:00 CST has several meanings, and stamp_meanings.h chooses one.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "trace/file/located_event.h"

namespace kelpie::trace::file {

// One way to read what the text of a stamp leaves open. A stamp that does not allow it gets its own first meaning.
struct StampMeaning {
  static constexpr std::uint8_t kChoiceCount = 3;
  std::uint8_t date_order = 0;  // month, day, year; or day, month, year; or year, month, day
  std::uint8_t zone = 0;        // among the offsets that a name such as CST has
  bool has_leap_day = false;    // if the stamp has no year

  friend bool operator==(const StampMeaning&, const StampMeaning&) = default;
};

struct TimeStamp {
  enum class Clock : std::uint8_t {
    kUtc,        // a date with a zone, or a count since 1970
    kLocal,      // a date without a zone
    kSpanEnd,    // of OpenTelemetry, which sends spans apart from logs
    kYearless,   // as syslog writes it
    kTimeOfDay,  // without a date
    kNumber,     // of an unknown unit
    kStated,     // the `time` of LogFields
  };
  Clock clock = Clock::kUtc;
  std::int64_t value = 0;    // nanoseconds, if has_unit()
  std::int64_t tick_ns = 1;  // of its last digit
  // A bit for each value of StampMeaning::date_order and of its `zone` that the text allows. 0: they do not apply.
  std::uint8_t date_orders = 0;
  std::uint8_t zones = 0;
  bool has_leap_day = false;
  // What might be otherwise, although the whole log was considered.
  enum class Guess : std::uint8_t { kNone, kDateOrder, kZone, kUnreadDate };
  Guess guess = Guess::kNone;
  std::int16_t named_zone_minutes = 0;            // east of UTC, if a name such as CET gives the zone
  std::optional<std::int16_t> zone_minutes = {};  // if the text gives a zone in any way; `value` is then in UTC

  [[nodiscard]] std::int64_t local_value() const { return value + zone_minutes.value_or(0) * 60'000'000'000; }
  [[nodiscard]] bool has_meanings() const {
    return date_orders != 0 || named_zone_minutes != 0 || clock == Clock::kYearless;
  }
  [[nodiscard]] bool has_unit() const { return clock < Clock::kNumber; }
  [[nodiscard]] bool has_year() const { return clock < Clock::kYearless; }
  [[nodiscard]] bool is_cyclic() const { return has_unit() && !has_year(); }
  [[nodiscard]] bool lacks_zone() const { return !zone_minutes && (clock == Clock::kLocal || is_cyclic()); }
};

inline constexpr std::int64_t kNsPerMs = 1'000'000;
inline constexpr std::int64_t kNsPerSecond = 1'000 * kNsPerMs;
inline constexpr std::int64_t kNsPerMinute = 60 * kNsPerSecond;
inline constexpr std::int64_t kNsPerHour = 60 * kNsPerMinute;
inline constexpr std::int64_t kNsPerDay = 24 * kNsPerHour;

// How much later `to` is than `from` on the clock of `to`. A clock without a date or a year starts again at its end.
[[nodiscard]] std::int64_t TimeBetween(std::int64_t from, const TimeStamp& to);

// Whether February 29 would lie between two stamps without a year.
[[nodiscard]] bool SpansLeapDay(std::int64_t from, const TimeStamp& to);

// Whether a local time that falls from `from` to `to` may be the end of daylight saving time.
[[nodiscard]] bool MayEndSummerTime(std::int64_t from, const TimeStamp& to);

// A text that is one stamp and nothing else, such as the value of a declared `time`.
[[nodiscard]] std::optional<TimeStamp> ParseStamp(std::string_view text);
[[nodiscard]] std::optional<TimeStamp> ParseStamp(std::string_view text, StampMeaning meaning);

// A local time with a date, which may lack its year, as UTC.
[[nodiscard]] TimeStamp InZone(TimeStamp local, std::int64_t minutes);
// Nothing if no zone has that name.
[[nodiscard]] std::optional<TimeStamp> InNamedZone(TimeStamp local, std::string_view name, StampMeaning meaning);

// Whether a field of this name may be the time of its line.
[[nodiscard]] bool MayNameStamp(std::string_view name);

struct LeadingStamp {
  TimeStamp stamp;
  std::size_t begin = 0;
  std::size_t end = 0;
};

// A date or time of day at the beginning of the line, or after a level, a word in brackets or grep's file name.
[[nodiscard]] std::optional<LeadingStamp> FindLeadingStamp(std::string_view line);

class StampFinder {
 public:
  // `options` must outlive this.
  explicit StampFinder(const ReaderOptions& options) : options_(options) {}

  StampFinder(const ReaderOptions& options, StampMeaning meaning) : options_(options), meaning_(meaning) {}

  // `text` is the line, or empty if its fields have all of it.
  [[nodiscard]] std::optional<TimeStamp> Find(const Event& event, std::string_view text);
  // The same in the meaning that ReaderOptions::stamp_meanings gives the stamps of `file`.
  [[nodiscard]] std::optional<TimeStamp> FindIn(const std::string& file, const Event& event, std::string_view text) {
    std::optional<TimeStamp> stamp = Find(event, text);
    if (stamp && stamp->has_meanings()) [[unlikely]]
      ChooseMeaning(file, event, text, stamp);
    return stamp;
  }
  // The name of the field that had the stamp of the last Find, and that of another field which may be the time of the
  // line as well. Nothing if there is none, or if the first has a usual name such as `ts`.
  [[nodiscard]] std::optional<std::pair<std::string, std::string>> FindRival(const Event& event) const;

 private:
  using Fields = std::vector<Value::Field>;
  // The last ISO 8601 stamp. The next one is usually of the same minute, and then only its seconds are read.
  struct Minute {
    std::string text;
    std::size_t fraction_end = 0;
    std::int64_t unit_ns = 0;  // of the last digit
    TimeStamp begin;
  };

  void ChooseMeaning(const std::string& file, const Event& event, std::string_view text,
                     std::optional<TimeStamp>& stamp);
  [[nodiscard]] std::optional<TimeStamp> Search(const Fields& fields);
  [[nodiscard]] std::optional<TimeStamp> OfField(const Value::Field& field, const Fields& fields);
  [[nodiscard]] std::optional<TimeStamp> OfText(const Value::Field& field, const Fields& fields);
  [[nodiscard]] std::optional<TimeStamp> OfNumber(std::string_view name, std::int64_t whole, std::int64_t billionths);
  [[nodiscard]] std::optional<TimeStamp> InSameMinute(std::string_view text) const;
  void RememberMinute(std::string_view text, TimeStamp stamp);

  const ReaderOptions& options_;
  StampMeaning meaning_;
  std::string name_;  // of the field that had the last stamp
  std::size_t index_ = 0;
  std::optional<std::size_t> source_;  // the field whose stamp the last Find has returned
  Minute minute_;
  std::optional<std::int64_t> unit_ns_;  // of numbers, by the first one; 0: they do not count from 1970
  std::optional<bool> is_number_time_;   // such numbers are times all the same
};

// The stamps of a log on one scale that does not begin again at midnight.
class StampScale {
 public:
  explicit StampScale(const ReaderOptions& options) : stamps_(options) {}

  // Nothing if the line has no stamp with a unit, or one of another clock than the first.
  [[nodiscard]] std::optional<std::int64_t> Read(const Event& event, std::string_view text);
  // `stated` is the `time` of LogFields, or null. Without a year it counts unless the line has a stamp with one.
  [[nodiscard]] std::optional<std::int64_t> ReadIn(const std::string& file, const Event& event, std::string_view text,
                                                   const TimeStamp* stated);
  [[nodiscard]] const StampFinder& finder() const { return stamps_; }
  [[nodiscard]] const std::optional<TimeStamp>& last() const { return last_; }

 private:
  [[nodiscard]] std::optional<std::int64_t> Advance(const std::optional<TimeStamp>& stamp);

  StampFinder stamps_;
  std::optional<TimeStamp> last_;
  std::int64_t last_ns_ = 0;
};

}  // namespace kelpie::trace::file
