// What is asked of each successor: agreement with the event, invariants, action properties.
#include <algorithm>
#include <utility>

#include "checker/eval/action/draw_enumerator.h"
#include "checker/eval/analysis/comparisons.h"
#include "checker/refine/checker.h"
#include "checker/refine/coverage/antecedents.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using observe::ObservedStep;

namespace {
constexpr std::uint64_t kAllChanged = ~std::uint64_t{0};
}

std::optional<Check> Checker::JudgeSuccessor(const State& state, const ObservedStep& step, const State& next) {
  if (const auto mismatch = observe::FirstUpdateMismatch(step, state, next)) {
    if (mismatch->is_impossible) impossible_ = mismatch;
    return Check::kEffect;
  }
  if (!FormulasHold(step, state, next)) return Check::kEffect;
  // Of several candidates each has more in common with the one before it than with what it comes from.
  const bool is_one_of_many = frontier_.size() > 1;
  if (!is_one_of_many) judged_.clear();
  const bool is_any_judged = !judged_.empty();
  const std::uint64_t changed = eval::ChangedBits(state, next);
  if (is_any_judged ? BrokenInvariant(next, &judged_) : BrokenInvariant(next, &state, changed))
    return Check::kInvariant;
  if (is_one_of_many && !(is_any_judged && !is_any_judged_)) judged_ = next;
  if (BrokenProperty(state, next, changed)) return Check::kActionProperty;
  return std::nullopt;
}

Frontier Checker::After(const State& from, const observe::Observation& observation, const EventReference& where) {
  present_.index = where.index;
  present_.id = where.id;
  step_error_.reset();
  frontier_.clear();
  frontier_.emplace_back().state = from;
  awaited_ = &observation;
  TakeHidden(where);
  if (is_final_) {
    lost_ = result_.limit;
    is_final_ = false;
    frontier_.clear();
  }
  for (const ObservedStep& step : observation.steps) {
    Frontier next;
    observe::FindPinnedValues(step, pinned_);
    for (Candidate& candidate : frontier_) {
      if (observation.kind != trace::EventKind::kObserve) {
        if (step.is_disjunct) ExpandCandidate(candidate.state, step, pinned_, next);
      } else if (IsObservedIn(candidate.state, step)) {
        next.push_back(std::move(candidate));
      }
    }
    MergeEqual(next);
    if (next.size() > budget_.frontier_max) {
      lost_ = LimitReached{"max-frontier", budget_.frontier_max, "--max-frontier"};
      next.clear();
    }
    frontier_ = std::move(next);
  }
  if (step_error_ && !met_error_) met_error_ = step_error_;
  return std::exchange(frontier_, {});
}

// The parts that read a variable that changed, or all. Steps of few kinds make a trace.
const Checker::PartsToJudge& Checker::PartsReading(std::uint64_t changed) {
  for (const PartsToJudge& known : parts_to_judge_) {
    if (known.changed == changed) return known;
  }
  constexpr std::size_t kKnownMax = 128;
  if (parts_to_judge_.size() == kKnownMax) parts_to_judge_.clear();
  PartsToJudge& parts = parts_to_judge_.emplace_back(PartsToJudge{changed, {}, {}});
  for (std::size_t i = 0; i < invariant_parts_.size(); ++i) {
    if ((invariant_reads_[i] & changed) == 0 && changed != kAllChanged) continue;
    parts.exprs.push_back(invariant_parts_[i].expr);
    parts.sources.push_back(invariant_parts_[i].source);
  }
  return parts;
}

// Identity is enough: a slot that was rebuilt to an equal value is merely looked at again.
std::optional<std::string> Checker::BrokenInvariant(const State& state, const State* known) {
  return BrokenInvariant(state, known, known != nullptr ? eval::ChangedBits(*known, state) : kAllChanged);
}

std::optional<std::string> Checker::BrokenInvariant(const State& state, const State* known, std::uint64_t changed) {
  const PartsToJudge& parts = PartsReading(changed);
  is_any_judged_ = !parts.exprs.empty();
  // Without a part, too: the evaluator follows the walk, but for what it looked at already.
  if (is_any_judged_ || (known != nullptr && known != &judged_)) {
    const auto first = evaluator_->FirstFalse(parts.exprs, state, known);
    if (!first.ok()) {
      step_error_ = first.error();
      return "";
    }
    if (first.value()) return program_->invariants[parts.sources[*first.value()]].name;
  }
  return std::nullopt;
}

// Identity is enough: the values are held, so none of them can have become another one.
bool Checker::IsKnown(const KnownStep& known, const State& state, const State& next) {
  if (known.before.empty()) return false;
  for (const std::uint32_t slot : known.part.slots) {
    if (!known.before[slot].is_same_object(state[slot]) || !known.after[slot].is_same_object(next[slot])) return false;
  }
  return true;
}

std::optional<std::string> Checker::BrokenProperty(const State& state, const State& next, std::uint64_t changed) {
  const std::vector<program::ActionProperty>& properties = program_->action_properties;
  for (std::size_t i = 0; i < properties.size(); ++i) {
    KnownStep& known = known_steps_[i];
    if ((known.watched_bits != 0 && (known.watched_bits & changed) == 0) || IsKnown(known, state, next)) continue;
    // What a refinement maps to is left alone by most steps: the subscript is the cheap half then, and asked first.
    if (known.part.is_pure && known.watched_bits != 0) {
      // Where the action is false, or has no value, the subscript decides.
      const auto is_true = known.before.empty()
                               ? evaluator_->Holds(properties[i].action, &state, &next)
                               : evaluator_->HoldsSince(properties[i].action, state, next, known.before, known.after);
      if (is_true.ok() && is_true.value()) {
        if (known.before.empty()) [[unlikely]] {
          known.before = known.after = State(state.size(), Value::Unset());
          if (const auto slot = evaluator_->VariableThatMustChange(properties[i].action))
            known.watched_bits = eval::VariableBit(*slot);
        }
        for (const std::uint32_t slot : known.part.slots) {
          known.before[slot] = state[slot];
          known.after[slot] = next[slot];
        }
        continue;
      }
    }
    const auto broken = evaluator_->FirstBroken({&properties[i], 1}, state, next);
    if (!broken.ok()) {
      step_error_ = broken.error();
      return "";
    }
    if (broken.value()) return properties[i].name;
  }
  return std::nullopt;
}

void Checker::NoteSampledDraw() {
  const std::optional<tla::Span>& draw = evaluator_->sampled_draw();
  if (!draw) [[likely]]
    return;
  NoteGap({"random", eval::DrawEnumerator::kRunsMax, "",
           "only some outcomes of the random choice at line " + std::to_string(draw->line) +
               " were tried; write it with \\E or \\in"});
}

void Checker::NoteTriviality(const State& state) {
  if (!antecedents_) {
    if (std::find(antecedent_met_.begin(), antecedent_met_.end(), false) == antecedent_met_.end()) return;
    antecedents_ = std::make_shared<Antecedents>(*program_, constants_);
  }
  antecedents_->Note(state, antecedent_met_);
}

}  // namespace kelpie::refine
