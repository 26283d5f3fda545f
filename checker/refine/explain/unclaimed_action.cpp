// A step of which no action is claimed: which one would show what was observed, if only its guard held?
#include <algorithm>

#include "checker/refine/explain/explainer.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using observe::ObservedStep;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::Level;
using Truth = eval::ConjunctValue::Truth;

namespace {

// The specification with conjuncts of actions left out that are about the state before alone: its guards.
std::shared_ptr<const program::Program> WithoutGuards(const program::Program& program) {
  auto spec = std::make_shared<resolve::ResolvedSpec>(*program.spec);
  for (Expr& e : spec->exprs) {
    if (e.kind != ExprKind::kAnd || e.level != Level::kAction) continue;
    std::erase_if(e.operands, [&](ExprId operand) { return program.expr(operand).level < Level::kAction; });
  }
  auto open = std::make_shared<program::Program>(program);
  open->spec = std::move(spec);
  return open;
}

std::string InstanceText(const std::string& name, const eval::ActionInstance& action) {
  std::string text = name;
  for (std::size_t i = 0; i < action.arguments.size(); ++i)
    text += (i == 0 ? "(" : ", ") + action.arguments[i].first + " = " + eval::ShortText(action.arguments[i].second);
  return action.arguments.empty() ? text : text + ")";
}

}  // namespace

// Of several the one with the fewest false guards.
bool Checker::Explainer::ExplainUnclaimed(const State& state, const ObservedStep& said, Explanation& explanation) {
  constexpr std::size_t kTriedMax = 100;  // instances that would show it
  constexpr std::size_t kSeenMax = 10'000;
  if (said.updates.empty()) return false;
  const program::Program& program = *checker_.program_;
  eval::Evaluator evaluator(WithoutGuards(program), checker_.constants_, {});
  const Pinned pinned = observe::PinnedValues(said, program.spec->variables.size());
  eval::SuccessorRequest request;
  request.pinned = &pinned;
  std::size_t seen = 0;
  std::size_t tried = 0;
  std::size_t fewest = 0;
  (void)evaluator.Successors(state, request, [&](const eval::Successor& successor) {
    if (++seen > kSeenMax || tried == kTriedMax) return false;
    if (!successor.definition.is_valid() || observe::FirstUpdateMismatch(said, state, successor.state)) return true;
    ++tried;
    eval::ActionInstance action = successor.action();
    eval::NearestMiss nearest = Miss(state, action, Pinned(successor.state.begin(), successor.state.end()));
    const auto false_count = static_cast<std::size_t>(
        std::count_if(nearest.conjuncts.begin(), nearest.conjuncts.end(),
                      [](const eval::ConjunctValue& conjunct) { return conjunct.truth == Truth::kFalse; }));
    if (!nearest.is_guard || false_count == 0 || (fewest > 0 && fewest <= false_count)) return true;
    fewest = false_count;
    explanation.check = Check::kGuard;
    explanation.conjuncts = std::move(nearest.conjuncts);
    explanation.remark = "no action is claimed; it would be " +
                         InstanceText(program.spec->definition(action.definition).name, action) +
                         ", if that were enabled";
    explanation.span = action.span;
    explanation.arguments = std::move(action.arguments);
    return true;
  });
  return fewest > 0;
}

}  // namespace kelpie::refine
