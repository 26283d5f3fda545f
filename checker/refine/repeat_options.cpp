#include "checker/refine/repeat_options.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace kelpie::refine {

RepeatOptions::RepeatOptions(const observe::StateTerms::Branches& branches) {
  // A line with several steps of its own joins a plan for each, so the steps of the other plans must be equal too.
  using Context = std::tuple<std::size_t, observe::Branch, std::vector<const observe::PlannedStep*>>;
  std::map<Context, std::size_t> known;
  for (std::size_t branch = 0; branch < branches.size(); ++branch) {
    const std::vector<observe::ObservedStep>& steps = branches[branch];
    for (std::size_t at = 0; at < steps.size(); ++at) {
      const observe::PlannedStep& plan = steps[at].terms->plan();
      if (!plan.repetition || plan.round > 0) continue;
      const std::size_t plan_begin = at - plan.repetition->round_steps.front();
      std::vector<const observe::PlannedStep*> others;
      for (std::size_t i = 0; i < steps.size(); ++i) {
        if (i < plan_begin || i >= plan_begin + plan.repetition->plan_size) others.push_back(&steps[i].terms->plan());
      }
      const auto [group, is_new] = known.try_emplace({at, plan.repetition->context, std::move(others)}, groups_.size());
      if (is_new) groups_.emplace_back();
      groups_[group->second].push_back(branch);
      group_at_.emplace(std::pair(branch, at), group->second);
    }
  }
}

bool RepeatOptions::has_choice() const {
  return std::ranges::any_of(groups_, [](const std::vector<std::size_t>& group) { return group.size() > 1; });
}

bool RepeatOptions::IsFirst(std::size_t branch) const {
  for (auto one = group_at_.lower_bound({branch, 0}); one != group_at_.end() && one->first.first == branch; ++one) {
    if (groups_[one->second].front() != branch) return false;
  }
  return true;
}

const std::vector<std::size_t>& RepeatOptions::At(std::size_t branch, std::size_t step) const {
  return groups_[group_at_.at({branch, step})];
}

std::vector<std::size_t> RepeatOptions::ReachedFrom(std::size_t branch) const {
  std::set<std::size_t> reached = {branch};
  for (std::vector<std::size_t> open = {branch}; !open.empty();) {
    const std::size_t from = open.back();
    open.pop_back();
    for (auto one = group_at_.lower_bound({from, 0}); one != group_at_.end() && one->first.first == from; ++one) {
      for (const std::size_t other : groups_[one->second]) {
        if (reached.insert(other).second) open.push_back(other);
      }
    }
  }
  return {reached.begin(), reached.end()};
}

}  // namespace kelpie::refine
