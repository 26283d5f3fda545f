// The results of the checker's calls, with what the reports need to show them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/explore/explore_types.h"
#include "checker/refine/verdict.h"
#include "checker/symbolic/solver_types.h"
#include "tla/source/diagnostic.h"
#include "trace/file/input_counts.h"
#include "trace/file/read_warning.h"
#include "trace/value/event.h"

namespace kelpie::trace::order {
struct MergeOptions;
}

namespace kelpie::report {

struct Basis;         // basis.h
struct Divergences;   // divergences.h
struct EntityReport;  // entity_report.h
struct PackedRun;     // packed_run.h
struct Stuck;         // stuck.h
struct UnknownLines;  // unknown_lines.h

// The first event of a node that the search did not explain.
struct StuckEvent {
  refine::EventReference event;
  std::string line_text;  // under a mapping: its line, as it is written
};

// What an entry of a project file read, so that `report` can notice a result of other inputs.
struct ProjectInputs {
  std::string entry;                              // the digest of its keys
  std::map<std::string, std::string> files = {};  // digests, by the path from the project's folder
  std::set<std::string> absent = {};              // where it looked for a module or a model file in vain
};

// A formula that has taken most of the time of a slow check.
struct SlowFormula {
  tla::Span span;
  double share = 0;  // of the time
  std::uint64_t evaluation_count = 0;
  std::uint64_t size_max = 0;  // of the collection that it visits
};

struct RejectedEvent {
  trace::Event event;
  refine::EventReference where;
};

// One checked pair of trace and spec, with what is needed to show places and names.
struct CheckCase {
  std::string trace;
  std::string spec_file;
  std::string config_file;  // empty: none
  std::string replay;       // the command that runs this check again
  std::shared_ptr<const tla::SourceMap> sources;
  std::shared_ptr<const program::Program> program;  // null when the spec could not be loaded
  refine::CheckResult result;
  double seconds = 0;
  std::vector<tla::Diagnostic> diagnostics;
  std::shared_ptr<const trace::order::MergeOptions> reading;  // opens the trace as the check did
  std::vector<std::string> unseen_specs;       // in the last case of a trace: those of a folder that see no event of it
  std::vector<observe::IgnoredLines> ignored;  // by the mapping
  std::string line_text;                       // under a mapping: the line at which the check ended, as it is written
  bool is_config_of_mapping = false;           // the model file was found beside the mapping
  std::uint64_t at = 0;                        // --at: the last event that was looked at
  std::vector<eval::State> frontier;           // --at: the states that explain the events up to there
  std::vector<refine::EventReference> owed_since;  // events since which liveness properties are owed something
  std::vector<StuckEvent> stuck;                   // of the other nodes, if nothing says which one had to go first
  std::string name;                                // of the check in the project file; empty: there is none
  std::size_t position = 0;                        // of the trace in the call, or among those of all shards; from 1
  std::optional<trace::file::InputCounts> input;   // of a pass of a finished trace: the sums over its files
  std::optional<ProjectInputs> inputs = {};        // of a check in a project file
  std::string expectation =
      {};  // --expect-violation: the whole outcome; the verdict says whether it was the expected one
  std::shared_ptr<const PackedRun> run = {};          // with CheckOptions::page: what its explorer shows
  std::shared_ptr<const Basis> basis = {};            // of a pass
  std::shared_ptr<const EntityReport> entities = {};  // of a log that was checked entity by entity
  std::optional<SlowFormula> slow_formula = {};
  bool has_directed_search = false;  // the search over orders ran for the hidden steps, so there may be only one order
  std::shared_ptr<const RejectedEvent> rejected = {};   // at which the canonical order ended; null: it is not known
  std::shared_ptr<const Divergences> divergences = {};  // what follows the first failure

  std::string obligation_line = {};                  // under a mapping: the line of OldestObligation, as it is written
  std::shared_ptr<const UnknownLines> unknown = {};  // lines that the mapping neither takes nor declares; null: none
  // Of a shard that has refused such lines: its result without that, since another shard may violate before them.
  std::shared_ptr<const CheckCase> refused_shard = {};
  bool is_followed = false;  // --follow

  // "@" and the instance of the specification; empty if the trace has only one.
  [[nodiscard]] std::string instance_suffix() const {
    return program && !program->instance.empty() ? "@" + program->instance : "";
  }
};

// The frontier of a check with --at.
struct StatesAt {
  const CheckCase* check = nullptr;
  std::optional<std::vector<eval::Value>> values;  // --eval: one for each state
  // Of a false ENABLED: why, for each state. An entry is null if the value there is TRUE.
  std::vector<std::shared_ptr<const Stuck>> disabled = {};

  // A violated liveness property rejects no event.
  [[nodiscard]] bool is_rejected() const {
    return check->result.verdict == refine::Verdict::kViolates && !check->result.explanations.empty();
  }
  // The states are those before this event if it is rejected, else those after it.
  [[nodiscard]] std::uint64_t event_index() const {
    return is_rejected() && check->result.failed_at ? check->result.failed_at->index : check->at;
  }
};

struct WitnessVerdict {
  enum class Outcome : std::uint8_t { kHolds, kRejected, kInconclusive, kBadInput };
  Outcome outcome = Outcome::kHolds;
  std::uint64_t line = 0;  // of kRejected and kBadInput: the line of the witness, 1-based; 0: the whole file
  std::string message;     // what is wrong there
  std::uint64_t step_count = 0;
  std::uint64_t undecided_count = 0;   // steps that bind a variable in an infinite set
  trace::file::ReadWarnings warnings;  // parts of the trace that were not read
  std::string diagnostics;             // the errors and warnings of the specification, as text

  [[nodiscard]] bool has_message() const { return outcome == Outcome::kRejected || outcome == Outcome::kBadInput; }
};

struct Warning {
  std::string code;
  std::string text;
};

// The value of an expression of `explore --eval` in one state.
struct ShownValue {
  std::string expression;
  std::uint64_t level = 0;           // of the state in its behavior, from 1 on
  std::optional<eval::Value> value;  // nothing: `error` says why
  std::string error;
};

// What held in an exploration, by the names of the model file.
struct CheckedFormulas {
  std::vector<std::string> invariants;
  std::vector<std::string> properties;
  std::vector<std::string> postconditions;
  bool has_deadlock_check = false;
};

struct Exploration {
  explore::ExploreResult result;
  double seconds = 0;
  std::vector<Warning> warnings;            // about the model
  std::shared_ptr<const Stuck> stuck = {};  // of a deadlock, and of a log that was not accepted; else null
  std::vector<ShownValue> values = {};
  trace::Doubts doubts = {};                    // they include the warnings, and those of `stuck`
  std::optional<CheckedFormulas> checked = {};  // of a pass
};

struct Induction {
  symbolic::InductionResult result;
  std::string predicate;  // "TypeOK /\ Safe"
  std::uint64_t query_count = 0;
  trace::Doubts doubts = {};  // about the definitions; one that is not accepted leaves the result inconclusive
};

}  // namespace kelpie::report
