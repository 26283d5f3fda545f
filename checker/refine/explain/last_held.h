// Finds the step after which a formula stopped holding, where no element of a collection is at fault: something is
// missing, or a total is wrong.
//
//   const LastHeldStep step = FindLastHeld(probe, path, work_per_state);
//   if (step.kind == LastHeld::Kind::kUntilEvent) event = path.step(step.index);
//
// It evaluates the formula in one earlier state after the other. When a tenth of the eval::WorkLimit is spent, it
// doubles the distance each time, and then bisects.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/refine/explain/blame.h"
#include "checker/refine/explain/formula_probe.h"

namespace kelpie::refine {

struct LastHeldStep {
  LastHeld::Kind kind = LastHeld::Kind::kUnknown;
  std::size_t index = 0;              // of the state after the step
  std::vector<StateEdit> edits = {};  // those of the step that matter to the formula
};

// `work_per_state`: charged for what an evaluation costs beside its loops. Requires: the path ends in the probe's
// state.
[[nodiscard]] LastHeldStep FindLastHeld(const FormulaProbe& probe, const GivenPath& path, std::uint64_t work_per_state);

}  // namespace kelpie::refine
