// Takes back what the time stamps of ignored lines did to a check: they must change no verdict and no doubt.
//
//   SetIgnoredLinesAside(engine, survey, attempt);   // before any other reading
//
// A reading that leaves the lines in their places does not know which of them are ignored. That matters only where a
// stamp decreases, and there the reader raises a doubt.
#pragma once

#include "checker/driver/reading/second_check.h"

namespace kelpie::driver {

// Requires: the log can be read again.
void SetIgnoredLinesAside(const Engine& engine, const LogSurvey& survey, Attempt& attempt);

// Gives or takes the doubt parts-as-nodes by the times of the steps. Requires: the doubts about order are final.
void SuspectOnlyPartsWithSteps(const LogSurvey& survey, Attempt& attempt);

}  // namespace kelpie::driver
