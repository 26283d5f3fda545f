// Makes a violation inconclusive if lines that are known to be missing could explain it.
#pragma once

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"

namespace kelpie::driver {

// Lines are missing at a doubt `missing-part` or `lost-lines` that the user has not accepted. They are also missing if
// an older part exists and was not read. --accept-doubt does not cover that, because the part can be checked.
void DoubtMissingLines(Engine::Kind kind, LogSurvey& survey, Attempt& attempt);

}  // namespace kelpie::driver
