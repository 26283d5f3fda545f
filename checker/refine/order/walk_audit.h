// Audits the order that a search over orders finally walks, from the events alone and not from the search's edges.
//
//   audit.Add(event, where.index);        // in canonical order
//   audit.WalkEvent(where);               // in the order of the walk
//   if (const auto fault = audit.Finish()) ...
//
// Memory: the events from the first one that was not walked.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <unordered_map>

#include "checker/refine/verdict.h"
#include "trace/order/order_audit.h"

namespace kelpie::refine {

class WalkAudit {
 public:
  explicit WalkAudit(std::optional<std::int64_t> clock_error_ns) : order_(clock_error_ns) {}

  // Requires: the indexes increase.
  void Add(const trace::Event& event, std::uint64_t index);
  void WalkEvent(const EventReference& where);
  // `where` is the operation's return, or its call if it has none. An optional effect may come after the return.
  void WalkEffect(const EventReference& where, bool is_optional);
  // The first fault of a walk that claims to have taken every event once.
  [[nodiscard]] std::optional<std::string> Finish();

 private:
  struct Pending {
    trace::order::OrderAudit::Stamp stamp;
    std::uint64_t call = 0;  // of a return: the index of its call
    bool is_walked = true;   // so is an index without an event
  };

  // Null: the event was walked.
  [[nodiscard]] Pending* FindUnwalked(std::uint64_t index);
  void Fail(std::uint64_t index, const std::string& what);

  trace::order::OrderAudit order_;
  std::deque<Pending> pending_;
  std::uint64_t first_index_ = 1;  // of pending_
  std::uint64_t walked_index_max_ = 0;
  std::unordered_map<std::string, std::uint64_t> open_calls_;
  std::optional<std::string> fault_;
};

}  // namespace kelpie::refine
