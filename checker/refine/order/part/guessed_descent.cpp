#include "checker/refine/order/part/guessed_descent.h"

#include <algorithm>
#include <utility>

namespace kelpie::refine {

GuessedDescent::GuessedDescent(const OrderProblem& problem, const PartOrder& order, ConfigGraph& graph,
                               const Twins& twins, ConfigId root)
    : order_(order), graph_(graph), twins_(twins), guess_(problem, order, graph, twins), root_(root) {
  Enter(root);
}

void GuessedDescent::Enter(ConfigId config) {
  using Role = OrderGuess::Role;
  using Removal = OrderGuess::Removal;
  is_visited_.resize(graph_.size());
  if (is_visited_[config]) return;
  is_visited_[config] = true;
  Frame& frame = frames_.emplace_back(Frame{config});
  depth_max_ = std::max(depth_max_, frames_.size());
  order_.FindAvailable(graph_.CutOf(config), available_);
  std::vector<LocalId> tried;
  for (const LocalId local : available_) {
    if (guess_.role(local) == Role::kOwner) {
      if (guess_.is_needed(local)) frame.choices.push_back(local);
      continue;
    }
    if (twins_.IsReplaced(local, tried)) continue;
    tried.push_back(frame.taken = local);
    const auto states = graph_.Successors(graph_[config].state, local);
    if (states.empty()) continue;
    const bool is_unchanged = states.front() == graph_[config].state;
    bool is_forced = is_unchanged ||
                     (guess_.role(local) == Role::kGuarded && !twins_.HasEarlierOutside(local, graph_.CutOf(config))) ||
                     guess_.role(local) == Role::kReader;
    if (order_.is_optional(local)) {
      if (is_unchanged) continue;
      const Removal removal = guess_.RemovalBy(config, graph_.After(config, local, states.front()));
      if (removal == Removal::kOfAwaited) continue;
      is_forced = removal == Removal::kOfUnread;
    }
    if (is_forced) {
      frame.choices.clear();
      return graph_.Take(config, local, frame.nexts);
    }
    frame.choices.push_back(local);
  }
  std::ranges::reverse(frame.choices);
}

bool GuessedDescent::Run(ItemId horizon, eval::FunctionRef<bool()> must_pause) {
  while (!frames_.empty() && !must_pause()) {
    Frame& top = frames_.back();
    if (graph_[top.config].first_outside >= horizon) return true;
    if (!top.nexts.empty()) {
      const ConfigId next = top.nexts.back();
      top.nexts.pop_back();
      if (expects_consumption_ && guess_.role(top.taken) == OrderGuess::Role::kWriter) {
        const std::optional<std::uint64_t> end = guess_.Consume(next, horizon);
        if (!end || !ends_.insert(*end).second) continue;
      }
      Enter(next);
    } else if (!top.choices.empty()) {
      top.taken = top.choices.back();
      top.choices.pop_back();
      if (guess_.role(top.taken) != OrderGuess::Role::kOwner || !guess_.MustWait(top.taken, graph_.CutOf(top.config)))
        graph_.Take(top.config, top.taken, top.nexts);
    } else {
      frames_.pop_back();
      if (!frames_.empty() || !std::exchange(expects_consumption_, false)) continue;
      is_visited_.clear();
      Enter(root_);
    }
  }
  return false;
}

}  // namespace kelpie::refine
