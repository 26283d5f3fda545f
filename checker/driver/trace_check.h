// Checks one trace against the specs it is about, in one pass over its events.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "checker/driver/checkpoints.h"
#include "checker/driver/following.h"
#include "checker/driver/line_order.h"
#include "checker/refine/checker.h"
#include "checker/report/results.h"
#include "trace/order/merged_trace.h"

namespace kelpie::driver {

struct CheckOptions {
  std::vector<std::string> specs;    // files; empty: those that the events name
  bool is_all_specs = false;         // all that can be found and see the trace
  std::string config;                // empty: the default beside each spec
  std::vector<std::string> library;  // folders of modules that are not beside a spec
  std::vector<std::string> maps;     // mapping modules, one a spec at most
  refine::Budget budget;
  eval::EvalOptions eval;
  refine::GuardOptions guards = {.engine = refine::GuardEngine::kAuto, .limits = {}};
  trace::order::MergeOptions reading;
  bool is_hidden_limited = false;        // by --max-hidden; else a declared bound can be reached
  bool assume_order = false;             // take the canonical order of concurrent events as given
  LineOrder order = LineOrder::kDefault;
  std::uint64_t at = 0;                  // the event to stop behind; 0: none
  std::shared_ptr<Following> following;  // --follow: the trace is still written
  CheckpointOptions checkpoint;
};

// What reports say of an error in a trace, and of an event's place.
[[nodiscard]] observe::BadInput FromTraceError(const trace::Error& error);
[[nodiscard]] refine::EventReference PlaceOfError(const trace::Error& error);
// Into a place that is there already, whose memory is used again.
void Locate(const trace::file::LocatedEvent& located, std::uint64_t index, refine::EventReference& where);

// One case per spec; one without a program when the trace or the specs cannot be read.
[[nodiscard]] std::vector<report::CheckCase> CheckTrace(const std::string& path, const CheckOptions& options);

}  // namespace kelpie::driver
