#include "checker/symbolic/linear_system.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <numeric>
#include <span>

namespace kelpie::symbolic {

namespace {

using LinearRow = LinearSystem::Row;

// The two extreme values stand for absent bounds.
std::int64_t Finite(std::int64_t number) {
  if (number <= -Interval::kNoHigh || number == Interval::kNoHigh) throw TooComplex();
  return number;
}

// a + times * b
std::int64_t AddTimes(std::int64_t a, std::int64_t times, std::int64_t b) {
  std::int64_t result = 0;
  if (__builtin_mul_overflow(times, b, &result) || __builtin_add_overflow(a, result, &result)) throw TooComplex();
  return Finite(result);
}

// Requires: divisor > 0.
std::int64_t DivideDown(std::int64_t number, std::int64_t divisor) {
  return (number / divisor) - (number % divisor < 0 ? 1 : 0);
}

// The x for which factor * x + constant is in the range.
Interval SolveFor(std::int64_t factor, std::int64_t constant, Interval range) {
  const std::int64_t size = std::abs(factor);
  Interval scaled;
  if (range.low != Interval::kNoLow) scaled.low = -DivideDown(AddTimes(constant, -1, range.low), size);
  if (range.high != Interval::kNoHigh) scaled.high = DivideDown(AddTimes(range.high, -1, constant), size);
  if (factor > 0) return scaled;
  return {scaled.high == Interval::kNoHigh ? Interval::kNoLow : -scaled.high,
          scaled.low == Interval::kNoLow ? Interval::kNoHigh : -scaled.low};
}

Interval Intersection(const Interval& a, const Interval& b) {
  return {std::max(a.low, b.low), std::min(a.high, b.high)};
}

std::int64_t FactorOf(const Factors& factors, std::uint32_t unknown) {
  for (const auto& [own, factor] : factors) {
    if (own == unknown) return factor;
  }
  return 0;
}

bool IsDefinitionOf(const LinearRow& row, std::uint32_t unknown) {
  return row.range.low == row.range.high && std::abs(FactorOf(row.factors, unknown)) == 1;
}

// Whether the row bounds an unknown with that coefficient from below, or else from above.
bool BoundsFrom(bool is_below, const LinearRow& row, std::int64_t factor) {
  return factor != 0 &&
         ((factor > 0) == is_below ? row.range.low != Interval::kNoLow : row.range.high != Interval::kNoHigh);
}

// That side of the row, as a sum that is at least 0.
Linear SideOf(bool is_below, const LinearRow& row, std::int64_t factor) {
  if ((factor > 0) == is_below) return {row.factors, -row.range.low};
  return Sum({.constant = row.range.high}, -1, {.factors = row.factors});
}

std::int64_t PreferredValue(const Interval& range, std::int64_t margin) {
  const std::int64_t nearest = std::clamp<std::int64_t>(0, range.low, range.high);
  const bool is_upward = range.high > 0;
  const std::int64_t end = is_upward ? range.high : range.low;
  const std::int64_t way = std::min(margin, std::abs((end / 2) - (nearest / 2)));
  return std::clamp(is_upward ? nearest + way : nearest - way, range.low, range.high);
}

// Gives the unknowns values, in the reverse order of their elimination.
class BackSubstitution {
 public:
  struct Level {
    std::uint32_t unknown = 0;
    std::vector<LinearRow> rows;
  };

  BackSubstitution(std::vector<std::int64_t>& values, std::int64_t margin) : values_(values), margin_(margin) {}

  // Only an elimination that was not exact makes it try a second value.
  bool Assign(std::span<const Level> levels) {
    constexpr std::int64_t kDistanceMax = 64;
    if (levels.empty()) return true;
    const Interval range = RangeAt(levels.back());
    if (range.low > range.high) return false;
    const std::int64_t first = PreferredValue(range, margin_);
    const auto fits = [&](std::int64_t value) {
      if (value < range.low || value > range.high) return false;
      if (tries_left_-- == 0) throw TooComplex();
      values_[levels.back().unknown] = value;
      return Assign(levels.first(levels.size() - 1));
    };
    if (fits(first)) return true;
    for (std::int64_t distance = 1; distance <= kDistanceMax; ++distance) {
      if (fits(AddTimes(first, 1, distance)) || fits(AddTimes(first, -1, distance))) return true;
    }
    is_exhaustive_ = is_exhaustive_ && range.HasAtMost(kDistanceMax);
    return false;
  }

  [[nodiscard]] bool is_exhaustive() const { return is_exhaustive_; }

 private:
  [[nodiscard]] Interval RangeAt(const Level& level) const {
    Interval range;
    for (const LinearRow& row : level.rows) {
      std::int64_t rest = 0;
      for (const auto& [unknown, factor] : row.factors) {
        if (unknown != level.unknown) rest = AddTimes(rest, factor, values_[unknown]);
      }
      range = Intersection(range, SolveFor(FactorOf(row.factors, level.unknown), rest, row.range));
    }
    return range;
  }

