// The successors of an abstract state: by an event, and by any number of hidden steps.
//
//   AbstractStepper steps(stepper, work_left, overlooked);
//   const std::optional<AbstractState> next = steps.After(steps.WithHidden(state), observation);
//
// Invariant: a result covers every state that a Stepper can reach from a state that the argument covers. It may cover
// more, because it ignores the bounds of hidden actions, HiddenStep, the properties, and all facts
// of an event but exact values at paths.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "checker/observe/state_terms.h"
#include "checker/refine/abstract/term_interpreter.h"
#include "checker/refine/hidden_steps.h"
#include "checker/refine/order/order_pass.h"

namespace kelpie::refine {

class AbstractStepper {
 public:
  // Both references outlive the object. `work_left`: as TermInterpreter has it.
  AbstractStepper(Stepper& stepper, std::int64_t& work_left, OverlookedDependence overlooked);

  // Covers the states. Requires: there is one.
  [[nodiscard]] AbstractState Cover(std::span<const eval::State> states) const;
  [[nodiscard]] AbstractState WithHidden(AbstractState state);
  // Nothing: the event can happen in none of the states.
  [[nodiscard]] std::optional<AbstractState> After(AbstractState state, const observe::Observation& event);
  // Covers those of the states in which the predicates hold. Nothing: there is none.
  [[nodiscard]] std::optional<AbstractState> Satisfying(AbstractState state,
                                                        std::span<const resolve::ExprId> predicates);

 private:
  // Visited terms. A predicate has work of its own, so that a large one cannot end the proof.
  static constexpr std::int64_t kWorkOfPredicate = 2'000;

  // One way through a branch of a mapping, or through one claim.
  struct Way {
    std::vector<AbstractState> states;  // of the specification: the first one, and one after each step so far
    AbstractState frame;                // of the mapping's module: the event and the bound variables
  };
  using Ways = std::vector<Way>;

  // `is_claim`: the one step is no branch, so its goals are all about the state before it.
  void AddEnds(std::span<const observe::ObservedStep> steps, bool is_claim, bool is_observation,
               const AbstractState& from, std::optional<AbstractState>& end);
  [[nodiscard]] Ways Solve(const observe::Goal& goal, Ways ways);
  // Adds the ways that go on by the step.
  void Take(const observe::ObservedStep& step, bool is_observation, const Way& way, Ways& next);
  // The variables of the mapping keep their values, but for those that the step's late goals will narrow.
  void CarryOwnVariables(const observe::ObservedStep& step, AbstractStep& taken) const;
  // Narrows the arguments and the state after the step by what the mapping computes. False: they contradict each other.
  [[nodiscard]] bool AddComputed(const observe::PlannedStep& plan, const Way& way, AbstractState& arguments,
                                 AbstractState& after);
  // The step of the mapping's module between two states of the way.
  [[nodiscard]] AbstractStep InModule(const Way& way, std::size_t from, std::size_t to) const;
  static void AddWay(Way way, Ways& ways);

  Stepper& stepper_;
  HiddenSteps hidden_;
  std::int64_t& work_left_;
  OverlookedDependence overlooked_;
  TermInterpreter spec_;
  std::int64_t predicate_work_left_ = 0;
  TermInterpreter predicates_;
  // The last step that had formulas. It keeps the mapping's module and its evaluator alive.
  std::shared_ptr<const observe::StateTerms> line_;
  std::optional<TermInterpreter> mapping_;
};

}  // namespace kelpie::refine
