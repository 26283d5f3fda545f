// For how many searched gaps in a row a hidden step has been possible without being needed.
//
//   ages.Note(steps_at_start, gap);
//   const std::vector<std::size_t> by_step = ages.Of(steps);
//
// A long run leaves many such steps behind, for example one for each message that no line depends on. The reply to an
// old message may differ in each gap, so a step is also known by each edit that no other step from its state makes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/refine/directed/state_change.h"

namespace kelpie::refine {

class StepAges {
 public:
  // `steps`: all from a state in which the gap begins. `gap`: how many events come before.
  void Note(std::span<const StateChange> steps, std::size_t gap);
  // `steps`: all from one state.
  [[nodiscard]] std::vector<std::size_t> Of(std::span<const StateChange> steps) const;

 private:
  using Ages = std::unordered_map<std::uint64_t, std::size_t>;  // by edit or effect

  [[nodiscard]] std::size_t AgeOf(std::uint64_t key) const;

  std::size_t gap_ = 0;
  Ages earlier_;  // as the gap before has left them
  Ages present_;
};

}  // namespace kelpie::refine
