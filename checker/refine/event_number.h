// How every report and message names an event: its place in the canonical order, and then its file and line.
//
//   "event " + EventNumber(event)       // event 74 (payments.log:28)
//
// A run is one folder, so the name of the file is enough. A binary trace has no lines: there the event's id follows, as
// `trace cat --from` takes it, or its offset if it has no node. If the file is not known either, the number stands alone.
#pragma once

#include <string>

#include "checker/refine/verdict.h"

namespace kelpie::refine {

[[nodiscard]] std::string EventNumber(const EventReference& event);
// The part of it in parentheses; may be empty.
[[nodiscard]] std::string EventPlace(const EventReference& event);

// The node without its lane (log_lanes.h), if it is named after the file or after one of its folders.
[[nodiscard]] std::string NodeName(const trace::EventId& id, const std::string& file);

}  // namespace kelpie::refine
