#include "checker/kelpie.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <exception>
#include <iterator>
#include <mutex>
#include <utility>

#include "checker/base/allocation_failure.h"
#include "checker/diff/pair/run_comparison.h"
#include "checker/diff/revisions.h"
#include "checker/diff/sets/baseline.h"
#include "checker/diff/sets/set_comparison.h"
#include "checker/drive/export.h"
#include "checker/drive/session.h"
#include "checker/driver/at_event.h"
#include "checker/driver/live_check.h"
#include "checker/driver/log/unknown_lines.h"
#include "checker/driver/model/exploration_audit.h"
#include "checker/driver/repeat/constant_repair.h"
#include "checker/driver/settings.h"
#include "checker/driver/stuck/exploration_report.h"
#include "checker/driver/stuck/quiet_effects.h"
#include "checker/driver/trace_check.h"
#include "checker/driver/witness/witness_reader.h"
#include "checker/entities/entity_check.h"
#include "checker/eval/running.h"
#include "checker/explore/explorer.h"
#include "checker/explore/simulator.h"
#include "checker/explore/tlc/log_cursor.h"
#include "checker/explore/tlc/trace_spec.h"
#include "checker/load/spec_loading.h"
#include "checker/minimize/minimize.h"
#include "checker/monitor/clock_monitor.h"
#include "checker/os/memory_guard.h"
#include "checker/os/stack.h"
#include "checker/os/worker_pool.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/open_obligations.h"
#include "checker/refine/verdict_builder.h"
#include "checker/report/entity_report.h"
#include "checker/report/phrases.h"
#include "checker/report/required_coverage.h"
#include "checker/slice/proof.h"
#include "checker/symbolic/induction.h"
#include "checker/value/symbol.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie {

