// What a comparison of two sets could not show, although it has no finding about it.
#pragma once

#include "checker/diff/results.h"

namespace kelpie::diff {

// A measure that one side lacks gives no finding, so it must not pass in silence.
void WarnOfMissingMeasures(const RunSet& base, const RunSet& head, trace::Doubts& warnings);
// Lines with an id of letters in their text are each a kind of their own, whose rate says nothing.
void WarnOfUniqueKinds(const RunSet& base, const RunSet& head, trace::Doubts& warnings);
void WarnOfSameRuns(const RunSet& base, const RunSet& head, trace::Doubts& warnings);
// A latency is negative if its steps were read against the order of their times. Then a lower one may be a slowdown.
void WarnOfNegativeTimes(SetComparison& comparison);
// Names the fields whose values ForgetNoise dropped.
void ReportIds(const RunSet& base, SetComparison& comparison);

}  // namespace kelpie::diff
