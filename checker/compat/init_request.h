// The released forms of the request `init`, which had no state.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "checker/drive/run/protocol.h"

namespace kelpie::drive {

[[nodiscard]] inline trace::Value InitRequest(std::vector<trace::Value::Field> constants) {
  return InitRequest(std::move(constants), {});
}

[[nodiscard]] inline std::string InitLine(const std::vector<trace::Value::Field>& constants) {
  return InitLine(constants, {});
}

}  // namespace kelpie::drive
