// Why no candidate survived an event: each one looked at once more, the nearest told first.
#pragma once

#include <string>
#include <vector>

#include "checker/refine/checker.h"

namespace kelpie::refine {

// Looks at states by the checker's judgement, in front of the refused event. Cost: that of a few steps, and
// at most Budget::explain_work_max.
class Checker::Explainer {
 public:
  Explainer(Checker& checker, const observe::ObservedStep& step, const EventReference& where, bool is_stutter)
      : checker_(checker), step_(step), where_(where), is_stutter_(is_stutter) {}

  // Of candidates that died in the same way the nearest stands for all.
  [[nodiscard]] std::vector<Explanation> Explain();
  // explain_broken.cpp. The step is what an init event shows, and no initial state agrees with it.
  void ExplainInitial(Explanation& explanation);
  // Of the events before, as far as they are kept. Nothing where one state alone explains them.
  [[nodiscard]] std::vector<OpenArgument> OpenArguments();

 private:
  using State = eval::State;
  using Pinned = std::vector<std::optional<eval::Value>>;

  // Of the successors that were refused the one that came furthest, and of those the one nearest to what was observed.
  struct Refused {
    std::optional<Check> check;
    std::uint64_t distance = 0;
    State state;
    eval::ActionInstance action;
  };

  [[nodiscard]] Explanation ExplainCandidate(const State& state, const observe::ObservedStep& said);
  void ExplainMiss(const State& state, const observe::ObservedStep& said, Explanation& explanation);
  void Look(const State& state, const observe::ObservedStep& said, const Pinned* pinned, eval::NearestMiss* nearest,
            Refused& best);
  void ExplainEffect(const State& state, const observe::ObservedStep& said, const Refused& refused,
                     Explanation& explanation);
  void ExplainGuard(const observe::ObservedStep& said, eval::NearestMiss nearest, const Pinned& pinned,
                    Explanation& explanation);
  // The conjuncts of an action as it was taken, with a next state that it does not lead to.
  [[nodiscard]] eval::NearestMiss Miss(const State& state, const eval::ActionInstance& action, const Pinned& next);
  // explain_broken.cpp. What of the invariant or property is false, and of which values.
  void ExplainBroken(const State& before, const State& after, Explanation& explanation);
  // unclaimed_action.cpp. Of a step without a claimed action: the one that would show this, if only it were enabled.
  // False: there is none.
  bool ExplainUnclaimed(const State& state, const observe::ObservedStep& said, Explanation& explanation);

  void SetMismatches(const observe::ObservedStep& said, const State& before, const State& after,
                     Explanation& explanation) const;
  void AddWriters(Explanation& explanation);
  [[nodiscard]] std::vector<Explanation> MergeAlike(std::vector<Explanation> explanations) const;

  Checker& checker_;
  const observe::ObservedStep& step_;
  const EventReference& where_;
  bool is_stutter_;
};

// Why a state breaks Program::initial_property_exprs[index].
[[nodiscard]] Explanation ExplainInitialProperty(eval::Evaluator& evaluator, const eval::ConstantValues& constants,
                                                 std::size_t index, const eval::State& state);

}  // namespace kelpie::refine
