// Earlier choices that lead to the refused event: what the events before it do not say.
#include <algorithm>
#include <map>
#include <set>

#include "checker/refine/explain/explainer.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;

// Backwards over the frontiers that are kept for repairs, along the steps that end in a state which was refused.
std::vector<OpenArgument> FindOpenArguments(eval::Evaluator& evaluator, const Frontier& frontier,
                                            const RecentEvents& recent) {
  constexpr std::size_t kStatesMax = 200;  // in front of one event
  constexpr std::size_t kValuesMax = 20;   // of one argument
  std::vector<OpenArgument> open;
  if (frontier.size() < 2) return open;
  std::vector<State> behind = StatesOf(frontier);
  const std::vector<const MetEvent*> events = recent.all();
  for (auto event = events.rbegin(); event != events.rend() && !behind.empty(); ++event) {
    const observe::ObservedStep& step = (**event).step;
    if ((**event).is_observation) continue;
    if (behind.size() > kStatesMax || (**event).frontier.size() > kStatesMax) break;
    std::map<std::string, std::set<Value, eval::ValueLess>> values;
    std::vector<State> before;
    for (const Candidate& candidate : (**event).frontier) {
      bool leads_on = false;
      const auto pinned = observe::PinnedValues(step, candidate.state.size());
      const eval::SuccessorRequest request{.claim = step.action ? &*step.action : nullptr, .pinned = &pinned};
      (void)evaluator.Successors(candidate.state, request, [&](const eval::Successor& successor) {
        const bool is_refused = std::any_of(
            behind.begin(), behind.end(), [&](const State& state) { return eval::SameState(state, successor.state); });
        if (!is_refused) return true;
        leads_on = true;
        for (auto& [name, value] : successor.action().arguments) {
          if (values[name].size() < kValuesMax) values[name].insert(value);
        }
        return true;
      });
      if (leads_on) before.push_back(candidate.state);
    }
    for (auto& [name, found] : values) {
      if (found.size() < 2 || !step.action) continue;  // said, or the only one that will do
      open.push_back(
          {(**event).index, (**event).id, step.action_name, name, {found.begin(), found.end()}, (**event).where()});
    }
    behind = std::move(before);  // none: hidden steps lie between, which are not followed back
  }
  std::ranges::stable_sort(open, {}, &OpenArgument::event);
  return open;
}

}  // namespace kelpie::refine
