// The truth of predicates, remembered by the places of the state that they read.
//
//   PredicateTrees trees(evaluator, parts);
//   trees.Begin(state, row);
//   if (const std::optional<bool> truth = trees.Holds(part)) ...
//
// A part is taken apart where it can be (Evaluator::PredicateGroups): what is to hold of every process depends on a few
// places of one, so that its truth has been met before in almost every new state. What is not known is evaluated, and
// noted with what it read. A part whose truths are seldom known rests, and is the caller's to evaluate.
// Requires: as PlaceNumbers. Memory: about kBytesMax. Threads: one.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/explore/cache/place_tree.h"
#include "checker/explore/cache/resting.h"

namespace kelpie::explore {

class PredicateTrees {
 public:
  PredicateTrees(eval::Evaluator& evaluator, std::span<const program::PredicatePart> parts,
                 PlaceNumbers::Of of = PlaceNumbers::Of::kStates);

  // The state that is asked from now on; it and its row live until the next one.
  void Begin(const eval::State& state, std::span<const std::uint32_t> row);
  // The same of the state after it, where the parts are of steps.
  void BeginNext(const eval::State& next, std::span<const std::uint32_t> row);
  // Nothing: it is to be evaluated as a whole, which may be an error.
  [[nodiscard]] std::optional<bool> Holds(std::size_t part);

 private:
  static constexpr std::size_t kBytesMax = std::size_t{16} << 20;
  struct Part {
    resolve::ExprId expr;
    bool is_planned = false;
    bool is_in_use = false;
    std::vector<PlaceTree> groups;
    Resting resting;
  };

  void Plan(Part& part);
  std::optional<bool> Ask(Part& part, std::size_t group);

  eval::Evaluator& evaluator_;
  std::vector<Part> parts_;
  PlaceNumbers places_;
  const eval::State* state_ = nullptr;
  const eval::State* next_ = nullptr;
  eval::Reads reads_;
};

}  // namespace kelpie::explore
