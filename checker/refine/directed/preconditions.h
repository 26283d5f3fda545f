// What an event requires of the state before it, as conditions that each have a distance (distance.h).
//
//   PreconditionFinder finder(stepper);
//   for (const Conditions& branch : finder.Of(observation)) ... TotalDistance(branch, state) ...
//
// The conditions come from what the event shows, from the formulas of its rule, and from the guards and assignments of
// its action. They are necessary and need not suffice: of several steps in one event they cover only the first.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "checker/refine/directed/distance.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

struct Condition {
  std::function<GoalDistance(const eval::State&)> distance;
  DistanceMeter::Slots slots;  // that it reads
  // Conditions that compare the same expression with different values have the same number here. 0: unknown.
  std::uint64_t subject = 0;
};
using Conditions = std::vector<const Condition*>;

[[nodiscard]] GoalDistance TotalDistance(const Conditions& conditions, const eval::State& state);
// Requires: there is a branch.
[[nodiscard]] const Conditions& NearestBranch(const std::vector<Conditions>& branches, const eval::State& state);

class PreconditionFinder {
 public:
  // The stepper outlives the object.
  explicit PreconditionFinder(Stepper& stepper);
  ~PreconditionFinder();
  PreconditionFinder(const PreconditionFinder&) = delete;
  PreconditionFinder& operator=(const PreconditionFinder&) = delete;

  // One list for each branch of the event's rule, and at least one. The conditions are valid while the event and this
  // object exist.
  [[nodiscard]] std::vector<Conditions> Of(const observe::Observation& event);
  // The variables that can influence a guard or one of the conditions so far. The others only record history.
  [[nodiscard]] DistanceMeter::Slots RelevantSlots();

 private:
  struct Formulas;
  class Splitter;

  [[nodiscard]] Conditions OfStep(const observe::ObservedStep& step, bool is_observation);
  // Returns whether the rule takes a bound variable from a set of the state.
  bool AddGoals(const observe::StateTerms& line, Conditions& conditions);
  void Add(Condition condition, Conditions& conditions);

  std::unique_ptr<Formulas> spec_;
  std::unique_ptr<Formulas> mapping_;  // null until an event has formulas of a mapping
  std::vector<std::unique_ptr<const Condition>> conditions_;
  std::vector<bool> is_read_;  // by slot
};

}  // namespace kelpie::refine
