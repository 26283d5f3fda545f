#include "impl/server/tool_runner.h"

#include <optional>
#include <utility>

#include "impl/actors/execute.h"
#include "impl/server/posix.h"
#include "impl/server/run_command.h"

namespace kelpie::server {
namespace {

constexpr int kToolThreads = 4;
constexpr std::int64_t kToolIdleMs = 100;
constexpr int kExitToolAbsent = 1;

}  // namespace

ToolRunner::ToolRunner(std::string program, std::int64_t timeout_ms, ReplyHandler on_reply, EventLog& log)
    : program_(std::move(program)), timeout_ms_(timeout_ms), on_reply_(std::move(on_reply)), log_(log) {
  for (int i = 0; i < kToolThreads && !program_.empty(); ++i) {
    threads_.emplace_back([this] {
      while (!is_stopping_) {
        const std::optional<Waiting> next = waiting_.TakeOne(kToolIdleMs);
        if (next && NowMs() < next->deadline_ms) Serve(*next);
      }
    });
  }
}

ToolRunner::~ToolRunner() {
  is_stopping_ = true;
  for (std::thread& thread : threads_) thread.join();
}

void ToolRunner::Submit(machines::ToolRequest request) {
  if (program_.empty()) return log_.Write("tool_failed", {{"tool", request.tool}, {"reason", "no --tools was given"}});
  const std::size_t size_bytes = request.argument.size();
  (void)waiting_.Push({std::move(request), NowMs() + timeout_ms_}, size_bytes);
}

void ToolRunner::Serve(const Waiting& waiting) {
  const machines::ToolRequest& request = waiting.request;
  const auto result = RunCommand({program_, request.is_query ? "query" : "call", request.tool, request.actor,
                                  std::to_string(request.call), std::to_string(request.token)},
                                 request.argument, actors::kMessageBytesMax,
                                 [&] { return is_stopping_ || NowMs() > waiting.deadline_ms; });
  const bool is_absent = result && request.is_query && result->exit == kExitToolAbsent;
  if (result && (result->exit == 0 || is_absent)) {
    return on_reply_({request.actor, request.call, request.token, request.attempt, is_absent, result->output});
  }
  log_.Write("tool_failed", {{"tool", request.tool},
                             {"reason", result ? "exit code " + std::to_string(result->exit) : result.error()}});
}

}  // namespace kelpie::server
