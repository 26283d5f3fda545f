// Turns the time stamps of a log into integers of one unit.
//
//   LogClock clock;
//   std::optional<std::int64_t> time = clock.Read("2024-04-09T03:49:09.5Z");
//   std::optional<std::int64_t> error = clock.Duration("0.05");
//
// The first time stamp fixes the unit: nanoseconds for ISO 8601, and for a number the log's unit with up to six
// decimals. Further digits are cut off, which never orders two times that are within the clock error.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace kelpie::driver {

class LogClock {
 public:
  // Nothing if the text is no time, is out of range, or is not of the first one's kind.
  [[nodiscard]] std::optional<std::int64_t> Read(std::string_view text);
  // Takes a number in the log's unit, which is seconds for ISO 8601.
  [[nodiscard]] std::optional<std::int64_t> Duration(std::string_view text) const;
  // A number of seconds, in nanoseconds.
  [[nodiscard]] static std::int64_t Seconds(std::string_view text);
  [[nodiscard]] bool has_unit() const { return decimals_.has_value(); }

 private:
  std::optional<int> decimals_;
  bool is_iso_ = false;
};

}  // namespace kelpie::driver
