// Values from and to JSON text: an array is a sequence, an object a record, a whole number an integer.
//
//   JsonFault fault;
//   std::optional<Value> log = ReadJsonLines(text, {}, fault);
//   if (!log) Report(fault.line, fault.column, fault.message, fault.hint);
//
// Nothing is rounded, cut or dropped. `1.0` and `1e3` are integers. null, and numbers that are no integers,
// are model values with that text: equal to themselves and to no other value, and refused where a number is needed. So
// a log may have fields that its specification never asks for. Names that stand twice in one object are faults. Text is
// UTF-8. Cost: O(text), and O(n log n) for the n names of one object. Source: RFC 8259.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "checker/value/value.h"

namespace kelpie::eval {

struct JsonLimits {
  std::size_t depth_max = 2'000;     // --max-depth: arrays and objects inside each other
  std::size_t size_max = 2'000'000;  // --max-set: elements of one array or object, lines
};

// Why there is no value, and where: 1-based, columns count code points.
struct JsonFault {
  std::size_t line = 0;
  std::size_t column = 0;
  std::string message;
  std::string hint;
};

// The one value that the text is.
[[nodiscard]] std::optional<Value> ReadJson(std::string_view text, const JsonLimits& limits, JsonFault& fault);
// The values of its lines as a sequence; blank lines are skipped. A line ends at \n, \r or both.
[[nodiscard]] std::optional<Value> ReadJsonLines(std::string_view text, const JsonLimits& limits, JsonFault& fault,
                                                 std::vector<Value>* line_numbers = nullptr);

// As TLC writes a value: sets and sequences are arrays, model values are strings, and an argument of a function that is
// no string is its TLA+ text. Different values may therefore have the same JSON.
[[nodiscard]] std::string JsonText(const Value& value);
// The same, but a sequence is an object whose keys begin with 0.
[[nodiscard]] std::string JsonObjectText(const Value& function);

}  // namespace kelpie::eval
