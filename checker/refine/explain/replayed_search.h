// A search that takes events once more from given states, only to explain a rejection.
//
//   ReplayedSearch replay(stepper, frontier);
//   replay.search().Advance(observation, where);
//
// It has an evaluator of its own, so its steps print nothing, and count neither for coverage nor as progress.
#pragma once

#include <utility>

#include "checker/refine/frontier_search.h"

namespace kelpie::refine {

class ReplayedSearch {
 public:
  ReplayedSearch(Stepper& like, Frontier frontier)
      : stepper_(like.shared_program(), like.constants(), QuietBudget(like.budget()), QuietOptions(like),
                 like.guard_options()),
        search_(stepper_, "") {
    Checkpoint checkpoint = search_.Save();
    checkpoint.is_started = true;
    checkpoint.frontier = std::move(frontier);
    search_.Restore(std::move(checkpoint));
  }

  [[nodiscard]] Stepper& stepper() { return stepper_; }
  [[nodiscard]] FrontierSearch& search() { return search_; }

 private:
  static Budget QuietBudget(Budget budget) {
    budget.repairs_max = 0;
    budget.is_sensitivity_wanted = budget.is_witness_wanted = false;
    budget.progress = nullptr;
    budget.furthest = nullptr;
    return budget;
  }
  static eval::EvalOptions QuietOptions(Stepper& like) {
    eval::EvalOptions options = like.evaluator().options();
    options.print = nullptr;
    options.counts_truths = false;
    return options;
  }

  Stepper stepper_;
  FrontierSearch search_;
};

}  // namespace kelpie::refine
