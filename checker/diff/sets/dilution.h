// An action that becomes more frequent lowers the shares of all others, although they occur as often as before.
#pragma once

#include "checker/diff/results.h"

namespace kelpie::diff {

// Replaces the findings about such shares by a note, if a finding about another action of their specification remains.
void SeparateDilutedShares(const RunSet& base, const RunSet& head, SetComparison& comparison);

}  // namespace kelpie::diff
