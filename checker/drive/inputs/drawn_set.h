// Sets that are too large to list, such as Nat, 0..2^32 or Seq(STRING), and values drawn from them.
//
//   const std::optional<DrawnSet> set = ReadDrawnSet(term, expander, stepper);
//   if (set && set->is_large) pool = drawer.DrawPool(*set, 3, state);
//
// A DrawnSet may contain more than the set of the specification, so the caller tests each value for membership.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "checker/drive/strategy/random.h"
#include "checker/program/term.h"
#include "checker/refine/stepper.h"

namespace kelpie::drive {

struct DrawnSet {
  enum class Kind : std::uint8_t { kListed, kRange, kStrings, kUnion, kSubsets, kSequences, kFunctions };
  static constexpr std::int64_t kListedRangeMax = 128;
  static constexpr double kListedProductMax = 10'000;
  // Nat and Int end here, because every JSON reader keeps such numbers exact.
  static constexpr std::int64_t kIntegerMax = (std::int64_t{1} << 53U) - 1;

  Kind kind = Kind::kRange;
  eval::Value low = eval::Value::Int(-kIntegerMax);
  eval::Value high = eval::Value::Int(kIntegerMax);
  eval::Value elements = {};         // of kListed; the domain of kFunctions
  std::vector<DrawnSet> parts = {};  // of kFunctions: one for each element of the domain, or one for all
  double size = 0;                   // may be infinite
  bool is_large = false;
};

// Nothing: the set has another form, or a part of it depends on the state.
[[nodiscard]] std::optional<DrawnSet> ReadDrawnSet(const program::Term& set, program::TermExpander& expander,
                                                   refine::Stepper& stepper);

// Favors bounds, powers of two, the literals and constants of the specification, and values in the state.
class ValueDrawer {
 public:
  ValueDrawer(eval::Evaluator& evaluator, std::uint64_t seed);

  [[nodiscard]] eval::Value Draw(const DrawnSet& set, const eval::State& state);
  // A set of at most `count` values. It is the whole of a range that has no more.
  [[nodiscard]] eval::Value DrawPool(const DrawnSet& set, std::size_t count, const eval::State& state);
  [[nodiscard]] Random& random() { return random_; }

 private:
  // A random part of one of `values` that has the form of the set's elements.
  [[nodiscard]] std::optional<eval::Value> PickPart(const DrawnSet& set, const std::vector<eval::Value>& values);
  [[nodiscard]] eval::Value DrawInteger(const DrawnSet& range, const eval::State& state);
  [[nodiscard]] eval::Value DrawString(const DrawnSet& strings);

  Random random_;
  std::vector<eval::Value> constants_;
};

}  // namespace kelpie::drive
