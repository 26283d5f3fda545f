#include "checker/refine/explain/clause.h"

#include <algorithm>
#include <optional>
#include <tuple>

#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using Part = eval::ConjunctValue::Part;

namespace {

class ClauseFinder {
 public:
  ClauseFinder(const program::Program& program, const observe::StatePath& path, const std::vector<Part>& parts)
      : program_(program), path_(path), parts_(parts) {}

  tla::Span Find(ExprId id, std::size_t depth = 0) const {
    constexpr std::size_t kDepthMax = 100;  // a deeper action is shown without the clause
    const Expr& e = program_.expr(id);
    if (depth > kDepthMax || e.level < resolve::Level::kAction) return {};
    if (e.kind == ExprKind::kBuiltin) return Assigns(e) ? RightSide(e) : tla::Span{};
    if (e.kind == ExprKind::kUnchanged) return Lists(e.operands[0], depth) ? e.span : tla::Span{};
    if (e.kind == ExprKind::kApply) {
      const auto& definition = program_.spec->definition(program_.Effective(e.definition));
      return Find(definition.body, depth + 1).is_known() ? e.span : tla::Span{};
    }
    for (const ExprId operand : e.operands) {
      if (const tla::Span found = Find(operand, depth + 1); found.is_known()) return found;
    }
    for (const auto& arm : e.arms) {
      if (const tla::Span found = Find(arm.value, depth + 1); found.is_known()) return found;
    }
    return {};
  }

 private:
  bool Assigns(const Expr& e) const {
    if (e.operands.size() != 2) return false;
    const Expr& left = program_.expr(e.operands[0]);
    if (left.kind != ExprKind::kPrime) return false;
    const Expr& variable = program_.expr(left.operands[0]);
    return variable.kind == ExprKind::kVariable && variable.variable.index == path_.slot;
  }

  // Nothing: the value was not met.
  std::optional<Value> ValueOf(ExprId id) const {
    const Expr& e = program_.expr(id);
    if (e.kind == ExprKind::kString) return Value::String(e.text);
    if (e.kind == ExprKind::kInt) return e.text.empty() ? Value::Int(e.integer) : Value::BigInt(e.text);
    const auto met = std::find_if(parts_.begin(), parts_.end(), [&](const Part& part) { return part.span == e.span; });
    if (met != parts_.end()) return met->value;
    if (e.kind != ExprKind::kTuple) return std::nullopt;
    std::vector<Value> elements;
    for (const ExprId operand : e.operands) {
      std::optional<Value> element = ValueOf(operand);
      if (!element) return std::nullopt;
      elements.push_back(std::move(*element));
    }
    return Value::Sequence(std::move(elements));
  }

  // The last one wins, as in TLA+; one of which a key is not known only where no other will do.
  tla::Span RightSide(const Expr& e) const {
    const Expr& right = program_.expr(e.operands[1]);
    if (right.kind != ExprKind::kExcept || right.updates.size() < 2) return e.span;
    tla::Span possible;
    tla::Span certain;
    for (const auto& update : right.updates) {
      if (update.path.size() > path_.steps.size()) continue;
      bool agrees = true;
      bool is_known = true;
      for (std::size_t i = 0; i < update.path.size() && agrees; ++i) {
        const std::optional<Value> key = ValueOf(update.path[i]);
        is_known = is_known && key;
        agrees = !key || eval::Same(*key, path_.steps[i]);
      }
      if (agrees && is_known) certain = update.span;
      if (agrees && !possible.is_known()) possible = update.span;
    }
    return certain.is_known() ? certain : possible.is_known() ? possible : e.span;
  }

  bool Lists(ExprId id, std::size_t depth) const {
    const Expr& e = program_.expr(id);
    if (e.kind == ExprKind::kVariable) return e.variable.index == path_.slot;
    if (e.kind == ExprKind::kApply && e.operands.empty() && depth < 100) {
      return Lists(program_.Body(e.definition), depth + 1);
    }
    if (e.kind != ExprKind::kTuple) return false;
    return std::any_of(e.operands.begin(), e.operands.end(), [&](ExprId operand) { return Lists(operand, depth + 1); });
  }

  const program::Program& program_;
  const observe::StatePath& path_;
  const std::vector<Part>& parts_;
};

}  // namespace

bool IsWithin(const tla::Span& inner, const tla::Span& outer) {
  return inner.file == outer.file && std::tie(outer.line, outer.column) <= std::tie(inner.line, inner.column) &&
         std::tie(inner.end_line, inner.end_column) <= std::tie(outer.end_line, outer.end_column);
}

Clause FindClause(const program::Program& program, const observe::StatePath& path, ExprId in,
                  const std::vector<Part>& parts) {
  Clause clause{ClauseFinder(program, path, parts).Find(in), {}};
  if (!clause.span.is_known()) return clause;
  std::copy_if(parts.begin(), parts.end(), std::back_inserter(clause.parts),
               [&](const Part& part) { return IsWithin(part.span, clause.span); });
  if (clause.parts.empty()) clause.parts = parts;  // they are those of an operator that is applied
  return clause;
}

}  // namespace kelpie::refine
