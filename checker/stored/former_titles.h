// The titles that earlier releases printed. Files of --accept, checkpoints and saved results still have them.
//
//   report::CoversTitle(line_of_accept, TitlesOfCause(failed));
#pragma once

#include <string>

#include "checker/report/results.h"

namespace kelpie::stored {

// report::NarrowCauseTitle, and on a second line the former title if it differs.
[[nodiscard]] std::string TitlesOfCause(const report::CheckCase& c);

// A line of `diff --accept` as this release prints the finding. `is_in_thousandths`: the finding is about a field with
// a decimal point.
[[nodiscard]] std::string UpgradeFindingLine(std::string line, bool is_in_thousandths);

}  // namespace kelpie::stored
