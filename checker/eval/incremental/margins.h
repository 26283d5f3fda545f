// How far integers that move in most steps, as clocks do, may go before predicates that hold are looked at again.
//
//   const Moves moves = margins.Since(known, state, ChangedBits(known, state));  // the predicates hold in `known`
//   if (margins.MayLeaveOut(compiled, moves)) ...         // this one holds in `state`, too
//
// A predicate compares such an integer with what mostly stays: now < deadline[n]. While no comparison changes its truth
// and nothing else that it reads changes, it is evaluated the same way to the same end, errors of arithmetic included.
// So each moving integer has a margin, in which no comparison of any predicate changes, wherever the others are in
// theirs. Who leaves it has all predicates that read it judged, and the margins made anew.
// What moves is found out by looking at the steps: integers, and functions most of whose integers change at once.
// Cost: a comparison a moving integer for a step that moves no other variable.
#pragma once

#include <cstdint>
#include <limits>
#include <memory>
#include <vector>

#include "checker/eval/analysis/comparisons.h"
#include "checker/eval/context.h"
#include "checker/eval/incremental/changed_bindings.h"

namespace kelpie::eval {

struct Margin {
  std::int64_t low = std::numeric_limits<std::int64_t>::min();
  std::int64_t high = std::numeric_limits<std::int64_t>::max();
  [[nodiscard]] bool Has(std::int64_t value) const { return low <= value && value <= high; }
};

// How much lower and higher a value may become.
struct Room {
  std::uint64_t down = 0;
  std::uint64_t up = 0;
};

// Variables that differ between two states, as VariableBit has them.
struct Moves {
  std::uint64_t outside = 0;  // but for those that moved within their margins
  bool has_left = false;      // something that moves left its margin
};

class Margins {
 public:
  explicit Margins(std::size_t variable_count) : moving_at_(variable_count, 0), moved_counts_(variable_count, 0) {}

  [[nodiscard]] Moves Since(const State& known, const State& state, std::uint64_t changed) const;
  [[nodiscard]] bool MayLeaveOut(const Compiled& compiled, const Moves& moves) const;

  // A state that follows a known one. True: another choice of what moves was made, and nothing is known of it.
  bool Follow(const State& known, const State& state);
  // What was judged last is not where the walk goes on.
  void Interrupt() { is_made_ = false; }

  struct Moving {
    std::uint32_t slot = 0;
    std::vector<Margin> margins;  // of an integer one, of a function by item
  };
  // Something moves, and margins are worth their cost.
  [[nodiscard]] bool is_wanted() const { return !moving_.empty() && step_count_ >= resting_until_; }
  [[nodiscard]] bool is_made() const { return is_made_; }
  [[nodiscard]] std::vector<bool> IsMoving() const;
  // The margins of a variable that moves.
  [[nodiscard]] std::vector<Margin>& Of(std::uint32_t slot) { return moving_[moving_at_[slot] - 1].margins; }
  // Everything may go anywhere, until comparisons say more.
  void Open(const State& state);
  // Predicates that were judged on the walk.
  std::vector<Compiled*> judged;

 private:
  [[nodiscard]] bool IsWithin(const Moving& moving, const Value& before, const Value& after) const;
  void CountMoved(const State& known, const State& state);

  std::vector<std::uint32_t> moving_at_;     // by variable: place in moving_ + 1; 0: it does not move
  std::vector<std::uint32_t> moved_counts_;  // by variable: in how many of the steps that were looked at
  std::vector<Moving> moving_;
  std::uint64_t step_count_ = 0;
  std::uint64_t next_choice_ = 64;
  std::uint64_t looked_count_ = 0;
  std::uint64_t made_count_ = 0;  // margins, since step counted_from_
  std::uint64_t counted_from_ = 0;
  std::uint64_t resting_until_ = 0;  // step
  std::uint64_t rest_ = 64;          // steps
  bool is_made_ = false;
};

// Narrows the margins to where the comparison keeps its truth, for all values of its names from `index` on.
void NarrowFor(Interpreter& in, Margins& margins, const Comparison& comparison, std::size_t index,
               const ChangedBinding* fixed, Value* f);

}  // namespace kelpie::eval
