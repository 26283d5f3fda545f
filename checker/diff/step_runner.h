// Takes one step of the specification from given states, with the step function of `check` but outside of any search.
//
//   StepRunner runner(reader, StepRunner::Use::kStates);
//   std::optional<States> after = runner.After(before, step);
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/diff/step_reader.h"
#include "checker/refine/event_stepper.h"

namespace kelpie::diff {

using States = std::vector<eval::State>;

class StepRunner {
 public:
  static constexpr std::size_t kStatesMax = 64;

  enum class Use : std::uint8_t {
    kStates,
    // For Evaluator::TruthCounts. Baselines store those counts, so they must not depend on how a check searches: this
    // evaluates the logged action once, without hidden steps, inferred arguments, branches of a mapping or the solver.
    kTruthCounts,
  };

  // Requires: the reader has a specification.
  StepRunner(StepReader& reader, Use use);
  StepRunner(const StepRunner&) = delete;
  StepRunner& operator=(const StepRunner&) = delete;

  // The distinct states that the step leads to; invariants are not checked. Nothing if that cannot be decided: there
  // are more than kStatesMax, the evaluation fails, or the step is an operation.
  [[nodiscard]] std::optional<States> After(const States& states, const Step& step);
  [[nodiscard]] eval::Evaluator& evaluator() { return stepper_.evaluator(); }

 private:
  Use use_;
  refine::Stepper stepper_;
  refine::EventStepper events_{stepper_};
};

[[nodiscard]] bool Contains(const States& states, const eval::State& state);

// Gives a step to the reader's checker, which then has the states after it. Returns false if the checker cannot
// follow: it rejects the step, reaches a limit, or the step is not checkable. Requires: it followed all earlier ones.
[[nodiscard]] bool Follow(StepReader& reader, const Step& step);

}  // namespace kelpie::diff
