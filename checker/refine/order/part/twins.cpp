#include "checker/refine/order/part/twins.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <unordered_map>
#include <utility>

#include "checker/observe/state_terms.h"

namespace kelpie::refine {

using eval::Value;

namespace {

// All that the step claims. Nothing: it has formulas or unknown parts.
std::optional<Value> ContentOf(const observe::ObservedStep& step, bool is_branch) {
  if (!step.action || step.formulas) return std::nullopt;
  if (step.terms && (!is_branch || step.terms->plan().is_computed() || step.terms->failure())) return std::nullopt;
  std::vector<Value> content = {Value::Bool(step.may_stutter), Value::Int(step.action->paths->definition.index)};
  for (const std::optional<Value>& parameter : step.action->parameters)
    content.push_back(Value::Sequence(parameter ? std::vector{*parameter} : std::vector<Value>()));
  for (const auto& [name, value] : step.action->bound) content.push_back(Value::Sequence({Value::String(name), value}));
  for (const std::uint32_t slot : step.closed_slots) content.push_back(Value::Int(slot));
  for (const bool is_after : {false, true}) {
    for (const observe::Fact& fact : is_after ? step.updates : step.reads) {
      if (!fact.pattern.is_exact()) return std::nullopt;
      content.push_back(
          Value::Sequence({Value::Bool(is_after), Value::Int(static_cast<int>(fact.op)), Value::Int(fact.path.slot),
                           Value::Sequence(fact.path.steps), fact.pattern.value()}));
    }
  }
  return Value::Sequence(std::move(content));
}

// A line that lacks a result may have a branch of the mapping for each result.
std::optional<Value> ContentOf(const observe::Observation& event) {
  if (!event.is_seen || event.steps.size() != 1) return std::nullopt;
  std::vector<Value> content = {Value::Int(static_cast<int>(event.kind))};
  const auto add = [&](const observe::ObservedStep& step, bool is_branch) {
    std::optional<Value> own = ContentOf(step, is_branch);
    if (own) content.push_back(std::move(*own));
    return own.has_value();
  };
  const auto add_branch = [&](const auto& steps) { return steps.size() == 1 && add(steps.front(), true); };
  const auto* const branches = observe::BranchesOf(event.steps.front());
  const bool is_known =
      branches != nullptr ? std::ranges::all_of(*branches, add_branch) : add(event.steps.front(), false);
  return is_known ? std::optional(Value::Sequence(std::move(content))) : std::nullopt;
}

}  // namespace

Twins::Twins(const OrderProblem& problem, const PartOrder& order)
    : order_(order), overlooked_(problem.setup.overlooked) {
  using ByContent = std::unordered_map<Value, LocalId, eval::ValueHash, eval::ValueSame>;
  std::map<std::pair<const observe::ObservedStep*, bool>, ByContent> known;
  for (LocalId local = 0; local < order.size(); ++local) {
    const ItemId id = order[local].item;
    const OrderItem& item = problem.items[id];
    first_twin_.push_back(local);
    std::optional<Value> content = problem.is_quiet[id] || item.is_closing ? std::nullopt : ContentOf(item.observation);
    if (!content) continue;
    const bool is_relaxed = !problem.is_relaxed.empty() && problem.is_relaxed[id];
    first_twin_.back() =
        known[{item.observation.hidden.get(), is_relaxed}].try_emplace(std::move(*content), local).first->second;
  }
  std::vector<LocalId> last(order.size(), kNoLocal);
  for (LocalId local = 0; local < order.size(); ++local)
    previous_twin_.push_back(std::exchange(last[first_twin_[local]], local));
}

bool Twins::HasEarlierOutside(LocalId local, Cut cut) const {
  for (std::size_t i = 0; i < order_.width() && (local = previous_twin_[local]) != kNoLocal; ++i) {
    if (!order_.Has(cut, local) && !order_.is_optional(local)) return true;
  }
  return false;
}

bool Twins::Replaces(LocalId first, LocalId second) const {
  if (order_.is_spare(first) && order_.is_spare(second)) return true;
  if (overlooked_ == OverlookedDependence::kTwinReturns) return order_[first].early_rank < order_[second].early_rank;
  // Where the second one must happen, so must the first.
  if (first > second || (order_.is_optional(first) && !order_.is_optional(second))) return false;
  if (overlooked_ == OverlookedDependence::kTwinFutures) return true;
  const Cut own = order_.NotFuture(first);
  return std::equal(own, own + order_.width(), order_.NotFuture(second), std::less_equal<>());
}

bool Twins::IsReplaced(LocalId local, std::span<const LocalId> chosen) const {
  return std::ranges::any_of(
      chosen, [&](LocalId other) { return first_twin_[other] == first_twin_[local] && Replaces(other, local); });
}

}  // namespace kelpie::refine
