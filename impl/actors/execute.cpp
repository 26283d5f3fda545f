#include "impl/actors/execute.h"

#include <exception>
#include <stdexcept>
#include <string>

namespace kelpie::actors {
namespace {

void RequireSize(const char* what, std::string_view bytes, std::size_t size_max) {
  if (bytes.size() <= size_max) return;
  throw std::length_error(std::string(what) + " has " + std::to_string(bytes.size()) + " bytes, and the limit is " +
                          std::to_string(size_max));
}

Step RejectedStep(std::string_view state, std::string_view reason) {
  Bytes reply = Bytes(kErrorPrefix).append(reason.substr(0, kMessageBytesMax - kErrorPrefix.size()));
  return {.state = Bytes(state), .reply = std::move(reply)};
}

template <typename Function>
Step CheckedStep(const ActorType& type, std::string_view state, const Function& run) {
  try {
    Step step = run();
    RequireSize("the state", step.state, kStateBytesMax);
    RequireSize("the reply", step.reply, kMessageBytesMax);
    if (step.intent) {
      RequireSize("the tool's argument", step.intent->argument, kMessageBytesMax);
      if (!ClassOf(type, step.intent->tool)) throw std::logic_error("the type has no tool " + step.intent->tool);
    }
    return step;
  } catch (const std::exception& error) {
    return RejectedStep(state, error.what());
  } catch (...) {
    return RejectedStep(state, "the type threw an exception");
  }
}

}  // namespace

Step Execute(const ActorType& type, std::string_view state, std::string_view message) {
  if (message == kPing) return {.state = Bytes(state), .reply = "pong"};
  return CheckedStep(type, state, [&] {
    RequireSize("the message", message, kMessageBytesMax);
    Step step = type.Receive(state, message);
    if (type.IsReadOnly(message) && (step.state != state || step.intent)) {
      throw std::logic_error("a read-only message must not change the state or call a tool");
    }
    return step;
  });
}

Step Resume(const ActorType& type, std::string_view state, const ToolResult& result) {
  return CheckedStep(type, state, [&] {
    return type.Resume(state, {.outcome = result.outcome, .value = result.value.substr(0, kMessageBytesMax)});
  });
}

std::optional<ToolClass> ClassOf(const ActorType& type, std::string_view tool) {
  for (const Tool& declared : type.tools()) {
    if (declared.name == tool) return declared.kind;
  }
  return std::nullopt;
}

}  // namespace kelpie::actors
