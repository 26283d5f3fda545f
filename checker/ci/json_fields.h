// Typed access to the fields of a result. Private to this library, because it includes nlohmann. The functions throw
// Json::exception or MalformedResult if a field is missing or has another type.
#pragma once

#include <cstdint>
#include <stdexcept>
#include <string>

#include "checker/report/json/json_value.h"

namespace kelpie::ci {

using report::Json;

struct MalformedResult : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// Null gives an empty string.
[[nodiscard]] inline std::string TextField(const Json& object, const char* name) {
  const Json& field = object.at(name);
  return field.is_null() ? "" : field.get<std::string>();
}

// Null gives 0.
[[nodiscard]] inline std::uint64_t CountField(const Json& object, const char* name) {
  const Json& field = object.at(name);
  if (field.is_null()) return 0;
  if (!field.is_number_unsigned()) throw MalformedResult(std::string("`") + name + "` is not a count");
  return field.get<std::uint64_t>();
}

[[nodiscard]] inline const Json::array_t& ListField(const Json& object, const char* name) {
  return object.at(name).get_ref<const Json::array_t&>();
}

// The text of an exception without the prefix "[json.exception.out_of_range.403] ".
[[nodiscard]] inline std::string ProblemText(const std::exception& error) {
  const std::string text = error.what();
  return text.starts_with("[json.") ? text.substr(text.find("] ") + 2) : text;
}

}  // namespace kelpie::ci
