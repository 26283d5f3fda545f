// Follows one order of events by the frontier while that is small, and depth first when it grows.
//
//   AdaptiveSearch search(stepper, frontier_search);
//   for (...) search.Advance(observation, where);          // until the verdict is final
//   search.Finish();
//
// The PathSearch only proposes states. The FrontierSearch lags behind it by the pending events, and takes each of them
// later: with its whole frontier where that fits, or else along the path. So the verdict, the explanation and the
// witness come from the FrontierSearch alone, and whatever it can decide by itself is still decided.
// Invariant: unless `is_narrowed_`, the frontier holds all states before the first pending event.
// Memory: twice Budget::backtrack_max events, and what the PathSearch holds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/refine/backtrack/path_search.h"
#include "checker/refine/backtrack/pending_event.h"
#include "checker/refine/event_stepper.h"
#include "checker/refine/frontier_search.h"

namespace kelpie::refine {

// Whether the depth-first search would have had to go back further than --max-backtrack.
[[nodiscard]] bool IsBacktrackLimit(const LimitReached& limit);

class AdaptiveSearch {
 public:
  // `stepper`: that of `search`. Both outlive the object.
  AdaptiveSearch(Stepper& stepper, FrontierSearch& search);

  // As FrontierSearch::Advance. When it returns, the event is explained or the verdict is final.
  void Advance(observe::Observation& observation, const EventReference& where);
  void Finish();
  // The rejected event was tried in some states only, so a repair may help in another one.
  [[nodiscard]] bool is_rejected_by_path() const { return is_rejected_by_path_; }
  // Allows two shortcuts: to drop the other states of old events as soon as they cost more than the path, and not only
  // when the frontier overflows; and to give up early in favor of a directed search. Each sets the flag, which outlives
  // the object. If the verdict is neither conforms nor violates after that, a search without shortcuts may still
  // decide.
  void AllowShortcuts(bool& has_taken_one) { has_taken_shortcut_ = &has_taken_one; }
  // The search has stopped because hidden steps lead to too many states. A directed search may find those that matter.
  [[nodiscard]] bool needs_directed_search() const { return needs_directed_search_; }
  // The frontier lags behind the events, or has lost states to a path.
  [[nodiscard]] bool has_left_frontier() const { return path_ != nullptr || has_followed_path_; }

 private:
  [[nodiscard]] bool PrefersPath(const observe::Observation& observation, const EventReference& where);
  // By the frontier, or else the directed search takes over.
  void AdvanceOrHandOver(observe::Observation& observation, const EventReference& where);
  [[nodiscard]] bool has_first_turn() const;
  // Whether the depth-first search gives up early, because a directed one follows and a thorough one can.
  [[nodiscard]] bool gives_up_early() const {
    return has_taken_shortcut_ != nullptr && !needs_all_states_ && !budget_.hidden.actions.empty() &&
           budget_.strategy == Strategy::kAdaptive;
  }
  void AdvanceByPath(const observe::Observation& observation, const EventReference& where);
  // Searches all pending events again, from the frontier.
  [[nodiscard]] PathSearch::Outcome Restart(bool stops_at_gap);
  void Shrink();
  void Conclude(PathSearch::Outcome outcome);
  void Reject(const std::vector<eval::State>& candidates);
  [[nodiscard]] std::optional<LimitReached> LimitOf(PathSearch::Outcome outcome);
  [[nodiscard]] std::string DescribeWidest();
  [[gnu::cold]] void DescribeFrontierLimit(const observe::Observation& observation, const EventReference& where);

  // Copies the path into the pending events and ends the PathSearch.
  void RecordPath();
  // These pass pending events to the FrontierSearch, until `kept_count` remain or the verdict is final.
  void FollowPath(std::size_t kept_count);
  // False: the frontier would overflow at the first pending event, or its widths would add up to more than `work_max`.
  [[nodiscard]] bool FollowFrontier(std::size_t kept_count, std::uint64_t work_max = UINT64_MAX);
  // Whether the path's next step needs any.
  [[nodiscard]] HiddenSteps::Use HiddenStepsBefore(const PendingEvent& event);

  [[nodiscard]] Stepper& path_stepper();
  [[nodiscard]] bool is_final() const { return search_.verdict().is_final(); }

  Stepper& stepper_;
  FrontierSearch& search_;
  const Budget& budget_;
  bool measures_all_states_;
  bool needs_all_states_;
  std::uint64_t small_frontier_max_;
  bool* has_taken_shortcut_ = nullptr;  // null: they are not allowed
  // Its steps count neither for coverage nor for the solver's statistics. Made when it is first needed.
  std::unique_ptr<Stepper> path_stepper_;
  std::unique_ptr<EventStepper> path_steps_;  // likewise
  PendingEvents pending_;
  std::unique_ptr<PathSearch> path_;  // null exactly when no event is pending, between calls
  eval::State root_;                  // the state of the frontier in which the recorded path begins
  std::string narrowing_cause_;       // as LimitReached::cause
  bool is_narrowed_ = false;          // the frontier lacks states that nothing has refuted
  bool is_narrowed_early_ = false;    // it has lost them by the first shortcut
  bool is_overflow_known_ = false;    // the frontier cannot take the first pending event
  bool has_followed_path_ = false;
  bool is_rejected_by_path_ = false;
  bool needs_directed_search_ = false;
};

}  // namespace kelpie::refine
