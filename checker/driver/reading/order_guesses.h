// Compares the two readings of a log whose order is not declared: by its files, and by its time stamps.
//
//   CompareReadings(engine.kind, survey, second_check, attempt);
//
// Unlike the guesses of alternatives.h, the other reading also settles a doubt that the reader has raised.
#pragma once

#include <functional>

#include "checker/driver/reading/alternatives.h"
#include "checker/driver/reading/second_check.h"

namespace kelpie::driver {

// Gets a reading and its result. True: the report is to follow that reading, and `own` has a note about it.
using OfferReading =
    std::function<bool(const Alternative&, const refine::CheckResult& other, refine::CheckResult& own)>;

// `attempt` has one of the readings. The other is checked only if it may have other orders.
void CompareReadings(Engine::Kind kind, LogSurvey& survey, const SecondCheck& second, Attempt& attempt,
                     const OfferReading& offer = {});

}  // namespace kelpie::driver
