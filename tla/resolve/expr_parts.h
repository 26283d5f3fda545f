// The parts of an expression: its built-in operator, and its operands, sets of bound variables, updates and branches.
//
//   ForEachPart(e, [&](ExprId part) { open.push_back(part); });
//
// Not the definitions that it applies or makes.
#pragma once

#include "tla/resolve/resolved_module.h"

namespace kelpie::resolve {

[[nodiscard]] inline bool IsBuiltin(const Expr& e, Builtin builtin) {
  return e.kind == ExprKind::kBuiltin && e.builtin == builtin;
}

template <typename Visit>
void ForEachPart(const Expr& e, const Visit& visit) {
  const auto take = [&visit](ExprId part) {
    if (part.is_valid()) visit(part);
  };
  for (const ExprId operand : e.operands) take(operand);
  for (const Bound& bound : e.bounds) take(bound.set);
  for (const ExceptUpdate& update : e.updates) {
    for (const ExprId step : update.path) take(step);
    take(update.value);
  }
  for (const CaseArm& arm : e.arms) {
    take(arm.guard);
    take(arm.value);
  }
}

}  // namespace kelpie::resolve
