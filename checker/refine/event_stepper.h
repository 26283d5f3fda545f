// The successors of one state for a whole event: hidden steps first, then each step that the event claims.
//
//   EventStepper steps(stepper);
//   for (Candidate& next : steps.After(state, observation, where)) ...
//   const bool is_refuted = found_nothing && !steps.incomplete() && !steps.error();
//
// This is the interface for a search that picks states and events in an order of its own, as OrderSearch does,
// and the step function of `diff` and `minimize`.
#pragma once

#include <optional>

#include "checker/refine/hidden_steps.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

class CoverageTracker;

class EventStepper {
 public:
  // The stepper outlives the object.
  explicit EventStepper(Stepper& stepper)
      : stepper_(stepper), hidden_(stepper), pinned_(stepper.program().spec->variables.size()) {}

  // Distinct states, first those after the fewest hidden steps, and then those that differ from `from` in the fewest
  // variables.
  [[nodiscard]] Frontier After(const eval::State& from, const observe::Observation& event, const EventReference& where,
                               HiddenSteps::Use hidden = HiddenSteps::Use::kAny);
  // The same for a whole frontier, in place. Its candidates carry their liveness obligations and hidden steps along.
  // `coverage` (null: none) counts the steps that lead to the first successor, as CountFirst describes.
  void Advance(Frontier& frontier, const observe::Observation& event, const EventReference& where,
               CoverageTracker* coverage = nullptr);
  [[nodiscard]] bool has_hidden_steps() const { return !hidden_.empty(); }
  [[nodiscard]] HiddenSteps& hidden() { return hidden_; }

  // Why successors may have been missed since the last Reset(): a limit, and the first error.
  [[nodiscard]] const LimitReached* incomplete() const { return result_.gap ? &result_.gap->limit : nullptr; }
  [[nodiscard]] const eval::Status& error() const { return first_error_; }
  void Reset() {
    result_.gap.reset();
    first_error_.reset();
  }

 private:
  // Of too many states it keeps a few, which may be enough to explain the trace.
  void KeepSome(Frontier& frontier);
  // Into `next_`.
  void Step(const Frontier& frontier, const observe::ObservedStep& step, const StepContext& context,
            CoverageTracker* coverage);

  Stepper& stepper_;
  HiddenSteps hidden_;
  Stepper::Pinned pinned_;
  StepResult result_;
  Frontier next_;  // kept for its memory
  eval::Status first_error_;
};

}  // namespace kelpie::refine
