// How near a step of the specification is to what an event shows, so that a report blames the step that was meant.
//
//   NearnessMeter meter(step, before);
//   if (meter.Of(one) < meter.Of(other)) ...
//
// The nearest step changes the places that the event changed, and no others. The facts of the event count, and the
// formulas of a mapping about the next state.
#pragma once

#include <compare>
#include <cstdint>
#include <functional>
#include <memory>

#include "checker/observe/mapping/formula_inspector.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

struct Nearness {
  // One for each place with a wrong value, and one more if only the event or only the step changes that place.
  std::uint64_t weight = 0;
  std::uint64_t distance = 0;  // of the wrong values

  // NOLINTNEXTLINE(modernize-use-nullptr): clang-tidy 14 takes the comparison with 0 for one with a pointer
  friend auto operator<=>(const Nearness&, const Nearness&) = default;
};

class NearnessMeter {
 public:
  // Both outlive the object.
  NearnessMeter(const observe::ObservedStep& step, const eval::State& before);

  [[nodiscard]] Nearness Of(const eval::State& after);
  // Whether the event shows anything of the next state.
  [[nodiscard]] bool is_informative() const { return !step_.updates.empty() || inspector_ != nullptr; }

 private:
  const observe::ObservedStep& step_;
  const eval::State& before_;
  const observe::StateTerms* terms_;
  std::unique_ptr<observe::FormulaInspector> inspector_;  // null: there are no formulas
};

// The specification without the conjuncts of actions that are about the state before alone.
[[nodiscard]] std::shared_ptr<const program::Program> WithoutGuards(const program::Program& program);

// The steps that the specification would take if its actions had no guards.
class UnguardedSteps {
 public:
  using Visitor = std::function<void(const eval::Successor&, const Nearness&)>;

  explicit UnguardedSteps(Stepper& stepper);

  // Visits the first 10,000 steps of the claimed action that have the whole variables which the event shows. If none
  // agrees with the event, it goes on to as many of the others.
  void ForEach(const observe::ObservedStep& step, const eval::State& before, NearnessMeter& meter,
               const Visitor& visit);

 private:
  eval::Evaluator evaluator_;
};

}  // namespace kelpie::refine