  std::vector<std::int64_t>& values_;
  std::int64_t margin_;
  std::size_t tries_left_ = 20'000;
  bool is_exhaustive_ = true;
};

}  // namespace

Linear Sum(const Linear& a, std::int64_t times, const Linear& b) {
  Linear sum{.constant = AddTimes(a.constant, times, b.constant)};
  sum.factors.reserve(a.factors.size() + b.factors.size());
  auto own = a.factors.begin();
  for (const auto& [unknown, factor] : b.factors) {
    for (; own != a.factors.end() && own->first < unknown; ++own) sum.factors.push_back(*own);
    const std::int64_t base = own != a.factors.end() && own->first == unknown ? (own++)->second : 0;
    if (const std::int64_t total = AddTimes(base, times, factor); total != 0) sum.factors.emplace_back(unknown, total);
  }
  sum.factors.insert(sum.factors.end(), own, a.factors.end());
  return sum;
}

Interval Interval::Point(std::int64_t value) { return {Finite(value), value}; }

bool Interval::HasAtMost(std::uint64_t count) const {
  return low > high || (low != kNoLow && high != kNoHigh &&
                        static_cast<std::uint64_t>(high) - static_cast<std::uint64_t>(low) < count);
}

void LinearSystem::Add(Linear sum, Interval range) {
  if (sum.factors.empty()) {
    is_false_ = is_false_ || sum.constant < range.low || sum.constant > range.high;
    return;
  }
  std::int64_t divisor = 0;
  for (const auto& [unknown, factor] : sum.factors) divisor = divisor == 1 ? 1 : std::gcd(divisor, factor);
  if (sum.factors.front().second < 0) divisor = -divisor;
  for (auto& [unknown, factor] : sum.factors) factor /= divisor;
  range = SolveFor(divisor, sum.constant, range);
  auto row = std::ranges::lower_bound(rows_, sum.factors, {}, &Row::factors);
  if (row == rows_.end() || row->factors != sum.factors) {
    if (rows_.size() == kRowsMax) throw TooComplex();
    row = rows_.insert(row, {std::move(sum.factors), {}});
  }
  row->range = Intersection(row->range, range);
  is_false_ = is_false_ || row->range.low > row->range.high;
}

Interval LinearSystem::BoundsOf(std::uint32_t unknown) const {
  for (const Row& row : rows_) {
    if (row.factors.size() == 1 && row.factors.front().first == unknown) return row.range;
  }
  return {};
}

std::vector<std::uint32_t> LinearSystem::Unknowns() const {
  std::vector<std::uint32_t> unknowns;
  unknowns.reserve(2 * rows_.size());
  for (const Row& row : rows_) {
    for (const auto& [unknown, factor] : row.factors) {
      const auto at = std::ranges::lower_bound(unknowns, unknown);
      if (at == unknowns.end() || *at != unknown) unknowns.insert(at, unknown);
    }
  }
  return unknowns;
}

// An integer lies between a lower and an upper bound that do not cross, if one of them has the coefficient 1 or if they
// are at least a coefficient apart.
bool LinearSystem::IsEliminationExact(std::uint32_t unknown) const {
  if (std::ranges::any_of(rows_, [&](const Row& row) { return IsDefinitionOf(row, unknown); })) return true;
  for (const Row& lower : rows_) {
    const std::int64_t factor = FactorOf(lower.factors, unknown);
    if (std::abs(factor) == 1 || !BoundsFrom(true, lower, factor)) continue;
    for (const Row& upper : rows_) {
      const std::int64_t other = FactorOf(upper.factors, unknown);
      if (std::abs(other) == 1 || !BoundsFrom(false, upper, other)) continue;
      if (&upper != &lower || lower.range.HasAtMost(static_cast<std::uint64_t>(std::abs(factor)) - 1)) return false;
    }
  }
  return true;
}

std::vector<LinearRow> LinearSystem::Eliminate(std::uint32_t unknown) {
  std::vector<Row> taken;
  for (Row& row : rows_) {
    if (FactorOf(row.factors, unknown) != 0) taken.push_back({std::exchange(row.factors, {}), row.range});
  }
  std::erase_if(rows_, [](const Row& row) { return row.factors.empty(); });
  if (taken.size() < 2) return taken;
  const auto definition = std::ranges::find_if(taken, [&](const Row& row) { return IsDefinitionOf(row, unknown); });
  if (definition != taken.end()) {
    const Linear zero{definition->factors, -definition->range.low};
    const std::int64_t sign = FactorOf(zero.factors, unknown);
    for (const Row& row : taken) {
      if (&row != &*definition)
        Add(Sum({.factors = row.factors}, -sign * FactorOf(row.factors, unknown), zero), row.range);
    }
    return taken;
  }
  for (const Row& lower : taken) {
    const std::int64_t factor = FactorOf(lower.factors, unknown);
    for (const Row& upper : taken) {
      const std::int64_t other = FactorOf(upper.factors, unknown);
      if (&upper == &lower || !BoundsFrom(true, lower, factor) || !BoundsFrom(false, upper, other)) continue;
      const Linear scaled = Sum({}, std::abs(other), SideOf(true, lower, factor));
      Add(Sum(scaled, std::abs(factor), SideOf(false, upper, other)), {.low = 0});
    }
  }
  return taken;
}

bool LinearSystem::TryEliminate(std::uint32_t unknown) {
  if (!IsEliminationExact(unknown)) return false;
  Eliminate(unknown);
  return true;
}

std::uint32_t LinearSystem::TakeNext(std::vector<std::uint32_t>& unknowns) const {
  auto next = std::ranges::find_if(unknowns, [&](std::uint32_t one) { return IsEliminationExact(one); });
  if (next == unknowns.end()) next = unknowns.begin();
  const std::uint32_t unknown = *next;
  unknowns.erase(next);
  return unknown;
}

bool LinearSystem::IsRefuted() const {
  const auto is_bound = [](const Row& row) { return row.factors.size() == 1; };
  if (is_false_ || std::ranges::all_of(rows_, is_bound)) return is_false_;
  LinearSystem rest = *this;
  for (std::vector<std::uint32_t> left = Unknowns(); !rest.is_false_ && !std::ranges::all_of(rest.rows_, is_bound);)
    rest.Eliminate(rest.TakeNext(left));
  return rest.is_false_;
}

Interval LinearSystem::RangeOf(std::uint32_t unknown) const {
  LinearSystem rest = *this;
  std::vector<std::uint32_t> left = Unknowns();
  std::erase(left, unknown);
  while (!left.empty() && !rest.is_false_) rest.Eliminate(rest.TakeNext(left));
  return rest.is_false_ ? Interval{1, 0} : rest.BoundsOf(unknown);
}

std::optional<std::vector<std::int64_t>> LinearSystem::Solve(std::size_t count, std::int64_t margin) const {
  LinearSystem rest = *this;
  std::vector<std::uint32_t> left = Unknowns();
  std::vector<std::int64_t> values(std::max<std::size_t>(count, left.empty() ? 0 : left.back() + 1));
  std::vector<BackSubstitution::Level> levels;
  levels.reserve(left.size());
  while (!left.empty() && !rest.is_false_) {
    const std::uint32_t unknown = rest.TakeNext(left);
    levels.push_back({unknown, rest.Eliminate(unknown)});
  }
  if (rest.is_false_) return std::nullopt;
  BackSubstitution search(values, margin);
  if (search.Assign(levels)) return values;
  if (!search.is_exhaustive()) throw TooComplex();
  return std::nullopt;
}

bool LinearSystem::Implies(const Linear& sum, Interval range) const {
  const auto excludes = [&](Interval outside) {
    LinearSystem both = *this;
    both.Add(sum, outside);
    return both.IsRefuted();
  };
  return (range.low == Interval::kNoLow || excludes({.high = AddTimes(range.low, -1, 1)})) &&
         (range.high == Interval::kNoHigh || excludes({.low = AddTimes(range.high, 1, 1)}));
}

bool LinearSystem::HasRowsOf(const LinearSystem& wider) const {
  return std::ranges::all_of(wider.rows_, [&](const Row& row) {
    const auto own = std::ranges::lower_bound(rows_, row.factors, {}, &Row::factors);
    return own != rows_.end() && own->factors == row.factors && row.range.Contains(own->range);
  });
}

bool LinearSystem::TryUnite(const LinearSystem& other) {
  if (other.is_false_ || (!is_false_ && other.HasRowsOf(*this))) return true;
  if (is_false_ || HasRowsOf(other)) {
    *this = other;
    return true;
  }
  if (rows_.size() != other.rows_.size()) return false;
  const auto [own, its] = std::ranges::mismatch(rows_, other.rows_);
  if (own->factors != its->factors || !std::equal(std::next(own), rows_.end(), std::next(its))) return false;
  const Interval common = Intersection(own->range, its->range);
  if (common.low > common.high && common.low - 1 > common.high) return false;
  own->range = {std::min(own->range.low, its->range.low), std::max(own->range.high, its->range.high)};
  if (own->range == Interval()) rows_.erase(own);
  return true;
}

LinearSystem LinearSystem::Substitute(const std::vector<Linear>& values) const {
  LinearSystem result;
  result.is_false_ = is_false_;
  result.rows_.reserve(rows_.size());
  for (const Row& row : rows_) {
    Linear sum;
    for (const auto& [unknown, factor] : row.factors) sum = Sum(sum, factor, values[unknown]);
    result.Add(std::move(sum), row.range);
  }
  return result;
}

}  // namespace kelpie::symbolic
