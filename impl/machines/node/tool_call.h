// One activation's attempts at one committed tool intent (KelpieAgentActor: CallTool, QueryTool, MayConclude).
//
//   ToolCall call(request, actors::ToolClass::kOnce, is_first);
//   if (const auto result = call.Pursue(reading_ms, options, out)) Resume(*result);
//
// A result does not change once Pursue has returned it, because a commit of it may be in flight.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "impl/machines/node/node_types.h"

namespace kelpie::machines {

class ToolCall {
 public:
  // `is_first`: no earlier activation can have called the tool for this intent.
  ToolCall(ToolRequest request, actors::ToolClass kind, bool is_first)
      : request_(std::move(request)), kind_(kind), may_have_run_(!is_first) {}

  // Sends the next request if one is due. Returns the result, if there is one.
  [[nodiscard]] std::optional<actors::ToolResult> Pursue(std::int64_t reading_ms, const NodeOptions& options,
                                                         Outbox& out);
  // False: the reply is outdated or a duplicate.
  bool Take(const ToolReply& reply, Outbox& out);

  [[nodiscard]] std::uint64_t number() const { return request_.call; }

 private:
  ToolRequest request_;  // the last one sent
  actors::ToolClass kind_;
  bool may_have_run_;
  bool is_absent_ = false;  // the reply to the last request, a query
  std::int64_t due_ms_ = 0;
  std::optional<actors::ToolResult> result_;
};

}  // namespace kelpie::machines
