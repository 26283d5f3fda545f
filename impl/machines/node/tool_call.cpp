#include "impl/machines/node/tool_call.h"

#include "impl/machines/node/node_rows.h"

namespace kelpie::machines {

bool ToolSlots::Acquire(const ToolRequest& request, std::int64_t reading_ms, const NodeOptions& options) {
  std::erase_if(running_, [reading_ms](const auto& entry) { return entry.second.end_ms <= reading_ms; });
  const Slot slot{request.call, request.token, request.attempt,
                  reading_ms + options.tool_timeout_ms + options.tool_grace_ms};
  if (running_.size() < options.tools_max && running_.emplace(request.actor, slot).second) return true;
  if (queued_.insert(request.actor).second) queue_.push_back(request.actor);
  return false;
}

bool ToolSlots::Release(const ToolReply& reply) {
  const auto found = running_.find(reply.actor);
  if (found == running_.end()) return false;
  const Slot& slot = found->second;
  if (slot.call != reply.call || slot.token != reply.token || slot.attempt != reply.attempt) return false;
  running_.erase(found);
  return true;
}

std::optional<std::string> ToolSlots::NextWaiting() {
  if (queue_.empty()) return std::nullopt;
  std::string actor = std::move(queue_.front());
  queue_.pop_front();
  queued_.erase(actor);
  return actor;
}

std::optional<actors::ToolResult> ToolCall::Pursue(std::int64_t reading_ms, const NodeOptions& options,
                                                   ToolSlots& slots, Outbox& out) {
  if (result_ || (reading_ms < due_ms_ && !is_absent_)) return result_;
  if (std::exchange(is_running_, false)) {
    const std::int64_t sent_ms = retry_ms_ - options.tool_timeout_ms;
    out.actor_facts.push_back({.kind = CallFactKind::kAbandonTool,
                               .actor = request_.actor,
                               .before = static_cast<std::uint64_t>(options.tool_timeout_ms),
                               .after = static_cast<std::uint64_t>(reading_ms - sent_ms)});
  }
  const bool is_once = kind_ == actors::ToolClass::kOnce;
  if (is_last_ || (is_once && may_have_run_)) return result_ = actors::ToolResult{};
  const ToolRequest next{request_.actor, request_.call, request_.token, request_.attempt + 1};
  if (!waiting_since_ms_) waiting_since_ms_ = reading_ms;
  if (!slots.Acquire(next, reading_ms, options)) return std::nullopt;
  request_.timeout_ms = options.tool_timeout_ms;
  if (options.bug == Bug::tool_time_includes_wait) request_.timeout_ms -= reading_ms - *waiting_since_ms_;
  waiting_since_ms_.reset();
  ++request_.attempt;
  request_.is_query = kind_ == actors::ToolClass::kQueryable && may_have_run_ && !is_absent_;
  may_have_run_ = is_running_ = true;
  is_absent_ = false;
  is_last_ = is_once || request_.attempt >= options.tool_attempts_max;
  retry_ms_ = reading_ms + options.tool_timeout_ms;
  due_ms_ = retry_ms_ + options.tool_grace_ms;
  out.actor_facts.push_back({.kind = request_.is_query ? CallFactKind::kQueryTool : CallFactKind::kCallTool,
                             .actor = request_.actor,
                             .call = {.key = request_.token, .data = IntentDigestOf(request_.tool, request_.argument)},
                             .tool_call = request_.call});
  out.tools.push_back(request_);
  return std::nullopt;
}

bool ToolCall::Take(const ToolReply& reply, Outbox& out) {
  const bool is_ours = reply.call == request_.call && reply.token == request_.token && reply.attempt >= 1 &&
                       reply.attempt <= request_.attempt;
  if (!is_ours || result_ || is_absent_) return false;
  if (reply.attempt == request_.attempt) is_running_ = false;
  if (reply.has_failed) {
    if (reply.attempt == request_.attempt) due_ms_ = is_last_ ? 0 : retry_ms_;
    return true;
  }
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
