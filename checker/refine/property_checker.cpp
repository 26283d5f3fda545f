#include "checker/refine/property_checker.h"

#include <utility>

#include "checker/eval/analysis/comparisons.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;

namespace {
constexpr std::uint64_t kAllChanged = ~std::uint64_t{0};
}

PropertyChecker::PropertyChecker(eval::Evaluator& evaluator)
    : evaluator_(evaluator), program_(evaluator.program()), invariant_parts_(program::SplitInvariants(program_)) {
  for (const program::PredicatePart& part : invariant_parts_) {
    std::uint64_t& reads = invariant_reads_.emplace_back(0);
    for (const std::uint32_t slot : part.slots) reads |= eval::VariableBit(slot);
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

std::vector<resolve::ExprId> PropertyChecker::InvariantConjuncts() const {
  std::vector<resolve::ExprId> conjuncts;
  conjuncts.reserve(invariant_parts_.size());
  for (const program::PredicatePart& part : invariant_parts_) conjuncts.push_back(part.expr);
  return conjuncts;
}

// Identity is enough to find what changed: a slot that was rebuilt to an equal value is merely looked at again.
std::optional<Check> PropertyChecker::CheckStep(const State& before, const State& after, bool is_one_of_many,
                                                eval::Status& error) {
  if (!evaluator_.uses_caches()) return CheckWhole(before, after, error);
  if (!is_one_of_many) last_valid_.clear();
  const std::uint64_t changed = eval::ChangedBits(before, after);
  if (last_valid_.empty()) {
    // Also without a part to check, so that the evaluator follows the behavior.
    if (FirstFalse(PartsReading(changed), after, &before, error)) return Check::kInvariant;
    if (is_one_of_many) last_valid_ = after;
  } else if (const Parts& parts = PartsReading(eval::ChangedBits(last_valid_, after)); !parts.exprs.empty()) {
    // Of several candidates each has more in common with the one before it than with what it comes from.
    if (FirstFalse(parts, after, &last_valid_, error)) return Check::kInvariant;
    last_valid_ = after;
  }
  if (FirstBroken(before, after, changed, error)) return Check::kActionProperty;
  return std::nullopt;
}

std::optional<Check> PropertyChecker::CheckWhole(const State& before, const State& after, eval::Status& error) {
  if (BrokenInvariant(after, error)) return Check::kInvariant;
  if (BrokenProperty(before, after, error)) return Check::kActionProperty;
  return std::nullopt;
}

bool PropertyChecker::Holds(const State& before, const State& after, eval::Status& error) {
  if (!evaluator_.uses_caches()) return !CheckWhole(before, after, error);
  const std::uint64_t changed = eval::ChangedBits(before, after);
  return !FirstFalse(PartsReading(changed), after, &before, error) && !FirstBroken(before, after, changed, error);
}

std::optional<std::string> PropertyChecker::BrokenInvariant(const State& state, eval::Status& error) {
  if (invariant_parts_.empty()) return std::nullopt;
  return FirstFalse(PartsReading(kAllChanged), state, nullptr, error);
}

std::optional<std::string> PropertyChecker::BrokenProperty(const State& before, const State& after,
                                                           eval::Status& error) {
  return FirstBroken(before, after, eval::ChangedBits(before, after), error);
}

// The parts that read a variable that changed, or all.
const PropertyChecker::Parts& PropertyChecker::PartsReading(std::uint64_t changed) {
  parts_.exprs.clear();
  parts_.sources.clear();
  for (std::size_t i = 0; i < invariant_parts_.size(); ++i) {
    if ((invariant_reads_[i] & changed) == 0 && changed != kAllChanged) continue;
    parts_.exprs.push_back(invariant_parts_[i].expr);
    parts_.sources.push_back(invariant_parts_[i].source);
  }
  return parts_;
}

std::optional<std::string> PropertyChecker::FirstFalse(const Parts& parts, const State& state, const State* known,
                                                       eval::Status& error) {
  const auto first = evaluator_.FirstFalse(parts.exprs, state, known);
  if (!first.ok()) {
    error = first.error();
    return "";
  }
  if (first.value()) return program_.invariants[parts.sources[*first.value()]].name;
  return std::nullopt;
}

// Identity is enough: the values are held, so none of them can have become another one.
bool PropertyChecker::KnownStep::Is(const State& state, const State& next) const {
  if (before.empty()) return false;
  for (const std::uint32_t slot : part.slots) {
    if (!before[slot].is_same_object(state[slot]) || !after[slot].is_same_object(next[slot])) return false;
  }
  return true;
}

std::optional<std::string> PropertyChecker::FirstBroken(const State& state, const State& next, std::uint64_t changed,
                                                        eval::Status& error) {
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
    if (!broken.ok()) {
      error = broken.error();
      return "";
    }
    if (broken.value()) return properties[i].name;
  }
  return std::nullopt;
}

}  // namespace kelpie::refine
