#include "checker/entities/time/timekeeper.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "checker/entities/storage/state_codec.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::entities {

namespace {

using Timer = EntityTable::Timer;

// Of the log's own tick lines. A line that is later than these makes a rejection of its entity inconclusive.
constexpr std::size_t kKeptTicksMax = 64;

bool HasUnknownStates(const Entity& entity) {
  return !entity.is_exact || entity.other || HasRegions(entity.kept.origin.states);
}

// Null: the line shows more or less than one action with one integer.
const observe::ObservedStep* FindBareClaim(const observe::Observation& observation) {
  if (observation.kind != trace::EventKind::kStep || observation.steps.size() != 1) return nullptr;
  const observe::ObservedStep& step = observation.steps.front();
  const bool is_bare = step.action && step.is_disjunct && !step.may_stutter && step.reads.empty() &&
                       step.updates.empty() && step.closed_slots.empty() && !step.terms && !step.formulas &&
                       !step.guess && step.action->bound.empty() && step.action->parameters.size() == 1;
  return is_bare && step.action->parameters[0] && step.action->parameters[0]->is_int() ? &step : nullptr;
}

}  // namespace

Timekeeper::Timekeeper(EntitySide& side, EntityTable& table) : side_(side), table_(table) {
  if (const observe::EntityTick* const tick = side.declarations().tick()) action_.emplace(side, tick->action);
}

std::optional<std::int64_t> Timekeeper::TimeOf(const EntityLine& line) {
  const observe::MappedEntities& declarations = side_.declarations();
  if (declarations.tick() != nullptr) return observe::TimeOfTick(line.event);
  const observe::ObservedStep* const step = FindBareClaim(side_.observation());
  if (step == nullptr || declarations.does_done_read_line()) return std::nullopt;
  if (!action_ && std::ranges::count(other_actions_, step->action_name) == 0 &&
      !action_.emplace(side_, step->action_name).clock()) {
    other_actions_.push_back(step->action_name);
    action_.reset();
  }
  if (!action_ || action_->name() != step->action_name) return std::nullopt;
  return step->action->parameters[0].value_or(eval::Value()).as_int();
}

bool Timekeeper::GoesBack(std::int64_t time) const {
  return time < ticks_.back().time || (time == ticks_.back().time && action_ && action_->is_strict());
}

bool Timekeeper::HasTaken(const Timer& timer, const EntityLine& tick, std::int64_t time) const {
  return is_declared_ ? timer.time >= time : timer.seen >= tick.position.index;
}

std::vector<Timekeeper::Entry*> Timekeeper::FindTakers(const EntityLine& line, std::optional<std::int64_t> time) {
  if (!time && !is_running()) return table_.LiveEntries();
  std::vector<Entry*> takers;
  const auto is_own = [&](const Entry* entry) {
    return time && entry->second.timer && HasTaken(*entry->second.timer, line, *time);
  };
  if (!is_running()) {
    for (std::size_t partition = 0; partition < kPartitionCount; ++partition)
      std::ranges::copy(table_.EntriesOf(partition), std::back_inserter(takers));
    std::erase_if(takers, [&](const Entry* entry) { return entry->second.has_failed() || is_own(entry); });
    return takers;
  }
  // Timers have no lower bound where one of these implies it.
  if (!time || *time < 0 || (GoesBack(*time) && action_ && action_->is_ordered())) {
    takers = table_.EntriesWithTimers();
    std::erase_if(takers, is_own);
    return takers;
  }
  const bool may_be_concurrent = order_.is_open() && side_.declarations().tick() == nullptr &&
                                 (order_.are_nodes_concurrent || line.time_ns < latest_ns_);
  const auto is_concurrent = [&](const Entry* entry) {
    return may_be_concurrent && order_.IsConcurrent(entry->second.times, line);
  };
  for (Entry* const entry : may_be_concurrent ? table_.LiveEntries() : std::vector<Entry*>()) {
    if (is_concurrent(entry)) Reconsider(*entry);
  }
  for (Entry* const entry : table_.DueEntries(*time, GoesBack(*time))) {
    if (is_own(entry)) continue;
    const bool may_sleep =
        entry->second.live && !is_concurrent(entry) && !(GoesBack(*time) && HasUnknownStates(*entry->second.live));
    const std::optional<TimeInterval> quiet = may_sleep ? QuietTimesOf(*entry) : std::nullopt;
    if (quiet && quiet->Has(*time)) {
      Sleep(*entry, *quiet, *time);
    } else {
      takers.push_back(entry);
    }
  }
  return takers;
}

