// An action that sets a clock, and the times to which it can set an entity's clock without any other effect.
//
//   TickAction tick(side, "Tick");
//   if (std::optional<TimeInterval> quiet = tick.QuietTimes(entity.frontier)) ...
//
// A tick is *quiet* in a state if it is allowed, changes only the clock, breaks no property and leaves EntityDone as it
// is, and if no hidden step can precede it. One tick is tried, and clock_cuts.h extends its result to an interval.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/entities/entity_side.h"
#include "checker/entities/time/clock_cuts.h"

namespace kelpie::entities {

// The greatest integer that the variable has in the states.
[[nodiscard]] std::optional<std::int64_t> LatestTimeOf(std::optional<std::uint32_t> clock,
                                                       const refine::Frontier& states);

class TickAction {
 public:
  // `side` outlives the object. Requires: the specification has the action.
  TickAction(EntitySide& side, std::string name);

  // Nothing: the next tick may have an effect, whatever its time is.
  [[nodiscard]] std::optional<TimeInterval> QuietTimes(const refine::Frontier& frontier);

  [[nodiscard]] const std::string& name() const { return name_; }
  // Nothing: the action sets no variable to its argument, or evaluation has effects. No tick is quiet then.
  [[nodiscard]] const std::optional<std::uint32_t>& clock() const { return clock_; }
  // As in ClockCuts.
  [[nodiscard]] bool is_ordered() const { return cuts_ && cuts_->is_ordered(); }
  [[nodiscard]] bool is_strict() const { return cuts_ && cuts_->is_strict(); }
  [[nodiscard]] bool do_ticks_compose() const { return cuts_ && cuts_->do_ticks_compose(); }
  [[nodiscard]] const tla::Span& span() const { return span_; }
  // The first place in the text that has kept QuietTimes from an answer; unknown: there is none.
  [[nodiscard]] const tla::Span& obstacle() const { return obstacle_; }

 private:
  [[nodiscard]] bool IsQuiet(const eval::State& state, std::uint32_t clock);
  void NoteObstacle(const tla::Span& span);

  EntitySide& side_;
  std::string name_;
  std::optional<std::uint32_t> clock_;
  std::vector<program::ClaimPaths> paths_;  // of the action, and then of the hidden ones
  std::optional<ClockCuts> cuts_;
  std::optional<ClockCuts> cuts_of_done_;  // in the mapping's module
  tla::Span span_;
  tla::Span obstacle_;
};

}  // namespace kelpie::entities
