// The labels of `-dump dot,actionlabels`, with the arguments of each action: Add(1), Add(2).
//
//   std::string text = report::GraphToDot(graph, program, EdgeLabels(graph, evaluator));
//
// The search keeps no arguments, so Next is evaluated once more for each state.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/explore/state_graph.h"

namespace kelpie::tlc {

class EdgeLabels {
 public:
  EdgeLabels(const explore::StateGraph& graph, eval::Evaluator& evaluator) : graph_(graph), evaluator_(evaluator) {}

  // One for each list of arguments. Only the action's name if the step is not found again, as under a VIEW.
  std::set<std::string> operator()(const explore::GraphStep& step);

 private:
  struct Edge {
    eval::State target;
    resolve::DefinitionId definition;
    std::string arguments;
  };

  const explore::StateGraph& graph_;
  eval::Evaluator& evaluator_;
  std::uint32_t from_ = UINT32_MAX;
  std::vector<Edge> edges_;  // that leave `from_`
};

}  // namespace kelpie::tlc
