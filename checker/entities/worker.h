// Checks the entities of some partitions. One thread makes it, uses it and destroys it.
//
//   worker.Check(batch);                       // for each batch, in order
//   worker.Finish(true, is_closed, failures);
//
// A rejected entity waits until no line that is concurrent with the rejected one can come. So does one that is done,
// before it is retired. An entity that has failed for a cause of --accept may begin anew.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/entities/batch.h"
#include "checker/entities/entity_checker.h"
#include "checker/entities/entity_table.h"
#include "checker/entities/failed_entities.h"
#include "checker/entities/time/timekeeper.h"
#include "checker/entities/unborn_entity.h"

namespace kelpie::entities {

class Worker {
 public:
  // It has the partitions that are `number` modulo `count`. `setup` outlives the object.
  Worker(const Setup& setup, std::size_t number, std::size_t count);

  void Check(Batch& batch);
  // For a log that has fallen silent: each entity with a timer takes the pending ticks that it cannot sleep through.
  void TakeWakingTicks(std::vector<Failure>& failures);
  // Ends all waiting of rejected entities and of those that are done.
  void Flush(std::vector<Failure>& failures);
  // At the end of the log. With --entity, that entity is among the failures even if it conforms.
  void Finish(bool is_read_whole, bool is_closed, std::vector<Failure>& failures);
  [[nodiscard]] Tally Counts();

  // Its entities, for a checkpoint.
  [[nodiscard]] std::string Save();
  // `saved`: by all workers of the earlier check, however many they were.
  void Restore(std::span<const std::string> saved);
  // The same for the causes of its failed entities, which a checkpoint may lack. Restore comes first.
  [[nodiscard]] std::string SaveFailed();
  void RestoreFailed(std::span<const std::string> saved);

  [[nodiscard]] std::size_t number() const { return number_; }
  [[nodiscard]] EntityChecker& checker() { return checker_; }
  [[nodiscard]] Timekeeper& time() { return time_; }

 private:
  using Entry = EntityTable::Entry;
  struct Due {
    Entry* entry = nullptr;
    std::int64_t since_ns = 0;
    std::uint64_t since_index = 0;
  };
  // A line that its entity had read when an earlier one was found to fail.
  struct Leftover {
    Entry* entry = nullptr;
    EntityLine line;
  };

  void Run(const Batch::Task& task, const Batch::Line& line);
  void TakeForOne(const Batch::Task& task, const Batch::Line& routed, Moment moment);
  // Gives the entity the ticks before its line, which was mapped last and stays so.
  void GoToLine(const EntityLine& line, Moment moment, Entry& entry);
  // The same under EntityTick. True: it has mapped one.
  bool TakePendingTicks(const EntityLine& line, Moment moment, Entry& entry);
  // Of an entity that has failed. The line was mapped last.
  void BeginAnewOrSkip(const EntityLine& line, std::int64_t time, Entry& entry, bool is_counted);
  // It maps other lines, and must come before the table forgets an entry.
  void TakeLeftovers();
  // Of a new entity that has taken its first line. Once hashes were dropped, a line that Init rejects is sign enough.
  [[nodiscard]] bool MayBeForgotten(std::uint64_t hash, const EntityLine& line, const Entity& entity);
  // Only the first such line gets a doubt.
  void DoubtLateLine(const LinePosition& late, const LinePosition& ahead);
  // Before an entity with a timer takes a late line: only a later step of its own may delay that line without a doubt.
  void DoubtIfDelayed(const EntityLine& line, const Batch::Lateness& late, const Entry& entry);
  void TakeTick(const Batch::Line& line);
  // The first pending tick goes to the entities that have not taken it.
  void PassFirstTick();
  // A line of AllEntities, which was mapped last.
  void TakeForAll(const Batch::Line& routed, Moment moment, bool is_counted);
  // A tick or a line of AllEntities, which was mapped last, for the entities in the table.
  void TakeForKnown(const EntityLine& line);
  // Adds to `takers` the parked entities that cannot take the line in their groups.
  void AdvanceGroups(const EntityLine& line, std::vector<Entry*>& takers);
  // Gives the entity the ticks that it has slept through. True: it has mapped one.
  bool CatchUp(const EntityLine& line, Entry& entry, std::optional<std::int64_t> time = std::nullopt);
  // Null: the entity has failed at an earlier line.
  Entity* TakeMissed(const EntityLine& tick, Entry& entry);
  // These two are about the line that was mapped last.
  void Take(const EntityLine& line, Entry& entry, bool is_tick = false);
  void Advance(const EntityLine& line, Entity& entity, bool is_counted);
  // False: the entities that share these states must take the line one by one.
  [[nodiscard]] bool AdvanceParked(const EntityLine& line, EntityTable::ParkedStates::value_type& parked);
  // Null: the entity has failed at an earlier line.
  [[nodiscard]] Entity* Prepare(const EntityLine& line, Entry& entry);
  // Settles an entity that is rejected or done, now or when its lines have passed.
  void Schedule(Entry& entry);
  void Wait(Entry& entry);
  void SettleDue(bool is_forced);
  void Settle(Entry& entry, bool is_forced);
  bool DropLines(Entry& entry, EntityChecker::Cost cost);
  void Park(Entry& entry);
  Entity& Revive(Entry& entry);
  // The same, for a line that may be concurrent with one which the entity has taken in its group.
  void ReviveFor(const EntityLine& line, Entry& entry);
  void Fail(Entry& entry, Failure failure);

  const Setup& setup_;
  const LineOrder& order_ = setup_.order;
  std::size_t number_;
  std::size_t count_;
  Tally tally_;
  EntityChecker checker_{setup_, tally_};
  EntityTable table_{setup_.entities};
  Timekeeper time_{checker_.side(), table_};
  UnbornEntity unborn_{checker_, time_, tally_};
  LineTimes shared_times_;          // of the lines about all entities
  std::uint64_t shared_index_ = 0;  // of the last of them; `unborn_` is no start for an earlier line
  std::deque<Due> due_;
  FailedEntities failed_{setup_.entities};
  std::deque<Leftover> leftovers_;
  std::int64_t now_ns_ = LineTimes::kNone;
  std::uint64_t index_ = 0;
  std::vector<Failure>* failures_ = nullptr;  // of the present call
};

}  // namespace kelpie::entities
