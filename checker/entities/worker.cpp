#include "checker/entities/worker.h"

#include <algorithm>
#include <limits>
#include <unordered_set>
#include <utility>

#include "checker/entities/storage/partition_codec.h"
#include "checker/entities/time/late_lines.h"
#include "checker/eval/work_limit.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::entities {

namespace {

using Cost = EntityChecker::Cost;
using Mapped = EntityChecker::Mapped;

}  // namespace

Worker::Worker(const Setup& setup, std::size_t number, std::size_t count)
    : setup_(setup), number_(number), count_(count) {}

void Worker::Check(Batch& batch) {
  Batch::Share& share = batch.shares[number_];
  progress_.failures = &share.failures;
  for (std::size_t i = 0; i < share.tasks.size(); ++i) {
    for (std::size_t step = 0; step < EntityTable::kPrefetchSteps; ++step) {
      const std::size_t ahead = i + EntityTable::kPrefetchSteps - step;
      if (ahead < share.tasks.size()) table_.Prefetch(share.tasks[ahead].hash, step);
    }
    const Batch::Task& task = share.tasks[i];
    const Batch::Line& line = batch.lines[task.line];
    progress_.now_ns = line.now_ns;
    progress_.index = line.line.position.index;
    SettleDue(false);
    Run(task, line);
    if (!life_.leftovers().empty()) TakeLeftovers();
  }
  progress_.now_ns = batch.now_ns;
  progress_.index = batch.index;
  SettleDue(false);
  share.has_overflow = tally_.overflow.count > 0;
}

void Worker::Run(const Batch::Task& task, const Batch::Line& line) {
  using Kind = Batch::Task::Kind;
  if (task.kind == Kind::kTick) return TakeTick(line);
  const std::string_view key =
      task.kind == Kind::kOne ? std::string_view(line.keys.keys()[task.key]) : std::string_view();
  const Mapped mapped = checker_.Map(line.line, key, task.is_counted);
  if (task.is_counted) ++(mapped == Mapped::kIgnored ? tally_.ignored_count : tally_.taken_count);
  if (mapped == Mapped::kIgnored) return;
  const Moment moment = time_.MomentOf(line.late);
  if (line.late && !line.late->is_slight && task.is_counted) DoubtLateLine(line.line.position, line.late->ahead);
  if (task.kind == Kind::kOne) return TakeForOne(task, line, moment);
  if (task.kind == Kind::kAll && mapped == Mapped::kTaken) return TakeForAll(line, moment, task.is_counted);
  if (task.is_counted && !eval::WorkLimit::is_stopped())
    progress_.failures->push_back(checker_.RejectKeyless(line.line));
}

void Worker::GoToLine(const EntityLine& line, Moment moment, Entry& entry) {
  if (entry.second.has_failed()) return;
  const bool has_mapped = time_.is_declared() ? TakePendingTicks(line, moment, entry) : CatchUp(line, entry);
  if (has_mapped) (void)checker_.Map(line, entry.first, false);
}

bool Worker::TakePendingTicks(const EntityLine& line, Moment moment, Entry& entry) {
  if (!entry.second.timer) life_.ReviveFor(line, entry);  // it leaves its group
  bool has_mapped = false;
  while (const EntityLine* const tick = time_.NextTick(entry, line, moment)) {
    if (TakeMissed(*tick, entry) == nullptr) break;
    has_mapped = true;
  }
  return has_mapped;
}

void Worker::DoubtIfDelayed(const EntityLine& line, const Batch::Lateness& late, const Entry& entry) {
  const EntityTable::Timer* const timer = entry.second.timer.get();
  if (timer == nullptr || !late.is_slight || timer->time <= late.own_time) return;
  // The order of concurrent steps has a doubt of its own.
  if (timer->has_ticked || !order_.IsConcurrent(entry.second.times, line)) DoubtLateLine(line.position, late.ahead);
}

void Worker::DoubtLateLine(const LinePosition& late, const LinePosition& ahead) {
  if (!tally_.doubts.empty() && tally_.doubts.back().is(trace::DoubtKind::kBehindClock)) return;
  const std::string earlier =
      ahead.index == 0 ? "an earlier line" : setup_.files->NameOf(ahead.file) + ":" + std::to_string(ahead.line);
  tally_.doubts.push_back({trace::DoubtKind::kBehindClock,
                           {.file = setup_.files->NameOf(late.file), .line = late.line},
                           "the time of this line is before that of " + earlier +
                               ", so its deadlines may be measured from that later time"});
}

