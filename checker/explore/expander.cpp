#include "checker/explore/expander.h"

namespace kelpie::explore {

Expander::Expander(eval::Evaluator& evaluator, StateStore& store, Options options)
    : evaluator_(evaluator), store_(store), checker_(evaluator, store, options), options_(options) {}

eval::Status Expander::Prepare(const Expander* before) {
  if (auto error = checker_.Prepare(before != nullptr ? &before->checker_ : nullptr)) return error;
  // A specification with effects sees the order of its steps, so none of them may be replayed. Nor may a step
  // whose conditions are counted.
  if (evaluator_.program().next.is_valid() && uses_codes() && !evaluator_.counts_truths())
    cache_.emplace(evaluator_.StepGroups(), store_.coder(), options_.thread);
  return std::nullopt;
}

Expansion Expander::Expand(std::uint32_t index, std::uint32_t end, ExpansionLog& log) {
  log.Begin();
  const std::uint64_t between_before = evaluator_.between_count();
  if (cache_) {
    if (index - first_planned_ >= planned_count_) MakePlans(index, end);
    StepPlan& plan = plans_[index - first_planned_];
    checker_.Begin(index, plan.row);
    FollowPlan(plan, log);
  } else {
    store_.LoadRow(index, plans_[0].row);
    checker_.Begin(index, plans_[0].row);
    FindAllSteps(index, log);
  }
  log.AddBetween(evaluator_.between_count() - between_before);
  return log.End();
}

void Expander::FindAllSteps(std::uint32_t index, ExpansionLog& log) {
  bool goes_on = true;
  // The explorer has set the queue's length, and each new state adds to it.
  const std::uint64_t begun_count = options_.running != nullptr ? store_.size() - options_.running->queue_count : 0;
  const auto look_at_state = [&] {
    if (options_.running == nullptr) return;
    options_.running->LookAt(store_.level(index));
    options_.running->queue_count = store_.size() - begun_count;
  };
  look_at_state();
  const auto status = evaluator_.Successors(checker_.state(), {.count_ways = true}, [&](const eval::Successor& next) {
    if (options_.running != nullptr) ++options_.running->generated_count;
    goes_on = checker_.Take(next.shared_state(), next.definition, uses_codes(), log);
    look_at_state();
    return goes_on;
  });
  if (goes_on && status) log.Fail(*status, false);
}

// Each lookup of a state is likely to miss the processor's cache twice. The misses of several states overlap.
void Expander::MakePlans(std::uint32_t first, std::uint32_t end) {
  constexpr std::size_t kStepsMax = 48;
  first_planned_ = first;
  planned_count_ = 0;
  cache_->ForgetIfFull(options_.cache_bytes / 4);
  for (std::size_t count = 0; count < kStepsMax && planned_count_ < std::min(kPlansMax, end - first); ++planned_count_) {
    const std::uint32_t index = first + planned_count_;
    if (store_.is_shared() && index + kPlansMax < end) store_.ExpectState(index + kPlansMax);
    StepPlan& plan = plans_[planned_count_];
    store_.LoadRow(index, plan.row);
    cache_->Ask(plan);
    for (const StepPlan::Step& step : plan.steps) store_.Expect(step.tag);
    count += plan.steps.size() + plan.questions.size();
  }
  for (const StepPlan& plan : std::span(plans_).first(planned_count_)) {
    for (const StepPlan::Step& step : plan.steps) store_.ExpectRow(step.tag);
  }
}

void Expander::FollowPlan(StepPlan& plan, ExpansionLog& log) {
  std::size_t taken_count = 0;
  for (const StepPlan::Question& question : plan.questions) {
    if (!Replay(plan, taken_count, question.step_count, log) || !Evaluate(plan, question, log)) return;
    taken_count = question.step_count;
  }
  Replay(plan, taken_count, plan.step_count, log);
}

bool Expander::Evaluate(StepPlan& plan, const StepPlan::Question& question, ExpansionLog& log) {
  const std::size_t step_count = plan.steps.size();
  if (cache_->AskAgain(plan, question)) return Replay(plan, step_count, plan.steps.size(), log);
  bool goes_on = true;
  const auto visit = [&](const eval::Successor& next) {
    goes_on = checker_.Take(next.shared_state(), next.definition, true, log);
    if (goes_on && question.is_wanted) cache_->AddStep(next.definition, next.state, checker_.row());
    return goes_on;
  };
  eval::Reads* reads = question.is_wanted ? cache_->Begin(plan.row, question) : nullptr;
  const auto status = evaluator_.GroupSuccessors(question.group, checker_.state(), {.count_ways = true}, std::cref(visit),
                                                 reads, question.element);
  if (goes_on && status) log.Fail(*status, false);
  if (goes_on && !status && question.is_wanted) cache_->End();
  return goes_on && !status;
}

bool Expander::Replay(const StepPlan& plan, std::size_t begin, std::size_t end, ExpansionLog& log) {
  for (const StepPlan::Step& step : std::span(plan.steps.data() + begin, end - begin)) {
    if (!checker_.Take(plan.WritesOf(step), step.tag, step.definition, log)) return false;
  }
  return true;
}

}  // namespace kelpie::explore
