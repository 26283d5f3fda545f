#include "trace/file/log/time_stamp.h"

#include <algorithm>
#include <bit>
#include <cctype>
#include <charconv>
#include <chrono>
#include <cstring>
#include <initializer_list>
#include <tuple>
#include <utility>

#include "trace/file/log/field_use.h"
#include "trace/file/log/stamp_meanings.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace {

using StampClock = TimeStamp::Clock;

constexpr std::size_t kMinuteTextBytes = std::string_view("2026-03-01T10:00:").size();
// Seconds since 1970, from 2014 to 2039. A wider range would take more counters and identifiers for times.
constexpr std::int64_t kEpochSecondsMin = 1'400'000'000;
constexpr std::int64_t kEpochSecondsMax = 2'200'000'000;

constexpr int kLeapYear = 1972;  // of stamps without a year

// `wanted` if `allowed` has that bit, or else its first one.
std::size_t ChoiceAmong(std::uint8_t allowed, std::uint8_t wanted) {
  return (allowed >> wanted & 1U) != 0 ? wanted : static_cast<std::size_t>(std::countr_zero(allowed));
}

struct NamedZone {
  static constexpr std::int16_t kNone = INT16_MIN;
  std::string_view name;
  std::array<std::int16_t, StampMeaning::kChoiceCount> minutes;  // by StampMeaning::zone
};

constexpr NamedZone ZoneAt(std::string_view name, std::int16_t minutes) { return {name, {minutes, minutes, minutes}}; }

// A summer name such as PDT has only one of the meanings of its winter name, and so settles that.
const NamedZone* FindNamedZone(std::string_view name) {
  constexpr std::int16_t kNone = NamedZone::kNone;
  // clang-format off
  static constexpr std::array<NamedZone, 48> kZones = {{
      ZoneAt("ACDT", 630), ZoneAt("ACST", 570), {"ADT", {-180, kNone, kNone}}, ZoneAt("AEDT", 660), ZoneAt("AEST", 600),
      ZoneAt("AKDT", -480), ZoneAt("AKST", -540), {"AST", {-240, 180, kNone}}, ZoneAt("AWST", 480), ZoneAt("BST", 60),
      ZoneAt("CAT", 120), {"CDT", {-300, kNone, -240}}, ZoneAt("CEST", 120), ZoneAt("CET", 60),
      {"CST", {-360, 480, -300}}, ZoneAt("ChST", 600), ZoneAt("EAT", 180), ZoneAt("EDT", -240), ZoneAt("EEST", 180),
      ZoneAt("EET", 120), ZoneAt("EST", -300), ZoneAt("HDT", -540), ZoneAt("HKT", 480), ZoneAt("HST", -600),
      {"IDT", {kNone, kNone, 180}}, {"IST", {330, 60, 120}}, ZoneAt("JST", 540), ZoneAt("KST", 540),
      ZoneAt("MDT", -360), ZoneAt("MEST", 120), ZoneAt("MET", 60), ZoneAt("MSK", 180), ZoneAt("MST", -420),
      ZoneAt("NDT", -150), ZoneAt("NST", -210), ZoneAt("NZDT", 780), ZoneAt("NZST", 720), {"PDT", {-420, kNone, kNone}},
      ZoneAt("PKT", 300), {"PST", {-480, 480, kNone}}, ZoneAt("SAST", 120), ZoneAt("SST", -660), ZoneAt("WAT", 60),
      ZoneAt("WEST", 60), ZoneAt("WET", 0), ZoneAt("WIB", 420), ZoneAt("WIT", 540), ZoneAt("WITA", 480)}};
  // clang-format on
  static_assert(std::ranges::is_sorted(kZones, {}, &NamedZone::name));
  const auto* const zone = std::ranges::lower_bound(kZones, name, {}, &NamedZone::name);
  return zone != kZones.end() && zone->name == name ? zone : nullptr;
}

// Reads the date and time with which a text begins.
class StampParser {
 public:
  // `is_alone`: no other text follows the stamp, so some forms are safe that could be misread in a line.
  explicit StampParser(std::string_view text, StampMeaning meaning = {}, bool is_alone = false)
      : text_(text), meaning_(meaning), is_alone_(is_alone) {}

  std::optional<TimeStamp> Read() {
    for (const auto date : {&StampParser::YearFirst, &StampParser::DayFirst, &StampParser::MonthFirst,
                            &StampParser::LevelFirst, &StampParser::AmbiguousDate, &StampParser::NoDate}) {
      at_ = 0;
      year_ = month_ = day_ = 0;
      has_weekday_ = false;
      date_orders_ = 0;
      if (!(this->*date)() || !TimeOfDay()) continue;
      std::optional<TimeStamp> stamp = Finish();
      if (!stamp) break;
      stamp->tick_ns = tick_ns_;
      stamp->date_orders = date_orders_;
      return stamp;
    }
    return std::nullopt;
  }
  [[nodiscard]] std::size_t size() const { return at_; }

