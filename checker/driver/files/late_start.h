// Doubts a rejection in a rotated log that may come of lines that are gone: those before its oldest part, or those of
// a day without a part.
//
//   DoubtLateStart(survey, attempt);
//
// The rejection stands if the lines after the last such gap settle the values that it reads (settled_paths.h).
// Cost: after a violation in a rotated log, one more reading of the lines up to it, without a search.
#pragma once

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"

namespace kelpie::driver {

void DoubtLateStart(LogSurvey& survey, Attempt& attempt);

}  // namespace kelpie::driver
