#include "checker/refine/event_stepper.h"

#include <algorithm>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "checker/refine/branch_search.h"
#include "checker/refine/coverage/coverage_tracker.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

namespace {

// A step that changes nothing rules out the least of what may follow, and logs repeat such steps often.
void SortByChange(const eval::State& from, Frontier& successors) {
  if (successors.size() < 2) return;
  std::vector<std::tuple<std::uint64_t, std::size_t, std::size_t>> order;  // hidden steps, changed variables, position
  for (const Candidate& successor : successors) {
    std::size_t changed = 0;
    for (std::size_t slot = 0; slot < from.size(); ++slot)
      changed += eval::Same(from[slot], successor.state[slot]) ? 0U : 1U;
    order.emplace_back(LengthOf(successor.hidden), changed, order.size());
  }
  std::sort(order.begin(), order.end());
  Frontier sorted;
  sorted.reserve(order.size());
  for (const auto& [hidden, changed, position] : order) sorted.push_back(std::move(successors[position]));
  successors = std::move(sorted);
}

}  // namespace

void EventStepper::KeepSome(Frontier& frontier) {
  constexpr std::size_t kKeptMax = 64;
  result_.AddGap({.limit = FrontierLimit(stepper_.budget()), .overrides = true});
  result_.limit.reset();
  frontier.resize(std::min(frontier.size(), kKeptMax));
}

Frontier EventStepper::After(const eval::State& from, const observe::Observation& event, const EventReference& where,
                             HiddenSteps::Use hidden) {
  Frontier frontier;
  result_.error.reset();
  const bool is_step = event.kind != trace::EventKind::kObserve && event.kind != trace::EventKind::kInit;
  const bool has_hidden = !hidden_.empty() && hidden == HiddenSteps::Use::kAny;
  std::span<const observe::ObservedStep> steps = event.steps;
  if (is_step && !has_hidden && !steps.empty() && steps.front().is_disjunct) {  // it needs no copy of `from`
    observe::FindPinnedValues(steps.front(), pinned_);
    stepper_.Expand(from, steps.front(), pinned_, {where}, result_, frontier);
    MergeEqual(frontier);
    if (frontier.size() > stepper_.budget().frontier_max) KeepSome(frontier);
    steps = steps.subspan(1);
  } else {
    frontier.push_back({.state = from, .tested = ~InvariantSet()});  // the caller needs no premises
    if (has_hidden) hidden_.Closure(frontier, where, &event, result_);
    if (result_.limit) KeepSome(frontier);
  }
  for (const observe::ObservedStep& step : steps) {
    const StepContext context{.where = where, .is_one_of_many = frontier.size() > 1};
    Frontier next;
    observe::FindPinnedValues(step, pinned_);
    for (Candidate& candidate : frontier) {
      if (is_step) {
        const std::size_t known = next.size();
        if (step.is_disjunct) stepper_.Expand(candidate.state, step, pinned_, context, result_, next);
        for (std::size_t i = known; i < next.size(); ++i) next[i].hidden = candidate.hidden;
      } else if (Stepper::IsObservedIn(candidate.state, step, result_)) {
        next.push_back(std::move(candidate));
      }
    }
    MergeEqual(next);
    frontier = std::move(next);
    if (frontier.size() > stepper_.budget().frontier_max) KeepSome(frontier);
  }
  if (result_.error && !first_error_) first_error_ = result_.error;
  SortByChange(from, frontier);
  return frontier;
}

void EventStepper::Step(const Frontier& frontier, const observe::ObservedStep& step, const StepContext& context,
                        CoverageTracker* coverage) {
  const bool has_branches = observe::BranchesOf(step) != nullptr;
  if (coverage != nullptr && (has_branches || context.is_one_of_many)) coverage->NoteBranching();
  if (has_branches) {
    BranchSearch search(&stepper_, step, context, result_);
    search.set_linker([&](const Candidate& from, const observe::ObservedStep* taken, Candidate& to) {
      to.owed = from.owed;
      stepper_.Link(from, taken != nullptr ? context.kind : WitnessKind::kObserve,
                    taken != nullptr ? taken->action : std::nullopt, context.where, to);
      if (taken != nullptr && coverage != nullptr) coverage->AddStep(from, *taken, to);
    });
    for (const Candidate& candidate : frontier) search.Run(candidate, next_);
    return MergeEqual(next_);
  }
  if (context.is_observation()) return stepper_.Observe(frontier, step, context.where, result_, next_);
  stepper_.Step(frontier, step, context, result_, next_);
  MergeEqual(next_);
  if (coverage == nullptr) return;
  if (next_.size() == 1) return coverage->Advance(frontier, step, next_, true);
  for (Candidate& to : next_) coverage->AddStep(frontier[to.parent], step, to);
}

void EventStepper::Advance(Frontier& frontier, const observe::Observation& event, const EventReference& where,
                           CoverageTracker* coverage) {
  result_.error.reset();
  if (!hidden_.empty()) {
    if (coverage != nullptr) coverage->NoteBranching();
    hidden_.Closure(frontier, where, &event, result_, coverage != nullptr);
    if (result_.limit) KeepSome(frontier);
  }
  const WitnessKind kind = event.kind == trace::EventKind::kObserve ? WitnessKind::kObserve : WitnessKind::kStep;
  for (const observe::ObservedStep& step : event.steps) {
    if (step.is_disjunct) Step(frontier, step, {where, kind, frontier.size() > 1}, coverage);
    if (result_.limit || next_.size() > stepper_.budget().frontier_max) KeepSome(next_);
    if (!frontier.empty()) stepper_.Recycle(frontier.front().state);
    frontier.swap(next_);
    next_.clear();
  }
  if (result_.error && !first_error_) first_error_ = result_.error;
  if (coverage != nullptr) coverage->CountFirst(frontier);
}

}  // namespace kelpie::refine
