// The first turn of a check with hidden actions: a small frontier, a brief directed search, and the proof.
//
//   FirstTurn turn;
//   budget.first_turn = &turn;
//   ...                                                       // check
//   if (turn.stage == FirstTurn::Stage::kRunning && !decided) turn.stage = FirstTurn::Stage::kOver;  // and check again
//
// A first turn ends with a pass, with a violation that is proved at the reported event, or inconclusive. The check
// that follows an inconclusive one tries the larger frontier and the depth-first search, which cost far more an event.
#pragma once

#include <algorithm>
#include <cstdint>

namespace kelpie::refine {

struct FirstTurn {
  // With bounds, the search may be stuck for as much counted work as it has advanced, and the proof gets as much as the
  // search took. The arguments are readings of the eval::WorkMeter.
  [[nodiscard]] static std::uint64_t PatienceNs(std::uint64_t begin_ns, std::uint64_t end_ns) {
    constexpr std::uint64_t kPatienceNsMin = 100'000'000;
    return std::max(kPatienceNsMin, end_ns - begin_ns);
  }

  enum class Stage : std::uint8_t {
    kWaiting,  // the frontier is still small
    kRunning,  // the directed search has taken over
    kOver,     // the check does without a first turn
  };

  Stage stage = Stage::kWaiting;
  bool has_chosen_actions = false;  // some event may be a step of several actions, and the search has chosen one
};

}  // namespace kelpie::refine
