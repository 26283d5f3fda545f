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
      constraints_(evaluator, program::SplitConstraints(program_), store.coder(), options.cache_bytes / 12),
      invariants_(evaluator, program::SplitInvariants(program_), store.coder(), options.cache_bytes / 12),
      properties_(evaluator, store.coder(), options.cache_bytes / 12),
      decoder_(store.coder(), options.cache_bytes / 2) {  // the half of key_, since a store with keys is not split
  probe_.thread = options.thread;
}

eval::Status SuccessorChecker::Prepare(const SuccessorChecker* before) {
  if (before != nullptr) {
    key_.PrepareAs(before->key_);
  } else if (auto error = key_.Prepare()) {
    return error;
  }
  is_known_enough_ = constraints_.is_pure() && program_.action_constraints.empty() && program_.action_properties.empty();
  return std::nullopt;
}

bool SuccessorChecker::Take(State& next, resolve::DefinitionId definition, bool interns, ExpansionLog& log) {
  const State& state = state_.values();
  const bool is_found = store_.FindShared(probe_, next, parent_, &state, interns);
  changed_ = eval::ChangedBits(state, next);
  // The caches of loops compare objects, so the formulas must see the store's leaves, and not equal copies of them.
  if (interns) {
    next_.Reset(probe_.row, state_, changed_);
  } else {
    next_.Reset(probe_.row, &next);
  }
  return TakeNext(definition, is_found, log);
}

bool SuccessorChecker::Take(std::span<const ColumnWrite> writes, std::uint32_t tag, resolve::DefinitionId definition,
                            ExpansionLog& log) {
  const bool is_found = store_.FindChanged(probe_, parent_, writes, tag);
  if (is_found && is_known_enough_) {
    log.Count(definition);
    const bool is_known = store_.is_numbered(probe_.found);
    if (!is_known || options_.keeps_known) log.AddFound(definition, probe_.found, is_known);
    return true;
  }
  probe_.row.assign(state_.row().begin(), state_.row().end());
  changed_ = 0;
  for (const auto [column, code] : writes) {
    if (std::exchange(probe_.row[column], code) != code) changed_ |= eval::VariableBit(store_.layout().slot_of(column));
  }
  next_.Reset(probe_.row, state_, changed_);
  return TakeNext(definition, is_found, log);
}

