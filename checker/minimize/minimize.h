// A small trace that fails for the same reason as a large one.
//
//   err << Minimize(refused_case, options, {.folder = "small"}, sources);
//
// What is left is refused by its last event, by the same check, action, conjunct and places, and no single event can go
// (smaller_trace.h); of a history of operations it is refused by all orders. Arguments are those that the events have
// without the others (retelling.h). What is written is a trace of its own: seq without gaps, and of each event the
// causes that were left, also those it had through events that are gone. Limits: events_max that are held in memory,
// tries_max times that the smaller trace is checked.
#pragma once

#include <cstdint>
#include <string>

#include "checker/driver/trace_check.h"

namespace kelpie::minimize {

struct MinimizeOptions {
  std::string folder;                  // --minimize; empty: nothing is to be done
  std::uint64_t events_max = 200'000;  // --minimize-events; more: inconclusive
  std::uint64_t tries_max = 3'000;     // --minimize-tries; reached: the smallest so far
};

// What came of it, for people.
[[nodiscard]] std::string Minimize(const report::CheckCase& refused, const driver::CheckOptions& check,
                                   const MinimizeOptions& options, tla::SourceMap& sources);

}  // namespace kelpie::minimize
