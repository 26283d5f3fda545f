#include "checker/driver/repeat/step_trial.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/driver/input/event_stream.h"
#include "checker/driver/input/trace_input.h"

namespace kelpie::driver {

namespace {

// Whether the explanations have the states before the whole event.
bool IsOneStep(const refine::CheckResult& result, const refine::EventReference& event) {
  const auto has_state = [](const refine::Explanation& one) { return !one.before.empty(); };
  return event.part <= 1 && (event.kind == trace::EventKind::kStep || event.kind == trace::EventKind::kObserve) &&
         std::ranges::all_of(result.explanations, has_state);
}

}  // namespace

StepTrial::StepTrial(Reading reading, std::size_t case_index, const report::CheckCase& checked,
                     refine::EventReference where)
    : reading_(std::move(reading)),
      case_index_(case_index),
      where_(std::move(where)),
      begins_in_init_(checked.result.event_count == 1 && !checked.result.orders),
      is_possible_(begins_in_init_ || IsOneStep(checked.result, where_)) {
  KELPIE_ASSERT(!checked.result.explanations.empty(), "the explanations have the states before the event");
  for (const refine::Explanation& one : checked.result.explanations) before_.push_back(one.before);
  if (checked.rejected && checked.rejected->where.index == where_.index && checked.rejected->where.id == where_.id)
    rejected_ = checked.rejected;
}

void StepTrial::FindEvent(EventStream& events) {
  const trace::Event* event = events.Next();
  while (event != nullptr && events.where().index < where_.index) event = events.Next();
  is_possible_ = event != nullptr && events.where().id == where_.id;
  if (is_possible_)
    rejected_ = std::make_shared<const report::RejectedEvent>(report::RejectedEvent{*event, events.where()});
}

bool StepTrial::IsAccepted(CheckOptions options) {
  if (!is_possible_) return false;
  options.is_frontier_only = true;
  options.is_depth_first = false;
  TraceInput input(reading_, std::move(options), {.is_corrected = true});
  TraceInput::Opened events = input.Open();
  if (!events || case_index_ >= input.spec_files().size()) return false;
  SpecSide side = input.LoadSide(input.spec_files()[case_index_]);
  if (!side.checker) return false;
  if (!rejected_) FindEvent(*events);
  if (!rejected_) return false;
  if (!begins_in_init_) {
    refine::Checkpoint start = side.checker->Remember();
    start.is_started = start.has_observed = true;
    for (const eval::State& state : before_) start.frontier.push_back({state});
    side.checker->GoOnFrom(std::move(start));
  }
  side.Feed(rejected_->event, rejected_->where);
  // With other constants a mapping may ignore the line, which is no step of the specification.
  return !side.is_judged() && !side.checker->needs_orders() && side.checker->event_count() == 1;
}

}  // namespace kelpie::driver
