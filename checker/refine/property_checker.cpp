#include "checker/refine/property_checker.h"

#include <algorithm>
#include <utility>

#include "checker/eval/action/false_assertion.h"
#include "checker/eval/analysis/comparisons.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;

PropertyChecker::PropertyChecker(eval::Evaluator& evaluator) : evaluator_(evaluator), program_(evaluator.program()) {
  for (const program::PredicatePart& part : program::SplitInvariants(program_)) {
    conjuncts_.push_back(part.expr);
    invariant_of_.push_back(part.source);
  }
  for (program::PredicatePart& part : program::PropertyActions(program_)) {
    KnownStep& known = known_steps_.emplace_back();
    const resolve::ExprId subscript = program_.action_properties[part.source].subscript;
    const std::vector<bool> reads = program::VariablesRead(program_, subscript);
    const bool is_watched = evaluator.uses_caches() && program::IsVariables(program_, subscript);
    for (std::uint32_t slot = 0; is_watched && slot < reads.size(); ++slot) {
      if (reads[slot]) known.watched_bits |= eval::VariableBit(slot);
    }
    known.part = std::move(part);
  }
}

std::optional<Check> PropertyChecker::CheckStep(const State& before, const State& after, eval::Status& error) {
  if (FirstFalse(after, &before, error)) return Check::kInvariant;
  if (BrokenProperty(before, after, error)) return Check::kActionProperty;
  return std::nullopt;
}

std::optional<std::string> PropertyChecker::FirstFalse(const State& state, const State* known, eval::Status& error) {
  if (conjuncts_.empty()) return std::nullopt;
  const auto first = evaluator_.FirstFalse(conjuncts_, state, known);
  if (!first.ok()) {
    for (std::size_t i = 0; eval::IsFalseAssertion(program_, first.error()) && i < conjuncts_.size(); ++i) {
      if (!evaluator_.Holds(conjuncts_[i], &state).value_or(false)) return program_.invariants[invariant_of_[i]].name;
    }
    error = first.error();
    return "";
  }
  if (first.value()) return program_.invariants[invariant_of_[*first.value()]].name;
  return std::nullopt;
}

void PropertyChecker::SuspendInvariants(const Frontier& frontier) {
  for (std::size_t i = 0; i < conjuncts_.size(); ++i) suspended_.emplace_back(conjuncts_[i], invariant_of_[i]);
  conjuncts_.clear();
  invariant_of_.clear();
  ResumeInvariants(frontier);
}

void PropertyChecker::ResumeInvariants(const Frontier& frontier) {
  const std::size_t count = std::erase_if(suspended_, [&](const auto& conjunct) {
    for (const Candidate& candidate : frontier) {
      if (!evaluator_.Holds(conjunct.first, &candidate.state).value_or(false)) return false;
    }
    const auto at = std::ranges::upper_bound(invariant_of_, conjunct.second) - invariant_of_.begin();
    conjuncts_.insert(conjuncts_.begin() + at, conjunct.first);
    invariant_of_.insert(invariant_of_.begin() + at, conjunct.second);
    return true;
  });
  if (count == 0) return;
  // The cached clock intervals of these conjuncts have missed steps. A state of no behavior discards them.
  const State none(program_.spec->variables.size(), Value::Unset());
  (void)evaluator_.FirstFalse({}, none, &none);
}

std::set<std::string> PropertyChecker::SuspendedInvariants() const {
  std::set<std::string> names;
  for (const auto& [conjunct, invariant] : suspended_) names.insert(program_.invariants[invariant].name);
  return names;
}

// Identity is enough: the values are held, so none of them can have become another one.
bool PropertyChecker::KnownStep::Is(const State& state, const State& next) const {
  if (before.empty()) return false;
  for (const std::uint32_t slot : part.slots) {
    if (!before[slot].is_same_object(state[slot]) || !after[slot].is_same_object(next[slot])) return false;
  }
  return true;
}

std::optional<std::string> PropertyChecker::BrokenProperty(const State& state, const State& next, eval::Status& error) {
  const std::uint64_t changed = eval::ChangedBits(state, next);
  const std::vector<program::ActionProperty>& properties = program_.action_properties;
  for (std::size_t i = 0; i < properties.size(); ++i) {
    KnownStep& known = known_steps_[i];
    if ((known.watched_bits != 0 && (known.watched_bits & changed) == 0) || known.Is(state, next)) continue;
    // What a refinement maps to is left alone by most steps: the subscript is the cheap half then, and asked first.
    if (known.part.is_pure && known.watched_bits != 0) {
      // Where the action is false, or has no value, the subscript decides.
      const auto is_true = known.before.empty()
                               ? evaluator_.Holds(properties[i].action, &state, &next)
                               : evaluator_.HoldsSince(properties[i].action, state, next, known.before, known.after);
      if (is_true.ok() && is_true.value()) {
        if (known.before.empty()) [[unlikely]] {
          known.before = known.after = State(state.size(), Value::Unset());
          if (const auto slot = evaluator_.VariableThatMustChange(properties[i].action))
            known.watched_bits = eval::VariableBit(*slot);
        }
        for (const std::uint32_t slot : known.part.slots) {
          known.before[slot] = state[slot];
          known.after[slot] = next[slot];
        }
        continue;
      }
    }
    const auto broken = evaluator_.FirstBroken({&properties[i], 1}, state, next);
    if (!broken.ok() && !eval::IsFalseAssertion(program_, broken.error())) {
      error = broken.error();
      return "";
    }
    if (!broken.ok() || broken.value()) return properties[i].name;
  }
  return std::nullopt;
}

}  // namespace kelpie::refine
