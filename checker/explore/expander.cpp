#include "checker/explore/expander.h"

namespace kelpie::explore {

using eval::State;

Expander::Expander(eval::Evaluator& evaluator, StateStore& store, Options options)
    : evaluator_(evaluator),
      program_(evaluator.program()),
      store_(store),
      running_(options.running),
      checker_(evaluator, store, options) {}

eval::Status Expander::Prepare(const Expander* before) {
  if (auto error = checker_.Prepare(before != nullptr ? &before->checker_ : nullptr)) return error;
  // A specification with effects sees the order of its steps, so none of them may be replayed. Nor may a step
  // whose conditions are counted.
  if (program_.next.is_valid() && running_ == nullptr && evaluator_.uses_caches() && !evaluator_.counts_truths())
    plans_.emplace(evaluator_.StepGroups(), store_, program_.spec->variables.size());
  return std::nullopt;
}

Expansion Expander::Expand(std::uint32_t index, std::uint32_t end, ExpansionLog& log) {
  log.Begin();
  const std::uint64_t between_before = evaluator_.between_count();
  if (plans_) {
    FindGroups(index, end, log);
  } else {
    store_.Load(index, state_);
    FindAllSteps(index, state_, log);
  }
  log.AddBetween(evaluator_.between_count() - between_before);
  return log.End();
}

void Expander::FindAllSteps(std::uint32_t index, const State& state, ExpansionLog& log) {
  bool goes_on = true;
  // The explorer has set the queue's length, and each new state adds to it.
  const std::uint64_t begun_count = running_ != nullptr ? store_.size() - running_->queue_count : 0;
  const auto look_at_state = [&] {
    if (running_ == nullptr) return;
    running_->LookAt(store_.level(index));
    running_->queue_count = store_.size() - begun_count;
  };
  look_at_state();
  const auto status = evaluator_.Successors(state, {.count_ways = true}, [&](const eval::Successor& next) {
    if (running_ != nullptr) ++running_->generated_count;
    goes_on = checker_.Take(index, state, next.shared_state(), next.definition, false, log);
    look_at_state();
    return goes_on;
  });
  if (goes_on && status) log.Fail(*status, false);
}

// The steps from a state, group by group: those that are remembered are made of what they change.
void Expander::FindGroups(std::uint32_t index, std::uint32_t end, ExpansionLog& log) {
  StepPlan& plan = plans_->Of(index, end);
  next_.clear();
  for (std::size_t i = 0; i < plan.questions.size(); ++i) {
    const bool goes_on = plans_->IsAnswered(plan, i) ? ReplaySteps(plan, i, log) : FindSteps(plan, i, log);
    if (!goes_on) return;
  }
}

bool Expander::FindSteps(const StepPlan& plan, std::size_t index, ExpansionLog& log) {
  const StepCache::Question& question = plan.questions[index];
  StepCache& cache = plans_->cache();
  bool goes_on = true;
  const auto visit = [&](const eval::Successor& next) {
    goes_on = checker_.Take(plan.index, plan.state, next.shared_state(), next.definition, false, log);
    if (goes_on && question.is_wanted) cache.AddStep(next.definition, next.state, checker_.row());
    return goes_on;
  };
  eval::Reads* reads = question.is_wanted ? cache.Begin(question) : nullptr;
  const auto status =
      evaluator_.GroupSuccessors(question.group, plan.state, {.count_ways = true}, visit, reads, question.element);
  if (goes_on && status) log.Fail(*status, false);
  if (goes_on && !status && question.is_wanted) cache.End();
  return goes_on && !status;
}

bool Expander::ReplaySteps(StepPlan& plan, std::size_t question, ExpansionLog& log) {
  const bool has_properties = !program_.action_properties.empty();
  for (PlannedStep& step : plan.StepsOf(question)) {
    const bool is_numbered = plans_->IsNumbered(plan, question, step);
    const bool is_looked_for = is_numbered && checker_.is_known_enough();
    const bool is_found = is_looked_for && checker_.FindRow(plan.RowOf(step), step.tag);
    const bool is_known = is_found && store_.is_numbered(checker_.found());
    if (is_found && !has_properties) {
      log.Count(step.definition);
      if (!is_known) log.AddFound(step.definition, checker_.found(), false);
      continue;
    }
    MakeNext(plan, question, step);
    const auto restore = [&] {
      for (const StepChange& change : plan.ChangesOf(question, step)) next_[change.slot] = plan.state[change.slot];
    };
    if (is_known && checker_.SatisfiesProperties(plan.state, plan.row, next_, plan.RowOf(step))) {
      log.Count(step.definition);
      restore();
      continue;
    }
    const bool goes_on = checker_.Take(plan.index, plan.state, next_, step.definition, is_looked_for && !is_found, log);
    restore();
    if (!goes_on) return false;
  }
  return true;
}

// Requires: next_ is the state but for what the last step changed, which was put back.
void Expander::MakeNext(StepPlan& plan, std::size_t question, const PlannedStep& step) {
  if (next_.empty()) next_ = plan.state;
  StepAnswer& answer = *plan.questions[question].answer;
  const std::span<const std::uint32_t> row = plan.RowOf(step);
  for (const StepChange& change : plan.ChangesOf(question, step)) {
    const std::uint32_t number = row[change.slot];
    if (number != kNoNumber) {
      next_[change.slot] = store_.value(number);
    } else if (change.is_whole) {
      next_[change.slot] = answer.PartsOf(change).front().value;
    } else {
      (void)changed_.Begin(plan.state[change.slot], answer.PartsOf(change));
      next_[change.slot] = changed_.Make();
    }
  }
}

}  // namespace kelpie::explore
