// Joins what the return of an operation claims with what its call claims.
//
//   if (auto bad = AddResult(returned, event.operation, called)) ...
#pragma once

#include <optional>
#include <string>

#include "checker/observe/observation.h"
#include "trace/value/event.h"

namespace kelpie::observe {

// Fails if the two contradict each other, and then leaves `claim` partly changed.
[[nodiscard]] std::optional<BadInput> AddResult(const trace::Claim& result, const std::string& operation,
                                                trace::Claim& claim);

}  // namespace kelpie::observe
