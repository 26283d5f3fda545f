#include "checker/explore/cache/step_plans.h"

#include <algorithm>

#include "checker/value/value_order.h"

namespace kelpie::explore {

using eval::Value;

StepPlan& StepPlans::Of(std::uint32_t index, std::uint32_t end) {
  if (index < first_ || index - first_ >= count_) {
    // Of several threads, states that follow one another lie apart.
    for (std::uint32_t i = index + kPlansMax; i < std::min(end, index + 2 * kPlansMax); ++i) store_.ExpectState(i);
    Make(index, std::min(kPlansMax, end - index));
  }
  return plans_[index - first_];
}

void StepPlans::Make(std::uint32_t first, std::uint32_t count) {
  first_ = first;
  cache_.ForgetWhatIsFull();
  for (std::uint32_t i = 0; i < count; ++i) store_.ExpectValues(first + i);
  for (std::uint32_t i = 0; i < count; ++i) store_.ExpectObjects(first + i);
  // More would be gone from the processor's cache when it is looked at.
  constexpr std::size_t kQuestionsMax = 48;
  count_ = 0;
  for (std::size_t asked = 0; count_ < count && asked < kQuestionsMax; ++count_) {
    Begin(plans_[count_], first + count_);
    asked += plans_[count_].questions.size();
  }
  const std::span<StepPlan> plans(plans_.data(), count_);
  const auto plan_each = [&](const auto& visit) {
    for (StepPlan& plan : plans) {
      for (std::size_t i = 0; i < plan.questions.size(); ++i) {
        if (plan.questions[i].answer != nullptr) visit(plan, i);
      }
    }
  };
  if (!store_.states_are_values()) {
    for (const StepPlan& plan : plans) ExpectChanged(plan);
  }
  plan_each([this](StepPlan& plan, std::size_t question) { PlanChanges(plan, question); });
  for (const StepPlan& plan : plans) {
    for (const PlannedChange& change : plan.changes) {
      if (change.is_hashed) store_.values().ExpectEntry(change.hash);
    }
  }
  for (const StepPlan& plan : plans) {
    for (const PlannedChange& change : plan.changes) {
      if (change.is_hashed) store_.values().ExpectObject(change.hash);
    }
  }
  plan_each([this](StepPlan& plan, std::size_t question) { PlanSteps(plan, question); });
  if (store_.states_are_values() && !store_.is_shared()) return;
  for (const StepPlan& plan : plans) {
    for (const PlannedStep& step : plan.steps) {
      if (!step.is_numbered) continue;
      if (store_.states_are_values()) {
        store_.ExpectNumber(plan.RowOf(step)[0]);
      } else {
        store_.ExpectRow(step.tag);
      }
    }
  }
}

void StepPlans::Begin(StepPlan& plan, std::uint32_t index) {
  const std::span<const std::uint32_t> row = store_.row(index);
  plan.index = index;
  plan.row.assign(row.begin(), row.end());
  plan.sum = SumOf(row);
  store_.Load(index, plan.state);
  cache_.Ask(plan.state, plan.row, plan.questions);
  plan.answered.Shrink(0);
  plan.answered.Add(plan.questions.size());
  plan.changes.Shrink(0);
  plan.steps.Shrink(0);
  plan.rows.Shrink(0);
}

void StepPlans::ExpectChanged(const StepPlan& plan) const {
  for (const StepCache::Question& question : plan.questions) {
    if (question.answer == nullptr || !question.answer->has_parts()) continue;
    for (const StepChange& change : question.answer->changes()) {
      if (!change.is_whole) cache_.ExpectChanged(change, plan.row[change.slot]);
    }
  }
}

bool StepPlans::IsAnswered(StepPlan& plan, std::size_t index) {
  StepCache::Question& question = plan.questions[index];
  if (question.answer != nullptr) return true;
  cache_.AskAgain(plan.state, plan.row, question);
  if (question.answer != nullptr) PlanChanges(plan, index);
  if (question.answer != nullptr) PlanSteps(plan, index);
  return question.answer != nullptr;
}

void StepPlans::PlanChanges(StepPlan& plan, std::size_t index) {
  StepCache::Question& question = plan.questions[index];
  if (!question.answer->has_parts()) return;
  const std::size_t before = plan.changes.size();
  plan.answered[index].change_begin = static_cast<std::uint32_t>(before);
  for (StepChange& change : question.answer->changes()) {
    if (PlanChange(plan, *question.answer, change)) continue;
    plan.changes.Shrink(before);
    question.answer = nullptr;
    question.is_wanted = false;
    return;
  }
}

bool StepPlans::PlanChange(StepPlan& plan, StepAnswer& answer, StepChange& change) {
  PlannedChange& planned = plan.changes.Add();
  planned = {};
  if (change.is_whole) return true;
  const std::uint32_t base = plan.row[change.slot];
  // Of the only variable a value is changed once, when its state is expanded.
  if (plan.row.size() > 1) planned.number = cache_.Changed(change, base);
  if (planned.number != kNoNumber) return true;
  if (!changed_.Begin(store_.value(base), answer.PartsOf(change))) return false;
  if (changed_.is_same()) {
    planned.number = base;
    return true;
  }
  planned.hash = changed_.hash();
  planned.is_hashed = true;
  store_.values().Expect(planned.hash);
  return true;
}

void StepPlans::PlanSteps(StepPlan& plan, std::size_t index) {
  StepPlan::Answered& answered = plan.answered[index];
  StepAnswer& answer = *plan.questions[index].answer;
  const std::span<const AnsweredStep> steps = answer.steps();
  const std::size_t width = plan.row.size();
  const std::uint32_t* from = plan.row.data();
  answered.step_begin = static_cast<std::uint32_t>(plan.steps.size());
  answered.step_end = static_cast<std::uint32_t>(plan.steps.size() + steps.size());
  auto row_begin = static_cast<std::uint32_t>(plan.rows.size());
  PlannedStep* planned = plan.steps.Add(steps.size());
  std::uint32_t* row = plan.rows.Add(steps.size() * width);
  std::uint32_t change_begin = 0;
  for (const AnsweredStep& step : steps) {
    *planned = {step.definition, change_begin, step.change_end, row_begin, 0, true};
    std::copy_n(from, width, row);
    if (answer.has_parts()) {
      PlanRow(plan, index, *planned);
    } else {
      std::uint64_t sum = plan.sum;
      const std::span<const StepChange> changes = answer.changes();
      for (std::uint32_t i = change_begin; i < step.change_end; ++i) ChangeRow(changes[i], changes[i].number, row, sum);
      Expect(*planned, sum);
    }
    change_begin = step.change_end;
    row_begin += static_cast<std::uint32_t>(width);
    row += width;
    ++planned;
  }
}

void StepPlans::ChangeRow(const StepChange& change, std::uint32_t number, std::uint32_t* row, std::uint64_t& sum) {
  sum += TermOf(change.slot, number) - TermOf(change.slot, row[change.slot]);
  row[change.slot] = number;
}

void StepPlans::Expect(PlannedStep& step, std::uint64_t sum) const {
  if (store_.states_are_values()) return;
  step.tag = TagOf(sum);
  store_.Expect(step.tag);
}

void StepPlans::PlanRow(StepPlan& plan, std::size_t index, PlannedStep& step) {
  StepAnswer& answer = *plan.questions[index].answer;
  PlannedChange* planned = plan.changes.data() + plan.answered[index].change_begin;
  std::uint32_t* row = plan.rows.data() + step.row_begin;
  std::copy(plan.row.begin(), plan.row.end(), row);
  std::uint64_t sum = plan.sum;
  step.is_numbered = true;
  for (std::uint32_t i = step.change_begin; i < step.change_end; ++i) {
    StepChange& change = answer.changes()[i];
    const std::uint32_t base = plan.row[change.slot];
    std::uint32_t& number = planned[i].number;
    if (number == kNoNumber) {
      number = change.is_whole ? NumberOfWhole(answer, change) : NumberOfChanged(base, answer, change, planned[i].hash);
    }
    ChangeRow(change, number, row, sum);
    step.is_numbered = step.is_numbered && number != kNoNumber;
  }
  if (step.is_numbered) Expect(step, sum);
}

std::uint32_t StepPlans::NumberOfWhole(StepAnswer& answer, StepChange& change) const {
  if (change.number != kNoNumber) return change.number;
  Value& value = answer.PartsOf(change).front().value;
  change.number = store_.NumberOf(value);
  if (change.number != kNoNumber) value = Value::Unset();
  return change.number;
}

std::uint32_t StepPlans::NumberOfChanged(std::uint32_t base, StepAnswer& answer, StepChange& change,
                                         std::uint64_t hash) {
  const std::span<StepPart> parts = answer.PartsOf(change);
  const Value& old = store_.value(base);
  const std::uint32_t number = store_.NumberBy(hash, [&](const Value& known) {
    const std::optional<bool> is_made = ChangedValue::Makes(old, parts, known);
    return is_made ? *is_made : changed_.Begin(old, parts) && changed_.Is(known);
  });
  if (number == kNoNumber) return kNoNumber;
  // From now on the change is made of what the store has.
  const Value& known = store_.value(number);
  for (StepPart& part : parts) {
    if (part.kind == eval::Reads::PartKind::kAt && part.hint < known.size() &&
        eval::Same(known.items()[part.hint], part.value)) {
      part.value = known.items()[part.hint];
    }
  }
  if (!store_.states_are_values()) cache_.NoteChanged(change, base, number);
  return number;
}

}  // namespace kelpie::explore
