// Reads a trace again after its verdict, for what follows the first failure: --keep-going and --accept.
//
//   PlanSecondPass(input, events, order, side, c);      // in the engine
//   AddDivergences(settled);
//
// A result stays as it is, unless --accept names its cause. Then the first other cause decides, or the trace passes.
#pragma once

#include "checker/driver/pass/order_evidence.h"
#include "checker/driver/reading/engine.h"

namespace kelpie::driver {

// Sets `c.divergences` from what the first pass has seen. Requires: the case does not conform.
void PlanSecondPass(const TraceInput& input, const EventStream& events, const OrderEvidence& order,
                    const SpecSide& side, report::CheckCase& c);

void AddDivergences(Attempt& attempt);

}  // namespace kelpie::driver
