// What the model file says is possible (_POSSIBLE): each predicate is true in some state, or of some step, that was met
// within the constraints. A specification that forbids too much satisfies every invariant; this is how it shows.
//
//   PossibleJudge possible(evaluator);
//   if (auto error = possible.LookAt(state)) ...
//   if (auto error = possible.LookAtStep(state, next)) ...
//   if (possible.FirstUnmet()) ...                              // the name of one that was never true
//
// A predicate is evaluated until it was true once. Where the specification reads the register "s:_possible", in which TLC
// counts, it is evaluated for all that is generated, and the register is set for the POSTCONDITION.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/eval/running.h"
#include "checker/explore/explorer.h"
#include "checker/explore/store/state_store.h"

namespace kelpie::explore {

class PossibleJudge {
 public:
  explicit PossibleJudge(eval::Evaluator& evaluator);

  [[nodiscard]] bool is_done() const { return open_.empty(); }
  [[nodiscard]] bool counts_all() const { return counts_all_; }
  [[nodiscard]] eval::Status LookAt(const eval::State& state);
  [[nodiscard]] eval::Status LookAtStep(const eval::State& state, const eval::State& next);
  [[nodiscard]] std::optional<std::string> FirstUnmet() const;
  // What TLCGet("s:_possible") gives from now on. Requires: counts_all().
  void Publish() const;

 private:
  eval::Status Look(bool is_step, const eval::State& state, const eval::State* next);

  eval::Evaluator& evaluator_;
  std::vector<resolve::DefinitionId> open_;  // never true so far, or all, in the order of the model file
  std::vector<std::int64_t> counts_;         // beside open_: how often each was true
  bool counts_all_;
};

// When everything else has held, before postconditions are judged: all states that were found, and, where that does not
// do, the steps from them. What was never met is the result's outcome, as a postcondition that is false.
void JudgePossible(eval::Evaluator& evaluator, eval::RunningExploration& running, const StateStore& states,
                   ExploreResult& result);

// The same of what `judge` has seen of a simulation.
void JudgePossible(const PossibleJudge& judge, ExploreResult& result);

}  // namespace kelpie::explore
