// The guess by which the stamps of several logs get one scale. It is a Guess of alternatives.h.
#pragma once

#include <optional>

#include "checker/driver/reading/alternatives.h"

namespace kelpie::driver {

// A date without a zone was taken for UTC. The other reading shifts such logs by the half hours that lie between their
// beginning and that of the logs with a zone. A pass gets it only if the logs then overlap more.
[[nodiscard]] std::optional<Alternative> InOneZone(LogSurvey& survey, const Attempt& attempt);
// A sorted log in which the steps with equal stamps may be reversed, or in which one hour may have happened twice.
[[nodiscard]] std::optional<Alternative> WithLooserStamps(LogSurvey& survey, const Attempt& attempt);

}  // namespace kelpie::driver
