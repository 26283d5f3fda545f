// Doubts a rejection that reads the last word of a line without a line break, which its writer may not have finished.
//
//   DoubtUnfinishedLine(survey, attempt);      // "now=25" may be the beginning of "now=250"
#pragma once

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"

namespace kelpie::driver {

void DoubtUnfinishedLine(const LogSurvey& survey, Attempt& attempt);

}  // namespace kelpie::driver