namespace {

using driver::EvalOptionsOf;
using TraceResults = std::vector<TraceResult>;

tl::unexpected<Error> Failure(std::string message, Error::Kind kind = Error::Kind::kBadInput) {
  if (message.ends_with('\n')) message.pop_back();
  return tl::unexpected<Error>({.kind = kind, .message = std::move(message)});
}

// Runs `body` on a large stack and turns its exceptions into errors.
template <typename T, typename Body>
Result<T> RunGuarded(const Body& body) {
  try {
    std::optional<Result<T>> result;
    os::RunOnLargeStack([&] { result.emplace(body()); });
    return std::move(*result);
  } catch (const os::ThreadStartError& error) {
    return Failure(error.what(), Error::Kind::kNoThread);
  } catch (const std::exception& error) {
    if (base::IsOutOfMemory(error)) return Failure("out of memory", Error::Kind::kNoMemory);
    return Failure(error.what(), Error::Kind::kInternal);
  }
}

template <typename T>
Result<T> WithError(tl::expected<T, std::string> result) {
  if (!result) return Failure(std::move(result.error()));
  return std::move(*result);
}

// The results of a comparison are text, so the ids of a long run can be freed after use.
template <typename T, typename Compare>
Result<T> RunComparison(const DiffOptions& options, const Compare& compare) {
  return RunGuarded<T>([&]() -> Result<T> {
    std::optional<eval::CountedStrings> strings;
    if (options.check.jobs == 1 && options.check.is_sole_user) strings.emplace();
    diff::Result<T> result = compare();
    if constexpr (requires { result->warnings; }) {
      if (result) trace::AcceptDoubts(options.check.accepted_doubts, result->warnings);
    }
    if (result) return std::move(*result);
    tl::unexpected<Error> failure = Failure(std::move(result.error().text));
    failure.value().code = std::move(result.error().code);
    return failure;
  });
}

// Marks the accepted doubts, and lets the others remove the verdict.
void WeighDoubts(const CheckOptions& options, TraceResult& checked) {
  refine::CheckResult& result = checked.result;
  if (!options.accepted_doubts.empty()) {
    trace::AcceptDoubts(options.accepted_doubts, result.doubts);
    result.SetDoubts(result.doubts);
  }
  if (options.at > 0) return;
  if (options.is_strict && options.is_coverage_joint) report::DeferUnusedRules(result);
  const bool has_some_entities = checked.entities && (checked.entities->shard || checked.entities->selected);
  const bool is_left_to_base = options.has_base_coverage && result.vacuity.trivial_invariants.empty();
  refine::VerdictBuilder::WeighDoubts(result, options.is_strict,
                                      !options.is_coverage_joint && !has_some_entities && !is_left_to_base);
}

void NoteIndependentIds(TraceResult& checked) {
  if (checked.result.verdict != Verdict::kInconclusive || !checked.program) return;
  // Checking id by id only makes a search smaller.
  if (!checked.result.limit || !report::IsLimitOfSize(*checked.result.limit)) return;
  const std::string ids = slice::FindIndependentIds(*checked.program);
  if (ids.empty()) return;
  checked.result.AddDoubt(
      {trace::DoubtKind::kIndependentIds,
       "the specification treats the elements of " + ids +
           " separately, so the log can be checked id by id: write Entities == {event.FIELD} in the mapping, "
           "and CONSTANT " +
           ids + " <- ThisEntity in its model file"});
}

TraceResults CheckOneTrace(const std::string& trace, const CheckOptions& options) {
  if (std::optional<TraceResult> by_entity = entities::CheckIfDeclared(trace, options)) {
    if (by_entity->entities)
      refine::DoubtOpenObligations(by_entity->result, by_entity->entities->counts.pending, options.follow);
    return {std::move(*by_entity)};
  }
  TraceResults results = driver::CheckTrace(trace, options, driver::LastStep::kDoubtObligations);
  driver::AddConstantRepairs(trace, options, results);
  std::ranges::for_each(results, NoteIndependentIds);
  return results;
}

// The results are in the order of the traces, whichever thread finishes first.
TraceResults CheckInParallel(const std::vector<std::string>& traces, const CheckOptions& options) {
  constexpr std::size_t kKeptStringsMax = 1'000'000;
  std::vector<TraceResults> by_trace(traces.size());
  std::atomic<std::size_t> next = 0;
  const auto check_traces = [&](std::size_t jobs, std::size_t strings_max) {
    os::WorkerPool(jobs).Run(jobs, [&](std::size_t) {
      CheckOptions own = options;
      own.jobs = jobs;
      if (traces.size() > 1) own.spec_jobs = 1;
      while (eval::CountedStrings::TableSize() < strings_max) {
        const std::size_t i = next++;
        if (i >= traces.size()) return;
        own.budget.progress = i < options.progress.size() ? &options.progress[i] : nullptr;
        own.page.shows_pass = options.page.shows_pass && i < PageOptions::kPassesMax;
        by_trace[i] = CheckOneTrace(traces[i], own);
        for (TraceResult& result : by_trace[i]) result.position = i + 1;
        if (own.budget.progress != nullptr) own.budget.progress->set_phase(refine::SearchProgress::Phase::kDone);
      }
    });
  };
  // Only a single thread can free strings, so it takes over when they pile up.
  if (const std::size_t jobs = std::min(options.jobs, traces.size()); jobs > 1)
    check_traces(jobs, options.is_sole_user ? kKeptStringsMax : SIZE_MAX);
  std::optional<eval::CountedStrings> strings;
  if (options.is_sole_user) strings.emplace();
  check_traces(1, SIZE_MAX);
  TraceResults results;
  for (TraceResults& of_trace : by_trace) std::move(of_trace.begin(), of_trace.end(), std::back_inserter(results));
  return results;
}

std::size_t WorkerCountOf(const ExploreOptions& options) {
  return options.worker_count > 0 ? options.worker_count : os::CoreCount();
}

// The options that decide which states a search finds and what it keeps of them.
std::string SearchOptionsText(const program::Program& program, const ExploreOptions& options) {
  std::string text = options.check_deadlock.value_or(program.check_deadlock()) ? "--deadlock on" : "--deadlock off";
  text += " --seed " + std::to_string(options.seed);
  if (!options.check_liveness) text += " --skip-liveness";
  if (options.continues) text += " --continue";
  if (options.refine_all && explore::LookForLog(program).follows_log) text += " --refine-all";
  if (options.show_graph) text += " --dump-graph";
  for (const auto& [name, value] : options.tlc.properties) {
    if (std::ranges::count(program.spec->exprs, name, &resolve::Expr::text) > 0)
      text.append(" " + name).append("=" + value);
  }
  return text;
}

explore::ExploreResult SimulateBehaviors(eval::Evaluator& evaluator, const ExploreOptions& options,
                                         explore::Monitor* monitor) {
  constexpr std::uint64_t kInitialMax = 20'000'000;  // they are listed before one of them is chosen
  explore::SimulateOptions simulate;
  simulate.behavior_count = options.behavior_count;
  simulate.seed = options.seed;
  if (options.depth_max > 0) simulate.depth_max = options.depth_max;
  simulate.initial_max = options.states_max > 0 ? options.states_max : kInitialMax;
  simulate.check_deadlock = options.check_deadlock;
  simulate.check_liveness = options.check_liveness;
  simulate.liveness = options.liveness;
  simulate.is_called_generate = options.is_called_generate;
  simulate.is_depth_in_steps = options.is_depth_in_steps;
  simulate.worker_count = WorkerCountOf(options);
  simulate.show_behavior = options.show_behavior;
  simulate.monitor = monitor;
  return options.replay ? explore::Replay(evaluator, *options.replay, simulate)
                        : explore::Simulate(evaluator, simulate);
}

explore::ExploreResult ExploreStates(eval::Evaluator& evaluator, const ExploreOptions& options,
                                     explore::Monitor* monitor, decltype(explore::ExploreOptions::show_end) show_end) {
  explore::ExploreOptions search;
  search.show_end = std::move(show_end);
  search.states_max = options.states_max > 0 ? options.states_max : UINT64_MAX;
  search.depth_max = options.depth_max > 0 ? options.depth_max : UINT64_MAX;
  search.memory_max = options.memory_bytes_max > 0 ? options.memory_bytes_max : os::MemoryBytesMax() / 2;
  if (options.measures_memory) search.resident_bytes = os::OwnResidentBytes;
  search.spill_directory = options.spill_directory;
  search.check_deadlock = options.check_deadlock;
  search.check_liveness = options.check_liveness;
  search.continues = options.continues;
  search.is_depth_first = options.is_depth_first;
  search.listed_violations_max = options.listed_violations_max;
  search.refine_all = options.refine_all;
  search.liveness = options.liveness;
  search.progress = options.progress;
  search.show_graph = options.show_graph;
  search.monitor = monitor;
  search.worker_count = WorkerCountOf(options);
  if (search.worker_count == 1) return explore::Explore(evaluator, search);
  os::WorkerPool pool(search.worker_count);
  search.execute = [&pool](std::size_t count, const std::function<void(std::size_t)>& job) { pool.Run(count, job); };
  return explore::Explore(evaluator, search);
}

using Clock = std::chrono::steady_clock;

// Gives a search the state that TLCGet reads.
eval::EvalOptions WithNewSearch(eval::EvalOptions evaluation, const ExploreOptions& options) {
  evaluation.running = std::make_shared<eval::RunningExploration>();
  evaluation.running->seed = options.seed;
  evaluation.running->tlc = options.tlc;
  evaluation.running->seconds = [start = Clock::now()] {
    return std::chrono::duration_cast<std::chrono::seconds>(Clock::now() - start).count();
  };
  return evaluation;
}

// The search with which the audit of --strict tests other formulas. Its progress appears as that of the audit.
driver::ModelSearch AuditSearch(ExploreOptions options, const eval::EvalOptions& quiet, explore::Monitor* outer) {
  if (!options.tests_unlisted || trace::IsAccepted(options.accepted_doubts, "unlisted-invariant")) return nullptr;
  options.check_deadlock = options.continues = false;
  options.progress = nullptr;
  options.show_graph = nullptr;
  return [options = std::move(options), quiet, outer](const std::shared_ptr<const program::Program>& program) {
    const auto observe = [outer](const explore::Progress& inner) {
      if (outer != nullptr && inner.distinct_count > 0) (void)outer->Report({.audited_count = inner.distinct_count});
    };
    monitor::ClockMonitor monitor({.observe = observe, .progress_seconds = 0.1});
    eval::Evaluator evaluator(program, {}, WithNewSearch(quiet, options));
    return ExploreStates(evaluator, options, &monitor, nullptr);
  };
}

// What the user should know about the model beside its result.
std::vector<report::Warning> WarningsOf(const program::Program& program, bool checks_liveness) {
  std::vector<report::Warning> warnings;
  // TLC's answer may be wrong there; ours is not, at a price.
  if (checks_liveness && program.model->symmetry && !program.liveness.empty()) {
    warnings.push_back({"model-symmetry", "SYMMETRY is not used for the liveness property " +
                                              program.liveness.front().name +
                                              ": it is checked on all states, which takes time and memory as without "
                                              "SYMMETRY"});
  }
  // A property that asks whether the search has come to the end of a log is about the states that the VIEW leaves.
  const auto is_about_log = [&](const program::LivenessProperty& one) {
    return explore::LookForLog(program).Accepts(one.name);
  };
  if (checks_liveness && program.model->view && !std::ranges::all_of(program.liveness, is_about_log)) {
    warnings.push_back(
        {"model-view", "the liveness property " + program.liveness.front().name +
                           " is checked on one state for each value of the VIEW; the result may be wrong "
                           "if the property or fairness reads what the VIEW omits"});
  }
  for (const std::string& module : program.spec->module_files) {
    std::string text = load::JavaOverrideOf(module);
    if (text.empty()) continue;
    text.append(" is not read: the operators of ")
        .append(module)
        .append(" have the meaning that their text gives them");
    warnings.push_back({"module-class", std::move(text)});
  }
  return warnings;
}

}  // namespace

