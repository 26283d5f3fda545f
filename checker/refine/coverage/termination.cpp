#include "checker/refine/coverage/termination.h"

#include <algorithm>

#include "checker/observe/stuttering.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/explain/clause.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::refine {

namespace {

// pc = "Done" or pc[self] = "Done", perhaps for all processes.
bool SaysDone(const program::Program& program, resolve::ExprId formula) {
  using resolve::ExprKind;
  const resolve::Expr& e = program.expr(formula);
  if (e.kind == ExprKind::kForAll) return SaysDone(program, e.operands[0]);
  if (!IsBuiltin(e, resolve::Builtin::kEqual)) return false;
  const resolve::Expr& label = program.expr(e.operands[1]);
  const resolve::Expr& place = program.expr(e.operands[0]);
  const resolve::Expr& counter = place.kind == ExprKind::kFunctionApply ? program.expr(place.operands[0]) : place;
  return label.kind == ExprKind::kString && label.text == "Done" && counter.kind == ExprKind::kVariable &&
         program.spec->variables[counter.variable.index].name == "pc";
}

// Whether the formula is a switch, or the negation of one, that has the value in this model.
bool IsSwitchAt(const program::Program& program, resolve::ExprId formula, bool value) {
  const resolve::Expr& e = program.expr(formula);
  if (IsBuiltin(e, resolve::Builtin::kNot)) return IsSwitchAt(program, e.operands[0], !value);
  if (e.kind != resolve::ExprKind::kApply || !resolve::IsSwitch(*program.spec, program.Effective(e.definition)))
    return false;
  const auto replaced = program.overrides.find(program.Effective(e.definition).index);
  if (replaced == program.overrides.end()) return (program.expr(program.Body(e.definition)).integer != 0) == value;
  const std::optional<resolve::ModelTerm>& term = replaced->second.term;
  return term && term->kind == resolve::ModelTerm::Kind::kBool && (term->integer != 0) == value;
}

bool IsSwitchedOff(const program::Program& program, resolve::ExprId formula) {
  const resolve::Expr& e = program.expr(formula);
  if (e.kind != resolve::ExprKind::kAnd) return IsSwitchAt(program, formula, false);
  return std::ranges::any_of(e.operands, [&](auto conjunct) { return IsSwitchedOff(program, conjunct); });
}

}  // namespace

bool IsTermination(const program::Program& program, const program::ActionOperator& action) {
  const resolve::ExprId body = program.Body(action.definition);
  if (!program.spec->definition(action.definition).parameters.empty() || !observe::OnlyStutters(program, body))
    return false;
  return action.name == "Terminating" || std::ranges::any_of(program::ConjunctsOf(program, body), [&](auto conjunct) {
           return SaysDone(program, conjunct);
         });
}

void RemoveImpossibleActions(const program::Program& program, CheckResult& result) {
  for (const program::ActionOperator& action : program.actions) {
    const auto steps = result.coverage.find(action.name);
    if (steps == result.coverage.end() || steps->second > 0) continue;
    if (!IsTermination(program, action) && !IsSwitchedOff(program, program.Body(action.definition))) continue;
    result.coverage.erase(steps);
    const tla::Span& text = program.spec->definition(action.definition).span;
    std::erase_if(result.truths, [&](const eval::TruthCount& truth) {
      const resolve::Expr& e = program.expr(truth.expr);
      return e.definition == action.definition || IsWithin(e.span, text);
    });
    std::erase_if(result.guards, [&](const GuardCount& guard) { return guard.action == action.name; });
    std::erase_if(result.possible_pairs,
                  [&](const auto& pair) { return pair.first == action.name || pair.second == action.name; });
  }
}

}  // namespace kelpie::refine
