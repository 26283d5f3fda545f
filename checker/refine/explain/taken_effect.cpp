#include "checker/refine/explain/taken_effect.h"

#include <utility>

#include "checker/eval/action/branch_ranking.h"
#include "checker/refine/explain/clause.h"

namespace kelpie::refine {

std::optional<TakenEffect> FindTakenEffect(Stepper& stepper, const eval::ClaimedAction* claim, resolve::ExprId body,
                                           const eval::State& before, const eval::State& after,
                                           const Stepper::Pinned& other) {
  const program::Program& program = stepper.program();
  eval::BranchRanking ranking(&after);
  eval::SuccessorRequest request = ranking.Request();
  request.claim = claim;
  request.pinned = &other;
  (void)stepper.evaluator().Successors(before, request, [](const eval::Successor&) { return true; });
  std::vector<eval::BranchRanking::Miss> misses = ranking.TakeMisses();
  if (misses.empty()) return std::nullopt;
  TakenEffect taken{std::move(misses.front().nearest.conjuncts)};
  const eval::ConjunctValue* const effect = eval::FirstFalseOf(taken.conjuncts);
  if (effect == nullptr) return std::nullopt;
  taken.effect = *effect;
  tla::Span inner = program.expr(taken.effect.expr).span;
  for (std::size_t i = ranking.taken_calls().size(); i-- > 0;) {
    const resolve::ExprId id = ranking.taken_calls()[i];
    const resolve::Expr& call = program.expr(id);
    // The branch has also entered the operators of its earlier conjuncts.
    if (!call.definition.is_valid() || !IsWithin(inner, program.expr(program.Body(call.definition)).span)) continue;
    if (id == program.next || program.Body(call.definition) == body) break;
    inner = call.span;
    taken.calls.insert(taken.calls.begin(), {id, {}, inner});
  }
  return taken;
}

}  // namespace kelpie::refine
