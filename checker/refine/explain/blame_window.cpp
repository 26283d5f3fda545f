#include "checker/refine/explain/blame_window.h"

#include <algorithm>
#include <utility>

#include "checker/refine/explain/replayed_search.h"

namespace kelpie::refine {

void BlameWindow::KeepFrontier(const Frontier& frontier, std::size_t position, bool is_first) {
  if (position == 0) knows_all_arguments_ = is_first;
  if (starts_[1].position != position) std::swap(starts_[0], starts_[1]);
  starts_[1] = {.position = position, .is_initial = is_first};
  for (const Candidate& candidate : frontier) starts_[1].frontier.push_back({candidate.state, candidate.hidden});
}

void BlameWindow::NoteEvent(const EventReference& where, RecentEvents& recent) {
  constexpr std::size_t kMeasuredCount = 64;
  constexpr std::size_t kStride = 7;  // some of the measured events are of the same file
  const std::size_t position = recent.end();
  if (is_given_up_) {
    recent.at(position - RecentEvents::kCount).step = {};
    return;
  }
  // Until the window is full, this step is empty.
  if (const observe::ObservedStep& dropped = recent.present().step; dropped.terms) {
    knows_all_arguments_ = false;
  } else if (dropped.action) {
    (dropped_arguments_ ? *dropped_arguments_ : dropped_arguments_.emplace()).Add(*dropped.action);
  }
  if (position % kMeasuredCount != 0 || position == 0) return;
  for (std::size_t earlier = position - kMeasuredCount; earlier < position; earlier += kStride) {
    const MetEvent& other = recent.at(earlier);
    if (where.offset > other.offset + kMeasuredCount * kEventBytesMax && other.file == where.file) is_given_up_ = true;
  }
}

std::optional<ArgumentFilter> BlameWindow::ArgumentsBefore(const Start& start, const RecentEvents& recent) const {
  if (start.is_initial || !knows_all_arguments_ || recent.begin() > 0) return std::nullopt;
  ArgumentFilter filter = dropped_arguments_.value_or(ArgumentFilter());
  for (std::size_t i = std::max(recent.end(), kLength) - kLength; i < start.position; ++i) {
    const observe::ObservedStep& step = recent.at(i).step;
    if (step.terms) return std::nullopt;
    if (step.action) filter.Add(*step.action);
  }
  return filter;
}

std::optional<CheckResult> BlameWindow::Replay(Stepper& stepper, const RecentEvents& recent,
                                               observe::Observation rejected, const EventReference& where,
                                               std::uint64_t step_count_max) const {
  const auto is_usable = [&](const Start& start) {
    return !start.frontier.empty() && start.position >= recent.begin() && recent.end() - start.position < kLength &&
           recent.end() - start.position < step_count_max;
  };
  const auto* const start = std::ranges::find_if(starts_, is_usable);
  if (is_given_up_ || start == starts_.end() || program::HasEffects(stepper.program())) return std::nullopt;
  ReplayedSearch replay(stepper, start->frontier);
  replay.stepper().unkept_arguments() = ArgumentsBefore(*start, recent);
  FrontierSearch& search = replay.search();
  search.KeepSteps(start->is_initial ? 0 : std::max<std::uint64_t>(start->position, 1));
  for (std::size_t i = start->position; i < recent.end(); ++i) {
    const MetEvent& met = recent.at(i);
    observe::Observation observation{
        met.is_observation ? trace::EventKind::kObserve : trace::EventKind::kStep, {met.step}, true, met.hidden};
    search.Advance(observation, met.where());
    if (search.verdict().is_final()) return std::nullopt;
  }
  search.Advance(rejected, where);
  return std::move(search.verdict().report());
}

}  // namespace kelpie::refine
