// The last phase of a process that got SIGTERM: its node releases its actors and leaves the cluster.
//
//   HandOver hand_over(config, loop, log);
//   loop.Run([&] { return hand_over.HasEnded(); });
//
// The log gets `handing_over`, and then `handed_over` or `not_handed_over`. Safety does not depend on any of this: what
// the node keeps is taken over when its session has expired. Only the loop's thread may call.
#pragma once

#include <cstdint>
#include <string>

#include "impl/server/event_log.h"
#include "impl/server/node_loop.h"
#include "impl/server/node_startup.h"

namespace kelpie::server {

class HandOver {
 public:
  // Requires: the loop and the log outlive this, and the loop does not run after it.
  HandOver(const NodeConfig& config, NodeLoop& loop, EventLog& log);

  [[nodiscard]] bool HasEnded();
  // Does nothing once the hand-over has ended.
  void GiveUp(const std::string& reason);

 private:
  NodeLoop& loop_;
  EventLog& log_;
  std::int64_t deadline_ms_;
  bool has_begun_ = false;
  bool has_ended_ = false;
};

}  // namespace kelpie::server
