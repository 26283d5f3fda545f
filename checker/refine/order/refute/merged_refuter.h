// Proves that a trace has no order by renaming all its copied values but two to one (footprint/value_flow.h).
//
//   MergedRefuter refuter(setup, furthest_index);
//   while (event = trace.Next()) if (!refuter.Feed(event, where, {}, "")) break;
//   if (const auto event = refuter.Finish()) ...
//
// Each order of the trace is one of the renamed trace, in which most operations are twins. The two values that keep
// their names are a guess: the few events that mention them have no order by themselves. Properties are left out.
// Memory: the whole trace, up to OrderBudget::events_max items.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/refine/footprint/value_flow.h"
#include "checker/refine/order/order_items.h"
#include "checker/refine/order/refute/pending_stepper.h"

namespace kelpie::refine {

class MergedRefuter : public OrderPass {
 public:
  // `focus`: the event that the search has not got past.
  MergedRefuter(const OrderSetup& setup, std::uint64_t focus);

  bool Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
            const std::string& group) override;
  // An event that no order gets past. Nothing: none was proved to be one.
  [[nodiscard]] std::optional<EventReference> Finish();

  [[nodiscard]] std::uint64_t work() const { return work_; }

 private:
  using Values = std::set<eval::Value, eval::ValueLess>;

  void AddItems(ItemReader::Items& added);
  // By the item that they may keep from happening.
  [[nodiscard]] std::multimap<ItemId, Values> FindSuspects(ItemId focus);
  // The first item that no order of these few gets past, from the state on; kNoItem: there is an order.
  [[nodiscard]] ItemId Probe(const std::vector<ItemId>& ids, const eval::State& state);
  [[nodiscard]] bool Refutes(ItemId last, const Values& kept);

  PendingStepper relaxed_;
  EventStepper probe_steps_;
  ItemReader reader_;
  TermEvaluator terms_;
  ValueFlow flow_;
  OrderItems items_;
  std::vector<eval::State> initial_states_;
  std::uint64_t focus_;
  std::uint64_t work_ = 0;
  bool has_given_up_;
};

}  // namespace kelpie::refine
