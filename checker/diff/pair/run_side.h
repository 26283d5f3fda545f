// One run of a pair: its window of steps, its checker, and whether a step may be moved to the front.
//
//   if (side.FindBlocker(*slot) == nullptr) side.Take(*slot);
//
// The checker gets the steps in the order in which they are taken, so both sides have the same history behind them.
// Readings of a real clock fit only the run's own order, so the checker of such a run stops at the first unmatched
// step.
#pragma once

#include <memory>
#include <vector>

#include "checker/diff/pair/step_window.h"
#include "checker/diff/step_runner.h"

namespace kelpie::diff {

class RunSide {
 public:
  RunSide(std::unique_ptr<StepReader> reader, bool renames);
  RunSide(const RunSide&) = delete;
  RunSide& operator=(const RunSide&) = delete;

  // An unmatched step that happens before this one and does not commute with it; null if there is none. Two steps
  // commute if the text of their actions shows that neither writes what the other uses, or if both orders lead from
  // the present states to the same ones. Cost: O(distance from the head).
  [[nodiscard]] Slot* FindBlocker(Slot& slot);
  // Requires: it has no blocker.
  void Take(Slot& slot);

  // The states after the steps that were taken; none if there are too many initial ones. Requires: has_states().
  [[nodiscard]] States PresentStates();

  [[nodiscard]] StepWindow& window() { return window_; }
  [[nodiscard]] eval::Evaluator& evaluator() { return runner_.evaluator(); }
  [[nodiscard]] StepReader& reader() { return *reader_; }
  [[nodiscard]] const IdRules& rules() const { return rules_; }
  // Whether the checker has accepted all steps that were taken.
  [[nodiscard]] bool has_states() const { return has_states_; }

 private:
  [[nodiscard]] bool keeps_order() const { return !reader_->clock_names().empty(); }
  [[nodiscard]] const refine::Footprint& FootprintOf(Slot& slot);
  [[nodiscard]] bool MayConflict(Slot& first, Slot& second);
  // `conflicting`: the steps to test, the latest first.
  [[nodiscard]] Slot* FindBlockerInStates(const Slot& slot, const std::vector<Slot*>& conflicting);

  std::unique_ptr<StepReader> reader_;
  StepRunner runner_;
  IdRules rules_;
  refine::FootprintFinder footprints_;
  StepWindow window_;
  bool has_states_ = true;
  std::uint64_t visit_ = 0;
};

}  // namespace kelpie::diff
