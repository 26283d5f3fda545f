// TLA+ values as JSON trees. This header includes nlohmann, which is slow to compile, so only source files include it.
#pragma once

#include <nlohmann/json.hpp>

#include "checker/program/program.h"
#include "checker/value/value.h"

namespace kelpie::report {

using Json = nlohmann::ordered_json;

[[nodiscard]] Json ToItf(const eval::Value& value);
// An object with a field for each variable.
[[nodiscard]] Json StateToJson(const eval::State& state, const program::Program& program);

}  // namespace kelpie::report
