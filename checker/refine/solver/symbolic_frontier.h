// Continues a check when the states that explain the events are too many to list.
//
//   if (result.is_unbounded) outcome = symbolic.BeginAtStep(frontier, step, context, result);
//   while (symbolic.is_active()) outcome = symbolic.Advance(frontier, next_step, context, result);
//
// While it is active, the frontier is a sample of those states, and the events since it began are kept. When no state
// of the sample explains an event, it backtracks: the solver looks for other behaviors, from ever earlier points. It
// becomes inactive when the solver has listed all behaviors.
// Invariant: kRefuted means that the solver found no behavior through all events since the frontier was complete.
// With hidden actions it refutes nothing. With liveness properties it stays active after its first event, because other
// behaviors to the same states may have other obligations.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "checker/refine/coverage/coverage_tracker.h"
#include "checker/refine/coverage/vacuity.h"
#include "checker/refine/explain/history.h"
#include "checker/refine/hidden_steps.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

class SymbolicFrontier {
 public:
  enum class Outcome : std::uint8_t {
    kExplained,
    kRefuted,
    kError,  // in StepResult::error
    kLimit,  // in StepResult::limit
  };

  // The steps that are found are noted in the last two. All outlive the object.
  SymbolicFrontier(Stepper& stepper, CoverageTracker& coverage, History& history);
  ~SymbolicFrontier();

  // Whether it may begin at a step. False with hidden actions, with liveness properties, and without the solver.
  [[nodiscard]] bool is_available() const { return is_available_; }
  [[nodiscard]] bool is_active() const { return window_ != nullptr; }
  // The search goes on with the sample alone, and can no longer refute the trace.
  void Abandon();

  // Begins with all states that satisfy the conjuncts, agree with `known`, and satisfy what a mapping says of the init
  // event `initial` (null: none). True with an empty frontier: there is none. False: the solver cannot decide that.
  [[nodiscard]] bool BeginWhere(std::vector<resolve::ExprId> conjuncts, const std::vector<observe::Fact>& known,
                                const observe::ObservedStep* initial, const EventReference& where, Frontier& frontier,
                                StepResult& result);
  // Begins with a step that has too many successors. Requires: is_available(), and the frontier is complete.
  [[nodiscard]] Outcome BeginAtStep(Frontier& frontier, const observe::ObservedStep& step, const StepContext& context,
                                    StepResult& result);
  // The same for a step with formulas of a mapping. Nothing: the solver cannot decide it, and nothing has changed.
  [[nodiscard]] std::optional<Outcome> TryAtStep(Frontier& frontier, const observe::ObservedStep& step,
                                                 const StepContext& context);
  // Requires: is_active(). The frontier changes only with kExplained. `hidden_rule`: as Observation::hidden.
  [[nodiscard]] Outcome Advance(Frontier& frontier, const observe::ObservedStep& step, const StepContext& context,
                                StepResult& result, std::shared_ptr<const observe::ObservedStep> hidden_rule = nullptr);
  // Becomes inactive if the events so far lead to at most 64 states, which then are the frontier. Requires:
  // is_active().
  void ListLastStates(Frontier& frontier);

 private:
  struct Window;

  // Returns what a mapping says of the init event `initial` (null: none) as a predicate, if that can be imported.
  std::optional<resolve::ExprId> Open(const observe::ObservedStep* initial = nullptr);
  [[nodiscard]] bool Follow(Frontier& frontier, const StepContext& context, StepResult& result);
  [[nodiscard]] Frontier FollowAll(const Frontier& frontier, const observe::ObservedStep& step,
                                   const StepContext& context, StepResult& result);
  [[nodiscard]] std::optional<observe::ObservedStep> Choose(const Frontier& frontier, const StepContext& context,
                                                            StepResult& result);
  [[nodiscard]] Outcome Backtrack(Frontier& frontier, const StepContext& context, StepResult& result);
  [[nodiscard]] bool BacktrackOverHidden(Frontier& frontier, const StepContext& context, StepResult& result);
  [[nodiscard]] Frontier FollowFromStart(const symbolic::Behavior& behavior);
  [[nodiscard]] Candidate StartOf(const symbolic::Behavior& behavior, std::size_t place) const;
  // False: the solver was not told all that the events say.
  bool Encode(std::size_t place, symbolic::UnknownStates& states, bool is_one, bool has_formulas,
              const StepContext& context);
  [[nodiscard]] bool IsStep(const eval::State& before, const observe::ObservedStep& step, const eval::State& after);
  symbolic::FoundBehaviors FindAny(std::size_t place, bool is_one, const StepContext& context, StepResult& result);
  symbolic::FoundBehaviors FindFrom(std::size_t place, symbolic::UnknownStates& states, bool is_one,
                                    const StepContext& context, StepResult& result);
  [[nodiscard]] bool Explains(const symbolic::Behavior& behavior, std::size_t event, StepResult& result);
  [[nodiscard]] Frontier Settle(const symbolic::FoundBehaviors& found, std::size_t place);
  void ForgetEarly(const Frontier& frontier);
  [[nodiscard]] bool is_out_of_queries() const;
  [[nodiscard]] symbolic::Incomplete WhyIncomplete() const;

  Stepper& stepper_;
  CoverageTracker& coverage_;
  History& history_;
  bool is_available_;
  std::unique_ptr<HiddenSteps> hidden_;               // null: there is no hidden action, or no window was opened
  std::unique_ptr<eval::Evaluator> start_evaluator_;  // of the program with an imported init event
  std::unique_ptr<Window> window_;                    // null: the frontier has all states that explain the events
};

}  // namespace kelpie::refine
