// A node whose messages, disk commands, tool calls and replies wait until they are released.
//
//   NodeDriver driver(options, env, hooks);
//   driver.Call(call, done);
//   if (records.Flush().empty()) driver.Release();
//
// So nothing leaves a process before the records of its step are written. Threads: one at a time.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "impl/env/env.h"
#include "impl/node/node.h"

namespace kelpie::service {

class NodeDriver final : private env::Env {
 public:
  // Requires: env and the options' types outlive the driver.
  NodeDriver(const machines::NodeOptions& options, env::Env& env, node::NodeHooks hooks)
      : env_(env), node_(options, *this, WithHeldOutputs(std::move(hooks))) {}

  // For all inputs but the calls of clients.
  [[nodiscard]] node::Node& node() { return node_; }
  // Requires: CheckClientCall accepts the call.
  void Call(machines::ClientCall call, machines::CallDone done);
  // Passes on all outputs, in their order.
  void Release();

 private:
  env::Moment Now() override { return env_.Now(); }
  void Send(const std::string& to, env::MessagePtr message) override;
  void WakeAt(std::int64_t reading_ms) override { env_.WakeAt(reading_ms); }
  [[nodiscard]] node::NodeHooks WithHeldOutputs(node::NodeHooks hooks);

  env::Env& env_;
  std::function<void(machines::DiskCommand command)> disk_;
  std::function<void(machines::ToolRequest request)> tool_;
  std::vector<std::function<void()>> held_;
  node::Node node_;
};

}  // namespace kelpie::service
