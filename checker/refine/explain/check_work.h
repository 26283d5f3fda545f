// What a check has cost, in the units of --max-explain, and how much its repairs may cost. No clock is involved.
#pragma once

#include <algorithm>
#include <cstdint>

#include "checker/refine/budget.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

[[nodiscard]] constexpr std::uint64_t WorkOf(std::uint64_t events, std::uint64_t queries, std::uint64_t cuts = 0) {
  constexpr std::uint64_t kPerEvent = 20;
  constexpr std::uint64_t kPerCut = 100;
  constexpr std::uint64_t kPerQuery = 20'000;
  return kPerEvent * events + kPerQuery * queries + kPerCut * cuts;
}

[[nodiscard]] inline std::uint64_t WorkOf(const CheckResult& result) {
  return WorkOf(result.event_count + result.ignored_count, result.solver.queries,
                result.orders ? result.orders->cuts : 0);
}

// A quarter of --max-explain, and as much as the check took. Only whole millions are added, so that all small checks
// get the same.
[[nodiscard]] inline std::uint64_t AllowanceAfter(std::uint64_t check_work, const Budget& budget) {
  constexpr std::uint64_t kMillion = 1'000'000;
  return std::min(budget.explain_work_max, budget.explain_work_max / 4 + check_work / kMillion * kMillion);
}

}  // namespace kelpie::refine
