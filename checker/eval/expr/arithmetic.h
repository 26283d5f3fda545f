// Arithmetic and order on integers: in 64 bits where the operands and the result fit, and on GMP otherwise.
#pragma once

#include <cstdint>

#include "checker/eval/context.h"

namespace kelpie::eval {

Value EvalArithmetic(Interpreter& in, NodeId id, const Node& node, Value* f);
// As Interpreter::IntOrWide, for a node whose value is not there to be found.
std::int64_t EvalIntOrWide(Interpreter& in, NodeId id, Value* f);
// Negative, zero or positive as Node::a is less than, equal to or greater than Node::b.
int CompareOperands(Interpreter& in, const Node& node, Value* f);

[[nodiscard]] bool SmallPower(std::int64_t base, std::int64_t exponent, std::int64_t* result);

// False: the result is left to Interpreter::ArithmeticOn, and may be an error. Requires: `a` is not INT64_MIN.
[[nodiscard, gnu::always_inline]] inline bool SmallArithmetic(Opcode op, std::int64_t a, std::int64_t b,
                                                              std::int64_t* result) {
  switch (op) {
    case Opcode::kPlus: return !__builtin_add_overflow(a, b, result);
    case Opcode::kMinus: return !__builtin_sub_overflow(a, b, result);
    case Opcode::kNegate: *result = -a; return true;
    case Opcode::kTimes: return !__builtin_mul_overflow(a, b, result);
    case Opcode::kPower: return SmallPower(a, b, result);
    case Opcode::kDiv:  // rounds down, as in TLA+ and TLC: 7 \div (-2) = -4
      if (b == 0) return false;
      *result = a / b - (a % b != 0 && (a < 0) != (b < 0) ? 1 : 0);
      return true;
    default:  // kMod
      if (b < 1) return false;
      *result = a % b < 0 ? a % b + b : a % b;
      return true;
  }
}

}  // namespace kelpie::eval
