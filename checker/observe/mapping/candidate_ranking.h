// Ranks the values that a bound variable of a mapping could take, by how nearly they satisfy the conjuncts about it.
//
//   CandidateRanking ranking(states, source);
//   for (each value) { for (each conjunct) ranking.Test(conjunct, before, after); ranking.Add(value); }
//
// The nearest value fails the fewest conjuncts. Among equals it fails a later conjunct first, because a rule usually
// identifies a message before it compares its content, and then its numbers are closest. Memory: the nearest few.
#pragma once

#include <cstdint>
#include <tuple>
#include <vector>

#include "checker/observe/mapping/mapped_states.h"

namespace kelpie::observe {

class CandidateRanking {
 public:
  // `states` outlives the object. `source`: the formula that gives the values.
  CandidateRanking(MappedStates& states, const tla::Span& source) : states_(states), candidates_{source} {}

  // Evaluates one conjunct for the next value, which the states hold.
  void Test(ExprId conjunct, const eval::State& before, const eval::State& after);
  // Ends the tests of a value. True: it is the nearest so far.
  bool Add(const eval::Value& value);

  [[nodiscard]] const Candidates& candidates() const { return candidates_; }
  // Requires: a value was added.
  [[nodiscard]] std::size_t fewest_failed() const { return ranks_.front().failed_count; }

 private:
  struct Rank {
    std::size_t failed_count = 0;     // false, or without a value
    std::size_t unreached_count = 0;  // the first conjunct that failed, and all after it
    std::uint64_t distance = 0;

    [[nodiscard]] auto key() const { return std::tuple(failed_count, unreached_count, distance); }
  };

  Candidates::Difference Compare(ExprId conjunct, const eval::State& before, const eval::State& after);

  MappedStates& states_;
  Candidates candidates_;
  std::vector<Rank> ranks_;  // of Candidates::nearest
  // Of the value that is being tested.
  Rank rank_;
  std::vector<Candidates::Difference> differences_;
};

}  // namespace kelpie::observe
