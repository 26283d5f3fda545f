// Adds to the result of an exploration why its behaviors cannot go on, and the values of --eval.
//
//   ExplorationReport report(names, options, evaluation);      // before the evaluator is made
//   if (!report.error().empty()) ...
//   report.Make(evaluator, &store, result, explored);
//
// It runs after the search, changes no verdict, and prints and writes nothing.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "checker/driver/expression.h"
#include "checker/driver/stuck/found_path.h"
#include "checker/driver/stuck/quiet_effects.h"
#include "checker/driver/stuck/stuck_options.h"

namespace kelpie::driver {

class ExplorationReport {
 public:
  // `names` has the specification, its sources and its model file. Requires: `evaluation` has `outside` and `running`.
  ExplorationReport(report::CheckCase names, StuckOptions options, eval::EvalOptions& evaluation);

  // What is wrong with --cursor or --eval. Empty: nothing.
  [[nodiscard]] const std::string& error() const { return error_; }

  // `store` is null after a simulation. Sets Exploration::stuck and Exploration::values.
  void Make(eval::Evaluator& evaluator, const explore::StateStore* store, explore::ExploreResult& result,
            report::Exploration& explored);

 private:
  [[nodiscard]] std::unique_ptr<Expression> Compile(const std::string& text, const char* option,
                                                    const eval::EvalOptions& evaluation);
  // Returns the level of the stuck state, or 0 if no log shows one.
  std::uint64_t Explain(eval::Evaluator& evaluator, const explore::StateStore* store, explore::ExploreResult& result,
                        report::Stuck& stuck);
  void WarnOfUnknownCursor(const std::vector<LogPosition>& candidates, const explore::ExploreResult& result,
                           report::Stuck& stuck) const;
  [[nodiscard]] std::string CursorText(const LogPosition& log) const;
  void AddValues(eval::RunningExploration& running, const eval::State& state, std::uint64_t level,
                 std::vector<report::ShownValue>& values);

  report::CheckCase names_;
  StuckOptions options_;
  std::shared_ptr<QuietEffects> effects_;
  explore::LogAccesses accesses_;
  std::unique_ptr<Expression> cursor_;  // null without --cursor
  std::vector<std::unique_ptr<Expression>> expressions_;
  std::string error_;
};

}  // namespace kelpie::driver
