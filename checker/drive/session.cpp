#include "checker/drive/session.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <deque>
#include <utility>

#include "checker/base/assert.h"
#include "checker/drive/chooser.h"
#include "checker/drive/driven_spec.h"
#include "checker/drive/shrinker.h"
#include "checker/drive/totals.h"
#include "checker/os/interrupt.h"
#include "checker/refine/verdict_builder.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::drive {

namespace {

using refine::Verdict;
using refine::VerdictBuilder;
using report::CheckCase;

// Makes a fault of the adapter the verdict, unless it is a death, which the saved run shows itself.
void ReportFault(const AdapterFault& fault, const DriveOptions& options, refine::CheckResult& result,
                 std::optional<refine::EventReference> last) {
  result.explanations.clear();
  if (fault.kind == AdapterFault::Kind::kBadInput) {
    const refine::EventReference line{.file = kAdapterOutputName, .line = fault.line};
    VerdictBuilder::RejectInput(result, fault.error, fault.line > 0 ? std::optional(line) : std::nullopt);
    return;
  }
  result.check.reset();
  refine::LimitReached limit{"interrupted", result.event_count, "the same command"};
  if (fault.kind == AdapterFault::Kind::kTimeout) {
    limit = {
        "timeout", static_cast<std::uint64_t>(std::floor(options.timeout_seconds)), "--timeout",
        std::string(last ? "the adapter did not answer in time" : "the adapter did not write its first line in time") +
            "; does it end each line with a line break, and flush its output?"};
  }
  VerdictBuilder::HitLimit(result, std::move(limit), std::move(last));
}

class Session {
 public:
  explicit Session(const DriveOptions& options) : options_(options), spec_(options), files_(options.out) {}

  tl::expected<DriveResult, std::string> Drive() {
    result_.seed = options_.seed;
    if (!files_.error().empty()) return tl::make_unexpected(files_.error());
    if (Prepare()) {
      for (std::size_t i = 0; i < scripts_.size() && !os::Interrupt::is_met(); ++i) ReplayOne(i);
      Conclude(result_.failure || options_.runs_max == 0 ? nullptr : Search());
    }
    StopAdapters();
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
    auto lister = InputLister::Make(sides.front(), adapters_.front().hello(), std::move(*wanted));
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
    for (std::size_t job = 0; job < jobs; ++job)
      runners_.emplace_back(adapters_[job], std::move(sides[job]), *lister_, *graph_);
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
      driver::EventStream stream(file, driver::MergeOptionsOf(options_.check));
      std::vector<trace::Event> events;
      std::vector<std::uint64_t> lines;
      while (const trace::Event* const event = stream.NextAsWritten()) {
        events.push_back(*event);
        lines.push_back(stream.where().line > 0 ? stream.where().line : stream.where().index);
      }
      std::optional<driver::StreamError> error = stream.error();
      if (!error && std::ranges::none_of(events, &trace::Event::has_input)) {
        error = {
            {"no-input", "no event of the trace has an `input`", "", "a run that `kelpie drive --out` has saved", ""},
            {.file = file, .line = 1}};
      }
      scripts_.push_back(MakeScript(events, lines, *blank_.program));
      if (!error) continue;
      blank_.trace = file;
      VerdictBuilder::RejectInput(blank_.result, std::move(error->bad), std::move(error->where));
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
      const std::optional<AdapterFault> fault = adapters_[job].Stop();
      if (fault && std::ranges::all_of(result_.cases, conforms)) {
        std::erase_if(result_.cases, [](const CheckCase& c) { return c.trace == kAllRunsName; });
        Blame(job, *fault);
      }
      files_.Write(adapters_.size() == 1 ? "adapter.log" : "adapter-" + std::to_string(job) + ".log",
                   adapters_[job].log());
    }
    if (!adapters_.empty() && !result_.failure) result_.log = adapters_[shown_job_].latest_log();
  }

