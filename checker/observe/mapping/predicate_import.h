// Writes what a mapping says about one state as an expression of the specification, so that the solver can use it.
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

}  // namespace kelpie::observe
