// Collects what a pass rests on: how its events were ordered. logged_sets.h adds the constants from the log.
#pragma once

#include <memory>

#include "checker/driver/input/trace_input.h"
#include "checker/driver/order_evidence.h"
#include "checker/report/basis.h"

namespace kelpie::driver {

// Requires: `trace` has been read through `input`.
[[nodiscard]] std::shared_ptr<const report::Basis> BasisOfPass(const TraceInput& input,
                                                               const trace::order::MergedTrace& trace,
                                                               const OrderEvidence& evidence);

}  // namespace kelpie::driver
