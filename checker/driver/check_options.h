// The options of `check` and `recheck`, each with its flag. They belong to the library interface, checker/kelpie.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "checker/driver/checkpoint_options.h"
#include "checker/driver/log/line_order.h"
#include "checker/eval/eval_types.h"
#include "checker/os/outside_options.h"
#include "checker/refine/budget.h"
#include "checker/refine/solver/guard_options.h"
#include "trace/file/unpacked_limit.h"
#include "trace/order/planted_fault.h"

namespace kelpie {

namespace report {
struct CheckCase;
}  // namespace report

namespace driver {
struct EntityOptions;  // entity_options.h
}  // namespace driver

// Options of every call that evaluates a specification.
struct EvaluationOptions {
  eval::EvalLimits limits;
  os::OutsideOptions outside;                     // by default a specification may read files and nothing else
  bool use_caches = true;                         // --no-caches: false
  std::function<void(const std::string&)> print;  // receives the output of Print and PrintT
};

// For tests, so that a short trace crosses every window and read-ahead. No option of the command sets these.
struct WindowOptions {
  std::size_t events = 0;  // in each of them; 0: their own sizes
  trace::order::PlantedFault fault = trace::order::PlantedFault::kNone;
  bool is_audited = true;
};

// What a check keeps for the explorer of report::CheckHtml.
struct PageOptions {
  static constexpr std::uint64_t kEventsMax = 120'000;  // up to the rejected event, or to the end
  static constexpr std::size_t kPassesMax = 20;         // later traces of a call have an explorer only if they fail

  bool is_wanted = false;                     // --html
  bool shows_pass = true;                     // false: a trace that conforms gets no explorer
  std::size_t run_count = 1;                  // each run gets at most this part of a page
  std::vector<std::string> expressions = {};  // --eval
};

struct CheckOptions {
  std::vector<std::string> specs;    // --spec: files or folders; empty: the specifications that the trace names
  bool is_all_specs = false;         // --all-specs
  std::string config;                // --config; empty: F.trace.cfg or F.cfg beside each specification
  std::vector<std::string> library;  // --library
  std::vector<std::string> maps;     // --map
  bool is_strict = false;            // --strict
  bool is_coverage_joint = false;    // --require-coverage: `is_strict` leaves coverage to report::FindUncovered
  bool has_base_coverage = false;    // --base-coverage: `is_strict` leaves the actions to report::FindLostCoverage
  bool salvage = false;              // --salvage
  bool assume_order = false;         // --assume-order
  driver::LineOrder order = driver::LineOrder::kDefault;                     // --order
  bool skip_text = false;                                                    // --skip-text
  std::uint64_t unpacked_bytes_max = trace::file::kDefaultUnpackedBytesMax;  // --unpacked-bytes-max
  bool is_depth_first = false;                                               // --depth-first
  // --max-frontier: reaching budget.frontier_max is inconclusive. If false, the search goes on depth first.
  bool is_frontier_only = false;
  bool with_coverage = false;  // --coverage
  std::uint64_t at = 0;        // --at: stop after this event and fill TraceResult::frontier; 0: check all events
  std::size_t jobs = 1;        // --jobs
  refine::Budget budget;       // hidden actions, --start and the limits of the search
  // --max-hidden. If false, budget.hidden.steps_max is raised to the bound of each hidden action.
  bool is_hidden_limited = false;
  refine::GuardOptions guards = {.engine = refine::GuardEngine::kAuto};  // --guards and the limits of the solver
  EvaluationOptions evaluation;
  // These two take one trace at a time. With `follow` or a checkpoint file the call handles SIGINT and SIGTERM.
  bool follow = false;  // --follow
  driver::CheckpointOptions checkpoint;
  // If there is one for each trace, the call keeps them up to date, and other threads may read them meanwhile.
  std::span<refine::SearchProgress> progress;
  // Gets the results of a trace with a violation, on the thread that checked it, before the search for repairs starts.
  std::function<void(std::span<const report::CheckCase>)> before_repairs;
  // True promises that no other thread uses the checker during the call or while its results live. One job then frees
  // the strings of a trace after use. Several jobs keep them, and leave the remaining traces to one after a million.
  bool is_sole_user = false;
  WindowOptions windows;
  bool requires_end = false;                // --require-end
  bool keeps_time_stamps = false;           // `diff` wants the time of each line of a log
  std::vector<std::string> constants = {};  // --constant: NAME=VALUE; overrides the model file and the header
  PageOptions page = {};
  std::vector<std::string> accepted_doubts = {};  // their codes
  // For a mapping that defines Entities. Null: the defaults.
  std::shared_ptr<const driver::EntityOptions> entities = {};
  // --jobs for one trace: the threads among which its specifications are shared. Ignored for several traces.
  std::size_t spec_jobs = 1;
  bool keeps_going = false;    // --keep-going
  bool shows_ignored = false;  // --show-ignored: reports may hold the text of ignored lines
};

struct RecheckOptions {
  std::string trace;                              // --trace; empty: the one that the witness names
  std::string spec;                               // --spec; empty: the one that the witness names
  std::vector<std::string> maps;                  // --map; empty: those that the witness names
  std::string config;                             // --config
  std::vector<std::string> library;               // --library
  bool is_strict = false;                         // --strict
  EvaluationOptions evaluation;                   // use_caches is ignored
  std::vector<std::string> accepted_doubts = {};  // their codes
};

}  // namespace kelpie