Result<TraceResults> CheckTraces(const std::vector<std::string>& traces, const CheckOptions& options) {
  if (traces.empty()) return Failure("there is no trace to check");
  if (traces.size() > 1 && (options.follow || options.checkpoint.is_wanted()))
    return Failure("following and checkpoints take one trace at a time");
  if (options.follow && options.budget.assumes_end)
    return Failure("--assume-end cannot be used with --follow; check the finished log without --follow");
  return RunGuarded<TraceResults>([&] {
    TraceResults results = CheckInParallel(traces, options);
    for (TraceResult& checked : results) {
      checked.is_followed = options.follow;
      WeighDoubts(options, checked);
      const bool may_refuse_shard = checked.unknown && checked.entities && checked.entities->shard;
      const auto of_shard = may_refuse_shard ? std::make_shared<const TraceResult>(checked) : nullptr;
      driver::RefuseUnknownLines(checked);
      if (!checked.entities) checked.refused_shard = of_shard;
    }
    return results;
  });
}

struct TraceChecker::State {
  CheckOptions options;
  driver::LiveCheck live;
};

TraceChecker::TraceChecker(std::unique_ptr<State> state) : state_(std::move(state)) {}
TraceChecker::TraceChecker(TraceChecker&&) noexcept = default;
TraceChecker& TraceChecker::operator=(TraceChecker&&) noexcept = default;
TraceChecker::~TraceChecker() = default;

