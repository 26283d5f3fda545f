// Recognizes a property that is written as a theorem about the specification.
//
//   // SPECIFICATION Spec    PROPERTY Safe    with    THEOREM Safe == Spec => []P
//   if (AssumesSpecification(program, program.expr(body), false)) ...    // only []P is left to check
#pragma once

#include "checker/program/program.h"

namespace kelpie::program {

// Whether the formula is `S => P`, where S has the next-state relation and otherwise only conjuncts of the program's
// behavior. `with_any_fairness`: S may also have other WF and SF conditions, which no finite trace refutes.
[[nodiscard]] bool AssumesSpecification(const Program& program, const resolve::Expr& formula, bool with_any_fairness);

}  // namespace kelpie::program