 private:
  [[gnu::always_inline]] bool Take(std::string_view characters) {
    const bool is_there = at_ < text_.size() && std::ranges::find(characters, text_[at_]) != characters.end();
    at_ += is_there ? 1 : 0;
    return is_there;
  }
  bool TakeWord(std::string_view word) {
    const bool is_there = text_.substr(at_).starts_with(word);
    at_ += is_there ? word.size() : 0;
    return is_there;
  }
  [[gnu::always_inline]] bool Number(std::size_t digits_min, std::size_t digits_max, int& number) {
    std::size_t size = 0;
    int value = 0;
    for (; size < digits_max && at_ + size < text_.size() && IsDigit(text_[at_ + size]); ++size)
      value = 10 * value + (text_[at_ + size] - '0');
    number = value;
    at_ += size;
    return size >= digits_min;
  }
  bool MonthName() {
    constexpr std::array<std::string_view, 12> kMonths = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                                          "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    month_ = static_cast<int>(std::ranges::find(kMonths, text_.substr(at_, 3)) - kMonths.begin()) + 1;
    return month_ <= 12 && TakeWord(text_.substr(at_, 3));
  }
  bool BeforeTime() {
    if (!Take("Tt _,;|:-\t")) return false;
    Take(" ");
    return true;
  }

  // 2026-03-01, 2026/03/01, 20260301
  bool YearFirst() {
    if (!Number(4, 4, year_)) return false;
    const bool is_parted = Take("-/.");
    const std::size_t digits_min = is_parted ? 1 : 2;
    return Number(digits_min, 2, month_) && (!is_parted || Take("-/.")) && Number(digits_min, 2, day_) && BeforeTime();
  }
  // 01/Mar/2026, 01 Mar 2026, 01.03.2026
  bool DayFirst() {
    return Number(1, 2, day_) && (Take(".") ? Number(1, 2, month_) : Take("/- ") && MonthName()) && Take("./- ") &&
           Number(4, 4, year_) && BeforeTime();
  }
  // `Mar  1`, `Sun Mar 01`, `Sun 01 Mar`, `Sun, 01 Mar 2026`, `Mar 1, 2026 @`
  bool MonthFirst() {
    if (!MonthName()) {
      at_ = std::min<std::size_t>(3, text_.size());
      const bool has_comma = Take(",");
      if (!Take(" ")) return false;
      has_weekday_ = true;
      if (Number(1, 2, day_))
        return Take(" ") && MonthName() && Take(" ") && (!has_comma || (Number(4, 4, year_) && Take(" ")));
      if (!MonthName()) return false;
    }
    if (!Take(" ")) return false;
    Take(" ");
    return Number(1, 2, day_) && (!TakeWord(", ") || Number(4, 4, year_)) && (TakeWord(" @ ") || Take(" "));
  }
  // I0301, as glog writes it
  bool LevelFirst() {
    if (!Take("IWEFDV")) return false;
    const bool has_year = text_.size() > 5 && IsDigit(text_[5]);
    return (!has_year || Number(4, 4, year_)) && Number(2, 2, month_) && Number(2, 2, day_) && Take(" ");
  }
  // 03/01/2026, 1-3-26, 26/03/01, 03-01
  bool AmbiguousDate() {
    constexpr int kLastYearOfCentury = 68;  // as strptime has it
    int first = 0;
    int second = 0;
    int third = 0;
    if (!Number(1, 2, first) || !Take("/-") || !Number(1, 2, second)) return false;
    const std::size_t size = at_;
    if (Take("/-") && !Number(2, 4, third)) return false;
    const std::size_t year_digits = at_ == size ? 0 : at_ - size - 1;
    const bool is_padded = size == std::string_view("03/01").size();
    if (year_digits == 3 || (year_digits == 0 && !is_padded) || !BeforeTime()) return false;
    const auto full = [](int year) { return year + (year <= kLastYearOfCentury ? 2000 : 1900); };
    const int year = year_digits == 2 ? full(third) : third;
    const std::array<std::array<int, 3>, StampMeaning::kChoiceCount> dates = {
        {{year, first, second},
         {year, second, first},
         {full(first), year_digits == 2 && is_padded ? second : 0, third}}};
    for (std::size_t i = 0; i < dates.size(); ++i) {
      const auto [y, m, d] = dates[i];
      if (m != 0 && (std::chrono::year(y == 0 ? kLeapYear : y) / m / d).ok()) date_orders_ |= 1U << i;
    }
    if (date_orders_ == 0) return false;
    std::tie(year_, month_, day_) = std::tuple_cat(dates[ChoiceAmong(date_orders_, meaning_.date_order)]);
    return true;
  }
  bool NoDate() { return at_ < text_.size(); }

  bool TimeOfDay() {
    int hour = 0;
    int minute = 0;
    int second = 0;
    if (!Number(1, 2, hour) || !Take(":") || !Number(2, 2, minute)) return false;
    const bool has_seconds = Take(":");
    if (has_seconds ? !Number(2, 2, second) : !is_alone_ || year_ == 0) return false;
    tick_ns_ = kNsPerMinute;
    time_ns_ = minute * kNsPerMinute + second * kNsPerSecond + (has_seconds ? Fraction() : 0);
    TakeHalfOfDay(hour);
    time_ns_ += hour * kNsPerHour;
    return hour <= 24 && minute < 60 && second <= 60;
  }

  // Java and browsers write a no-break space, which may be narrow, around AM and PM.
  bool TakeBlank() { return Take(" ") || TakeWord("\xE2\x80\xAF") || TakeWord("\xC2\xA0"); }

