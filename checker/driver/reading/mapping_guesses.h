// The other readings of what a mapping leaves open about a line (observe/mapping/line_choices.h).
#pragma once

#include "checker/driver/reading/alternatives.h"

namespace kelpie::driver {

// Any of the rules that take a line may explain it. Here only the most specific ones may.
[[nodiscard]] std::optional<Alternative> WithNarrowRules(LogSurvey& survey, const Attempt& attempt);

// `ann.` and 41.0 are other values than `ann` and 41. Here they are the same, if the log has both spellings.
[[nodiscard]] std::optional<Alternative> WithPlainSpellings(LogSurvey& survey, const Attempt& attempt);

}  // namespace kelpie::driver
