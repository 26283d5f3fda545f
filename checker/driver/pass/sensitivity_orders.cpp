#include "checker/driver/pass/sensitivity_orders.h"

#include <algorithm>
#include <map>
#include <utility>

#include "checker/driver/order_pass.h"
#include "checker/os/interrupt.h"
#include "checker/refine/coverage/alteration.h"

namespace kelpie::driver {

namespace {

using refine::Alteration;

void SampleAlterations(std::uint64_t event_count, std::vector<Alteration>& tried) {
  constexpr std::uint64_t kChecksMin = 16;
  constexpr std::uint64_t kChecksMax = 400;
  constexpr std::uint64_t kEventsMax = 1'000'000;  // of all checks together
  const std::uint64_t checks_max =
      std::clamp(kEventsMax / std::max<std::uint64_t>(event_count, 1), kChecksMin, kChecksMax);
  const auto open = static_cast<std::uint64_t>(std::ranges::count_if(tried, &Alteration::needs_check));
  // Odd, because numbers are raised and lowered in turn.
  const std::uint64_t stride = (open + checks_max - 1) / checks_max | 1U;
  std::map<std::string, std::uint64_t> met;
  std::erase_if(tried, [&](const Alteration& one) { return met[one.place]++ % stride != 0; });
}

// Leaves the result of the altered trace in the side.
Alteration::Answer CheckAltered(const Alteration& alteration, const EventStream& events, const CheckOptions& options,
                                SpecSide& side) {
  side.search.budget.alterations->applied = &alteration;
  side.c.result = {};
  const bool is_read = SearchOrders(events, options, {}, side);
  side.search.budget.alterations->applied = nullptr;
  side.mapping_error.reset();
  if (!is_read || os::Interrupt::is_met()) return Alteration::Answer::kUndecided;
  if (side.c.result.verdict == refine::Verdict::kConforms) return Alteration::Answer::kAccepted;
  return side.c.result.verdict == refine::Verdict::kViolates ? Alteration::Answer::kRejected
                                                             : Alteration::Answer::kUndecided;
}

}  // namespace

void SearchOrdersOfAlterations(const EventStream& events, const CheckOptions& options, SpecSide& side) {
  constexpr std::uint64_t kCutsMin = 20'000;  // of one check; more than this, or than the factor, is undecided
  constexpr std::uint64_t kCutsFactor = 10;
  if (!side.c.result.sensitivity) return;
  report::CheckCase real = side.c;
  const refine::Budget real_budget = side.search.budget;
  auto add_repairs = std::move(side.add_repairs);
  std::vector<Alteration> tried = std::move(real_budget.alterations->tried);
  const bool can_check = real.result.verdict == refine::Verdict::kConforms && events.can_rewind() && !options.follow;
  if (can_check) SampleAlterations(real.result.event_count + real.result.ignored_count, tried);

  refine::Budget& budget = side.search.budget;
  budget.is_sensitivity_wanted = budget.is_witness_wanted = budget.finds_writers = budget.orders.keeps_order = false;
  budget.kept_steps_min = 0;
  budget.furthest = nullptr;
  const std::uint64_t cuts = real.result.orders ? real.result.orders->cuts : real.result.event_count;
  budget.orders.cuts_max = std::min(budget.orders.cuts_max, std::max(kCutsMin, kCutsFactor * cuts));
  budget.orders.memory_max = 0;
  const auto print = std::exchange(side.search.eval.print, nullptr);
  if (side.mapping) side.mapping->StopAlteringLines();
  for (Alteration& one : tried) {
    if (!one.needs_check()) continue;
    one.answer = can_check && !os::Interrupt::is_met() ? CheckAltered(one, events, options, side)
                                                       : Alteration::Answer::kUndecided;
  }

  real.result.sensitivity = refine::CountAlterations(tried);
  side.c = std::move(real);
  side.search.budget = real_budget;
  side.search.eval.print = print;
  side.add_repairs = std::move(add_repairs);
}

}  // namespace kelpie::driver
