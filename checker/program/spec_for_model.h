// A specification as one model means it, where names alone do not say it.
//
//   program->spec = SpecForModel(spec, model);
//   program->spec == spec                        // most of the time: there was nothing to do
//
// `Init <- MyInit` where MyInit names Init: in the text of MyInit, Init keeps its old meaning, as a definition of its
// own. `S(5)` or `I(7)!Spec` as the SPECIFICATION or a PROPERTY: the operator's body is put in place, so that it can be
// taken apart into initial predicate, next-state relation and the rest. `Op <- D` where D has a higher level than Op:
// every expression that applies Op gets that level. `A <- C` where a trace supplies the constant C: `model` is replaced
// by a copy with `A <- D`, for a new definition D == C, so that A has the value that the trace gives C.
//
// Ensures: ids of the given specification mean the same in the new one; what is new stands behind them.
// Cost: O(size of the specification) for each round of raising levels.
#pragma once

#include <memory>

#include "tla/resolve/model.h"
#include "tla/resolve/resolved_module.h"

namespace kelpie::program {

[[nodiscard]] std::shared_ptr<const resolve::ResolvedSpec> SpecForModel(
    std::shared_ptr<const resolve::ResolvedSpec> spec, std::shared_ptr<const resolve::Model>& model);

}  // namespace kelpie::program
