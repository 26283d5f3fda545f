#include "checker/entities/time/pending_ticks.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "checker/base/assert.h"
#include "checker/entities/storage/state_codec.h"

namespace kelpie::entities {

void PendingTicks::Add(const EntityLine& line, std::int64_t time, const Entity& unborn) {
  KELPIE_ASSERT(ticks_.empty() || ticks_.back().time < time, "the time of the log only rises");
  ticks_.push_back({line, time, unborn});
}

bool PendingTicks::HasFirstPassed(std::int64_t now_ns) const {
  constexpr std::size_t kTicksMax = 10'000;
  if (ticks_.empty()) return false;
  const std::optional<std::int64_t>& first_ns = ticks_.front().line.time_ns;
  return ticks_.size() > kTicksMax || !first_ns || !ticks_.back().line.time_ns || !order_.MayBeLate(*first_ns, now_ns);
}

EntityLine PendingTicks::TakeFirst() {
  EntityLine line = std::move(ticks_.front().line);
  ticks_.pop_front();
  return line;
}

std::deque<PendingTicks::Tick> PendingTicks::TakeAfter(std::int64_t time) {
  std::deque<Tick> later;
  for (; !ticks_.empty() && ticks_.back().time > time; ticks_.pop_back()) later.push_front(std::move(ticks_.back()));
  return later;
}

std::deque<PendingTicks::Tick>::const_iterator PendingTicks::After(std::int64_t time) const {
  if (ticks_.empty() || ticks_.back().time <= time) return ticks_.end();
  return std::ranges::upper_bound(ticks_, time, {}, &Tick::time);
}

const PendingTicks::Tick* PendingTicks::FirstAfter(std::int64_t time) const {
  const auto after = After(time);
  return after == ticks_.end() ? nullptr : &*after;
}

const PendingTicks::Tick* PendingTicks::LastUntil(std::int64_t time) const {
  const auto after = After(time);
  return after == ticks_.begin() ? nullptr : &*std::prev(after);
}

std::string PendingTicks::Save(refine::Stepper& stepper) const {
  std::string bytes;
  ByteWriter io(bytes);
  for (const Tick& tick : ticks_)
    io(EncodeLines({tick.line}), tick.time, tick.unborn, EncodeStatesOf(tick.unborn, stepper));
  return bytes;
}

void PendingTicks::Restore(std::string_view bytes, refine::Stepper& stepper) {
  ticks_.clear();
  for (ByteReader io(bytes); !io.is_at_end();) {
    Tick& tick = ticks_.emplace_back();
    tick.line = std::move(DecodeLines(io.Read<std::string_view>()).at(0));
    io(tick.time, tick.unborn);
    DecodeStatesOf(io.Read<std::string_view>(), stepper, tick.unborn);
  }
}

}  // namespace kelpie::entities
