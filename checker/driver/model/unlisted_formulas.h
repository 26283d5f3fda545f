// Finds the predicates and properties that no formula applies, and that the model file lists at most as constraints.
// A predicate that holds at first and fails later may be a forgotten invariant, so it has a doubt of its own.
#pragma once

#include "checker/driver/model/state_scan.h"
#include "trace/value/doubt.h"

namespace kelpie::driver {

void AddUnlistedFormulas(eval::Evaluator& evaluator, StateScan& states, const tla::SourceMap& sources,
                         trace::Doubts& doubts);

}  // namespace kelpie::driver
