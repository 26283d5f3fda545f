#include "checker/refine/event_stepper.h"

#include <utility>

namespace kelpie::refine {

Frontier EventStepper::After(const eval::State& from, const observe::Observation& event, const EventReference& where) {
  Frontier frontier;
  const auto give_up = [&] {
    result_.AddGap({.limit = FrontierLimit(stepper_.budget()), .overrides = true});
    result_.limit.reset();
    frontier.clear();
  };
  result_.error.reset();
  frontier.emplace_back().state = from;
  if (!hidden_.empty()) hidden_.Closure(frontier, where, &event, result_);
  if (result_.limit) give_up();
  for (const observe::ObservedStep& step : event.steps) {
    const StepContext context{.where = where, .is_one_of_many = frontier.size() > 1};
    Frontier next;
    observe::FindPinnedValues(step, pinned_);
    for (Candidate& candidate : frontier) {
      if (event.kind != trace::EventKind::kObserve) {
        if (step.is_disjunct) stepper_.Expand(candidate.state, step, pinned_, context, result_, next);
      } else if (Stepper::IsObservedIn(candidate.state, step, result_)) {
        next.push_back(std::move(candidate));
      }
    }
    MergeEqual(next);
    frontier = std::move(next);
    if (frontier.size() > stepper_.budget().frontier_max) give_up();
  }
  if (result_.error && !first_error_) first_error_ = result_.error;
  return frontier;
}

}  // namespace kelpie::refine
