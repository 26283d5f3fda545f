// Rewrites the invariants and action properties as conjunctions of their smallest parts, so that a part that is known
// to be false hides no other one.
//
//   // \A b \in Bin : Low(b) /\ High(b)   becomes   (\A b \in Bin : Low(b)) /\ (\A b \in Bin : High(b))
//   const SplitProgram split = SplitFormulas(program);
//
// Each formula keeps its meaning, and each part has the span of the text that it comes from. Ids stay valid.
#pragma once

#include <map>
#include <memory>

#include "checker/program/program.h"

namespace kelpie::refine {

struct SplitProgram {
  std::shared_ptr<const program::Program> program;
  // For each conjunct of an invariant: a set with an element for each binding of its quantifiers that makes it false.
  std::map<resolve::ExprId, resolve::ExprId> offenders;
};

[[nodiscard]] SplitProgram SplitFormulas(const program::Program& program);

}  // namespace kelpie::refine
