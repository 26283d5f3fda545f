// Asks for more evidence where chance mostly decides a measure.
//
// A run has few samples of a rare step, so its latency or the share of one of its values scatters widely from run to
// run. A service has hundreds of such measures. The permutation test holds its false-alarm rate with them, but they
// use up much of that rate, and a difference that chance makes in them is too large for --min-change to remove. So
// they get a tenth of the rate. This only removes findings, so the rate of the test still holds.
#pragma once

#include "checker/diff/results.h"

namespace kelpie::diff {

// The upper quartile of the runs' distances from their center. A few stalls do not move it. With a coarse clock most
// runs agree exactly, so the median distance would be 0. Requires: the side has a value.
[[nodiscard]] double DeviationOf(const Finding::Side& side);

// Replaces a finding by a note if the runs of both sides scatter widely, the sides overlap, and its p-value is above a
// tenth of the rate. An outcome that one side lacks stays, and so does a tail, which must triple.
void SeparateScatter(SetComparison& comparison);

}  // namespace kelpie::diff