bool Worker::MayBeForgotten(std::uint64_t hash, const EntityLine& line, const Entity& entity) {
  const ForgottenKeys& forgotten = table_.forgotten(PartitionOf(hash));
  if (forgotten.Contains(hash)) return true;
  if (forgotten.has_all()) return false;
  tally_.untested_for_reuse.Note(line.position);
  return entity.frontier.empty() && entity.is_exact;
}

void Worker::TakeForOne(const Batch::Task& task, const Batch::Line& routed, Moment moment) {
  const EntityLine& line = routed.line;
  const std::string& key = routed.keys.keys()[task.key];
  const std::uint64_t hash = task.hash;
  const std::size_t partition = PartitionOf(hash);
  Entry* entry = table_.Find(hash, key);
  const bool is_new = entry == nullptr;
  if (is_new) {
    entry = table_.Add(hash, key);
    if (entry == nullptr) return tally_.overflow.Note(line.position);
    ++tally_.counts.all;
    table_.MakeLive(*entry, unborn_.At(line, key, moment.time)).dropped = entry->second.times = progress_.shared_times;
    time_.Begin(*entry, moment.time);
  } else {
    GoToLine(line, moment, *entry);
  }
  if (routed.late) DoubtIfDelayed(line, *routed.late, *entry);
  entry->second.last = line.position;
  Entity* const entity = life_.Prepare(line, *entry);
  if (entity == nullptr && !life_.leftovers().empty()) return life_.leftovers().push_back({entry, line});
  if (entity == nullptr) return BeginAnewOrSkip(line, moment.time, *entry, task.is_counted);
  life_.Take(line, *entry);
  if (is_new && MayBeForgotten(hash, line, *entity)) {
    entity->kept.origin.loss = Loss::kForgotten;
    entity->frontier.clear();
  } else if (is_new) {
    checker_.AllowEntityStart(key, line, *entity);
  } else if (line.time_ns &&
             (*line.time_ns < entry->second.times.latest_ns || order_.IsTie(entry->second.times, line))) {
    checker_.AllowLateStart(key, line, *entity);
  }
  if (entity->frontier.empty() || entity->is_done) life_.Schedule(*entry);
  for (Entry* const silent : table_.Surplus(partition)) {
    life_.Settle(*silent, true);
    if (silent->second.live && life_.DropLines(*silent, Cost::kStates)) life_.Park(*silent);
  }
}

void Worker::BeginAnewOrSkip(const EntityLine& line, std::int64_t time, Entry& entry, bool is_counted) {
  EntityTable::Slot& slot = entry.second;
  // A line that was skipped may belong after this one.
  const bool is_late = order_.IsConcurrent({slot.unchecked_ns, slot.unchecked_ns}, line);
  if (life_.failed().is_listed(slot.cause) && !is_late && line.position.index > shared_index_ &&
      time >= time_.passed_time() && checker_.IsBeginning(entry.first, line)) {
    Entity entity = unborn_.At(line, entry.first, time);
    checker_.Take(line, entity, true);
    if (!entity.frontier.empty()) {
      ++tally_.counts.all;
      order_.Note(line, slot.times);
      entity.dropped = slot.times;  // a line that is concurrent with this one may belong to the earlier life
      time_.Begin(entry, time);
      time_.NoteTaken(entry, line, false);
      if (table_.MakeLive(entry, std::move(entity)).is_done) life_.Schedule(entry);
      return;
    }
  }
  slot.unchecked_ns = std::max(slot.unchecked_ns, line.time_ns.value_or(LineTimes::kNone));
  life_.failed().NoteUnchecked(slot.cause, line.position, is_counted);
}

void Worker::TakeLeftovers() {
  while (!life_.leftovers().empty()) {
    Lifecycle::Leftover next = std::move(life_.leftovers().front());
    life_.leftovers().pop_front();
    const std::size_t later_count = life_.leftovers().size();
    Entry& entry = *next.entry;
    if (observe::TimeOfTick(next.line.event)) continue;
    const observe::LineKeys keys = checker_.KeysOf(next.line);
    if (keys.keys().empty()) continue;  // it is about all entities, and precedes any new beginning
    const bool is_counted = setup_.entities.key || keys.keys().front() == entry.first;
    const bool has_failed = entry.second.has_failed();
    const bool is_mapped = !has_failed || life_.failed().is_listed(entry.second.cause);
    if (is_mapped) (void)checker_.Map(next.line, entry.first, false);
    const std::int64_t time = is_mapped ? OwnTimeOf(checker_.side(), next.line).value_or(INT64_MIN) : INT64_MIN;
    GoToLine(next.line, {time}, entry);
    if (has_failed) {
      BeginAnewOrSkip(next.line, time, entry, is_counted);
    } else if (Entity* const entity = life_.Prepare(next.line, entry)) {
      life_.Take(next.line, entry);
      if (entity->frontier.empty() || entity->is_done) life_.Schedule(entry);
    } else {
      // Prepare has found a failure, and has put the lines between that and this one in front.
      life_.leftovers().insert(life_.leftovers().end() - static_cast<std::ptrdiff_t>(later_count), std::move(next));
    }
  }
}

