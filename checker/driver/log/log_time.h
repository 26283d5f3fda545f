// Turns the time stamps of a log into integers of one unit.
//
//   LogClock clock;
//   std::optional<std::int64_t> time = clock.Read("2024-04-09T03:49:09.5Z");
//   std::optional<std::int64_t> error = clock.Duration("0.05");
//
// The first time stamp fixes the unit: nanoseconds for a date, and for a number the log's unit with up to six
// decimals. Further digits are cut off, which never orders two times that are within the clock error.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "trace/file/log/time_stamp.h"

namespace kelpie::driver {

class LogClock {
 public:
  // Nothing if the text is no time, is out of range, or is not of the first one's kind.
  [[nodiscard]] std::optional<std::int64_t> Read(std::string_view text);
  // The same for a text that the caller has parsed. `stamp` is empty if it is none.
  [[nodiscard]] std::optional<std::int64_t> Read(std::string_view text,
                                                 const std::optional<trace::file::TimeStamp>& stamp);
  // Takes a number in the log's unit, which is seconds unless its times are numbers.
  [[nodiscard]] std::optional<std::int64_t> Duration(std::string_view text) const;
  // A number of seconds, in nanoseconds.
  [[nodiscard]] static std::int64_t Seconds(std::string_view text);
  [[nodiscard]] bool has_unit() const { return decimals_.has_value(); }
  // Of the times that Read gives. Without a unit: of the first stamp that it refused for lacking a year, if any.
  [[nodiscard]] trace::file::TimeStamp::Clock kind() const { return kind_; }
  [[nodiscard]] bool has_only_cyclic_times() const { return !has_unit() && trace::file::TimeStamp{kind_}.is_cyclic(); }
  // From now on Read takes stamps of every kind, and the caller has to put them on one scale.
  void AcceptAllStamps() { accepts_all_stamps_ = true; }
  // Of the last text that Read was given, also if it refused that. Null: it is no stamp.
  [[nodiscard]] const trace::file::TimeStamp* last_stamp() const { return last_stamp_ ? &*last_stamp_ : nullptr; }
  [[nodiscard]] bool has_numbers() const { return has_unit() && !is_stamp_; }

 private:
  [[nodiscard]] std::optional<std::int64_t> ReadNumber(std::string_view text);

  std::optional<int> decimals_;
  bool is_stamp_ = false;
  bool accepts_all_stamps_ = false;
  bool may_be_since_1970_ = false;
  double least_ = 0;  // of the numbers so far, in the unit of Read
  double greatest_ = 0;
  std::optional<trace::file::TimeStamp> last_stamp_;
  trace::file::TimeStamp::Clock kind_ = trace::file::TimeStamp::Clock::kUtc;
};

}  // namespace kelpie::driver
