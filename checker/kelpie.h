// The checker as a C++ library. The verbs check, drive, diff, init, explore and recheck are its clients.
//
//   const auto results = kelpie::CheckTraces({"run-7"}, {.specs = {"Stock.tla"}});
//   if (!results) std::cerr << results.error().message << "\n";
//   else if (results->front().result.verdict == kelpie::Verdict::kConforms) ...
//
// With default options a function gives the result that its verb gives without flags. Nothing here prints or throws.
// The work runs on a thread with a large stack, and so do the callbacks in the options. docs/embedding.md has a whole
// program.
// Threads: calls may run at the same time if they share no Spec, result or TraceChecker.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "checker/diff/options.h"
#include "checker/diff/results.h"
#include "checker/drive/options.h"
#include "checker/drive/results.h"
#include "checker/driver/check_options.h"
#include "checker/driver/stuck/stuck_options.h"
#include "checker/eval/running.h"
#include "checker/explore/state_graph.h"
#include "checker/init/first_mapping.h"
#include "checker/minimize/minimize_options.h"
#include "checker/report/results.h"
#include "trace/value/event.h"

namespace kelpie {

// Why a call has no result. A violation, a reached limit and an unreadable trace are results, not errors.
struct Error {
  enum class Kind : std::uint8_t {
    kBadInput,  // a specification, an expression or an option cannot be used
    kNoThread,  // the system refused to start a thread
    kInternal,  // a bug in Kelpie
    kNoMemory,  // the system has no more
  };
  Kind kind = Kind::kBadInput;
  std::string message;                            // without a final line break
  std::vector<tla::Diagnostic> diagnostics;       // of LoadSpec; `message` is their text
  std::shared_ptr<const tla::SourceMap> sources;  // the files that they point into
  std::string code;                               // of a comparison: stable, such as "too-few-runs"; may be empty
};

template <typename T>
using Result = tl::expected<T, Error>;

// --- Trace checking

using Verdict = refine::Verdict;
// The result for one trace and one specification. checker/report renders it as text, JSON, JUnit or HTML.
using TraceResult = report::CheckCase;

// Returns a result for each trace and each of its specifications, in the order of `traces`, and at least one for each
// trace. A trace is a file, a folder of files, or "-" for standard input. If the canonical order of its events is
// rejected, the other orders are searched.
[[nodiscard]] Result<std::vector<TraceResult>> CheckTraces(const std::vector<std::string>& traces,
                                                           const CheckOptions& options = {});

// Checks the events that a program produces, while it runs.
//
//   auto checker = TraceChecker::Start(header, options);
//   while (checker->Feed(NextEvent())) ...
//   const auto results = checker->Finish();
//
// The search over orders reads a trace twice, so the events are stored in a temporary file. TraceResult::trace names
// that file, which is removed with this object. Cost: Feed writes the event and waits for a second thread to check it;
// Finish checks all events again.
class TraceChecker {
 public:
  // Requires: `options` has neither `follow` nor a checkpoint.
  [[nodiscard]] static Result<TraceChecker> Start(const trace::Header& header, const CheckOptions& options = {});
  TraceChecker(TraceChecker&&) noexcept;
  TraceChecker& operator=(TraceChecker&&) noexcept;
  ~TraceChecker();

  // The events of one node come in the order of their `seq`. Returns false once there is a violation that no later
  // event can undo, or an event could not be stored; Finish reports which. With several nodes a violation is certain
  // only after each of them has sent a later event.
  bool Feed(const trace::Event& event);
  // Ends the trace. Returns what CheckTraces returns for a file with the events that were fed.
  [[nodiscard]] Result<std::vector<TraceResult>> Finish();

