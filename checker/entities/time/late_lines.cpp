#include "checker/entities/time/late_lines.h"

#include <algorithm>
#include <map>
#include <utility>

#include "checker/entities/entity_starts.h"
#include "checker/entities/time/tick_action.h"
#include "checker/observe/mapping/entity_tick.h"

namespace kelpie::entities {

bool HasDeclaredTick(const EntitySide& side) {
  const observe::EntityTick* const tick = side.declarations().tick();
  return tick != nullptr && tick->kind == observe::EntityTick::Kind::kDeclared;
}

bool IsDeclaredTick(const EntitySide& side, const EntityLine& line) {
  return HasDeclaredTick(side) && observe::TimeOfTick(line.event);
}

bool IsNodelessTick(const EntitySide& side, const EntityLine& line) {
  return side.setup().order.are_nodes_concurrent && IsDeclaredTick(side, line);
}

EntityLine TickOf(EntityLine line, std::int64_t time) {
  observe::MarkAsTick(time, line.event);
  return line;
}

std::optional<std::int64_t> OwnTimeOf(EntitySide& side, const EntityLine& line) {
  if (!HasDeclaredTick(side)) return std::nullopt;
  if (const std::optional<std::int64_t> time = observe::TimeOfTick(line.event)) return time;
  const observe::MappedEntities::Time time = side.declarations().EvaluateTime({});
  return time.ok() ? time.value() : std::nullopt;
}

std::optional<std::int64_t> ClockOf(EntitySide& side, const refine::Frontier& states) {
  return LatestTimeOf(observe::FindDeclaredClock(side.stepper()->program(), side.declarations().tick()), states);
}

bool MayPrecedeTick(const LineOrder& order, const EntityLine& tick, const EntityLine& step) {
  if (!order.are_nodes_concurrent) return order.AreConcurrent(tick, step);
  return step.time_ns && tick.time_ns && order.MayBeLate(*step.time_ns, *tick.time_ns);
}

bool BeginBeforeLateLines(EntitySide& side, const std::string& key, refine::Frontier& start,
                          const std::vector<EntityLine>& lines) {
  const std::optional<std::uint32_t> clock =
      observe::FindDeclaredClock(side.stepper()->program(), side.declarations().tick());
  const std::optional<std::int64_t> first_time = LatestTimeOf(clock, start);
  if (!clock || !first_time) return false;
  std::int64_t earliest = *first_time;
  for (const EntityLine& line : lines) {
    if (side.setup().order.AreConcurrent(lines.front(), line) && side.Map(line, key) == EntitySide::Mapped::kTaken)
      earliest = std::min(earliest, OwnTimeOf(side, line).value_or(earliest));
  }
  if (earliest == *first_time) return false;
  for (refine::Candidate& one : start) one.state[*clock] = eval::Value::Int(earliest);
  return true;
}

void AddTicksOfLateLines(EntitySide& side, const std::string& key, std::optional<std::int64_t> first_time,
                         std::vector<EntityLine>& lines) {
  if (!HasDeclaredTick(side)) return;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (observe::TimeOfTick(lines[i].event) || side.Map(lines[i], key) != EntitySide::Mapped::kTaken) continue;
    const std::optional<std::int64_t> time = OwnTimeOf(side, lines[i]);
    if (!time || time <= first_time) continue;
    const auto line = lines.begin() + static_cast<std::ptrdiff_t>(i);
    const auto next =
        std::find_if(lines.begin(), line, [&](const auto& one) { return observe::TimeOfTick(one.event) >= time; });
    const bool lacks_tick =
        next == line ? first_time.has_value()
                     : observe::TimeOfTick(next->event) != time && MayPrecedeTick(side.setup().order, *next, *line);
    if (!lacks_tick) continue;
    lines.insert(next, TickOf(*line, *time));
    ++i;
  }
  // A sorted line may have passed the tick of its own time, which then stands twice.
  std::optional<std::int64_t> last_time;
  std::erase_if(lines, [&](const EntityLine& line) {
    const std::optional<std::int64_t> time = observe::TimeOfTick(line.event);
    return time && std::exchange(last_time, time) == time;
  });
}

void SortConcurrentLines(const LineOrder& order, std::vector<EntityLine>& lines) {
  const auto may_precede = [&](const EntityLine& later, const EntityLine& earlier) {
    return later.time_ns < earlier.time_ns && order.AreConcurrent(earlier, later);
  };
  for (std::size_t i = 1; i < lines.size(); ++i) {
    for (std::size_t j = i; j > 0 && may_precede(lines[j], lines[j - 1]); --j) std::swap(lines[j], lines[j - 1]);
  }
}

const EntityLine* FindFirstTie(const LineOrder& order, const std::vector<EntityLine>& lines) {
  std::map<std::int64_t, LineTimes> by_time;
  for (const EntityLine& line : lines) {
    if (!line.time_ns) continue;
    LineTimes& earlier = by_time[*line.time_ns];
    if (order.IsTie(earlier, line)) return &line;
    order.Note(line, earlier);
  }
  return nullptr;
}

std::optional<SplitLines> SplitAtTime(const LineOrder& order, std::vector<EntityLine> lines, std::int64_t now_ns,
                                      std::size_t passed_min) {
  const auto has_passed = [&](const EntityLine& line) {
    return line.time_ns && order.HasPassed(*line.time_ns, now_ns);
  };
  const EntityLine* const first = FindFirstRead(lines);
  if (first == nullptr || !has_passed(*first)) return std::nullopt;
  std::vector<LineTimes> times(1);  // of the first lines, by their number
  for (auto line = lines.begin(); line != lines.end() && has_passed(*line); ++line)
    order.Note(*line, times.emplace_back(LineTimes(times.back())));
  for (std::size_t count = times.size() - 1; count >= passed_min; --count) {
    const auto cut = lines.begin() + static_cast<std::ptrdiff_t>(count);
    if (first < lines.data() + count &&
        std::none_of(cut, lines.end(), [&](const EntityLine& line) { return order.IsConcurrent(times[count], line); }))
      return SplitLines{{lines.begin(), cut}, {cut, lines.end()}};
  }
  SplitLines split;
  LineTimes passed_times;
  for (EntityLine& line : lines) {
    if (!line.time_ns) return std::nullopt;
    if (has_passed(line)) {
      split.are_concurrent = split.are_concurrent || !split.recent.empty();
      order.Note(line, passed_times);
      split.passed.push_back(std::move(line));
    } else {
      split.are_concurrent = split.are_concurrent || order.IsConcurrent(passed_times, line);
      split.recent.push_back(std::move(line));
    }
  }
  return split.passed.size() < passed_min ? std::nullopt : std::optional(std::move(split));
}

}  // namespace kelpie::entities