Result<TraceChecker> TraceChecker::Start(const trace::Header& header, const CheckOptions& options) {
  if (options.follow || options.checkpoint.is_wanted())
    return Failure("a TraceChecker can neither follow a file nor use checkpoints");
  return RunGuarded<TraceChecker>([&]() -> Result<TraceChecker> {
    auto state = std::make_unique<State>();
    state->options = options;
    const trace::Status opened = state->live.Open(header, options);
    if (!opened.ok()) return Failure(opened.error().Render());
    return TraceChecker(std::move(state));
  });
}

bool TraceChecker::Feed(const trace::Event& event) { return state_->live.Append(event); }

Result<TraceResults> TraceChecker::Finish() {
  if (const trace::Status& closed = state_->live.Close(); !closed.ok()) return Failure(closed.error().Render());
  if (const std::exception_ptr& disagreement = state_->live.disagreement())
    return RunGuarded<TraceResults>([&]() -> TraceResults { std::rethrow_exception(disagreement); });
  return CheckTraces({state_->live.path()}, state_->options);
}

Result<std::vector<eval::Value>> Evaluate(const TraceResult& checked, const std::string& expression,
                                          const CheckOptions& options) {
  return EvaluateAndExplain(checked, expression, options).map([](report::StatesAt at) {
    return std::move(at.values).value_or(std::vector<eval::Value>());
  });
}