  void ReportProgress() {
    constexpr double kIntervalSeconds = 0.2;
    if (!options_.progress || Seconds() < next_progress_seconds_) return;
    next_progress_seconds_ = Seconds() + kIntervalSeconds;
    const PairCoverage pairs = graph_->Coverage();
    Progress progress{
        .run_count = result_.run_count, .pair_count = pairs.pair_count, .tried_pair_count = pairs.tried_count};
    for (const InputCounts& counts : result_.failure ? result_.inputs : AddUpInputs(runners_)) {
      progress.input_count += counts.sent;
      ++progress.action_count;
      progress.taken_action_count += counts.taken > 0 ? 1 : 0;
    }
    if (result_.failure) {
      progress.shrunk_length = result_.failure->shrunk_input_count;
      progress.attempt_count = result_.failure->attempt_count;
    }
    options_.progress(progress);
  }

  // Saves a run and checks the file. `live`: the verdict that the run got while it was made.
  CheckCase CheckRun(const std::string& file, const std::string& name, const Run& run, Verdict live) {
    files_.Save(file, spec_.HeaderOf(name), run.events);
    if (!files_.error().empty()) return blank_;
    CheckCase c = files_.Check(file, spec_.check_options());
    std::optional<refine::EventReference> last;
    if (!run.events.empty()) last = {run.events.back().id, run.events.size(), c.trace, 0, run.events.size() + 1};
    if (run.listing_error) {
      c.result.bad_input.reset();
      VerdictBuilder::Fail(c.result, *run.listing_error, last);
    } else if (run.fault && run.fault->kind != AdapterFault::Kind::kDied) {
      ReportFault(*run.fault, options_, c.result, last);
    } else if (!run.conforms && !os::Interrupt::is_met()) {
      KELPIE_ASSERT(c.result.verdict != Verdict::kConforms &&
                        (c.result.verdict == Verdict::kViolates) == (live == Verdict::kViolates),
                    "the check of a saved run repeats its verdict");
    }
    return c;
  }

  static Verdict VerdictOf(Runner& runner) {
    const Run& run = runner.run();
    if (run.conforms) return Verdict::kConforms;
    const bool is_checked = !run.listing_error && !runner.side().mapping_error &&
                            (!run.fault || run.fault->kind == AdapterFault::Kind::kDied);
    return is_checked ? runner.side().checker->Finish().verdict : Verdict::kInconclusive;
  }

  void NoteFailure(Runner& runner, std::uint64_t number) {
    const Run& run = runner.run();
    const bool has_died = run.fault && run.fault->kind == AdapterFault::Kind::kDied;
    const std::uint64_t input_count = CountInputs(run.events);
    result_.failure = {.number = number,
                       .input_count = input_count,
                       .events = run.events,
                       .shrunk_input_count = input_count,
                       .adapter_exit = has_died ? runner.adapter().exit() : ""};
    result_.log = runner.adapter().latest_log();
    result_.is_adapter_at_fault = run.fault ? run.fault->kind != AdapterFault::Kind::kInterrupted
                                            : !run.listing_error && VerdictOf(runner) == Verdict::kBadInput;
  }

  void ReplayOne(std::size_t index) {
    const std::string& file = options_.replays[index];
    Runner& runner = runners_.front();
    Replayer replayer(scripts_[index], *lister_);
    const Run& run = runner.RunToEnd(replayer);
    if (!run.conforms) runner.RuleOutShiftedAnswers();
    Replay& replay = result_.replays.emplace_back(Replay{file, CountInputs(run.events)});
    std::vector<const RecordedRequest*> skipped = replayer.skipped();
    for (const RecordedRequest& request : run.conforms ? replayer.unsent() : std::span<const RecordedRequest>()) {
      if (KindOfRequest(request.request) == trace::EventKind::kStep) skipped.push_back(&request);
    }
    for (const RecordedRequest* const request : skipped)
      replay.skipped.push_back("line " + std::to_string(request->line) + ": " + RequestText(request->request));
    const std::string name = "replay-" + std::to_string(index + 1) + ".jsonl";
    CheckCase& c = result_.cases.emplace_back(CheckRun(name, "replay", run, VerdictOf(runner)));
    if (options_.out.empty()) c.trace = file;
    // What the replays leave untested is for the runs to test.
    if (options_.runs_max > 0) {
      c.result.vacuity = {};
      trace::Doubts doubts = c.result.doubts;
      std::erase_if(doubts, [](const trace::Doubt& doubt) {
        return trace::FindDoubtKind(doubt.code) == trace::DoubtKind::kUnusedRule;
      });
      c.result.SetDoubts(std::move(doubts));
    }
    for (const std::string& text : replay.skipped) {
      const std::string message = std::string("skipped the input at ").append(file).append(", ").append(text);
      c.result.AddDoubt({trace::DoubtKind::kSkippedInput, {}, message, "the input at " + text});
    }
    if (!run.conforms && !result_.failure) NoteFailure(runner, 0);
    ReportProgress();
  }

