#include "impl/service/node_driver.h"

#include <utility>

namespace kelpie::service {

node::NodeHooks NodeDriver::WithHeldOutputs(node::NodeHooks hooks) {
  disk_ = std::exchange(hooks.disk, [this](machines::DiskCommand command) {
    held_.emplace_back([this, held = std::move(command)] { disk_(held); });
  });
  tool_ = std::exchange(hooks.tool, [this](machines::ToolRequest request) {
    held_.emplace_back([this, held = std::move(request)] { tool_(held); });
  });
  return hooks;
}

void NodeDriver::Call(machines::ClientCall call, machines::CallDone done) {
  node_.Call(std::move(call), [this, done = std::move(done)](const machines::CallResult& result) {
    held_.emplace_back([done, result] { done(result); });
  });
}

void NodeDriver::Send(const std::string& to, env::MessagePtr message) {
  held_.emplace_back([this, to, message = std::move(message)] { env_.Send(to, message); });
}

void NodeDriver::Release() {
  for (const std::function<void()>& output : std::exchange(held_, {})) output();
}

}  // namespace kelpie::service
