#include "checker/driver/model/misspelt_strings.h"

#include <algorithm>
#include <map>

#include "checker/driver/model/formula_doubts.h"
#include "checker/program/expr_facts.h"
#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"
#include "tla/resolve/scope.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using trace::DoubtKind;

namespace {

// The operands of comparisons and the elements of their sets, each with the doubt that a misspelling there raises.
std::map<ExprId, DoubtKind> FindComparedExprs(const program::Program& program) {
  using enum resolve::Builtin;
  program::ExprFacts facts(program);
  const std::vector<ExprId> of_steps = ReachedExprs(program, {program.next});
  std::map<ExprId, DoubtKind> compared;
  const auto add = [&](ExprId root, DoubtKind kind) {
    for (const ExprId id : ReachedExprs(program, {root})) {
      const Expr& e = program.expr(id);
      if (!IsBuiltin(e, {kEqual, kNotEqual, kIn, kNotIn}) || facts.Of(id).reads_next || facts.IsFixed(id)) continue;
      for (const ExprId operand : e.operands) compared.emplace(operand, kind);
      const Expr* set = &program.expr(e.operands[1]);
      // An action may also take its values from a set with a name.
      if (set->kind == ExprKind::kApply && !std::ranges::binary_search(of_steps, program.Body(set->definition)))
        set = &program.expr(program.Body(set->definition));
      if (set->kind != ExprKind::kSetEnumeration) continue;
      for (const ExprId element : set->operands) compared.emplace(element, kind);
    }
  };
  add(program.next, DoubtKind::kUntakenAction);
  for (const program::PredicatePart& part : InvariantPartsBeyondTypes(program))
    add(part.expr, DoubtKind::kVacuousInvariant);
  for (const program::ActionProperty& one : program.action_properties) add(one.action, DoubtKind::kVacuousProperty);
  for (const program::LivenessProperty& one : program.liveness) add(one.expr, DoubtKind::kVacuousProperty);
  for (const ExprId id : ReachedExprs(program, program.init)) compared.erase(id);
  return compared;
}

}  // namespace

void AddMisspeltStrings(const program::Program& program, const tla::SourceMap& sources, trace::Doubts& doubts) {
  const std::map<ExprId, DoubtKind> compared = FindComparedExprs(program);
  std::set<std::string> others(program.model->words.begin(), program.model->words.end());
  for (ExprId id{0}; id.index < program.spec->exprs.size(); ++id.index) {
    const Expr& e = program.expr(id);
    if (e.kind == ExprKind::kString && !compared.contains(id)) others.insert(e.text);
    others.insert(e.fields.begin(), e.fields.end());
  }
  for (const auto& [id, kind] : compared) {
    const Expr& word = program.expr(id);
    if (word.kind != ExprKind::kString || word.text.size() < 3 || others.contains(word.text)) continue;
    resolve::NearestName nearest(word.text);
    for (const std::string& other : others) nearest.Offer(other);
    if (nearest.Hint().empty()) continue;
    AddDoubtAt(kind, sources.PlaceOf(word.span),
               trace::PrintableLine("nothing assigns the string `" + word.text + "`; " + nearest.Hint()), doubts);
  }
}

}  // namespace kelpie::driver
