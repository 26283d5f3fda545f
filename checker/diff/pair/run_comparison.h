// Compares two runs in the terms of their specifications (docs/diff.md, "Two runs").
//
//   Result<RunComparison> comparison = CompareRuns("a", "b", options);
//   out << RunsText(*comparison);
//
// Cost: one check of each run, and more where steps are out of order. A difference whose cause lies before the point
// where it shows takes a second pass up to that cause. Memory: the two windows, and the ids.
#pragma once

#include <string>

#include "checker/diff/failure.h"
#include "checker/diff/options.h"
#include "checker/diff/results.h"

namespace kelpie::diff {

[[nodiscard]] Result<RunComparison> CompareRuns(const std::string& left, const std::string& right,
                                                const DiffOptions& options);

}  // namespace kelpie::diff
