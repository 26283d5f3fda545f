#include "checker/eval/formula_costs.h"

#include <algorithm>
#include <optional>

namespace kelpie::eval {

namespace {

std::size_t StepIndexOf(DefinitionId action) { return action.is_valid() ? std::size_t{action.index} + 1 : 0; }

}  // namespace

const FormulaCosts::Cost* FormulaCosts::Dominant(double seconds) const { return DominantAt(seconds, 0); }

const FormulaCosts::Cost* FormulaCosts::DominantAt(double seconds, double now) const {
  const auto spent = [now](const Cost& cost) {
    return cost.seconds + (cost.is_open ? std::max(0.0, now - cost.opened_at) : 0);
  };
  double most = 0;
  for (const auto& [expression, cost] : costs_) most = std::max(most, spent(cost));
  const double least = std::max(most / 2, seconds / 5);
  const Cost* innermost = nullptr;
  for (const auto& [expression, cost] : costs_) {
    if (spent(cost) > least && (innermost == nullptr || spent(cost) < spent(*innermost))) innermost = &cost;
  }
  return innermost;
}

void FormulaCosts::Listen(std::function<void(const Cost*)> listener) {
  listener_ = std::move(listener);
  notified_at_ = listening_since_ = read_seconds_();
}

void FormulaCosts::Notify(double now) const {
  constexpr double kIntervalSeconds = 2;
  if (!listener_ || now < notified_at_ + kIntervalSeconds) return;
  notified_at_ = now;
  listener_(DominantAt(now - listening_since_, now));
}

CostScope::CostScope(FormulaCosts* costs, const program::Program& program, ExprId guard) {
  if (costs == nullptr || !guard.is_valid()) return;
  (void)Open(*costs, costs->costs_[{&program, FormulaCosts::Subject::kGuard, guard.index}], program.expr(guard).span);
}

CostScope::CostScope(FormulaCosts* costs, const program::Program& program, DefinitionId action) {
  if (costs == nullptr || !action.is_valid()) return;
  (void)Open(*costs, costs->costs_[{&program, FormulaCosts::Subject::kAction, action.index}],
             program.spec->definitions[action.index].name_span);
}

CostScope::CostScope(FormulaCosts* costs, const program::Program& program, StepsOf steps) {
  if (costs == nullptr || (!steps.action.is_valid() && !program.next.is_valid())) return;
  const std::size_t index = StepIndexOf(steps.action);
  const std::vector<FormulaCosts::Cost*>& known = costs->step_costs_;
  const bool is_known = costs->stepping_program_ == &program && index < known.size() && known[index] != nullptr;
  OpenWhole(*costs, is_known ? *known[index] : FindSteps(*costs, program, steps.action));
}

FormulaCosts::Cost& CostScope::FindSteps(FormulaCosts& costs, const program::Program& program, DefinitionId action) {
  FormulaCosts::Cost& cost = costs.costs_[{&program, FormulaCosts::Subject::kSteps, action.index}];
  cost.span = action.is_valid() ? program.spec->definition(action).name_span : program.expr(program.next).span;
  if (costs.stepping_program_ == nullptr) costs.stepping_program_ = &program;
  if (costs.stepping_program_ != &program) return cost;
  const std::size_t index = StepIndexOf(action);
  if (index >= costs.step_costs_.size()) costs.step_costs_.resize(index + 1);
  costs.step_costs_[index] = &cost;
  return cost;
}

CostScope::CostScope(FormulaCosts* costs, const program::Program& program, PropertyAt property) {
  if (costs == nullptr) return;
  FormulaCosts::Cost& cost =
      costs->costs_[{&program, FormulaCosts::Subject::kProperty, static_cast<std::uint32_t>(property.index)}];
  if (cost.evaluation_count == 0) {
    const program::LivenessProperty& listed = program.liveness[property.index];
    const std::optional<DefinitionId> named = program.spec->FindDefinition(listed.name);
    cost.span = named ? program.spec->definition(*named).name_span : program.expr(listed.expr).span;
  }
  OpenWhole(*costs, cost);
}

// Reading the clock at each step would slow an ordinary check by some percent.
void CostScope::OpenWhole(const FormulaCosts& costs, FormulaCosts::Cost& cost) {
  constexpr double kQuickSeconds = 20e-6;
  constexpr std::uint64_t kTimedEvery = 17;
  const auto timed_count = static_cast<double>(cost.evaluation_count - cost.untimed_count);
  if (cost.seconds < kQuickSeconds * timed_count && cost.evaluation_count % kTimedEvery != 0) {
    ++cost.evaluation_count;
    ++cost.untimed_count;
    return;
  }
  cost.size_max = FormulaCosts::kWhole;
  (void)Open(costs, cost, cost.span);
}

void CostScope::Begin(Interpreter& in, NodeId id, std::size_t size) {
  FormulaCosts& costs = *in.options().costs;
  FormulaCosts::Cost& cost = costs.costs_[{&in.program(), FormulaCosts::Subject::kLoop, in.node(id).origin.index}];
  cost.size_max = std::max<std::uint64_t>(cost.size_max, size != kUnlisted ? size : 1);
  if (!Open(costs, cost, in.SpanOf(id))) return;
  counting_ = size == kUnlisted ? &in : nullptr;
  asked_before_ = in.asked_count();
}

bool CostScope::Open(const FormulaCosts& costs, FormulaCosts::Cost& cost, const tla::Span& span) {
  if (std::exchange(cost.is_open, true)) {
    if (costs.listener_) costs.Notify(costs.read_seconds_());
    return false;
  }
  cost.span = span;
  ++cost.evaluation_count;
  cost_ = &cost;
  read_seconds_ = costs.read_seconds_;
  cost.opened_at = begin_seconds_ = read_seconds_();
  costs.Notify(begin_seconds_);
  return true;
}

void CostScope::End() {
  cost_->seconds += read_seconds_() - begin_seconds_;
  if (counting_ != nullptr) cost_->size_max = std::max(cost_->size_max, counting_->asked_count() - asked_before_);
  cost_->is_open = false;
}

}  // namespace kelpie::eval
