// Finds out whether a violation may rest on a constant of the model, by trying the rejected event with other values.
//
//   std::vector<report::CheckCase> cases = CheckTrace(path, options);
//   AddConstantRepairs(path, options, cases);        // "accepted if the constant Slots were 3 instead of 2"
//
// Candidates come from the values in the explanation. Numbers change, and sets grow. The repair names the first one
// that helps, and claims nothing about the other events. It never changes a verdict.
#pragma once

#include <string>
#include <vector>

#include "checker/driver/check_options.h"
#include "checker/report/results.h"

namespace kelpie::driver {

// refine::AllowanceAfter bounds the work for each violation.
void AddConstantRepairs(const std::string& path, const CheckOptions& options, std::vector<report::CheckCase>& cases);

}  // namespace kelpie::driver
