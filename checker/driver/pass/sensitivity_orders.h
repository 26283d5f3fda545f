// Completes --sensitivity for a trace whose events may have happened in several orders.
//
//   if (!is_one_order) SearchOrdersOfAlterations(events, options, side);
//
// A wrong value that the order of the check rejects may fit another order. So the trace with that value is checked as
// any trace is, and the value counts as rejected only if it violates.
// Cost: at most about 400 checks, and fewer of a long trace. Beyond that, each place keeps an even sample of its
// alterations, both of the accepted and of the rejected ones.
#pragma once

#include "checker/driver/input/event_stream.h"
#include "checker/driver/spec_side.h"

namespace kelpie::driver {

// Corrects the counts in the side's result, if it has some. Without a pass, or on a pipe, rejections become undecided.
void SearchOrdersOfAlterations(const EventStream& events, const CheckOptions& options, SpecSide& side);

}  // namespace kelpie::driver
