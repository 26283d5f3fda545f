// Tests the two guesses about the order of a whole log: that its nodes are concurrent, and that a late line was late.
//
//   CompareOrders(survey, second_check, attempt);
//
// Unlike those of alternatives.h, their other reading also settles a doubt that the reader has raised.
#pragma once

#include "checker/driver/reading/second_check.h"

namespace kelpie::driver {

void CompareOrders(LogSurvey& survey, const SecondCheck& second, Attempt& attempt);

// The same for a folder that was checked by entity, and so sorted by its stamps. Requires: it may be checked again.
void CompareWithLateLinesInPlace(LogSurvey& survey, const SecondCheck& second, Attempt& attempt);

}  // namespace kelpie::driver
