// Several predicates of states, or of steps, judged together; what is known of them is not asked again.
//
//   PredicateJudge invariants(evaluator, program::SplitInvariants(program), coder, cache_bytes);
//   Result<std::optional<std::size_t>> broken = invariants.FirstFalse(state, &parent, changed);
//
// Answers are those of evaluating every predicate in order, errors included.
// Cost: O(parts) where all is known.
#pragma once

#include <optional>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/explore/cache/predicate_trees.h"

namespace kelpie::explore {

class PredicateJudge {
 public:
  PredicateJudge(eval::Evaluator& evaluator, std::vector<program::PredicatePart> parts, const RowCoder& coder, std::size_t cache_bytes);

  // The source of the first part that is false; nothing when all hold. `known`: a state that satisfies them
  // all; then only what reads a variable in `changed` is looked at.
  [[nodiscard]] eval::Result<std::optional<std::size_t>> FirstFalse(LazyState& state, LazyState* known,
                                                                    std::uint64_t changed);
  // Whether all parts are without effects, so that it does not matter whether they are evaluated.
  [[nodiscard]] bool is_pure() const { return is_pure_; }
  [[nodiscard]] bool is_empty() const { return parts_.empty(); }

 private:
  eval::Evaluator& evaluator_;
  std::vector<program::PredicatePart> parts_;
  std::vector<std::uint64_t> variables_;  // by part
  PredicateTrees trees_;
  bool is_pure_ = true;
  std::vector<resolve::ExprId> asked_;  // of the state being judged; kept for its memory
  std::vector<std::size_t> asked_parts_;
};

// Action properties [A]_v.
class StepJudge {
 public:
  StepJudge(eval::Evaluator& evaluator, const RowCoder& coder, std::size_t cache_bytes);

  // The index of the first property in Program::action_properties that the step breaks.
  [[nodiscard]] eval::Result<std::optional<std::size_t>> FirstBroken(LazyState& state, LazyState& next);

 private:
  eval::Evaluator& evaluator_;
  PredicateTrees trees_;            // by property: is its action true?
  std::vector<std::size_t> asked_;  // properties of the step being judged; kept for its memory
};

}  // namespace kelpie::explore
