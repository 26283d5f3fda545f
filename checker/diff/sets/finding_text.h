// The words by which reports, and the file of --accept, name a finding.
#pragma once

#include <string>

#include "checker/diff/results.h"

namespace kelpie::diff {

// "gained", "slower", "fewer", ...
[[nodiscard]] const char* ChangeWord(const Finding& finding);
// "action Retry", "median time from Claim to Finish for the same job"
[[nodiscard]] std::string FindingTitle(const Finding& finding, const SetComparison& comparison);

}  // namespace kelpie::diff
