// The states before and after two diverging steps, as rows: each place that one of them changes, then the variables
// that neither changes.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "checker/diff/step_runner.h"

namespace kelpie::diff {

// The possible states around a step. Either list is empty if it is not known.
struct StateChange {
  States before;
  States after;
};

// A value is "?" if the possible states differ in its variable, "-" outside of a DOMAIN, and empty if the state is not
// known. A long set is shown after the step by what it gained and lost.
struct StateRow {
  std::string place;
  std::array<std::string, 2> before;  // left, right
  std::array<std::string, 2> after;
  bool is_changed = false;    // by one of the steps
  bool is_different = false;  // the steps leave different values here
};

// Rows that differ come first. At most 200 rows are changed places.
[[nodiscard]] std::vector<StateRow> CompareChanges(const program::Program& program,
                                                   const std::array<StateChange, 2>& changes);

}  // namespace kelpie::diff
