// Arithmetic on integer values of any size. Sums, differences and products of 64 bits do not reach GMP.
//
//   std::optional<Value> sum = ComputeInteger(IntegerOp::kAdd, Value::Int(INT64_MAX), Value::Int(1));
//   sum->kind() == ValueKind::kBigInt;  ToString(*sum) == "9223372036854775808"
//
// An integer beyond 64 bits is its decimal text, interned as a string is (symbol.h). Equal integers are therefore one
// object, and whatever stores, hashes or compares scalars needs no case for them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checker/value/value.h"

namespace kelpie::eval {

constexpr std::size_t kIntegerDigitsMax = 10'000;

enum class IntegerOp : std::uint8_t { kAdd, kSubtract, kMultiply, kDivide, kModulo, kPower };

// Division and remainder floor. Nothing: the result has more than kIntegerDigitsMax digits.
// Requires: integers; a divisor is not zero, a modulus is positive, and an exponent is not negative.
[[nodiscard]] std::optional<Value> ComputeInteger(IntegerOp op, const Value& a, const Value& b);

// Negative, zero or positive. Requires: integers.
[[nodiscard]] int CompareIntegers(const Value& a, const Value& b);
[[nodiscard]] int SignOf(const Value& integer);

// Nothing: the text is not decimal digits with an optional `-`, or has more than kIntegerDigitsMax of them.
[[nodiscard]] std::optional<Value> ParseInteger(std::string_view text);

// The error message for a result that ComputeInteger does not give.
[[nodiscard]] std::string IntegerLimitMessage();

}  // namespace kelpie::eval
