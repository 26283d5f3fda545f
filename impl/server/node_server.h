// One real node: joins the transport, the node's loop and the store.
//
//   const std::string problem = RunNodeServer(config, [] { return has_signal; }, log);
//
// A message that is malformed, or of another cluster is rejected before it reaches a state
// machine or the store: the sender is told, the connection is closed, and the node goes on.
#pragma once

#include <functional>
#include <string>

#include "impl/server/event_log.h"
#include "impl/server/node_startup.h"

namespace kelpie::server {

// Returns why the node could not start or go on, or an empty string once `should_stop` is true.
// Once `should_hand_over` is true, the node stops too, but only after the steps of hand_over.h.
[[nodiscard]] std::string RunNodeServer(
    const NodeConfig& config, const std::function<bool()>& should_stop, EventLog& log,
    const std::function<bool()>& should_hand_over = [] { return false; });

}  // namespace kelpie::server
