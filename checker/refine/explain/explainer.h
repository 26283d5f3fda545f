// Why no candidate survived an event: each one looked at once more, the nearest told first.
#pragma once

#include <string>
#include <vector>

#include "checker/refine/explain/nearness.h"
#include "checker/refine/explain/repairs.h"
#include "checker/refine/explain/writers.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

// Cost: that of a few steps. The caller bounds it with an eval::WorkLimit.
class Explainer {
 public:
  // `frontier` and `writers`: before the rejected step. All references outlive the object.
  Explainer(Stepper& stepper, const Frontier& frontier, const Writers& writers, const observe::ObservedStep& step,
            const StepContext& context)
      : stepper_(stepper),
        program_(stepper.program()),
        frontier_(frontier),
        writers_(writers),
        step_(step),
        context_(context) {}

  // Of candidates that died in the same way the nearest stands for all. `furthest_failed`: as the search found it.
  // Into `updates`: what the step shows, as it is bound in the first candidate.
  [[nodiscard]] std::vector<Explanation> Explain(std::optional<Check> furthest_failed,
                                                 std::vector<observe::Fact>& updates);
  // Names the events that wrote the places and elements which an explanation shows (blame.cpp).
  void AddWriters(Explanation& explanation);

 private:
  using State = eval::State;
  using Pinned = std::vector<std::optional<eval::Value>>;

  // Of the successors that were refused the one that came furthest, and of those the one nearest to what was observed.
  struct Refused {
    std::optional<Check> check;
    Nearness nearness;
    State state;
    eval::ActionInstance action;
  };

  [[nodiscard]] Explanation ExplainCandidate(const State& state, const observe::ObservedStep& said);
  void ExplainMiss(const State& state, const observe::ObservedStep& said, Explanation& explanation);
  void Look(const State& state, const observe::ObservedStep& said, const Pinned* pinned, eval::NearestMiss* nearest,
            NearnessMeter& meter, Refused& best);
  void ExplainEffect(const State& state, const observe::ObservedStep& said, const Refused& refused,
                     Explanation& explanation);
  void ExplainGuard(const observe::ObservedStep& said, eval::NearestMiss nearest, const Pinned& pinned,
                    Explanation& explanation);
  void NameNearestAction(const observe::ObservedStep& said, const eval::ActionInstance& action,
                         Explanation& explanation) const;
  // The conjuncts of an action as it was taken, with a next state that it does not lead to.
  [[nodiscard]] eval::NearestMiss Miss(const State& state, const eval::ActionInstance& action, const Pinned& next);
  // Of a step without a claimed action: one that is not enabled, and either shows this or is nearer than `enabled`.
  // False: there is none.
  bool ExplainUnclaimed(const State& state, const observe::ObservedStep& said, NearnessMeter& meter,
                        const Nearness& enabled, Explanation& explanation);

  [[nodiscard]] std::vector<Explanation> MergeAlike(std::vector<Explanation> explanations) const;

  Stepper& stepper_;
  const program::Program& program_;
  const Frontier& frontier_;
  const Writers& writers_;
  const observe::ObservedStep& step_;
  const StepContext& context_;
  StepResult ignored_;  // the search has reported its errors already
  bool is_unexplained_ = false;  // an error has kept the last candidate from showing a false conjunct
};

// Sets `mismatch` and `also`: the first few places where the step differs from what the event shows.
void SetMismatches(const observe::ObservedStep& said, const eval::State& before, const eval::State& after,
                   Explanation& explanation);
// "<consequence>: the limit max-explain ... was reached".
[[nodiscard]] std::string WorkLimitWarning(const std::string& consequence, const Budget& budget);

// --- open_arguments.cpp

// Of the events before, as far as they are kept. Nothing where one state alone explains them.
[[nodiscard]] std::vector<OpenArgument> FindOpenArguments(eval::Evaluator& evaluator, const Frontier& frontier,
                                                          const RecentEvents& recent);

// --- explain_broken.cpp

// What of the invariant or property is false, and of which values. Requires: `explanation.check` says which it is.
void ExplainBroken(Stepper& stepper, const eval::State& before, const eval::State& after, Explanation& explanation);
// Adds the conjuncts of the formula, up to the first that is false of this step.
void ExplainFormula(eval::Evaluator& evaluator, const eval::ConstantValues& constants, resolve::ExprId formula,
                    const eval::State& before, const eval::State& after, Explanation& explanation);
// Why a first state breaks an invariant.
[[nodiscard]] Explanation ExplainInitialInvariant(Stepper& stepper, const eval::State& state, std::string remark);
// The first of `conjuncts` that is false, if the facts give every variable a value.
void ExplainShownState(eval::Evaluator& evaluator, const eval::ConstantValues& constants,
                       const std::vector<resolve::ExprId>& conjuncts, const observe::ObservedStep& shown,
                       Explanation& explanation);
// No initial state agrees with what an init event shows.
void ExplainInitial(eval::Evaluator& evaluator, const eval::ConstantValues& constants,
                    const observe::ObservedStep& initial, Explanation& explanation);
// Why a state breaks Program::initial_property_exprs[index].
[[nodiscard]] Explanation ExplainInitialProperty(eval::Evaluator& evaluator, const eval::ConstantValues& constants,
                                                 std::size_t index, const eval::State& state);

}  // namespace kelpie::refine
