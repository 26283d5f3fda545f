#include "checker/driver/stuck/broken_formula.h"

#include <algorithm>

#include "checker/driver/stuck/disabled_actions.h"
#include "checker/driver/stuck/formula_ranking.h"
#include "checker/eval/running.h"
#include "checker/refine/explain/explainer.h"

namespace kelpie::driver {

namespace {

// A name of the model file may stand for several formulas.
std::optional<refine::Explanation> ExplainBrokenProperty(eval::Evaluator& evaluator, const std::string& name,
                                                         const eval::State& before, const eval::State& after,
                                                         report::Stuck& stuck) {
  for (const program::ActionProperty& property : evaluator.program().action_properties) {
    const auto broken = evaluator.FirstBroken({&property, 1}, before, after);
    if (property.name != name || !broken.ok() || !broken.value()) continue;
    FormulaRanking ranked(evaluator, property.action, std::nullopt);
    if (const eval::Status error = ranked.Rank(before, after)) NoteIncomplete(*error, stuck);
    std::vector<eval::BranchRanking::Miss> misses = ranked.TakeMisses();
    if (!misses.empty()) return ExplanationOf(std::move(misses.front()), before, stuck.explained);
  }
  return std::nullopt;
}

}  // namespace

std::size_t ExplainBrokenFormula(eval::Evaluator& evaluator, const explore::ExploreResult& result,
                                 report::Stuck& stuck) {
  const program::Program& program = evaluator.program();
  const bool is_invariant = result.outcome == explore::Outcome::kInvariant;
  const std::size_t level = result.trace.size() - (is_invariant ? 0 : 1);
  const eval::State& before = result.trace[std::max<std::size_t>(result.trace.size(), 2) - 2].state;
  const eval::State& after = result.trace.back().state;
  evaluator.options().running->LookAt(level);
  refine::Explanation explanation;
  if (!is_invariant)
    explanation = ExplainBrokenProperty(evaluator, result.violated, before, after, stuck).value_or(explanation);
  for (const program::Invariant& one : program.invariants) {
    if (!is_invariant || one.name != result.violated) continue;
    const auto holds = evaluator.Holds(one.expr, &after);
    if (holds.ok() && !holds.value()) refine::ExplainFormula(evaluator, {}, one.expr, after, after, explanation);
  }
  explanation.check = is_invariant ? refine::Check::kInvariant : refine::Check::kActionProperty;
  explanation.name = result.violated;
  explanation.before = before;
  explanation.after = after;
  if (const auto named = program.spec->FindDefinition(result.violated))
    explanation.span = program.spec->definition(*named).name_span;
  stuck.explained.result.explanations.push_back(std::move(explanation));
  return level;
}

}  // namespace kelpie::driver
