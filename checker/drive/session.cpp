#include "checker/drive/session.h"

#include <algorithm>
#include <chrono>
#include <deque>
#include <utility>

#include "checker/base/assert.h"
#include "checker/drive/replay/saved_runs.h"
#include "checker/drive/replay/shrinker.h"
#include "checker/drive/run/totals.h"
#include "checker/drive/strategy/round_chooser.h"
#include "checker/os/interrupt.h"
#include "checker/refine/verdict_builder.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::drive {

namespace {

using refine::Verdict;
using refine::VerdictBuilder;
using report::CheckCase;

constexpr std::uint64_t kHangsMax = 3;  // with --keep-going, since each takes the whole --timeout

// Lists what a replay has not sent as it was recorded.
void ReportSkipped(const Replayer& replayer, bool is_complete, Replay& replay, refine::CheckResult& result) {
  std::vector<Replayer::Skipped> skipped = replayer.skipped();
  for (const RecordedRequest& request : is_complete ? replayer.unsent() : std::span<const RecordedRequest>()) {
    if (KindOfRequest(request.request) == trace::EventKind::kStep) skipped.push_back({&request});
  }
  for (const Replayer::Skipped& one : skipped) {
    const std::string& text = replay.skipped.emplace_back("line " + std::to_string(one.request->line) + ": " +
                                                          RequestText(one.request->request));
    std::string message = std::string("skipped the input at ").append(replay.file).append(", ").append(text);
    if (one.is_replaced) message += ", and sent " + RequestText(one.nearest->request);
    result.AddDoubt({trace::DoubtKind::kSkippedInput, {}, message, "the input at " + text});
  }
}

class Session {
 public:
  explicit Session(const DriveOptions& options) : options_(options), spec_(options), files_(options.out) {}

  tl::expected<DriveResult, std::string> Drive() {
    result_.seed = options_.seed;
    if (!files_.error().empty()) return tl::make_unexpected(files_.error());
    if (Prepare()) {
      for (std::size_t i = 0; i < scripts_.size() && !os::Interrupt::is_met(); ++i) ReplayOne(i);
      if (options_.runs_max > 0 && (failures_.empty() || options_.keeps_going)) Search();
      Conclude();
    }
    StopAdapters();
    for (auto& [reasons, failure] : failures_)
      (result_.failure ? result_.further_failures.emplace_back() : result_.failure.emplace()) = std::move(failure);
    if (!error_.empty()) return tl::make_unexpected(error_);
    result_.files = files_.Commit();
    if (!files_.error().empty()) return tl::make_unexpected(files_.error());
    result_.seconds = Seconds();
    result_.is_interrupted = os::Interrupt::is_met();
    for (CheckCase& c : result_.cases) {
      if (c.trace == kAllRunsName) c.seconds = result_.seconds;
    }
    return std::move(result_);
  }

 private:
  struct Failure {
    std::vector<Reason> reasons;  // before and after shrinking
    FailedRun run;
  };

  [[nodiscard]] double Seconds() const {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin_).count();
  }

  // These return false when the result or `error_` says what went wrong.
  bool Prepare() {
    const std::size_t jobs = std::clamp<std::uint64_t>(options_.runs_max, 1, std::max<std::size_t>(options_.jobs, 1));
    std::vector<driver::SpecSide> sides;
    while (sides.size() < jobs) {
      auto side = spec_.Load();
      if (!side) return Fail(std::move(side.error()));
      sides.push_back(std::move(*side));
    }
    blank_ = sides.front().c;
    blank_.trace = kAllRunsName;
    blank_.result.spec = blank_.program->spec->name;
    auto wanted = spec_.ReadGoals(sides.front());
    if (!wanted) error_ = wanted.error();
    if (!wanted || !ReadReplays() || !StartAdapters(jobs)) return false;
    auto lister = InputLister::Make(sides.front(), adapters_.front().hello(), std::move(*wanted), options_.seed);
    if (!lister) return Blame(0, {.error = std::move(lister.error()), .line = adapters_.front().hello_line()});
    lister_ = std::move(*lister);
    Fingerprints fingerprints;
    const bool needs_graph = options_.strategy != Strategy::kRandom && options_.runs_max > 0;
    if (const eval::Status error = needs_graph ? fingerprints.UseSymmetry(lister_->evaluator()) : std::nullopt) {
      VerdictBuilder::Fail(blank_.result, *error, std::nullopt);
      return Fail(blank_);
    }
    graph_.emplace(*lister_, std::move(fingerprints), needs_graph ? options_.states_max : 0, options_.depth_max);
    strategies_.emplace(*graph_, options_, lister_->hello().size());
    tally_.emplace(*lister_, !options_.check.maps.empty());
    for (std::size_t job = 0; job < jobs; ++job)
      runners_.emplace_back(adapters_[job], std::move(sides[job]), spec_.HeaderOf(""), *lister_, *graph_, *tally_);
    return true;
  }

