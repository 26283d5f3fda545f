// The limits and options of a check.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "checker/refine/hidden.h"
#include "checker/refine/search_progress.h"

namespace kelpie::refine {

// Of the search over orders (order/all_orders.h); reaching a limit is inconclusive.
struct OrderBudget {
  static constexpr std::uint64_t kCutsFactor = 10;

  std::uint64_t cuts_max = 1'000'000;  // --max-cuts: cuts with a state, in one window
  std::uint64_t events_max = 200'000;  // --max-open: events in the widest window
  std::uint64_t lost_max = 4;          // --max-lost: steps in the place of one lost event
  bool is_order_assumed = false;       // --assume-order: events follow each other as the trace has them
  bool is_still_written = false;       // --follow
  bool keeps_order = true;             // OrderReport::order is wanted: memory grows with the trace then
  // While it holds fewer bytes than this, the search over orders may look at kCutsFactor times cuts_max.
  std::uint64_t memory_max = 0;
  // For a check that is repeated, whose violation need not be proved.
  bool is_first_search_enough = false;  // the first search for an order gives the result
};

// How one order of events is searched (backtrack/adaptive_search.h).
enum class Strategy : std::uint8_t {
  kFrontier,    // all states at once
  kAdaptive,    // the frontier while it is small, then depth first
  kDepthFirst,  // from the first event on
};

struct Alterations;  // coverage/alteration.h
struct FirstTurn;    // first_turn.h
class FurthestLine;  // furthest_line.h
class TimeLimit;     // time_limit.h

struct Budget {
  Strategy strategy = Strategy::kFrontier;
  std::uint64_t small_frontier_max = 128;  // beyond it, Strategy::kAdaptive goes on depth first
  std::uint64_t backtrack_max = 2'000;     // --max-backtrack: events that the depth-first search can go back at least
  std::uint64_t frontier_max = 10'000;     // --max-frontier: candidates; reached: inconclusive
  HiddenOptions hidden;                    // --hidden, --max-hidden
  std::uint64_t repairs_max = 10'000;      // --repairs: states looked at for them; 0: none is tried
  // --max-explain: work (eval/work_limit.h) for an explanation, and again for the repairs; reached: a warning
  std::uint64_t explain_work_max = 20'000'000;
  bool is_sensitivity_wanted = false;  // --sensitivity
  bool is_witness_wanted = false;      // --witness: memory grows with the trace then
  bool is_vacuity_wanted = true;       // false: nobody asks which invariants say something of the trace
  bool holds_unknown = true;           // states that cannot be listed are held by the solver
  bool checks_properties = true;       // false: a step may break invariants and action properties
  bool infers_arguments = true;        // false: omitted arguments are enumerated, not derived from logged values
  // --start: the trace begins in any state that satisfies this predicate; empty: all invariants of the model.
  std::optional<std::string> start;
  std::shared_ptr<const observe::LogStart> log_start;  // of a mapping with LogInit, in place of Init
  OrderBudget orders;
  SearchProgress* progress = nullptr;                  // null: nobody watches
  std::shared_ptr<Alterations> alterations = nullptr;  // of --sensitivity; null: only their counts are wanted
  const TimeLimit* time_limit = nullptr;               // --seconds; reached: inconclusive
  std::uint64_t kept_steps_min = 0;                    // --html: the last steps that CheckResult::way keeps; 0: none
  bool finds_writers = true;         // a violating trace may be checked again with kept_steps_min, for exact writers
  bool assumes_end = false;          // --assume-end: the run is over after the last event, which decides liveness
  bool finds_former_titles = true;   // false: nobody reads Explanation::former
  FurthestLine* furthest = nullptr;  // null: nobody asks where the searches are stuck
  FirstTurn* first_turn = nullptr;   // null: the check cannot be repeated, so there is none
};

}  // namespace kelpie::refine
