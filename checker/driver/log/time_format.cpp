#include "checker/driver/log/time_format.h"

// The result must not depend on the locale, and through the facets of libstdc++ 12 the library reads PM as AM.
#define ONLY_C_LOCALE 1
#include <date/date.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <sstream>
#include <string_view>
#include <utility>

namespace kelpie::driver {

namespace {

struct FormattedTime {
  date::fields<std::chrono::seconds> fields;
  std::string zone_name;
  std::chrono::minutes offset = std::chrono::minutes::min();
  std::size_t size = 0;  // of the text that was read, also after a failure
  bool is_whole = false;
};

FormattedTime ReadFormatted(const std::string& text, const std::string& format) {
  FormattedTime time;
  std::istringstream stream(text);
  date::from_stream(stream, format.c_str(), time.fields, &time.zone_name, &time.offset);
  time.size = text.size() - static_cast<std::size_t>(std::max<std::streamsize>(stream.rdbuf()->in_avail(), 0));
  time.is_whole = !stream.fail() && time.size == text.size();
  return time;
}

// The position of the first conversion with one of these letters.
std::size_t FindConversion(std::string_view format, std::string_view letters) {
  std::size_t at = format.find('%');
  while (at < format.size() - 1 && letters.find(format[at + 1]) == std::string_view::npos)
    at = format.find('%', at + 2);
  return at < format.size() - 1 ? at : std::string_view::npos;
}

// The library has no %s. The first ten digits are the seconds, so the count may have any unit down to nanoseconds.
std::optional<trace::file::TimeStamp> ParseCountSince1970(std::string text) {
  constexpr std::size_t kSecondDigits = 10;
  constexpr std::size_t kDigitsMax = 19;
  const std::size_t whole_count = std::min(text.find('.'), text.size());
  text.erase(whole_count, 1);
  if (whole_count < kSecondDigits || whole_count > kDigitsMax || whole_count % 3 != 1 || text[0] == '9' ||
      text.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  trace::file::TimeStamp stamp;
  for (std::size_t i = 0; i < kDigitsMax; ++i) {
    stamp.value = 10 * stamp.value + (i < text.size() ? text[i] - '0' : 0);
    if (i >= text.size()) stamp.tick_ns *= 10;
  }
  return stamp;
}

}  // namespace

std::optional<trace::file::TimeStamp> ParseStampAs(std::string text, std::string format,
                                                   trace::file::StampMeaning meaning) {
  using Clock = trace::file::TimeStamp::Clock;
  using std::chrono::nanoseconds;
  if (format.empty()) return std::nullopt;
  if (format == "%s") return ParseCountSince1970(std::move(text));
  const auto has = [&](std::string_view letters) { return FindConversion(format, letters) != std::string::npos; };
  nanoseconds tick = std::chrono::hours(has("HI") ? 1 : 24);
  if (has("MRSTXcr")) tick = std::chrono::seconds(has("STXcr") ? 1 : 60);
  nanoseconds time(0);
  // The library has no %f, so the fraction is cut out of the text.
  if (const std::size_t fraction = FindConversion(format, "f"); fraction != std::string::npos) {
    const std::size_t begin = ReadFormatted(text, format.substr(0, fraction)).size;
    const std::string digits = text.substr(begin, text.find_first_not_of("0123456789", begin) - begin);
    if (digits.empty()) return std::nullopt;
    for (const char digit : digits) time += (tick /= 10) * (digit - '0');
    text.erase(begin, digits.size());
    format.erase(fraction, 2);
  }
  FormattedTime read = ReadFormatted(text, format);
  if (const std::size_t zone = FindConversion(format, "z"); !read.is_whole && zone != std::string::npos) {
    if (text.ends_with('Z')) text.replace(text.size() - 1, 1, "+00:00");
    read = ReadFormatted(text, format.insert(zone + 1, "E"));
  }
  const date::year_month_day& day = read.fields.ymd;
  if (!read.is_whole || (read.fields.has_tod && !read.fields.tod.in_conventional_range())) return std::nullopt;
  time += read.fields.tod.to_duration();
  trace::file::TimeStamp stamp{Clock::kTimeOfDay, time.count(), std::max<std::int64_t>(tick.count(), 1)};
  if (!day.year().ok() && !day.month().ok() && !day.day().ok())
    return read.fields.has_tod ? std::optional(stamp) : std::nullopt;
  // As the other stamps have it: 64 bits hold these years, and a stamp without one is in 1972.
  const date::year_month_day full = (day.year().ok() ? day.year() : date::year(1972)) / day.month() / day.day();
  if (!full.ok() || full.year() < date::year(1700) || full.year() > date::year(2250)) return std::nullopt;
  stamp.value += nanoseconds(date::sys_days(full).time_since_epoch()).count();
  stamp.clock = day.year().ok() ? Clock::kLocal : Clock::kYearless;
  stamp.has_leap_day = meaning.has_leap_day;
  if (read.offset != std::chrono::minutes::min()) return trace::file::InZone(stamp, read.offset.count());
  return read.zone_name.empty() ? stamp : trace::file::InNamedZone(stamp, read.zone_name, meaning);
}

}  // namespace kelpie::driver
