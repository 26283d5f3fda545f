#include "trace/order/order_audit.h"

#include <algorithm>

namespace kelpie::trace::order {

OrderAudit::OrderAudit(std::optional<std::int64_t> clock_error_ns) {
  if (clock_error_ns && *clock_error_ns >= 0) clock_error_ns_ = static_cast<std::uint64_t>(*clock_error_ns);
}

OrderAudit::Node* OrderAudit::NodeNamed(const std::string& name) {
  if (recent_node_ != nullptr && recent_node_->name == name) return recent_node_;
  const auto [entry, is_new] = nodes_.try_emplace(name);
  if (is_new) entry->second.name = name;
  return recent_node_ = &entry->second;
}

void OrderAudit::Describe(const Event& event, Stamp& stamp) {
  stamp.causes.clear();
  for (const EventId& cause : event.causes)
    stamp.causes.emplace_back(NodeNamed(cause.node), Position(cause.incarnation, cause.seq));
  for (const auto& [node, position] : event.vclock) stamp.causes.emplace_back(NodeNamed(node), position);
  stamp.versions.clear();
  for (const auto& [object, version] : event.versions) {
    if (recent_object_ == nullptr || recent_object_->first != object)
      recent_object_ = &*versions_.try_emplace(object).first;
    stamp.versions.emplace_back(&recent_object_->second, version);
  }
  stamp.node = NodeNamed(event.id.node);
  stamp.position = {event.id.incarnation, event.id.seq};
  stamp.time_ns = event.hybrid_ns;
  stamp.uncertainty_ns = event.uncertainty_ns;
}

std::optional<OrderAudit::Fault> OrderAudit::Take(const Stamp& stamp) {
  std::optional<Fault> fault;
  if (stamp.position < stamp.node->last) fault = Fault::kNodeOrder;
  if (stamp.position <= stamp.node->named) fault = Fault::kCause;
  stamp.node->last = stamp.position;
  for (const auto& [node, position] : stamp.causes) {
    if (node != stamp.node) node->named = std::max(node->named, position);
  }
  for (const auto& [last, version] : stamp.versions) {
    if (version < *last) fault = Fault::kVersion;
    *last = version;
  }
  if (!clock_error_ns_ || !stamp.time_ns) return fault;
  time_max_ns_ = std::max(time_max_ns_, *stamp.time_ns);
  // The difference of two times fits only an unsigned number.
  const std::uint64_t lag_ns = static_cast<std::uint64_t>(time_max_ns_) - static_cast<std::uint64_t>(*stamp.time_ns);
  return lag_ns > *clock_error_ns_ + static_cast<std::uint64_t>(stamp.uncertainty_ns) ? Fault::kTime : fault;
}

const char* OrderAudit::RivalText(Fault fault) {
  switch (fault) {
    case Fault::kNodeOrder: return "a later event of its node";
    case Fault::kCause: return "an event that it causes";
    case Fault::kVersion: return "an event with a later version";
    case Fault::kTime: return "an event with a later time";
  }
  return "";
}

}  // namespace kelpie::trace::order
