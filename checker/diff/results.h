// The results of the three comparisons. They belong to the library interface, checker/kelpie.h, and refer to no run and
// no specification. checker/diff/output/output.h renders them.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "checker/diff/options.h"
#include "checker/refine/verdict.h"
#include "trace/file/read_warning.h"

namespace kelpie::diff {

// --- Two runs

// A value is "?" if the possible states differ in its variable, "-" outside of a DOMAIN, and empty if the state is not
// known. A long set is shown after the step by what it gained and lost.
struct StateRow {
  std::string place;
  std::array<std::string, 2> before;  // left, right
  std::array<std::string, 2> after;
  bool is_changed = false;    // by one of the steps
  bool is_different = false;  // the steps leave different values here
};

struct ShownStep {
  refine::EventReference where;
  std::string action;
  std::string text;
};

struct Divergence {
  enum class Kind : std::uint8_t {
    kChanged,    // the runs take different steps
    kReordered,  // each run has the other's step later, and the steps do not commute
    kOnlyLeft,
    kOnlyRight,
  };
  struct Side {
    std::optional<ShownStep> step;
    bool has_ended = false;  // the run has no more steps
    std::string remark;      // why a state is missing, or is one of several; may be empty
  };
  // A field in which two steps of one action differ. An empty value is one that the event does not give.
  struct Difference {
    std::string field;
    std::array<std::string, 2> values;
    std::string remark;
  };

  Kind kind = Kind::kChanged;
  std::array<Side, 2> sides;  // left, right
  std::vector<Difference> differences;
  std::vector<StateRow> states;
  bool is_window_cut = false;  // a run goes on beyond the window, where the missing partner might be
};

struct RenamedId {
  std::string left;
  std::string right;
};

struct SpecComparison {
  std::string spec;
  std::uint64_t matched_count = 0;
  std::uint64_t moved_count = 0;  // pairs whose steps are in different places
  std::uint64_t renamed_count = 0;
  std::vector<RenamedId> first_renamed;
  std::vector<std::pair<std::uint64_t, std::uint64_t>> alignment;  // event numbers of some pairs
  std::optional<Divergence> divergence;
  std::array<std::uint64_t, 2> last_paired = {};  // the greatest event number of a paired step, in each run
  std::string spec_file = {};
};

struct RunComparison {
  std::array<std::string, 2> runs;    // left, right
  std::vector<SpecComparison> specs;  // the earliest divergence first
  std::vector<std::string> notes;
  trace::file::ReadWarnings warnings;
  bool is_strict = false;  // advice among the warnings counts as a doubt

  [[nodiscard]] bool has_divergence() const { return specs.front().divergence.has_value(); }
  // 0 equal, 1 different, 2 inconclusive because of a doubt that is not accepted.
  [[nodiscard]] int exit_code() const;
  [[nodiscard]] bool is_equal() const { return exit_code() == 0; }
};

// --- Two sets of runs

// In the order in which findings are listed.
enum class MeasureKind : std::uint8_t {
  kAction,    // share of the run's steps
  kLatency,   // nanoseconds
  kSequence,  // share of the steps that follow an action
  kGuard,     // share of the evaluations of a condition
  kValue,     // share of a field's values
  kNumber,    // a count or a median
  kRelation,  // 1 if the outcome occurs, else 0
  kIgnored,   // share of the lines of a log, by the kind that the mapping ignores
  kLine,      // lines of one kind in a run, in millionths
};

inline constexpr std::int64_t kWholeShare = 1'000'000;  // a share is in millionths

// What sets a measure apart from the others of its kind.
enum class MeasureAspect : std::uint8_t {
  kPlain,
  kStepCount,    // kNumber: the steps of a run
  kArguments,    // kValue: whether the arguments of a step are new
  kPrevious,     // kValue: a field compared with its previous value
  kTail,         // kLatency: the 95th percentile of one step
  kShortest,     // kLatency: the shortest time of one step
  kThousandths,  // kNumber: of a field with a decimal point
  kIds,          // kValue: whether a field that has many values is missing, or mostly has one
  kKinds,        // kValue: the kinds of line that one action has
  kKeys,         // kValue: for each key, the share of the lines that have it
  kRunTime,      // kLine: nanoseconds; it explains other measures, and is not tested
};

enum class MeasureSource : std::uint8_t {
  kSteps,
  kLines,           // of a log; a kNumber of a field is in millionths
  kLoggedDuration,  // a field of a line; a kNumber if its unit is not known
};

struct MeasureKey {
  std::string spec;
  MeasureKind kind = MeasureKind::kAction;
  std::string action;  // that the measure is about; may be empty
  std::string title;
  // The title differs where these do, so they take no part in the order.
  MeasureAspect aspect = MeasureAspect::kPlain;
  bool is_of_node = false;  // it relates steps by their node, and not by an argument
  MeasureSource source = MeasureSource::kSteps;
  std::string field = {};   // whose values it has; a baseline does not store it
  bool is_sign = false;     // the outcomes are the signs of a field
  bool is_setting = false;  // they are the values of a logged time
  std::string route = {};   // the measure has only the lines of this request, and the title ends with it

  friend bool operator<(const MeasureKey& a, const MeasureKey& b) {
    return std::tie(a.spec, a.kind, a.action, a.title) < std::tie(b.spec, b.kind, b.action, b.title);
  }
};

struct Example {
  std::string place;  // the file, and the line if it has lines
  std::uint64_t event = 0;
  std::string text;

