// TLA+ values and parts of results as JSON trees. This header includes nlohmann, which is slow to compile, so only
// source files include it.
#pragma once

#include <nlohmann/json.hpp>

#include "checker/program/program.h"
#include "checker/report/json.h"
#include "checker/value/value.h"
#include "tla/source/source.h"

namespace kelpie::report {

using Json = nlohmann::ordered_json;

[[nodiscard]] Json ToItf(const eval::Value& value);
// An array with write(item, context...) for each item.
[[nodiscard]] Json ListOf(const auto& items, const auto& write, const auto&... context) {
  Json list = Json::array();
  for (const auto& item : items) list.push_back(write(item, context...));
  return list;
}
// An object, from pairs of a name and a value.
[[nodiscard]] Json ArgumentsToJson(const auto& arguments) {
  Json object = Json::object();
  for (const auto& [name, value] : arguments) object[name] = ToItf(value);
  return object;
}
// An object with a field for each variable.
[[nodiscard]] Json StateToJson(const eval::State& state, const program::Program& program);

[[nodiscard]] Json PlaceToJson(const tla::Place& place);
[[nodiscard]] Json PlaceOrNull(const tla::SourceMap& sources, const tla::Span& span);
// Null is a place without a line. Throws Json::exception.
[[nodiscard]] tla::Place ReadPlace(const Json& json);

// What CheckJson prints.
[[nodiscard]] Json CheckTree(const std::vector<CheckCase>& cases, const std::vector<MergedCoverage>* coverage = nullptr,
                             const Shard* shard = nullptr);
// The result of `check --json` with these fields. Requires: each of `checks` has the name of a verdict.
[[nodiscard]] Json JoinChecks(const Json& checks, Json unseen, Json exercised, Json shard);

// Indented, with a final line break.
[[nodiscard]] std::string JsonDocument(const Json& json);
// The same for an object with one more field, on one line. `last_value` is a whole JSON value, as JsonBuilder makes it.
[[nodiscard]] std::string JsonDocument(const Json& object, const std::string& last_key, const std::string& last_value);

}  // namespace kelpie::report
