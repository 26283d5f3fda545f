// Some events of a trace as a trace of their own.
//
//   std::vector<trace::Event> small = Renumber(events, is_kept, false);
//   std::string error = WriteRun("small", header, small);
//
// Of each event the causes are told that are left, also those it had through events that are gone; versions and vector
// clocks are replaced by them.
#pragma once

#include <string>
#include <vector>

#include "trace/value/event.h"

namespace kelpie::minimize {

// `events` in an order that respects their causes. `is_chain`: each event has the one before it as a cause, too.
[[nodiscard]] std::vector<trace::Event> Renumber(const std::vector<trace::Event>& events,
                                                 const std::vector<bool>& is_kept, bool is_chain);

// A file for each node and incarnation, JSON lines. Replaces what it wrote there before, and nothing else
// (result_folder.h). The error, or empty.
[[nodiscard]] std::string WriteRun(const std::string& folder, const trace::Header& header,
                                   const std::vector<trace::Event>& events);

}  // namespace kelpie::minimize
