// The result of all runs together, as `check` would report one trace that has them all.
//
//   report::CheckCase all = AddUpRuns(runners, tally, options, result);
#pragma once

#include <deque>

#include "checker/drive/options.h"
#include "checker/drive/run/runner.h"

namespace kelpie::drive {

// Also fills `inputs`, `steps` and `coverage` of the result. The verdict means something only if every run conforms.
// Requires: some runner is used.
[[nodiscard]] report::CheckCase AddUpRuns(std::deque<Runner>& runners, const Tally& tally, const DriveOptions& options,
                                          DriveResult& result);

}  // namespace kelpie::drive
