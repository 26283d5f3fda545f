#include "checker/refine/explain/part_values.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;
using resolve::Builtin;
using resolve::ExprKind;

namespace {

std::optional<Value> ItemAt(const Value& function, const Value& key) {
  const Value* const item = function.is_function() ? function.Apply(key) : nullptr;
  return item != nullptr ? std::optional(*item) : std::nullopt;
}

std::optional<Value> ApplyBuiltin(Builtin builtin, const std::vector<Value>& operands) {
  if (operands.empty()) return std::nullopt;
  const Value& left = operands.front();
  const Value& right = operands.back();
  if (builtin == Builtin::kHead) return ItemAt(left, Value::Int(1));
  if (builtin == Builtin::kDomain && left.is_function()) return left.Domain();
  if (std::int64_t result = 0; left.is_int() && right.is_int()) {
    if ((builtin == Builtin::kPlus && !__builtin_add_overflow(left.as_int(), right.as_int(), &result)) ||
        (builtin == Builtin::kMinus && !__builtin_sub_overflow(left.as_int(), right.as_int(), &result)))
      return Value::Int(result);
  }
  if (!left.is_set() || !right.is_set()) return std::nullopt;
  std::vector<Value> elements;
  const auto out = std::back_inserter(elements);
  switch (builtin) {
    case Builtin::kUnion2: std::ranges::set_union(left.items(), right.items(), out, eval::ValueLess()); break;
    case Builtin::kIntersect: std::ranges::set_intersection(left.items(), right.items(), out, eval::ValueLess()); break;
    case Builtin::kSetMinus: std::ranges::set_difference(left.items(), right.items(), out, eval::ValueLess()); break;
    default: return std::nullopt;
  }
  return Value::SetFromSorted(std::move(elements));
}

}  // namespace

std::optional<Value> ValueAmong(const std::vector<eval::ConjunctValue::Part>& parts, const resolve::ResolvedSpec& spec,
                                resolve::ExprId id) {
  const resolve::Expr& e = spec.expr(id);
  if (e.kind == ExprKind::kString) return Value::String(e.text);
  if (e.kind == ExprKind::kBool) return Value::Bool(e.integer != 0);
  if (e.kind == ExprKind::kInt) return e.text.empty() ? Value::Int(e.integer) : Value::BigInt(e.text);
  const auto met = std::ranges::find(parts, e.span, &eval::ConjunctValue::Part::span);
  if (met != parts.end()) return met->value;
  std::vector<Value> operands;
  for (const resolve::ExprId operand : e.operands) {
    std::optional<Value> value = ValueAmong(parts, spec, operand);
    if (!value) return std::nullopt;
    operands.push_back(std::move(*value));
  }
  switch (e.kind) {
    case ExprKind::kTuple: return Value::Sequence(std::move(operands));
    case ExprKind::kSetEnumeration: return eval::MakeSet(std::move(operands));
    case ExprKind::kField: return ItemAt(operands[0], Value::String(e.text));
    case ExprKind::kFunctionApply: return ItemAt(operands[0], operands[1]);
    case ExprKind::kBuiltin: return ApplyBuiltin(e.builtin, operands);
    case ExprKind::kRecord: {
      std::vector<std::pair<eval::Symbol, Value>> fields;
      for (std::size_t i = 0; i < operands.size(); ++i) fields.emplace_back(eval::Intern(e.fields[i]), operands[i]);
      return Value::Record(std::move(fields));
    }
    default: return std::nullopt;
  }
}

}  // namespace kelpie::refine
