// Builds a large function from one that differs from it at few keys.
//
//   [k \in DOMAIN t \cup {i} |-> IF k = i THEN 0 ELSE t[k]]     from t
//   [k \in DOMAIN t |-> t[k].owner]                             from its own value in the step before
#pragma once

#include <optional>

#include "checker/eval/context.h"

namespace kelpie::eval {

// The value of a constructor with the given DOMAIN. Nothing: the caller has to evaluate each entry. Throws EvalFailure
// if an entry has an error. Requires: the constructor has one variable.
[[nodiscard]] std::optional<Value> BuildFromSimilar(Interpreter& in, NodeId id, const Value& domain, Value* f);

}  // namespace kelpie::eval