  // PM, pm, p.m., p. m.
  void TakeHalfOfDay(int& hour) {
    const std::size_t begin = at_;
    while (TakeBlank()) {
    }
    const bool is_pm = Take("Pp");
    const bool has_letter = is_pm || Take("Aa");
    const bool has_dots = has_letter && Take(".");
    if (has_dots) TakeBlank();
    const bool has_letters = has_letter && Take("Mm");
    if (has_dots) Take(".");
    const bool is_half =
        has_letters && (is_pm || hour <= 12) &&
        (at_ == text_.size() || (std::isalnum(static_cast<unsigned char>(text_[at_])) == 0 && text_[at_] != '='));
    if (is_half) hour = hour % 12 + (is_pm ? 12 : 0);
    at_ = is_half ? at_ : begin;
  }

  // After a comma or a colon, digits may also be the next cell of a table.
  std::int64_t Fraction() {
    const std::size_t begin = at_;
    tick_ns_ = kNsPerSecond;
    const bool is_comma = Take(",:");
    if (!is_comma && !Take(".")) return 0;
    std::int64_t fraction = 0;
    std::int64_t unit = kNsPerSecond;
    for (; at_ < text_.size() && IsDigit(text_[at_]); ++at_) {
      unit /= 10;
      fraction += unit * (text_[at_] - '0');
    }
    if (is_alone_ || (at_ > begin + 1 && (!is_comma || (at_ == begin + 4 && !text_.substr(at_).starts_with(','))))) {
      tick_ns_ = std::max<std::int64_t>(unit, 1);
      return fraction;
    }
    at_ = begin;
    return 0;
  }

  std::optional<std::int64_t> Zone() {
    if (Take("Z")) return 0;
    const bool is_from_utc = TakeWord(" UTC") || TakeWord(" GMT");
    const std::size_t begin = at_;
    const bool is_apart = !is_from_utc && Take(" ");
    if (is_alone_ && Take("Zz")) return 0;
    const bool is_west = Take("-");
    int hours = 0;
    int minutes = 0;
    if ((is_west || Take("+")) && Number(is_from_utc ? 1 : 2, 2, hours) && hours <= (is_alone_ ? 23 : 14)) {
      const std::size_t hours_end = at_;
      Take(":");
      const bool has_minutes = Number(2, 2, minutes);
      if (is_alone_ ? (has_minutes && minutes < 60) || at_ == hours_end : has_minutes || !is_apart)
        return (is_west ? -1 : 1) * (hours * kNsPerHour + minutes * kNsPerMinute);
    }
    at_ = begin;
    return is_from_utc ? std::optional<std::int64_t>(0) : std::nullopt;
  }

  // The word before such a tag as ` sshd[7]:` names a host, which may be called WEST.
  [[nodiscard]] bool IsSyslogTag(std::size_t at) const {
    const std::string_view tag = text_.substr(at, text_.find(' ', at + 1) - at);
    return tag.starts_with(' ') && (tag.ends_with("]:") || (tag.ends_with(':') && tag[1] >= 'a' && tag[1] <= 'z'));
  }

  bool TakeZoneName() {
    constexpr std::size_t kLettersMax = 4;
    if (text_.size() < at_ + kLettersMax || text_[at_] != ' ' || text_[at_ + 1] < 'A' || text_[at_ + 1] > 'Z')
      return false;
    const std::string_view word = text_.substr(at_ + 1, kLettersMax + 1);
    const std::string_view name = word.substr(0, word.find_first_of(" \t],:;|\"["));
    if (FindNamedZone(name) == nullptr || (year_ == 0 && !has_weekday_ && IsSyslogTag(at_ + 1 + name.size())))
      return false;
    zone_name_ = name;
    at_ += 1 + name.size();
    return true;
  }

  // ctime writes the year behind the time, and `date` writes a zone between them. Returns that zone.
  std::optional<std::int64_t> LateYear(int year_min, int year_max) {
    const std::size_t begin = at_;
    const std::optional<std::int64_t> zone = Zone();
    if (!zone) TakeZoneName();
    if (Take(" ") && Number(4, 5, year_) && year_ >= year_min && year_ <= year_max &&
        (at_ == text_.size() || std::isalpha(static_cast<unsigned char>(text_[at_])) == 0))
      return zone;
    at_ = begin;
    year_ = 0;
    zone_name_ = {};
    return std::nullopt;
  }

  std::optional<TimeStamp> Finish() {
    const auto [year_min, year_max] = is_alone_ ? std::pair(1700, 2250) : std::pair(1970, 2200);  // 64 bits hold both
    if (month_ == 0) return TimeStamp{StampClock::kTimeOfDay, time_ns_};
    std::optional<std::int64_t> zone;
    if (year_ == 0 && (has_weekday_ || is_alone_)) zone = LateYear(year_min, year_max);
    const std::chrono::year_month_day date = std::chrono::year(year_ == 0 ? kLeapYear : year_) / month_ / day_;
    if (!date.ok() || (year_ != 0 && (year_ < year_min || year_ > year_max))) return std::nullopt;
    const std::int64_t ns = std::chrono::sys_days(date).time_since_epoch().count() * kNsPerDay + time_ns_;
    const TimeStamp local{.clock = year_ == 0 ? StampClock::kYearless : StampClock::kLocal,
                          .value = ns,
                          .has_leap_day = year_ == 0 && meaning_.has_leap_day};
    if (!zone) zone = Zone();
    // An offset that a mapping has appended says what the name means.
    if (!zone && TakeZoneName() && is_alone_) zone = Zone();
    if (!zone && !zone_name_.empty()) return InNamedZone(local, zone_name_, meaning_);
    return zone ? InZone(local, *zone / kNsPerMinute) : local;
  }

