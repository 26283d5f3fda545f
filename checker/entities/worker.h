// Checks the entities of some partitions. One thread makes it, uses it and destroys it.
//
//   worker.Check(batch);                       // for each batch, in order
//   worker.Finish(true, is_closed, failures);
//
// It decides which entity takes which line or tick. An entity that has failed for a cause of --accept may begin anew.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/entities/batch.h"
#include "checker/entities/lifecycle.h"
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
  // Gives the entity the ticks that it has slept through. True: it has mapped one.
  bool CatchUp(const EntityLine& line, Entry& entry, std::optional<std::int64_t> time = std::nullopt);
  // Null: the entity has failed at an earlier line.
  Entity* TakeMissed(const EntityLine& tick, Entry& entry);
  void SettleDue(bool is_forced);

  const Setup& setup_;
  const LineOrder& order_ = setup_.order;
  std::size_t number_;
  std::size_t count_;
  Tally tally_;
  EntityChecker checker_{setup_, tally_};
  EntityTable table_{setup_.entities};
  Timekeeper time_{checker_.side(), table_};
  UnbornEntity unborn_{checker_, time_, tally_};
  LogProgress progress_;
  Lifecycle life_{checker_, table_, time_, tally_, progress_};
  std::uint64_t shared_index_ = 0;  // of the last line about all entities; `unborn_` is no start for an earlier line
};

}  // namespace kelpie::entities
