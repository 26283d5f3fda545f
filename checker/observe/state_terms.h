// What a mapping says of a step in terms of the states: count' = count + event.by, and formulas that must hold.
//
//   if (step.terms) said = step.terms->In(before, step);          // for each state that the step may begin in
//   if (said.formulas) holds = said.formulas->Hold(before, after);
//
// Values that follow from the state before the step become arguments and updates as if the event had told them, so that
// the search, its explanations and the solver treat them alike. A line that is more than one claim has branches() in
// place of all that; refine/branch_search.h evaluates them. Invariants: a formula without a value neither accepts nor
// refuses a step, unless another one is false or the action has no step; its error has a place in the mapping module.
// Threads: one mapping, one thread. Cost: a copy of the state for each question.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "checker/observe/mapping/branch_plan.h"
#include "checker/observe/observation.h"

namespace kelpie::observe {

class BranchComparisons;

class StateTerms {
 public:
  using Branches = std::vector<std::vector<ObservedStep>>;  // every step has terms

  // `failure`: of a value that the step takes from the event, and the expression that has it. It counts only in a state
  // where the guards hold.
  struct Failure {
    eval::EvalError error;
    ExprId expr;
  };
  // An error in the state before the step, as of Head(q). It counts only once the action has a step, because the
  // action's guard may be what keeps q from being empty.
  struct DeferredError {
    eval::EvalError error;
    std::set<std::uint32_t> unbound = {};  // the slots of bound variables that it has left without a value
  };
  // `comparisons`: of the branch that this step ends; they are counted when it holds. Null: nothing is counted.
  StateTerms(std::shared_ptr<MappedStates> states, std::shared_ptr<const PlannedStep> plan, eval::State frame,
             std::optional<Failure> failure = std::nullopt, std::shared_ptr<BranchComparisons> comparisons = nullptr);
  explicit StateTerms(Branches branches) : branches_(std::move(branches)) {}

  // Null: this is one step of one branch. Otherwise nothing below may be asked.
  [[nodiscard]] const Branches* branches() const { return branches_ ? &*branches_ : nullptr; }

  // The step as it is said of one that begins in this state; nothing: a formula about that state is false.
  [[nodiscard]] eval::Result<std::optional<ObservedStep>> In(const eval::State& before, const ObservedStep& step) const;
  // The formulas about both states.
  [[nodiscard]] eval::Result<bool> Hold(const eval::State& before, const eval::State& after) const;
  // Why one of them does not; `after` absent: why In gives nothing.
  [[nodiscard]] std::optional<FalseFormula> FirstFalse(const eval::State& before, const eval::State* after) const;
  // The same terms once the goals are solved, with the values of the bound variables in `frame`.
  [[nodiscard]] std::shared_ptr<const StateTerms> Solved(eval::State frame,
                                                         const DeferredError* deferred = nullptr) const;
  // The same terms for another line.
  [[nodiscard]] std::shared_ptr<const StateTerms> WithFrame(eval::State frame) const {
    return std::make_shared<const StateTerms>(states_, plan_, std::move(frame), failure_);
  }

  [[nodiscard]] std::shared_ptr<const StateTerms> WithPlan(PlannedStep plan) const {
    auto changed = std::make_shared<StateTerms>(*this);
    changed->plan_ = std::make_shared<const PlannedStep>(std::move(plan));
    return changed;
  }

  // The same terms in a branch that joins several plans, where the plan of this step begins with step `first_step`.
  [[nodiscard]] std::shared_ptr<const StateTerms> Joined(std::size_t first_step) const {
    auto joined = std::make_shared<StateTerms>(*this);
    joined->first_step_ = first_step;
    return joined;
  }

  // The goals count their states from this step of the branch, and all steps from there on share their frame.
  [[nodiscard]] std::size_t first_step() const { return first_step_; }
  [[nodiscard]] const PlannedStep& plan() const { return *plan_; }
  [[nodiscard]] const eval::State& frame() const { return frame_; }
  [[nodiscard]] MappedStates& states() const { return *states_; }
  [[nodiscard]] const std::optional<Failure>& failure() const { return failure_; }

 private:
  // As In, in a state of the module. Sets `culprit` to the expression that is false or has no value.
  eval::Result<bool> Bind(const eval::State& state, ObservedStep& step, ExprId& culprit) const;
  eval::Status AddComputed(const eval::State& state, ObservedStep& step, ExprId& culprit) const;

  std::shared_ptr<MappedStates> states_;
  std::shared_ptr<const PlannedStep> plan_;
  eval::State frame_;
  std::optional<Failure> failure_;
  std::shared_ptr<BranchComparisons> comparisons_;
  std::optional<DeferredError> deferred_;
  bool is_solved_ = false;
  std::size_t first_step_ = 0;
  std::optional<Branches> branches_;
};

// Null: the step is one claim.
[[nodiscard]] inline const StateTerms::Branches* BranchesOf(const ObservedStep& step) {
  return step.terms ? step.terms->branches() : nullptr;
}

}  // namespace kelpie::observe
