// State expressions of a generated system: evaluated here, and printed as TLA+ by a Spelling.
//
//   const Expression sum = Apply(Op::kAdd, {Variable("x"), Literal(1)});
//   Evaluate(sum, {{"x", Value::Int(1)}});  // 2
//   Print(sum, {});                         // (x + 1)
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tests/semantics/oracle/value.h"

namespace kelpie::oracle {

enum class Op {
  kLiteral,
  kVariable,
  kLocal,  // a parameter or a bound variable
  kAdd,
  kSubtract,
  kModulo,
  kMix,  // (2 * a - b) % 3: what a model file puts in the place of +
  kLess,
  kEqual,
  kNot,
  kAnd,
  kIf,
  kIn,
  kInsert,
  kErase,
  kCardinality,
  kAt,
  kExcept,
  kAppend,
  kPrepend,  // what a model file puts in the place of Append
  kTail,
  kLength,
};

struct Expression {
  Op op = Op::kLiteral;
  std::vector<Expression> operands;
  std::string name;
  Value literal;
};

[[nodiscard]] inline Expression Literal(const Value& value) { return {.literal = value}; }
[[nodiscard]] inline Expression Literal(std::size_t number) {
  return Literal(Value::Int(static_cast<std::int64_t>(number)));
}
[[nodiscard]] inline Expression Variable(const std::string& name) { return {.op = Op::kVariable, .name = name}; }
[[nodiscard]] inline Expression Local(const std::string& name) { return {.op = Op::kLocal, .name = name}; }
[[nodiscard]] inline Expression Apply(Op op, std::vector<Expression> operands) { return {op, std::move(operands)}; }

using Environment = std::map<std::string, Value>;  // variables and locals

// Requires: the expression has a value in `environment`.
[[nodiscard]] Value Evaluate(const Expression& expression, const Environment& environment);

struct Spelling {
  std::string variable_prefix;
  std::map<std::string, std::string> texts;  // in the place of a local's name, or of a literal's TLA+ text
  std::map<Op, std::string> formats;         // in the place of the usual ones
};

// The text needs no parentheses around it.
[[nodiscard]] std::string Print(const Expression& expression, const Spelling& spelling);

// Replaces $0 to $9 in `format`.
[[nodiscard]] std::string Format(const std::string& format, const std::vector<std::string>& arguments);

}  // namespace kelpie::oracle
