// Describes the first difference of two runs, as text that needs neither run nor specification any more.
#pragma once

#include "checker/diff/pair/matcher.h"
#include "checker/diff/pair/state_table.h"
#include "checker/diff/results.h"

namespace kelpie::diff {

// Gives the two steps to the checkers, which are of no use afterwards. Requires: `matcher` stopped at `point`.
[[nodiscard]] Divergence Describe(const MatchPoint& point, RunSide& left, RunSide& right, Matcher& matcher);

}  // namespace kelpie::diff
