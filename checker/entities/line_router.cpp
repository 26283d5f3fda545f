#include "checker/entities/line_router.h"

#include <algorithm>
#include <utility>

#include "checker/entities/entity_table.h"
#include "trace/file/log/inner_lines.h"
#include "trace/file/log/related_logs.h"
#include "trace/file/log/stamp_meanings.h"

namespace kelpie::entities {

void ListShards(const trace::Event& event, const observe::LineKeys& keys, std::uint64_t turn, std::size_t shard_count,
                std::vector<std::size_t>& shards) {
  shards.clear();
  if (keys.is_all()) return;
  if (keys.keys().empty() && !trace::file::HasReaderNotes(event)) shards.push_back(turn % shard_count);
  for (const std::string& key : keys.keys()) {
    const std::size_t shard = StableHash(key) % shard_count;
    if (std::ranges::count(shards, shard) == 0) shards.push_back(shard);
  }
}

bool LineRouter::ReadKeys(const trace::Event& event, const trace::file::LocatedEvent& located, Batch& batch) {
  observe::LineKeys& keys = batch.lines[batch.size].keys;
  // A worker reports the error if a rule takes the line.
  if (event.claims.empty() || mapping_.ReadKeys(event, {located.file, located.line}, keys)) keys.Clear();
  return keys.is_all() || !keys.keys().empty();
}

// A number is stored with six decimals. It counts seconds if it equals the stamp of its line.
std::int64_t LineRouter::LearnUnit(const trace::file::LocatedEvent& first) {
  constexpr std::int64_t kNsPerMillionth = 1'000;
  const bool counts_seconds =
      first.stamp_ns && first.time && *first.stamp_ns / trace::file::kNsPerSecond == *first.time / 1'000'000;
  return unit_ = counts_seconds && IsDate(*first.stamp_ns) ? kNsPerMillionth : 1;
}

// The file after a checkpoint counts its days anew if it has no dates. A released checkpoint may hold the stamps of
// lines that declare a number.
std::int64_t LineRouter::OnClockOfCheckpoint(std::int64_t time, bool is_step) {
  using trace::file::kNsPerDay;
  const auto time_ns = static_cast<std::int64_t>(static_cast<std::uint64_t>(time) * unit_);
  if (is_step && std::exchange(is_resumed_, false) && !IsDate(time_ns) && time_ns >= 0 &&
      time_ns + state_.clock_shift_ns + kNsPerDay / 2 < state_.now_ns) {
    const std::int64_t gap_ns = state_.now_ns - time_ns;
    state_.clock_shift_ns = IsDate(state_.now_ns) ? gap_ns : (gap_ns + kNsPerDay / 2) / kNsPerDay * kNsPerDay;
  }
  return IsDate(time_ns) ? time_ns : time_ns + state_.clock_shift_ns;
}

bool LineRouter::IsStep(const trace::Event& event, const LinePosition& position) {
  if (has_ticks() && mapping_.entities()->tick()->kind == observe::EntityTick::Kind::kDeclared) return true;
  return event.kind != trace::EventKind::kStep ||
         rules_->IsStep({.event = event, .file = setup_.files->NameOf(position.file), .line = position.line});
}

void LineRouter::FindLastStep(const Batch& batch) {
  for (std::size_t i = batch.size; setup_.order.is_guessed && i > searched_count_; --i) {
    const EntityLine& line = batch.lines[i - 1].line;
    if (!line.time_ns || !IsStep(line.event, line.position)) continue;
    state_.run.last_ns = *line.time_ns;
    break;
  }
  searched_count_ = batch.size;
}

// Asking the rules costs nearly as much as checking the line, so only a stamp that is out of place is a reason. One
// that leaps ahead would end the wait for late lines, which a second check of a finished log corrects.
bool LineRouter::TakeStamp(const trace::Event& event, const LinePosition& position, std::int64_t time_ns,
                           const Batch& batch) {
  if (const std::int64_t above_ns = std::exchange(previous_ns_, time_ns); time_ns >= above_ns) {
    const bool is_only_check =
        setup_.options.follow || setup_.options.checkpoint.is_wanted() || !setup_.entities.part_file.empty();
    return !is_only_check || setup_.order.MayBeLate(above_ns, time_ns) || IsStep(event, position);
  }
  FindLastStep(batch);
  const bool is_step = IsStep(event, position);
  if (is_step) state_.run.Add(time_ns);
  previous_ns_ = state_.run.last_ns;
  return is_step;
}

// A log without dates counts its days from its own beginning, so the next file may seem to begin before the last one.
std::optional<std::int64_t> LineRouter::TimeOf(const trace::Event& event, const trace::file::LocatedEvent& located) {
  constexpr std::int64_t kYear1973Ns = 100'000'000'000'000'000;
  const LineOrder& order = setup_.order;
  if (order.are_nodes_concurrent && !order.has_clock) return std::nullopt;
  // The stamp of an ignored line would end the wait for late lines, which only a followed log needs.
  const bool has_time = !located.is_ignored || setup_.options.follow;
  if (order.are_nodes_concurrent) {
    // The reader has raised the `hybrid_ns` of a late line to that of the line above it.
    const auto& time = order.has_unsorted_times && has_time && located.time ? located.time : event.hybrid_ns;
    return time ? std::optional(OnClockOfCheckpoint(*time, !located.is_ignored)) : std::nullopt;
  }
  if (!has_time || !located.stamp_ns) return std::nullopt;
  const std::int64_t time_ns = *located.stamp_ns;
  if (std::exchange(is_resumed_, false) && state_.now_ns < kYear1973Ns && time_ns < state_.now_ns &&
      setup_.order.HasPassed(time_ns, state_.now_ns))
    shift_ns_ = state_.now_ns - time_ns;
  return time_ns + shift_ns_;
}

std::optional<std::int64_t> LineRouter::TakeTick(const trace::Event& event, const trace::file::LocatedEvent& located,
                                                 const Batch& batch) {
  using Kind = observe::EntityTick::Kind;
  const observe::EntityTick* const tick = mapping_.entities()->tick();
  late_time_.reset();
  if (tick == nullptr || event.claims.empty() || !trace::file::ContinuationOf(event).is_record()) return std::nullopt;
  if (tick->kind != Kind::kDeclared) {
    const observe::LineKeys& keys = batch.lines[batch.size].keys;
    if (keys.is_all()) state_.tick_time.reset();  // its rule may set the clock of each entity
    if (keys.keys().empty() || (event.kind != trace::EventKind::kStep && event.kind != trace::EventKind::kObserve))
      return std::nullopt;
    mapping_.entities()->Select(keys.keys().front());
  }
  // A worker reports the error if a rule takes the line.
  const std::optional<std::int64_t> time = mapping_.ReadTime(event, {located.file, located.line});
  if (tick->kind == Kind::kDeclared && time < state_.tick_time) late_time_ = time;
  const bool is_new =
      tick->kind == Kind::kDeclared ? time > state_.tick_time : time != state_.tick_time || tick->kind == Kind::kOfLine;
  return time && is_new ? state_.tick_time = time : std::nullopt;
}

// A single log goes on under any name, as when --resume is given the next file.
std::uint64_t LineRouter::CountInLog(const std::string& file) {
  const auto [name, is_new] = log_names_.try_emplace(file);
  if (is_new) {
    const auto oldest = setup_.oldest_parts.find(file);
    name->second = trace::file::LogNameOf(oldest == setup_.oldest_parts.end() ? file : oldest->second);
  }
  std::uint64_t& count = state_.counts_by_log[name->second];
  return count = setup_.oldest_parts.empty() ? state_.index : count + 1;
}

bool LineRouter::AddTasks(const trace::Event& event, Batch& batch) {
  using Kind = Batch::Task::Kind;
  const driver::EntityOptions& options = setup_.entities;
  const observe::LineKeys& keys = batch.lines[batch.size].keys;
  const auto line = static_cast<std::uint16_t>(batch.size);
  const std::size_t worker_count = batch.shares.size();
  const bool is_first_shard = options.shard == 0;
  if (keys.is_all()) {
    for (Batch::Share& share : batch.shares)
      share.tasks.push_back({line, 0, 0, Kind::kAll, is_first_shard && &share == batch.shares.data()});
    return true;
  }
  if (keys.keys().empty()) {
    if (options.key) return false;
    // The doubts about continued and damaged lines need all of those in one place.
    const bool is_noted = trace::file::HasReaderNotes(event);
    if (!is_noted && (state_.index - piece_begin_) % options.shard_count != options.shard) return false;
    const std::size_t worker = is_noted ? 0 : state_.index / options.shard_count % worker_count;
    batch.shares[worker].tasks.push_back({line, 0, 0, Kind::kKeyless, !is_noted || is_first_shard});
    return true;
  }
  bool is_routed = false;
  for (std::size_t key = 0; key < keys.keys().size(); ++key) {
    const std::string& text = keys.keys()[key];
    const std::uint64_t hash = StableHash(text);
    const bool is_own = options.key ? text == *options.key : hash % options.shard_count == options.shard;
    ++(is_own ? state_.own_pairs : state_.foreign_pairs);
    if (!is_own) continue;
    batch.shares[PartitionOf(MixedHash(hash)) % worker_count].tasks.push_back(
        {line, static_cast<std::uint16_t>(key), MixedHash(hash), Kind::kOne, key == 0 || options.key.has_value()});
    is_routed = true;
  }
  return is_routed;
}

// Earlier releases counted the days of a date such as 03/16/2026 from the first line, and read no name of a zone.
const trace::file::LocatedEvent& LineRouter::OnStoredScale(trace::Event& event, const trace::file::LocatedEvent& line) {
  using trace::file::kNsPerDay;
  const bool has_date = IsDate(line.time.value_or(0));
  const std::optional<std::int64_t> time_ns = has_date ? line.time : line.stamp_ns ? line.stamp_ns : event.hybrid_ns;
  if (!time_ns) return line;
  if (!state_.scale_ns) {
    const std::int64_t added_ns = meanings_ && time_ns == line.stamp_ns.value_or(*time_ns) ? meanings_->added_ns() : 0;
    state_.scale_ns = -added_ns;
    // The checkpoint may have begun in an older file. A line is at most an hour late.
    if (const std::int64_t latest_ns = *time_ns - added_ns + trace::file::kNsPerHour;
        added_ns > kNsPerDay && latest_ns < state_.now_ns)
      *state_.scale_ns += ((state_.now_ns - latest_ns) / kNsPerDay + 1) * kNsPerDay;
  }
  scaled_ = line;
  for (auto* const time : {&scaled_.stamp_ns, &event.wall_ns, &event.hybrid_ns}) {
    if (*time) **time += *state_.scale_ns;
  }
  if (has_date) *scaled_.time += *state_.scale_ns;
  return scaled_;
}

bool LineRouter::Route(trace::Event& event, const trace::file::LocatedEvent& written, Batch& batch) {
  const trace::file::LocatedEvent& located = state_.scale_ns == 0 ? written : OnStoredScale(event, written);
  if (!file_ || located.file != file_name_) {
    file_name_ = located.file;
    file_ = setup_.files->NumberOf(file_name_);
  }
  std::optional<std::int64_t> time_ns = TimeOf(event, located);
  batch.index = ++state_.index;
  const LinePosition position{state_.index, located.line, *file_};
  if (time_ns && setup_.order.is_guessed && !TakeStamp(event, position, *time_ns, batch)) time_ns.reset();
  std::uint64_t run = state_.run.number;
  if (setup_.order.has_unsorted_times && !located.is_ignored) {
    Run& own = state_.runs_by_node.try_emplace(event.id.node, Run{run}).first->second;
    if (!time_ns && own.last_ns != LineTimes::kNone) time_ns = own.last_ns;
    run = own.Add(time_ns.value_or(LineTimes::kNone));
  }
  batch.now_ns = state_.now_ns = std::max(state_.now_ns, time_ns.value_or(LineTimes::kNone));
  if (setup_.entities.shard_count > 1 && setup_.entities.part_file.empty()) {
    content_.clear();
    AppendContent(event, content_);
    state_.digest = StableHash(content_, state_.digest + 1);
  }
  const std::uint64_t number_in_log = setup_.does_start_count_lines ? CountInLog(located.file) : 0;
  if (shift_ns_ != 0 && event.wall_ns && event.wall_ns == located.stamp_ns) *event.wall_ns += shift_ns_;
  const std::optional<std::int64_t> tick_time = TakeTick(event, located, batch);
  const auto add_ticks = [&batch] {
    for (Batch::Share& share : batch.shares)
      share.tasks.push_back({.line = static_cast<std::uint16_t>(batch.size), .kind = Batch::Task::Kind::kTick});
  };
  const bool is_tick_first = tick_time && mapping_.entities()->tick()->kind == observe::EntityTick::Kind::kDeclared;
  if (is_tick_first) {
    add_ticks();
    last_tick_ = position;
  }
  const bool is_own = AddTasks(event, batch) || tick_time;  // FindLastStep needs the other lines too
  if (tick_time && !is_tick_first) add_ticks();
  Batch::Line& routed = batch.lines[batch.size++];
  routed.tick_time = tick_time.value_or(0);
  routed.late.reset();
  if (late_time_) {
    // The reader may have raised the time, which then does not show that the line is late.
    const bool is_rounded = setup_.order.are_nodes_concurrent && located.stamp_ns && located.stamp_ns != time_ns;
    const bool is_slight =
        time_ns && (*time_ns < state_.now_ns || is_rounded) && setup_.order.MayBeLate(*time_ns, state_.now_ns);
    routed.late = {*late_time_, last_tick_, is_slight};
  }
  routed.now_ns = state_.now_ns;
  routed.line.position = position;
  routed.line.offset = located.offset;
  routed.line.number_in_log = number_in_log;
  routed.line.time_ns = time_ns;
  routed.line.run = run;
  TakeEvent(event, routed.line);
  return is_own;
}

}  // namespace kelpie::entities
