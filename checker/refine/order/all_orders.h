// Decides a trace whose events may have happened in several orders, whose operations take time, or that lacks events.
//
//   const auto outcome = CheckAllOrders(setup, [&](OrderPass& pass) { ... pass.Feed(...) ...; return true; },
//   canonical);
//
// Definition: docs/semantics.md. Two kinds of passes complement each other. An OrderCheck finds an order and walks it,
// which shows that a trace conforms. A refuter shows that the event at which an order ends is rejected in all orders.
// While no search of a round (round/scheduled_search.h) decides, the round is repeated with more effort, up to the
// limits of OrderBudget. The result is then inconclusive, with the explanation of the order that got furthest.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "checker/refine/order/order_pass.h"
#include "checker/refine/order/schedule.h"

namespace kelpie::refine {

// The key of the doubt about a violation whose proof is of a later event than the reported one.
inline constexpr std::string_view kFirstSuspectKey = "first-suspect";

struct OrderOutcome {
  CheckResult result;
  std::vector<eval::State> states = {};  // as Checker::States has them
  // Searches the repairs of a violation, which may take long. Null: the result is that of the canonical order.
  std::function<void(CheckResult&)> add_repairs = nullptr;
  Schedule schedule = {};
  bool is_directed = false;  // a directed search has chosen the hidden steps, so `states` lacks others
};

// How a reading of the trace has ended.
enum class ReadEnd : std::uint8_t {
  kComplete,     // at the end of the trace, or where the pass needed no more
  kInterrupted,  // the events so far are the whole trace, which cannot be read again
  kFailed,       // the input is bad, which the caller reports
};
// Feeds a pass the events of the trace from its first one on.
using ReadTrace = std::function<ReadEnd(OrderPass&)>;

// `canonical`: of the canonical order, if that was checked. Returns nothing if the last reading failed.
[[nodiscard]] std::optional<OrderOutcome> CheckAllOrders(OrderSetup setup, const ReadTrace& read,
                                                         std::optional<OrderOutcome> canonical = std::nullopt,
                                                         const OrderThresholds& thresholds = {});

// The same for events in memory, which are read by name. Each EventReference has an event's id and its index.
[[nodiscard]] CheckResult CheckAllOrders(OrderSetup setup, const std::vector<trace::Event>& events,
                                         const std::vector<bool>& is_kept);

}  // namespace kelpie::refine
