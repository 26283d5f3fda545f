// A node's write-ahead log on a thread of its own, so that a slow disk does not cost the node its session.
//
//   LogService service(std::move(folder), options, {on_result, on_failure}, conditions, log);
//   service.Submit(command);
//
// Commands run in their order, and each has a result. The node tries a failed write again by reopening the log.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <utility>

#include "impl/node/log_worker.h"
#include "impl/server/conditions.h"
#include "impl/server/event_log.h"
#include "impl/server/work_queue.h"

namespace kelpie::server {

class LogService {
 public:
  // The service's thread calls them.
  struct Handlers {
    std::function<void(machines::WalInput result)> on_result;
    std::function<void(const std::string& problem)> on_failure;  // the log is damaged, newer or of another cluster
  };

  // Requires: the conditions and the event log outlive the service.
  LogService(std::unique_ptr<env::Folder> folder, const machines::NodeOptions& options, Handlers handlers,
             Conditions& conditions, EventLog& log, std::uint64_t limits_seed = 0);
  // Closes the write-ahead log, if it is open.
  ~LogService();

  // The node bounds the number of commands.
  void Submit(machines::DiskCommand command) { commands_.PushAlways(std::move(command)); }

 private:
  void LogAvailability(const machines::DiskCommand& command, const machines::WalInput& result);

  std::unique_ptr<env::Folder> folder_;
  node::LogWorker worker_;
  Handlers handlers_;
  Conditions& conditions_;
  EventLog& log_;
  WorkQueue<machines::DiskCommand> commands_;
  std::atomic<bool> is_stopping_ = false;
  std::thread thread_;
};

}  // namespace kelpie::server
