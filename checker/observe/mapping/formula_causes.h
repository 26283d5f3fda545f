// Follows a false formula of a mapping, or a condition of Next, inwards to the values that decide it.
//
//   const FalseFormula why = DescribeFormula(inspector, formula);
//
// The causes are those that eval/action/conjunct_explainer.h finds in compiled code. These formulas keep their text,
// so that the two sides of a comparison can be traced to the line and to the state.
#pragma once

#include "checker/observe/mapping/formula_inspector.h"

namespace kelpie::observe {

// An expression with the values in it. If it is false, also its causes.
[[nodiscard]] FalseFormula DescribeFormula(FormulaInspector& inspector, resolve::ExprId formula);
// Adds a condition that has chosen a branch, with its causes.
void AddCondition(FormulaInspector& inspector, resolve::ExprId condition, FalseFormula::Cause::Role role,
                  FalseFormula& formula);

}  // namespace kelpie::observe
