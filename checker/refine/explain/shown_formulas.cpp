#include "checker/refine/explain/shown_formulas.h"

#include <algorithm>
#include <utility>

#include "checker/value/value_order.h"

namespace kelpie::refine {

using resolve::ResolvedSpec;
using Part = eval::ConjunctValue::Part;

std::vector<ShownFormula> ShownFormulas(const ResolvedSpec& spec, const ResolvedSpec* mapping,
                                        const Explanation& explanation) {
  using Cause = eval::ConjunctValue::Cause;
  // A formula of a mapping is known only by its place in the text.
  const auto located = [&](ShownFormula formula) {
    if (formula.expr.is_valid()) formula.module = &spec;
    for (const ResolvedSpec* module : {mapping, &spec}) {
      if (module == nullptr || formula.module != nullptr || !formula.span.is_known()) continue;
      const auto found = std::ranges::find(module->exprs, formula.span, &resolve::Expr::span);
      if (found == module->exprs.end()) continue;
      formula.module = module;
      formula.expr = resolve::ExprId{static_cast<std::uint32_t>(found - module->exprs.begin())};
    }
    return formula;
  };
  std::vector<ShownFormula> all;
  const auto add = [&](ShownFormula whole, const std::vector<Cause>& causes) {
    std::vector<ShownFormula> chain = {std::move(whole)};
    int inner_depth = 0;              // of the causes that explain the last formula
    int condition_depth = UINT8_MAX;  // deeper causes explain a condition
    for (const Cause& cause : causes) {
      const bool is_reason = cause.role == Cause::Role::kReason;
      const bool is_inner = is_reason || cause.role == Cause::Role::kOperand;
      chain.back().is_leaf = !is_inner || cause.depth != inner_depth;
      inner_depth = cause.depth + (is_reason ? 0 : 1);
      if (cause.depth <= condition_depth) condition_depth = is_inner ? UINT8_MAX : cause.depth;
      ShownFormula formula = located({nullptr, cause.expr, cause.parts, cause.is_true, cause.span, cause.instance});
      formula.is_deciding = chain.back().is_deciding && is_reason;
      formula.is_condition = cause.depth >= condition_depth;
      chain.push_back(std::move(formula));
    }
    std::reverse(chain.begin(), std::ranges::find(chain, false, &ShownFormula::is_deciding));
    for (ShownFormula& formula : chain) formula.is_of_first = all.empty();
    all.insert(all.end(), chain.begin(), chain.end());
  };
  for (const eval::ConjunctValue& one : explanation.conjuncts) {
    if (one.truth == eval::ConjunctValue::Truth::kFalse)
      add({&spec, one.expr, one.parts, false, spec.expr(one.expr).span, one.instance}, one.causes);
  }
  if (const auto& one = explanation.formula)
    add(located({nullptr, {}, one->parts, false, one->span, one->instance}), one->causes);
  if (explanation.clause.is_known() || !explanation.clause_parts.empty()) {
    add({nullptr, {}, explanation.clause_parts, false, explanation.clause, explanation.clause_instance},
        explanation.clause_causes);
  }
  return all;
}

std::vector<observe::Mismatch> MismatchesOf(const Explanation& explanation) {
  std::vector<observe::Mismatch> mismatches = explanation.also;
  if (explanation.mismatch) mismatches.insert(mismatches.begin(), *explanation.mismatch);
  return mismatches;
}

std::optional<observe::StatePath> PathOf(const ResolvedSpec& spec, const Part& part) {
  const auto variable = part.variable.empty() || part.is_primed ? std::nullopt : spec.FindVariable(part.variable);
  return variable ? std::optional(observe::StatePath{variable->index, part.path}) : std::nullopt;
}

bool AreSamePath(const observe::StatePath& a, const observe::StatePath& b) {
  return a.slot == b.slot && std::ranges::equal(a.steps, b.steps, eval::ValueSame());
}

bool IsPathWithin(const observe::StatePath& inner, const observe::StatePath& outer) {
  return inner.slot == outer.slot && inner.steps.size() >= outer.steps.size() &&
         std::equal(outer.steps.begin(), outer.steps.end(), inner.steps.begin(), eval::ValueSame());
}

bool IsSameAt(const eval::State& a, const eval::State& b, const observe::StatePath& path) {
  const eval::Value* const left = observe::ValueAt(a, path);
  const eval::Value* const right = observe::ValueAt(b, path);
  return left != nullptr && right != nullptr ? eval::Same(*left, *right) : left == right;
}

}  // namespace kelpie::refine
