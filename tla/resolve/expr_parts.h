// The parts of an expression: its built-in operator, and its operands, sets of bound variables, updates and branches.
//
//   ForEachPart(e, [&](ExprId part) { open.push_back(part); });
//
// Not the definitions that it applies or makes.
#pragma once

#include <algorithm>
#include <concepts>
#include <initializer_list>

#include "tla/resolve/resolved_module.h"

namespace kelpie::resolve {

[[nodiscard]] inline bool IsBuiltin(const Expr& e, Builtin builtin) {
  return e.kind == ExprKind::kBuiltin && e.builtin == builtin;
}

[[nodiscard]] inline bool IsBuiltin(const Expr& e, std::initializer_list<Builtin> among) {
  return e.kind == ExprKind::kBuiltin && std::ranges::find(among, e.builtin) != among.end();
}

// Unless `e` is const, `visit` may take a reference and replace the part.
template <std::convertible_to<const Expr&> Expression, typename Visit>
void ForEachPart(Expression&& e, const Visit& visit) {
  const auto take = [&visit](auto& part) {
    if (part.is_valid()) visit(part);
  };
  for (auto& operand : e.operands) take(operand);
  for (auto& bound : e.bounds) take(bound.set);
  for (auto& update : e.updates) {
    for (auto& step : update.path) take(step);
    take(update.value);
  }
  for (auto& arm : e.arms) {
    take(arm.guard);
    take(arm.value);
  }
}

}  // namespace kelpie::resolve
