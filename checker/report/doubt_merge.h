// Joins the doubts of the threads or shards that have checked different lines of one log.
//
//   const trace::Doubts whole = MergeDoubts({of_one, of_another});
//
// Doubts with one code and one key become one, as the column `merge` of trace/value/doubt_kinds.def says. The result
// does not depend on the order of the parts.
#pragma once

#include <vector>

#include "trace/value/doubt.h"

namespace kelpie::report {

[[nodiscard]] trace::Doubts MergeDoubts(const std::vector<trace::Doubts>& parts);

}  // namespace kelpie::report
