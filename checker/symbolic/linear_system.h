// Conjunctions of linear constraints over integers.
//
//   LinearSystem system;
//   system.Add(Sum(Linear::Of(0), -1, Linear::Of(1)), {.low = 250});      // u0 - u1 >= 250
//   if (system.TryEliminate(1)) ...
//   std::optional<std::vector<std::int64_t>> values = system.Solve(2);
//
// Constraints on one sum are one row, so a thousand comparisons of a variable take as much memory as one. Unknowns are
// eliminated by Fourier and Motzkin's method. Any operation may throw TooComplex.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace kelpie::symbolic {

// A formula is not linear, a number needs more than 64 bits, or a size has reached its limit.
struct TooComplex {};

// Unknowns in ascending order, each with a coefficient other than 0.
using Factors = std::vector<std::pair<std::uint32_t, std::int64_t>>;

struct Linear {
  Factors factors = {};
  std::int64_t constant = 0;

  [[nodiscard]] static Linear Of(std::uint32_t unknown) { return {.factors = {{unknown, 1}}}; }
};

// a + times * b
[[nodiscard]] Linear Sum(const Linear& a, std::int64_t times, const Linear& b);

struct Interval {
  static constexpr std::int64_t kNoLow = INT64_MIN;
  static constexpr std::int64_t kNoHigh = INT64_MAX;

  std::int64_t low = kNoLow;
  std::int64_t high = kNoHigh;

  [[nodiscard]] static Interval Point(std::int64_t value);
  [[nodiscard]] bool Contains(const Interval& other) const { return low <= other.low && other.high <= high; }
  [[nodiscard]] bool HasAtMost(std::uint64_t count) const;
  friend bool operator==(const Interval&, const Interval&) = default;
};

class LinearSystem {
 public:
  static constexpr std::size_t kRowsMax = 256;

  // The coefficients have no common divisor, and the first one is positive.
  struct Row {
    Factors factors;
    Interval range;
    friend bool operator==(const Row&, const Row&) = default;
  };

  void Add(Linear sum, Interval range);
  void Fix(std::uint32_t unknown, std::int64_t value) { Add(Linear::Of(unknown), Interval::Point(value)); }

  // Two rows on one sum have contradicted each other.
  [[nodiscard]] bool is_false() const { return is_false_; }
  // False: it may have a solution.
  [[nodiscard]] bool IsRefuted() const;
  // Values of the unknowns, at least of those below `count`. They are near 0, or up to `margin` further inside their
  // ranges. Nothing: there is no solution.
  [[nodiscard]] std::optional<std::vector<std::int64_t>> Solve(std::size_t count, std::int64_t margin = 0) const;
  // False: it may not be implied.
  [[nodiscard]] bool Implies(const Linear& sum, Interval range) const;

  // What the row on that unknown alone allows.
  [[nodiscard]] Interval BoundsOf(std::uint32_t unknown) const;
  // It contains all values that the unknown has in a solution.
  [[nodiscard]] Interval RangeOf(std::uint32_t unknown) const;
  [[nodiscard]] std::vector<std::uint32_t> Unknowns() const;
  // Leaves what the other unknowns satisfy if this one has some value. False: rows cannot express that.
  [[nodiscard]] bool TryEliminate(std::uint32_t unknown);
  // Becomes the union of both, if their rows show that this is a system.
  [[nodiscard]] bool TryUnite(const LinearSystem& other);
  // `values`: by unknown.
  [[nodiscard]] LinearSystem Substitute(const std::vector<Linear>& values) const;

  [[nodiscard]] const std::vector<Row>& rows() const { return rows_; }
  friend bool operator==(const LinearSystem&, const LinearSystem&) = default;

 private:
  [[nodiscard]] bool HasRowsOf(const LinearSystem& wider) const;
  [[nodiscard]] bool IsEliminationExact(std::uint32_t unknown) const;
  // Returns the rows that had the unknown. What remains holds in every solution.
  std::vector<Row> Eliminate(std::uint32_t unknown);
  // Removes the next one to eliminate from `unknowns`.
  [[nodiscard]] std::uint32_t TakeNext(std::vector<std::uint32_t>& unknowns) const;

  std::vector<Row> rows_;  // in the order of their factors
  bool is_false_ = false;
};

}  // namespace kelpie::symbolic
