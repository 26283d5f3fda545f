// Which part of an action decides a place of the next state.
//
//   const Clause clause = FindClause(program, mismatch.path, conjunct.expr, conjunct.parts);
//
// Of [f EXCEPT ![p] = .., ![q] = ..] that is the update whose keys, by their values, are those of the path.
#pragma once

#include <vector>

#include "checker/observe/observation.h"

namespace kelpie::refine {

struct Clause {
  tla::Span span;  // unknown: the formula says nothing of the place by itself
  std::vector<eval::ConjunctValue::Part> parts;
};

// `in`: a conjunct of the action, or all of it; of an operator that it applies the application is told. `parts`: values
// met in it, which decide between updates.
[[nodiscard]] Clause FindClause(const program::Program& program, const observe::StatePath& path, resolve::ExprId in,
                                const std::vector<eval::ConjunctValue::Part>& parts);

// The causes of the conjunct, without those that stand in its other clauses.
[[nodiscard]] std::vector<eval::ConjunctValue::Cause> CausesOfClause(const tla::Span& clause, const tla::Span& conjunct,
                                                                     std::vector<eval::ConjunctValue::Cause> causes);

[[nodiscard]] bool IsWithin(const tla::Span& inner, const tla::Span& outer);

}  // namespace kelpie::refine
