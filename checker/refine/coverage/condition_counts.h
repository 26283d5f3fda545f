// How often the conditions of Next were evaluated and true, in the states of one behavior alone (--coverage).
//
//   ConditionCounts conditions(evaluator);                // before the search evaluates Next in a doubtful state
//   conditions.Replay(&claim, before, after);             // for each later step of the behavior
//   conditions.Correct({}, truths);
//
// The search's evaluator also counts in states of candidates that die. This class evaluates the chosen steps again with
// an evaluator of its own. Conditions that are no part of Next keep the search's counts.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/refine/inversion.h"

namespace kelpie::refine {

class ConditionCounts {
 public:
  struct Count {
    std::uint64_t evaluated = 0;
    std::uint64_t held = 0;
  };
  using Table = std::map<std::uint32_t, Count>;  // by ExprId

  // Keeps what the search has counted so far.
  explicit ConditionCounts(const eval::Evaluator& search);

  void Replay(const eval::ClaimedAction* claim, const eval::State& before, const eval::State& after);
  // What `replay` counts goes to `table` and not to the behavior. Cost: O(conditions).
  void Divert(Table& table, const std::function<void()>& replay);
  // Replaces the search's counts of the conditions of Next. `diverted`: the table that belongs to the behavior.
  void Correct(const Table& diverted, std::vector<eval::TruthCount>& truths) const;

 private:
  Table before_branching_;
  Table diverted_;  // to all tables together
  std::unique_ptr<eval::Evaluator> evaluator_;
  Inversion inversion_;
};

}  // namespace kelpie::refine
