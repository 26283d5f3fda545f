// Measures of the conditions in the specification's actions: how often each is true when a logged step is evaluated.
//
// A checker follows the run in canonical order, and each step is evaluated once more from the first of its states. If
// the checker cannot follow the whole run, the run has none of these measures. So a violation never shows as a
// finding, and neither does the early end of a check.
//
// Once hidden steps have made those states many, the states of one behavior that `check` finds take their place. Memory
// then grows with the run.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>

#include "checker/diff/sets/profile.h"
#include "checker/diff/step_runner.h"

namespace kelpie::diff {

class GuardMeasures {
 public:
  // Requires: the reader has a specification.
  explicit GuardMeasures(StepReader& reader)
      : reader_(reader),
        counter_(reader, StepRunner::Use::kTruthCounts),
        locator_(reader, StepRunner::Use::kTruthCounts) {}

  // The next steps of the run. Reading the counts takes longer than a step, so it is done once for each batch.
  void Add(std::span<const Step> steps);
  // False if the checker did not follow the run.
  [[nodiscard]] bool AddTo(const std::string& spec, Profile& profile);

 private:
  using Examples = std::map<std::pair<std::uint32_t, bool>, ExamplePointer>;  // by expression and truth

  // At most one. Requires: the steps before it were followed.
  [[nodiscard]] States StateBefore(const Step& step);
  // Returns whether an outcome had no example yet. With `step` it gets one.
  bool FindNewOutcomes(StepRunner& runner, LazyExample* step);

  StepReader& reader_;
  StepRunner counter_;
  StepRunner locator_;  // evaluates a batch again if it has a new outcome, to find the step
  Examples examples_;
  // By the number of an event: the state before it and its hidden steps. Empty: no behavior was found.
  std::optional<std::map<std::uint64_t, eval::State>> behavior_;
  bool is_followed_ = true;
};

}  // namespace kelpie::diff