  // Returns the runner whose run does not conform, or null.
  Runner* Search() {
    std::deque<Chooser> choosers;
    while (choosers.size() < runners_.size()) choosers.emplace_back(*strategies_);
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
        if (runner.is_open() || runner.run().conforms) continue;
        runner.RuleOutShiftedAnswers();
        NoteFailure(runner, numbers[job]);
        return &runner;
      }
    }
    return nullptr;
  }

  void Conclude(Runner* failed) {
    const bool is_interrupted = os::Interrupt::is_met();
    if (std::ranges::none_of(runners_, &Runner::is_used)) {
      if (result_.cases.empty()) Blame(0, {AdapterFault::Kind::kInterrupted});
      return;
    }
    const Verdict live = failed != nullptr ? VerdictOf(*failed) : Verdict::kConforms;
    CheckCase all = AddUpRuns(runners_, options_, result_);
    if (result_.run_count > 0) result_.pairs = strategies_->FinishCoverage(failed == nullptr);
    for (const InputLister::Goal& goal : lister_->goals()) {
      if (result_.run_count == 0) break;
      result_.goals.push_back(goal.count);
      if (goal.count.kind == GoalCount::Kind::kPredicate && goal.count.reached_count == 0) {
        all.result.AddDoubt(
            {trace::DoubtKind::kMissedGoal, {}, "no run reached the goal " + goal.count.text, "--goal"});
      }
    }
    const bool is_cut_short = is_interrupted && live != Verdict::kViolates;
    if (is_cut_short) {
      if (failed != nullptr) result_.failure.reset();
      ReportFault({AdapterFault::Kind::kInterrupted}, options_, all.result, std::nullopt);
    } else if (failed != nullptr) {
      return ReportFailure(*failed, live);
    }
    if (result_.run_count > 0 || is_cut_short) result_.cases.push_back(std::move(all));
  }

  void ReportFailure(Runner& runner, Verdict live) {
    FailedRun& failure = *result_.failure;
    const std::string name = "seed " + std::to_string(options_.seed) + ", run " + std::to_string(failure.number);
    if (live != Verdict::kViolates || options_.shrink_runs_max == 0) {
      result_.cases.push_back(CheckRun("run.jsonl", name, runner.run(), live));
      return;
    }
    files_.Save("run.jsonl", spec_.HeaderOf(name), failure.events);
    Shrinker shrinker(runner, *lister_, options_.shrink_runs_max, failure, [this] { ReportProgress(); });
    shrinker.Shrink();
    result_.log = shrinker.log();
    result_.cases.push_back(CheckRun("shrunk.jsonl", name + ", shrunk", {.events = failure.events}, live));
  }

  const DriveOptions& options_;
  const std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  double next_progress_seconds_ = 0.1;
  DrivenSpec spec_;
  RunFiles files_;
  CheckCase blank_;  // names the specification, and has no verdict
  std::vector<Script> scripts_;
  std::deque<Adapter> adapters_;
  std::size_t shown_job_ = 0;  // whose log the result has
  std::unique_ptr<InputLister> lister_;
  std::optional<InputGraph> graph_;
  std::optional<Strategies> strategies_;
  std::deque<Runner> runners_;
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