  friend bool operator<(const Example& a, const Example& b) {
    return std::tie(a.place, a.event, a.text) < std::tie(b.place, b.event, b.text);
  }
};
using ExamplePointer = std::shared_ptr<const Example>;

struct Series {
  std::vector<std::int64_t> values;  // by run; 0 where the run lacks the measure
  ExamplePointer example;            // of the first run that has one; may be null
};

// What a latency spans. Only that of the head is used, so a baseline does not store it.
struct LatencySpan {
  std::string last_action;
  // Medians of the steps after its first one, up to its last one.
  std::uint64_t step_count = 1;       // of its subject
  std::uint64_t node_step_count = 1;  // of the node of the last step; at least step_count
};

// The actions of the steps that a latency spans, from its first step to its last. One action: from a call to its
// return.
using StepPath = std::vector<std::string>;

struct Measure {
  std::vector<bool> is_present;  // by run
  std::map<std::string, Series> outcomes;
  LatencySpan span = {};  // the longest of all runs
  // Of a latency: the number of runs in which each path is the most frequent. A baseline does not store them.
  std::map<StepPath, std::size_t> paths = {};
};

// The measures of several runs as one table, which is what a baseline stores.
struct RunSet {
  std::size_t run_count = 0;
  std::set<std::string> specs;
  std::string settings;
  std::map<MeasureKey, Measure> measures;
  std::size_t unfollowed_count = 0;  // runs without guard measures, because the checker could not follow them
  std::size_t noise_count = 0;       // fields whose values ForgetNoise dropped

  // Not stored in a baseline.
  std::set<MeasureKey> overflowed;  // in any run
  trace::file::ReadWarnings warnings;
  bool ignores_time = false;            // --ignore time
  bool has_older_kinds = false;         // a baseline without `templates`: see sets/older_kinds.h
  std::set<MeasureKey> amounts = {};    // numbers of lines that are no ids or codes, in any run
  std::vector<std::string> paths = {};  // of the runs, resolved

  // Stored, but not by earlier releases.
  bool has_lines = true;  // the logs were measured with all their lines, in the order that `check` finds
  std::map<std::string, std::string> id_fields = {};  // their names, by the titles of the dropped measures
  std::multiset<std::string> digests = {};            // run_digest.h
};

struct Finding {
  enum class Change : std::uint8_t { kLost, kGained, kHigher, kLower };
  struct Side {
    std::vector<double> values;  // of the runs that have the measure; a share is a fraction of 1
    std::size_t occurrence_count = 0;
    double center = 0;  // the median of levels, else the mean
  };

  MeasureKey measure;
  std::string outcome;
  Change change = Change::kGained;
  std::array<Side, 2> sides;  // base, head
  double correlation = 0;
  double p_value = 1;      // adjusted for all features
  ExamplePointer example;  // of the base if it was lost, else of the head; may be null
  LatencySpan span = {};   // of a latency in the head
  // The index, in the same list, of the slower step that this time contains and that explains it. That one has no
  // cause.
  std::optional<std::size_t> cause = {};
};

struct SetComparison {
  std::array<std::size_t, 2> run_counts{};  // base, head
  std::vector<std::string> specs;
  SetOptions options;
  std::size_t feature_count = 0;  // that vary between runs
  std::size_t noise_count = 0;
  std::vector<Finding> findings;  // likely causes first
  std::vector<Finding> shifted;   // significant changes of latencies that a shift of all latencies explains
  std::vector<Finding> actions;   // the share of every action, significant or not
  std::vector<std::string> notes;
  trace::file::ReadWarnings warnings;
  // Significant, and no findings:
  std::vector<Finding> faster = {};
  std::vector<Finding> accepted = {};  // by --accept
  std::vector<Finding> noisy = {};     // the two batches of the base differ as much

  std::vector<std::string> id_fields = {};  // "order in Pay"; their values were not compared
  bool is_strict = false;

  // As in RunComparison. A comparison without findings may be inconclusive.
  [[nodiscard]] int exit_code() const;
  [[nodiscard]] bool is_equal() const { return exit_code() == 0; }
};

// --- Two revisions of a specification

struct Rejection {
  std::string kind;      // "the guard", "the invariant NeverOversold", ...
  std::string conjunct;  // its text on one line; may be empty
  std::string place;     // "Tickets.tla:17"; may be empty

  // "the guard `n <= free` is false (Tickets.tla:17)"
  [[nodiscard]] std::string Text() const;
};

struct RevisionVerdict {
  refine::Verdict verdict = refine::Verdict::kConforms;  // conforms, violates or inconclusive
  std::uint64_t event_count = 0;                         // of the trace, as far as it was checked
  std::optional<refine::EventReference> event;           // that is rejected
  std::optional<Rejection> rejection;
  std::string limit;  // why it is inconclusive
};

struct TraceVerdicts {
  enum class Change : std::uint8_t {
    kNewlyRejected,
    kNewlyAccepted,
    kOtherReason,  // both reject it, at different events or by different conjuncts
    kUnknown,      // a check is inconclusive
    kNone,
  };
  std::string trace;
  Change change = Change::kNone;
  std::array<RevisionVerdict, 2> sides;  // base, head
};

struct RevisionComparison {
  std::array<std::string, 2> spec_files;
  std::vector<TraceVerdicts> traces;        // by the kind of change, then in the given order
  std::vector<std::string> notes;           // the notes of the checks
  trace::file::ReadWarnings warnings = {};  // their doubts and advice
  bool is_strict = false;

  // 0 no verdict changes, 1 one does, 2 one is not known.
  [[nodiscard]] int exit_code() const;
  [[nodiscard]] std::size_t CountOf(TraceVerdicts::Change change) const;
  [[nodiscard]] std::size_t changed_count() const;
};

}  // namespace kelpie::diff
