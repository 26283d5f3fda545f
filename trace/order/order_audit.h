// Checks that a sequence of events respects the causal order of docs/semantics.md.
//
//   OrderAudit audit(header.clock_error_ns);
//   audit.Describe(event, stamp);                      // at any time, in any order
//   if (const auto fault = audit.Take(stamp)) ...      // in the order that is audited
//
// It shares no code with the merge or the search over orders, and has no window: each event leaves a lower bound for
// the events after it, and an event below a bound is late. Memory: one entry for each node and object.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "trace/value/event.h"

namespace kelpie::trace::order {

class OrderAudit {
 public:
  using Position = std::pair<std::uint64_t, std::uint64_t>;  // incarnation, seq
  struct Node {
    std::string name;
    Position last = {0, 0};   // of its events so far
    Position named = {0, 0};  // the last one that an event of another node follows
  };
  // All that orders one event. It refers to the audit that made it.
  struct Stamp {
    Node* node = nullptr;
    Position position = {0, 0};
    std::optional<std::int64_t> time_ns;
    std::vector<std::pair<Node*, Position>> causes;
    std::vector<std::pair<std::uint64_t*, std::uint64_t>> versions;  // the object's last version, and the event's
    std::int64_t uncertainty_ns = 0;
  };
  // Why an event should have come before an earlier one.
  enum class Fault : std::uint8_t { kNodeOrder, kCause, kVersion, kTime };

  explicit OrderAudit(std::optional<std::int64_t> clock_error_ns);
  OrderAudit(const OrderAudit&) = delete;
  OrderAudit& operator=(const OrderAudit&) = delete;

  // Overwrites `stamp`, whose memory is used again.
  void Describe(const Event& event, Stamp& stamp);
  [[nodiscard]] std::optional<Fault> Take(const Stamp& stamp);

  // "an event with a later time"
  [[nodiscard]] static const char* RivalText(Fault fault);

 private:
  Node* NodeNamed(const std::string& name);

  std::optional<std::uint64_t> clock_error_ns_;
  std::unordered_map<std::string, Node> nodes_;  // the addresses of both maps' entries are stable
  std::unordered_map<std::string, std::uint64_t> versions_;
  Node* recent_node_ = nullptr;
  std::pair<const std::string, std::uint64_t>* recent_object_ = nullptr;
  std::int64_t time_max_ns_ = INT64_MIN;
};

}  // namespace kelpie::trace::order
