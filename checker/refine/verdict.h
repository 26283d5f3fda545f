// Whether a trace is a behavior of the spec, and why not.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/eval/eval_types.h"
#include "checker/liveness/liveness_types.h"
#include "checker/observe/observation.h"
#include "checker/refine/hidden.h"
#include "checker/refine/way.h"
#include "checker/symbolic/solver_types.h"
#include "trace/value/doubt.h"
#include "trace/value/event.h"

namespace kelpie::refine {

enum class Verdict : std::uint8_t { kConforms, kViolates, kInconclusive, kEvaluation, kBadInput };

[[nodiscard]] const char* NameOf(Verdict verdict);

// The numbered questions of docs/semantics.md. A candidate dies at one of them.
enum class Check : std::uint8_t {
  kWellFormed = 1,  // is the event about this spec at all?
  kDisjunct = 2,    // is the claimed operator a disjunct of Next?
  kGuard = 3,       // does its guard hold, and does the state before agree with `reads`?
  kEffect = 4,      // does the state after agree with what was observed?
  kCompletion = 5,  // can the unobserved be completed?
  kInvariant = 6,
  kActionProperty = 7,
  kInput = 8,  // did the system accept an input that is enabled, and answer it?
};

// A value without parts as TLA+ writes it. Empty: it has parts, or is unknown.
[[nodiscard]] std::string ScalarText(const trace::Value& value);

// Where an event stands, for people and for JSON.
struct EventReference {
  trace::EventId id;
  std::uint64_t index = 0;  // 1-based position in the canonical order, all events counted
  std::string file;
  std::uint64_t offset = 0;
  std::uint64_t line = 0;
  std::string action;  // what it claimed
  std::vector<std::pair<std::string, std::string>> arguments;
  trace::EventKind kind = trace::EventKind::kStep;
  bool is_hidden_step = false;  // `action` and `arguments` are those of a hidden step before the event
  // If the event is several steps: the one that `action` and `arguments` describe, from 1 on, and their number.
  std::uint16_t part = 0;
  std::uint16_t part_count = 0;
  bool is_model_step = false;  // it is no event, but the step to the state `index` of a counterexample
};

// Into `where`: the kind of the event, and the action and arguments that it claims for `claimed_spec`.
void DescribeClaim(const program::Program& program, const std::string& claimed_spec, const trace::Event& event,
                   EventReference& where);
// The same for every event of a search. It saves time by writing "..." for an argument that is no scalar.
void OutlineClaim(const program::Program& program, const std::string& claimed_spec, const trace::Event& event,
                  EventReference& where);

// Who wrote a place in the state last.
struct Writer {
  std::string location;
  EventReference event;
  std::string container = {};  // not empty: only the last writer of this place around `location` is known
  // The event added or removed the first element that Explanation::elements has for `location`. Later events may have
  // changed other elements.
  bool is_of_element = false;
  std::string former_location = {};  // not empty: the event wrote it here, and items of a sequence have moved since
};

// An element of a set, a key of a table or an item of a sequence that a false formula asks about.
struct BlamedElement {
  enum class Kind : std::uint8_t { kMember, kKey, kItem };
  enum class Origin : std::uint8_t {
    kEvent,    // `event` added it, or removed it if it is absent
    kInitial,  // no step added or removed it
    kUnknown,  // the steps that were kept do not show it
  };
  std::string location;     // of the set, table or sequence
  observe::StatePath path;  // the same
  Kind kind = Kind::kMember;
  eval::Value value;
  std::uint64_t position = 0;  // of an item, from 1 on
  bool is_present = false;
  Origin origin = Origin::kUnknown;
  EventReference event = {};
  std::optional<eval::Value> entry = {};  // the value at a key that makes the formula false
  bool is_changed = false;                // the key was there before `event`, with a harmless value
  bool is_one_of_many = false;            // more elements than those listed make the formula false
};

// The last steps before the rejected one that have one of its arguments, such as the id of an order.
struct EntityHistory {
  std::string name;  // of the rejected step's parameter
  eval::Value value;
  std::vector<EventReference> events = {};  // the oldest first
  bool is_whole = false;                    // there are no others
};

// A path that an UNCHANGED forbids to change.
struct ForbiddenChange {
  std::string location;
  std::optional<eval::Value> before;  // nothing: the key or element is new
  std::optional<eval::Value> after;   // nothing: it is gone
  bool is_element = false;            // of the set at `location`
};

// When a formula last had the truth that the rejected step needs.
struct LastHeld {
  enum class Kind : std::uint8_t {
    kUntilEvent,  // it had that truth before `event`, and not after it
    kNever,
    kUnknown,  // it lacks that truth in the states that were tried, which are not all
  };
  Kind kind = Kind::kUnknown;
  tla::Span formula = {};
  bool needed_truth = true;
  EventReference event = {};
  std::vector<ForbiddenChange> changes = {};  // those of the event that matter to the formula
};

// A hidden action that writes what a false formula reads, and that could not happen.
struct BlockedAction {
  std::string action;
  std::vector<std::pair<std::string, eval::Value>> arguments;  // of its nearest instance
  std::vector<eval::ConjunctValue> conjuncts;                  // of that instance; one of them is false
};

// Why the nearest candidate died.
struct Explanation {
  Check check = Check::kWellFormed;
  std::string action;
  std::vector<std::pair<std::string, eval::Value>> arguments;
  tla::Span span;    // of the action, invariant or property
  std::string name;  // of the invariant or property
  std::string nearest_action = {};  // where the event names no action: the one whose conjuncts are shown
  tla::Span rule = {};              // of the mapping that took the event
  std::string constant = {};        // of the model file, which lacks a claimed argument
  std::vector<eval::ConjunctValue> conjuncts;
  // By the solver, when it was asked: conjuncts that cannot hold together, none of them dispensable.
  bool has_core = false;
  std::vector<resolve::ExprId> core;
  bool core_has_observation = false;                    // places that were observed are among them
  std::optional<observe::Mismatch> mismatch;            // what was found and what was expected
  std::vector<observe::Mismatch> also;                  // the same of other places that the event shows
  std::optional<observe::FalseFormula> formula;         // of the mapping
  tla::Span clause;                                     // the part of the action that decides the place of the mismatch
  std::vector<eval::ConjunctValue::Part> clause_parts;  // its values
  std::vector<eval::ConjunctValue::Cause> clause_causes;
  std::vector<Writer> written_by;
  std::string remark;
  eval::State before;                // the candidate
  std::optional<eval::State> after;  // where the spec goes from it, if it goes anywhere
  std::uint64_t alike_count = 0;     // other candidates that died in the same way; they are not told again
  std::vector<BlamedElement> elements = {};
  std::optional<EntityHistory> entity = {};
  std::vector<ForbiddenChange> changes = {};
  bool lacks_behavior = false;  // a search with Budget::kept_steps_min could name the writers more exactly
  std::vector<BlockedAction> blocked = {};
  std::optional<LastHeld> last_held = {};
  bool is_blame_cut_short = false;  // the search for offending elements has reached its share of --max-explain
  // It tests a variable of an \E that an earlier false guard has tested, so it may be a consequence of that guard.
  bool has_unknown_element = false;
  std::shared_ptr<eval::FormulaInstance> clause_instance = {};  // of the conjunct around `clause`
  std::vector<std::pair<std::string, eval::Value>> claimed_arguments = {};
  std::shared_ptr<const Explanation> former = {};  // as earlier releases gave it; stored titles name it
  bool is_effect_guessed = false;                  // the formula may be of another branch than the step took
};

// What an event before the refused one left open, and every value of it that explains the events up to there.
struct OpenArgument {
  std::uint64_t event = 0;
  trace::EventId event_id;
  std::string action;
  std::string name;
  std::vector<eval::Value> values;
  EventReference where = {};  // of `event`
};

// The limits that code treats differently from the others.
enum class LimitKind : std::uint8_t {
  kDoubt,         // a doubt about the verdict was not accepted
  kStrict,        // --strict found advice or a gap in coverage
  kStrictDoubts,  // --strict found advice, and leaves coverage to --require-coverage
  kCoverage,      // --require-coverage; the result is that of several traces
  kInterrupted,
  kMaxCuts,
  kMaxFrontier,
  kUnsupported,
  kSolver,
  kEnd,       // --require-end; `cause` says what has not ended
  kHidden,    // not all hidden steps could be tried
  kReadings,  // another reading of the log may avoid the rejection
};

// The name in reports.
[[nodiscard]] const char* NameOf(LimitKind kind);

// A limit that ended the search; never a pass.
struct LimitReached {
  std::string name;
  std::uint64_t value = 0;
  std::string option;
  std::string cause = {};  // what multiplied the candidates, and what the log could show to prevent that; may be empty
  std::string required_by = {};  // of a limit on coverage: the option that asks for it

