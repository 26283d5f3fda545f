// The guesses by which the stamps of several logs get one scale. Each is a Guess of alternatives.h.
#pragma once

#include <optional>

#include "checker/driver/reading/alternatives.h"

namespace kelpie::driver {

// A date without a zone was taken for UTC. The other reading shifts such logs by the half hours that lie between their
// beginning and that of the logs with a zone. A pass gets it only if the logs then overlap more.
[[nodiscard]] std::optional<Alternative> InOneZone(LogSurvey& survey, const Attempt& attempt);

// A log with whole seconds has let the lines of all logs take any order within a second. The other reading compares the
// finer clocks exactly, and leaves the coarse ones out. It has more orders than the truth, so only its violation
// counts.
[[nodiscard]] std::optional<Alternative> WithoutCoarseClocks(LogSurvey& survey, const Attempt& attempt);

// Rounding to the coarsest tick has ordered lines on both sides of a tick's end, although they are within the clock
// error. The other reading puts each stamp into the middle of its own tick, and widens the error by half a tick.
[[nodiscard]] std::optional<Alternative> WithoutRounding(LogSurvey& survey, const Attempt& attempt);

}  // namespace kelpie::driver
