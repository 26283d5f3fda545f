// Abstract interpretation of terms (Cousot and Cousot 1977): their possible values, and what their truth implies.
//
//   TermInterpreter interpreter(program, evaluator, work);
//   for (const AbstractStep& step : interpreter.Take(&claim, {}, {state, AbstractState(state.size())})) ... step.after
//
// An action is a formula like any other: assuming it narrows the state after the step. Only common operators have
// rules. A term that reads only known values is evaluated; any other term, and one whose evaluation fails, may have any
// value. Invariant: if a formula has the assumed truth in a concrete step, without an error, then a result covers that
// step. Cost: each visited term takes a unit of `work_left`. Without work nothing is narrowed, so the invariant still
// holds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/refine/abstract/abstract_value.h"
#include "checker/refine/footprint/term_evaluator.h"

namespace kelpie::refine {

// A set of steps, with the values of the names that are in scope.
struct AbstractStep {
  struct Name {
    program::NameId id = 0;
    AbstractValue value;
    bool reads_state = false;  // it is a parameter that has another value below a prime
  };

  AbstractState before;
  AbstractState after;
  std::vector<Name> names = {};  // the innermost last
};

class TermInterpreter {
 public:
  using Steps = std::vector<AbstractStep>;      // their union
  static constexpr std::size_t kCasesMax = 32;  // more steps, or more elements of a set, are joined

  // All three outlive the object.
  TermInterpreter(const program::Program& program, eval::Evaluator& evaluator, std::int64_t& work_left)
      : evaluator_(evaluator), terms_(program, evaluator), work_left_(work_left) {}

  // The steps of Next that the claim allows, or all for null. `arguments`: by parameter, or empty.
  [[nodiscard]] Steps Take(const eval::ClaimedAction* claim, std::span<const AbstractValue> arguments,
                           const AbstractStep& step);
  // Covers the state and its successors by the claim. It skips the assignments of variables that may have any value.
  [[nodiscard]] AbstractState WithSuccessors(const eval::ClaimedAction& claim, AbstractState state);
  [[nodiscard]] Steps Assume(resolve::ExprId formula, const AbstractStep& step);
  // Covers those of the states in which the predicate holds. Nothing: there is none.
  [[nodiscard]] std::optional<AbstractState> Satisfying(const AbstractState& state, resolve::ExprId predicate);
  [[nodiscard]] AbstractValue ValueOf(resolve::ExprId expr, const AbstractStep& step);

 private:
  using Term = program::Term;
  // Of a term, apart from its names.
  struct Inputs {
    std::vector<std::uint32_t> slots;
    bool can_evaluate = true;
    bool is_closed = false;  // its text has no free name
  };

  // --- formulas
  [[nodiscard]] Steps Assume(const Term& term, bool truth, AbstractStep step);
  [[nodiscard]] Steps AssumeInEach(const Term& term, bool truth, Steps steps);
  [[nodiscard]] Steps AssumeJunction(const Term& term, bool truth, const AbstractStep& step);
  [[nodiscard]] Steps AssumeQuantifier(const Term& term, bool truth, std::size_t name, const AbstractStep& step);
  [[nodiscard]] Steps AssumeClaimed(const Term& term, AbstractStep step);
  [[nodiscard]] Steps AssumeRelation(const Term& term, bool truth, AbstractStep step);
  [[nodiscard]] Steps AssumeMember(const Term& element, const Term& set, bool truth, const AbstractStep& step);
  [[nodiscard]] bool AssumeEqual(const Term& left, const Term& right, bool truth, AbstractStep& step);
  // low + gap <= high
  [[nodiscard]] bool AssumeBelow(const Term& low, const Term& high, std::int64_t gap, AbstractStep& step);
  [[nodiscard]] bool AssumeUnchanged(const Term& term, AbstractStep& step);
  // One step for each value of the first open key at which the term applies a function. Nothing: there is none.
  [[nodiscard]] std::optional<Steps> SplitByKey(const Term& term, const AbstractStep& step);
  // Records that a variable, a name or a path into one has such a value. False: it cannot.
  [[nodiscard]] bool Narrow(const Term& term, const AbstractValue& value, AbstractStep& step);
  // Calls visit(arm, step) for the arms of an IF or a CASE. The arm is null where none applies.
  template <typename Visit>
  void ForEachArm(const Term& term, const AbstractStep& step, const Visit& visit);

  // --- values
  [[nodiscard]] AbstractValue ValueOf(const Term& term, const AbstractStep& step);
  [[nodiscard]] AbstractValue ValueOfBuiltin(const Term& term, const AbstractStep& step);
  [[nodiscard]] AbstractValue ValueOfCollection(const Term& term, const AbstractStep& step);
  [[nodiscard]] AbstractValue ValueOfBinder(const Term& term, const AbstractStep& step);
  [[nodiscard]] AbstractValue ValueOfExcept(const Term& term, const AbstractStep& step);
  // `path`: the keys, and then the new value.
  [[nodiscard]] AbstractValue Updated(const AbstractValue& old, std::span<const Term* const> path, program::NameId at,
                                      AbstractStep step);
  // Of an application or a field.
  [[nodiscard]] AbstractValue KeyOf(const Term& term, const AbstractStep& step);
  // Nothing: an input is not known. Unset: the evaluation has failed.
  [[nodiscard]] std::optional<eval::Value> Evaluate(const Term& term, const AbstractStep& step);
  [[nodiscard]] const Inputs& InputsOf(const Term& term);
  // The index in AbstractStep::names; nothing if it does not have the name's present value.
  [[nodiscard]] std::optional<std::size_t> Find(program::NameId name, const AbstractStep& step) const;

  eval::Evaluator& evaluator_;
  TermEvaluator terms_;
  std::optional<program::ExprFacts> facts_;
  std::int64_t& work_left_;
  std::unordered_map<const Term*, Inputs> inputs_;
  const eval::ClaimedAction* claim_ = nullptr;
  std::span<const AbstractValue> arguments_;
  std::vector<bool> is_ignored_;  // by slot, during WithSuccessors
  bool is_primed_ = false;        // all variables are those after the step
};

}  // namespace kelpie::refine