  std::string_view text_;
  StampMeaning meaning_;
  bool is_alone_;
  std::uint8_t date_orders_ = 0;
  std::string_view zone_name_;
  std::size_t at_ = 0;
  bool has_weekday_ = false;
  int year_ = 0;
  int month_ = 0;
  int day_ = 0;
  std::int64_t time_ns_ = 0;
  std::int64_t tick_ns_ = 1;
};

// The whole part and the billionths of a number without a sign, and its size.
struct StampNumber {
  std::int64_t whole = 0;
  std::int64_t billionths = 0;
  std::size_t size = 0;
};

std::optional<StampNumber> ReadPlainNumber(std::string_view text) {
  StampNumber number;
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), number.whole);
  if (error != std::errc() || number.whole < 0) return std::nullopt;
  number.size = static_cast<std::size_t>(stop - text.data());
  if (!text.substr(number.size).starts_with('.')) return number;
  std::int64_t unit = kNsPerSecond;
  for (++number.size; number.size < text.size() && IsDigit(text[number.size]); ++number.size) {
    unit /= 10;
    number.billionths += unit * (text[number.size] - '0');
  }
  return number;
}

// As Go and awk print a time in seconds: 1.712630001e+09. The digits move as text, since a double would round them.
[[gnu::cold]] std::optional<StampNumber> ReadWithExponent(std::string_view text, const StampNumber& mantissa) {
  constexpr std::size_t kExponentMax = 18;
  const std::size_t begin = mantissa.size + (text.substr(mantissa.size + 1).starts_with('+') ? 2 : 1);
  std::size_t exponent = 0;
  const auto [stop, error] = std::from_chars(text.data() + begin, text.data() + text.size(), exponent);
  if (error != std::errc() || exponent > kExponentMax) return mantissa;
  std::string digits(text.substr(0, mantissa.size));
  const std::size_t point = std::min(digits.find('.'), digits.size());
  digits.erase(point, 1).resize(std::max(digits.size(), point + exponent), '0');
  std::optional<StampNumber> number = ReadPlainNumber(digits.insert(point + exponent, "."));
  if (number) number->size = static_cast<std::size_t>(stop - text.data());
  return number;
}

std::optional<StampNumber> ReadStampNumber(std::string_view text) {
  const std::optional<StampNumber> number = ReadPlainNumber(text);
  const bool has_exponent = number && number->size < text.size() && ToLower(text[number->size]) == 'e';
  return has_exponent ? ReadWithExponent(text, *number) : number;
}

// The unit in which a number is a plausible count since 1970; 0 if there is none.
std::int64_t EpochUnitOf(std::int64_t number) {
  for (std::int64_t unit = kNsPerSecond; unit > 0; unit /= 1000, number /= 1000) {
    if (number >= kEpochSecondsMin && number < kEpochSecondsMax) return unit;
  }
  return 0;
}

// Smaller is preferred. Nothing: the name does not say that the field is the time of its line.
std::optional<std::size_t> RankOfStampName(std::string_view name) {
  constexpr std::array<std::string_view, 22> kNames = {"timeunixnano",
                                                       "observedtimeunixnano",
                                                       "endtimeunixnano",
                                                       "__realtime_timestamp",
                                                       "@timestamp",
                                                       "timestamp",
                                                       "time",
                                                       "ts",
                                                       "@t",
                                                       "_time",
                                                       "asctime",
                                                       "datetime",
                                                       "date_time",
                                                       "timemillis",
                                                       "time_local",
                                                       "timecreated",
                                                       "logged_at",
                                                       "log_time",
                                                       "t",
                                                       "date",
                                                       "at",
                                                       "when"};
  for (std::size_t i = 0; i < kNames.size(); ++i) {
    if (name.size() == kNames[i].size() && EqualsIgnoringCase(name, kNames[i])) return i;
  }
  return std::nullopt;
}

bool MayBeDate(const Value& value) {
  return value.text().size() > kMinuteTextBytes && value.text()[kMinuteTextBytes - 1] == ':';
}

bool MayBeEpoch(const Value& value) { return value.kind() == ValueKind::kInt && value.as_int() >= kEpochSecondsMin; }

// The field of a table's row that has the stamp with which the row begins.
std::optional<std::size_t> FindFirstCell(const Event& event, std::string_view stamp) {
  if (event.claims.size() != 1 || (event.log && event.log->is_text)) return std::nullopt;
  const std::vector<Value::Field>& fields = event.claims[0].args.named;
  for (std::size_t i = 0; i < fields.size(); ++i) {
    if (fields[i].second.text() == stamp) return i;
  }
  return std::nullopt;
}

// A cell that begins with `stamp` may have more of it, such as the offset +02, which a line does not show safely.
std::optional<TimeStamp> ParseWholeCell(const Event& event, std::string_view stamp, StampMeaning meaning) {
  if (event.claims.size() != 1 || (event.log && event.log->is_text)) return std::nullopt;
  for (const auto& [name, value] : event.claims[0].args.named) {
    if (value.text().starts_with(stamp)) return ParseStamp(value.text(), meaning);
  }
  return std::nullopt;
}

