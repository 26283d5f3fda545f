// A small trace that fails for the same reason as a large one.
//
//   const auto small = Minimize(refused_case, options, {.folder = "small"});
//
// What is left is refused by its last event, by the same check, action, conjunct and places, and no single event can go
// (smaller_trace.h); of a history of operations it is refused by all orders. Arguments are those that the events have
// without the others (retelling.h). What is written is a trace of its own: seq without gaps, and of each event the
// causes that were left, also those it had through events that are gone. Limits: events_max that are held in memory,
// tries_max times that the smaller trace is checked.
#pragma once

#include <string>
#include <tl/expected.hpp>

#include "checker/driver/trace_check.h"
#include "checker/minimize/minimize_options.h"

namespace kelpie::minimize {

// The error says why no small trace was written.
[[nodiscard]] tl::expected<MinimizeResult, std::string> Minimize(const report::CheckCase& refused,
                                                                 const CheckOptions& check,
                                                                 const MinimizeOptions& options);

}  // namespace kelpie::minimize
