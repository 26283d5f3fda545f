// The passes and retries of CheckAllOrders (all_orders.h), and the thresholds that choose between them.
//
//   const auto outcome = CheckAllOrders(setup, read, canonical, {.first_stall_max = 4});
//   for (const PassRecord& record : outcome->schedule.passes) ...
//
// A threshold moves work between the passes. It never turns one verdict into the other, and the order laws draw all
// thresholds for each seed to check that.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

namespace kelpie::refine {

struct OrderThresholds {
  std::uint64_t first_stall_max = 30'000;  // cuts without progress; then the Refuter has its turn
  std::uint64_t growth = 8;                // of the window and of the stall, from one round to the next; at least 2
  std::uint64_t refuter_share = 4;         // cuts of the Refuter for each cut that the search may stall
  std::uint64_t local_share = 4;           // the same for a local refutation; both are at most 64
  std::uint64_t short_trace_max = 150;     // items; a refuted trace of this size is still searched for its largest cut
  std::array<std::uint64_t, 5> radii = {0, 8, 32, 128, 512};  // events near the focus of a local refutation
  std::uint64_t sweep_stall = 1'000;  // cuts without progress; then spare effects are swept. 0: before any descent
};

// One for each search of round/scheduled_search.h.
enum class PassKind : std::uint8_t {
  kRefuteCanonical,
  kFindOrder,
  kRefuteByLastStates,
  kFindLiveOrder,
  kRefuteWithAllGuards,
  kRefuteLocally,
  kRefuteByMerging,
  kFindHiddenSteps,
  kRefuteByAbstraction,
};

// The answer of a search. kUndecided: its budget is spent, or it cannot tell.
enum class Finding : std::uint8_t { kFound, kRefuted, kUndecided };

// What the next round does differently.
enum class Retry : std::uint8_t {
  kProposedOrder,    // it begins with the order that the Refuter has found possible
  kUnansweredCalls,  // it does not wait for returns that never come
  kWiderWindow,
  kLongerStall,
};

struct PassRecord {
  PassKind kind = PassKind::kFindOrder;
  Finding finding = Finding::kUndecided;
};

// What a check has run, in that order.
struct Schedule {
  std::vector<PassRecord> passes;
  std::vector<Retry> retries;
};

}  // namespace kelpie::refine
