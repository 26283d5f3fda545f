#include "checker/observe/mapping/clock_actions.h"

#include <algorithm>

#include "checker/observe/stuttering.h"
#include "checker/program/formula_parts.h"

namespace kelpie::observe {

namespace {

using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

// Whether each branch has the conjunct clock' = time, or without a time one that keeps the clock.
bool DeterminesClock(const program::Program& program, ExprId id, std::uint32_t clock,
                     std::optional<resolve::LocalId> time) {
  const Expr& e = program.expr(id);
  const auto determines = [&](ExprId part) { return DeterminesClock(program, part, clock, time); };
  const auto is_time = [&](ExprId part) {
    return program.expr(part).kind == ExprKind::kLocal && program.expr(part).local == time;
  };
  switch (e.kind) {
    case ExprKind::kAnd: return std::ranges::any_of(e.operands, determines);
    case ExprKind::kOr: return std::ranges::all_of(e.operands, determines);
    case ExprKind::kIf: return determines(e.operands[1]) && determines(e.operands[2]);
    case ExprKind::kCase: return std::ranges::all_of(e.arms, determines, &resolve::CaseArm::value);
    case ExprKind::kExists:
    case ExprKind::kLet:
    case ExprKind::kLabel: return determines(e.operands[0]);
    case ExprKind::kApply: {
      if (e.level != resolve::Level::kAction || !HasPlainBody(program, e.definition)) return false;
      if (!time) return determines(program.Body(e.definition));
      const auto position = static_cast<std::size_t>(std::ranges::find_if(e.operands, is_time) - e.operands.begin());
      return position < e.operands.size() && ParameterOfClock(program, e.definition, clock) == position;
    }
    default: break;
  }
  if (!time) return KeepsVariables(program, e) && program::VariablesRead(program, id)[clock];
  return ClockOfSetting(program, e) == clock && is_time(e.operands[1]);
}

}  // namespace

bool HasPlainBody(const program::Program& program, resolve::DefinitionId id) {
  const resolve::Definition& definition = program.spec->definition(program.Effective(id));
  return !program.IsReplacedByValue(id) && !program.model->unreplaced.contains(program.Effective(id)) &&
         !definition.is_recursive && definition.body.is_valid();
}

std::optional<std::uint32_t> ClockOfSetting(const program::Program& program, const Expr& e) {
  const auto slot = program::PrimedOnLeft(program, e, {resolve::Builtin::kEqual});
  return slot && program.expr(e.operands[1]).kind == ExprKind::kLocal ? slot : std::nullopt;
}

std::optional<std::size_t> ParameterOfClock(const program::Program& program, resolve::DefinitionId action,
                                            std::uint32_t clock) {
  const resolve::Definition& definition = program.spec->definition(program.Effective(action));
  for (std::size_t i = 0; HasPlainBody(program, action) && i < definition.parameters.size(); ++i) {
    if (DeterminesClock(program, definition.body, clock, definition.parameters[i].local)) return i;
  }
  return std::nullopt;
}

std::optional<std::uint32_t> FindClockOf(const program::Program& program, resolve::DefinitionId action) {
  if (program.spec->definition(action).parameters.size() != 1) return std::nullopt;
  for (std::uint32_t slot = 0; slot < program.spec->variables.size(); ++slot) {
    if (ParameterOfClock(program, action, slot)) return slot;
  }
  return std::nullopt;
}

bool KeepsClock(const program::Program& program, resolve::DefinitionId action, std::uint32_t clock) {
  return HasPlainBody(program, action) && DeterminesClock(program, program.Body(action), clock, std::nullopt);
}

}  // namespace kelpie::observe