 private:
  struct State;
  explicit TraceChecker(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

// The next four functions take the options that the trace was checked with.

// The value of a TLA+ expression in each state of `checked.frontier` (--eval).
[[nodiscard]] Result<std::vector<eval::Value>> Evaluate(const TraceResult& checked, const std::string& expression,
                                                        const CheckOptions& options);
// The same with the states, and with the false guards wherever the expression is a false ENABLED.
[[nodiscard]] Result<report::StatesAt> EvaluateAndExplain(const TraceResult& checked, const std::string& expression,
                                                          const CheckOptions& options);

using MinimizeOptions = minimize::MinimizeOptions;
using MinimizeResult = minimize::MinimizeResult;

// Writes a small trace that is rejected for the same reason as `violation`. Fails unless CanMinimize(violation).
[[nodiscard]] Result<MinimizeResult> Minimize(const TraceResult& violation, const CheckOptions& options,
                                              const MinimizeOptions& minimize_options);
// Is an event of the trace rejected, and can the trace be read again?
[[nodiscard]] bool CanMinimize(const TraceResult& checked);

// --- Testing a system; checker/drive/output.h renders what the results have beside their verdicts

using DriveOptions = drive::DriveOptions;
using DriveResult = drive::DriveResult;

// Starts the adapter, sends it inputs that the specification chooses, and checks its answers. With
// DriveOptions::export_folder it writes runs of the specification instead. A fault of the adapter is a result.
[[nodiscard]] Result<DriveResult> Drive(const DriveOptions& options);

// --- Comparisons; checker/diff/output/output.h renders their results as text, JSON or HTML

using DiffOptions = diff::DiffOptions;
using Baseline = diff::RunSet;

// The first difference of two runs, in the terms of their specifications.
[[nodiscard]] Result<diff::RunComparison> DiffRuns(const std::string& left, const std::string& right,
                                                   const DiffOptions& options = {});

// Measures the base of a comparison of sets. A folder without trace files stands for its subfolders. It fails at once
// if no finding could be significant against `head_count` runs; 0 means as many as the base has.
[[nodiscard]] Result<Baseline> MakeBaseline(const std::vector<std::string>& runs, const DiffOptions& options = {},
                                            std::size_t head_count = 0);
// The content of a file of --save-baseline, and its reader.
[[nodiscard]] std::string ToBaselineFile(const Baseline& base);
[[nodiscard]] Result<Baseline> LoadBaseline(const std::string& file);
// What the runs of `head` do differently from the base.
[[nodiscard]] Result<diff::SetComparison> DiffSets(const Baseline& base, const std::vector<std::string>& head,
                                                   const DiffOptions& options = {});

// The verdicts that two revisions of a specification, base and head, give the same traces.
[[nodiscard]] Result<diff::RevisionComparison> DiffRevisions(const std::array<std::string, 2>& spec_files,
                                                             const std::vector<std::string>& traces,
                                                             const DiffOptions& options = {});

// --- Mappings

using InitOptions = init::InitOptions;
using FirstMapping = init::FirstMapping;

// The text of the mapping that `init` would write for a log. Writes no file.
[[nodiscard]] Result<FirstMapping> ProposeMapping(const InitOptions& options);

// --- Witnesses

using RecheckResult = report::WitnessVerdict;

// Validates the file of `check --witness` step by step, without the search and without caches.
[[nodiscard]] Result<RecheckResult> Recheck(const std::string& witness_file, const RecheckOptions& options = {});

// --- Model checking

struct SpecOptions {
  std::string file;
  std::string config;                       // --config; empty: F.cfg beside the specification
  std::vector<std::string> library;         // --library
  std::vector<std::string> constants = {};  // --constant: NAME=VALUE
};

// A specification with its model, compiled.
struct Spec {
  std::string config_file;  // empty: there is none
  std::shared_ptr<const program::Program> program;
  std::shared_ptr<const tla::SourceMap> sources;
  std::vector<tla::Diagnostic> warnings;
};

[[nodiscard]] Result<Spec> LoadSpec(const SpecOptions& options);

struct ExploreOptions {
  std::size_t worker_count = 1;        // --workers; 0: one for each processor
  std::optional<bool> check_deadlock;  // --deadlock; absent: as the model file says
  bool check_liveness = true;          // --skip-liveness: false
  bool continues = false;              // --continue
  bool refine_all = false;             // --refine-all
  bool with_coverage = false;          // --coverage
  std::uint64_t behavior_count = 0;    // --simulate: the number of random behaviors; 0: explore all states
  bool is_called_generate = false;     // --generate in place of --simulate
  std::uint64_t seed = 1;              // --seed
  // Reaching a limit ends the exploration with Outcome::kLimit.
  std::uint64_t depth_max = 0;         // --depth; 0: none, or behaviors of 100 states
  std::uint64_t states_max = 0;        // --max-states; 0: none
  std::uint64_t memory_bytes_max = 0;  // --max-memory; 0: half of the machine's memory
  std::string spill_directory;         // --spill
  liveness::LivenessOptions liveness;  // --max-tableau
  EvaluationOptions evaluation;
  std::function<void(const explore::Progress&)> progress;      // called every 65,536 distinct states
  std::function<void(const explore::StateGraph&)> show_graph;  // called at the end; the graph lives during that call
  // Called at each event of explore::Progress, and periodically.
  std::function<void(const explore::Progress&)> observe;
  double progress_seconds = 10;  // --progress: between two periodic calls of `observe`; 0: there are none
  // A checkpoint is also written when the search reaches a limit. Not with simulation or coverage.
  driver::CheckpointOptions checkpoint = {.file = {}, .resume = {}, .seconds = 300};
  // With a checkpoint file: SIGINT and SIGTERM end the search with the limit "interrupted".
  bool handles_signals = true;
  // Of a simulation: called with each behavior that has ended or failed.
  std::function<void(const std::vector<explore::TraceState>&)> show_behavior;
  bool is_depth_in_steps = false;  // as in TLC: a random behavior has up to depth_max + 1 states
  // --load-trace: checks only this behavior. ExploreResult::depth is the number of its states that were checked.
  std::optional<explore::RecordedBehavior> replay;
  // TLC's stopAfter: after this time a search or simulation ends as it does after TLCSet("exit", TRUE).
  std::optional<double> stop_seconds;
  bool is_depth_first = false;            // TLC's StateDeque: one worker, and no checkpoints
  std::size_t listed_violations_max = 0;  // with `continues`: so many violations get a behavior, also of one kind
  driver::StuckOptions stuck = {};
  eval::TlcSettings tlc = {};
  bool is_strict = false;        // advice, such as an action that is never taken, is looked for and prevents a pass
  bool measures_memory = false;  // all growth of the process counts toward memory_bytes_max, also that of other threads
  bool tests_unlisted = true;    // with is_strict: a second search tests the formulas that the model file omits
  // --accept-doubt. Any other doubt about the verdict ends the exploration with Outcome::kLimit.
  std::vector<std::string> accepted_doubts = {};
};

using ExploreResult = report::Exploration;

// Checks the invariants and properties of the model on all reachable states, or on random behaviors.
[[nodiscard]] Result<ExploreResult> Explore(const Spec& spec, const ExploreOptions& options = {});

struct InductionOptions {
  std::vector<std::string> predicates;  // names of state predicates; empty: the invariants of the model
  EvaluationOptions evaluation;
  std::vector<std::string> accepted_doubts = {};  // --accept-doubt
};

using InductionResult = report::Induction;

// Does the conjunction of the predicates hold initially, and does every step preserve it?
[[nodiscard]] Result<InductionResult> CheckInductive(const Spec& spec, const InductionOptions& options = {});

}  // namespace kelpie