Result<report::StatesAt> EvaluateAndExplain(const TraceResult& checked, const std::string& expression,
                                            const CheckOptions& options) {
  if (!checked.program || checked.frontier.empty()) return Failure("the result has no states; set CheckOptions::at");
  return RunGuarded<report::StatesAt>(
      [&] { return WithError(driver::EvaluateInFrontier(checked, expression, options)); });
}

bool CanMinimize(const TraceResult& checked) {
  const refine::CheckResult& result = checked.result;
  return result.verdict == Verdict::kViolates && result.failed_at && result.failed_at->index > 0 &&
         checked.trace != "-" && !checked.entities;
}

Result<MinimizeResult> Minimize(const TraceResult& violation, const CheckOptions& options,
                                const MinimizeOptions& minimize_options) {
  if (!CanMinimize(violation)) return Failure("only a trace file with a rejected event can be minimized");
  if (minimize_options.folder.empty()) return Failure("the minimized trace needs a folder");
  return RunGuarded<MinimizeResult>(
      [&] { return WithError(minimize::Minimize(violation, options, minimize_options)); });
}

Result<DriveResult> Drive(const DriveOptions& options) {
  const bool is_export = !options.export_folder.empty();
  if (!is_export && options.command.empty()) return Failure("there is no adapter to start");
  if (options.runs_max == 0 && (is_export || options.replays.empty())) return Failure("there is no run to make");
  const CheckOptions& check = options.check;
  if (check.follow || check.checkpoint.is_wanted() || check.at > 0 || check.budget.start)
    return Failure("a drive can neither follow a file, use checkpoints, stop at an event nor assume a start");
  if (check.budget.assumes_end) return Failure("a drive cannot assume the end of a run; let the adapter answer `end`");
  return RunGuarded<DriveResult>([&] {
    Result<DriveResult> result = WithError(is_export ? drive::ExportRuns(options) : drive::DriveSystem(options));
    for (std::size_t i = 0; result && i < result->cases.size(); ++i) {
      result->cases[i].position = i + 1;
      WeighDoubts(check, result->cases[i]);
    }
    return result;
  });
}

Result<diff::RunComparison> DiffRuns(const std::string& left, const std::string& right, const DiffOptions& options) {
  return RunComparison<diff::RunComparison>(options, [&] { return diff::CompareRuns(left, right, options); });
}

Result<Baseline> MakeBaseline(const std::vector<std::string>& runs, const DiffOptions& options,
                              std::size_t head_count) {
  return RunComparison<Baseline>(options, [&] { return diff::MeasureBase(runs, head_count, options); });
}

std::string ToBaselineFile(const Baseline& base) { return diff::BaselineText(base); }

Result<Baseline> LoadBaseline(const std::string& file) {
  return RunComparison<Baseline>({}, [&] { return diff::ReadBaseline(file); });
}

Result<diff::SetComparison> DiffSets(const Baseline& base, const std::vector<std::string>& head,
                                     const DiffOptions& options) {
  return RunComparison<diff::SetComparison>(options, [&] { return diff::CompareWithBase(base, head, options); });
}

