// Finds the behavior of a specification that matches a recorded one.
//
//   RecordedPath path = FindRecordedPath(evaluator, running, recorded);
//   if (path.states.size() < recorded.state_count) ...      // the next recorded state is no step of the specification
//
// A record may show only some variables, so all matching states of each position are kept. Constraints are ignored.
// Cost: one expansion for each of those states.
#pragma once

#include <optional>
#include <vector>

#include "checker/eval/running.h"
#include "checker/explore/explorer.h"

namespace kelpie::explore {

struct RecordedPath {
  std::vector<eval::State> states;       // the longest prefix that matches
  std::optional<eval::EvalError> error;  // of Init if there are no states, else of Next in the last one
  bool is_end = false;                   // the last state has no successor
};

[[nodiscard]] RecordedPath FindRecordedPath(eval::Evaluator& evaluator, eval::RunningExploration& running,
                                            const RecordedBehavior& recorded);

}  // namespace kelpie::explore
