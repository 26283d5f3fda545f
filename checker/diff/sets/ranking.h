// Orders significant findings so that a likely cause comes before the shifts that it causes.
#pragma once

#include <vector>

#include "checker/diff/results.h"

namespace kelpie::diff {

void RankFindings(std::vector<Finding>& findings);

}  // namespace kelpie::diff