Result<diff::RevisionComparison> DiffRevisions(const std::array<std::string, 2>& spec_files,
                                               const std::vector<std::string>& traces, const DiffOptions& options) {
  if (traces.empty()) return Failure("there is no trace to check");
  return RunComparison<diff::RevisionComparison>(
      options, [&] { return diff::CompareRevisions(spec_files, traces, options.check); });
}

Result<FirstMapping> ProposeMapping(const InitOptions& options) {
  return RunGuarded<FirstMapping>([&] { return WithError(init::ProposeMapping(options)); });
}

Result<RecheckResult> Recheck(const std::string& witness_file, const RecheckOptions& options) {
  return RunGuarded<RecheckResult>([&] {
    RecheckResult result = driver::RecheckWitness(witness_file, options);
    trace::AcceptDoubts(options.accepted_doubts, result.warnings);
    if (result.outcome == RecheckResult::Outcome::kHolds && trace::PreventsPass(result.warnings, options.is_strict))
      result.outcome = RecheckResult::Outcome::kInconclusive;
    return result;
  });
}

Result<Spec> LoadSpec(const SpecOptions& options) {
  return RunGuarded<Spec>([&]() -> Result<Spec> {
    const std::lock_guard loading(load::LoadingMutex());
    const auto sources = std::make_shared<tla::SourceMap>();
    tla::Diagnostics diagnostics;
    const load::LoadedSpec loaded = load::LoadProgram(options.file, options.config, false, {.given = options.constants},
                                                      *sources, diagnostics, options.library);
    load::ReportUntranslated(loaded, *sources, diagnostics);
    if (loaded.program && !diagnostics.has_errors())
      return Spec{loaded.config_file, loaded.program, sources, diagnostics.list()};
    tl::unexpected<Error> failure = Failure(tla::Render(*sources, diagnostics.list()));
    failure.value().diagnostics = diagnostics.list();
    failure.value().sources = sources;
    return failure;
  });
}

Result<ExploreResult> Explore(const Spec& spec, const ExploreOptions& options) {
  if (!spec.program) return Failure("no specification is loaded");
  const bool is_simulation = options.behavior_count > 0 || options.replay;
  if (options.checkpoint.is_wanted() && (is_simulation || options.with_coverage))
    return Failure("--checkpoint and --resume cannot be used with a simulation, --load-trace or --coverage");
  if (options.checkpoint.is_wanted() && options.is_depth_first)
    return Failure("a depth-first search has no checkpoints");
  os::AddStackBytes(options.tlc.stack_bytes);
  return RunGuarded<ExploreResult>([&]() -> Result<ExploreResult> {
    eval::EvalOptions eval_options = EvalOptionsOf(options.evaluation, options.with_coverage);
    const auto missing = std::make_shared<driver::MissingKeys>(options.evaluation.outside);
    eval_options.outside = missing;
    std::optional<monitor::CheckpointFiles> checkpoints;
    if (options.checkpoint.is_wanted()) {
      checkpoints.emplace(options.checkpoint.file, options.checkpoint.resume, *spec.program, *spec.sources,
                          SearchOptionsText(*spec.program, options), eval_options.outside);
      if (!checkpoints->error().empty()) return Failure(checkpoints->error());
      eval_options.outside = checkpoints->outside();
    }
    std::optional<monitor::ClockMonitor> monitor;
    if (options.observe || checkpoints || options.stop_seconds) {
      monitor.emplace(monitor::MonitorOptions{.observe = options.observe,
                                              .progress_seconds = options.progress_seconds,
                                              .checkpoints = checkpoints ? &*checkpoints : nullptr,
                                              .checkpoint_seconds = options.checkpoint.seconds,
                                              .handles_signals = options.handles_signals,
                                              .stop_seconds = options.stop_seconds});
    }
    explore::Monitor* const watcher = monitor ? &*monitor : nullptr;
    eval::EvalOptions quiet = eval_options;
    quiet.counts_truths = false;
    driver::QuietEffects::Install(quiet)->BecomeQuiet();
    eval_options = WithNewSearch(std::move(eval_options), options);
    std::optional<driver::ExplorationReport> report;
    report::CheckCase names{.spec_file = spec.program->spec->file,
                            .config_file = spec.config_file,
                            .sources = spec.sources,
                            .program = spec.program};
    // Only the report finds out whether a model that passes has read its log.
    if ((options.stuck.is_wanted || explore::MayHaveLog(*spec.program)) &&
        !report.emplace(names, options.stuck, eval_options).error().empty())
      return Failure(report->error());
    names.diagnostics = spec.warnings;
    driver::ExplorationAudit audit(std::move(names),
                                   {options.check_deadlock, options.is_strict, !options.checkpoint.resume.empty(),
                                    quiet, watcher, options.check_liveness && !options.replay},
                                   missing);
    eval::Evaluator evaluator(spec.program, {}, eval_options);
    const Clock::time_point begin = Clock::now();
    ExploreResult explored;
    const auto explain = [&](const explore::StateStore* store, explore::ExploreResult& result) {
      audit.EndSearch(evaluator, store, result);
      if (report && (options.stuck.is_wanted || result.outcome == explore::Outcome::kOk))
        report->Make(evaluator, store, result, explored);
    };
    if (is_simulation) {
      explored.result = SimulateBehaviors(evaluator, options, watcher);
      explain(nullptr, explored.result);
    } else {
      explored.result =
          ExploreStates(evaluator, options, watcher, [&](const auto& store, auto& result) { explain(&store, result); });
    }
    if (checkpoints && !checkpoints->error().empty()) return Failure(checkpoints->error());
    explored.warnings = WarningsOf(*spec.program, options.check_liveness && !is_simulation);
    audit.Finish(evaluator, AuditSearch(options, quiet, watcher), explored);
    driver::WeighDoubtsOfModel(options.accepted_doubts, options.is_strict, explored);
    explored.seconds = std::chrono::duration<double>(Clock::now() - begin).count();
    return explored;
  });
}

