// Gives the doubts about order and time a remedy that can be pasted: the whole LogFields that settles them.
//
//   ProposeDeclarations(survey, attempt);   // when all doubts are raised
//
// A proposal keeps the keys that the mapping has, or else spells out the reserved fields that the log uses. A doubt
// that has a remedy of its own keeps it.
#pragma once

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"

namespace kelpie::driver {

void ProposeDeclarations(const LogSurvey& survey, Attempt& attempt);

}  // namespace kelpie::driver
