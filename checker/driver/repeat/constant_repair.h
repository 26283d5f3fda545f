// Finds out whether a violation rests on a constant of the model, by checking the trace again with other values.
//
//   std::vector<report::CheckCase> cases = CheckTrace(path, options);
//   AddConstantRepairs(path, options, cases);        // "accepted if the constant Slots were 3 instead of 2"
//
// The search is greedy: it keeps each value with which the check gets further. Candidates come from the values in the
// explanation. Numbers change, and sets grow. It never changes a verdict.
#pragma once

#include <string>
#include <vector>

#include "checker/driver/check_options.h"
#include "checker/report/results.h"

namespace kelpie::driver {

// For each violation: at most 64 checks, which together read at most 32 MiB. refine::AllowanceAfter bounds their work.
void AddConstantRepairs(const std::string& path, const CheckOptions& options, std::vector<report::CheckCase>& cases);

}  // namespace kelpie::driver
