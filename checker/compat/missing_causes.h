// The released part of WarnOfUnrecordedEvents.
#pragma once

#include <string>

#include "checker/driver/input/read_warnings.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

inline void WarnOfMissingCauses(const trace::order::MergedTrace& trace, refine::CheckResult& result) {
  if (trace.missing_causes() == 0) return;
  result.AddDoubt({trace::DoubtKind::kMissingCause,
                   std::to_string(trace.missing_causes()) +
                       " times an event names an earlier one that no file holds: its node lost it"});
}

}  // namespace kelpie::driver
