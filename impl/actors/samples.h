// The actor types that `kelpie node` runs. Their messages, replies and states are text; docs/reference-system/actors.md
// lists them.
#pragma once

#include <string_view>
#include <vector>

#include "impl/actors/actor_type.h"

namespace kelpie::actors {

// "add", or an empty message, adds one; "get" is read-only. The reply and the state are the count in decimal.
class Counter : public ActorType {
 public:
  [[nodiscard]] bool IsQuery(std::string_view message) const override { return message == "get"; }
  [[nodiscard]] Step Receive(std::string_view state, std::string_view message) const override;
};

// "deposit N" and "withdraw N" add an entry; "balance" is read-only. The reply is "ok entry=E balance=B", or
// "declined entry=E balance=B" if the balance would become negative or overflow.
class Account : public ActorType {
 public:
  [[nodiscard]] bool IsQuery(std::string_view message) const override { return message == "balance"; }
  [[nodiscard]] Step Receive(std::string_view state, std::string_view message) const override;
};

// "run TOOL=ARGUMENT..." starts a task and replies "task=N". The agent calls the tools in order, and stops at the first
// call that is not done. "status" is read-only, and replies with the last task and its results, such as
// "task=1 running search=done".
class Agent : public ActorType {
 public:
  [[nodiscard]] bool IsQuery(std::string_view message) const override { return message == "status"; }
  [[nodiscard]] Step Receive(std::string_view state, std::string_view message) const override;
  [[nodiscard]] Step Resume(std::string_view state, const ToolResult& result) const override;
  [[nodiscard]] std::vector<Tool> tools() const override {
    return {{"search", ToolClass::kIdempotent}, {"order", ToolClass::kQueryable}, {"email", ToolClass::kOnce}};
  }
};

// Returns the read-only message of the sample type with this name.
[[nodiscard]] constexpr const char* ReadMessageOf(std::string_view type) {
  return type == "counter" ? "get" : type == "account" ? "balance" : "status";
}

}  // namespace kelpie::actors
