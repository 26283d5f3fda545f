#include "trace/file/log/time_direction.h"

#include <algorithm>
#include <array>
#include <utility>

#include "trace/value/doubt_kind.h"

namespace kelpie::trace::file {

namespace {

constexpr std::string_view kTimeDigits = "0123456789";

// The time stamp with which the text begins: a date with the year first, a time of day, or seconds since 1970 or a
// finer unit. Empty if there is none.
std::string StampAtBeginning(std::string_view text) {
  constexpr std::size_t kEpochDigitsMin = 9;
  if (text.starts_with('[')) text.remove_prefix(1);
  const std::size_t digits = std::min(text.find_first_not_of(kTimeDigits), text.size());
  const char next = digits < text.size() ? text[digits] : ' ';
  const bool is_date = digits == 4 && (next == '-' || next == '/') && text.size() > 11;
  if (!is_date && !(digits == 2 && next == ':') && digits < kEpochDigitsMin) return "";
  std::string stamp;
  for (const char c : text.substr(0, text.find_first_not_of("0123456789:.", is_date ? 11 : 0))) {
    if (kTimeDigits.find(c) != std::string_view::npos) stamp += c;
  }
  stamp.resize(std::max<std::size_t>(stamp.size(), 24), '0');
  return stamp;
}

std::string StampOf(const LocatedEvent& line, std::string_view text) {
  constexpr std::array<std::string_view, 8> kNames = {"ts",       "time", "timestamp",    "@timestamp",
                                                      "datetime", "t",    "timeUnixNano", "__REALTIME_TIMESTAMP"};
  if (line.time) {
    const std::string digits = std::to_string(static_cast<std::uint64_t>(*line.time) ^ (std::uint64_t{1} << 63U));
    return std::string(20 - digits.size(), '0') + digits;
  }
  if (line.event.claims.size() != 1) return "";
  for (const auto& [name, value] : line.event.claims[0].args.named) {
    if (std::ranges::count(kNames, name) == 0) continue;
    return StampAtBeginning(value.kind() == ValueKind::kInt ? std::to_string(value.as_int()) : value.text());
  }
  return StampAtBeginning(text);
}

}  // namespace

void TimeDirection::Note(const LocatedEvent& line, std::string_view text) {
  --lines_left_;
  std::string stamp = StampOf(line, text);
  if (stamp.empty()) return;
  // Counters and times that sort the lines make their order in the file irrelevant.
  if (line.counter || line.has_plain_clock || line.is_sorted_by_time || (!last_.empty() && stamp > last_)) {
    lines_left_ = decrease_count_ = 0;
  } else if (stamp < last_ && decrease_count_++ == 0) {
    first_decrease_ = {.file = line.file, .line = line.line, .offset = line.offset};
  }
  last_ = std::move(stamp);
}

std::optional<ReadWarning> TimeDirection::warning() const {
  if (decrease_count_ < 2) return std::nullopt;
  return ReadWarning{DoubtKind::kRunsBackwards, first_decrease_,
                     "the log runs backwards: from this line on its time stamps only decrease; put the oldest line "
                     "first, for example with `tac`"};
}

}  // namespace kelpie::trace::file
