// Reports the other readings of a log that a cap has prevented or narrowed.
//
//   DoubtCappedGuesses(survey, attempt);
//
// A reading that was not checked might give either verdict, so a pass gets the doubt and a violation is inconclusive.
#pragma once

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"

namespace kelpie::driver {

// Requires: the check is a whole one.
void DoubtCappedGuesses(LogSurvey& survey, Attempt& attempt);
// If both readings violate, the other one may do so only because a cap has ordered some of its lines.
void DoubtCappedReading(const refine::CheckResult& other, refine::CheckResult& result);
// Such a cap only takes orders away, so it matters only beside a violation.
void DropCapsThatOnlyOrder(Attempt& attempt);

}  // namespace kelpie::driver
