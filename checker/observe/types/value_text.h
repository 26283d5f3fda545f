// Reads a value that a log wrote as TLA+ text.
//
//   std::optional<trace::Value> busy = ParseValueText("{2, 1}");
//
// The forms are those that TLC prints: integers, strings, TRUE and FALSE, sets, a..b, tuples, records, and functions
// with :> and @@. A name inside a collection is a string, which stands for a model value as any string of a log does.
// Cost: O(size).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "trace/value/value.h"

namespace kelpie::observe {

inline constexpr int kValueTextDepthMax = 64;                   // deeper text is no value
inline constexpr std::int64_t kValueTextIntervalMax = 100'000;  // elements of all a..b in one text; more are no value

// The kinds (value_type.h) that the text may be a value of, by its ends. Zero: ParseValueText gives nothing.
[[nodiscard]] unsigned KindsOfValueText(std::string_view text);
// The one of ValueType::kBooleanText that the text is; zero: it spells no Boolean.
[[nodiscard]] unsigned SpellingOfBoolean(std::string_view text);
// Requires: `spelling` is one of these three.
[[nodiscard]] std::string_view BooleanText(bool truth, unsigned spelling);
// Nothing: the text is no such value. An integer by itself must have no leading zero.
[[nodiscard]] std::optional<trace::Value> ParseValueText(std::string_view text);

}  // namespace kelpie::observe
