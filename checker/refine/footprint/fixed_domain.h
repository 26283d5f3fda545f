// The domain that a function has in every reachable state, if the text of Init and Next shows it.
//
//   const eval::Value keys = FindFixedDomain(terms, slot);      // unset: it may change
//
// With it, [j \in Keys |-> IF j = k THEN v ELSE f[j]] is known to write one key, as EXCEPT does.
#pragma once

#include <cstdint>

#include "checker/refine/footprint/term_evaluator.h"

namespace kelpie::refine {

[[nodiscard]] eval::Value FindFixedDomain(TermEvaluator& terms, std::uint32_t slot);

}  // namespace kelpie::refine
