// How an event is named beside its number: the number is its place in the canonical order, which no file shows.
//
//   "event " + EventNumber(1335, {"store", 1, 83})       // event 1335 (store/1/83)
//
// A trace without nodes is one file in its own order, where the number says it all.
#pragma once

#include <cstdint>
#include <string>

#include "checker/refine/verdict.h"
#include "trace/value/event_names.h"
#include "trace/value/log_lanes.h"

namespace kelpie::refine {

[[nodiscard]] inline std::string EventNumber(std::uint64_t index, const trace::EventId& id) {
  return std::to_string(index) + (id.node.empty() ? "" : " (" + trace::ToText(id) + ")");
}

// The node without its lane (log_lanes.h), if it is named after the file or after one of its folders.
[[nodiscard]] inline std::string NodeName(const trace::EventId& id, const std::string& file) {
  const std::string node(trace::WithoutLane(id.node));
  const std::string log = "/" + node.substr(0, node.rfind('@'));
  const std::string path = "/" + file + "/";
  const bool names_log =
      log.size() == 1 || path.find(log + ".") != std::string::npos || path.find(log + "/") != std::string::npos;
  return names_log ? node : id.node;
}

// With the line in place of the id, if that is one of a further lane.
[[nodiscard]] inline std::string EventNumber(const EventReference& event) {
  if (NodeName(event.id, event.file) == event.id.node) return EventNumber(event.index, event.id);
  return std::to_string(event.index) + " (" + event.file.substr(event.file.rfind('/') + 1) + ":" +
         std::to_string(event.line) + ")";
}

}  // namespace kelpie::refine
