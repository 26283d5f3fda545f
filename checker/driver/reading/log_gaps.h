// Raises `missing-part` for an older part of a log that exists and was not read.
#pragma once

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"

namespace kelpie::driver {

void DoubtMissingLines(Engine::Kind kind, LogSurvey& survey, Attempt& attempt);

}  // namespace kelpie::driver
