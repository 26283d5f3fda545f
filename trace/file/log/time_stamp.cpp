#include "trace/file/log/time_stamp.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <chrono>
#include <cstring>
#include <initializer_list>
#include <utility>

#include "trace/file/log/field_use.h"

namespace kelpie::trace::file {

namespace {

using StampClock = TimeStamp::Clock;

constexpr std::int64_t kNsPerSecond = 1'000'000'000;
constexpr std::int64_t kNsPerMinute = 60 * kNsPerSecond;
constexpr std::int64_t kNsPerHour = 60 * kNsPerMinute;
constexpr std::int64_t kNsPerDay = 24 * kNsPerHour;
constexpr std::size_t kMinuteTextBytes = std::string_view("2026-03-01T10:00:").size();
// Seconds since 1970, from 2014 to 2039. A wider range would take more counters and identifiers for times.
constexpr std::int64_t kEpochSecondsMin = 1'400'000'000;
constexpr std::int64_t kEpochSecondsMax = 2'200'000'000;

bool IsStampDigit(char c) { return c >= '0' && c <= '9'; }

// Reads the date and time with which a text begins.
class StampParser {
 public:
  // `is_alone`: no other text follows the stamp, so some forms are safe that could be misread in a line.
  explicit StampParser(std::string_view text, bool is_alone = false) : text_(text), is_alone_(is_alone) {}

  std::optional<TimeStamp> Read() {
    for (const auto date : {&StampParser::YearFirst, &StampParser::DayFirst, &StampParser::MonthFirst,
                            &StampParser::LevelFirst, &StampParser::AmbiguousDate, &StampParser::NoDate}) {
      at_ = 0;
      year_ = month_ = day_ = 0;
      has_weekday_ = false;
      if (!(this->*date)() || !TimeOfDay()) continue;
      std::optional<TimeStamp> stamp = Finish();
      if (stamp) stamp->tick_ns = tick_ns_;
      return stamp;
    }
    return std::nullopt;
  }
  [[nodiscard]] std::size_t size() const { return at_; }

 private:
  bool Take(std::string_view characters) {
    const bool is_there = at_ < text_.size() && characters.find(text_[at_]) != std::string_view::npos;
    at_ += is_there ? 1 : 0;
    return is_there;
  }
  bool TakeWord(std::string_view word) {
    const bool is_there = text_.substr(at_).starts_with(word);
    at_ += is_there ? word.size() : 0;
    return is_there;
  }
  bool Number(std::size_t digits_min, std::size_t digits_max, int& number) {
    const std::size_t begin = at_;
    for (number = 0; at_ < text_.size() && at_ - begin < digits_max && IsStampDigit(text_[at_]); ++at_)
      number = 10 * number + (text_[at_] - '0');
    return at_ - begin >= digits_min;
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
    return Number(2, 2, month_) && (!is_parted || Take("-/.")) && Number(2, 2, day_) && BeforeTime();
  }
  // 01/Mar/2026, 01 Mar 2026, 01.03.2026
  bool DayFirst() {
    return Number(1, 2, day_) && (Take(".") ? Number(1, 2, month_) : Take("/- ") && MonthName()) && Take("./- ") &&
           Number(4, 4, year_) && BeforeTime();
  }
  // Mar  1, Sun Mar 01, Sun 01 Mar, Mar 1, 2026
  bool MonthFirst() {
    if (!MonthName()) {
      at_ = std::min<std::size_t>(3, text_.size());
      if (!Take(" ")) return false;
      has_weekday_ = true;
      if (Number(1, 2, day_)) return Take(" ") && MonthName() && Take(" ");
      if (!MonthName()) return false;
    }
    if (!Take(" ")) return false;
    Take(" ");
    return Number(1, 2, day_) && (!TakeWord(", ") || Number(4, 4, year_)) && Take(" ");
  }
  // I0301, as glog writes it
  bool LevelFirst() {
    if (!Take("IWEFDV")) return false;
    const bool has_year = text_.size() > 5 && IsStampDigit(text_[5]);
    return (!has_year || Number(4, 4, year_)) && Number(2, 2, month_) && Number(2, 2, day_) && Take(" ");
  }
  bool AmbiguousDate() {
    int part = 0;
    return !is_alone_ && Number(1, 2, part) && Take("/-") && Number(1, 2, part) &&
           (!Take("/-") || Number(2, 4, part)) && BeforeTime();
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
    if (TakeWord(" AM")) hour %= 12;
    if (TakeWord(" PM")) hour = hour % 12 + 12;
    time_ns_ += hour * kNsPerHour;
    return hour <= 24 && minute < 60 && second <= 60;
  }

