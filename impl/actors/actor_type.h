// The interface that an actor type implements: pure functions from state and message to state and reply.
//
//   class Echo : public ActorType {
//     Step Receive(std::string_view, std::string_view message) const override { return {.reply = Bytes(message)}; }
//   };
//
// A type reads no clock, file or random number, because a node may run a step again after a refused commit. The state
// of a new actor is empty. An external effect is a ToolIntent, which the node carries out after it has committed the
// step.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kelpie::actors {

using Bytes = std::string;

// Every actor replies "pong" to this message, and its type does not see it.
inline constexpr std::string_view kPing = "ping";

// What a node may do with a tool call whose outcome it does not know.
enum class ToolClass : std::uint8_t {
  kIdempotent,  // repeats the call with the same call id
  kQueryable,   // asks the tool for the call id, and repeats the call only if the tool has not seen it
  kOnce,        // never repeats the call; the actor gets ToolOutcome::kUnknown
};

struct Tool {
  std::string name;
  ToolClass kind = ToolClass::kOnce;
};

struct ToolIntent {
  std::string tool;  // one of ActorType::tools()
  Bytes argument;
  friend bool operator==(const ToolIntent&, const ToolIntent&) = default;
};

enum class ToolOutcome : std::uint8_t {
  kDone,
  kFailed,   // the call certainly had no effect
  kUnknown,  // the call may have had its effect, or may still have it
};

struct ToolResult {
  ToolOutcome outcome = ToolOutcome::kUnknown;
  Bytes value;  // what the tool returned, if the outcome is kDone
};

// The node commits all three fields in one transaction, and sends the reply afterwards.
struct Step {
  Bytes state = {};
  Bytes reply = {};
  // While an intent is open, the actor receives read-only messages only.
  std::optional<ToolIntent> intent = std::nullopt;
  friend bool operator==(const Step&, const Step&) = default;
};

class ActorType {
 public:
  virtual ~ActorType() = default;

  // A node answers a read-only message from committed state, and neither logs nor commits it.
  [[nodiscard]] bool IsReadOnly(std::string_view message) const { return message == kPing || IsQuery(message); }
  // Override it to declare the type's own read-only messages.
  [[nodiscard]] virtual bool IsQuery(std::string_view /*message*/) const { return false; }

  // `message` is any bytes that a client sent. Throw an exception to reject it: the state then stays as it is.
  [[nodiscard]] virtual Step Receive(std::string_view state, std::string_view message) const = 0;

  // Continues after the tool call that the last step asked for. The step's reply is not sent to anyone.
  [[nodiscard]] virtual Step Resume(std::string_view state, const ToolResult& /*result*/) const {
    return {.state = Bytes(state)};
  }

  [[nodiscard]] virtual std::vector<Tool> tools() const { return {}; }
};

}  // namespace kelpie::actors
