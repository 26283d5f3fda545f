#include "checker/entities/recent_ticks.h"

#include <algorithm>
#include <utility>

#include "checker/entities/state_codec.h"

namespace kelpie::entities {

void RecentTicks::Add(const EntityLine& line, std::int64_t time, const Entity& unborn) {
  constexpr std::size_t kTicksMax = 10'000;
  const std::int64_t earlier_time = std::exchange(last_time_, time);
  if (!line.time_ns) return Clear();
  const auto has_passed = [&](const Tick& tick) {
    return !order_.MayBeLate(tick.line.time_ns.value_or(LineTimes::kNone), *line.time_ns);
  };
  while (!ticks_.empty() && (ticks_.size() == kTicksMax || has_passed(ticks_.front()))) ticks_.pop_front();
  ticks_.push_back({line, time, earlier_time, unborn});
}

RecentTicks::Range RecentTicks::After(std::int64_t time) const {
  return {std::ranges::upper_bound(ticks_, time, {}, &Tick::time), ticks_.end()};
}

std::string RecentTicks::Save(refine::Stepper& stepper) const {
  std::string bytes;
  ByteWriter io(bytes);
  for (const Tick& tick : ticks_) {
    std::string line;
    AppendLine(tick.line, line);
    io(line, tick.time, tick.earlier_time, tick.unborn, EncodeStatesOf(tick.unborn, stepper));
  }
  return bytes;
}

void RecentTicks::Restore(std::string_view bytes, std::int64_t last_time, refine::Stepper& stepper) {
  last_time_ = last_time;
  for (ByteReader io(bytes); !io.is_at_end();) {
    Tick& tick = ticks_.emplace_back();
    tick.line = std::move(DecodeLines(io.Read<std::string_view>()).at(0));
    io(tick.time, tick.earlier_time, tick.unborn);
    DecodeStatesOf(io.Read<std::string_view>(), stepper, tick.unborn);
  }
}

}  // namespace kelpie::entities