  // After a comma, digits may also be the next cell of a table.
  std::int64_t Fraction() {
    const std::size_t begin = at_;
    tick_ns_ = kNsPerSecond;
    const bool is_comma = Take(",");
    if (!is_comma && !Take(".")) return 0;
    std::int64_t fraction = 0;
    std::int64_t unit = kNsPerSecond;
    for (; at_ < text_.size() && IsStampDigit(text_[at_]); ++at_) {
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
    if (Take("Z") || TakeWord(" UTC") || TakeWord(" GMT")) return 0;
    const std::size_t begin = at_;
    const bool is_apart = Take(" ");
    if (is_alone_ && Take("Zz")) return 0;
    const bool is_west = Take("-");
    int hours = 0;
    int minutes = 0;
    if ((is_west || Take("+")) && Number(2, 2, hours) && hours <= (is_alone_ ? 23 : 14)) {
      const std::size_t hours_end = at_;
      Take(":");
      const bool has_minutes = Number(2, 2, minutes);
      if (is_alone_ ? (has_minutes && minutes < 60) || at_ == hours_end : has_minutes || !is_apart)
        return (is_west ? -1 : 1) * (hours * kNsPerHour + minutes * kNsPerMinute);
    }
    at_ = begin;
    return std::nullopt;
  }

  // A name such as CST stands for several offsets, so the stamp stays a local time.
  void SkipZoneName() {
    constexpr std::array<std::string_view, 48> kNames = {
        "ACDT", "ACST", "ADT", "AEDT", "AEST", "AKDT", "AKST", "AST",  "AWST", "BST", "CAT", "CDT",
        "CEST", "CET",  "CST", "ChST", "EAT",  "EDT",  "EEST", "EET",  "EST",  "HDT", "HKT", "HST",
        "IDT",  "IST",  "JST", "KST",  "MDT",  "MEST", "MET",  "MSK",  "MST",  "NDT", "NST", "NZDT",
        "NZST", "PDT",  "PKT", "PST",  "SAST", "SST",  "WAT",  "WEST", "WET",  "WIB", "WIT", "WITA"};
    if (!text_.substr(at_).starts_with(' ')) return;
    const std::string_view name = text_.substr(at_ + 1, text_.find(' ', at_ + 1) - at_ - 1);
    if (std::ranges::count(kNames, name) > 0) at_ += 1 + name.size();
  }

  // ctime writes the year behind the time, and `date` writes a zone between them. Returns that zone.
  std::optional<std::int64_t> LateYear(int year_min, int year_max) {
    const std::size_t begin = at_;
    const std::optional<std::int64_t> zone = Zone();
    if (!zone) SkipZoneName();
    if (Take(" ") && Number(4, 5, year_) && year_ >= year_min && year_ <= year_max &&
        (at_ == text_.size() || std::isalpha(static_cast<unsigned char>(text_[at_])) == 0))
      return zone;
    at_ = begin;
    year_ = 0;
    return std::nullopt;
  }

  std::optional<TimeStamp> Finish() {
    constexpr int kLeapYear = 1972;
    const auto [year_min, year_max] = is_alone_ ? std::pair(1700, 2250) : std::pair(1970, 2200);  // 64 bits hold both
    if (month_ == 0) return TimeStamp{StampClock::kTimeOfDay, time_ns_};
    std::optional<std::int64_t> zone;
    if (year_ == 0 && (has_weekday_ || is_alone_)) zone = LateYear(year_min, year_max);
    const std::chrono::year_month_day date = std::chrono::year(year_ == 0 ? kLeapYear : year_) / month_ / day_;
    if (!date.ok() || (year_ != 0 && (year_ < year_min || year_ > year_max))) return std::nullopt;
    const std::int64_t ns = std::chrono::sys_days(date).time_since_epoch().count() * kNsPerDay + time_ns_;
    if (year_ == 0) return TimeStamp{StampClock::kYearless, ns};
    if (!zone) zone = Zone();
    return TimeStamp{zone ? StampClock::kUtc : StampClock::kLocal, ns - zone.value_or(0)};
  }

  std::string_view text_;
  bool is_alone_;
  std::size_t at_ = 0;
  bool has_weekday_ = false;
  int year_ = 0;
  int month_ = 0;
  int day_ = 0;
  std::int64_t time_ns_ = 0;
  std::int64_t tick_ns_ = 1;
};

// The whole part and the billionths of a number without a sign or an exponent, and its size.
struct StampNumber {
  std::int64_t whole = 0;
  std::int64_t billionths = 0;
  std::size_t size = 0;
};

std::optional<StampNumber> ReadStampNumber(std::string_view text) {
  StampNumber number;
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), number.whole);
  if (error != std::errc() || number.whole < 0) return std::nullopt;
  number.size = static_cast<std::size_t>(stop - text.data());
  if (!text.substr(number.size).starts_with('.')) return number;
  std::int64_t unit = kNsPerSecond;
  for (++number.size; number.size < text.size() && IsStampDigit(text[number.size]); ++number.size) {
    unit /= 10;
    number.billionths += unit * (text[number.size] - '0');
  }
  return number;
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
  const auto is_same = [](char written, char lower) {
    return (written >= 'A' && written <= 'Z' ? written - 'A' + 'a' : written) == lower;
  };
  for (std::size_t i = 0; i < kNames.size(); ++i) {
    if (name.size() == kNames[i].size() && std::ranges::equal(name, kNames[i], is_same)) return i;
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

// A field of another name may be the time of its line too, if the name says no more than that.
bool MayNameTimeOfLine(std::string_view name) {
  std::string plain;
  for (const char c : name) {
    if (std::isalpha(static_cast<unsigned char>(c)) != 0) plain += static_cast<char>(c | ('a' - 'A'));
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
  const auto is_lower = [](char c) { return c >= 'a' && c <= 'z'; };
  return word.find('=') == std::string_view::npos &&
         (std::ranges::none_of(word, is_lower) || word.ends_with(']') ||
          rest.substr(std::min(rest.find_first_not_of(' '), rest.size())).starts_with('|'));
}

// grep begins each line with the name of its file and perhaps its number, and no blank: app.log:12:2026-03-01 ...
std::size_t SkipGrepPrefix(std::string_view line) {
  const std::size_t end = line.find_first_of(": \t=[{\"");
  const bool is_file = end != std::string_view::npos && line[end] == ':' && !IsStampDigit(line[0]) &&
                       line.substr(0, end).find_first_of("./") != std::string_view::npos;
  if (!is_file) return 0;
  const std::size_t number_end = std::min(line.find_first_not_of("0123456789", end + 1), line.size());
  const bool is_numbered =
      line.substr(number_end).starts_with(':') && StampParser(line.substr(number_end + 1)).Read().has_value();
  return (is_numbered ? number_end : end) + 1;
}

}  // namespace

std::int64_t TimeBetween(std::int64_t from, const TimeStamp& to) {
  std::int64_t difference = 0;
  if (__builtin_sub_overflow(to.value, from, &difference)) return to.value < from ? -INT64_MAX : INT64_MAX;
  if (!to.is_cyclic()) return difference;
  const std::int64_t period = to.clock == StampClock::kTimeOfDay ? kNsPerDay : 366 * kNsPerDay;
  if (difference < -period / 2) return difference + period;
  // A long pause is more usual than a step back.
  return difference > period - period / 24 ? difference - period : difference;
}

bool MayEndSummerTime(std::int64_t from, const TimeStamp& to) {
  constexpr std::int64_t kLatestHour = 3;
  const bool is_repeated_hour = from / kNsPerHour == to.value / kNsPerHour && from - to.value > kNsPerHour / 2 &&
                                from % kNsPerDay / kNsPerHour <= kLatestHour && from % kNsPerDay >= kNsPerHour;
  if (!is_repeated_hour || (to.clock != StampClock::kLocal && to.clock != StampClock::kYearless)) return false;
  const std::chrono::sys_days day{std::chrono::days(from / kNsPerDay)};
  const std::chrono::month month = std::chrono::year_month_day(day).month();
  return (month == std::chrono::October || month == std::chrono::November || month == std::chrono::April) &&
         (to.clock == StampClock::kYearless || std::chrono::weekday(day) == std::chrono::Sunday);
}

std::optional<TimeStamp> ParseStamp(std::string_view text) {
  if (text.ends_with(' ')) text.remove_suffix(1);
  if (text.starts_with('[') && text.ends_with(']')) text = text.substr(1, text.size() - 2);
  StampParser parser(text, true);
  const std::optional<TimeStamp> stamp = parser.Read();
  return parser.size() == text.size() ? stamp : std::nullopt;
}

std::optional<LeadingStamp> FindLeadingStamp(std::string_view line) {
  constexpr int kWordsMax = 4;
  constexpr std::size_t kBytesMax = 128;
  line = line.substr(0, kBytesMax);
  if (line.find(':') == std::string_view::npos) return std::nullopt;
  std::size_t at = line.starts_with('<') ? line.find('>') + 1 : SkipGrepPrefix(line);
  for (int i = 0; i < kWordsMax; ++i) {
    at = line.find_first_not_of(" \t[(\"", at);
    if (at == std::string_view::npos) break;
    StampParser parser(line.substr(at));
    if (const std::optional<TimeStamp> stamp = parser.Read()) return LeadingStamp{*stamp, at, at + parser.size()};
    const std::size_t end = std::min(line.find_first_of(" \t[", at), line.size());
    if (!MayPrecedeStamp(line.substr(at, end - at), line.substr(end))) break;
    at = end;
  }
  return std::nullopt;
}

std::optional<TimeStamp> StampFinder::Find(const Event& event, std::string_view text) {
  const std::optional<LeadingStamp> leading = text.empty() ? std::nullopt : FindLeadingStamp(text);
  source_.reset();
  if (leading && leading->stamp.has_year()) {
    source_ = FindFirstCell(event, text.substr(leading->begin, leading->end - leading->begin));
    return leading->stamp;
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
    source_.reset();
    return leading->stamp;
  }
  if (stamp || !is_text) return stamp;
  const std::optional<StampNumber> number = ReadStampNumber(text.substr(text.starts_with('[') ? 1 : 0));
  if (!number || EpochUnitOf(number->whole) == 0) return std::nullopt;
  return OfNumber("", number->whole, number->billionths);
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
  const std::optional<TimeStamp> stamp = StampParser(text).Read();
  if (!stamp) return stamp;
  if (stamp->has_year()) RememberMinute(text, *stamp);
  for (std::size_t i = 0; stamp->clock == StampClock::kTimeOfDay && i < fields.size(); ++i) {
    if (fields[i].first != "date" && fields[i].first != "Date") continue;
    const std::string both = fields[i].second.text() + " " + text;
    if (const std::optional<TimeStamp> dated = StampParser(both).Read()) return dated;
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
    if (IsStampDigit(text[at])) {
      digits = 10 * digits + (text[at] - '0');
    } else if (text[at] != known[at]) {
      return std::nullopt;
    }
  }
  return TimeStamp{minute_.begin.clock, minute_.begin.value + digits * minute_.unit_ns, minute_.unit_ns};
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
  minute_ = {std::string(text), end, kNsPerSecond, {stamp.clock, stamp.value - stamp.value % kNsPerMinute}};
  for (std::size_t at = kPoint + 1; at < end; ++at) minute_.unit_ns /= 10;
}

std::optional<std::int64_t> StampScale::Read(const Event& event, std::string_view text) {
  const std::optional<TimeStamp> stamp = stamps_.Find(event, text);
  if (!stamp || !stamp->has_unit() || (last_ && last_->clock != stamp->clock)) return std::nullopt;
  std::int64_t time_ns = stamp->value;
  const std::int64_t step_ns = last_ && !MayEndSummerTime(last_->value, *stamp) ? TimeBetween(last_->value, *stamp) : 0;
  if (last_ && __builtin_add_overflow(last_ns_, step_ns, &time_ns)) return std::nullopt;
  last_ = stamp;
  return last_ns_ = time_ns;
}

}  // namespace kelpie::trace::file
