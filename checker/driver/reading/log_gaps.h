// Makes a violation inconclusive if lines that are known to be missing could explain it.
#pragma once

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"

namespace kelpie::driver {

// A gap is a doubt `missing-part` or `lost-lines` of the reader that the user has not accepted.
void WithdrawViolationsAfterGaps(LogSurvey& survey, Attempt& attempt);

}  // namespace kelpie::driver
