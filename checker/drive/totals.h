// The result of all runs together, as `check` would report one trace that has them all.
//
//   report::CheckCase all = AddUpRuns(runners, result);
#pragma once

#include <deque>

#include "checker/drive/options.h"
#include "checker/drive/runner.h"

namespace kelpie::drive {

// Also fills `inputs`, `steps` and `coverage` of the result. The verdict means something only if every run conforms.
// Requires: some runner is used.
[[nodiscard]] report::CheckCase AddUpRuns(std::deque<Runner>& runners, const DriveOptions& options,
                                          DriveResult& result);

// By action, of all runners.
[[nodiscard]] std::vector<InputCounts> AddUpInputs(const std::deque<Runner>& runners);

}  // namespace kelpie::drive
