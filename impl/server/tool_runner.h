// Carries out the tool calls of a node's actors by running a program, on threads of their own.
//
//   ToolRunner tools("./tools.sh", timeout_ms, on_reply, log);
//   tools.Submit(request);   // runs ./tools.sh call|query TOOL ACTOR CALL TOKEN, with the argument on standard input
//
// A request runs at most once. Exit code 0 means that the call is done, and standard output is its value. Exit code 1
// of a query means that the call was never executed. Any other end gives no reply, so the outcome is unknown.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <string>
#include <thread>
#include <vector>

#include "impl/machines/node/node_types.h"
#include "impl/server/event_log.h"
#include "impl/server/work_queue.h"

namespace kelpie::server {

class ToolRunner {
 public:
  using ReplyHandler = std::function<void(machines::ToolReply reply)>;

  // With an empty program every request fails. Requires: the log outlives the runner.
  ToolRunner(std::string program, std::int64_t timeout_ms, ReplyHandler on_reply, EventLog& log);
  // Kills the programs that still run.
  ~ToolRunner();

  // The request is lost if too many wait, or if it waits for longer than the timeout.
  void Submit(machines::ToolRequest request);

 private:
  struct Waiting {
    machines::ToolRequest request;
    std::int64_t deadline_ms = 0;
  };
  void Serve(const Waiting& waiting);

  std::string program_;
  std::int64_t timeout_ms_;
  ReplyHandler on_reply_;
  EventLog& log_;
  WorkQueue<Waiting> waiting_;
  std::atomic<bool> is_stopping_ = false;
  std::vector<std::thread> threads_;
};

}  // namespace kelpie::server
