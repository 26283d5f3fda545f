// Checks the invariants and action properties of a model along the steps of a search.
//
//   PropertyChecker properties(evaluator);
//   if (const auto failed = properties.CheckStep(before, after, false, error)) ...
//
// The checks are incremental: a formula is evaluated only where a step changed what it reads. Without
// EvalOptions::use_caches every formula is evaluated whole.
// A formula that cannot be evaluated counts as broken, with an empty name, and its error is left in `error`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

class PropertyChecker {
 public:
  // The evaluator outlives the object.
  explicit PropertyChecker(eval::Evaluator& evaluator);

  // kInvariant or kActionProperty if the step breaks one. Requires: `before` satisfies the invariants.
  // `is_one_of_many`: similar steps from other candidates are checked before and after this one.
  [[nodiscard]] std::optional<Check> CheckStep(const eval::State& before, const eval::State& after, bool is_one_of_many,
                                               eval::Status& error);
  // The same without regard to other candidates.
  [[nodiscard]] bool Holds(const eval::State& before, const eval::State& after, eval::Status& error);
  // The name of the first one that is false.
  [[nodiscard]] std::optional<std::string> BrokenInvariant(const eval::State& state, eval::Status& error);
  [[nodiscard]] std::optional<std::string> BrokenProperty(const eval::State& before, const eval::State& after,
                                                          eval::Status& error);
  // The conjuncts of all invariants.
  [[nodiscard]] std::vector<resolve::ExprId> InvariantConjuncts() const;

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
  // Parts of invariants that read some of the variables that changed, and the invariants they are of.
  struct Parts {
    std::vector<resolve::ExprId> exprs;
    std::vector<std::size_t> sources;
  };

  std::optional<Check> CheckWhole(const eval::State& before, const eval::State& after, eval::Status& error);
  // `changed`: as eval::ChangedBits has variables.
  const Parts& PartsReading(std::uint64_t changed);
  // `known`: a state that satisfies all invariants, or null.
  std::optional<std::string> FirstFalse(const Parts& parts, const eval::State& state, const eval::State* known,
                                        eval::Status& error);
  std::optional<std::string> FirstBroken(const eval::State& state, const eval::State& next, std::uint64_t changed,
                                         eval::Status& error);

  eval::Evaluator& evaluator_;
  const program::Program& program_;
  std::vector<program::PredicatePart> invariant_parts_;
  std::vector<std::uint64_t> invariant_reads_;  // by part, as ChangedBits has variables
  Parts parts_;                                 // the last result of PartsReading
  std::vector<KnownStep> known_steps_;          // by action property
  // The last successor that satisfied all invariants; empty while there is one candidate.
  eval::State last_valid_;
};

}  // namespace kelpie::refine
