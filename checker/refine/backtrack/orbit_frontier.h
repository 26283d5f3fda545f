// Refutes a sequence of events without regard to which of several interchangeable names each event mentions.
//
//   OrbitFrontier orbits(classes, steps, states);
//   for (...) if (!orbits.Advance(event, mentioned)) ...      // refuted
//
// The frontier holds one state for each orbit under all permutations of the classes, and an event is tried with its
// names in every role. That over-approximates the real frontier, and stays small where the real one has all subsets of
// the names. It refutes, for example, a commit after fewer acknowledgements than there are participants.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/refine/backtrack/name_classes.h"
#include "checker/refine/backtrack/pending_event.h"
#include "checker/refine/backtrack/state_set.h"
#include "checker/refine/event_stepper.h"

namespace kelpie::refine {

class OrbitFrontier {
 public:
  enum class Outcome : std::uint8_t { kPossible, kRefuted, kUndecided };

  // `work_max`: states that may be generated in all. Both references outlive the object.
  OrbitFrontier(const NameClasses& classes, EventStepper& steps, const std::vector<eval::State>& states,
                std::uint64_t work_max);

  // kUndecided: the work is spent, or a step had an error or was incomplete. Requires: all earlier outcomes were
  // kPossible, and `mentioned` is what Symmetry::AddEvent returned.
  [[nodiscard]] Outcome Advance(const PendingEvent& event, const std::vector<NameId>& mentioned);

 private:
  // The states of an orbit, up to permutations that move no mentioned name.
  [[nodiscard]] StateSet Placements(const eval::State& state, const std::vector<NameId>& mentioned);
  [[nodiscard]] bool is_spent() const { return work_ > work_max_; }

  const NameClasses& classes_;
  EventStepper& steps_;
  std::vector<bool> none_pinned_;
  StateSet orbits_;
  std::uint64_t work_ = 0;
  std::uint64_t work_max_;
};

}  // namespace kelpie::refine