// A field of another name may be the time of its line too, if the name says no more than that.
bool MayNameTimeOfLine(std::string_view name) {
  std::string plain;
  for (const char c : name) {
    if (IsLetter(c)) plain += ToLower(c);
  }
  std::string_view rest = plain;
  const auto take_one_of = [&rest](std::initializer_list<std::string_view> words) {
    const auto* const word = std::ranges::find_if(words, [&](std::string_view one) { return rest.starts_with(one); });
    if (word != words.end()) rest.remove_prefix(word->size());
    return word != words.end();
  };
  const bool has_subject =
      take_one_of({"event", "log", "recorded", "record", "created", "occurred", "emitted", "wall"});
  take_one_of({"ged"});
  const bool has_time = take_one_of({"timestamp", "time", "datetime", "ts", "epoch", "unix"});
  const bool has_preposition = has_subject && take_one_of({"at", "on", "date"});
  while (take_one_of({"timestamp", "time", "epoch", "unix", "utc", "iso", "millis", "micros", "nanos", "seconds", "ms",
                      "us", "ns", "s"})) {
  }
  return rest.empty() && (has_time || has_preposition || plain == "created");
}

// A level, a word in brackets, or what syslog, Redis and Docker Compose put before the time.
bool MayPrecedeStamp(std::string_view word, std::string_view rest) {
  return word.find('=') == std::string_view::npos &&
         (std::ranges::none_of(word, IsLower) || word.ends_with(']') ||
          rest.substr(std::min(rest.find_first_not_of(' '), rest.size())).starts_with('|'));
}

// grep begins each line with the name of its file and perhaps its number, and no blank: app.log:12:2026-03-01 ...
std::size_t SkipGrepPrefix(std::string_view line) {
  if (IsDigit(line[0])) return 0;
  const std::size_t end = line.find_first_of(": \t=[{\"");
  const bool is_file = end != std::string_view::npos && line[end] == ':' &&
                       line.substr(0, end).find_first_of("./") != std::string_view::npos;
  if (!is_file) return 0;
  const std::size_t number_end = std::min(line.find_first_not_of("0123456789", end + 1), line.size());
  const bool is_numbered =
      line.substr(number_end).starts_with(':') && StampParser(line.substr(number_end + 1)).Read().has_value();
  return (is_numbered ? number_end : end) + 1;
}

// Such as 16MAR2026 or 10.30, but no process id and no address.
bool MayBeUnreadDate(std::string_view word) {
  const auto digit_count = static_cast<std::size_t>(std::ranges::count_if(word, IsDigit));
  return digit_count >= 4 && digit_count < word.size() && IsDigit(word.front()) && IsDigit(word.back()) &&
         word.find_first_of(":,") == std::string_view::npos && std::ranges::count(word, '.') < 3;
}

// Whether the words before a stamp may be what it lacks: `21. 5. 2011` before a time of day, or `2011` before a month.
bool MayCompleteStamp(std::string_view words, const TimeStamp& stamp) {
  words.remove_prefix(words.find_last_of(",;|:[]<>") + 1);
  int weight = 0;  // a year counts twice, because the month beside it may be a name
  for (std::size_t at = 0, end = 0; at < words.size(); at = end + 1) {
    end = std::min(words.find_first_not_of("0123456789", at), words.size());
    const bool is_year = end - at == 4 && words.substr(at, 4) >= "1970" && words.substr(at, 4) < "2070";
    if (end - at > 2 && !is_year) return false;
    if (stamp.clock == StampClock::kYearless) return is_year && end + 1 == words.size();
    weight += is_year ? 2 : end > at ? 1 : 0;
  }
  return weight >= 3 && std::ranges::count(words, '.') < 3;
}

// A stamp that begins inside a cell of its row is only the end of that cell's stamp. Returns the cell if it is read.
std::optional<std::size_t> ExtendToCell(const Event& row, std::string_view text, StampMeaning meaning,
                                        LeadingStamp& found) {
  for (std::size_t i = 0; row.claims.size() == 1 && i < row.claims[0].args.named.size(); ++i) {
    const std::string& cell = row.claims[0].args.named[i].second.text();
    const std::size_t begin = text.rfind(cell, found.begin);
    if (begin >= found.begin || begin + cell.size() < found.end) continue;
    const std::optional<TimeStamp> whole = ParseStamp(cell, meaning);
    found.stamp = whole.value_or(found.stamp);
    if (whole) return i;
    if (begin + cell.size() == found.end && cell != text) found.stamp.guess = TimeStamp::Guess::kUnreadDate;
  }
  return std::nullopt;
}

std::optional<LeadingStamp> ParseLeadingStamp(std::string_view line, StampMeaning meaning) {
  constexpr int kWordsMax = 4;
  if (line.find(':') == std::string_view::npos) return std::nullopt;
  std::size_t at = line.starts_with('<') ? line.find('>') + 1 : SkipGrepPrefix(line);
  std::string_view word;
  for (int i = 0; i < kWordsMax; ++i) {
    at = line.find_first_not_of(" \t[(\"", at);
    if (at == std::string_view::npos) break;
    StampParser parser(line.substr(at), meaning);
    if (std::optional<TimeStamp> stamp = parser.Read()) {
      if ((stamp->clock == StampClock::kTimeOfDay && MayBeUnreadDate(word)) ||
          (i > 0 && stamp->is_cyclic() && MayCompleteStamp(line.substr(0, at), *stamp)))
        stamp->guess = TimeStamp::Guess::kUnreadDate;
      return LeadingStamp{*stamp, at, at + parser.size()};
    }
    word = line.substr(at, line.find_first_of(" \t[", at) - at);
    at += word.size();
    if (!MayPrecedeStamp(word, line.substr(at))) break;
  }
  return std::nullopt;
}

