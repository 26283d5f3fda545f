// Values of expressions, initial states, successors: the concrete domain over compiled code.
//
//   Evaluator evaluator(program, {}, {});
//   Result<bool> ok = evaluator.Holds(invariant_body, state);
//   Status s = evaluator.Successors(state, {}, [&](const Successor& next) { ...; return true; });
//
// Semantics are TLC's (Specifying Systems, chapter 14): conjuncts in text order, short circuit,
// disjunctions and \E in an action each give their own successors, also when they are guards
// only, so that counts equal TLC's. Where a claim restricts Next, only the ways that lead
// through the claimed operator with the claimed arguments are taken.
// Expressions are compiled when first asked for and kept. The naive evaluator of tests/model_checking/naive is
// the oracle of this one.
// Threads: one evaluator, one thread. Cost: no allocation for scalars, no lookup of names.
#pragma once

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/eval/action/claimed_action.h"
#include "checker/eval/action/reads.h"
#include "checker/eval/eval_error.h"
#include "checker/eval/eval_types.h"
#include "checker/eval/outside.h"
#include "checker/eval/temporal.h"
#include "checker/program/code.h"
#include "checker/program/compile.h"
#include "checker/program/program.h"
#include "checker/value/value.h"

namespace kelpie::eval {

struct RunningExploration;

class FormulaCosts;  // formula_costs.h

struct EvalOptions {
  EvalLimits limits;
  std::function<void(const std::string&)> print;  // what Print and PrintT write; absent: dropped
  std::shared_ptr<Outside> outside;               // environment, files, programs; absent: there are none
  std::shared_ptr<RunningExploration> running;    // what TLCGet tells; absent: nothing is being explored
  bool counts_truths = false;                     // --coverage: Evaluator::TruthCounts
  // False: no result of an earlier evaluation is reused, by the evaluator or by the searches that run on it. Results
  // are the same either way.
  bool use_caches = true;
  // An expression is considered for the cache once it has done this much work, which pays for its analysis. At least 1.
  std::uint64_t cached_work_min = 512;
  // A loop over this many elements remembers them, and visits only new ones the next time. At least 1.
  std::size_t cached_loop_min = 32;
  // Functions of more items become trees when they are changed. Who follows one behavior looks at what changed, and has
  // small ones, too; who compares and stores all states reads all items.
  std::size_t function_block_max = Value::kBlockMax;
  // For who follows one behavior: of a derived function or set with so many entries only those are evaluated that read
  // what changed, and an \E over so many elements first tries those that the step points at. SIZE_MAX: never.
  std::size_t large_min = SIZE_MAX;
  [[nodiscard]] bool follows_changes() const { return large_min != SIZE_MAX; }
  // For tests of the tests: this operator is computed wrongly (as its opposite or neighbour).
  std::optional<program::Opcode> planted_fault;
  // For tests of the tests: a loop that follows a change overlooks a part of it.
  enum class Overlooked : std::uint8_t { kNothing, kLostMembers, kShift, kKeyErrors };
  Overlooked overlooked = Overlooked::kNothing;
  std::shared_ptr<FormulaCosts> costs = {};  // gets the time of the formulas that visit many elements; may be null
};

// The same for who follows one behavior, with the sizes that check_bench found good.
[[nodiscard]] inline EvalOptions AlongBehaviors(EvalOptions options) {
  options.function_block_max = 64;
  options.large_min = std::min<std::size_t>(options.large_min, 16);
  return options;
}


// A successor while it is being visited.
class Successor {
 public:
  const State& state;
  DefinitionId definition;  // of its action; invalid: an unnamed disjunct
  // The action with its arguments. Cost: evaluates them.
  [[nodiscard]] ActionInstance action() const { return describe_(); }

  // Values may be replaced by equal ones, which the evaluator then goes on with.
  [[nodiscard]] State& shared_state() const { return *shared_; }

  Successor(State& next, DefinitionId action, const std::function<ActionInstance()>& describe)
      : state(next), definition(action), shared_(&next), describe_(describe) {}