// States that are not known may wake at other times. If ticks compose, a later tick shows whether they allow those
// before it, provided that an earlier one has set their clocks.
std::optional<TimeInterval> Timekeeper::QuietTimesOf(const Entry& entry) {
  const Entity& entity = *entry.second.live;
  if (!action_ || entity.frontier.empty()) return std::nullopt;
  if (HasUnknownStates(entity)) {
    has_unknown_states_ = has_unknown_states_ || (entity.other && !action_->do_ticks_compose());
    if (!action_->do_ticks_compose() || !entry.second.timer->has_ticked) return std::nullopt;
  }
  return action_->QuietTimes(entity.frontier);
}

void Timekeeper::Sleep(Entry& entry, TimeInterval quiet, std::int64_t last_time) {
  const bool is_ordered = action_ && action_->is_ordered();
  if (quiet.low <= 0 || (is_ordered && quiet.low - (action_->is_strict() ? 1 : 0) <= last_time)) quiet.low = INT64_MIN;
  if (is_declared_) {
    // The time of the log never goes back, but a step may have set the clock ahead of it.
    if (quiet.low == INT64_MIN || quiet.low - 1 <= std::max(last_time, entry.second.timer->time)) quiet.low = INT64_MIN;
  } else if (!is_ordered && HasUnknownStates(*entry.second.live) && quiet.low <= last_time) {
    quiet.low = Timer::kWhenBack;
  }
  table_.SetTimer(entry, quiet.low, quiet.high);
}

void Timekeeper::NoteTick(const EntityLine& line, std::int64_t time) {
  if (ticks_.size() == (side_.declarations().tick() != nullptr ? 1 : kKeptTicksMax)) ticks_.pop_front();
  ticks_.push_back({line, time});
}

std::span<const EntityLine* const> Timekeeper::FindMissed(const Entry& entry, const EntityLine& line,
                                                          std::optional<std::int64_t> time) {
  missed_.clear();
  has_lost_ticks_ = false;
  const Timer* const timer = entry.second.timer.get();
  if (timer == nullptr || !is_running() || !action_) return {};
  const bool is_made = side_.declarations().tick() != nullptr;
  for (auto tick = ticks_.rbegin(); tick != ticks_.rend() && !HasTaken(*timer, tick->line, tick->time); ++tick) {
    // Then the tick before it may be the last one before the line.
    const bool may_move = order_.AreConcurrent(tick->line, line) ||
                          (tick + 1 != ticks_.rend() && order_.AreConcurrent(tick[1].line, tick->line));
    if (missed_.empty() && time > tick->time && action_->do_ticks_compose() && (is_made || !may_move)) break;
    missed_.push_back(is_made ? PlaceBefore(tick->line, line, entry) : &tick->line);
    has_lost_ticks_ = may_move && missed_.size() == kKeptTicksMax;
    if (!may_move) break;
  }
  std::ranges::reverse(missed_);
  return missed_;
}

const EntityLine* Timekeeper::PlaceBefore(const EntityLine& tick, const EntityLine& line, const Entry& entry) {
  // The line may precede an earlier step of its entity only if it may precede this tick too.
  if (!order_.AreConcurrent(tick, line) || order_.IsConcurrent(entry.second.times, line)) return &tick;
  // The entity had no part in the line of this tick, so their order is no question.
  moved_ = tick;
  moved_.time_ns = line.time_ns;
  if (order_.are_nodes_concurrent) moved_.run = line.run;
  moved_.event.id.node = line.event.id.node;
  return &moved_;
}

