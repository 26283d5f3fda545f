// TLA+ values and parts of results as JSON trees. This header includes nlohmann, which is slow to compile, so only
// source files include it.
#pragma once

#include <nlohmann/json.hpp>

#include "checker/program/program.h"
#include "checker/value/value.h"
#include "tla/source/source.h"

namespace kelpie::report {

using Json = nlohmann::ordered_json;

[[nodiscard]] Json ToItf(const eval::Value& value);
// An object with a field for each variable.
[[nodiscard]] Json StateToJson(const eval::State& state, const program::Program& program);

[[nodiscard]] Json PlaceToJson(const tla::Place& place);
[[nodiscard]] Json PlaceOrNull(const tla::SourceMap& sources, const tla::Span& span);
// Null is a place without a line. Throws Json::exception.
[[nodiscard]] tla::Place ReadPlace(const Json& json);
// The text of `check --json` with these fields. Requires: each of `checks` has the name of a verdict.
[[nodiscard]] std::string CheckDocument(const Json& checks, Json unseen, Json exercised, Json shard);

}  // namespace kelpie::report
