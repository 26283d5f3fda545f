// The states before and after two diverging steps, as rows: each place that one of them changes, then the variables
// that neither changes.
#pragma once

#include <array>
#include <vector>

#include "checker/diff/results.h"
#include "checker/diff/step_runner.h"

namespace kelpie::diff {

// The possible states around a step. Either list is empty if it is not known.
struct StateChange {
  States before;
  States after;
};

// Rows that differ come first. At most 200 rows are changed places.
[[nodiscard]] std::vector<StateRow> CompareChanges(const program::Program& program,
                                                   const std::array<StateChange, 2>& changes);

}  // namespace kelpie::diff