bool Timekeeper::SleepsThrough(Entry& entry, std::int64_t time) {
  if (time < 0) return false;  // as in FindTakers
  const Timer& timer = *entry.second.timer;
  if (table_.LowOf(timer) <= time && time < timer.high->first) return true;
  const std::optional<TimeInterval> quiet = entry.second.live ? QuietTimesOf(entry) : std::nullopt;
  if (!quiet || !quiet->Has(time)) return false;
  Sleep(entry, *quiet, time);
  return true;
}

const EntityLine* Timekeeper::LastTickUntil(std::int64_t time) const {
  if (const PendingTicks::Tick* const tick = pending_.LastUntil(time)) return &tick->line;
  return is_running() && ticks_.back().time <= time ? &ticks_.back().line : nullptr;
}

Moment Timekeeper::MomentOf(const std::optional<Batch::Lateness>& late) const {
  if (!late || !late->is_slight) return {log_time(), !late};
  return {std::max(late->own_time, passed_time()), late->own_time >= passed_time()};
}

bool Timekeeper::HasTickAt(std::int64_t time) const {
  const EntityLine* const last = LastTickUntil(time);
  return last != nullptr && observe::TimeOfTick(last->event) == time;
}

const EntityLine* Timekeeper::FindMissedBefore(const Entry& entry, std::int64_t time) const {
  const EntityLine* const tick = action_ && action_->do_ticks_compose() ? nullptr : LastTickUntil(time - 1);
  return tick != nullptr && observe::TimeOfTick(tick->event) > entry.second.timer->time ? tick : nullptr;
}

const EntityLine* Timekeeper::NextWakingTick(Entry& entry, std::int64_t last_time) {
  const Timer& timer = *entry.second.timer;
  for (const PendingTicks::Tick* tick = pending_.FirstAfter(timer.time); tick != nullptr && tick->time <= last_time;
       tick = pending_.FirstAfter(timer.high->first - 1)) {
    if (SleepsThrough(entry, tick->time)) continue;
    const EntityLine* const missed = FindMissedBefore(entry, tick->time);
    return missed != nullptr ? missed : &tick->line;
  }
  return nullptr;
}

const EntityLine* Timekeeper::NextTick(Entry& entry, const EntityLine& line, Moment moment) {
  const std::int64_t time = moment.time;
  if (entry.second.timer->time >= time) return nullptr;
  // A line that is too late stays concurrent with a tick that wakes its entity.
  if (const EntityLine* const waking = NextWakingTick(entry, moment.is_own ? time - 1 : time)) return waking;
  const EntityLine* const missed = FindMissedBefore(entry, time);
  if (missed != nullptr && !SleepsThrough(entry, time)) return missed;
  if (HasTickAt(time)) return PlaceBefore(*LastTickUntil(time), line, entry);
  moved_ = TickOf(line, time);
  return &moved_;
}

Timer& Timekeeper::MakeDue(Entry& entry, std::int64_t time) {
  Timer& timer = table_.SetTimer(entry, INT64_MIN, time == INT64_MAX ? time : time + 1);
  timer.time = time;
  return timer;
}

void Timekeeper::Begin(Entry& entry, std::int64_t time) {
  if (is_declared_) MakeDue(entry, time);
}

void Timekeeper::NoteTaken(Entry& entry, const EntityLine& line, bool is_tick) {
  latest_ns_ = std::max(latest_ns_, entry.second.times.latest_ns);
  if (!is_running() && side_.declarations().tick() == nullptr) return;
  const std::int64_t time = entry.second.timer ? entry.second.timer->time : passed_time();
  Timer& timer = MakeDue(entry, is_declared_ ? observe::TimeOfTick(line.event).value_or(time) : time);
  timer.seen = line.position.index;
  timer.has_ticked = is_tick;
}

void Timekeeper::Reconsider(Entry& entry) {
  if (entry.second.timer) MakeDue(entry, entry.second.timer->time);
}

void Timekeeper::SetClock(std::int64_t time, Entity& entity) {
  const std::uint32_t clock = action_ ? action_->clock().value_or(0) : 0;
  for (refine::Candidate& candidate : entity.frontier) candidate.state[clock] = eval::Value::Int(time);
  entity.kept.origin.states = EncodeFrontier(entity.frontier, *side_.stepper(), !entity.is_done);
}

