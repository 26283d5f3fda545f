// What the liveness properties say about a run that has not ended.
//
//   if (HasOpenObligation(result)) ...
//   DoubtOpenObligations(result, 0);       // when the verdict is final, and before the doubts are weighed
//
// An obligation is open if its property would be violated had the run ended here.
#pragma once

#include <cstdint>

#include "checker/refine/verdict.h"

namespace kelpie::refine {

// Whether the result is a pass of a finished input, whose behavior has an open obligation.
[[nodiscard]] bool HasOpenObligation(const CheckResult& result);

// Gives a pass of a finished input the doubt open-obligation if it has one, and says of the other pending properties
// that they have none. `entity_count`: the entities with an open obligation, of a check by entity.
// `is_followed`: under --follow, which excludes --assume-end.
void DoubtOpenObligations(CheckResult& result, std::uint64_t entity_count, bool is_followed = false);

}  // namespace kelpie::refine
