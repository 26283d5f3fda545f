// Long values in few words. The text leaves out whole elements and counts them, and never ends inside one.
//
//   AbridgedText(parcels, 40)      // {1001, 1002, 1003, and 57 more}
//   ContrastText(letter, claimed)  // [number |-> 7, and 3 equal fields]
#pragma once

#include <cstddef>
#include <string>

#include "checker/value/value.h"
#include "trace/value/value.h"

namespace kelpie::refine {

inline constexpr std::size_t kRecordBytesMax = 400;
inline constexpr std::size_t kRecordFieldsMax = 16;  // a larger record is a table with strings as keys

// Lists elements while they fit into about `length` bytes. A record keeps all its fields up to kRecordBytesMax, and
// only a string of more than that is cut.
[[nodiscard]] std::string AbridgedText(const eval::Value& value, std::size_t length = 80);
// The same for a value of an event, with ? for an unknown part.
[[nodiscard]] std::string LoggedText(const trace::Value& value);
// A long value by the fields, entries or elements in which it differs from a similar one. Otherwise as AbridgedText.
[[nodiscard]] std::string ContrastText(const eval::Value& value, const eval::Value& other);
// Whether the whole text has at most this many bytes. Cost: O(length).
[[nodiscard]] bool FitsIn(const eval::Value& value, std::size_t length);
// Whether it has at most `left` elements at all depths, which it subtracts.
[[nodiscard]] bool HasPartsWithin(const eval::Value& value, std::size_t& left);

}  // namespace kelpie::refine
