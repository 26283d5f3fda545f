// Translates EDN, the notation of Jepsen's histories, into JSON. Private to this library.
//
//   std::size_t end = 0;
//   if (TranslateEdn("{:f :read, :value #{1}}", 200, json, end, failure))   // {"f":"read","value":{"#set":[1]}}
//
// docs/logs.md shows what the forms become.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "trace/file/json_cursor.h"

namespace kelpie::trace::file {

// Whether the text begins with a map whose first key is a keyword, or with a tagged map.
[[nodiscard]] bool BeginsEdnMap(std::string_view text);

// Overwrites `json` with the first value of `text`, which ends at byte `end`.
[[nodiscard]] bool TranslateEdn(std::string_view text, int depth_max, std::string& json, std::size_t& end,
                                JsonFailure& failure);

}  // namespace kelpie::trace::file
