// The ticks of EntityTick that a late line may still precede.
//
//   recent.Add(tick, unborn);                                     // before the entities take it
//   if (const auto later = recent.After(time); !later.empty()) ... the line can happen before these ...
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

class RecentTicks {
 public:
  struct Tick {
    EntityLine line;
    std::int64_t time = 0;
    std::int64_t earlier_time = 0;  // of the tick before it; INT64_MIN: there is none
    Entity unborn;                  // an entity without lines of its own, before this tick
  };
  struct Range {
    std::deque<Tick>::const_iterator first;
    std::deque<Tick>::const_iterator end;

    [[nodiscard]] bool empty() const { return first == end; }
  };

  // `order` outlives the object.
  explicit RecentTicks(const LineOrder& order) : order_(order) {}

  void Add(const EntityLine& line, std::int64_t time, const Entity& unborn);
  // No line can precede the ticks so far, because all entities have taken another line after them.
  void Clear() { ticks_.clear(); }
  // The kept ticks with a greater time. No line can go back beyond the `earlier_time` of the first.
  [[nodiscard]] Range After(std::int64_t time) const;

  [[nodiscard]] std::string Save(refine::Stepper& stepper) const;
  // `last_time`: of the last tick before the checkpoint.
  void Restore(std::string_view bytes, std::int64_t last_time, refine::Stepper& stepper);

 private:
  const LineOrder& order_;
  std::deque<Tick> ticks_;
  std::int64_t last_time_ = INT64_MIN;
};

}  // namespace kelpie::entities
