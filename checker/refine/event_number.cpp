#include "checker/refine/event_number.h"

#include "trace/value/event_names.h"
#include "trace/value/log_lanes.h"

namespace kelpie::refine {

std::string EventPlace(const EventReference& event) {
  const std::string file = event.file.substr(event.file.rfind('/') + 1);
  if (!file.empty() && event.line > 0) return file + ":" + std::to_string(event.line);
  if (!event.id.node.empty()) return trace::ToText(event.id);
  return file.empty() || event.offset == 0 ? "" : file + " offset " + std::to_string(event.offset);
}

std::string EventNumber(const EventReference& event) {
  const std::string place = EventPlace(event);
  return std::to_string(event.index) + (place.empty() ? "" : " (" + place + ")");
}

std::string NodeName(const trace::EventId& id, const std::string& file) {
  const std::string node(trace::WithoutLane(id.node));
  const std::string log = "/" + node.substr(0, node.rfind('@'));
  const std::string path = "/" + file + "/";
  const bool names_log =
      log.size() == 1 || path.find(log + ".") != std::string::npos || path.find(log + "/") != std::string::npos;
  return names_log ? node : id.node;
}

}  // namespace kelpie::refine
