// --expect-violation: a trace passes if it violates, which tests the specification and the mapping.
//
//   results = WithExpectedViolation(std::move(results), "NeverOversold");
#pragma once

#include <string>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::report {

// Replaces the verdicts of each trace by one result with CheckCase::expectation. It conforms if the summary of a
// violation contains `text`, and violates otherwise. Results without a verdict stay as they are.
// Requires: the results of one trace are adjacent.
[[nodiscard]] std::vector<CheckCase> WithExpectedViolation(std::vector<CheckCase> cases, const std::string& text);

}  // namespace kelpie::report
