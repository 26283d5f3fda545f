// Writes what a mapping says about a state or a step as expressions of the specification, for the solver.
//
//   program::ExprEditor editor(spec);
//   std::optional<ExprId> predicate = ImportPredicate(step, editor);      // stock > event.above becomes stock > 10
#pragma once

#include <optional>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/program/expr_editor.h"

namespace kelpie::observe {

class MappedStates;

// Nothing: a formula has a variable of the mapping or of an \E around it, or an operator that the specification does
// not name. Requires: the step has terms, and each of its branches is one observation.
[[nodiscard]] std::optional<resolve::ExprId> ImportPredicate(const ObservedStep& step, program::ExprEditor& editor);
// The same for formulas of the mapping module. `frame`: with the line.
[[nodiscard]] std::optional<std::vector<resolve::ExprId>> ImportFormulas(MappedStates& states, const eval::State& frame,
                                                                         std::vector<resolve::ExprId> formulas,
                                                                         program::ExprEditor& editor);

// Conditions that every step satisfies which the mapping accepts for a line. Of an observation they have no primes.
struct StepFormulas {
  std::vector<resolve::ExprId> conjuncts;
  bool is_whole = true;  // false: the mapping has further conditions, which could not be imported
};
// The guards, computed arguments, computed facts and formulas of `step.terms`. A conjunct may have no value where the
// mapping's formula is false or true; where it is false, the mapping refuses the step.
[[nodiscard]] StepFormulas ImportStep(const ObservedStep& step, bool is_observation, program::ExprEditor& editor);

}  // namespace kelpie::observe
