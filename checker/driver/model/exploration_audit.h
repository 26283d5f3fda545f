// Finds what an exploration has checked, and the doubts about it.
//
//   ExplorationAudit audit(names, options, missing);
//   audit.EndSearch(evaluator, store, result);              // before a report evaluates anything
//   audit.Finish(evaluator, explore_again, explored);       // when the store is gone
#pragma once

#include <span>
#include <string>

#include "checker/driver/model/missing_keys.h"
#include "checker/driver/model/state_scan.h"
#include "checker/driver/model/unlisted_formulas.h"
#include "checker/eval/evaluator.h"
#include "checker/explore/state_graph.h"
#include "checker/report/results.h"

namespace kelpie::driver {

class ExplorationAudit {
 public:
  struct Options {
    std::optional<bool> check_deadlock;  // overrides the model file
    bool is_strict = false;
    bool is_resumed = false;
    eval::EvalOptions evaluation;  // Requires: they let nothing be printed, written or run.
    explore::Monitor* monitor = nullptr;
    bool is_liveness_wanted = true;  // false: the user has asked to skip it, or to check only one given behavior
  };

  // `names` has the program, its sources, its diagnostics and its model file.
  ExplorationAudit(report::CheckCase names, Options options, std::shared_ptr<MissingKeys> missing)
      : names_(std::move(names)), options_(std::move(options)), missing_(std::move(missing)) {}

  // `store`: null after a simulation.
  void EndSearch(const eval::Evaluator& evaluator, const explore::StateStore* store,
                 const explore::ExploreResult& result);
  // Sets Exploration::checked and Exploration::doubts. Requires: `explored` has its warnings.
  void Finish(eval::Evaluator& evaluator, const ModelSearch& search, report::Exploration& explored);

 private:
  void AddUnexercised(StateScan& states, const explore::ExploreResult& result);
  void AddTautologies(eval::Evaluator& evaluator);
  void AddUndecided(const explore::ExploreResult& result);
  void AddDoubtsOfPass(const report::Exploration& explored);

  report::CheckCase names_;
  const program::Program& program_ = *names_.program;
  Options options_;
  std::shared_ptr<MissingKeys> missing_;
  trace::Doubts doubts_;
  bool has_log_ = false;     // EndSearch sets it
  bool is_audited_ = false;  // AddUnexercised has run
};

// The doubts that say that the definitions may not be those that the user meant, and so remove any verdict.
[[nodiscard]] trace::Doubts FindDoubtsOfDefinitions(const program::Program& program,
                                                    const std::vector<tla::Diagnostic>& diagnostics,
                                                    const std::vector<report::Warning>& warnings,
                                                    const tla::SourceMap& sources);

// Marks the accepted doubts, and lets the others remove the verdict. A counterexample stays in the result.
void WeighDoubtsOfModel(std::span<const std::string> accepted, bool is_strict, report::Exploration& explored);

}  // namespace kelpie::driver
