// Lets the entities of one thread sleep through the ticks that would only set their clocks.
//
//   for (Entry* entry : time.FindTakers(line, time.TimeOf(line))) ...       // for a line about all entities
//   for (const EntityLine* tick : time.FindMissed(entry, line)) ...         // before an entity takes any line
//   time.NoteTaken(entry, line);                                            // and after it
//
// A tick is a line that observe::MarkAsTick has made, or one of AllEntities that claims only an action which sets a
// variable to its argument. From the first tick on, each live entity has a timer, and so has each that was parked
// asleep. The other parked entities take every tick in groups. A sleeping entity keeps its old clock, and takes the
// last tick that it has missed when it wakes. So its kept lines are still a behavior, which the ordinary checker can
// replay.
//
// A tick of EntityTick is first pending. An entity then takes it only on the way to a line of its own, so a late line
// finds its entity before that tick:
//
//   while (const EntityLine* tick = time.NextTick(entry, line, moment)) ... the entity takes it ...
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/entities/batch.h"
#include "checker/entities/entity_table.h"
#include "checker/entities/result/tally.h"
#include "checker/entities/time/late_lines.h"
#include "checker/entities/time/pending_ticks.h"
#include "checker/entities/time/tick_action.h"

namespace kelpie::entities {

// When a line happens under EntityTick, unless its entity has passed that time.
struct Moment {
  std::int64_t time = INT64_MIN;
  bool is_own = true;  // false: the line shows an earlier time, and is too late to happen then
};

class Timekeeper {
 public:
  using Entry = EntityTable::Entry;

  // Both outlive the object.
  Timekeeper(EntitySide& side, EntityTable& table);

  [[nodiscard]] bool is_running() const { return !ticks_.empty(); }
  // Whether the mapping has EntityTick.
  [[nodiscard]] bool is_declared() const { return is_declared_; }
  [[nodiscard]] PendingTicks& pending() { return pending_; }
  // With EntityTick: the time of the last tick that is no longer pending, and that of the last tick of all.
  [[nodiscard]] std::int64_t passed_time() const {
    return is_declared_ && is_running() ? ticks_.back().time : INT64_MIN;
  }
  [[nodiscard]] std::int64_t log_time() const {
    return pending_.empty() ? passed_time() : pending_.LastUntil(INT64_MAX)->time;
  }
  // Of a line about all entities, which was mapped last. Nothing: it is no tick.
  [[nodiscard]] std::optional<std::int64_t> TimeOf(const EntityLine& line);
  // The entities that take that line one by one. The others with a timer sleep through it.
  [[nodiscard]] std::vector<Entry*> FindTakers(const EntityLine& line, std::optional<std::int64_t> time);
  // After FindMissed for its takers.
  void NoteTick(const EntityLine& line, std::int64_t time);

  // The ticks that the entity must take before the line. `time`: of a line that is a tick. Valid until the next call.
  [[nodiscard]] std::span<const EntityLine* const> FindMissed(const Entry& entry, const EntityLine& line,
                                                              std::optional<std::int64_t> time = std::nullopt);
  // Whether the last FindMissed has left out a tick that may be concurrent with its line.
  [[nodiscard]] bool has_lost_ticks() const { return has_lost_ticks_; }

  [[nodiscard]] Moment MomentOf(const std::optional<Batch::Lateness>& late) const;
  // With EntityTick: whether a pending tick or the last one that has passed has that time.
  [[nodiscard]] bool HasTickAt(std::int64_t time) const;
  // The next two require EntityTick and an entity with a timer. Their result is valid until the next call.
  // The next tick up to `last_time` that the entity cannot leave out. Null: it sleeps until then.
  [[nodiscard]] const EntityLine* NextWakingTick(Entry& entry, std::int64_t last_time);
  // The next tick on the way to a line. Null: the entity has reached the time of that line.
  [[nodiscard]] const EntityLine* NextTick(Entry& entry, const EntityLine& line, Moment moment);

  // With EntityTick: a live entity begins at that time.
  void Begin(Entry& entry, std::int64_t time);
  // Of a live entity.
  void NoteTaken(Entry& entry, const EntityLine& line, bool is_tick);
  // The states of a live entity may have changed without a line.
  void Reconsider(Entry& entry);

  // Before a live entity is parked. If it sleeps, its clock moves to its timer, so that it can share its states with
  // entities of other times. Otherwise it loses its timer.
  void PutToSleep(Entry& entry);
  // After a parked entity has become live.
  void Revive(Entry& entry);

  void AddNote(Tally& tally) const;
  // Empty before the first tick.
  [[nodiscard]] std::string Save() const;
  // After the entities were restored.
  void Restore(std::span<const std::string> saved);

 private:
  struct Tick {
    EntityLine line;
    std::int64_t time = 0;
  };

  [[nodiscard]] bool HasTaken(const EntityTable::Timer& timer, const EntityLine& tick, std::int64_t time) const;
  // With EntityTick: whether the entity may leave out a tick of that time, which follows those that it has left out.
  [[nodiscard]] bool SleepsThrough(Entry& entry, std::int64_t time);
  // With EntityTick. Null: there is no tick until that time, or the last one is neither pending nor the last of those
  // that have passed.
  [[nodiscard]] const EntityLine* LastTickUntil(std::int64_t time) const;
  // The tick that the entity has missed and must take before one at `time` that wakes it. Null: there is none.
  [[nodiscard]] const EntityLine* FindMissedBefore(const Entry& entry, std::int64_t time) const;
  // The last tick before a line, or a copy of it that is not concurrent with that line.
  [[nodiscard]] const EntityLine* PlaceBefore(const EntityLine& tick, const EntityLine& line, const Entry& entry);
  // The entity is due at the first tick that it has not taken.
  EntityTable::Timer& MakeDue(Entry& entry, std::int64_t time);
  // Nothing: the live entity must take the next tick.
  [[nodiscard]] std::optional<TimeInterval> QuietTimesOf(const Entry& entry);
  // `last_time`: of the last tick.
  void Sleep(Entry& entry, TimeInterval quiet, std::int64_t last_time);
  [[nodiscard]] bool GoesBack(std::int64_t time) const;
  void SetClock(std::int64_t time, Entity& entity);

  EntitySide& side_;
  EntityTable& table_;
  const LineOrder& order_ = side_.setup().order;
  const bool is_declared_ = HasDeclaredTick(side_);
  std::optional<TickAction> action_;
  std::vector<std::string> other_actions_;  // that were found to set no clock
  std::deque<Tick> ticks_;                  // the last ones that have passed
  PendingTicks pending_{order_};
  std::vector<const EntityLine*> missed_;
  EntityLine moved_;  // the last tick, at the place in time of a line that may be concurrent with it
  std::int64_t latest_ns_ = LineTimes::kNone;  // of the lines that entities have taken
  bool has_lost_ticks_ = false;
  bool has_unknown_states_ = false;  // they have kept an entity awake
};

}  // namespace kelpie::entities