  bool Fail(CheckCase c) {
    result_.cases.push_back(std::move(c));
    return false;
  }

  // For a fault outside of a run.
  bool Blame(std::size_t job, const AdapterFault& fault) {
    CheckCase c = blank_;
    ReportFault(fault, options_, c.result, std::nullopt);
    shown_job_ = job;
    result_.is_adapter_at_fault = fault.kind != AdapterFault::Kind::kInterrupted;
    return Fail(std::move(c));
  }

  bool ReadReplays() {
    for (const std::string& file : options_.replays) {
      auto run = saved_.Read(file, *blank_.program);
      if (run) {
        scripts_.push_back(std::move(*run));
        continue;
      }
      blank_.trace = file;
      VerdictBuilder::RejectInput(blank_.result, std::move(run.error().bad), std::move(run.error().where));
      return Fail(blank_);
    }
    return true;
  }

  bool StartAdapters(std::size_t count) {
    for (std::size_t job = 0; job < count; ++job) adapters_.emplace_back(options_, job).Launch();
    for (std::size_t job = 0; job < count; ++job) {
      if (const std::optional<AdapterFault> fault = adapters_[job].Start()) return Blame(job, *fault);
      if (adapters_[job].hello() == adapters_.front().hello()) continue;
      return Blame(job, {.error = {"bad-hello", "the adapters of two jobs list different inputs", "", "", ""}});
    }
    return true;
  }

  void StopAdapters() {
    const auto conforms = [](const CheckCase& c) { return c.result.verdict == Verdict::kConforms; };
    for (Adapter& adapter : adapters_) adapter.CloseInput();
    for (std::size_t job = 0; job < adapters_.size(); ++job) {
      const bool has_run = adapters_[job].is_running() && job < runners_.size() && runners_[job].run().conforms;
      const std::optional<AdapterFault> fault = adapters_[job].Stop();
      if ((fault || (has_run && adapters_[job].has_bad_exit() && !os::Interrupt::is_met())) &&
          std::ranges::all_of(result_.cases, conforms)) {
        std::erase_if(result_.cases, [](const CheckCase& c) { return c.trace == kAllRunsName; });
        if (fault) Blame(job, *fault);
        if (!fault) ReportBadExit(runners_[job]);
      }
      files_.Write(adapters_.size() == 1 ? "adapter.log" : "adapter-" + std::to_string(job) + ".log",
                   adapters_[job].log());
    }
    if (!adapters_.empty() && failures_.empty()) result_.log = adapters_[shown_job_].latest_log();
  }

  // The saved run is the adapter's last one, although any of them may be the cause.
  void ReportBadExit(Runner& runner) {
    Run run{.events = runner.run().events, .fault = AdapterFault{AdapterFault::Kind::kDied}};
    if (run.events.back().kind == trace::EventKind::kEnd) run.events.pop_back();
    const std::uint64_t seq = run.events.size() + 1;
    run.events.emplace_back(DeathEvent(RequestOfKind("exit"))).id.seq = seq;
    NoteFailure(runner.adapter(), run, {}, result_.run_count);
    CheckCase& c =
        result_.cases.emplace_back(saved_.Check("run.jsonl", "the last run", run, {.verdict = Verdict::kViolates}));
    for (refine::Explanation& explanation : c.result.explanations)
      explanation.remark = "at the end of its input, the adapter ended with " + runner.adapter().exit();
  }

  // `shrunk`: the failure that is being shrunk.
  void ReportProgress(const FailedRun* shrunk = nullptr) {
    constexpr double kIntervalSeconds = 0.2;
    if (!options_.progress || Seconds() < next_progress_seconds_) return;
    next_progress_seconds_ = Seconds() + kIntervalSeconds;
    const PairCoverage pairs = graph_->Coverage();
    Progress progress{
        .run_count = result_.run_count, .pair_count = pairs.pair_count, .tried_pair_count = pairs.tried_count};
    for (const InputCounts& counts : tally_->counts()) {
      progress.input_count += counts.sent;
      ++progress.action_count;
      progress.taken_action_count += counts.taken > 0 ? 1 : 0;
    }
    if (shrunk != nullptr) {
      progress.shrunk_length = shrunk->shrunk_input_count;
      progress.attempt_count = shrunk->attempt_count;
    }
    options_.progress(progress);
  }

