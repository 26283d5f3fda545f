// Makes any line that init has not seen an error: OtherLines == "error", and IgnoredLines for those that it left out.
//
//   const Draft written = WithIgnoredLines(inputs, draft, trials);
//
// The kinds without a rule give the first conditions. The log is then read through the draft, and each further line of
// the sample that no rule takes is described by a value that no other line has. A line after the sample is never
// described, since nobody has tried whether it is a step. Nor is a kind that may be one (Rule::may_be_step).
#pragma once

#include "checker/init/trial/trials.h"

namespace kelpie::init {

// If the sample's lines cannot be described by at most 500 conditions, other lines stay ignored. A note of the result
// says that, and names the first line after the sample that is an error. Limit: it reads 50 times as far as the sample.
[[nodiscard]] Draft WithIgnoredLines(const Inputs& inputs, Draft draft, Trials& trials);

}  // namespace kelpie::init
