// For whom a part of a temporal formula is: the names that \A and \E around it bind, where the formula is written out.
//
//   std::vector<BoundNames> names = NamesAround(evaluator, property, formula);      // by node of the formula
//
// Only of sets whose elements are told in the order of their values: constants, {a, b}, 1..n and filters of those.
// Elsewhere nobody is named, rather than the wrong one.
#pragma once

#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/liveness/liveness_types.h"

namespace kelpie::liveness {

[[nodiscard]] std::vector<BoundNames> NamesAround(eval::Evaluator& evaluator, resolve::ExprId property,
                                                  const eval::TemporalFormula& formula);

}  // namespace kelpie::liveness
