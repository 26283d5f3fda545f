#include "checker/refine/recovery/relaxed_claim.h"

#include <algorithm>

#include "checker/observe/state_terms.h"
#include "checker/program/expr_facts.h"
#include "checker/refine/explain/shown_formulas.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::refine {

using observe::Fact;
using observe::ObservedStep;
using Truth = eval::ConjunctValue::Truth;

namespace {

// Applies `edit` to the step, or to all steps of its branches. Returns whether it has changed one.
template <typename Edit>
bool EditClaims(ObservedStep& line, const Edit& edit) {
  if (observe::BranchesOf(line) == nullptr) return edit(line);
  observe::StateTerms::Branches branches = *observe::BranchesOf(line);
  bool is_changed = false;
  for (std::vector<ObservedStep>& branch : branches) {
    for (ObservedStep& step : branch) is_changed = edit(step) || is_changed;
  }
  line.terms = std::make_shared<const observe::StateTerms>(std::move(branches));
  return is_changed;
}

bool IsEffectOfBoundRecord(const Explanation& why) {
  const eval::ConjunctValue* const wrong = eval::FirstFalseOf(why.conjuncts);
  const auto is_record = [](const auto& part) { return part.is_local && part.value.is_function(); };
  return why.mismatch && std::ranges::any_of(wrong != nullptr ? wrong->parts : why.clause_parts, is_record);
}

}  // namespace

bool RelaxedClaim::Drop(const Explanation& why) {
  if (why.check >= Check::kInvariant) return false;
  const bool had_freed_variable = std::exchange(has_freed_variable_, false);
  const bool is_dropped = DropPart(why);
  Explanation& fault = faults_.emplace_back(why);
  fault.has_unknown_element = had_freed_variable && (has_freed_variable_ || IsEffectOfBoundRecord(why));
  if (fault.has_unknown_element)
    fault.remark = "the element that this line is about may be missing, so the nearest one is shown";
  has_freed_variable_ |= had_freed_variable;
  return is_dropped;
}

bool RelaxedClaim::DropPart(const Explanation& why) {
  const auto is_meant = [&](const ObservedStep& one) { return one.action_name == why.action; };
  if (why.mismatch) return EditClaims(step_, [&](ObservedStep& one) { return is_meant(one) && DropFacts(why, one); });
  if (EditClaims(step_, [&](ObservedStep& one) { return why.formula && DropFormula(*why.formula, one); })) return true;
  for (const eval::ConjunctValue& conjunct : why.conjuncts) {
    if (conjunct.truth == Truth::kFalse || conjunct.truth == Truth::kError) return DropConjunct(conjunct.expr, why);
  }
  return EditClaims(step_, [&](ObservedStep& one) { return is_meant(one) && DropSets(one); });
}

bool RelaxedClaim::DropFacts(const Explanation& why, ObservedStep& step) {
  const bool is_read = observe::FirstReadMismatch(step.reads, why.before).has_value();
  std::vector<Fact>& logged = is_read ? before_ : after_;
  std::size_t count = 0;
  for (const observe::Mismatch& place : MismatchesOf(why)) {
    if (place.found_value && place.remark.empty())
      logged.push_back({place.path, trace::UpdateOp::kSet, observe::Pattern::Exact(*place.found_value)});
    count += std::erase_if(is_read ? step.reads : step.updates, [&](const Fact& fact) {
      if (!IsPathWithin(fact.path, place.path) && !IsPathWithin(place.path, fact.path)) return false;
      logged.push_back(fact);
      return true;
    });
    if (is_read) continue;
    count += std::erase(step.closed_slots, place.path.slot);
    if (!step.terms) continue;
    observe::PlannedStep plan = step.terms->plan();
    count += std::erase_if(plan.computed_facts, [&](const observe::RuleFact& fact) {
      return step.terms->states().uses().SpecSlot(fact.path.slot) == place.path.slot;
    });
    step.terms = step.terms->WithPlan(std::move(plan));
  }
  return count > 0;
}

bool RelaxedClaim::DropFormula(const observe::FalseFormula& formula, ObservedStep& step) {
  if (!step.terms) return false;
  observe::MappedStates& states = step.terms->states();
  const auto is_false = [&](resolve::ExprId id) { return states.module().expr(id).span == formula.span; };
  const auto is_false_test = [&](const observe::Goal& goal) {
    return goal.kind == observe::Goal::Kind::kTest && is_false(goal.expr);
  };
  observe::PlannedStep plan = step.terms->plan();
  const std::size_t count = std::erase_if(plan.goals, is_false_test) + std::erase_if(plan.late_goals, is_false_test);
  if (count + std::erase_if(plan.formulas, is_false) == 0) return false;
  has_freed_variable_ |= formula.candidates.count > 0;
  step.terms = step.terms->WithPlan(std::move(plan));
  if (!formula.sides) return true;
  const auto& [place, logged] = *formula.sides;
  if (const auto variable = editor_.program()->spec->FindVariable(place.variable)) {
    (place.is_primed ? after_ : before_)
        .push_back({{variable->index, place.path}, trace::UpdateOp::kSet, observe::Pattern::Exact(logged.value)});
  }
  return true;
}

bool RelaxedClaim::DropSets(const ObservedStep& step) {
  const auto is_claimed = [&](resolve::LocalId local) {
    return step.action && step.action->FixedValue(local, {.has_claim = true}) != nullptr;
  };
  bool is_changed = false;
  for (const resolve::Expr& e : editor_.program()->spec->exprs) {
    for (const resolve::Bound& bound : e.bounds) {
      if (!bound.set.is_valid() || !std::ranges::all_of(bound.locals, is_claimed)) continue;
      is_changed |= editor_.expr(bound.set).builtin != resolve::Builtin::kAny;
      editor_.Replace(bound.set, {.kind = resolve::ExprKind::kBuiltin, .builtin = resolve::Builtin::kAny});
    }
  }
  return is_changed;
}

bool RelaxedClaim::DropConjunct(resolve::ExprId conjunct, const Explanation& why) {
  program::ExprFacts facts(*editor_.program());
  const auto reads = [&](resolve::ExprId id, resolve::LocalId local) {
    return std::ranges::binary_search(facts.Of(id).free_locals, local.index);
  };
  // An equation with an argument, such as m.id = id, says which element the event is about.
  const auto selects = [&](resolve::ExprId id, resolve::LocalId local) {
    return resolve::IsBuiltin(editor_.expr(id), resolve::Builtin::kEqual) && reads(id, local) &&
           facts.Of(id).free_locals.size() > 1;
  };
  const auto note_freed = [&](resolve::LocalId local) {
    const auto keeps = [&](const auto& other) { return other.truth == Truth::kTrue && selects(other.expr, local); };
    const bool is_selected = std::ranges::any_of(why.conjuncts, keeps);
    has_freed_variable_ |= selects(conjunct, local) || (reads(conjunct, local) && !is_selected);
  };
  for (const resolve::Expr& e : editor_.program()->spec->exprs) {
    if (e.kind != resolve::ExprKind::kExists) continue;
    for (const resolve::Bound& bound : e.bounds) std::ranges::for_each(bound.locals, note_freed);
  }
  editor_.Replace(conjunct, {.kind = resolve::ExprKind::kBool, .integer = 1});
  return true;
}

}  // namespace kelpie::refine
