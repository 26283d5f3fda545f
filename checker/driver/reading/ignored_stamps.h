// Takes back what the time stamps of ignored lines did to a check: they must change no verdict and no doubt.
//
//   SetIgnoredLinesAside(engine, survey, second_check, attempt);   // before any other reading
//
// The first reading does not know which lines are ignored. That matters only where a stamp decreases: there the reader
// raises a doubt, or lets lines with equal stamps change places. All later readings of such a log know these lines.
#pragma once

#include <string_view>

#include "checker/driver/reading/second_check.h"

namespace kelpie::driver {

// The key of the doubt time-goes-back for lines of an entity with equal stamps. An ignored line can be its cause.
inline constexpr std::string_view kTieKey = "tie";

// Requires: the log may be checked again.
void SetIgnoredLinesAside(const Engine& engine, LogSurvey& survey, const SecondCheck& second, Attempt& attempt);

// Gives or takes the doubt parts-as-nodes by the times of the steps. Requires: the doubts about order are final.
void SuspectOnlyPartsWithSteps(const LogSurvey& survey, Attempt& attempt);

}  // namespace kelpie::driver
