// What a search over orders is given: the items, what is known about their steps, and its limits.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "checker/refine/footprint/access.h"
#include "checker/refine/frontier.h"
#include "checker/refine/order/order_items.h"
#include "checker/refine/time_limit.h"

namespace kelpie::refine {

struct OrderProblem {
  // The states that an item leads to; none: it is rejected.
  using FindSteps = std::function<Frontier(const eval::State&, ItemId)>;

  const OrderSetup& setup;
  const std::vector<OrderItem>& items;
  std::vector<Footprint> footprints = {};  // by item
  std::vector<bool> is_quiet = {};         // by item: it must happen, and changes nothing
  std::vector<bool> is_relaxed = {};       // by item, or empty: it has other steps than its observation has
  std::vector<Footprint> properties = {};  // what the invariants and action properties read
  FindSteps find_steps = nullptr;
  // For order_guess.h: an initial state, and steps whose errors and limits do not count. Null: nothing is guessed.
  const eval::State* probe_state = nullptr;
  FindSteps probe_steps = nullptr;
  // For reachable_states.h: as find_steps, but an error or a limit only makes it return nothing. May be null.
  std::function<std::optional<Frontier>(const eval::State&, ItemId)> try_steps = nullptr;
};

// Of all parts together.
struct CutBudget {
  static constexpr std::uint64_t kUnlimited = UINT64_MAX / 64;

  std::uint64_t cuts_max = 0;    // --max-cuts; reached: inconclusive
  std::uint64_t memory_max = 0;  // as OrderBudget has it
  // A part is given up after about so many cuts in which it gets no further.
  std::uint64_t stall_max = kUnlimited;
  std::uint64_t cuts = 0;   // configurations looked at, and steps that were refused
  std::uint64_t bytes = 0;  // an estimate that is the same on every machine
  bool has_stalled = false;
  bool has_choices = false;  // an order may pass several states
  bool use_caches = true;    // false: successors are computed again each time; the cuts are the same
  SearchProgress* progress = nullptr;
  const TimeLimit* time_limit = nullptr;
  // In a window of a longer trace, the items from `horizon` on may happen and need not, and an order of the whole
  // must reach only `goal`, which is no later.
  ItemId horizon = kNoItem;
  ItemId goal = kNoItem;
  // The item before the horizon is suspected to fail, so ReachableStates::AllRejectInLane is tried before the search.
  bool has_suspect = false;
  // Of the directed search of a first turn: the eval::WorkMeter at its beginning. Such a search is given up when it has
  // been stuck for longer than it has advanced.
  std::optional<std::uint64_t> turn_begin_ns = std::nullopt;

  [[nodiscard]] std::uint64_t left() const {
    const std::uint64_t limit = bytes < memory_max ? OrderBudget::kCutsFactor * cuts_max : cuts_max;
    return TimeLimit::IsReached(time_limit) ? 0 : limit - std::min(cuts, limit);
  }
  [[nodiscard]] bool is_spent() const { return left() == 0; }
  // At most so many more cuts are looked at.
  void Shorten(std::uint64_t more) {
    if (more >= left()) return;
    cuts_max = cuts + more;
    memory_max = 0;
  }
};

// The limit that a search has reached after so many cuts.
[[nodiscard]] inline LimitReached DescribeCutLimit(const OrderBudget& limits, std::uint64_t cuts) {
  LimitReached limit{"max-cuts", limits.cuts_max, "--max-cuts"};
  if (limits.memory_max > 0) limit.value *= std::max<std::uint64_t>(cuts / limit.value, 1);
  return limit;
}

}  // namespace kelpie::refine