bool SuccessorChecker::TakeNext(resolve::DefinitionId definition, bool is_found, ExpansionLog& log) {
  JudgedStep& step = step_;
  step.definition = definition;
  log.Count(definition);
  const bool goes_on = Judge(is_found, step);
  const bool is_new = step.known == kNoParent && step.kept == kNoParent && step.waiting == kNoParent;
  // Where there are several threads, everybody who finds a broken state has to tell. Which of the states of one key is
  // kept is for who merges to say.
  const bool is_kept =
      is_new && step.is_in_model && !error_ && is_plain() && !(store_.is_shared() && step.broken_invariant);
  if (is_kept) Keep(step);
  const bool is_broken = !goes_on || step.broken_invariant || step.broken_property;
  const bool is_wanted = step.is_in_model && (is_new ? !is_kept : step.is_other && options_.keeps_known);
  if (step.waiting != kNoParent && !is_broken) {
    // The first state that leads there is merged first, and tells.
    const bool is_told = !options_.keeps_known && store_.waiting().from(step.waiting) < parent_;
    if (step.is_in_model && !is_told) log.AddWaiting(definition, step.waiting);
  } else if (is_wanted && !is_broken && store_.is_at_work()) {
    store_.NumberKeyed(probe_, next_.values(), step.key);
    log.AddWaiting(definition, store_.Wait(probe_, parent_));
  } else if (is_broken || is_wanted) {
    if (step.waiting != kNoParent) LoadKey(step);
    step.next = next_.values();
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
bool SuccessorChecker::Judge(bool is_found, JudgedStep& step) {
  step.broken_property.reset();
  if (!JudgeState(is_found, step)) return false;
  if (program_.action_properties.empty() || options_.leaves_out_broken) return true;
  LookAt(store_.level(parent_));
  return JudgeProperties(step) && (!step.broken_property || options_.continues);
}

bool SuccessorChecker::JudgeProperties(JudgedStep& step) {
  const auto broken = properties_.FirstBroken(state_, next_);
  if (!broken.ok()) return FailWith(broken.error());
  if (!broken.value()) return true;
  step.broken_property = static_cast<std::uint32_t>(*broken.value());
  step.next = next_.values();
  return true;
}

bool SuccessorChecker::JudgeState(bool is_found, JudgedStep& step) {
  step.broken_invariant.reset();
  step.kept = kNoParent;
  step.waiting = kNoParent;
  step.is_other = false;
  // The key of a known state may be another one by now, where a VIEW reads how far the exploration is.
  step.known = is_found && (is_plain() || options_.running == nullptr) ? probe_.found : kNoParent;
  if (step.known != kNoParent && !store_.is_numbered(step.known)) {
    // Judged by who has added it, but for this step.
    step.kept = std::exchange(step.known, kNoParent);
    return JudgeModel(true, step);
  }
  if (step.known == kNoParent && !is_plain() && store_.is_at_work() && probe_.is_located) {
    step.waiting = store_.waiting().Find(probe_.row, probe_.tag);
    if (step.waiting != kNoParent) return JudgeModel(true, step);
  }
  LookAt(store_.LevelAfter(parent_));
  if (!JudgeModel(step.known != kNoParent, step)) return false;
  LookAt(store_.LevelAfter(parent_));
  if (!is_plain() && step.is_in_model && step.known == kNoParent) {
    key_.ForgetIfFull(options_.cache_bytes / 2);
    auto key = key_.Of(next_.values());
    if (!key.ok()) return FailWith(key.error());
    step.key = std::move(key.value());
    if (store_.FindKey(probe_, step.key)) step.known = probe_.found;
    step.is_other = step.known != kNoParent && probe_.is_other;
  }
  if (step.known != kNoParent) return true;
  const bool is_kept_now = options_.running != nullptr || (!is_plain() && !store_.is_at_work());
  if (is_kept_now && step.is_in_model) Keep(step);
  return JudgeInvariants(step);
}

bool SuccessorChecker::JudgeModel(bool is_stored, JudgedStep& step) {
  step.is_in_model = true;
  if (!is_stored || !constraints_.is_pure()) {
    const auto first = constraints_.FirstFalse(next_, parent_ == kNoParent ? nullptr : &state_, changed_);
    if (!first.ok()) return FailWith(first.error());
    step.is_in_model = !first.value().has_value();
  }
  if (parent_ == kNoParent) return true;
  if (options_.running != nullptr) LookAt(static_cast<std::uint32_t>(*options_.running->level - 1));
  for (std::size_t i = 0; step.is_in_model && i < program_.action_constraints.size(); ++i) {
    const auto holds = evaluator_.Holds(program_.Body(program_.action_constraints[i]), &state_.values(), &next_.values());
    if (!holds.ok()) return FailWith(holds.error());
    step.is_in_model = holds.value();
  }
  if (!step.is_in_model || !options_.leaves_out_broken || program_.action_properties.empty()) return true;
  if (!JudgeProperties(step)) return false;
  step.is_in_model = !step.broken_property;
  return true;
}

// Requires: the probe has looked for the state.
void SuccessorChecker::Keep(JudgedStep& step) {
  const std::uint32_t level = store_.LevelAfter(parent_);
  if (is_plain() && probe_.is_located) {
    store_.AddLocated(probe_, parent_, level);
  } else if (is_plain()) {
    store_.Add(probe_, next_.values(), parent_, level);
  } else {
    store_.NumberKeyed(probe_, next_.values(), step.key);
    (void)store_.PutKeyedRow(probe_, parent_, level);
  }
  step.kept = probe_.found;
  if (options_.running == nullptr) return;
  eval::RunningExploration& running = *options_.running;
  running.distinct_count = store_.size();
  running.diameter = std::max<std::uint64_t>(running.diameter, level);
  if (parent_ == kNoParent) running.queue_count = running.initial_count = store_.size();
}

// The parent satisfies every invariant, unless the search continues past violations: only what reads a slot that differs is looked at.
bool SuccessorChecker::JudgeInvariants(JudgedStep& step) {
  const auto first = invariants_.FirstFalse(next_, options_.continues || parent_ == kNoParent ? nullptr : &state_, changed_);
  if (!first.ok()) return FailWith(first.error());
  if (first.value()) step.broken_invariant = static_cast<std::uint32_t>(*first.value());
  return !step.broken_invariant || options_.continues;
}

void SuccessorChecker::JudgeInitial(const State& state, JudgedStep& step, std::optional<eval::EvalError>& error) {
  step = {};
  step.next = state;
  parent_ = kNoParent;
  const bool is_found = store_.FindShared(probe_, step.next, kNoParent, nullptr);
  next_.Reset(probe_.row, &step.next);
  (void)JudgeState(is_found, step);
  if (!error_ && is_plain() && step.is_in_model && step.known == kNoParent && step.kept == kNoParent) Keep(step);
  error = std::move(error_);
  error_.reset();
}

}  // namespace kelpie::explore
