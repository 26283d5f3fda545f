// Keeps a frontier from several hundred events ago, so that exact blame can start there and need not check the whole
// trace again. The steps since then are those of RecentEvents, which the search fills without copying.
//
//   window.NoteFrontier(frontier, recent);   // before an event
//   window.NoteEvent(where, recent);         // before its step enters `recent`
//   std::optional<CheckResult> again = window.Replay(stepper, recent, rejected, where, step_count_max);
//
// Memory: two frontiers, an ArgumentFilter, and kLength steps unless the events average over kEventBytesMax.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "checker/refine/explain/argument_filter.h"
#include "checker/refine/explain/repairs.h"

namespace kelpie::refine {

class Stepper;

class BlameWindow {
 public:
  static constexpr std::size_t kLength = 1'024;
  static constexpr std::uint64_t kEventBytesMax = 8U << 10U;

  // `is_first`: no event came before.
  void NoteFrontier(const Frontier& frontier, const RecentEvents& recent, bool is_first) {
    if (recent.end() % kHalf == 0 && !is_given_up_) KeepFrontier(frontier, recent.end(), is_first);
  }
  void NoteEvent(const EventReference& where, RecentEvents& recent);

  // The check of the window and the rejected event, with all steps kept. Nothing if the window has more than
  // `step_count_max` events, or lacks one. It uses another Stepper, so the counts of `stepper` stay as they are.
  [[nodiscard]] std::optional<CheckResult> Replay(Stepper& stepper, const RecentEvents& recent,
                                                  observe::Observation rejected, const EventReference& where,
                                                  std::uint64_t step_count_max) const;

 private:
  static constexpr std::size_t kHalf = kLength / 2;

  struct Start {
    Frontier frontier;  // empty: there is none
    std::size_t position = 0;
    bool is_initial = false;
  };

  void KeepFrontier(const Frontier& frontier, std::size_t position, bool is_first);
  // Of the steps before `start`. Nothing if some of their arguments are not known.
  [[nodiscard]] std::optional<ArgumentFilter> ArgumentsBefore(const Start& start, const RecentEvents& recent) const;

  std::array<Start, 2> starts_;  // the older one first
  std::optional<ArgumentFilter> dropped_arguments_;
  bool knows_all_arguments_ = true;
  bool is_given_up_ = false;
};

}  // namespace kelpie::refine
