#include "checker/explore/step_instances.h"

#include <algorithm>
#include <utility>

#include "checker/explore/store/state_store.h"
#include "checker/value/value_order.h"

namespace kelpie::explore {

std::vector<eval::ActionInstance> StepInstances::Of(const GraphStep& step) {
  if (std::exchange(from_, step.from) != step.from) {
    edges_.clear();
    (void)evaluator_.Successors(graph_.store.state(from_), {.count_ways = true}, [&](const eval::Successor& next) {
      edges_.push_back({next.state, next.definition, next.action()});
      return true;
    });
  }
  const eval::State target = graph_.store.state(step.to);
  std::vector<eval::ActionInstance> found;
  for (const Edge& edge : edges_) {
    if (edge.definition != step.definition || !eval::SameState(edge.target, target)) continue;
    const auto is_known = [&](const eval::ActionInstance& known) {
      return std::ranges::equal(known.arguments, edge.action.arguments,
                                [](const auto& a, const auto& b) { return eval::Same(a.second, b.second); });
    };
    if (std::ranges::none_of(found, is_known)) found.push_back(edge.action);
  }
  return found;
}

}  // namespace kelpie::explore
