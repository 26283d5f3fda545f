// How far a state is from satisfying a formula, as the branch distance of directed model checking measures it.
//
//   DistanceMeter meter(terms, slots_of_state);
//   if (meter.Of(guard, next) < meter.Of(guard, state)) ...
//
// Conjunctions add and choices take the least. Integers differ by their difference, and sets by their elements.
// Invariant: the distance is 0 wherever the formula holds or has no value, so a positive one proves it false.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/refine/footprint/term_evaluator.h"

namespace kelpie::refine {

using GoalDistance = std::uint64_t;
// Of a formula that no step can make true. Sums stop here.
inline constexpr GoalDistance kUnreachable = 1'000'000'000;

[[nodiscard]] GoalDistance AddDistances(GoalDistance a, GoalDistance b);
[[nodiscard]] GoalDistance DistanceBetween(const eval::Value& a, const eval::Value& b);
// `value`: what the fact's path leads to; null if it leads nowhere.
[[nodiscard]] GoalDistance DistanceTo(const observe::Fact& fact, const eval::Value* value);
// Of an \E over a set of the state that has no suitable element. `body_reads_state`: the element is then only a start.
[[nodiscard]] GoalDistance DistanceWithoutElement(bool body_reads_state);

class DistanceMeter {
 public:
  using Term = program::Term;
  using Slots = std::vector<std::uint32_t>;  // sorted

  // `terms` outlives the object. `spec_slots`: for each variable of their program its slot in the states of the
  // specification, or nothing if no step changes it, as none changes the line of a mapping.
  DistanceMeter(TermEvaluator& terms, std::vector<std::optional<std::uint32_t>> spec_slots)
      : terms_(terms), spec_slots_(std::move(spec_slots)) {}

  // From the formula having that truth. Its free names have their values in terms().
  [[nodiscard]] GoalDistance Of(const Term& formula, const eval::State& state, bool truth = true);
  // From a step of the action after which the facts hold.
  [[nodiscard]] GoalDistance Of(const program::ExpandedAction& action, std::span<const observe::Fact> facts,
                                const eval::State& state);

  // The variables of the specification that the term reads.
  [[nodiscard]] const Slots& SlotsOf(const Term& term);
  [[nodiscard]] bool ReadsState(const Term& term) { return !SlotsOf(term).empty(); }
  [[nodiscard]] TermEvaluator& terms() { return terms_; }

 private:
  using Arguments = std::span<const program::ExpandedAction::Argument>;

  // Requires: the formula does not have that truth.
  [[nodiscard]] GoalDistance OfParts(const Term& formula, const eval::State& state, bool truth);
  [[nodiscard]] GoalDistance OfRelation(const Term& relation, const eval::State& state, bool truth);
  // Over all values of the arguments that have none: the sum of `body`, or else its least value.
  [[nodiscard]] GoalDistance OverElements(Arguments arguments, const Term& body_term, bool is_sum,
                                          const eval::State& state, eval::FunctionRef<GoalDistance()> body);
  [[nodiscard]] GoalDistance OfAssignment(const program::ExpandedAction& assignment,
                                          std::span<const observe::Fact> facts, const eval::State& state);

  TermEvaluator& terms_;
  std::vector<std::optional<std::uint32_t>> spec_slots_;
  std::map<const Term*, Slots> slots_;
};

}  // namespace kelpie::refine
