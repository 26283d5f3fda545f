#include "checker/refine/explain/claimed_steps.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "checker/program/expr_facts.h"
#include "checker/refine/explain/formula_probe.h"

namespace kelpie::refine {

namespace {

// Null if the claimed action needs all variables around it.
std::shared_ptr<const program::Program> WithoutUnneededVariables(const program::Program& program,
                                                                 const eval::ClaimedAction& claim) {
  const std::vector<std::uint8_t>& reaches = claim.paths->reaches;
  const auto spec = std::make_shared<resolve::ResolvedSpec>(*program.spec);
  const auto narrowed = std::make_shared<program::Program>(program);
  narrowed->spec = spec;
  std::vector<resolve::Expr*> quantifiers;
  for (std::size_t i = 0; i < spec->exprs.size(); ++i) {
    if (reaches[i] == 0) continue;
    resolve::Expr& e = spec->exprs[i];
    if (e.kind == resolve::ExprKind::kExists) quantifiers.push_back(&e);
    if (e.kind == resolve::ExprKind::kOr)
      std::erase_if(e.operands, [&](resolve::ExprId operand) { return reaches[operand.index] == 0; });
  }
  program::ExprFacts facts(*narrowed);
  bool is_changed = false;
  for (resolve::Expr* const exists : quantifiers) {
    const std::vector<std::uint32_t> used = facts.Of(exists->operands.front()).free_locals;
    const auto is_unneeded = [&](resolve::LocalId local) {
      return !std::ranges::binary_search(used, local.index) && !claim.FindBound(local);
    };
    for (resolve::Bound& bound : exists->bounds) {
      if (bound.set.is_valid() && !facts.IsFixed(bound.set)) continue;  // that it is empty may be the cause
      if (bound.is_tuple && !std::ranges::all_of(bound.locals, is_unneeded)) continue;
      is_changed = std::erase_if(bound.locals, is_unneeded) > 0 || is_changed;
    }
    std::erase_if(exists->bounds, [](const resolve::Bound& bound) { return bound.locals.empty(); });
    if (exists->bounds.empty()) exists->kind = resolve::ExprKind::kOr;
  }
  return is_changed ? narrowed : nullptr;
}

}  // namespace

eval::Status ForEachClaimedStep(Stepper& stepper, const eval::State& state, const eval::SuccessorRequest& request,
                                const eval::Evaluator::SuccessorVisitor& visit) {
  eval::Status status = stepper.evaluator().Successors(state, request, visit);
  const eval::ClaimedAction* const claim = request.claim;
  if (!status || status->kind != eval::ErrorKind::kNotEnumerable || claim == nullptr || !claim->needs_application() ||
      !claim->paths->is_direct)
    return status;
  std::shared_ptr<const program::Program> narrowed = WithoutUnneededVariables(stepper.program(), *claim);
  if (!narrowed) return status;
  if (request.nearest != nullptr) *request.nearest = {};
  const auto evaluator = std::make_shared<eval::Evaluator>(
      std::move(narrowed), stepper.constants(), eval::EvalOptions{.use_caches = stepper.evaluator().uses_caches()});
  status = evaluator->Successors(state, request, visit);
  if (request.nearest == nullptr) return status;
  for (const eval::ConjunctValue& conjunct : request.nearest->conjuncts) KeepAlive(evaluator, conjunct);
  return status;
}

}  // namespace kelpie::refine
