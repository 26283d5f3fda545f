#include "checker/explore/successor_checker.h"

#include <algorithm>
#include <utility>

namespace kelpie::explore {

using eval::State;

SuccessorChecker::SuccessorChecker(eval::Evaluator& evaluator, StateStore& store, Options options)
    : evaluator_(evaluator),
      program_(evaluator.program()),
      store_(store),
      options_(options),
      key_(evaluator),
      constraints_(evaluator, program::SplitConstraints(program_)),
      invariants_(evaluator, program::SplitInvariants(program_)),
      properties_(evaluator) {
  probe_.thread = options.thread;
}

eval::Status SuccessorChecker::Prepare(const SuccessorChecker* before) {
  if (before != nullptr) {
    key_.PrepareAs(before->key_);
  } else if (auto error = key_.Prepare()) {
    return error;
  }
  is_known_enough_ = constraints_.is_pure() && !options_.keeps_known && program_.action_constraints.empty() &&
                     !options_.leaves_out_broken;
  const std::size_t variable_count = program_.spec->variables.size();
  numbers_new_ = evaluator_.uses_caches() && options_.running == nullptr && is_plain() && variable_count > 1 &&
                 constraints_.is_pure() && program_.action_constraints.empty() && !options_.leaves_out_broken;
  return std::nullopt;
}

bool SuccessorChecker::Take(std::uint32_t index, const State& state, State& next, resolve::DefinitionId definition,
                            bool is_looked_for, ExpansionLog& log) {
  JudgedStep& step = step_;
  step.definition = definition;
  log.Count(definition);
  const bool goes_on = Judge(index, state, next, is_looked_for, step);
  const bool is_new = step.known == kNoParent && step.kept == kNoParent && step.waiting == kNoParent;
  // Where there are several threads, everybody who finds a broken state has to tell. Which of the states of one key is
  // kept is for who merges to say.
  const bool is_kept =
      is_new && step.is_in_model && !error_ && is_plain() && !(store_.is_shared() && step.broken_invariant);
  if (is_kept) Keep(next, index, step);
  const bool is_broken = !goes_on || step.broken_invariant || step.broken_property;
  const bool is_wanted = step.is_in_model && (is_new ? !is_kept : step.is_other && options_.keeps_known);
  if (step.waiting != kNoParent && !is_broken) {
    // The first state that leads there is merged first, and tells.
    const bool is_told = !options_.keeps_known && store_.waiting().from(step.waiting) < index;
    if (step.is_in_model && !is_told) log.AddWaiting(definition, step.waiting);
  } else if (is_wanted && !is_broken && store_.is_at_work()) {
    store_.NumberKeyed(probe_, next, step.key);
    log.AddWaiting(definition, store_.Wait(probe_, index));
  } else if (is_broken || is_wanted) {
    if (step.waiting != kNoParent) LoadKey(step);
    step.next = next;
    log.AddJudged(step);
  } else if (step.is_in_model && (step.known == kNoParent || options_.keeps_known)) {
    const bool is_known = step.known != kNoParent;
    log.AddFound(definition, is_known ? step.known : step.kept, is_known);
  }
  if (error_) {
    log.Fail(*error_, true);
    error_.reset();
  }
  return goes_on;
}

void SuccessorChecker::LoadKey(JudgedStep& step) const {
  step.key.clear();
  for (const std::uint32_t number : store_.waiting().row(step.waiting).last(key_.width()))
    step.key.push_back(store_.value(number));
}

// A state that is known satisfies the constraints and the invariants, whose truth is then not asked for. States
// that the constraints cut off are checked, as TLC does, and not kept.
bool SuccessorChecker::Judge(std::uint32_t index, const State& state, State& next, bool is_looked_for,
                             JudgedStep& step) {
  step.broken_property.reset();
  if (!JudgeState(index, &state, next, is_looked_for, step)) return false;
  if (program_.action_properties.empty() || options_.leaves_out_broken) return true;
  LookAt(store_.level(index));
  return JudgeProperties(index, state, next, step) && (!step.broken_property || options_.continues);
}

bool SuccessorChecker::JudgeProperties(std::uint32_t index, const State& state, const State& next, JudgedStep& step) {
  const auto broken = properties_.FirstBroken(state, store_.row(index), next, probe_.row);
  if (!broken.ok()) return FailWith(broken.error());
  if (!broken.value()) return true;
  step.broken_property = static_cast<std::uint32_t>(*broken.value());
  step.next = next;
  return true;
}

bool SuccessorChecker::JudgeState(std::uint32_t parent, const State* parent_state, State& next, bool is_looked_for,
                                  JudgedStep& step) {
  step.broken_invariant.reset();
  step.kept = kNoParent;
  step.waiting = kNoParent;
  step.is_other = false;
  const bool is_found = !is_looked_for && store_.FindShared(probe_, next, parent, parent_state);
  // The key of a known state may be another one by now, where a VIEW reads how far the exploration is.
  step.known = is_found && (is_plain() || options_.running == nullptr) ? probe_.found : kNoParent;
  if (step.known != kNoParent && !store_.is_numbered(step.known)) {
    // Judged by who has added it, but for this step.
    step.kept = std::exchange(step.known, kNoParent);
    return JudgeModel(parent, parent_state, next, true, step);
  }
  if (step.known == kNoParent && !is_plain() && store_.is_at_work() && probe_.is_located) {
    step.waiting = store_.waiting().Find(probe_.row, probe_.tag);
    if (step.waiting != kNoParent) return JudgeModel(parent, parent_state, next, true, step);
  }
  if (step.known == kNoParent && parent != kNoParent && numbers_new_) store_.NumberNew(probe_, next);
  LookAt(LevelAfter(parent));
  if (!JudgeModel(parent, parent_state, next, step.known != kNoParent, step)) return false;
  LookAt(LevelAfter(parent));
  if (!is_plain() && step.is_in_model && step.known == kNoParent) {
    auto key = key_.Of(next);
    if (!key.ok()) return FailWith(key.error());
    step.key = std::move(key.value());
    key_.NumbersOfKey(probe_.row, probe_.key_row);
    if (store_.FindKey(probe_, step.key)) step.known = probe_.found;
    step.is_other = step.known != kNoParent && probe_.is_other;
  }
  if (step.known != kNoParent) return true;
  const bool is_kept_now = options_.running != nullptr || (!is_plain() && !store_.is_at_work());
  if (is_kept_now && step.is_in_model) Keep(next, parent, step);
  return JudgeInvariants(next, parent_state, step);
}

bool SuccessorChecker::JudgeModel(std::uint32_t parent, const State* from, const State& next, bool is_stored,
                                  JudgedStep& step) {
  step.is_in_model = true;
  if (!is_stored || !constraints_.is_pure()) {
    const auto first = constraints_.FirstFalse(next, probe_.row, nullptr);
    if (!first.ok()) return FailWith(first.error());
    step.is_in_model = !first.value().has_value();
  }
  if (from == nullptr) return true;
  if (options_.running != nullptr) LookAt(static_cast<std::uint32_t>(*options_.running->level - 1));
  for (std::size_t i = 0; step.is_in_model && i < program_.action_constraints.size(); ++i) {
    const auto holds = evaluator_.Holds(program_.Body(program_.action_constraints[i]), from, &next);
    if (!holds.ok()) return FailWith(holds.error());
    step.is_in_model = holds.value();
  }
  if (!step.is_in_model || !options_.leaves_out_broken || program_.action_properties.empty()) return true;
  if (!JudgeProperties(parent, *from, next, step)) return false;
  step.is_in_model = !step.broken_property;
  return true;
}

// Requires: the probe has looked for the state.
void SuccessorChecker::Keep(const State& next, std::uint32_t parent, JudgedStep& step) {
  const std::uint32_t level = LevelAfter(parent);
  if (is_plain()) {
    store_.Add(probe_, next, parent, level);
  } else {
    store_.NumberKeyed(probe_, next, step.key);
    (void)store_.PutKeyedRow(probe_, parent, level);
  }
  step.kept = probe_.found;
  if (options_.running == nullptr) return;
  eval::RunningExploration& running = *options_.running;
  running.distinct_count = store_.size();
  running.diameter = std::max<std::uint64_t>(running.diameter, level);
  if (parent == kNoParent) running.queue_count = running.initial_count = store_.size();
}

// `known` satisfies every invariant: only what reads a slot that differs is looked at.
bool SuccessorChecker::JudgeInvariants(const State& next, const State* known, JudgedStep& step) {
  const auto first = invariants_.FirstFalse(next, probe_.row, options_.continues ? nullptr : known);
  if (!first.ok()) return FailWith(first.error());
  if (first.value()) step.broken_invariant = static_cast<std::uint32_t>(*first.value());
  return !step.broken_invariant || options_.continues;
}

void SuccessorChecker::JudgeInitial(const State& state, JudgedStep& step, std::optional<eval::EvalError>& error) {
  step = {};
  step.next = state;
  State judged = state;
  (void)JudgeState(kNoParent, nullptr, judged, false, step);
  error = std::move(error_);
  error_.reset();
}

}  // namespace kelpie::explore
