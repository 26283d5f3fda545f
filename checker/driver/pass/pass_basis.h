// Collects what a pass rests on: how its events were ordered. Settle adds the constants from the log.
#pragma once

#include <memory>

#include "checker/driver/input/trace_input.h"
#include "checker/report/basis.h"

namespace kelpie::driver {

// Requires: `trace` has been read through `input`. `without_times`: the order of nodes that no time orders.
[[nodiscard]] std::shared_ptr<const report::Basis> BasisOfPass(const TraceInput& input,
                                                               const trace::order::MergedTrace& trace,
                                                               report::Basis::Order without_times);

}  // namespace kelpie::driver
