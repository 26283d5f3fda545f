// Says where and why the exploration of a trace specification has not accepted its log.
//
//   StuckLog(evaluator, log, stuck).Explain(store, result);
//
// A failed invariant, action property or evaluation is told at the line of its step. In all other cases the report is
// about 16 of the states with the greatest position.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/driver/stuck/found_path.h"
#include "checker/driver/stuck/step_survey.h"

namespace kelpie::driver {

class StuckLog {
 public:
  // All three outlive the object. Requires: `stuck.explained` has the evaluator's program.
  StuckLog(eval::Evaluator& evaluator, const LogPosition& log, report::Stuck& stuck)
      : evaluator_(evaluator), log_(log), stuck_(stuck), namer_(evaluator, log) {}

  // `store` is null after a simulation. Leaves the kind kUnknown if there is nothing to tell.
  void Explain(const explore::StateStore* store, const explore::ExploreResult& result);

  // To the state of the first explanation. Nothing: there is no such state.
  [[nodiscard]] const std::optional<FoundPath>& path() const { return path_; }
  [[nodiscard]] StepNamer& namer() { return namer_; }

 private:
  void SetPosition(report::Stuck::Kind kind, std::int64_t position);
  void ExplainNoInitialState();
  void ExplainFailedStep(const explore::ExploreResult& result);
  void ExplainFurthest(const explore::StateStore& store, const explore::ExploreResult& result);
  void ExplainStates(const std::vector<FoundPath>& paths, std::int64_t position);
  void AddExplanations(const std::vector<FoundPath>& paths, std::vector<StepSurvey::Candidate> candidates);

  eval::Evaluator& evaluator_;
  const LogPosition& log_;
  report::Stuck& stuck_;
  StepNamer namer_;
  std::optional<FoundPath> path_;
  bool is_cut_short_ = false;  // by a limit or by the specification, and by no failure
};

}  // namespace kelpie::driver
