#include "checker/tlc/edge_labels.h"

#include <utility>

#include "checker/explore/store/state_store.h"
#include "checker/report/graph.h"
#include "checker/tlc/state_text.h"
#include "checker/value/value_order.h"

namespace kelpie::tlc {

std::set<std::string> EdgeLabels::operator()(const explore::GraphStep& step) {
  if (std::exchange(from_, step.from) != step.from) {
    edges_.clear();
    (void)evaluator_.Successors(graph_.store.state(from_), {.count_ways = true}, [&](const eval::Successor& next) {
      edges_.push_back({next.state, next.definition, ArgumentsText(next.action())});
      return true;
    });
  }
  const std::string name = report::NameOf(step, evaluator_.program());
  const eval::State target = graph_.store.state(step.to);
  std::set<std::string> labels;
  for (const Edge& edge : edges_) {
    if (edge.definition == step.definition && eval::SameState(edge.target, target))
      labels.insert(name + edge.arguments);
  }
  if (labels.empty() || name.empty()) return {name};
  return labels;
}

}  // namespace kelpie::tlc
