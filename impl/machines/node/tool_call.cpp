#include "impl/machines/node/tool_call.h"

namespace kelpie::machines {

std::optional<actors::ToolResult> ToolCall::Pursue(std::int64_t reading_ms, const NodeOptions& options, Outbox& out) {
  if (result_ || (reading_ms < due_ms_ && !is_absent_)) return result_;
  const bool is_spent = kind_ == actors::ToolClass::kOnce && may_have_run_;
  if (is_spent || request_.attempt >= options.tool_attempts_max) return result_ = actors::ToolResult{};
  ++request_.attempt;
  request_.is_query = kind_ == actors::ToolClass::kQueryable && may_have_run_ && !is_absent_;
  may_have_run_ = true;
  is_absent_ = false;
  due_ms_ = reading_ms + options.tool_timeout_ms;
  out.actor_facts.push_back(
      {.kind = request_.is_query ? CallFactKind::kQueryTool : CallFactKind::kCallTool, .actor = request_.actor});
  out.tools.push_back(request_);
  return std::nullopt;
}

bool ToolCall::Take(const ToolReply& reply, Outbox& out) {
  const bool is_ours = reply.call == request_.call && reply.token == request_.token && reply.attempt >= 1 &&
                       reply.attempt <= request_.attempt;
  if (!is_ours || result_ || is_absent_) return false;
  if (reply.is_absent) {
    // A later request may have run the tool since.
    if (!request_.is_query || reply.attempt != request_.attempt) return false;
    is_absent_ = true;
  } else {
    result_ = actors::ToolResult{actors::ToolOutcome::kDone, reply.value};
  }
  out.actor_facts.push_back({.kind = reply.is_absent ? CallFactKind::kToolAbsent : CallFactKind::kToolDone,
                             .actor = request_.actor,
                             .attempt = reply.attempt});
  return true;
}

}  // namespace kelpie::machines
