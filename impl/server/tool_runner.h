// Carries out the tool calls of a node's actors by running a program, on threads of their own.
//
//   ToolRunner tools("./tools.sh", options.tools_max, on_reply, log);
//   tools.Submit(request);   // runs ./tools.sh call|query TOOL ACTOR CALL TOKEN, with the argument on standard input
//
// A request runs at most once, has its whole time from the program's start, and gets one reply. Exit code 0 means that
// the call is done, and standard output is its value. A query that prints "absent" and exits with 1 says that the call
// was never executed. Any other end is a failure, which says nothing about the call.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "impl/machines/node/node_types.h"
#include "impl/server/event_log.h"
#include "impl/server/work_queue.h"

namespace kelpie::server {

// For NodeOptions::tool_grace_ms. The runner reports the end of every request, so the node need not guess it.
inline constexpr std::int64_t kToolGraceMs = 60'000;

class ToolRunner {
 public:
  using ReplyHandler = std::function<void(machines::ToolReply reply)>;

  // With an empty program every request fails. Requires: the log outlives the runner.
  ToolRunner(std::string program, std::size_t running_max, ReplyHandler on_reply, EventLog& log);
  // Starts no further program, and waits for those that run.
  ~ToolRunner();

  void Submit(machines::ToolRequest request);

 private:
  void Serve(const machines::ToolRequest& request);
  void Fail(const machines::ToolRequest& request, const std::string& reason);

  std::string program_;
  ReplyHandler on_reply_;
  EventLog& log_;
  WorkQueue<std::optional<machines::ToolRequest>> waiting_;  // an empty item wakes a thread
  std::atomic<bool> is_stopping_ = false;
  std::vector<std::thread> threads_;
};

}  // namespace kelpie::server
