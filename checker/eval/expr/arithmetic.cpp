#include "checker/eval/expr/arithmetic.h"

#include <string>
#include <utility>

#include "checker/eval/interpreter.h"
#include "checker/value/integer.h"

namespace kelpie::eval {

namespace {

// A number of a JSON file that is no integer.
const char* HintFor(const Value& value) {
  if (value.kind() != ValueKind::kModelValue) return "";
  const std::string& text = value.symbol().text();
  const bool is_number = text.find_first_of("0123456789") <= (text.starts_with('-') ? 1U : 0U);
  return is_number ? "have the writer scale it to an integer (milliseconds, not seconds)" : "";
}

// Both operands, from what IntOrWide returned. `b` is not evaluated yet where `a` is kWide.
std::pair<Value, Value> WideOperands(Interpreter& in, const Node& node, Value* f, std::int64_t a, std::int64_t b) {
  if (a != Interpreter::kWide) return {Value::Int(a), b == Interpreter::kWide ? in.TakeWide() : Value::Int(b)};
  Value left = in.TakeWide();
  return {std::move(left), node.op == Opcode::kNegate ? Value::Int(0) : in.Integer(node.b, f)};
}

[[gnu::noinline, gnu::cold]] std::int64_t WideArithmetic(Interpreter& in, NodeId id, Value* f, std::int64_t a,
                                                         std::int64_t b) {
  const auto [left, right] = WideOperands(in, in.node(id), f, a, b);
  return in.Narrow(in.ArithmeticOn(in.node(id).op, left, right, id));
}

[[gnu::noinline, gnu::cold]] int WideOrder(Interpreter& in, const Node& node, Value* f, std::int64_t a) {
  const auto [left, right] = WideOperands(in, node, f, a, Interpreter::kWide);
  return CompareIntegers(left, right);
}

std::int64_t Compute(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const std::int64_t a = in.IntOrWide(node.a, f);
  if (a == Interpreter::kWide) return WideArithmetic(in, id, f, a, 0);
  const std::int64_t b = node.op == Opcode::kNegate ? 0 : in.IntOrWide(node.b, f);
  std::int64_t result = 0;
  if (b != Interpreter::kWide && SmallArithmetic(node.op, a, b, &result)) return result;
  return WideArithmetic(in, id, f, a, b);
}

}  // namespace

bool SmallPower(std::int64_t base, std::int64_t exponent, std::int64_t* result) {
  constexpr std::int64_t kExponentMax = 63;
  if (exponent < 0 || exponent > kExponentMax || base == 0) return false;
  *result = 1;
  for (std::int64_t i = 0; i < exponent; ++i) {
    if (__builtin_mul_overflow(*result, base, result)) return false;
  }
  return true;
}

Value EvalArithmetic(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const std::int64_t result = Compute(in, id, node, f);
  return result != Interpreter::kWide ? Value::Int(result) : in.TakeWide();
}

std::int64_t EvalIntOrWide(Interpreter& in, NodeId id, Value* f) {
  const Node& node = in.node(id);
  if (node.op == Opcode::kInline) return in.InCall(node, f, [&](NodeId body) { return in.IntOrWide(body, f); });
  const Value value = in.Eval(id, f);
  if (value.is_int()) return value.as_int();
  if (value.is_lazy()) in.Fail(ErrorKind::kType, "expected an integer, found a set or function", id);
  if (!value.is_integer())
    in.Fail(ErrorKind::kType, "expected an integer, found " + ToString(value), id, HintFor(value));
  return in.Narrow(value);
}

int CompareOperands(Interpreter& in, const Node& node, Value* f) {
  const std::int64_t a = in.IntOrWide(node.a, f);
  const std::int64_t b = a == Interpreter::kWide ? a : in.IntOrWide(node.b, f);
  if (b == Interpreter::kWide) return WideOrder(in, node, f, a);
  return a < b ? -1 : a > b ? 1 : 0;
}

}  // namespace kelpie::eval