Result<InductionResult> CheckInductive(const Spec& spec, const InductionOptions& options) {
  if (!spec.program) return Failure("no specification is loaded");
  return RunGuarded<InductionResult>([&]() -> Result<InductionResult> {
    const program::Program& program = *spec.program;
    InductionResult induction;
    std::vector<program::ExprId> conjuncts;
    const auto add = [&](const std::string& name, program::ExprId expr) {
      induction.predicate += (induction.predicate.empty() ? "" : " /\\ ") + name;
      for (const program::ExprId conjunct : program::ConjunctsOf(program, expr)) conjuncts.push_back(conjunct);
    };
    for (const std::string& name : options.predicates) {
      const auto definition = program.spec->FindDefinition(name);
      const bool is_predicate = definition && program.spec->definition(*definition).parameters.empty() &&
                                program.expr(program.Body(*definition)).level <= resolve::Level::kState;
      if (!is_predicate) {
        return Failure("--inductive " + name + ": " + program.spec->name +
                       " has no predicate of this name about states");
      }
      add(name, program.Body(*definition));
    }
    if (options.predicates.empty()) {
      for (const program::Invariant& invariant : program.invariants) add(invariant.name, invariant.expr);
      if (conjuncts.empty())
        return Failure("--inductive: the model has no invariant; name a predicate: --inductive TypeOK");
    }
    induction.doubts =
        driver::FindDoubtsOfDefinitions(program, spec.warnings, WarningsOf(program, false), *spec.sources);
    trace::AcceptDoubts(options.accepted_doubts, induction.doubts);
    if (trace::PreventsPass(induction.doubts, false)) {
      induction.result.kind = symbolic::InductionResult::Kind::kInconclusive;
      induction.result.incomplete.emplace().reason = "the definitions may not be those that you meant";
      return induction;
    }
    eval::Evaluator evaluator(spec.program, {}, EvalOptionsOf(options.evaluation));
    symbolic::SolverCounts counts;
    induction.result = symbolic::CheckInductive(spec.program, evaluator, conjuncts, {}, counts);
    induction.query_count = counts.queries;
    return induction;
  });
}

}  // namespace kelpie
