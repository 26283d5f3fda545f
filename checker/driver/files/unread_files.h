// The remedy for the files of a folder that were not read, or are empty: one IgnoredFiles that settles them all.
//
//   OfferIgnoredFiles(survey, attempt);
//
// The declaration never covers a file in which a rule takes a line. With it, such a file is read.
#pragma once

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"

namespace kelpie::driver {

void OfferIgnoredFiles(LogSurvey& survey, Attempt& attempt);

}  // namespace kelpie::driver
