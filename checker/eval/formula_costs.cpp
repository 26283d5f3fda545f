#include "checker/eval/formula_costs.h"

#include <algorithm>

namespace kelpie::eval {

const FormulaCosts::Cost* FormulaCosts::Dominant(double seconds) const {
  double most = 0;
  for (const auto& [expression, cost] : costs_) most = std::max(most, cost.seconds);
  const double least = std::max(most / 2, seconds / 5);
  const Cost* innermost = nullptr;
  for (const auto& [expression, cost] : costs_) {
    if (cost.seconds > least && (innermost == nullptr || cost.seconds < innermost->seconds)) innermost = &cost;
  }
  return innermost;
}

void CostScope::Begin(Interpreter& in, NodeId id, std::size_t size) {
  FormulaCosts::Cost& cost = in.options().costs->costs_[{&in.program(), in.node(id).origin.index}];
  if (size != kUnlisted) cost.size_max = std::max<std::uint64_t>(cost.size_max, size);
  if (std::exchange(cost.is_open, true)) return;
  cost.span = in.SpanOf(id);
  ++cost.evaluation_count;
  cost_ = &cost;
  counting_ = size == kUnlisted ? &in : nullptr;
  asked_before_ = in.asked_count();
  read_seconds_ = in.options().costs->read_seconds_;
  begin_seconds_ = read_seconds_();
}

void CostScope::End() {
  cost_->seconds += read_seconds_() - begin_seconds_;
  if (counting_ != nullptr) cost_->size_max = std::max(cost_->size_max, counting_->asked_count() - asked_before_);
  cost_->is_open = false;
}

}  // namespace kelpie::eval
