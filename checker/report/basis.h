// What a pass rests on, in one or two lines.
//
//   compared with the log: 2 of 3 variables (free, sold); arguments Pay(b), Reserve(b, n)
//   no rule reads the fields caller, level
#pragma once

#include <string>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::report {

// The variables of the specification that were not compared, in the order of their names.
[[nodiscard]] std::vector<std::string> UncomparedVariables(const CheckCase& c);

// Empty unless a behavior explains the whole trace. Long lists are cut.
[[nodiscard]] std::vector<std::string> BasisLines(const CheckCase& c);

}  // namespace kelpie::report
