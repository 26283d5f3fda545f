#include "checker/refine/explain/nearness.h"

#include <algorithm>
#include <utility>

#include "checker/observe/state_terms.h"
#include "checker/refine/explain/differences.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

namespace {

using Comparison = observe::FormulaInspector::Comparison;

// `still`: the same comparison if the step changed nothing.
std::uint64_t WeightOf(const Comparison& in_step, const Comparison& still) {
  if (eval::Same(in_step.left, in_step.right)) return 0;
  const auto has_its_domain = [&](const eval::Value& value) {
    return value.is_function() && eval::Same(value.Domain(), in_step.left.Domain());
  };
  if (in_step.left.is_function() && has_its_domain(in_step.right) && has_its_domain(still.left) &&
      has_its_domain(still.right)) {
    std::uint64_t sum = 0;
    for (std::size_t i = 0; i < in_step.left.size(); ++i) {
      const eval::Value key = in_step.left.Key(i);
      sum += WeightOf({in_step.left.item(i), *in_step.right.Apply(key)},
                      {*still.left.Apply(key), *still.right.Apply(key)});
    }
    return sum;
  }
  const bool event_changes = !eval::Same(still.left, still.right);
  const bool step_changes = !eval::Same(in_step.left, still.left) || !eval::Same(in_step.right, still.right);
  return event_changes && step_changes ? 1 : 2;
}

}  // namespace

NearnessMeter::NearnessMeter(const observe::ObservedStep& step, const eval::State& before)
    : step_(step), before_(before), terms_(step.formulas ? step.formulas.get() : step.terms.get()) {
  if (terms_ != nullptr && terms_->branches() == nullptr && !terms_->plan().formulas.empty())
    inspector_ = terms_->states().MakeInspector();
}

Nearness NearnessMeter::Of(const eval::State& after) {
  Nearness nearness;
  const auto add = [&](const Comparison& in_step, const Comparison& still) {
    nearness.weight += WeightOf(in_step, still);
    nearness.distance += Distance(in_step.left, in_step.right);
  };
  for (const observe::Fact& fact : step_.updates) {
    const eval::Value* const was = observe::ValueAt(before_, fact.path);
    const eval::Value* const is = observe::ValueAt(after, fact.path);
    if (fact.op == trace::UpdateOp::kSet && fact.pattern.is_exact() && was != nullptr && is != nullptr) {
      add({*is, fact.pattern.value()}, {*was, fact.pattern.value()});
    } else if (const auto mismatch = observe::FirstUpdateMismatch({.updates = {fact}}, before_, after)) {
      const bool step_changes = was != nullptr && is != nullptr ? !eval::Same(*was, *is) : was != is;
      nearness.weight += step_changes ? 1 : 2;
      if (mismatch->found_value && mismatch->expected)
        nearness.distance += Distance(*mismatch->found_value, *mismatch->expected);
    }
  }
  if (nearness.weight == 0 && !step_.closed_slots.empty() && observe::FirstUpdateMismatch(step_, before_, after))
    nearness.weight = 2;
  if (!inspector_) return nearness;
  inspector_->SetStates(terms_->states().Make(before_, terms_->frame()), terms_->states().Make(after, terms_->frame()));
  for (const resolve::ExprId formula : terms_->plan().formulas) inspector_->ForEachComparison(formula, add);
  return nearness;
}

std::shared_ptr<const program::Program> WithoutGuards(const program::Program& program) {
  auto spec = std::make_shared<resolve::ResolvedSpec>(*program.spec);
  for (resolve::Expr& e : spec->exprs) {
    if (e.kind != resolve::ExprKind::kAnd || e.level != resolve::Level::kAction) continue;
    std::erase_if(e.operands,
                  [&](resolve::ExprId operand) { return program.expr(operand).level < resolve::Level::kAction; });
  }
  auto open = std::make_shared<program::Program>(program);
  open->spec = std::move(spec);
  return open;
}

UnguardedSteps::UnguardedSteps(Stepper& stepper)
    : evaluator_(WithoutGuards(stepper.program()), stepper.constants(),
                 {.use_caches = stepper.evaluator().uses_caches()}) {}

void UnguardedSteps::ForEach(const observe::ObservedStep& step, const eval::State& before, NearnessMeter& meter,
                             const Visitor& visit) {
  constexpr std::size_t kSeenMax = 10'000;
  const Stepper::Pinned pinned = observe::PinnedValues(step, before.size());
  bool is_any_exact = false;
  const auto search = [&](const Stepper::Pinned* known) {
    std::size_t seen = 0;
    const eval::SuccessorRequest request{.claim = step.action ? &*step.action : nullptr, .pinned = known};
    (void)evaluator_.Successors(before, request, [&](const eval::Successor& successor) {
      const Nearness nearness = meter.Of(successor.state);
      is_any_exact = is_any_exact || nearness.weight == 0;
      visit(successor, nearness);
      return ++seen < kSeenMax;
    });
  };
  search(&pinned);
  if (!is_any_exact && std::ranges::any_of(pinned, [](const auto& one) { return one.has_value(); })) search(nullptr);
}

}  // namespace kelpie::refine
