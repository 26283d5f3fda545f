#include "checker/refine/explain/formula_probe.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

std::optional<FormulaProbe> FormulaProbe::Of(std::shared_ptr<eval::FormulaInstance> instance, bool truth,
                                             const resolve::ResolvedSpec& spec, const eval::State& state,
                                             std::span<const std::uint32_t> fixed) {
  if (!instance || state.size() < spec.variables.size()) return std::nullopt;
  FormulaProbe probe;
  probe.truth_ = truth;
  probe.before_ = state;
  probe.after_.assign(state.size(), eval::Value::Unset());
  for (std::uint32_t slot = 0; slot < spec.variables.size(); ++slot) {
    const auto own = instance->program->spec->FindVariable(spec.variables[slot].name);
    if (!own || std::ranges::count(fixed, slot) > 0 || state[slot].is_unset()) continue;
    if (!eval::Same(instance->before[own->index], state[slot])) return std::nullopt;
    const eval::Value& next = instance->after[own->index];
    if (!next.is_unset() && !eval::Same(next, state[slot])) probe.after_[slot] = next;
    probe.variables_.push_back({slot, own->index});
  }
  probe.instance_ = std::move(instance);
  return probe.Holds(state) == false ? std::optional(std::move(probe)) : std::nullopt;
}

std::optional<bool> FormulaProbe::Holds(const eval::State& before, const eval::State& after) const {
  KELPIE_ASSERT(variables_.empty() || variables_.back().slot < std::min(before.size(), after.size()),
                "the states are those of the specification");
  eval::State from = instance_->before;
  eval::State to = instance_->after;
  for (const auto& [slot, own] : variables_) {
    from[own] = before[slot];
    if (!to[own].is_unset()) to[own] = after[slot].is_unset() ? before[slot] : after[slot];
  }
  const std::optional<bool> truth = instance_->truth_in(from, to);
  return truth ? std::optional(*truth != truth_) : std::nullopt;
}

void KeepAlive(const std::shared_ptr<void>& evaluator, const eval::ConjunctValue& conjunct) {
  const auto keep = [&](const auto& one) {
    if (one.instance) one.instance->owner = evaluator;
  };
  keep(conjunct);
  std::ranges::for_each(conjunct.causes, keep);
  std::ranges::for_each(conjunct.enclosing, keep);
}

}  // namespace kelpie::refine
