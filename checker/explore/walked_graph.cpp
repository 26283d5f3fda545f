#include "checker/explore/walked_graph.h"

#include <algorithm>
#include <unordered_map>

#include "checker/value/value_order.h"

namespace kelpie::explore {

using eval::State;

WalkedGraph::WalkedGraph(std::span<const State> behavior) {
  std::unordered_multimap<std::uint64_t, std::uint32_t> numbers;
  std::vector<std::vector<std::uint32_t>> targets;  // by state
  for (std::size_t i = 0, before = 0; i < behavior.size(); ++i) {
    const std::uint64_t hash = eval::HashState(behavior[i]);
    const auto [first, last] = numbers.equal_range(hash);
    const auto known =
        std::find_if(first, last, [&](const auto& entry) { return SameState(*states_[entry.second], behavior[i]); });
    const std::size_t at = known != last ? known->second : states_.size();
    if (known == last) {
      numbers.emplace(hash, static_cast<std::uint32_t>(at));
      states_.push_back(&behavior[i]);
      targets.emplace_back();
    }
    if (i > 0) targets[before].push_back(static_cast<std::uint32_t>(at));
    before = at;
  }
  graph_.load = [this](std::uint32_t i, eval::State& state) { state = *states_[i]; };
  graph_.initial = {0};
  for (std::vector<std::uint32_t>& of_state : targets) {
    std::sort(of_state.begin(), of_state.end());
    of_state.erase(std::unique(of_state.begin(), of_state.end()), of_state.end());
    graph_.targets.insert(graph_.targets.end(), of_state.begin(), of_state.end());
    graph_.offsets.push_back(graph_.targets.size());
  }
}

}  // namespace kelpie::explore
