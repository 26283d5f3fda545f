#include "checker/entities/entity_pass.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <system_error>
#include <utility>

#include "checker/driver/log/unknown_lines.h"
#include "checker/driver/pass/audits.h"
#include "checker/os/free_memory.h"
#include "checker/os/interrupt.h"
#include "checker/os/shell_quote.h"
#include "checker/refine/time_limit.h"
#include "checker/value/thread_strings.h"
#include "trace/file/log/line_time.h"
#include "trace/file/log/log_parts.h"
#include "trace/file/log/related_logs.h"
#include "trace/file/log/stamp_meanings.h"
#include "trace/file/log/stamp_order.h"
#include "trace/file/run.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/event_names.h"

namespace kelpie::entities {

namespace {

bool IsSupported(const trace::Event& event) {
  using Kind = trace::EventKind;
  return !event.has_input() && (event.kind == Kind::kStep || event.kind == Kind::kObserve ||
                                event.kind == Kind::kMark || event.kind == Kind::kEnd);
}

// The files of which each is the newest part of a log. A finished folder is read with its rotated parts anyway.
std::vector<std::string> NewestParts(const Setup& setup) {
  if (!setup.options.follow) return {setup.path};
  const auto files = trace::file::Follower::FilesOfFolder(setup.path, true);
  return files.ok() && !files->empty() ? *files : std::vector{setup.path};
}

// The part just before a file that is read alone, which need not be the newest one.
std::string FindUnreadPart(const Setup& setup) {
  for (const std::filesystem::path file : NewestParts(setup)) {
    for (const auto& [log, parts] :
         trace::file::LogPartsIn(file.has_parent_path() ? file.parent_path().string() : ".")) {
      const auto own = std::ranges::find(parts, file.filename().string(), &trace::file::LogPart::file);
      if (own != parts.end() && own != parts.begin()) return (file.parent_path() / std::prev(own)->file).string();
    }
  }
  return "";
}

// The logs of a finished folder that have several parts.
std::vector<trace::file::Log> ListRotatedLogs(const driver::TraceInput& input) {
  std::error_code ignored;
  if (input.options().follow || !std::filesystem::is_directory(input.path(), ignored)) return {};
  trace::Result<trace::file::Logs> logs = trace::file::ListLogs(input.path(), input.reading().lanes.reader);
  if (!logs.ok()) return {};
  std::erase_if(logs->all, [](const trace::file::Log& log) { return log.options.log.later_parts.empty(); });
  return std::move(logs->all);
}

// Whether a log with dates has appeared since the checkpoint, so that LineTime of the others would leap by decades.
bool LacksDates(const EntityCheckpoint& checkpoint, const driver::TraceInput& input) {
  const auto& order = input.reading().lanes.reader.stamp_order;
  const std::int64_t then_ns = checkpoint.router.now_ns;
  if (!order || !checkpoint.router.scale_ns || then_ns == LineTimes::kNone || IsDate(then_ns)) return false;
  const auto takes_date = [](const auto& log) { return log.second.first.is_cyclic() && IsDate(log.second.first_ns); };
  return input.moves_line_times() && std::ranges::any_of(order->clocks, takes_date);
}

}  // namespace

EntityPass::EntityPass(Setup& setup, driver::TraceInput& input, driver::EventStream& events, driver::SpecSide& side,
                       driver::Following* following)
    : setup_(setup), input_(input), events_(events), side_(side), following_(following) {}

PassResult EntityPass::Run() {
  if (std::optional<observe::BadInput> bad = Begin()) return {.error = {{std::move(*bad), {}}}};
  if (!result_.is_resumed) result_.unread_part = FindUnreadPart(setup_);
  if (options_.checkpoint.is_wanted()) result_.rotated_logs = ListRotatedLogs(input_);
  if (!result_.is_resumed && !result_.rotated_logs.empty()) result_.oldest_part = result_.rotated_logs.front().path;
  std::optional<eval::CountedStrings> strings;
  if (options_.is_sole_user && options_.jobs == 1) strings.emplace(eval::ThreadStrings::kKeptCount);
  if (!setup_.entities.part_file.empty()) part_.emplace(setup_);
  std::optional<os::Interrupt> interrupt;
  if (checkpoint_file_ && following_ == nullptr) interrupt.emplace();
  const std::size_t worker_count = setup_.entities.jobs;
  batches_.resize(worker_count == 1 ? 1 : 16, {.shares = std::vector<Batch::Share>(worker_count)});
  tickets_.resize(batches_.size());
  WorkerTeam::Run(setup_, worker_count, [this](WorkerTeam& team) {
    team_ = &team;
    Check();
  });
  if (following_ != nullptr) following_->set_idle(nullptr);
  if (worker_count > 1) os::ReleaseFreeMemory();
  result_.read = router_.state();
  if (part_) part_->Finish(result_);
  return std::move(result_);
}

std::optional<observe::BadInput> EntityPass::Begin() {
  const driver::CheckpointOptions& options = options_.checkpoint;
  if (!options.is_wanted()) return findings_.OpenFile();
  EntityCheckpoint& resumed =
      resumed_.emplace(CheckpointOf(setup_, side_.JudgedBy(input_.header(), input_.mappings())));
  // A service gives both options at each start, also at its first.
  std::error_code error;
  const bool is_first_start =
      options.resume == options.file && !std::filesystem::exists(options.resume, error) && !error;
  if (!options.resume.empty() && !is_first_start) {
    auto read = ReadEntityCheckpoint(options.resume, resumed);
    if (!read) return std::move(read.error());
    if (LacksDates(*read, input_))
      return {{"checkpoint-differs",
               "the logs had no dates when the checkpoint was written, and now LineTime takes them from another log",
               options.resume, "", "check the whole folder without --resume"}};
    result_.is_resumed = !IsSuperseded(*read);
    if (result_.is_resumed) resumed = std::move(*read);
  }
  if (result_.is_resumed) {
    setup_.files->Restore(resumed.files);
    router_.Restore(resumed.router, input_.reading().lanes.reader.stamp_meanings);
    findings_.Restore(std::move(resumed.findings));
    std::erase_if(resumed.tally.doubts, [this](const trace::Doubt& doubt) {
      if (doubt.is(trace::DoubtKind::kMissingPart)) result_.unread_part = doubt.place.file;
      if (doubt.is(trace::DoubtKind::kLateStart)) result_.oldest_part = doubt.place.file;
      return doubt.is(trace::DoubtKind::kMissingPart) || doubt.is(trace::DoubtKind::kLateStart);
    });
  }
  position_.emplace(std::move(resumed.parts), options_.follow, [this](const std::string& from, const std::string& to) {
    setup_.files->Rename(from, to);
    findings_.RenameFile(from, to);
    router_.ForgetFileNumber();
  });
  if (!options.file.empty()) {
    if (const trace::Status status = checkpoint_file_.emplace(options.file).Prepare(); !status.ok())
      return {{"no-checkpoint", "the checkpoint cannot be written: " + status.error().message, options.file, "", ""}};
    next_checkpoint_ = Clock::now();
  }
  return findings_.OpenFile();
}

bool EntityPass::IsSuperseded(const EntityCheckpoint& checkpoint) {
  const auto& meanings = input_.reading().lanes.reader.stamp_meanings;
  const auto& files = events_.merged().files();
  if (checkpoint.router.scale_ns || !meanings || files.size() != checkpoint.parts.size()) return false;
  position_.emplace(checkpoint.parts, false, nullptr);
  const auto is_known = [this](const trace::order::FileFacts& file) {
    return !trace::file::IsReadOnce(file.path) && MatchPart(file.path) == LogPosition::Match::kSure;
  };
  return !trace::file::IsReadOnce(setup_.path) && std::ranges::all_of(files, is_known) &&
         (meanings->added_ns() != 0 || input_.moves_line_times());
}

void EntityPass::Check() {
  if (resumed_) {
    ForAll([this](Worker& worker, std::vector<Failure>&) {
      worker.Restore(resumed_->workers);
      worker.RestoreFailed(resumed_->failed);
      worker.time().Restore(resumed_->timers);
    });
    resumed_->workers.clear();
    resumed_->failed.clear();
    resumed_->timers.clear();
  }
  if (following_ != nullptr) following_->set_idle([this] { Idle(); });
  if (result_.is_resumed) CatchUp();
  result_.is_read_whole = !MustStop() && Read(events_) && !os::Interrupt::is_met();
  if (following_ != nullptr) following_->set_idle(nullptr);
  if (position_ && result_.is_read_whole) EndFiles();
  Drain();
  (void)MustStop();
  Conclude();
}

LogPosition::Match EntityPass::MatchPart(const std::string& path) {
  driver::EventStream events(path, input_.reading());
  Batch scratch;
  LogHead head;
  while (const trace::Event* const event = events.Next()) {
    position_->Extend(*event, events.written().line, head);
    if (router_.ReadKeys(*event, events.written(), scratch) || head.size() == LogPosition::kHeadLinesMax) break;
  }
  return position_->MatchOf(head);
}

std::vector<std::string> EntityPass::MovedParts(const std::string& log) {
  using Match = LogPosition::Match;
  std::vector<std::string> parts = trace::file::FindOlderParts(log);
  if (parts.empty() || MatchPart(log) == Match::kSure) return {};
  auto first = parts.end();
  for (auto part = parts.end(); part != parts.begin();) {
    const Match match = MatchPart(*--part);
    if (match != Match::kNone) first = part;
    if (match == Match::kSure) break;
  }
  return {first, parts.end()};
}

std::uint64_t EntityPass::FirstNewLine(const std::string& part) {
  LogPosition position(position_->Save(false), false, [](const std::string&, const std::string&) {});
  driver::EventStream events(part, input_.reading());
  Batch scratch;
  while (const trace::Event* const event = events.Next()) {
    const bool has_keys = router_.ReadKeys(*event, events.written(), scratch);
    if (!position.IsCovered(*event, events.written(), has_keys)) return events.written().line;
  }
  position.EndFiles();
  const std::vector<trace::file::LocatedEvent> held = position.TakeReleased();
  return held.empty() ? 0 : held.front().line;
}

void EntityPass::CatchUp() {
  if (trace::file::IsReadOnce(setup_.path)) return;
  const std::vector<std::string> logs = NewestParts(setup_);
  for (const std::string& log : logs) {
    for (const std::string& part : MovedParts(log)) {
      // Its new lines belong between those of the other logs, and the follower merges only the newest parts.
      if (const std::uint64_t line = logs.size() > 1 ? FirstNewLine(part) : 0; line > 0) {
        result_.error = {{"cannot-follow", "the checkpoint does not cover this line, and its file has been rotated", "",
                          "", "run this command once without --follow, and then again with it"},
                         {.file = part, .line = line}};
        return;
      }
      driver::EventStream events(part, input_.reading());
      if (!Read(events)) return;
      EndFiles();
      std::ranges::copy(events.merged().Warnings(), std::back_inserter(result_.doubts));
    }
  }
}

void EntityPass::EndFiles() {
  position_->EndFiles();
  RouteReleased();
}

bool EntityPass::RouteReleased() {
  std::vector<trace::file::LocatedEvent> lines = position_->TakeReleased();
  for (trace::file::LocatedEvent& line : lines) {
    is_saved_ = false;
    router_.ReadKeys(line.event, line, batches_[filled_]);
    router_.Route(line.event, line, batches_[filled_]);
    if (++unsubmitted_count_ == Batch::kLinesMax) Submit();
  }
  return !lines.empty();
}

bool EntityPass::Read(driver::EventStream& events) {
  while (trace::Event* const event = events.Next()) {
    if (!Take(*event, events)) return false;
  }
  if (events.error()) result_.error = events.error();
  return !result_.error;
}

void EntityPass::LearnClockError(const trace::file::LocatedEvent& first) {
  Drain();  // no worker reads the order now
  lacks_clock_error_ = false;
  LineOrder& order = setup_.order;
  trace::file::Envelope* const fields = input_.reading().lanes.reader.envelope.get();
  // The job has compared the times of the steps, and the reader of a part would count ignored lines too.
  if (part_ && fields != nullptr) return fields->time_decrease_max.reset();
  const bool is_number = fields != nullptr && first.time && !IsDate(*first.time);
  const bool is_in_place = fields != nullptr && order.has_unsorted_times;
  const bool has_nodes = is_in_place && fields->names_node;  // the reader compares only the times of one node
  const bool is_one_writer = is_in_place && !has_nodes && events_.merged().is_as_written();
  const std::int64_t unit =
      is_one_writer || (resumed_ && IsDate(resumed_->router.now_ns)) ? router_.LearnUnit(first) : 1;
  const std::int64_t error = is_in_place ? fields->time_decrease_max.value_or(0) : order.clock_error_ns;
  order.clock_error_ns = std::min(error, INT64_MAX / unit) * unit;
  if (is_in_place) order.lateness_ns = order.clock_error_ns;
  const bool may_grow = options_.checkpoint.is_wanted() && !options_.follow;
  if (!has_nodes && !may_grow) return;
  const std::int64_t second = is_number ? fields->time_scale * unit : trace::file::kNsPerSecond;
  order.lateness_ns = std::max(order.clock_error_ns, kLatenessNsMax / trace::file::kNsPerSecond * second);
}

bool EntityPass::Take(trace::Event& event, const driver::EventStream& events) {
  const trace::file::LocatedEvent& located = events.written();
  if (!IsSupported(event)) [[unlikely]] {
    result_.error = {
        {"entities", "a check by entity takes only steps, and no operations, lost events, inputs or init events",
         std::string(trace::NameOf(event.kind)), "", "use a mapping without Entities"},
        events.where()};
    return false;
  }
  if (lacks_clock_error_ && (located.time || event.hybrid_ns) && !located.is_ignored) [[unlikely]]
    LearnClockError(located);
  const bool is_after_pause = std::exchange(idle_count_, 0) > 0;
  const bool has_keys = !part_ && router_.ReadKeys(event, located, batches_[filled_]);
  if (position_) {
    const bool is_covered = position_->IsCovered(event, located, has_keys);
    if (RouteReleased()) router_.ReadKeys(event, located, batches_[filled_]);
    if (is_covered) return !position_->changed_file() && (following_ != nullptr || !os::Interrupt::is_met());
  }
  Batch& batch = batches_[filled_];
  is_saved_ = false;
  if (part_) {
    result_.error = part_->Route(event, located, router_, batch);
    if (result_.error) return false;
  } else {
    router_.Route(event, located, batch);
  }
  if (++unsubmitted_count_ < Batch::kLinesMax) return !is_after_pause || !MustStop();
  Submit();
  if (MustStop()) return false;
  if (checkpoint_file_ && Clock::now() >= next_checkpoint_) WriteCheckpoint(false);
  return true;
}

// An error of one line or entity is no reason, because the later lines are worth checking.
bool EntityPass::MustStop() {
  if (!result_.error && findings_.write_error()) result_.error = {*findings_.write_error(), {}};
  if (!result_.error && position_ && position_->changed_file()) {
    result_.error = {{"other-trace", "this file begins as one that the checkpoint covers, but has other lines or fewer",
                      "", "a file that has only grown", "check the log from its beginning, without --resume"},
                     {.file = *position_->changed_file()}};
  }
  const refine::TimeLimit* const time_limit = options_.budget.time_limit;
  if (!result_.limit && refine::TimeLimit::IsReached(time_limit)) result_.limit = time_limit->Describe();
  if (!result_.limit && following_ == nullptr && os::Interrupt::is_met()) {
    result_.limit = {NameOf(refine::LimitKind::kInterrupted), router_.state().index,
                     "--resume " + os::QuotePathForShell(options_.checkpoint.file)};
  }
  return result_.error || result_.limit || has_overflow_;
}

// In a file that one process writes, a line that has not come after half a second is not late. One that comes after
// five seconds is too late to precede a tick.
void EntityPass::Idle() {
  constexpr std::uint64_t kPausesBeforeFlush = 25;
  constexpr std::uint64_t kPausesBeforeTicks = 250;
  if (++idle_count_ == 1) Drain();
  if (idle_count_ == 1 && !has_unknown_line_) {
    std::vector<observe::UnknownKinds> by_worker(team_->size());
    ForAll([&](Worker& worker, std::vector<Failure>&) {
      by_worker[worker.number()] = worker.checker().side().mapping().unknown_kinds();
    });
    for (std::size_t i = 1; i < by_worker.size(); ++i) by_worker.front() += by_worker[i];
    has_unknown_line_ = driver::TellOfUnknownLine(by_worker.front(), options_);
  }
  if (idle_count_ == kPausesBeforeTicks) {
    ForAll([](Worker& worker, std::vector<Failure>& failures) { worker.TakeWakingTicks(failures); });
    is_saved_ = false;
  }
  const bool is_one_file = !setup_.order.are_nodes_concurrent || events_.merged().is_as_written();
  if ((idle_count_ == kPausesBeforeFlush || idle_count_ == kPausesBeforeTicks) && is_one_file) {
    ForAll([](Worker& worker, std::vector<Failure>& failures) { worker.Flush(failures); });
    is_saved_ = false;
  }
  if (checkpoint_file_ && !is_saved_ && Clock::now() >= next_checkpoint_ && !MustStop()) WriteCheckpoint(false);
}

void EntityPass::Submit() {
  if (std::exchange(unsubmitted_count_, 0) == 0) return;
  Batch& batch = batches_[filled_];
  router_.EndBatch(batch);
  tickets_[filled_] = team_->Submit([&batch](Worker& worker) { worker.Check(batch); });
  filled_ = (filled_ + 1) % batches_.size();
  Collect(filled_);
  if (refine::SearchProgress* const progress = options_.budget.progress) {
    progress->set_phase(refine::SearchProgress::Phase::kFrontier);
    progress->set_event(router_.state().index);
    progress->set_state_count(0);
  }
}

// What was found after the batch that stops the pass depends on the number of workers, and is left out.
void EntityPass::Collect(std::size_t slot) {
  if (tickets_[slot] == 0) return;
  team_->Wait(std::exchange(tickets_[slot], 0));
  const bool is_stopped = has_overflow_;
  Batch& batch = batches_[slot];
  std::vector<Failure> failures;
  for (Batch::Share& share : batch.shares) {
    std::ranges::move(share.failures, std::back_inserter(failures));
    has_overflow_ = has_overflow_ || share.has_overflow;
    share.failures.clear();
    share.tasks.clear();
  }
  batch.size = 0;
  if (!is_stopped) findings_.Add(std::move(failures));
}

void EntityPass::Drain() {
  Submit();
  for (std::size_t i = 0; i < batches_.size(); ++i) Collect((filled_ + i) % batches_.size());
}

void EntityPass::ForAll(const std::function<void(Worker&, std::vector<Failure>&)>& job) {
  Drain();
  std::vector<std::vector<Failure>> by_worker(team_->size());
  team_->Wait(team_->Submit([&](Worker& worker) { job(worker, by_worker[worker.number()]); }));
  std::vector<Failure> failures;
  for (std::vector<Failure>& of_one : by_worker) std::ranges::move(of_one, std::back_inserter(failures));
  findings_.Add(std::move(failures));
}

Tally EntityPass::Counts() {
  std::vector<Tally> by_worker(team_->size());
  ForAll([&](Worker& worker, std::vector<Failure>&) { by_worker[worker.number()] = worker.Counts(); });
  Tally tally = resumed_ ? resumed_->tally : Tally();
  for (const Tally& of_one : by_worker) tally += of_one;
  return tally;
}

// Writing takes at most a twentieth of the time.
void EntityPass::WriteCheckpoint(bool has_ended) {
  constexpr int kPauseFactor = 20;
  const Clock::time_point begin = Clock::now();
  EntityCheckpoint checkpoint{resumed_->by, resumed_->options};
  checkpoint.tally = Counts();
  if (has_overflow_ || findings_.write_error() || !position_->CanSave()) return;
  // A resumed check would not see an unknown line again.
  if (!checkpoint.tally.unknown.empty()) {
    next_checkpoint_ = Clock::time_point::max();
    return;
  }
  if (!result_.unread_part.empty())
    checkpoint.tally.doubts.push_back(
        {trace::DoubtKind::kMissingPart, {.file = result_.unread_part}, "it was not read"});
  if (!result_.oldest_part.empty())
    checkpoint.tally.doubts.push_back({trace::DoubtKind::kLateStart, {.file = result_.oldest_part}, "it began here"});
  checkpoint.files = setup_.files->All();
  checkpoint.parts = position_->Save(has_ended);
  checkpoint.router = router_.state();
  checkpoint.findings = findings_.state();
  checkpoint.workers.resize(team_->size());
  checkpoint.failed.resize(team_->size());
  checkpoint.timers.resize(team_->size());
  ForAll([&](Worker& worker, std::vector<Failure>&) {
    checkpoint.workers[worker.number()] = worker.Save();
    checkpoint.failed[worker.number()] = worker.SaveFailed();
    checkpoint.timers[worker.number()] = worker.time().Save();
  });
  std::erase(checkpoint.timers, "");
  // An evaluation that the limit has stopped may have left an entity in no state.
  if (refine::TimeLimit::IsReached(options_.budget.time_limit)) return;
  const trace::Status status = checkpoint_file_->Write(CheckpointBytes(checkpoint));
  if (!status.ok()) checkpoint_error_ = status.error().message;
  const std::chrono::duration<double> pause(std::min(options_.checkpoint.seconds, 1e6));
  const Clock::time_point end = Clock::now();
  next_checkpoint_ = end + std::max(std::chrono::duration_cast<Clock::duration>(pause), kPauseFactor * (end - begin));
  is_saved_ = true;
}

// The checkpoint comes first, because the end of this file need not be the end of the log.
void EntityPass::Conclude() {
  if (checkpoint_file_ && !result_.error) WriteCheckpoint(result_.is_read_whole && following_ == nullptr);
  const bool assumes_end = options_.budget.assumes_end && !driver::HasCutOffLine(events_.merged().Warnings(), options_);
  const bool is_closed = result_.is_read_whole && events_.end() && (assumes_end || !events_.end()->FindOpenNode());
  const bool may_finish = !has_overflow_ && !refine::TimeLimit::IsReached(options_.budget.time_limit);
  if (may_finish)
    ForAll([&](Worker& worker, std::vector<Failure>& failures) {
      worker.Finish(result_.is_read_whole, is_closed, failures);
    });
  (void)MustStop();
  std::ranges::copy(events_.merged().Warnings(), std::back_inserter(result_.doubts));
  ForAll([this](Worker& worker, std::vector<Failure>&) {
    if (worker.number() == 0) result_.doubts = worker.checker().line_doubts().WithoutDeclared(result_.doubts);
  });
  result_.tally = Counts();
  if (options_.with_coverage)
    ForAll([this](Worker& worker, std::vector<Failure>&) { worker.checker().ReportConditions(result_.conditions); });
  if (!checkpoint_error_.empty())
    result_.doubts.emplace_back(trace::DoubtKind::kCheckpoint,
                                "the checkpoint could not be written: " + checkpoint_error_);
  if (!result_.is_resumed) return;
  if (router_.has_skipped_pause() &&
      input_.reading().lanes.reader.reads_field(std::string(trace::file::kLineTimeField)))
    result_.doubts.emplace_back(trace::DoubtKind::kMissingDate,
                                "LineTime did not count the pause after the checkpoint");
  if (router_.state().scale_ns.value_or(0) != 0) {
    result_.doubts.emplace_back(
        trace::DoubtKind::kShiftedTime,
        "the times of this checkpoint lack the dates or zones of the log, so LineTime is shifted to "
        "continue them, and a pause of days or a change of zone before it was not counted");
  }
  for (const std::string& file : position_->MissingFiles()) {
    result_.doubts.push_back(
        {trace::DoubtKind::kMissingPart,
         {.file = file},
         "the checkpoint was written while this file was read, and its later lines were not found"});
  }
  if (!position_->has_met_known_part()) {
    result_.doubts.emplace_back(trace::DoubtKind::kCheckpoint,
                                "this log is none that the checkpoint covers, and was taken for their continuation");
  }
}

}  // namespace kelpie::entities
