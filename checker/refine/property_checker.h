// Checks the invariants and action properties of a model along the steps of a search.
//
//   PropertyChecker properties(evaluator);
//   if (const auto failed = properties.CheckStep(before, after, error)) ...
//
// The checks are incremental: a formula is evaluated only where a step changed what it reads. Without
// EvalOptions::use_caches every formula is evaluated whole.
// A formula that cannot be evaluated counts as broken, with an empty name, and its error is left in `error`.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/frontier.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

class PropertyChecker {
 public:
  // The evaluator outlives the object.
  explicit PropertyChecker(eval::Evaluator& evaluator);

  // kInvariant or kActionProperty if the step breaks one. Requires: `before` satisfies the invariants.
  [[nodiscard]] std::optional<Check> CheckStep(const eval::State& before, const eval::State& after,
                                               eval::Status& error);
  [[nodiscard]] bool Holds(const eval::State& before, const eval::State& after, eval::Status& error) {
    return !CheckStep(before, after, error);
  }
  // The name of the first one that is false.
  [[nodiscard]] std::optional<std::string> BrokenInvariant(const eval::State& state, eval::Status& error) {
    return FirstFalse(state, nullptr, error);
  }
  [[nodiscard]] std::optional<std::string> BrokenProperty(const eval::State& state, const eval::State& next,
                                                          eval::Status& error);
  // The conjuncts of all invariants.
  [[nodiscard]] std::vector<resolve::ExprId> InvariantConjuncts() const { return conjuncts_; }

  // For a search that goes on after a violation: leaves out each conjunct that is false in one of these states, until
  // ResumeInvariants finds it true in all states.
  [[gnu::cold]] void SuspendInvariants(const Frontier& frontier);
  [[gnu::cold]] void ResumeInvariants(const Frontier& frontier);
  [[gnu::cold]] [[nodiscard]] std::set<std::string> SuspendedInvariants() const;

 private:
  // The step of which a property's action was last found true: of the next one only what differs is looked at.
  struct KnownStep {
    program::PredicatePart part;
    // It holds of a step that changes none of these variables, as ChangedBits has them; 0: its subscript is more than
    // variables, or caches are off.
    std::uint64_t watched_bits = 0;
    eval::State before;  // what the action reads, the rest is unset; empty: nothing is known
    eval::State after;

    [[nodiscard]] bool Is(const eval::State& state, const eval::State& next) const;
  };

  // `known`: a state that satisfies all invariants, or null.
  std::optional<std::string> FirstFalse(const eval::State& state, const eval::State* known, eval::Status& error);

  eval::Evaluator& evaluator_;
  const program::Program& program_;
  std::vector<resolve::ExprId> conjuncts_;
  std::vector<std::size_t> invariant_of_;                           // by conjunct: the index in Program::invariants
  std::vector<KnownStep> known_steps_;                              // by action property
  std::vector<std::pair<resolve::ExprId, std::size_t>> suspended_;  // conjuncts, with their invariants
};

}  // namespace kelpie::refine
