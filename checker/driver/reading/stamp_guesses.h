// Settles the doubts that the readers have raised about the stamps of a log.
//
//   CompareStampMeanings(survey, second, attempt);
//
// The log is checked in each meaning that its stamps leave open. If that cannot be done, the doubt stays, and a
// violation is inconclusive.
#pragma once

#include "checker/driver/reading/second_check.h"

namespace kelpie::driver {

// Requires: no other guess has changed the verdicts of the attempt.
void CompareStampMeanings(const LogSurvey& survey, const SecondCheck& second, Attempt& attempt);

}  // namespace kelpie::driver
