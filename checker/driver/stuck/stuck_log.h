// Says where and why the exploration of a trace specification has not accepted its log.
//
//   StuckLog(evaluator, log, stuck).Explain(store, result);
//
// A failed invariant, action property or evaluation is told at the line of its step. In all other cases the report is
// about the first 16 states with the greatest position.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/driver/stuck/found_path.h"

namespace kelpie::driver {

class StuckLog {
 public:
  // All three outlive the object. Requires: `stuck.explained` has the evaluator's program.
  StuckLog(eval::Evaluator& evaluator, const LogPosition& log, report::Stuck& stuck)
      : evaluator_(evaluator), log_(log), stuck_(stuck), namer_(evaluator, log), ranking_(log.variables()) {}

  // `store` is null after a simulation. Leaves the kind kUnknown if there is nothing to tell.
  void Explain(const explore::StateStore* store, const explore::ExploreResult& result);

  // To the state of the first explanation. Nothing: there is no such state.
  [[nodiscard]] const std::optional<FoundPath>& path() const { return path_; }
  [[nodiscard]] StepNamer& namer() { return namer_; }

 private:
  struct Candidate {
    eval::BranchRanking::Miss miss;
    std::size_t path = 0;
  };
  // What the steps of the examined states do.
  struct Survey {
    std::vector<Candidate> selected;
    std::optional<Candidate> unselected;
    std::int64_t furthest = 0;  // position after a step
    std::string exclusion;      // why the search has not kept that step
    bool goes_back = false;
  };

  void SetPosition(report::Stuck::Kind kind, std::int64_t position);
  void ExplainNoInitialState();
  void ExplainFailedStep(const explore::ExploreResult& result);
  void ExplainBrokenFormula(const explore::ExploreResult& result);
  void ExplainFurthest(const explore::StateStore& store, const explore::ExploreResult& result);
  void ExplainStates(const std::vector<FoundPath>& paths, std::int64_t position);
  void SurveyState(const FoundPath& path, std::size_t index, std::int64_t position, Survey& survey);
  [[nodiscard]] std::string ExclusionOf(const eval::State& before, const eval::State& after, std::uint64_t level);
  void AddExplanations(const std::vector<FoundPath>& paths, std::vector<Candidate> candidates);

  eval::Evaluator& evaluator_;
  const LogPosition& log_;
  report::Stuck& stuck_;
  StepNamer namer_;
  eval::BranchRanking ranking_;
  std::optional<FoundPath> path_;
};

}  // namespace kelpie::driver
