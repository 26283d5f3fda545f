// Where a formula compares integers that move all the time, as clocks do, with what mostly stays.
//
//   const Comparisons comparisons = FindComparisons(code, is_moving);
//   if (comparisons.is_complete) ...     // while none of them changes its truth, moving integers do not matter
//
// A comparison is `a < b` and its like, or `a \in S` of an interval, Nat or Int, where moving integers stand in a and b
// under +, -, negation, multiplication with and division by what does not move. It stands below quantifiers over sets
// that no state changes.
// Cost: O(nodes), and for each comparison those below it.
#pragma once

#include <bit>
#include <cstdint>
#include <vector>

#include "checker/eval/analysis/increment.h"
#include "checker/program/code.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

// Variables by one bit each: from the 65th on two share one, and who asks for a bit may find another variable's.
[[nodiscard]] constexpr std::uint64_t VariableBit(std::uint32_t slot) { return std::uint64_t{1} << (slot % 64); }

// The variables that are other objects in one state than in another, as VariableBit has them.
[[nodiscard]] inline std::uint64_t ChangedBits(const State& before, const State& after) {
  std::uint64_t changed = 0;
  const std::size_t count = after.size();
  for (std::size_t slot = 0; (slot = FirstOtherObject(before.data(), after.data(), slot, count)) < count; ++slot)
    changed |= VariableBit(static_cast<std::uint32_t>(slot));
  return changed;
}

// Calls visit(slot) for each of so many variables that has one of the bits.
template <typename Visit>
[[gnu::always_inline]] inline void ForEachVariable(std::uint64_t bits, std::size_t count, const Visit& visit) {
  for (; bits != 0; bits &= bits - 1) {
    for (auto slot = static_cast<std::uint32_t>(std::countr_zero(bits)); slot < count; slot += 64) visit(slot);
  }
}

struct Comparison {
  struct Name {
    program::SlotId slot = 0;
    program::NodeId set = program::kNoNode;
  };
  program::NodeId node = program::kNoNode;
  std::vector<Name> names;               // that it reads of those bound around it
  std::vector<program::SlotId> cleared;  // of the operators around it
  std::vector<Increment::Read> reads;    // of the variables that do not move
  std::uint64_t variables = 0;           // of `reads`
};

struct Comparisons {
  bool is_complete = false;  // nothing else of the formula reads what moves
  std::vector<Comparison> all;
  std::vector<bool> moves;      // by node: it reads what moves
  std::uint64_t variables = 0;  // that the formula reads
};

// What a constant-level node or an operator put in place stands for.
[[nodiscard]] program::NodeId SetBehind(const program::Code& code, program::NodeId id);
// The interval, Nat or Int that a node stands for; kNoNode: it is another set.
[[nodiscard]] program::NodeId RangeOf(const program::Code& code, program::NodeId id);

// `is_moving`: by variable.
[[nodiscard]] Comparisons FindComparisons(const program::Code& code, const std::vector<bool>& is_moving);

}  // namespace kelpie::eval
