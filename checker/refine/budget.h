// The limits and options of a check.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "checker/refine/hidden.h"

namespace kelpie::refine {

// Of the search over orders (order_check.h); reaching a limit is inconclusive.
struct OrderBudget {
  std::uint64_t cuts_max = 1'000'000;  // --max-cuts: cuts with a state
  std::uint64_t events_max = 200'000;  // --max-open: events, which are all held in memory
  std::uint64_t lost_max = 4;          // --max-lost: steps in the place of one lost event
  bool is_order_assumed = false;       // --assume-order: events follow each other as the trace has them
  bool is_still_written = false;       // --follow
  bool is_one_way = false;             // --depth-first: what was found is walked by the states that were found
};

struct Budget {
  std::uint64_t frontier_max = 10'000;  // --max-frontier: candidates; reached: inconclusive
  HiddenOptions hidden;                 // --hidden, --max-hidden
  std::uint64_t repairs_max = 10'000;   // --repairs: states looked at for them; 0: none is tried
  // --max-explain: work (eval/work_limit.h) for an explanation, and again for the repairs; reached: a warning
  std::uint64_t explain_work_max = 20'000'000;
  bool is_sensitivity_wanted = false;  // --sensitivity
  bool is_witness_wanted = false;      // --witness: memory grows with the trace then
  bool is_vacuity_wanted = true;       // false: nobody asks which invariants say something of the trace
  bool holds_unknown = true;           // states that cannot be listed are held by the solver
  // --start: the trace begins in any state that satisfies this predicate; empty: all invariants of the model.
  std::optional<std::string> start;
  std::shared_ptr<const observe::LogStart> log_start;  // of a mapping with LogInit, in place of Init
  OrderBudget orders;
};

}  // namespace kelpie::refine
