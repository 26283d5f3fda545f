// The wrong value that --sensitivity and the seeded edits of init put in the place of a logged one.
//
//   OtherValue(Value::Int(4), {}, 0) == Value::Int(5)
//
// A number becomes one more or one less, a Boolean its opposite, and a name another of `names`. A set loses an element.
// `turn` chooses among these. Other values have no replacement; the caller alters their parts.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/value/value.h"
#include "trace/value/value.h"

namespace kelpie::observe {

[[nodiscard]] std::optional<eval::Value> OtherValue(const eval::Value& value, const std::vector<eval::Value>& names,
                                                    std::uint64_t turn);
[[nodiscard]] std::optional<trace::Value> OtherValue(const trace::Value& value, const std::vector<trace::Value>& names,
                                                     std::uint64_t turn);

}  // namespace kelpie::observe