// Several stages of the reader ask about the same line in turn, so each thread keeps its last answer.
std::optional<LeadingStamp> FindLeadingStampAs(std::string_view line, StampMeaning meaning) {
  struct Answer {
    std::array<char, 128> head = {};  // a stamp is sought in these bytes only
    std::size_t size = 0;
    StampMeaning meaning;
    std::optional<LeadingStamp> stamp;
  };
  thread_local Answer last;
  line = line.substr(0, last.head.size());
  if (meaning != last.meaning || line != std::string_view(last.head.data(), last.size)) {
    last.stamp = ParseLeadingStamp(line, meaning);
    last.size = line.copy(last.head.data(), line.size());
    last.meaning = meaning;
  }
  return last.stamp;
}

std::int64_t TimeInCycle(std::int64_t difference, std::int64_t period) {
  if (difference < -period / 2) return difference + period;
  // A long pause is more usual than a step back.
  return difference > period - period / 24 ? difference - period : difference;
}

}  // namespace

bool SpansLeapDay(std::int64_t from, const TimeStamp& to) {
  constexpr std::int64_t kYearNs = 366 * kNsPerDay;
  constexpr std::int64_t kLeapDayNs =
      std::chrono::sys_days(std::chrono::year(kLeapYear) / 2 / 29).time_since_epoch().count() * kNsPerDay;
  if (to.clock != StampClock::kYearless) return false;
  const std::int64_t step_ns = TimeInCycle(to.value - from, kYearNs);
  const std::int64_t begin_ns = std::min(from, from + step_ns) + to.local_value() - to.value;
  const std::int64_t next_leap_day_ns = begin_ns < kLeapDayNs ? kLeapDayNs : kLeapDayNs + kYearNs;
  return begin_ns + std::abs(step_ns) >= next_leap_day_ns + kNsPerDay;
}

std::int64_t TimeBetween(std::int64_t from, const TimeStamp& to) {
  std::int64_t difference = 0;
  if (__builtin_sub_overflow(to.value, from, &difference)) return to.value < from ? -INT64_MAX : INT64_MAX;
  if (!to.is_cyclic()) return difference;
  difference = TimeInCycle(difference, to.clock == StampClock::kTimeOfDay ? kNsPerDay : 366 * kNsPerDay);
  if (to.has_leap_day || !SpansLeapDay(from, to)) return difference;
  return difference + (difference < 0 ? kNsPerDay : -kNsPerDay);
}

bool MayEndSummerTime(std::int64_t from, const TimeStamp& to) {
  constexpr std::int64_t kLatestHour = 3;
  const bool is_repeated_hour = from / kNsPerHour == to.value / kNsPerHour && from - to.value > kNsPerHour / 2 &&
                                from % kNsPerDay / kNsPerHour <= kLatestHour && from % kNsPerDay >= kNsPerHour;
  if (!is_repeated_hour || to.zone_minutes || (to.clock != StampClock::kLocal && to.clock != StampClock::kYearless))
    return false;
  const std::chrono::sys_days day{std::chrono::days(from / kNsPerDay)};
  const std::chrono::month month = std::chrono::year_month_day(day).month();
  return (month == std::chrono::October || month == std::chrono::November || month == std::chrono::April) &&
         (to.clock == StampClock::kYearless || std::chrono::weekday(day) == std::chrono::Sunday);
}

TimeStamp InZone(TimeStamp local, std::int64_t minutes) {
  if (local.has_year()) local.clock = StampClock::kUtc;
  local.zone_minutes = static_cast<std::int16_t>(minutes);
  local.value -= minutes * kNsPerMinute;
  return local;
}

std::optional<TimeStamp> InNamedZone(TimeStamp local, std::string_view name, StampMeaning meaning) {
  const NamedZone* const zone = FindNamedZone(name == "UTC" || name == "GMT" || name == "Z" ? "WET" : name);
  if (zone == nullptr) return std::nullopt;
  for (std::size_t i = 0; zone->minutes[0] != zone->minutes[2] && i < zone->minutes.size(); ++i)
    local.zones |= static_cast<std::uint8_t>(zone->minutes[i] == NamedZone::kNone ? 0U : 1U << i);
  local.named_zone_minutes = zone->minutes[local.zones == 0 ? 0 : ChoiceAmong(local.zones, meaning.zone)];
  return InZone(local, local.named_zone_minutes);
}

bool MayNameStamp(std::string_view name) { return RankOfStampName(name) || MayNameTimeOfLine(name); }

std::optional<TimeStamp> ParseStamp(std::string_view text) { return ParseStamp(text, {}); }

std::optional<TimeStamp> ParseStamp(std::string_view text, StampMeaning meaning) {
  if (text.ends_with(' ')) text.remove_suffix(1);
  if (text.starts_with('[') && text.ends_with(']')) text = text.substr(1, text.size() - 2);
  StampParser parser(text, meaning, true);
  const std::optional<TimeStamp> stamp = parser.Read();
  return parser.size() == text.size() ? stamp : std::nullopt;
}

std::optional<LeadingStamp> FindLeadingStamp(std::string_view line) { return FindLeadingStampAs(line, {}); }