  FailedRun& NoteFailure(const Adapter& adapter, const Run& run, const Reason& reason, std::uint64_t number) {
    if (!result_.is_adapter_at_fault) {
      result_.log = adapter.latest_log();
      result_.is_adapter_at_fault =
          run.fault ? !run.has(AdapterFault::Kind::kInterrupted) : reason.verdict == Verdict::kBadInput;
    }
    const std::uint64_t input_count = CountInputs(run.events);
    failures_.push_back({{reason},
                         {.number = number,
                          .input_count = input_count,
                          .events = run.events,
                          .shrunk_input_count = input_count,
                          .adapter_exit = run.has(AdapterFault::Kind::kDied) ? adapter.exit() : ""}});
    return failures_.back().run;
  }

  void ReplayOne(std::size_t index) {
    const std::string& file = options_.replays[index];
    Runner& runner = runners_.front();
    const Run& run = runner.run();
    std::unique_ptr<Replayer> replayer;
    std::uint64_t count = 0;
    do {
      replayer = std::make_unique<Replayer>(scripts_[index].script, *lister_, true);
      runner.RunToEnd(*replayer);
    } while (++count < scripts_[index].repeat_count && run.conforms);
    if (!run.conforms) runner.RuleOutShiftedAnswers();
    Replay& replay = result_.replays.emplace_back(Replay{file, CountInputs(run.events), {}, count});
    const std::string name = "replay-" + std::to_string(index + 1) + ".jsonl";
    CheckCase& c = result_.cases.emplace_back(saved_.Check(name, "replay", run, runner.Result()));
    if (options_.out.empty()) c.trace = file;
    // What the replays leave untested is for the runs to test.
    if (options_.runs_max > 0) {
      c.result.vacuity = {};
      trace::Doubts doubts = c.result.doubts;
      std::erase_if(doubts, [](const trace::Doubt& doubt) {
        return trace::FindDoubtKind(doubt.code) == trace::DoubtKind::kUnusedRule;
      });
      c.result.SetDoubts(std::move(doubts));
    } else {
      tally_->Report(result_, c.result);
      // A repaired system may well refuse a saved input, or take another step for it.
      for (const InputCounts& counts : result_.inputs) {
        if (counts.taken == 0 && counts.failed > counts.probes) c.result.AddDoubt(UnusedInputDoubt(counts));
      }
    }
    ReportSkipped(*replayer, run.conforms, replay, c.result);
    if (!run.conforms && (failures_.empty() || options_.keeps_going))
      NoteFailure(runner.adapter(), run, Reason::OfLastRun(runner), 0);
    ReportProgress();
  }

  void Search() {
    std::deque<RoundChooser> choosers;
    while (choosers.size() < runners_.size()) choosers.emplace_back(*strategies_, *lister_);
    std::vector<std::uint64_t> numbers(runners_.size());
    const double end_seconds = Seconds() + options_.seconds_max;
    for (bool is_any_open = true; is_any_open; ReportProgress()) {
      is_any_open = false;
      const bool is_late = options_.seconds_max > 0 && Seconds() >= end_seconds && result_.run_count > 0;
      for (std::size_t job = 0; job < runners_.size(); ++job) {
        Runner& runner = runners_[job];
        if (runner.is_open()) {
          if (is_late && numbers[job] > 1) runner.Shorten();
          runner.Step();
        } else if (!is_late && result_.run_count < options_.runs_max) {
          choosers[job].BeginRun(numbers[job] = ++result_.run_count);
          runner.Begin(choosers[job]);
        } else {
          continue;
        }
        is_any_open = true;
        if (!runner.is_open() && !runner.run().conforms && !ReportFailure(runner, numbers[job])) return;
      }
    }
  }

  // Counts the run if one of the first `count` failures has its reason.
  Failure* FindAlike(const Reason& reason, std::size_t count) {
    for (Failure& known : std::span(failures_).first(count)) {
      if (std::ranges::none_of(known.reasons, [&](const Reason& one) { return one.IsLike(reason); })) continue;
      ++known.run.alike_count;
      return &known;
    }
    return nullptr;
  }

