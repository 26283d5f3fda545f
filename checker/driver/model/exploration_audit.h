// Finds what an exploration has checked, and the doubts about it.
//
//   ExplorationAudit audit(names, {}, missing);
//   audit.EndSearch(evaluator, store, result);              // before a report evaluates anything
//   audit.Finish(evaluator, explored);
#pragma once

#include "checker/driver/model/missing_keys.h"
#include "checker/driver/model/state_scan.h"
#include "checker/eval/evaluator.h"
#include "checker/explore/state_graph.h"
#include "checker/report/results.h"

namespace kelpie::driver {

class ExplorationAudit {
 public:
  // `names` has the program, its sources, its diagnostics and its model file. `check_deadlock` overrides that file.
  ExplorationAudit(report::CheckCase names, std::optional<bool> check_deadlock, std::shared_ptr<MissingKeys> missing)
      : names_(std::move(names)), check_deadlock_(check_deadlock), missing_(std::move(missing)) {}

  // `store`: null after a simulation.
  void EndSearch(const eval::Evaluator& evaluator, const explore::StateStore* store,
                 const explore::ExploreResult& result);
  // After EndSearch: the actions that are never taken, and the invariants whose condition never holds. It may evaluate
  // such an invariant in each state again.
  void AddUnexercised(StateScan states, const explore::ExploreResult& result);
  // Sets Exploration::checked and Exploration::doubts. Requires: `explored` has its warnings.
  void Finish(eval::Evaluator& evaluator, report::Exploration& explored);

 private:
  void AddTautologies(eval::Evaluator& evaluator);
  void AddDoubtsOfPass(const report::Exploration& explored);

  report::CheckCase names_;
  const program::Program& program_ = *names_.program;
  std::optional<bool> check_deadlock_;
  std::shared_ptr<MissingKeys> missing_;
  trace::Doubts doubts_;
  bool has_log_ = false;  // EndSearch sets it
};

}  // namespace kelpie::driver