std::optional<TimeStamp> StampFinder::Find(const Event& event, std::string_view text) {
  std::optional<LeadingStamp> leading = text.empty() ? std::nullopt : FindLeadingStampAs(text, meaning_);
  source_.reset();
  if (leading && leading->stamp.has_year()) {
    const std::string_view written = text.substr(leading->begin, leading->end - leading->begin);
    source_ = FindFirstCell(event, written);
    return source_ ? leading->stamp : ParseWholeCell(event, written, meaning_).value_or(leading->stamp);
  }
  std::optional<TimeStamp> stamp;
  if (event.claims.size() == 1) {
    const Fields& fields = event.claims[0].args.named;
    if (index_ < fields.size() && fields[index_].first == name_) stamp = OfField(fields[index_], fields);
    if (stamp) source_ = index_;
    if (!stamp) stamp = Search(fields);
  }
  // A pair in the text may be any time. A collector's stamp has the date that the text lacks.
  const bool is_text = event.log && event.log->is_text;
  if (leading && (is_text || !stamp || !stamp->has_year())) {
    source_ = is_text || leading->begin == 0 ? std::nullopt : ExtendToCell(event, text, meaning_, *leading);
    return leading->stamp;
  }
  if (stamp || !is_text) return stamp;
  const std::optional<StampNumber> number = ReadStampNumber(text.substr(text.starts_with('[') ? 1 : 0));
  if (!number || EpochUnitOf(number->whole) == 0) return std::nullopt;
  return OfNumber("", number->whole, number->billionths);
}

void StampFinder::ChooseMeaning(const std::string& file, const Event& event, std::string_view text,
                                std::optional<TimeStamp>& stamp) {
  if (!options_.stamp_meanings) return;
  stamp = options_.stamp_meanings->Choose(file, *stamp, meaning_, [&] {
    minute_ = {};
    return Find(event, text);
  });
}

std::optional<TimeStamp> StampFinder::Search(const Fields& fields) {
  std::optional<TimeStamp> best;
  std::size_t best_rank = SIZE_MAX;
  for (std::size_t i = 0; i < fields.size(); ++i) {
    // Whatever its name, a date in the first field is that of the line, unless the mapping takes it for data.
    const bool is_first_date =
        i == 0 && MayBeDate(fields[i].second) && fields[i].first != "text" && !NamesField(options_, fields[i].first);
    const std::size_t rank = RankOfStampName(fields[i].first).value_or(is_first_date ? SIZE_MAX - 1 : SIZE_MAX);
    const std::optional<TimeStamp> stamp = rank < best_rank ? OfField(fields[i], fields) : std::nullopt;
    if (!stamp) continue;
    best = stamp;
    best_rank = rank;
    name_ = fields[i].first;
    source_ = index_ = i;
  }
  for (std::size_t i = 0; name_.empty() && !best && i < fields.size(); ++i) {
    const auto& [name, value] = fields[i];
    if ((MayBeDate(value) || MayBeEpoch(value)) && MayNameTimeOfLine(name) && !MayReadField(options_, name))
      best = OfField(fields[i], fields);
    if (best) source_ = i;
  }
  return best;
}

std::optional<std::pair<std::string, std::string>> StampFinder::FindRival(const Event& event) const {
  if (!source_) return std::nullopt;
  const Fields& fields = event.claims[0].args.named;
  const auto& [own_name, own_value] = fields[*source_];
  // What was created at a time may be the case of the line.
  const bool is_usual = RankOfStampName(own_name).value_or(SIZE_MAX) < RankOfStampName("t") ||
                        (own_name.find("reated") == std::string::npos && MayNameTimeOfLine(own_name));
  if (is_usual) return std::nullopt;
  for (const auto& [name, value] : fields) {
    const bool is_stamp =
        MayBeDate(value) ? ParseStamp(value.text()).has_value() : MayBeEpoch(value) && MayNameTimeOfLine(name);
    if (is_stamp && value != own_value && !MayReadField(options_, name)) return std::pair(own_name, name);
  }
  return std::nullopt;
}

std::optional<TimeStamp> StampFinder::OfField(const Value::Field& field, const Fields& fields) {
  const Value& value = field.second;
  if (value.kind() == ValueKind::kString) {
    const std::optional<TimeStamp> stamp = InSameMinute(value.text());
    return stamp ? stamp : OfText(field, fields);
  }
  if (value.kind() == ValueKind::kInt) return OfNumber(field.first, value.as_int(), 0);
  const bool is_wrapped = value.fields().size() == 1 && value.fields()[0].first == "$date";
  return is_wrapped ? OfField(value.fields()[0], fields) : std::nullopt;
}

std::optional<TimeStamp> StampFinder::OfText(const Value::Field& field, const Fields& fields) {
  const std::string& text = field.second.text();
  if (const std::optional<StampNumber> number = ReadStampNumber(text); number && number->size == text.size())
    return OfNumber(field.first, number->whole, number->billionths);
  StampParser parser(text, meaning_);
  std::optional<TimeStamp> stamp = parser.Read();
  if (!stamp || (parser.size() < text.size() && stamp->clock != StampClock::kTimeOfDay)) {
    if (const std::optional<TimeStamp> whole = ParseStamp(text, meaning_); whole || !stamp) return whole;
  }
  if (stamp->has_year()) RememberMinute(text, *stamp);
  for (std::size_t i = 0; stamp->clock == StampClock::kTimeOfDay && i < fields.size(); ++i) {
    constexpr std::array<std::string_view, 6> kDateNames = {"date", "Date", "DATE", "day", "Day", "DAY"};
    if (std::ranges::count(kDateNames, fields[i].first) == 0) continue;
    const std::string both = fields[i].second.text() + " " + text;
    if (const std::optional<TimeStamp> dated = StampParser(both, meaning_).Read())
      return ParseStamp(both, meaning_).value_or(*dated);
    if (MayBeUnreadDate(fields[i].second.text())) stamp->guess = TimeStamp::Guess::kUnreadDate;
  }
  return stamp;
}