  [[nodiscard]] bool is(LimitKind kind) const { return name == NameOf(kind); }
  // The search has passed, and a doubt or --strict has removed that verdict.
  [[nodiscard]] bool withholds_pass() const {
    return is(LimitKind::kDoubt) || is(LimitKind::kStrict) || is(LimitKind::kStrictDoubts);
  }
};

// Why a search may have missed states. It goes on, but can no longer refute the trace.
struct Gap {
  LimitReached limit;
  std::string warning = {};  // empty: none is printed
  bool overrides = false;    // its limit is reported in place of an earlier gap's
};

enum class RepairKind : std::uint8_t { kValue, kArgument, kSwap, kWithout, kHidden, kOtherAction, kConstant };

struct Repair {
  RepairKind kind = RepairKind::kValue;
  bool helps = false;       // false: all of this kind were tried in vain
  std::string text;         // "the argument token were 14 instead of 13"
  std::uint64_t event = 0;  // that is changed or left out, is behind its neighbour, or has a step before it
  std::string subject;      // the place, the argument, or the action
  std::vector<std::pair<std::string, eval::Value>> arguments;  // of the action
  std::uint64_t behind = 0;        // events behind the refused one that were tried and accepted then
  std::uint64_t refused_then = 0;  // the first one that is not; 0: none of those that were tried
  trace::EventId event_id = {};
  trace::EventId refused_then_id = {};
  bool is_partly_tried = false;  // the trace may go on after the `behind` events
  EventReference refused_then_where = {};
  bool is_of_other_entity = false;  // it puts a step about another id in place of the refused one
  bool changes_model = false;       // its constants, or what it allows to be hidden
};

struct SensitivityCount {
  std::string place;            // "stock[_].left", "read of ..", "argument n of Insert"
  std::uint64_t tried = 0;      // alterations
  std::uint64_t rejected = 0;   // of these: no way explains them
  std::uint64_t late = 0;       // of the rejected: only an event behind the altered one is refused
  std::uint64_t undecided = 0;  // of these: an error of evaluation
};

struct Vacuity {
  std::vector<std::string> unread_fields;       // the subjects of the doubts that fail --strict
  std::vector<std::string> never_taken;         // actions of the spec that no event took
  std::vector<std::string> trivial_invariants;  // that never came to a conclusion: of P => Q, P was never true
  std::vector<std::string> unlogged = {};       // actions that the mapping declares to be absent from the log
};

// An event in the order that was found, or a step that it stands for: the effect of an operation, before its return;
// a step that was lost.
struct OrderedEvent {
  enum class Kind : std::uint8_t { kEvent, kEffect, kLost };
  EventReference event;
  Kind kind = Kind::kEvent;
};

// Of a trace whose events may have happened in several orders.
struct OrderReport {
  std::uint64_t cuts = 0;           // cuts with a state that were looked at
  std::vector<OrderedEvent> order;  // that explains the trace, or as much of it as one does
  bool is_canonical = false;        // the result is that of the canonical order, which `order` does not repeat
  std::uint64_t waiting_event = 0;  // not 0: the first stuck event, which only waits for the one that is reported
  // Of a rejection: the part of CheckResult::event_count that this order has, with the rejected event. 0: unknown.
  std::uint64_t reached_count = 0;
  bool is_of_first_search = false;   // the result is that of the first search for an order
};

// Of steps that nobody took, which were tried (false_guards.h).
struct GuardCount {
  std::string action;
  resolve::ExprId expr;               // a conjunct of its text, or of an operator's that it uses
  std::uint64_t evaluated_count = 0;  // tries in which it had a value
  std::uint64_t false_count = 0;
};

struct CheckResult {
  std::string spec;
  std::string claimed_spec;  // whose claims it read: the same, or a module that it extends
  Verdict verdict = Verdict::kConforms;
  bool is_complete = true;
  // --start: the trace was taken to begin in a state that satisfies this, so that a violation depends on it.
  std::optional<std::string> assumed_start;
  std::uint64_t event_count = 0;  // seen by this spec
  std::uint64_t ignored_count = 0;
  std::optional<EventReference> failed_at;
  std::map<std::string, std::pair<std::uint64_t, std::uint64_t>> cut;  // node -> incarnation, seq
  std::optional<Check> check;
  std::optional<LimitReached> limit;
  std::vector<Explanation> explanations;     // of `failed_at`; with kInconclusive they are not proved
  std::vector<OpenArgument> open_arguments;  // of a violation: earlier choices, none of which helps
  std::vector<observe::Fact> refused_reads;  // of the step that nothing explains: what it shows
  std::vector<observe::Fact> refused_updates;
  std::vector<Repair> repairs;  // of a violation by a step or an observation: what was tried, and what helps
  std::vector<liveness::PropertyProgress> liveness;          // what the behavior that explains the trace owes
  std::optional<std::vector<SensitivityCount>> sensitivity;  // when it was asked for
  Vacuity vacuity;
  observe::Basis basis;
  std::map<std::string, std::uint64_t> coverage;
  // --coverage, up to the verdict: actions of which the second read what the first had written last, those of which it
  // may (action_pairs.h), conditions, and which guards were false (false_guards.h).
  std::map<std::pair<std::string, std::string>, std::uint64_t> pairs;
  std::set<std::pair<std::string, std::string>> possible_pairs;
  std::vector<eval::TruthCount> truths;
  std::vector<GuardCount> guards;
  std::uint64_t frontier_max = 0;
  std::vector<HiddenUse> hidden;      // of a trace that conforms: on the way with the fewest that was kept
  std::uint64_t hidden_unlisted = 0;  // further hidden steps, beyond HiddenOptions::listed_max
  std::vector<WitnessStep> witness;   // of a trace that conforms, when it was asked for
  std::optional<OrderReport> orders;  // when more orders than that of the trace were looked at
  symbolic::SolverCounts solver;
  std::vector<std::string> config_ignored;
  std::optional<bool> digest_match;
  std::optional<eval::EvalError> error;        // kEvaluation
  std::optional<observe::BadInput> bad_input;  // kBadInput
  trace::Doubts doubts;
  Way way;                   // with Budget::kept_steps_min: one behavior, as far as the search came
  std::string unended = {};  // with liveness properties: why the run has not ended; empty: it has

  // Keeps `vacuity.unread_fields` in step with `doubts`. A doubt that the result has is not repeated.
  void AddDoubt(trace::Doubt doubt);
  // Replaces all doubts.
  void SetDoubts(trace::Doubts all);
};

[[nodiscard]] observe::BadInput LateInitError();

// Whether the walk ended at an event that another order of the events might explain.
[[nodiscard]] bool DependsOnOrder(const CheckResult& result);

}  // namespace kelpie::refine