void Timekeeper::PutToSleep(Entry& entry) {
  Timer* const timer = entry.second.timer.get();
  if (timer == nullptr) return;
  const std::optional<TimeInterval> quiet = is_running() ? QuietTimesOf(entry) : std::nullopt;
  if (!quiet || !action_) {
    // It joins a group only right after a tick. Until then its timer is due.
    const bool is_in_step = is_running() && timer->has_ticked && timer->time <= passed_time() &&
                            HasTaken(*timer, ticks_.back().line, ticks_.back().time);
    return is_in_step ? table_.DropTimer(entry) : Reconsider(entry);
  }
  Entity& entity = *entry.second.live;
  Sleep(entry, *quiet, ticks_.back().time);
  if (HasRegions(entity.kept.origin.states)) return;
  timer->clock = entity.frontier.front().state[action_->clock().value_or(0)].as_int();
  SetClock(0, entity);
}

void Timekeeper::Revive(Entry& entry) {
  if (!entry.second.timer) {
    if (is_running()) NoteTaken(entry, ticks_.back().line, false);
    return;
  }
  if (const auto clock = std::exchange(entry.second.timer->clock, std::nullopt)) SetClock(*clock, *entry.second.live);
  Reconsider(entry);
}

void Timekeeper::AddNote(Tally& tally) const {
  if (!action_) return;
  const auto add = [&](const tla::Span& span, const std::string& why) {
    const tla::Place place = side_.spec().c.sources->PlaceOf(span);
    const std::string message = "entities took each step of " + action_->name() + ", which is slow, because " + why;
    tally += {.doubts = {{trace::DoubtKind::kEveryTick, {.file = place.file, .line = place.line}, message}}};
  };
  if (action_->obstacle().is_known())
    add(action_->obstacle(), "this does not set the clock or compare it with a bound");
  if (has_unknown_states_) add(action_->span(), "it may do more than miss a deadline in the states of EntityStart");
}

std::string Timekeeper::Save() const {
  std::string bytes;
  if ((!is_running() && pending_.empty()) || !action_) return bytes;
  std::string lines;
  std::vector<std::int64_t> times;
  for (const Tick& tick : ticks_) {
    AppendLine(tick.line, lines);
    times.push_back(tick.time);
  }
  ByteWriter io(bytes);
  io(action_->name(), lines, times, latest_ns_, pending_.Save(*side_.stepper()));
  for (const Entry* const entry : table_.EntriesWithTimers()) {
    const Timer& timer = *entry->second.timer;
    io(entry->first, table_.LowOf(timer), timer.high->first, timer.seen, timer.clock, timer.has_ticked, timer.time);
  }
  return bytes;
}

void Timekeeper::Restore(std::span<const std::string> saved) {
  for (const std::string& bytes : saved) {
    if (bytes.empty()) continue;
    ByteReader io(bytes);
    const auto name = io.Read<std::string>();
    if (!action_) action_.emplace(side_, name);
    std::vector<EntityLine> lines = DecodeLines(io.Read<std::string_view>());
    const auto times = io.Read<std::vector<std::int64_t>>();
    ticks_.clear();
    for (std::size_t i = 0; i < lines.size(); ++i) ticks_.push_back({std::move(lines[i]), times.at(i)});
    latest_ns_ = std::max(latest_ns_, io.Read<std::int64_t>());
    pending_.Restore(io.Read<std::string_view>(), *side_.stepper());
    while (!io.is_at_end()) {
      std::string key;
      TimeInterval quiet;
      Timer read;
      io(key, quiet.low, quiet.high, read.seen, read.clock, read.has_ticked, read.time);
      Entry* const entry = table_.Find(HashOfKey(key), key);
      if (entry == nullptr) continue;
      Timer& timer = table_.SetTimer(*entry, quiet.low, quiet.high);
      std::tie(timer.seen, timer.clock, timer.has_ticked) = std::tie(read.seen, read.clock, read.has_ticked);
      timer.time = read.time;
      if (const auto* const parked = entry->second.parked) table_.Park(*entry, parked->first, parked->second.is_done);
    }
  }
}

}  // namespace kelpie::entities
