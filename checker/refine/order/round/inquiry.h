// What the scheduled searches (scheduled_search.h) share: a trace, and all that is known about its orders so far.
//
//   Inquiry inquiry(setup, read, thresholds);
//   ... search.run(inquiry, effort) ...
//   OrderOutcome outcome = inquiry.Conclude();
//
// A violation usually takes two searches. One finds the rejection that explains it, `furthest`, and another one the
// `refutation`, which proves that no order gets past it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "checker/refine/order/all_orders.h"
#include "checker/refine/order/refute/refuter.h"

namespace kelpie::refine {

// The budget of one round. Only a retry raises it.
struct Effort {
  std::uint64_t window = 0;     // items
  std::uint64_t stall_max = 0;  // cuts without progress
  bool is_surveyed = false;     // the trace was read for OrderSetup::unanswered_calls
  // Of a first turn with bounds: the eval::WorkMeter at its beginning.
  std::optional<std::uint64_t> turn_begin_ns = std::nullopt;

  friend bool operator==(const Effort&, const Effort&) = default;
};

// What the searches for an order have learnt about the trace.
struct FinderNotes {
  bool has_overflowed = false;  // one of them has met too many states
  bool has_calls = false;
  bool splits_hidden = false;  // the hidden steps fall into parts
  bool is_whole = false;       // Inquiry::last had the whole trace in its window
  bool is_closed = false;      // with Inquiry::liveness_violation: the run has ended
};

// What the Refuter has tried in vain, and what may help.
struct RefuterNotes {
  // The suspects that it has tried with all guards, since a retry last made that worthwhile. Two suspects can propose
  // each other's orders, so each gets only one pass.
  std::set<std::string> tried_properties;
  std::pair<std::uint64_t, Effort> local_attempt;  // the last focus and effort, which determine the result
  std::uint64_t merged_focus = 0;                  // the last one of the MergedRefuter
  bool has_abandoned = false;                      // with all guards it has left a part undecided
  bool is_spent = false;
  bool has_late_race = false;
  bool has_new_order = false;                           // no search has tried its overtakings yet
  std::uint64_t item_count = 0;                         // that its last pass has read
  std::pair<std::uint64_t, std::uint64_t> read_counts;  // events that this pass saw, and ignored
};

struct Inquiry {
  // `reader` and `limits` outlive the object.
  Inquiry(OrderSetup problem, const ReadTrace& reader, const OrderThresholds& limits);

  [[nodiscard]] bool is_overdue() const;
  [[nodiscard]] bool is_still_written() const { return setup.budget.orders.is_still_written; }
  [[nodiscard]] bool is_refuting_over() const { return refutation || read_end == ReadEnd::kFailed || is_overdue(); }
  // The last search for an order has run out of cuts.
  [[nodiscard]] bool is_search_spent() const {
    return last && last->result.limit && last->result.limit->is(LimitKind::kMaxCuts);
  }
  // Requires: `furthest`.
  [[nodiscard]] const Explanation& suspect() const;
  [[nodiscard]] bool IsFurthestRefuted() const;
  // How often that kind of pass has ended; with a finding, how often it has ended with that.
  [[nodiscard]] std::size_t CountPasses(PassKind kind, std::optional<Finding> finding = std::nullopt) const;

  // Returns whether the trace could be read. An interrupted reading refutes nothing, and does not end the check.
  [[nodiscard]] bool ReadToRefute(OrderPass& pass);
  // The same, and takes its result. Requires: nothing was refuted.
  [[nodiscard]] bool RunRefuter(Refuter& refuter);
  // Tells OrderSetup's FurthestLine how far the result has come.
  void OfferFurthestLine(const CheckResult& result) const;
  // Takes a result that no further search would change.
  Finding Decide(OrderOutcome outcome);
  // The result, which it moves out. Requires: the trace was searched or refuted.
  [[nodiscard]] OrderOutcome Conclude();

  std::shared_ptr<OrderSetup> shared_setup;  // OrderOutcome::add_repairs keeps it
  OrderSetup& setup;
  const ReadTrace& read;
  const OrderThresholds& thresholds;

  Schedule schedule;
  ReadEnd read_end = ReadEnd::kComplete;  // any other one ends the rounds
  std::uint64_t first_rejected = 0;       // by the canonical order
  std::uint64_t refuter_work = 0;         // in cuts, of all refutations

  std::optional<OrderOutcome> decision;
  std::optional<OrderOutcome> last;                // of the last search for an order
  std::optional<CheckResult> directed;             // where the directed search has ended
  std::optional<OrderOutcome> furthest;            // a violation that is not proved by itself
  std::optional<OrderOutcome> liveness_violation;  // an order of all events that violates a liveness property
  std::optional<Refuter::Refutation> refutation;
  FinderNotes finder_notes;
  RefuterNotes refuter_notes;
};

// A violation at an event, as opposed to one of a liveness property.
[[nodiscard]] inline bool IsRejection(const CheckResult& result) {
  return result.verdict == Verdict::kViolates && !result.explanations.empty();
}

}  // namespace kelpie::refine
