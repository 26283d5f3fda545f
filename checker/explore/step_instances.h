// The arguments with which an action takes a step of a state graph: Add(1), Add(2).
//
//   StepInstances instances(graph, evaluator);
//   for (const eval::ActionInstance& action : instances.Of(step)) ...
//
// The search keeps no arguments, so Next is evaluated once more for each state.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/explore/state_graph.h"

namespace kelpie::explore {

class StepInstances {
 public:
  // Both outlive the object.
  StepInstances(const StateGraph& graph, eval::Evaluator& evaluator) : graph_(graph), evaluator_(evaluator) {}

  // One for each list of arguments. None if the step is not found again, as under a VIEW.
  [[nodiscard]] std::vector<eval::ActionInstance> Of(const GraphStep& step);

 private:
  struct Edge {
    eval::State target;
    resolve::DefinitionId definition;
    eval::ActionInstance action;
  };

  const StateGraph& graph_;
  eval::Evaluator& evaluator_;
  std::uint32_t from_ = UINT32_MAX;
  std::vector<Edge> edges_;  // that leave `from_`
};

}  // namespace kelpie::explore
