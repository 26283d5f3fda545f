// What the steps of some states do with the line at their position: which take it, and how near the others come.
//
//   StepSurvey survey(evaluator, log, position);
//   for (std::size_t i = 0; i < paths.size(); ++i) survey.Add(paths[i], i);
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checker/driver/stuck/formula_ranking.h"
#include "checker/driver/stuck/found_path.h"

namespace kelpie::driver {

class StepSurvey {
 public:
  struct Candidate {
    eval::BranchRanking::Miss miss;
    std::size_t path = 0;              // as it was given to Add
    std::optional<eval::State> after;  // the step that a constraint rejects
    bool is_about_after = false;       // that is a CONSTRAINT, whose unprimed variables are those of `after`
  };
  struct Misses {
    std::vector<Candidate> selected;
    std::optional<Candidate> unselected;
  };

  // Both outlive the object.
  StepSurvey(eval::Evaluator& evaluator, const LogPosition& log, std::int64_t position)
      : evaluator_(evaluator), log_(log), position_(position), ranking_(log.variables(), &refine::Distance) {}

  // The last state of the path. Requires: it has the position.
  void Add(const FoundPath& path, std::size_t index);

  // Those of the constraints if `constraint` is set, and otherwise those of Next.
  [[nodiscard]] Misses& misses() { return constraint.empty() ? of_next_ : of_constraints_; }

  std::int64_t furthest = 0;  // the position after a step that no constraint rejects
  std::string constraint;     // the first that rejects a step which takes the line: "the CONSTRAINT Small"
  bool has_step = false;      // also one that leaves the cursor alone
  bool goes_back = false;     // a step lowers the position
  bool is_past_bound = true;  // as in BranchRanking, of all states
  eval::Status error;

 private:
  // Whether the constraints allow a step that takes the line. One that only ends the search after the log allows it.
  bool IsAllowed(const FoundPath& path, std::size_t index, const eval::State& after, bool is_past_end);

  eval::Evaluator& evaluator_;
  const LogPosition& log_;
  std::int64_t position_;
  eval::BranchRanking ranking_;
  std::map<resolve::DefinitionId, FormulaRanking> constraints_;
  Misses of_next_;
  Misses of_constraints_;
};

}  // namespace kelpie::driver
