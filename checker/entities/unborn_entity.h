// The state in which a new entity begins: Init, followed by the ticks and the lines of AllEntities so far.
//
//   unborn.AddPendingTick(tick, time, false);
//   Entity entity = unborn.At(line, key, time);
//
// It takes each tick at once, and leaves its earlier state with the pending tick for the late lines.
#pragma once

#include <cstdint>
#include <deque>
#include <string>

#include "checker/entities/entity_checker.h"
#include "checker/entities/time/timekeeper.h"

namespace kelpie::entities {

class UnbornEntity {
 public:
  // All three outlive the object.
  UnbornEntity(EntityChecker& checker, Timekeeper& time, Tally& tally)
      : checker_(checker), time_(time), tally_(tally) {}

  // Takes a line about all entities, which was mapped last. `is_counted`: the step counts for the coverage, so that an
  // action is seen even if no other entity takes it alone.
  void Take(const EntityLine& line, bool is_counted);
  // Maps and takes a tick of EntityTick, and makes it pending for the other entities.
  void AddPendingTick(const EntityLine& tick, std::int64_t time, bool is_counted);
  // Returns to the state before the ticks after `time`, which are then no longer pending.
  [[nodiscard]] std::deque<PendingTicks::Tick> TakeBackTicks(std::int64_t time);

  // An entity that begins with the line, which happens at `time`. That line was mapped last, and stays so.
  [[nodiscard]] Entity At(const EntityLine& line, const std::string& key, std::int64_t time);

  void Save(ByteWriter& io);
  void Restore(ByteReader& io);

 private:
  // False: it has failed.
  bool Advance(const EntityLine& line, Entity& entity);

  EntityChecker& checker_;
  Timekeeper& time_;
  Tally& tally_;
  Entity entity_ = checker_.Unborn();
  bool has_failed_ = false;
};

}  // namespace kelpie::entities
