// One activation's attempts at one committed tool intent (KelpieAgentActor: CallTool, QueryTool, MayConclude).
//
//   ToolCall call(request, actors::ToolClass::kOnce, is_first);
//   if (const auto result = call.Pursue(reading_ms, options, slots, out)) Resume(*result);
//
// A result does not change once Pursue has returned it, because a commit of it may be in flight.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "impl/machines/node/node_types.h"

namespace kelpie::machines {

// The requests of a node that are running: at most tools_max, and one for each actor. A request leaves only when it can
// start at once, so it has its whole time, and none waits in a queue where it could outlive its activation.
class ToolSlots {
 public:
  // False: the actor must try again. It is then among those that NextWaiting returns.
  [[nodiscard]] bool Acquire(const ToolRequest& request, std::int64_t reading_ms, const NodeOptions& options);
  // False: the reply is not of a running request.
  bool Release(const ToolReply& reply);
  // Removes and returns the actor that has waited longest.
  [[nodiscard]] std::optional<std::string> NextWaiting();

 private:
  struct Slot {
    std::uint64_t call = 0;
    std::uint64_t token = 0;
    std::uint64_t attempt = 0;
    std::int64_t end_ms = 0;  // then it is free without a reply
  };
  std::map<std::string, Slot> running_;  // by actor
  std::deque<std::string> queue_;
  std::set<std::string> queued_;  // the same
};

class ToolCall {
 public:
  // `is_first`: no earlier activation can have called the tool for this intent.
  ToolCall(ToolRequest request, actors::ToolClass kind, bool is_first)
      : request_(std::move(request)), kind_(kind), may_have_run_(!is_first) {}

  // Sends the next request if one is due. Returns the result, if there is one.
  [[nodiscard]] std::optional<actors::ToolResult> Pursue(std::int64_t reading_ms, const NodeOptions& options,
                                                         ToolSlots& slots, Outbox& out);
  // False: the reply is outdated or a duplicate.
  bool Take(const ToolReply& reply, Outbox& out);

  [[nodiscard]] std::uint64_t number() const { return request_.call; }
  // A request is running, or the result is known. Another activation would not learn the result.
  [[nodiscard]] bool is_under_way() const { return is_running_ || result_; }

 private:
  ToolRequest request_;  // the last one sent
  actors::ToolClass kind_;
  bool may_have_run_;
  bool is_absent_ = false;  // the reply to the last request, a query
  bool is_running_ = false;
  bool is_last_ = false;                          // no request follows the last one
  std::optional<std::int64_t> waiting_since_ms_;  // for a slot
  std::int64_t due_ms_ = 0;
  std::int64_t retry_ms_ = 0;  // the next request after one that has failed
  std::optional<actors::ToolResult> result_;
};

}  // namespace kelpie::machines
