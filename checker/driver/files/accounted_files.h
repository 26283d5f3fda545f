// Drops the doubts about the files of a folder that the reader raises because it does not know the whole check.
//
//   AccountForFiles(survey, attempt);   // before any remedy is proposed
#pragma once

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"

namespace kelpie::driver {

// Kelpie's own outputs are no `unread-file`, and files whose order the user has declared are no `guessed-nodes`.
void AccountForFiles(const LogSurvey& survey, Attempt& attempt);

}  // namespace kelpie::driver
