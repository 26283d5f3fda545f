// The ticks of EntityTick that a late line may still precede. An entity takes them only on the way to a line of its
// own.
//
//   pending.Add(line, time, unborn);
//   while (pending.HasFirstPassed(now_ns)) ... all entities get pending.TakeFirst() ...
//
// Limit: 10,000 ticks.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <string_view>

#include "checker/entities/entity.h"
#include "checker/refine/stepper.h"

namespace kelpie::entities {

class PendingTicks {
 public:
  struct Tick {
    EntityLine line;
    std::int64_t time = 0;
    Entity unborn;  // an entity without lines of its own, before this tick
  };

  // `order` outlives the object.
  explicit PendingTicks(const LineOrder& order) : order_(order) {}

  [[nodiscard]] bool empty() const { return ticks_.empty(); }
  // Requires: `time` is greater than those of the other ticks.
  void Add(const EntityLine& line, std::int64_t time, const Entity& unborn);
  // Whether there is a first tick, and no line that is read at the time `now_ns` can precede it.
  [[nodiscard]] bool HasFirstPassed(std::int64_t now_ns) const;
  [[nodiscard]] EntityLine TakeFirst();
  [[nodiscard]] std::deque<Tick> TakeAfter(std::int64_t time);

  // Null: there is no such tick.
  [[nodiscard]] const Tick* FirstAfter(std::int64_t time) const;
  [[nodiscard]] const Tick* LastUntil(std::int64_t time) const;

  [[nodiscard]] std::string Save(refine::Stepper& stepper) const;
  void Restore(std::string_view bytes, refine::Stepper& stepper);

 private:
  [[nodiscard]] std::deque<Tick>::const_iterator After(std::int64_t time) const;

  const LineOrder& order_;
  std::deque<Tick> ticks_;
};

}  // namespace kelpie::entities
