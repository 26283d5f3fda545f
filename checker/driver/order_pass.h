// The second pass over a trace, which searches all orders of its events for one specification.
//
//   if (NeedsOrders(side, evidence.IsOneOrder())) SearchOrders(events, options, side);
#pragma once

#include "checker/driver/event_stream.h"
#include "checker/driver/spec_side.h"

namespace kelpie::driver {

// Whether another order might change the result that `side` has for the canonical one.
[[nodiscard]] bool NeedsOrders(const SpecSide& side, bool is_one_order);

// Replaces the result of `side`, and with --at its states. For a pipe that result is inconclusive. In a trace that is
// still being written, a violation is reported once no later event can undo it. Returns false if the trace or the
// mapping failed, which the result then reports. Requires: `side` has checked `first_pass`.
[[nodiscard]] bool SearchOrders(const EventStream& first_pass, const CheckOptions& options, SpecSide& side);

}  // namespace kelpie::driver
