// The one interface of the searches that CheckAllOrders schedules, and those searches.
//
//   if (search.is_due(inquiry, effort)) finding = search.run(inquiry, effort);
//
// A search has no state of its own, and calls none of the schedule. To add one, define it beside its kin, and give it a
// PassKind and a row of the table in all_orders.cpp.
#pragma once

#include "checker/refine/order/round/inquiry.h"
#include "checker/refine/order/schedule.h"

namespace kelpie::refine {

struct ScheduledSearch {
  PassKind kind;
  // Whether it applies to the trace, and may add to what is known.
  bool (*is_due)(const Inquiry& inquiry, const Effort& effort);
  // Reads the trace, perhaps several times, and leaves its evidence in the inquiry.
  Finding (*run)(Inquiry& inquiry, const Effort& effort);
};

// --- finders.cpp

// An order, by an OrderCheck. It also refutes if the whole trace fits into its window.
extern const ScheduledSearch kOrderFinder;
// An order and its hidden steps, by the directed search. It is due twice: briefly, and then with the whole budget.
extern const ScheduledSearch kHiddenStepFinder;

// --- refutations.cpp

// Of the event that the canonical order rejects, before any search. Most failing runs end here.
extern const ScheduledSearch kCanonicalRefutation;
// Of any event, with all guards. If it fails, it may propose an order.
extern const ScheduledSearch kGuardedRefutation;
// Of the furthest event, with the guards of the events near it.
extern const ScheduledSearch kLocalRefutation;
// Of the furthest event, with most copied values renamed to one.
extern const ScheduledSearch kMergingRefutation;
// With any number of hidden steps, by the AbstractRefuter.
extern const ScheduledSearch kAbstractRefutation;

// --- live_orders.cpp; these follow an order that explains all events and violates a liveness property

// By the states in which the orders end.
extern const ScheduledSearch kLastStateRefutation;
// An order that satisfies all liveness properties. Its result is final.
extern const ScheduledSearch kLiveOrderFinder;

}  // namespace kelpie::refine
