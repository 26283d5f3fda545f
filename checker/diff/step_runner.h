// Takes one step of the specification from given states, outside of any search.
//
//   StepRunner runner(reader, false);
//   std::optional<States> after = runner.After(before, step);
#pragma once

#include <optional>
#include <vector>

#include "checker/diff/step_reader.h"

namespace kelpie::diff {

using States = std::vector<eval::State>;

class StepRunner {
 public:
  static constexpr std::size_t kStatesMax = 64;

  // Requires: the reader has a specification. `counts_truths`: for Evaluator::TruthCounts.
  StepRunner(StepReader& reader, bool counts_truths);

  // The distinct states that the step leads to, without hidden steps. Nothing if that cannot be decided: there are
  // more than kStatesMax, the evaluation fails, or the step is an operation or has branches.
  [[nodiscard]] std::optional<States> After(States states, const Step& step);
  [[nodiscard]] eval::Evaluator& evaluator() { return evaluator_; }

 private:
  [[nodiscard]] bool AddSuccessors(const eval::State& before, const observe::ObservedStep& part, bool is_step,
                                   States& after);

  eval::Evaluator evaluator_;
};

[[nodiscard]] bool Contains(const States& states, const eval::State& state);

// Gives a step to the reader's checker, which then has the states after it. Returns false if the checker cannot
// follow: it rejects the step, reaches a limit, or the step is not checkable. Requires: it followed all earlier ones.
[[nodiscard]] bool Follow(StepReader& reader, const Step& step);

}  // namespace kelpie::diff
