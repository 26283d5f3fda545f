// The conjunct that gave a variable its next value, on the branch that a step took.
#pragma once

#include <optional>
#include <vector>

#include "checker/refine/stepper.h"

namespace kelpie::refine {

struct TakenEffect {
  std::vector<eval::ConjunctValue> conjuncts;     // of the branch
  eval::ConjunctValue effect;                     // the first of them that rejects the other value
  std::vector<eval::ConjunctValue::Cause> calls;  // the applications between the action and `effect`, outermost first
};

// `other`: the state `after` with another value of the variable. Nothing: no conjunct rejects it within the work limit.
[[nodiscard]] std::optional<TakenEffect> FindTakenEffect(Stepper& stepper, const eval::ClaimedAction* claim,
                                                         resolve::ExprId body, const eval::State& before,
                                                         const eval::State& after, const Stepper::Pinned& other);

}  // namespace kelpie::refine
