#include "checker/entities/lifecycle.h"

#include <algorithm>
#include <utility>

#include "checker/entities/storage/state_codec.h"
#include "checker/eval/work_limit.h"

namespace kelpie::entities {

namespace {

// Lines that cannot be dropped without a loss are kept up to this multiple of EntityOptions::kept_lines.
constexpr std::size_t kKeptLinesFactor = 32;

// Only from such an origin does a replay try all orders of the kept lines, and no others.
bool HasListedOrigin(const Entity& entity) {
  return !entity.other && !entity.kept.origin.is_entity_start() && !HasRegions(entity.kept.origin.states);
}

// Of the kept lines up to the failed one. A line that may precede any of them may explain the failure.
LineTimes TimesUntil(const Failure& failure, const LineOrder& order) {
  LineTimes times;
  std::uint64_t count = failure.replay.segment.earlier_count;
  for (const EntityLine& line : DecodeLines(failure.replay.segment.lines)) {
    if (++count <= failure.line_count) order.Note(line, times);
  }
  return failure.time_ns > times.latest_ns ? LineTimes{.latest_ns = failure.time_ns} : times;
}

}  // namespace

Entity* Lifecycle::Prepare(const EntityLine& line, Entry& entry) {
  constexpr std::size_t kBytesPerLineMax = 1'024;  // in the mean
  EntityTable::Slot& slot = entry.second;
  if (slot.parked != nullptr) ReviveFor(line, entry);
  const bool is_full = slot.live && slot.live->kept_count >= kKeptLinesFactor * setup_.entities.kept_lines;
  if (is_full &&
      !(slot.live->has_concurrent_lines && checker_.DropPassedLines(entry.first, progress_.now_ns, *slot.live))) {
    Settle(entry, true);
    if (slot.parked != nullptr) Revive(entry);
    if (slot.live) DropLines(entry, Cost::kSolver);
  }
  const bool is_of_node = !IsNodelessTick(checker_.side(), line);
  const bool is_concurrent = is_of_node && order_.IsConcurrent(slot.times, line);
  // Such a line may also precede the one at which its entity has failed.
  if (is_of_node && order_.IsUnordered(slot.times, line)) tally_.unordered.Note(line.position);
  if (!slot.live) {
    if (is_concurrent) tally_.late_for_failure.Note(line.position);
    // The doubt must not depend on whether the entity was still waiting when this line came.
    if (order_.is_guessed && line.time_ns && *line.time_ns < slot.unchecked_ns) tally_.inverted.Note(line.position);
    return nullptr;
  }
  Entity& entity = *slot.live;
  // Until they have passed, the next line may be concurrent with the kept ones, even if this line is not.
  const bool expects_late_lines = order_.are_nodes_concurrent || entity.has_concurrent_lines;
  const bool may_drop = !expects_late_lines || !line.time_ns || order_.HasPassed(slot.times.latest_ns, *line.time_ns);
  if (is_concurrent) {
    entity.has_concurrent_lines = true;
    entity.is_exact = false;
    if (order_.IsConcurrent(entity.dropped, line)) {
      const bool is_early = entity.kept.earlier_count == 0 && order_.IsConcurrent(progress_.shared_times, line);
      entity.kept.origin.loss = is_early ? Loss::kEarlyLine : Loss::kLateLine;
    }
    const bool is_misplaced = order_.EndsBefore(line, slot.times.latest_ns);
    if (is_misplaced && HasListedOrigin(entity) && !order_.EndsBefore(line, entity.dropped.latest_ns)) {
      entity.frontier.clear();  // the replay sorts the lines
    } else if (is_misplaced || (order_.is_guessed && !order_.IsTie(slot.times, line))) {
      tally_.inverted.Note(line.position);
    }
  } else if (const std::size_t count_max = setup_.entities.kept_lines;
             (entity.kept_count >= count_max || entity.kept.lines.size() > count_max * kBytesPerLineMax) &&
             !entity.frontier.empty() && may_drop) {
    DropLines(entry, Cost::kSolver);
  }
  if (is_of_node) order_.Note(line, slot.times);
  return &entity;
}

void Lifecycle::Take(const EntityLine& line, Entry& entry, bool is_tick) {
  constexpr std::uint32_t kTicksBeforeReplay = 3;
  Entity& entity = *entry.second.live;
  Advance(line, entity, true);
  // Concurrent lines may keep an entity awake until a replay has found the states of all their orders.
  entity.tick_count = is_tick ? entity.tick_count + 1 : 0;
  if (entity.tick_count == kTicksBeforeReplay && entity.has_concurrent_lines && !entity.is_exact &&
      IsNodelessTick(checker_.side(), line) && HasListedOrigin(entity))
    (void)checker_.Resolve(entry.first, entity);
  time_.NoteTaken(entry, line, is_tick);
}

// A tick has no fields that EntityDone could read.
void Lifecycle::Advance(const EntityLine& line, Entity& entity, bool is_counted) {
  const bool stays_done =
      entity.is_done && observe::TimeOfTick(line.event) && checker_.side().declarations().does_done_read_line();
  checker_.Take(line, entity, is_counted);
  if (stays_done && !entity.frontier.empty()) entity.is_done = true;
}

bool Lifecycle::AdvanceParked(const EntityLine& line, EntityTable::ParkedStates::value_type& parked) {
  Entity entity = FromParkedBytes(parked.first, checker_.stepper());
  if (entity.other) return false;
  Advance(line, entity, false);
  if (entity.frontier.empty() || !entity.is_exact) return false;
  // Each member needs its own record of the line that violates a temporal property.
  const bool has_record = entity.earlier.has_value();
  if (!has_record && checker_.HasViolatedProperty(entity)) return false;
  checker_.DropLines("", entity, Cost::kNothing);
  if (!has_record) entity.earlier.reset();
  parked.second.is_done = entity.is_done;
  table_.ReplaceParked(parked, ParkedBytes(entity));
  return true;
}

void Lifecycle::AdvanceGroups(const EntityLine& line, std::vector<Entry*>& takers) {
  groups_.PrepareForLine();
  bool is_any_marked = false;
  for (EntityTable::ParkedStates::value_type* const parked : table_.AllParked()) {
    parked->second.is_marked = !AdvanceParked(line, *parked);
    is_any_marked = is_any_marked || parked->second.is_marked;
  }
  for (std::size_t partition = 0; is_any_marked && partition < kPartitionCount; ++partition) {
    for (Entry* const entry : table_.EntriesOf(partition)) {
      if (entry->second.parked != nullptr && entry->second.parked->second.is_marked) takers.push_back(entry);
    }
  }
}

void Lifecycle::Schedule(Entry& entry) {
  if (entry.second.is_due) return;
  order_.HasPassed(entry.second.times.latest_ns, progress_.now_ns) ? Settle(entry, false) : Wait(entry);
}

void Lifecycle::Wait(Entry& entry) {
  entry.second.is_due = true;
  due_.push_back({&entry, progress_.now_ns, progress_.index});
}

bool Lifecycle::SettleNext(bool is_forced) {
  constexpr std::uint64_t kWaitedLinesMax = 200'000;  // for a log whose time stands still
  if (due_.empty()) return false;
  const Due due = due_.front();
  const bool is_overdue = is_forced || progress_.index - due.since_index > kWaitedLinesMax;
  if (!is_overdue && !order_.HasPassed(due.since_ns, progress_.now_ns)) return false;
  due_.pop_front();
  due.entry->second.is_due = false;
  Settle(*due.entry, is_overdue);
  return true;
}

void Lifecycle::AbandonWaiting() {
  for (const Due& due : due_) {
    if (due.entry->second.live) due.entry->second.live->kept.origin.loss = Loss::kLateLine;
  }
}

void Lifecycle::Settle(Entry& entry, bool is_forced) {
  if (!entry.second.live) return;
  Entity& entity = *entry.second.live;
  if (entity.frontier.empty()) {
    std::optional<Failure> failure = checker_.Resolve(entry.first, entity);
    if (failure && !is_forced && !order_.HasPassed(TimesUntil(*failure, order_).latest_ns, progress_.now_ns))
      return Wait(entry);
    if (failure) return Fail(entry, std::move(*failure));
  }
  if (!entity.is_done || setup_.entities.key) return;
  if (!is_forced && !order_.HasPassed(entry.second.times.latest_ns, progress_.now_ns)) return Wait(entry);
  if (DropLines(entry, Cost::kNothing) && entity.is_done) Park(entry);
}

bool Lifecycle::DropLines(Entry& entry, Cost cost) {
  Entity& entity = *entry.second.live;
  if (!checker_.DropLines(entry.first, entity, cost)) return false;
  entity.dropped = entry.second.times;
  time_.Reconsider(entry);
  return true;
}

void Lifecycle::Park(Entry& entry) {
  Entity& entity = *entry.second.live;
  entry.second.line_count = entity.kept.earlier_count;
  if (!checker_.HasViolatedProperty(entity)) entity.earlier.reset();  // before its clock is cleared
  time_.PutToSleep(entry);
  groups_.Park(entry, entity);
}

Entity& Lifecycle::Revive(Entry& entry) {
  Entity entity = groups_.EntityOf(entry);
  entity.kept.earlier_count = entry.second.line_count;
  entity.dropped = entry.second.times;
  Entity& revived = table_.MakeLive(entry, std::move(entity));
  time_.Revive(entry);
  return revived;
}

void Lifecycle::ReviveFor(const EntityLine& line, Entry& entry) {
  Entity& revived = Revive(entry);
  if (IsDeclaredTick(checker_.side(), line) || !order_.IsConcurrent(progress_.shared_times, line)) return;
  revived.kept.origin.loss = Loss::kLateLine;
  if (order_.EndsBefore(line, progress_.shared_times.latest_ns)) tally_.inverted.Note(line.position);
}

// After a stop, an evaluation fails whatever the entity did.
void Lifecycle::Fail(Entry& entry, Failure failure) {
  LineTimes& times = entry.second.times;
  const LineTimes until = TimesUntil(failure, order_);
  if (order_.are_nodes_concurrent) {
    times = {.latest_ns = until.latest_ns, .writer = until.latest_ns == LineTimes::kNone ? times.writer : 0};
  } else if (until.latest_ns != times.latest_ns) {
    times = until;
  }
  table_.Clear(entry);
  table_.DropTimer(entry);
  if (eval::WorkLimit::is_stopped()) return;
  checker_.CountTested(failure.tested);
  entry.second.cause = failed_.NumberOf(failure.cause);
  entry.second.unchecked_ns = failure.time_ns;
  if (!failure.replay.is_at_end) {
    const Segment& segment = failure.replay.segment;
    std::vector<EntityLine> lines = DecodeLines(segment.lines);
    for (; !lines.empty() && segment.earlier_count + lines.size() > failure.line_count; lines.pop_back())
      leftovers_.push_front({&entry, std::move(lines.back())});
  }
  progress_.failures->push_back(std::move(failure));
}

}  // namespace kelpie::entities