bool Worker::CatchUp(const EntityLine& line, Entry& entry, std::optional<std::int64_t> time) {
  const std::span<const EntityLine* const> missed = time_.FindMissed(entry, line, time);
  if (!missed.empty() && entry.second.parked != nullptr) life_.Revive(entry);  // these ticks are not late for it
  for (const EntityLine* const tick : missed) {
    Entity* const entity = TakeMissed(*tick, entry);
    if (entity == nullptr) break;
    if (time_.has_lost_ticks()) entity->kept.origin.loss = Loss::kLateLine;
  }
  return !missed.empty();
}

Entity* Worker::TakeMissed(const EntityLine& tick, Entry& entry) {
  Entity* const entity = life_.Prepare(tick, entry);
  if (entity == nullptr) return nullptr;
  (void)checker_.Map(tick, "", false);
  life_.Take(tick, entry, true);
  return entity;
}

void Worker::TakeTick(const Batch::Line& line) {
  const EntityLine tick = TickOf(line.line, line.tick_time);
  const bool is_counted = number_ == 0 && setup_.entities.shard == 0 && !time_.is_running() && time_.pending().empty();
  if (time_.is_declared()) {
    unborn_.AddPendingTick(tick, line.tick_time, is_counted);
    while (time_.pending().HasFirstPassed(progress_.now_ns)) PassFirstTick();
    return;
  }
  (void)checker_.Map(tick, "", false);
  TakeForKnown(tick);
  unborn_.Take(tick, is_counted);
}

void Worker::PassFirstTick() {
  const EntityLine tick = time_.pending().TakeFirst();
  (void)checker_.Map(tick, "", false);
  TakeForKnown(tick);
  TakeLeftovers();
}

void Worker::TakeForAll(const Batch::Line& routed, Moment moment, bool is_counted) {
  const EntityLine& line = routed.line;
  const std::int64_t time = moment.time;
  const std::deque<PendingTicks::Tick> later = unborn_.TakeBackTicks(time);
  if (time_.log_time() < time) unborn_.AddPendingTick(TickOf(line, time), time, false);
  if (!time_.pending().empty()) {
    while (!time_.pending().empty()) PassFirstTick();
    (void)checker_.Map(line, "", false);
  }
  if (routed.late) {
    if (!moment.is_own && is_counted) DoubtLateLine(line.position, routed.late->ahead);
    for (const Entry* const entry : table_.EntriesWithTimers()) DoubtIfDelayed(line, *routed.late, *entry);
  }
  TakeForKnown(line);
  unborn_.Take(line, is_counted);
  for (const PendingTicks::Tick& tick : later) unborn_.AddPendingTick(tick.line, tick.time, false);
}

void Worker::TakeForKnown(const EntityLine& line) {
  const std::optional<std::int64_t> time = time_.TimeOf(line);
  std::vector<Entry*> takers = time_.FindTakers(line, time);
  bool has_mapped = false;
  for (Entry* const entry : takers) has_mapped = CatchUp(line, *entry, time) || has_mapped;
  if (has_mapped) (void)checker_.Map(line, "", false);
  if (!time || time_.is_running()) life_.AdvanceGroups(line, takers);  // all take the first tick one by one
  if (time) time_.NoteTick(line, *time);
  for (Entry* const entry : takers) {
    const bool was_parked = entry->second.parked != nullptr && time_.is_running();
    Entity* const entity = life_.Prepare(line, *entry);
    if (entity == nullptr) continue;
    life_.Take(line, *entry, time.has_value());
    if (was_parked && !entity->frontier.empty() && life_.DropLines(*entry, Cost::kNothing)) {
      life_.Park(*entry);
    } else if (entity->frontier.empty() || entity->is_done) {
      life_.Schedule(*entry);
    }
  }
  // The line of a declared tick comes after it, and the time of any other line does not depend on a tick.
  if (!time || checker_.side().declarations().tick() == nullptr) order_.Note(line, progress_.shared_times);
  shared_index_ = std::max(shared_index_, line.position.index - (time && time_.is_declared() ? 1 : 0));
}

void Worker::SettleDue(bool is_forced) {
  while (life_.SettleNext(is_forced)) TakeLeftovers();
}

