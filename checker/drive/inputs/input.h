// A request as it is sent to an adapter, and how the specification rates it in a state.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "checker/value/value.h"
#include "trace/value/value.h"

namespace kelpie::drive {

enum class InputKind : std::uint8_t {
  kEnabled,
  kOutOfBounds,  // enabled, but each of its steps breaks a constraint of the model
  kProbe,
  kBlocking,   // one guard forbids it, and the call waits for that guard
  kUndecided,  // it may be enabled, and is never sent
};

// Whether a strategy may send such an input by itself, and wait for its answer.
[[nodiscard]] inline bool IsSequential(InputKind kind) {
  return kind == InputKind::kEnabled || kind == InputKind::kProbe;
}

struct Input {
  static constexpr std::uint32_t kNoAction = UINT32_MAX;

  Input(std::uint32_t action_index, eval::Value tuple, trace::Value sent, std::string line)
      : action(action_index), arguments(std::move(tuple)), request(std::move(sent)), text(std::move(line)) {}

  std::uint32_t action;   // in the Hello; kNoAction: `init` or `observe`
  eval::Value arguments;  // a tuple, in the order of the Hello
  trace::Value request;
  std::string text;  // of the request
};
using InputRef = std::shared_ptr<const Input>;

}  // namespace kelpie::drive
