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
#include <iosfwd>
#include <string>

#include "checker/cli/trace_check.h"

namespace CLI {
class App;
}

namespace kelpie::cli {

struct MinimizeOptions {
  std::string folder;                  // --minimize; empty: nothing is to be done
  std::uint64_t events_max = 200'000;  // --minimize-events; more: inconclusive
  std::uint64_t tries_max = 3'000;     // --minimize-tries; reached: the smallest so far
};

// Both outlive the parsing.
void AddMinimizeOptions(CLI::App& app, MinimizeOptions& options);

// False, and a word on `err`: the folder holds something that is no earlier result.
[[nodiscard]] bool MayMinimize(const MinimizeOptions& options, std::ostream& err);
// What came of it, for people.
[[nodiscard]] std::string Minimize(const report::CheckCase& refused, const CheckOptions& check,
                                   const MinimizeOptions& options, tla::SourceMap& sources);
// Of the first case that violates. Says on `err` what came of it; the verdict is not touched.
void MinimizeFirst(const std::vector<report::CheckCase>& cases, const CheckOptions& check,
                   const MinimizeOptions& options, tla::SourceMap& sources, std::ostream& err);

}  // namespace kelpie::cli