void Worker::TakeWakingTicks(std::vector<Failure>& failures) {
  progress_.failures = &failures;
  if (time_.pending().empty()) return;
  for (Entry* const entry : table_.DueEntries(time_.log_time(), false)) {
    // An entity loses its timer if it fails or joins a group.
    while (entry->second.timer) {
      const EntityLine* const tick = time_.NextWakingTick(*entry, time_.log_time());
      if (tick == nullptr) break;
      const Entity* const entity = TakeMissed(*tick, *entry);
      if (entity != nullptr && (entity->frontier.empty() || entity->is_done)) life_.Schedule(*entry);
    }
    TakeLeftovers();
  }
}

void Worker::Flush(std::vector<Failure>& failures) {
  progress_.failures = &failures;
  SettleDue(true);
}

void Worker::Finish(bool is_read_whole, bool is_closed, std::vector<Failure>& failures) {
  progress_.failures = &failures;
  while (!time_.pending().empty()) PassFirstTick();
  if (!is_read_whole && order_.are_nodes_concurrent) {
    life_.AbandonWaiting();
    shared_index_ = std::numeric_limits<std::uint64_t>::max();
  }
  SettleDue(true);
  std::unordered_set<const EntityTable::ParkedStates::value_type*> counted_groups;
  const bool has_liveness = checker_.stepper().progress() != nullptr;
  for (std::size_t partition = 0; partition < kPartitionCount; ++partition) {
    for (Entry* const known : table_.EntriesOf(partition)) {
      Entry& entry = *known;
      EntityTable::Slot& slot = entry.second;
      if (slot.parked != nullptr && checker_.has_untested() && counted_groups.insert(slot.parked).second)
        checker_.CountTested(FromParkedBytes(slot.parked->first, checker_.stepper()).frontier);
      if (slot.has_failed() || (slot.parked != nullptr && slot.parked->second.is_done)) continue;
      if (slot.parked != nullptr && !has_liveness) {
        ++tally_.counts.open;
        continue;
      }
      Entity& entity = slot.live ? *slot.live : life_.Revive(entry);
      std::optional<Failure> failure = checker_.Finish(entry.first, entity, slot.last, is_closed);
      if (!failure && setup_.entities.key) failure = checker_.Describe(entry.first, entity, is_closed);
      if (failure) life_.Fail(entry, std::move(*failure));
      table_.Clear(entry);
    }
  }
}

Tally Worker::Counts() {
  Tally tally = tally_;
  checker_.AddCounts(tally);
  life_.failed().AddCounts(tally);
  time_.AddNote(tally);
  for (std::size_t partition = 0; partition < kPartitionCount; ++partition)
    tally.counts.forgotten += table_.forgotten(partition).count;
  return tally;
}

std::string Worker::Save() {
  std::string bytes;
  ByteWriter io(bytes);
  life_.groups().ShareAll();
  unborn_.Save(io);
  io(progress_.shared_times, progress_.now_ns, progress_.index);
  for (std::size_t partition = number_; partition < kPartitionCount; partition += count_)
    SavePartition(table_, partition, checker_.stepper(), io);
  return bytes;
}

void Worker::Restore(std::span<const std::string> saved) {
  const auto is_own = [this](std::size_t partition) { return partition % count_ == number_; };
  for (const std::string& bytes : saved) {
    ByteReader io(bytes);
    unborn_.Restore(io);
    io(progress_.shared_times, progress_.now_ns, progress_.index);
    while (!io.is_at_end()) {
      for (Entry* const entry : RestorePartition(io, is_own, checker_.stepper(), table_)) {
        if (entry->second.is_due) life_.Wait(*entry);
      }
    }
  }
}

std::string Worker::SaveFailed() {
  std::string bytes;
  ByteWriter io(bytes);
  io(shared_index_);
  for (std::size_t partition = number_; partition < kPartitionCount; partition += count_) {
    for (const Entry* const entry : table_.EntriesOf(partition)) {
      const auto& [key, slot] = *entry;
      if (slot.has_failed()) io(key, life_.failed().TitleOf(slot.cause), slot.unchecked_ns);
    }
  }
  return bytes;
}

void Worker::RestoreFailed(std::span<const std::string> saved) {
  if (saved.empty()) shared_index_ = progress_.index;
  for (const std::string& bytes : saved) {
    ByteReader io(bytes);
    io(shared_index_);
    while (!io.is_at_end()) {
      std::string key;
      std::string title;
      std::int64_t unchecked_ns = 0;
      io(key, title, unchecked_ns);
      Entry* const entry = table_.Find(HashOfKey(key), key);
      if (entry == nullptr) continue;
      entry->second.cause = life_.failed().NumberOf(title);
      entry->second.unchecked_ns = unchecked_ns;
    }
  }
}

}  // namespace kelpie::entities
