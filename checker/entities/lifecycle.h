// Decides when the entities of one thread drop their lines, wait, are parked and fail.
//
//   if (Entity* entity = life.Prepare(line, entry)) life.Take(line, entry);
//   life.Schedule(entry);                    // if it is rejected or done
//   while (life.SettleNext(false)) ...       // whenever the log has moved on
//
// A rejected entity waits until no line that is concurrent with the rejected one can come. So does one that is done,
// before it is retired.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "checker/entities/entity_checker.h"
#include "checker/entities/failed_entities.h"
#include "checker/entities/parked_groups.h"
#include "checker/entities/time/timekeeper.h"

namespace kelpie::entities {

// How far a thread has come in the log.
struct LogProgress {
  std::int64_t now_ns = LineTimes::kNone;
  std::uint64_t index = 0;
  LineTimes shared_times;                    // of the lines about all entities
  std::vector<Failure>* failures = nullptr;  // of the present job
};

class Lifecycle {
 public:
  using Entry = EntityTable::Entry;
  using Cost = EntityChecker::Cost;
  // A line that its entity had read when an earlier one was found to fail.
  struct Leftover {
    Entry* entry = nullptr;
    EntityLine line;
  };

  // All outlive the object.
  Lifecycle(EntityChecker& checker, EntityTable& table, Timekeeper& time, Tally& tally, const LogProgress& progress)
      : checker_(checker), table_(table), time_(time), tally_(tally), progress_(progress) {}

  // Null: the entity has failed at an earlier line.
  [[nodiscard]] Entity* Prepare(const EntityLine& line, Entry& entry);
  // These two are about the line that was mapped last.
  void Take(const EntityLine& line, Entry& entry, bool is_tick = false);
  // Adds to `takers` the parked entities that cannot take the line in their groups.
  void AdvanceGroups(const EntityLine& line, std::vector<Entry*>& takers);

  // Settles an entity that is rejected or done, now or when its lines have passed.
  void Schedule(Entry& entry);
  void Wait(Entry& entry);
  // False: no entity has waited long enough.
  [[nodiscard]] bool SettleNext(bool is_forced);
  void Settle(Entry& entry, bool is_forced);
  // The lines that the entities wait for will not be read, so their rejections are inconclusive.
  void AbandonWaiting();
  void Fail(Entry& entry, Failure failure);

  bool DropLines(Entry& entry, Cost cost);
  void Park(Entry& entry);
  Entity& Revive(Entry& entry);
  // The same, for a line that may be concurrent with one which the entity has taken in its group.
  void ReviveFor(const EntityLine& line, Entry& entry);

  [[nodiscard]] ParkedGroups& groups() { return groups_; }
  [[nodiscard]] FailedEntities& failed() { return failed_; }
  [[nodiscard]] std::deque<Leftover>& leftovers() { return leftovers_; }

 private:
  struct Due {
    Entry* entry = nullptr;
    std::int64_t since_ns = 0;
    std::uint64_t since_index = 0;
  };

  void Advance(const EntityLine& line, Entity& entity, bool is_counted);
  // False: the entities that share these states must take the line one by one.
  [[nodiscard]] bool AdvanceParked(const EntityLine& line, EntityTable::ParkedStates::value_type& parked);

  EntityChecker& checker_;
  EntityTable& table_;
  Timekeeper& time_;
  Tally& tally_;
  const LogProgress& progress_;
  const Setup& setup_ = checker_.side().setup();
  const LineOrder& order_ = setup_.order;
  std::deque<Due> due_;
  FailedEntities failed_{setup_.entities};
  std::deque<Leftover> leftovers_;
  ParkedGroups groups_{checker_, table_};
};

}  // namespace kelpie::entities
