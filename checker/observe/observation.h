// What one event says about the spec: a partial assignment before and after, and an action.
//
//   Result<Observation> o = observer.Observe(event);
//   if (!Mismatches(o->reads, state).empty()) ...
//
// Facts are about slots and paths; whether a state agrees with them never errs. A path that
// leads outside a DOMAIN disagrees; a path into a value that has no parts is bad input.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/eval/action/claimed_action.h"
#include "checker/eval/eval_error.h"
#include "checker/eval/eval_types.h"
#include "checker/observe/pattern.h"
#include "trace/value/event.h"

namespace kelpie::observe {

class StateTerms;
struct Guess;
struct LineVariant;
struct ObservedStep;

// What a mapping adds to the claim of one event.
struct EventTerms {
  bool is_mapped = false;                                // a rule made the claim
  std::vector<std::shared_ptr<const StateTerms>> steps;  // by step; empty: the claim has all
  std::shared_ptr<const ObservedStep> hidden;            // HiddenStep before the event; null: not defined
  tla::Span rule = {};                                   // that made the claim; branches carry their own
  std::shared_ptr<const Guess> guess;                    // null: the rules read the line in one way only
  std::shared_ptr<const std::vector<LineVariant>> variants;  // for --sensitivity; null: there are none
};

// What a verdict rests on.
struct Basis {
  std::set<std::string> variables;                         // that were compared with the log
  std::map<std::string, std::set<std::string>> arguments;  // the same, by action
  std::set<std::string> unread_fields;                     // of checked lines: those that no rule of a mapping reads
};

// Lines of one kind that no rule of a mapping takes.
struct IgnoredLines {
  std::string kind;  // op = "tick"
  std::uint64_t count = 0;
  std::string file;  // of the first one
  std::uint64_t line = 0;
  bool is_operation = false;  // a call and its return count as one
  tla::Span condition = {};   // known: the outer conditions of a rule held, and this inner one excluded the lines
  std::uint64_t declared_count = 0;  // the part of `count` that the mapping's IgnoredLines describes
};

// The first states that a mapping's LogInit gives.
struct LogStart {
  std::vector<eval::State> states;  // empty until the first line is read
  bool is_assumed = false;          // LogInit replaces a conjunct of Init
};

// A place in the state: a slot, and function arguments or fields below it.
struct StatePath {
  std::uint32_t slot = 0;
  std::vector<eval::Value> steps;
};

struct Fact {
  StatePath path;
  trace::UpdateOp op = trace::UpdateOp::kSet;
  Pattern pattern;
};

// One action that an event claims, for the spec at hand.
struct ObservedStep {
  std::optional<eval::ClaimedAction> action;  // absent: any step of Next
  std::string action_name;
  bool is_disjunct = true;  // the claimed operator names a disjunct of Next
  bool may_stutter = false;  // [A]_vars: a stuttering step explains it, too
  std::vector<Fact> reads;
  std::vector<Fact> updates;
  std::vector<std::uint32_t> closed_slots;
  // What a mapping says in terms of the state (state_terms.h); null: nothing.
  std::shared_ptr<const StateTerms> terms;     // what they say of the state before the step is still to be asked
  std::shared_ptr<const StateTerms> formulas;  // of both states, which a step must satisfy
  tla::Span rule = {};                         // of the mapping; unknown: the event is read by name
  std::shared_ptr<const Guess> guess;          // null: each value has one reading

