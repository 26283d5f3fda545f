// The states from which a search goes on after a rejected step. Later events decide among them.
//
//   frontier = recovery.After(frontier, step, context, &explanation, false);
//
// For each candidate they are, in this rank: the step without its false conjuncts, with the logged values written into
// the state (adopted); the same with the specification's values (forced); and no step (skipped). A skipped state hides
// later faults if no event refutes it, so it is kept only for a repeated event, or if the forced step is in doubt.
#pragma once

#include <memory>
#include <utility>
#include <vector>

#include "checker/refine/recovery/relaxed_claim.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

class Recovery {
 public:
  // The stepper outlives the object.
  explicit Recovery(Stepper& stepper) : stepper_(stepper) {}

  // `why`: may be null. Requires and ensures: the frontier is not empty.
  [[nodiscard]] Frontier After(const Frontier& frontier, const observe::ObservedStep& step, const StepContext& context,
                               const Explanation* why, bool is_repeated);

 private:
  // Drops conjuncts until some candidate has a successor. The results have a state, an action and a parent.
  [[nodiscard]] Frontier Force(const Frontier& frontier, RelaxedClaim& claim, const StepContext& context);
  // It checks no properties and takes no hidden steps. It is valid until the next call.
  [[nodiscard]] Stepper& StepperWithout(const DroppedGuards& guards);

  Stepper& stepper_;
  std::vector<std::pair<DroppedGuards, std::unique_ptr<Stepper>>> relaxed_;
};

}  // namespace kelpie::refine
