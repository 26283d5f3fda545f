#include "checker/driver/repeat/step_trial.h"

#include <algorithm>
#include <utility>

#include "checker/driver/input/event_stream.h"
#include "checker/driver/input/trace_input.h"

namespace kelpie::driver {

namespace {

// Whether the explanations have the states before the whole event.
bool IsOneStep(const refine::CheckResult& result) {
  const refine::EventReference& event = *result.failed_at;
  const auto has_state = [](const refine::Explanation& one) { return !one.before.empty(); };
  return event.part <= 1 && (event.kind == trace::EventKind::kStep || event.kind == trace::EventKind::kObserve) &&
         std::ranges::all_of(result.explanations, has_state);
}

}  // namespace

StepTrial::StepTrial(const Reading& reading, std::size_t case_index, const refine::CheckResult& result,
                     std::shared_ptr<const report::RejectedEvent> rejected)
    : reading_(reading), case_index_(case_index), result_(result), can_tell_(IsOneStep(result)) {
  if (rejected && rejected->where.index == result.failed_at->index && rejected->where.id == result.failed_at->id)
    rejected_ = std::move(rejected);
}

void StepTrial::FindEvent(EventStream& events) {
  const trace::Event* event = events.Next();
  while (event != nullptr && events.where().index < result_.failed_at->index) event = events.Next();
  can_tell_ = event != nullptr && events.where().id == result_.failed_at->id;
  if (can_tell_)
    rejected_ = std::make_shared<const report::RejectedEvent>(report::RejectedEvent{*event, events.where()});
}

bool StepTrial::IsRejectedAlike(CheckOptions options) {
  if (!can_tell_) return false;
  options.is_frontier_only = true;
  options.is_depth_first = false;
  TraceInput input(reading_, std::move(options), {.is_corrected = true});
  TraceInput::Opened events = input.Open();
  if (!events || case_index_ >= input.spec_files().size()) return false;
  SpecSide side = input.LoadSide(input.spec_files()[case_index_]);
  if (!side.checker) return false;
  if (!rejected_) FindEvent(*events);
  if (!rejected_) return false;
  refine::Checkpoint start = side.checker->Remember();
  start.is_started = start.has_observed = true;
  for (const refine::Explanation& one : result_.explanations) start.frontier.push_back({one.before});
  side.checker->GoOnFrom(std::move(start));
  side.Feed(rejected_->event, rejected_->where);
  if (side.mapping_error || !side.checker->is_final() || side.checker->needs_orders()) return false;
  // The old states may break an invariant of the new constants, which the whole check would not.
  const refine::CheckResult again = side.checker->Finish();
  const refine::Explanation& first = result_.explanations.front();
  return again.verdict == refine::Verdict::kViolates && !again.explanations.empty() &&
         again.explanations.front().check == first.check && again.explanations.front().name == first.name;
}

}  // namespace kelpie::driver
