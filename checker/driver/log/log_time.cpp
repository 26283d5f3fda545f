#include "checker/driver/log/log_time.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <string>

namespace kelpie::driver {

namespace {

constexpr int kNanosecondDecimals = 9;

std::string_view TakeDigits(std::string_view& text, std::size_t count_max = std::string_view::npos) {
  const std::string_view digits = text.substr(0, std::min(text.find_first_not_of("0123456789"), count_max));
  text.remove_prefix(digits.size());
  return digits;
}

bool TakeOneOf(std::string_view& text, std::string_view characters) {
  const bool is_there = !text.empty() && characters.find(text[0]) != std::string_view::npos;
  if (is_there) text.remove_prefix(1);
  return is_there;
}

bool TakeNumber(std::string_view& text, std::size_t digit_count, int max, int& number) {
  const std::string_view digits = TakeDigits(text, digit_count);
  std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return digits.size() == digit_count && number <= max;
}

// A JSON number times 10^decimals, without its fraction.
std::optional<std::int64_t> ScaleDecimal(std::string_view text, int decimals) {
  const bool is_negative = TakeOneOf(text, "-");
  std::string digits(TakeDigits(text));
  if (digits.empty()) return std::nullopt;
  auto size = static_cast<std::int64_t>(digits.size()) + decimals;
  if (TakeOneOf(text, ".")) digits += TakeDigits(text);
  if (TakeOneOf(text, "eE")) {
    const bool is_small = text.starts_with('-');
    TakeOneOf(text, "+-");
    int exponent = 0;
    if (!TakeNumber(text, std::clamp<std::size_t>(text.size(), 1, 2), 99, exponent)) return std::nullopt;
    size += is_small ? -exponent : exponent;
  }
  digits.resize(static_cast<std::size_t>(std::max<std::int64_t>(size, 0)), '0');
  std::int64_t number = 0;
  const bool is_read =
      digits.empty() || std::from_chars(digits.data(), digits.data() + digits.size(), number).ec == std::errc();
  if (!text.empty() || !is_read) return std::nullopt;
  return is_negative ? -number : number;
}

// 2024-04-09T03:49:09.5+02:00, in nanoseconds since 1970. Without a zone it is UTC.
std::optional<std::int64_t> ReadIsoTime(std::string_view text) {
  constexpr int kYearMin = 1700;  // the range of 64 bits
  constexpr int kYearMax = 2250;
  int year = 0;
  int month = 0;
  int day = 0;
  int hour = 0;
  int minute = 0;
  int second = 0;
  const bool is_read = TakeNumber(text, 4, kYearMax, year) && TakeOneOf(text, "-/") && TakeNumber(text, 2, 12, month) &&
                       TakeOneOf(text, "-/") && TakeNumber(text, 2, 31, day) && TakeOneOf(text, "Tt ") &&
                       TakeNumber(text, 2, 24, hour) && TakeOneOf(text, ":") && TakeNumber(text, 2, 59, minute) &&
                       TakeOneOf(text, ":") && TakeNumber(text, 2, 60, second);
  const std::chrono::year_month_day date = std::chrono::year(year) / month / day;
  if (!is_read || year < kYearMin || !date.ok()) return std::nullopt;
  const std::string fraction = TakeOneOf(text, ".,") ? "0." + std::string(TakeDigits(text)) : "0";
  TakeOneOf(text, " ");
  const int sign = text.starts_with('-') ? -1 : 1;
  int zone_hours = 0;
  int zone_minutes = 0;
  if (!TakeOneOf(text, "Zz") && TakeOneOf(text, "+-")) {
    if (!TakeNumber(text, 2, 23, zone_hours)) return std::nullopt;
    if ((TakeOneOf(text, ":") || !text.empty()) && !TakeNumber(text, 2, 59, zone_minutes)) return std::nullopt;
  }
  if (!text.empty()) return std::nullopt;
  const std::chrono::nanoseconds time =
      std::chrono::sys_days(date).time_since_epoch() + std::chrono::hours(hour - sign * zone_hours) +
      std::chrono::minutes(minute - sign * zone_minutes) + std::chrono::seconds(second);
  return time.count() + ScaleDecimal(fraction, kNanosecondDecimals).value_or(0);
}

}  // namespace

std::optional<std::int64_t> LogClock::Read(std::string_view text) {
  if (!decimals_) {
    constexpr std::int64_t kMillisecondsMax = 4'000'000'000'000;  // since 1970; larger numbers have a finer unit
    is_iso_ = ReadIsoTime(text).has_value();
    const std::optional<std::int64_t> whole = ScaleDecimal(text, 0);
    if (is_iso_) decimals_ = kNanosecondDecimals;
    if (whole) decimals_ = *whole < kMillisecondsMax ? 6 : *whole < 1000 * kMillisecondsMax ? 3 : 0;
  }
  return is_iso_ ? ReadIsoTime(text) : Duration(text);
}

std::int64_t LogClock::Seconds(std::string_view text) {
  return ScaleDecimal(text, kNanosecondDecimals).value_or(INT64_MAX);
}

std::optional<std::int64_t> LogClock::Duration(std::string_view text) const {
  return ScaleDecimal(text, decimals_.value_or(0));
}

}  // namespace kelpie::driver
