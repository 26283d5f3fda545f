// The truth of predicates, remembered by the places of the state that they read.
//
//   PredicateTrees trees(evaluator, parts, coder);
//   trees.Begin(state);
//   if (const std::optional<bool> truth = trees.Holds(part)) ... else trees.Keep(part, Evaluate());
//
// A part is taken apart where it can be (Evaluator::PredicateGroups): what is to hold of every process depends on a few
// places of one, so that its truth has been met before in almost every new state. What is not known is evaluated, and
// noted with what it read. A part whose truths are seldom known rests, and is the caller's to evaluate.
// So is one that cannot be taken apart, whose truth is then kept by all the variables in its text.
// Memory: at most about kBytesMax. Threads: one.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/explore/cache/decision_trees.h"
#include "checker/explore/cache/resting.h"
#include "checker/explore/store/row_decoder.h"

namespace kelpie::explore {

class PredicateTrees {
 public:
  // `state_count`: 2 if the parts are about steps.
  PredicateTrees(eval::Evaluator& evaluator, std::span<const program::PredicatePart> parts, const RowCoder& coder,
                 std::size_t bytes_max = kBytesMax, std::uint32_t state_count = 1);

  // The state or step that is asked from now on. Requires: LazyState::is_coded.
  void Begin(LazyState& state, LazyState* next = nullptr);
  // Nothing: it is to be evaluated as a whole, which may be an error.
  [[nodiscard]] std::optional<bool> Holds(std::size_t part);
  // The result of that evaluation, of a part about states.
  void Keep(std::size_t part, bool truth);

 private:
  static constexpr std::size_t kBytesMax = std::size_t{16} << 20;
  struct Part {
    program::PredicatePart formula;
    DecisionTrees::Root first_root = kNoNumber;  // of its groups; kNoNumber: it has none yet
    std::uint32_t group_count = 0;
    bool is_whole = false;
    bool is_wanted = false;  // by Keep
    Resting resting = {};
  };

  void Plan(Part& part);
  std::optional<bool> Ask(const Part& part, std::uint32_t group);

  eval::Evaluator& evaluator_;
  const std::size_t bytes_max_;
  std::vector<Part> parts_;
  RowPlaces places_;
  DecisionTrees trees_;
  LazyState* state_ = nullptr;
  LazyState* next_ = nullptr;
  std::vector<std::uint32_t> step_row_;
};

}  // namespace kelpie::explore
