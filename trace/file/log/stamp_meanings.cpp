#include "trace/file/log/stamp_meanings.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "trace/file/log/file_times.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"

namespace kelpie::trace::file {

namespace {

// The `time` of LogFields may be a field in which the finder would not look.
std::optional<TimeStamp> FindOpenStamp(StampFinder& finder, StampMeaning meaning, const Event& event) {
  const auto is_open = [](const std::optional<TimeStamp>& one) { return one && (one->date_orders | one->zones) != 0; };
  std::optional<TimeStamp> stamp = finder.Find(event, TextOfLine(event));
  for (std::size_t i = 0; !is_open(stamp) && event.claims.size() == 1 && i < event.claims[0].args.named.size(); ++i)
    stamp = ParseStamp(event.claims[0].args.named[i].second.text(), meaning);
  return is_open(stamp) ? stamp : std::nullopt;
}

// The meaning with the rank `choice` among those that are allowed, and whether a further one is left.
std::pair<std::uint8_t, bool> MeaningOfRank(std::span<const std::uint8_t> ranking, std::uint8_t allowed,
                                            std::size_t choice) {
  std::pair<std::uint8_t, bool> found;
  std::size_t rank = 0;
  for (const std::uint8_t meaning : ranking) {
    if ((allowed >> meaning & 1U) == 0) continue;
    found = rank++ <= choice ? std::pair(meaning, false) : std::pair(found.first, true);
  }
  return found;
}

}  // namespace

StampMeanings::StampMeanings(std::string path, ReaderOptions options, std::size_t choice)
    : path_(std::move(path)), options_(std::move(options)), choice_(choice) {
  options_.is_verbatim = options_.allows_plain_clocks = true;
  options_.cache = nullptr;
  options_.copy = nullptr;
  options_.envelope = nullptr;
  options_.is_step = nullptr;
  options_.own_fields = nullptr;
  options_.stamp_order = nullptr;
  options_.wait = nullptr;
}

// A stamp that contradicts those before it changes nothing.
void StampMeanings::Allowed::Narrow(const TimeStamp& stamp) {
  if ((date_orders & stamp.date_orders) != 0) date_orders &= stamp.date_orders;
  if ((zones & stamp.zones) != 0) zones &= stamp.zones;
}

std::optional<TimeStamp> StampMeanings::Choose(const std::string& file, const TimeStamp& stamp, StampMeaning& meaning,
                                               const std::function<std::optional<TimeStamp>()>& read_again) {
  const StampMeaning before = meaning;
  meaning.has_leap_day = choice_ > 0;
  TimeStamp::Guess guess = TimeStamp::Guess::kNone;
  if ((stamp.date_orders | stamp.zones) != 0) {
    const std::scoped_lock lock(mutex_);
    if (allowed_.empty()) Scan(path_);
    if (!allowed_.contains(file)) Scan(file);
    Allowed& allowed = allowed_[file];
    allowed.Narrow(stamp);
    const auto [date_order, has_other_date] = MeaningOfRank(date_orders_, allowed.date_orders, choice_);
    const auto [zone, has_other_zone] = MeaningOfRank(Ranking{0, 1, 2}, allowed.zones, choice_);
    meaning.date_order = date_order;
    meaning.zone = zone;
    if (stamp.zones != 0 && (has_other_zone || (allowed.zones & stamp.zones) == 0)) guess = TimeStamp::Guess::kZone;
    if (stamp.date_orders != 0 && (has_other_date || (allowed.date_orders & stamp.date_orders) == 0))
      guess = TimeStamp::Guess::kDateOrder;
  }
  std::optional<TimeStamp> chosen = meaning == before ? stamp : read_again();
  if (!chosen) return chosen;
  if (chosen->guess != TimeStamp::Guess::kUnreadDate) chosen->guess = guess;
  const std::int64_t local_ns = chosen->local_value();
  if (added_ns_ == kNoStamp) added_ns_ = chosen->value - (chosen->date_orders == 0 ? local_ns : local_ns % kNsPerDay);
  return chosen;
}

void StampMeanings::Scan(const std::string& path) {
  if (path_.empty() || IsReadOnce(path)) return;
  options_.stamp_meanings = std::make_shared<StampMeanings>("", ReaderOptions());
  const Result<Logs> logs = ListLogs(path, options_);
  for (std::size_t i = 0; logs.ok() && i < logs->all.size(); ++i) {
    const Log& log = logs->all[i];
    const Allowed allowed = IsReadOnce(log.path) ? Allowed() : ScanLog(log);
    allowed_.emplace(log.path, allowed);
    for (const std::string& part : log.options.log.later_parts) allowed_.emplace(part, allowed);
    for (std::size_t order = 0; order < costs_.size(); ++order)
      costs_[order].first += (allowed.date_orders >> order & 1U) == 0 ? 1 : 0;
  }
  std::ranges::stable_sort(date_orders_, {}, [this](std::uint8_t order) { return costs_[order]; });
}

// A file that cannot be read settles nothing; the check reports why.
StampMeanings::Allowed StampMeanings::ScanLog(const Log& log) {
  Allowed allowed;
  std::vector<StampFinder> finders;
  finders.reserve(costs_.size());
  for (const std::uint8_t order : date_orders_) finders.emplace_back(log.options, StampMeaning{order});
  std::array<std::optional<TimeStamp>, StampMeaning::kChoiceCount> lasts;
  Result<TraceReader> reader = TraceReader::Open(log.path, log.options);
  LocatedEvent line;
  for (std::uint64_t count = 0; lasts[0] || count < log.options.log_limits.origin_lines_max; ++count) {
    if (!TryNext(reader, line)) break;
    for (std::size_t i = 0; i < finders.size(); ++i) {
      const std::optional<TimeStamp> stamp = FindOpenStamp(finders[i], {date_orders_[i]}, line.event);
      if (!stamp) break;
      allowed.Narrow(*stamp);
      if ((stamp->date_orders == 0 || std::has_single_bit(allowed.date_orders)) &&
          (stamp->zones == 0 || std::has_single_bit(allowed.zones)))
        return allowed;
      const std::optional<TimeStamp> last = std::exchange(lasts[i], stamp);
      if (last && last->clock == stamp->clock)
        costs_[date_orders_[i]].second += std::abs(static_cast<double>(TimeBetween(last->value, *stamp))) / 1e9;
    }
  }
  return allowed;
}

}  // namespace kelpie::trace::file