std::optional<TimeStamp> StampFinder::OfNumber(std::string_view name, std::int64_t whole, std::int64_t billionths) {
  if (whole <= 0 && name.ends_with("UnixNano")) return std::nullopt;
  if (name.ends_with("UnixNano"))
    return TimeStamp{name.starts_with("end") ? StampClock::kSpanEnd : StampClock::kUtc, whole};
  constexpr std::int64_t kMillion = 1'000'000;
  if (!unit_ns_ && whole > 0) unit_ns_ = name == "__REALTIME_TIMESTAMP" ? 1000 : EpochUnitOf(whole);
  if (const std::int64_t unit = unit_ns_.value_or(0); unit != 0) {
    const std::int64_t seconds = whole / (kNsPerSecond / unit);
    // A counter that began in the range of dates soon leaves it.
    if (seconds >= kEpochSecondsMax) unit_ns_ = 0;
    if (seconds >= kEpochSecondsMax || whole <= 0 || (seconds < kEpochSecondsMin && unit != 1000)) return std::nullopt;
    return TimeStamp{StampClock::kUtc, whole * unit + billionths / (kNsPerSecond / unit), billionths == 0 ? unit : 1};
  }
  // A small `time` may be a duration, and a time stamp that the mapping reads may be one of the protocol.
  if (name != "ts" && !name.ends_with("imestamp")) return std::nullopt;
  if (!is_number_time_) is_number_time_ = !MayReadField(options_, std::string(name));
  if (!*is_number_time_ || whole < 0 || whole >= INT64_MAX / kMillion) return std::nullopt;
  return TimeStamp{StampClock::kNumber, whole * kMillion + billionths / 1000};
}

std::optional<TimeStamp> StampFinder::InSameMinute(std::string_view text) const {
  const std::string& known = minute_.text;
  if (text.size() != known.size() || known.empty() || std::memcmp(text.data(), known.data(), kMinuteTextBytes) != 0)
    return std::nullopt;
  for (std::size_t at = minute_.fraction_end; at < text.size(); ++at) {
    if (text[at] != known[at]) return std::nullopt;
  }
  std::int64_t digits = 0;
  for (std::size_t at = kMinuteTextBytes; at < minute_.fraction_end; ++at) {
    if (IsDigit(text[at])) {
      digits = 10 * digits + (text[at] - '0');
    } else if (text[at] != known[at]) {
      return std::nullopt;
    }
  }
  TimeStamp stamp = minute_.begin;
  stamp.value += digits * minute_.unit_ns;
  stamp.tick_ns = minute_.unit_ns;
  return stamp;
}

void StampFinder::RememberMinute(std::string_view text, TimeStamp stamp) {
  constexpr std::size_t kPoint = kMinuteTextBytes + 2;
  constexpr std::size_t kDecimalsMax = 9;
  if (text.size() < kPoint || text[4] != '-' || text[kMinuteTextBytes - 4] != ':' || text[kMinuteTextBytes - 1] != ':')
    return;
  const std::size_t end = text.substr(kPoint).starts_with('.')
                              ? std::min(text.find_first_not_of("0123456789", kPoint + 1), text.size())
                              : kPoint;
  if (end > kPoint + 1 + kDecimalsMax || text.substr(kPoint).starts_with(',')) return;
  stamp.value -= stamp.value % kNsPerMinute;
  minute_ = {std::string(text), end, kNsPerSecond, stamp};
  for (std::size_t at = kPoint + 1; at < end; ++at) minute_.unit_ns /= 10;
}

std::optional<std::int64_t> StampScale::Read(const Event& event, std::string_view text) {
  return Advance(stamps_.Find(event, text));
}

std::optional<std::int64_t> StampScale::ReadIn(const std::string& file, const Event& event, std::string_view text,
                                               const TimeStamp* stated) {
  std::optional<TimeStamp> stamp = stamps_.FindIn(file, event, text);
  if (stated != nullptr && stated->is_cyclic() && (!stamp || stamp->clock >= stated->clock)) stamp = *stated;
  // The stamp that was found may be that of another field. Checkpoints hold a local one without the declared zone.
  if (stated != nullptr && stated->has_year() && stamp) {
    if (stamp->is_cyclic() || stamp->clock == stated->clock) stamp = *stated;
    if (stamp->clock == StampClock::kLocal) stamp->value = stated->local_value();
  }
  return Advance(stamp);
}

std::optional<std::int64_t> StampScale::Advance(const std::optional<TimeStamp>& stamp) {
  if (!stamp || !stamp->has_unit() || (last_ && last_->clock != stamp->clock)) return std::nullopt;
  std::int64_t time_ns = stamp->value;
  std::int64_t step_ns = last_ ? TimeBetween(last_->value, *stamp) : 0;
  if (step_ns < 0 && MayEndSummerTime(last_->value, *stamp)) step_ns += kNsPerHour;
  if (last_ && __builtin_add_overflow(last_ns_, step_ns, &time_ns)) return std::nullopt;
  last_ = stamp;
  return last_ns_ = time_ns;
}

}  // namespace kelpie::trace::file
