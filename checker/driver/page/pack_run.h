// Turns the behavior that a check has kept into the data of an explorer (docs/explorer.md).
//
//   if (options.page.is_wanted) AddPackedRun(side, options, c);
//
// A run that is too long or too large loses its beginning. Cost: one more reading of the trace.
#pragma once

#include "checker/driver/spec_side.h"

namespace kelpie::driver {

struct KeptLines;  // event_table.h

// Sets `c.run`, unless the input was bad, and releases the way of the result. With `kept` the trace is not read.
void AddPackedRun(const SpecSide& side, const CheckOptions& options, report::CheckCase& c,
                  const KeptLines* kept = nullptr);

}  // namespace kelpie::driver
