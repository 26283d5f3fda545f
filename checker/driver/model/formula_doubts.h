// The doubts that the text of a specification and its model file raises, whatever states it has.
//
//   const trace::Doubts doubts = FindFormulaDoubts(program, diagnostics, sources);
#pragma once

#include <string>
#include <vector>

#include "checker/program/program.h"
#include "trace/value/doubt.h"

namespace kelpie::driver {

// Adds no doubt twice, although each INSTANCE has its own copy of a formula.
void AddDoubtAt(trace::DoubtKind kind, const tla::Place& place, std::string cause, trace::Doubts& doubts);

// For `check` and `explore`. `diagnostics`: those of loading the program.
[[nodiscard]] trace::Doubts FindFormulaDoubts(const program::Program& program,
                                              const std::vector<tla::Diagnostic>& diagnostics,
                                              const tla::SourceMap& sources);

// The conjuncts of the invariants, except those such as x \in S.
[[nodiscard]] std::vector<program::PredicatePart> InvariantPartsBeyondTypes(const program::Program& program);

}  // namespace kelpie::driver
