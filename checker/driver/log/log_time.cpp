#include "checker/driver/log/log_time.h"

#include <algorithm>
#include <string>

#include "trace/value/text.h"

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
    if (!trace::ParseNumber(TakeDigits(text, 2), exponent)) return std::nullopt;
    size += is_small ? -exponent : exponent;
  }
  digits.resize(static_cast<std::size_t>(std::max<std::int64_t>(size, 0)), '0');
  std::int64_t number = 0;
  const bool is_read = digits.empty() || trace::ParseNumber(digits, number);
  if (!text.empty() || !is_read) return std::nullopt;
  return is_negative ? -number : number;
}

}  // namespace

std::optional<std::int64_t> LogClock::Read(std::string_view text) {
  return Read(text, has_numbers() ? std::nullopt : trace::file::ParseStamp(text));
}

std::optional<std::int64_t> LogClock::Read(std::string_view text, const std::optional<trace::file::TimeStamp>& stamp) {
  using trace::file::TimeStamp;
  if (has_numbers()) return ReadNumber(text);
  last_stamp_ = stamp;
  if (decimals_) {
    // Dates with and without a zone share a scale, on which the latter count as UTC.
    const bool is_alike = stamp && (stamp->has_year() || accepts_all_stamps_);
    return is_alike ? std::optional(stamp->value) : std::nullopt;
  }
  if (stamp) {
    if (stamp->has_year() || !has_only_cyclic_times()) kind_ = stamp->clock;
    if (!stamp->has_year() && !accepts_all_stamps_) return std::nullopt;
    is_stamp_ = true;
    decimals_ = kNanosecondDecimals;
    return stamp->value;
  }
  constexpr std::int64_t kMillisecondsMax = 4'000'000'000'000;  // since 1970; larger numbers have a finer unit
  const std::optional<std::int64_t> whole = ScaleDecimal(text, 0);
  if (!whole) return std::nullopt;
  kind_ = TimeStamp::Clock::kUtc;
  decimals_ = *whole < kMillisecondsMax ? 6 : *whole < 1000 * kMillisecondsMax ? 3 : 0;
  constexpr std::int64_t kSecondsMin = 1'000'000'000;  // of a count since 1970
  may_be_since_1970_ = *whole >= kSecondsMin;
  least_ = greatest_ = static_cast<double>(Duration(text).value_or(0));
  return Duration(text);
}

// Seconds since 1970 beside milliseconds would put one log before the other. A count from the start of a run may be as
// large, but it grows through the numbers in between.
std::optional<std::int64_t> LogClock::ReadNumber(std::string_view text) {
  const std::optional<std::int64_t> time = Duration(text);
  if (!time || !may_be_since_1970_) return time;
  constexpr double kSpread = 1.02;  // about a year
  const auto number = static_cast<double>(*time);
  const auto is_like_others = [&](double scaled) { return least_ / kSpread < scaled && scaled < greatest_ * kSpread; };
  const auto is_unit = [&](double factor) {
    return is_like_others(number * factor) || is_like_others(number / factor);
  };
  if (greatest_ < least_ * kSpread && (is_unit(1e3) || is_unit(1e6) || is_unit(1e9))) return std::nullopt;
  least_ = std::min(least_, number);
  greatest_ = std::max(greatest_, number);
  return time;
}

std::int64_t LogClock::Seconds(std::string_view text) {
  return ScaleDecimal(text, kNanosecondDecimals).value_or(INT64_MAX);
}

std::optional<std::int64_t> LogClock::Duration(std::string_view text) const {
  return ScaleDecimal(text, decimals_.value_or(0));
}

}  // namespace kelpie::driver
