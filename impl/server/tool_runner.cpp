#include "impl/server/tool_runner.h"

#include <string_view>
#include <utility>

#include "impl/actors/execute.h"
#include "impl/server/posix.h"
#include "impl/server/run_command.h"

namespace kelpie::server {
namespace {

constexpr std::int64_t kToolIdleMs = 60'000;

// The exit code alone is also that of many crashes, such as an uncaught exception in Python.
bool SaysAbsent(const CommandResult& result) {
  const std::string_view output = result.output;
  return result.exit == 1 && output.substr(0, output.find_last_not_of(" \r\n") + 1) == "absent";
}

}  // namespace

ToolRunner::ToolRunner(std::string program, std::size_t running_max, ReplyHandler on_reply, EventLog& log)
    : program_(std::move(program)), on_reply_(std::move(on_reply)), log_(log) {
  while (threads_.size() < running_max && !program_.empty()) {
    threads_.emplace_back([this] {
      while (!is_stopping_) {
        const std::optional<machines::ToolRequest> next = waiting_.TakeOne(kToolIdleMs).value_or(std::nullopt);
        if (next && !is_stopping_) Serve(*next);
      }
    });
  }
}

ToolRunner::~ToolRunner() {
  is_stopping_ = true;
  for (std::size_t i = 0; i < threads_.size(); ++i) waiting_.PushAlways(std::nullopt);
  for (std::thread& thread : threads_) thread.join();
}

// The node bounds the requests that have no reply yet.
void ToolRunner::Submit(machines::ToolRequest request) {
  if (program_.empty()) return Fail(request, "no --tools was given");
  waiting_.PushAlways(std::move(request));
}

void ToolRunner::Serve(const machines::ToolRequest& request) {
  std::optional<std::int64_t> deadline_ms;  // from the first question, which comes once the program has started
  const auto is_late = [&] {
    if (!deadline_ms) deadline_ms = NowMs() + request.timeout_ms;
    return NowMs() > *deadline_ms;
  };
  const auto result = RunCommand({program_, request.is_query ? "query" : "call", request.tool, request.actor,
                                  std::to_string(request.call), std::to_string(request.token)},
                                 request.argument, actors::kMessageBytesMax, is_late);
  if (!result) return Fail(request, result.error());
  const bool is_absent = request.is_query && SaysAbsent(*result);
  if (result->exit == 0 || is_absent) {
    return on_reply_({request.actor, request.call, request.token, request.attempt, is_absent, result->output});
  }
  const bool may_mean_absent = request.is_query && result->exit == 1;
  Fail(request, "exit code " + std::to_string(result->exit) + (may_mean_absent ? " without the output 'absent'" : ""));
}

void ToolRunner::Fail(const machines::ToolRequest& request, const std::string& reason) {
  log_.Write(
      "tool_failed",
      {{"tool", request.tool}, {"actor", request.actor}, {"call", std::to_string(request.call)}, {"reason", reason}});
  on_reply_({request.actor, request.call, request.token, request.attempt, false, "", true});
}

}  // namespace kelpie::server