  // Part by part, without a third one to make and destroy.
  friend void swap(ObservedStep& a, ObservedStep& b) noexcept {
    std::swap(a.action, b.action);
    a.action_name.swap(b.action_name);
    std::swap(a.is_disjunct, b.is_disjunct);
    std::swap(a.may_stutter, b.may_stutter);
    a.reads.swap(b.reads);
    a.updates.swap(b.updates);
    a.closed_slots.swap(b.closed_slots);
    a.terms.swap(b.terms);
    a.formulas.swap(b.formulas);
    std::swap(a.rule, b.rule);
    a.guess.swap(b.guess);
  }
};

// A value was taken as written although it has another reading. If the step is refused, that is no violation yet.
struct Guess {
  BadInput error;
  std::optional<ObservedStep> other;  // the step with the other readings; absent: it cannot be tried
};

// What a mapping makes of a line in which one field is altered.
struct LineVariant {
  std::string field;
  std::optional<ObservedStep> step;  // with branches; absent: no rule takes the line
  bool is_error = false;             // the mapping cannot read it
};

struct Observation {
  trace::EventKind kind = trace::EventKind::kStep;
  // One for a plain claim, several for `steps`; one without an action for an observation.
  std::vector<ObservedStep> steps;
  bool is_seen = false;  // false: the spec does not look at this event
  std::shared_ptr<const ObservedStep> hidden;  // as in EventTerms
  std::shared_ptr<const std::vector<LineVariant>> variants;
};

// The values that an argument or a bound variable could take, none of which fits the event.
struct Candidates {
  struct Difference {
    tla::Span span;                  // the compared part of the candidate, or else the false formula
    std::string name = {};           // in place of `span`
    std::optional<eval::Value> has;  // absent: the formula is no equation
    eval::Value wanted = {};         // unset: `has` is a value inside the false formula before this one
    bool is_of_event = false;  // `wanted` comes from the event alone
  };
  struct Candidate {
    eval::Value value;
    std::vector<Difference> differences;
  };
  static constexpr std::size_t kShownMax = 3;

  tla::Span source;  // the formula that gives the values
  std::size_t count = 0;
  std::vector<Candidate> nearest = {};  // the nearest first
};

// A formula of a mapping that a step does not satisfy, with the values in it.
struct FalseFormula {
  using Cause = eval::ConjunctValue::Cause;
  // Of an equation. `logged` is the side that depends more on the line.
  struct Sides {
    eval::ConjunctValue::Part computed;
    eval::ConjunctValue::Part logged;
  };

  tla::Span span;
  bool is_guard = false;  // about the state before the step alone
  std::vector<eval::ConjunctValue::Part> parts;
  Candidates candidates = {};
  std::vector<Cause> causes = {};   // outermost first
  std::optional<Sides> sides = {};  // of the innermost false part
  std::shared_ptr<eval::FormulaInstance> instance = {};  // as in ConjunctValue
};

// A fact that a state or step does not agree with.
struct Mismatch {
  StatePath path;
  std::string found;                       // what the event says
  std::optional<eval::Value> found_value;  // the same, when it is one whole value
  std::optional<eval::Value> expected;     // what the spec has there; absent: nothing
  std::string remark;                      // of the update's kind, e.g. "was in the set already"
  bool is_impossible = false;              // a path into a value without parts
};

// Does `before` agree with all? Where a path leads into a value without parts, `is_impossible` is set. No text is made.
[[nodiscard]] bool ReadsAgree(const std::vector<Fact>& reads, const eval::State& before, bool& is_impossible);
// The first fact that `before` disagrees with.
[[nodiscard]] std::optional<Mismatch> FirstReadMismatch(const std::vector<Fact>& reads, const eval::State& before);
// The first fact that the step disagrees with, closed frames included.
[[nodiscard]] std::optional<Mismatch> FirstUpdateMismatch(const ObservedStep& step, const eval::State& before,
                                                          const eval::State& after);
// Facts that give a whole variable its value in the next state, by slot; null where none does.
[[nodiscard]] std::vector<std::optional<eval::Value>> PinnedValues(const ObservedStep& step, std::size_t slot_count);
void FindPinnedValues(const ObservedStep& step, std::vector<std::optional<eval::Value>>& pinned);

// Null where a step of the path leads outside a DOMAIN, or into a value without parts.
[[nodiscard]] const eval::Value* ValueAt(const eval::State& state, const StatePath& path);

// "stock[apple].left", by the names of the program's variables.
[[nodiscard]] std::string PathText(const program::Program& program, const StatePath& path);
[[nodiscard]] std::string PathText(const std::string& variable, const std::vector<eval::Value>& steps);

}  // namespace kelpie::observe
