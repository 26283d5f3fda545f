// Which branches of a line are the options of one Repeat (Repetition of observe/mapping/branch_plan.h).
//
//   const RepeatOptions options(branches);
//   if (options.IsFirst(branch)) ...                           // a search begins only with such branches
//   for (std::size_t other : options.At(branch, step)) ...
//
// Branches are given by their positions. Cost: O(steps of all branches) to make.
#pragma once

#include <cstddef>
#include <map>
#include <utility>
#include <vector>

#include "checker/observe/state_terms.h"

namespace kelpie::refine {

class RepeatOptions {
 public:
  explicit RepeatOptions(const observe::StateTerms::Branches& branches);

  [[nodiscard]] bool empty() const { return groups_.empty(); }
  // Whether some Repeat has several options.
  [[nodiscard]] bool has_choice() const;
  // Whether the branch has the first option of each of its Repeats.
  [[nodiscard]] bool IsFirst(std::size_t branch) const;
  // The branch and those that differ from it only in the Repeat that begins at this step. Requires: one does.
  [[nodiscard]] const std::vector<std::size_t>& At(std::size_t branch, std::size_t step) const;
  // All branches that a search can go over to, with this one, in ascending order.
  [[nodiscard]] std::vector<std::size_t> ReachedFrom(std::size_t branch) const;

 private:
  std::vector<std::vector<std::size_t>> groups_;
  std::map<std::pair<std::size_t, std::size_t>, std::size_t> group_at_;  // by branch and step
};

}  // namespace kelpie::refine
