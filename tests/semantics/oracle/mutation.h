// The traces of a comparison: generated ones, of which two in three are then changed in one place.
//
//   const std::vector<Trace> traces = MakeTraces(graph, 40, 8, random);
//
// A changed trace may still conform; the walk decides.
#pragma once

#include <cstddef>
#include <vector>

#include "tests/semantics/oracle/random.h"
#include "tests/semantics/oracle/trace.h"

namespace kelpie::oracle {

// Requires: `graph` has an initial state. Every trace reports at least one value, or an action other than Next.
[[nodiscard]] std::vector<Trace> MakeTraces(const Graph& graph, std::size_t count, std::size_t steps_max,
                                            Random& random);

}  // namespace kelpie::oracle
