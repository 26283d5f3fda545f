// What an exploration, or a trace, never reached: guards that were never true, branches that were never taken,
// conclusions whose premise never held. They look like safety and are none.
//
//   for (const DeadPlace& dead : DeadPlaces(result.truths, program)) ...
//
// Only the outermost and first is told: what follows from it (the conjuncts behind a guard that is never true, what
// stands inside a branch that is never reached, the application of an operator whose body says why) is left out.
// Cost: O(truths x places told).
#pragma once

#include <string>
#include <vector>

#include "checker/explore/explore_types.h"
#include "checker/program/program.h"
#include "checker/refine/verdict.h"

namespace kelpie::report {

struct DeadPlace {
  resolve::ExprId expr;
  bool is_reached = false;  // it was evaluated, and never true
};

// A condition that was never true, with all that DeadPlaces has to know of the specification.
struct UntrueCondition {
  DeadPlace place;
  tla::Span span;
  tla::Span parent;  // the expression that evaluates it after its earlier operands; unknown if there is none
  tla::Span body;    // of the operator that it applies; unknown if it applies none
};

[[nodiscard]] std::vector<UntrueCondition> UntrueConditions(const std::vector<eval::TruthCount>& truths,
                                                            const program::Program& program);
// Requires: the conditions are in the order of the text.
[[nodiscard]] std::vector<DeadPlace> DeadPlaces(const std::vector<UntrueCondition>& conditions);
[[nodiscard]] std::vector<DeadPlace> DeadPlaces(const std::vector<eval::TruthCount>& truths,
                                                const program::Program& program);

// The places, a line each, and how many conditions were true at least once.
[[nodiscard]] std::string DeadPlacesText(const std::vector<eval::TruthCount>& truths, const program::Program& program,
                                         const tla::SourceMap& sources);
// As Evaluator::TruthCounts has them: what holds another one comes before it.
[[nodiscard]] bool ComesBefore(const tla::Span& left, const tla::Span& right);
void SortByText(std::vector<eval::TruthCount>& truths, const program::Program& program);
void SortByText(std::vector<refine::GuardCount>& guards, const program::Program& program);

// How often each action was taken, a line each; then the places, if truths were counted.
[[nodiscard]] std::string CoverageText(const explore::ExploreResult& result, const program::Program& program,
                                       const tla::SourceMap& sources);

}  // namespace kelpie::report
