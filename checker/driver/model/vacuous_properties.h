// Finds the properties that hold only because no state or step satisfies the left side of their `=>` or `~>`.
//
// Cost: one evaluation for each antecedent and state or step, until one is true.
#pragma once

#include "checker/eval/evaluator.h"
#include "checker/explore/state_graph.h"
#include "trace/value/doubt.h"

namespace kelpie::driver {

// Requires: the store has all states of the model, and the specification has no effects.
void AddVacuousProperties(const eval::Evaluator& evaluator, const explore::StateStore& store,
                          const tla::SourceMap& sources, trace::Doubts& doubts);
// The same for each [][A]_v, and for []P below \A. It generates steps again until each condition was true once.
void AddVacuousSafety(eval::Evaluator& evaluator, const explore::StateStore& store, bool has_checked_liveness,
                      const tla::SourceMap& sources, trace::Doubts& doubts);

}  // namespace kelpie::driver