 private:
  State* shared_;
  const std::function<ActionInstance()>& describe_;
};

// How far the search for a successor came on its best way: the nearest miss.
struct NearestMiss {
  std::size_t passed_count = 0;          // conjuncts that held before the false one
  bool is_guard = true;                  // the false conjunct has no primed variable
  std::vector<ConjunctValue> conjuncts;  // of the action, in text order
  ActionInstance action;
  std::optional<EvalError> error;  // the way ended in an error instead
};

// The arguments with which Next applies the claimed operator.
struct ArgumentListing {
  std::vector<std::uint32_t> positions;  // of the parameters that are asked for
  std::vector<Value> tuples;             // their values, for each application that agrees with the claim
};

class BranchRanking;  // action/branch_ranking.h

struct SuccessorRequest {
  const ClaimedAction* claim = nullptr;
  // Values that the next state is known to have, by slot; null entries are free. They act
  // as if the variable had been assigned first, so `x' \in S` becomes a membership test.
  const std::vector<std::optional<Value>>* pinned = nullptr;
  // Count equal successors as TLC generates them: guards are split into their ways too.
  bool count_ways = false;
  // Filled with the way that passed the most conjuncts. Slower; not with count_ways.
  NearestMiss* nearest = nullptr;
  // Who looks for one step that is known: a disjunct that would have to list a set without end is passed over, and its
  // error left here. Requires: all variables are pinned.
  std::optional<EvalError>* passed_over = nullptr;
  // The search lists the arguments of the claimed operator in place of its steps, and visits no successor.
  ArgumentListing* listing = nullptr;
  BranchRanking* ranking = nullptr;  // as BranchRanking::Request sets it
};

// A part of Next that can be asked by itself: a disjunct, with values for the names bound around it.
struct StepGroup {
  bool is_cachable = false;  // its steps depend on the state alone, and evaluating it has no effects
  // A variable: the group is `\E x \in variable : ...`, and can be asked for one element after the other.
  std::optional<std::uint32_t> elements_of;
};

class Machine;

class Evaluator {
 public:
  Evaluator(std::shared_ptr<const program::Program> program, ConstantValues constants, EvalOptions options);
  ~Evaluator();
  Evaluator(const Evaluator&) = delete;
  Evaluator& operator=(const Evaluator&) = delete;

  // What was evaluated since the beginning, and what might have been, in the order of the text. Empty unless
  // EvalOptions::counts_truths. Remembered truths are not evaluated again, and not counted.
  [[nodiscard]] std::vector<TruthCount> TruthCounts() const;
  [[nodiscard]] bool counts_truths() const { return options_.counts_truths; }

  // How many states between the actions of A \cdot B were found so far where ways are counted: TLC counts them as
  // generated, except those of a composition inside another one.
  [[nodiscard]] std::uint64_t between_count() const;
  // How many elements were looked at so far: bound by a quantifier or the like, or asked whether they are in a set.
  // What a step costs, by a measure that is the same everywhere.
  [[nodiscard]] std::uint64_t asked_count() const;

  // With Program::draws_are_choices: the first place where only some outcomes of a draw were tried. From then on a
  // missing successor proves nothing.
  [[nodiscard]] const std::optional<tla::Span>& sampled_draw() const;
  // The files that it has read; see FileValues.
  [[nodiscard]] const std::map<std::pair<resolve::Builtin, std::string>, Value>& files() const;

  // One like this at its beginning, for another thread.
  [[nodiscard]] std::unique_ptr<Evaluator> Clone() const;
  // Lets go of all values, and is what original.Clone() would be. Requires: this is a clone of it; it is not
  // evaluating.
  void BeginAnew(const Evaluator& original);

  [[nodiscard]] const program::Program& program() const { return *program_; }
  [[nodiscard]] const EvalOptions& options() const { return options_; }
  [[nodiscard]] bool uses_caches() const { return options_.use_caches; }

