#include "checker/refine/explain/part_values.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "checker/refine/explain/clause.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;
using resolve::Builtin;
using resolve::ExprKind;
using Part = eval::ConjunctValue::Part;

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

// Whether the formula applies the operator in which the part stands more than once. Each path is listed only once, so
// a part may be alone at its place and still belong to just one of the applications.
bool IsInRepeatedOperator(const Part& part, const std::vector<Part>& parts, const resolve::ResolvedSpec& spec) {
  const auto shares_operator = [&](const Part& other) {
    return std::ranges::any_of(spec.definitions, [&](const resolve::Definition& definition) {
      return definition.body.is_valid() && IsWithin(part.span, spec.expr(definition.body).span) &&
             IsWithin(other.span, spec.expr(definition.body).span);
    });
  };
  return part.is_indirect && std::ranges::any_of(parts, [&](const Part& other) {
           return std::ranges::count(parts, other.span, &Part::span) > 1 && shares_operator(other);
         });
}

}  // namespace

std::optional<Value> ValueAmong(const std::vector<Part>& parts, const resolve::ResolvedSpec& spec, resolve::ExprId id) {
  const resolve::Expr& e = spec.expr(id);
  if (e.kind == ExprKind::kString) return Value::String(e.text);
  if (e.kind == ExprKind::kBool) return Value::Bool(e.integer != 0);
  if (e.kind == ExprKind::kInt) return e.text.empty() ? Value::Int(e.integer) : Value::BigInt(e.text);
  const auto met = std::ranges::find(parts, e.span, &Part::span);
  if (met != parts.end()) {
    // A variable has one value in all applications, unless one of them is primed.
    const bool is_plain_variable = e.kind == ExprKind::kVariable && std::ranges::count(parts, e.span, &Part::span) == 1;
    return is_plain_variable || !IsInRepeatedOperator(*met, parts, spec) ? std::optional(met->value) : std::nullopt;
  }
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
