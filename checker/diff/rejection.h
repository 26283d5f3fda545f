// The reason of a violation in one line.
#pragma once

#include "checker/diff/results.h"
#include "checker/report/results.h"

namespace kelpie::diff {

// Requires: the verdict is `violates`.
[[nodiscard]] Rejection RejectionOf(const report::CheckCase& violation);

}  // namespace kelpie::diff
