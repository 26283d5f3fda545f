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
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/entities/entity_table.h"
#include "checker/entities/tally.h"
#include "checker/entities/tick_action.h"

namespace kelpie::entities {

class Timekeeper {
 public:
  using Entry = EntityTable::Entry;

  // Both outlive the object.
  Timekeeper(EntitySide& side, EntityTable& table) : side_(side), table_(table) {}

  [[nodiscard]] bool is_running() const { return !ticks_.empty(); }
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
  // Of a live entity.
  void NoteTaken(Entry& entry, std::uint64_t index, bool is_tick);
  // The time that a live entity has reached, if its states show it.
  [[nodiscard]] std::optional<std::int64_t> ClockOf(const Entry& entry) const;
  // Of a live entity that has taken a late line, and no tick from `tick` on. False: it must take that one.
  [[nodiscard]] bool SleepFrom(const EntityLine& tick, std::int64_t time, Entry& entry);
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

  // Nothing: the live entity must take the next tick.
  [[nodiscard]] std::optional<TimeInterval> QuietTimesOf(const Entry& entry);
  // `last_time`: of the last tick.
  void Sleep(Entry& entry, TimeInterval quiet, std::int64_t last_time);
  [[nodiscard]] bool GoesBack(std::int64_t time) const;
  void SetClock(std::int64_t time, Entity& entity);

  EntitySide& side_;
  EntityTable& table_;
  const LineOrder& order_ = side_.setup().order;
  std::optional<TickAction> action_;
  std::vector<std::string> other_actions_;  // that were found to set no clock
  std::deque<Tick> ticks_;                  // the last ones
  std::vector<const EntityLine*> missed_;
  EntityLine moved_;  // the last tick, at the place in time of a line that may be concurrent with it
  std::int64_t latest_ns_ = LineTimes::kNone;  // of the lines that entities have taken
  bool has_lost_ticks_ = false;
  bool has_unknown_states_ = false;  // they have kept an entity awake
};

}  // namespace kelpie::entities
