// CheckLiveness for one graph after another, of the same specification: the automata are made once, when they are first
// needed.
//
//   LivenessChecker checker(evaluator, {});
//   for (const BehaviorGraph& graph : graphs) Tell(checker.Check(graph));
#pragma once

#include <vector>

#include "checker/liveness/formula.h"
#include "checker/liveness/liveness.h"
#include "checker/liveness/tableau.h"

namespace kelpie::liveness {

class LivenessChecker {
 public:
  LivenessChecker(eval::Evaluator& evaluator, const LivenessOptions& options)
      : evaluator_(evaluator), options_(options) {}

  [[nodiscard]] LivenessResult Check(const BehaviorGraph& graph) { return Check(graph, false); }
  // For the graph of all states. It also finds out whether any behavior is fair.
  [[nodiscard]] LivenessResult CheckWhole(const BehaviorGraph& graph) { return Check(graph, true); }

 private:
  // Behaviors that break a property.
  struct Broken {
    Tableau tableau;
    std::vector<Recurrence> recurrences;
    bool is_safety = false;
  };

  LivenessResult Check(const BehaviorGraph& graph, bool is_whole);
  bool LacksFairBehavior(const BehaviorGraph& graph, AtomTruth& truth);
  // False: the result tells why not.
  bool TakeFairness(LivenessResult& result);
  void Take(const eval::TemporalFormula& formula, std::uint32_t index);
  FormulaId WithoutRecurrences(FormulaId id, std::vector<Recurrence>& recurrences);
  bool Prepare(const program::LivenessProperty& property, LivenessResult& result);

  eval::Evaluator& evaluator_;
  const LivenessOptions options_;
  FormulaTable table_;
  bool has_fairness_ = false;  // taken
  FormulaId assumed_ = FormulaTable::kTrueId;
  std::vector<FairnessConstraint> constraints_;
  std::vector<eval::AtomId> doubtful_;  // ENABLED of the constraints whose action may omit a variable of the subscript
  std::vector<Broken> broken_;  // by property, as far as they were needed
};

}  // namespace kelpie::liveness