  // A value of any expression without free locals. `next` is what primed variables read.
  [[nodiscard]] Result<Value> Evaluate(ExprId expr, const State* state = nullptr, const State* next = nullptr);
  // As Evaluate, and the value must be a Boolean.
  [[nodiscard]] Result<bool> Holds(ExprId expr, const State* state = nullptr, const State* next = nullptr);
  // The first of several predicates that is false in a state; nothing when all hold. What they share
  // is evaluated once. `known`: a state in which all hold; then only what differs is looked at.
  [[nodiscard]] Result<std::optional<std::size_t>> FirstFalse(std::span<const ExprId> exprs, const State& state,
                                                              const State* known = nullptr);
  // Does a formula about steps hold of one step? Requires: it holds of another one, from `known_state` to `known_next`;
  // only what differs is looked at. Slots that it does not read may be unset there.
  [[nodiscard]] Result<bool> HoldsSince(ExprId formula, const State& state, const State& next, const State& known_state,
                                        const State& known_next);
  // Of \A x \in S : v'[x] # v[x] => ..., the slot of v: it holds of each step that leaves v alone. Requires: it held of
  // a step.
  [[nodiscard]] std::optional<std::uint32_t> VariableThatMustChange(ExprId formula);
  // The first property [A]_v that a step breaks: A is false and v changes. Nothing when all hold.
  [[nodiscard]] Result<std::optional<std::size_t>> FirstBroken(std::span<const program::ActionProperty> properties,
                                                               const State& state, const State& next);
  [[nodiscard]] Result<Value> ConstantValue(resolve::ConstantId constant);
  // The object that records made here have for a DOMAIN that equals this one: records with one are compared fastest.
  [[nodiscard]] Value SharedDomain(Value domain);
  // As TLCSet(key, value) in the specification. Requires: a key that TLCSet takes for a register.
  void SetRegister(const Value& key, Value value);
  // Keys and values.
  [[nodiscard]] std::vector<std::pair<Value, Value>> Registers() const;

  // A temporal formula without free locals, taken apart: temporal.h.
  [[nodiscard]] Result<TemporalFormula> Temporal(ExprId expr);
  // The truth of an atom of such a formula; `next` is the state after it, for an atom about a step. `reads`: as in
  // HoldsGroup.
  [[nodiscard]] Result<bool> HoldsAtom(AtomId atom, const State& state, const State* next, Reads* reads = nullptr);

  using StateVisitor = std::function<bool(const State&)>;          // false: stop
  using SuccessorVisitor = std::function<bool(const Successor&)>;  // false: stop
  // Visits every assignment that satisfies the initial predicate, once per way to it. A visitor
  // may ask the evaluator; the state it is shown lives until it returns.
  [[nodiscard]] Status InitialStates(const StateVisitor& visit, const SuccessorRequest& request = {});
  // Visits every successor, once per way to it (equal ones repeat, as TLC generates them).
  [[nodiscard]] Status Successors(const State& state, const SuccessorRequest& request, const SuccessorVisitor& visit);
  // Stops at the first successor. `error` gets what Successors returns, and may be null.
  [[nodiscard]] bool HasSuccessor(const State& state, const SuccessorRequest& request, Status* error = nullptr);
  // The groups of Next: asked one after another they give what Successors gives, in its order. One group where Next
  // cannot be taken apart. Requires: Next. Cost: evaluates the constant sets of the outer quantifiers, once.
  [[nodiscard]] const std::vector<StepGroup>& StepGroups();
  // `reads`: notes what of the state the group's steps depend on, and while a step is visited how it changes the state.
  // Requires then: the group is cachable, and Begin was called. `element`: of the set elements_of; the steps for it
  // alone.
  [[nodiscard]] Status GroupSuccessors(std::size_t group, const State& state, const SuccessorRequest& request,
                                       const SuccessorVisitor& visit, Reads* reads = nullptr,
                                       const Value* element = nullptr);

  // A predicate of states, or of steps, taken apart at conjunctions and at \A over sets that no state changes: it holds
  // when all its groups do, which are asked in text order. Nothing: it cannot be asked that way, or asking it whole
  // costs less. Cost: evaluates those sets, once.
  [[nodiscard]] std::optional<std::size_t> PredicateGroups(ExprId predicate);
  // `next`: of a step, else null. `reads`: notes what the truth depends on; variables of the next state stand behind
  // those of the state. Requires: PredicateGroups was asked, Begin was called.
  [[nodiscard]] Result<bool> HoldsGroup(ExprId predicate, std::size_t group, const State& state, const State* next,
                                        Reads* reads);

 private:
  std::shared_ptr<const program::Program> program_;
  ConstantValues constants_;
  EvalOptions options_;
  std::unique_ptr<Machine> machine_;
};

}  // namespace kelpie::eval