  // Returns whether the search goes on.
  bool ReportFailure(Runner& runner, std::uint64_t number) {
    Reason reason = Reason::OfLastRun(runner);
    hang_count_ += reason.is_hang ? 1 : 0;
    if (reason.is_shrinkable() && FindAlike(reason, failures_.size()) != nullptr) return hang_count_ < kHangsMax;
    runner.RuleOutShiftedAnswers();
    reason = Reason::OfLastRun(runner);
    if (os::Interrupt::is_met() && reason.verdict != Verdict::kViolates) return false;
    const std::string ending = failures_.empty() ? ".jsonl" : "-" + std::to_string(failures_.size() + 1) + ".jsonl";
    const std::string name = "seed " + std::to_string(options_.seed) + ", run " + std::to_string(number);
    const Run& run = runner.run();
    const refine::CheckResult live = runner.Result();
    const bool shows_log = !result_.is_adapter_at_fault;
    FailedRun& failure = NoteFailure(runner.adapter(), run, reason, number);
    if (!reason.is_shrinkable() || options_.shrink_runs_max == 0) {
      result_.cases.push_back(saved_.Check("run" + ending, name, run, live));
    } else if (Failure* const known = FindAlike(ShrinkLastFailure(runner.adapter(), shows_log), failures_.size() - 1)) {
      known->reasons.push_back(reason);
      failures_.pop_back();
    } else {
      saved_.Save("run" + ending, name, run.events, failure);
      result_.cases.push_back(saved_.Check("shrunk" + ending, name + ", shrunk",
                                           {.events = failure.events, .fault = run.fault}, live, failure));
    }
    return options_.keeps_going && reason.is_shrinkable() && hang_count_ < kHangsMax && !os::Interrupt::is_met();
  }

  // The attempts have a checker and a tally of their own, so that they count for nothing. Returns the last reason.
  Reason ShrinkLastFailure(Adapter& adapter, bool shows_log) {
    Failure& failure = failures_.back();
    auto side = spec_.Load();
    if (!side) return failure.reasons.front();
    Tally tally = *tally_;
    Runner runner(adapter, std::move(*side), spec_.HeaderOf(""), *lister_, *graph_, tally);
    Reproducer reproducer(runner, *lister_, failure.reasons.front(), options_.shrink_runs_max, failure.run,
                          [&] { ReportProgress(&failure.run); });
    Shrink(reproducer);
    if (shows_log) result_.log = reproducer.log();
    return failure.reasons.emplace_back(reproducer.last_reason());
  }

  void AddDoubts(refine::CheckResult& all) {
    for (const GoalCount& goal : result_.goals) {
      if (goal.kind == GoalCount::Kind::kPredicate && goal.reached_count == 0)
        all.AddDoubt({trace::DoubtKind::kMissedGoal, {}, "no run reached the goal " + goal.text, "--goal"});
    }
    const Greeting& greeting = adapters_.front().hello();
    for (trace::Doubt& doubt : lister_->Doubts(greeting.has_probes)) all.AddDoubt(std::move(doubt));
    for (const std::string& field : greeting.unknown_fields)
      all.AddDoubt({trace::DoubtKind::kUnknownFields, "the first line of the adapter has the unknown field " + field});
    if (greeting.client_count > 1 && result_.overlaps.empty())
      all.AddDoubt({trace::DoubtKind::kNoOverlap, "no two calls were ever open at the same time"});
  }

  void Conclude() {
    if (std::ranges::none_of(runners_, &Runner::is_used)) {
      if (result_.cases.empty()) Blame(0, {AdapterFault::Kind::kInterrupted});
      return;
    }
    const bool is_interrupted = os::Interrupt::is_met();
    CheckCase all = AddUpRuns(runners_, *tally_, options_, result_);
    if (result_.run_count > 0) {
      result_.pairs = strategies_->FinishCoverage(failures_.empty() && !is_interrupted);
      result_.drawn.assign(lister_->drawn_actions().begin(), lister_->drawn_actions().end());
      for (const InputLister::Goal& goal : lister_->goals()) result_.goals.push_back(goal.count);
    }
    if (!failures_.empty() || (result_.run_count == 0 && !is_interrupted)) return;
    AddDoubts(all.result);
    if (is_interrupted) ReportFault({AdapterFault::Kind::kInterrupted}, options_, all.result, std::nullopt);
    result_.cases.push_back(std::move(all));
  }

  const DriveOptions& options_;
  const std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  double next_progress_seconds_ = 0.1;
  DrivenSpec spec_;
  RunFiles files_;
  SavedRuns saved_{options_, spec_, files_};
  CheckCase blank_;  // names the specification, and has no verdict
  std::vector<SavedRun> scripts_;
  std::deque<Adapter> adapters_;
  std::size_t shown_job_ = 0;  // whose log the result has
  std::unique_ptr<InputLister> lister_;
  std::optional<InputGraph> graph_;
  std::optional<Strategies> strategies_;
  std::optional<Tally> tally_;
  std::deque<Runner> runners_;
  std::vector<Failure> failures_;
  std::uint64_t hang_count_ = 0;
  DriveResult result_;
  std::string error_;
};

}  // namespace

tl::expected<DriveResult, std::string> DriveSystem(const DriveOptions& options) {
  KELPIE_ASSERT(!options.command.empty() && (options.runs_max > 0 || !options.replays.empty()), "there is work to do");
  std::optional<os::Interrupt> interrupt;
  if (options.handles_signals) interrupt.emplace();
  return Session(options).Drive();
}

}  // namespace kelpie::drive
