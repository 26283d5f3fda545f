// The further passes over a trace, which search all orders of its events for one specification.
//
//   if (NeedsOrders(side, evidence.IsOneOrder())) SearchOrders(events, options, canonical, side);
#pragma once

#include <cstddef>
#include <optional>
#include <span>

#include "checker/driver/input/event_stream.h"
#include "checker/driver/spec_side.h"

namespace kelpie::driver {

// Whether another order might change the result that `side` has for the canonical one.
[[nodiscard]] bool NeedsOrders(const SpecSide& side, bool is_one_order);

// Replaces the result of `side`, and with --at its states. For a pipe that result is inconclusive. In a trace that is
// still being written, a violation is reported once no later event can undo it. Returns false if the trace or the
// mapping failed, which the result then reports. Requires: `side` has checked `first_pass`, and its
// checker's result was `canonical`. `last_pass`, if given, gets the stream that was read last.
[[nodiscard]] bool SearchOrders(const EventStream& first_pass, const CheckOptions& options,
                                refine::CheckResult canonical, SpecSide& side,
                                std::optional<EventStream>* last_pass = nullptr);

// The same for a run of `drive` in memory, of which `side` has had the first `fed_count` events. The result has no
// repairs, and is bad input if the mapping fails.
[[nodiscard]] refine::CheckResult SearchOrdersOfRun(std::span<const trace::Event> events, const trace::Header& header,
                                                    std::size_t fed_count, SpecSide& side);

}  // namespace kelpie::driver
