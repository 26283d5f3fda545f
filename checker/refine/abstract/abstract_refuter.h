// Proves that a trace has no order, however many hidden steps lie between its events.
//
//   AbstractRefuter refuter(setup);
//   while (event = trace.Next()) if (!refuter.Feed(event, where, terms, group)) break;
//   if (const auto event = refuter.Finish()) ...
//
// Each cut of the partial order has one abstract state, which covers all states that explain the cut. The cuts are
// visited by size, and a size without a possible cut refutes the trace. That proves what follows from paths that hidden
// steps never write, only raise or only lower, or in which they store one of a few values, and from the invariants in
// the state after each event. It gives up at a lost event, at an operation with an unknown outcome, with --start, if
// the specification has effects, and at the limits below. Memory: the whole trace, up to OrderBudget::events_max items.
// Cost: linear in the number of cuts.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checker/refine/abstract/abstract_value.h"
#include "checker/refine/order/order_items.h"
#include "checker/refine/order/refute/pending_stepper.h"

namespace kelpie::refine {

class AbstractStepper;

class AbstractRefuter : public OrderPass {
 public:
  static constexpr std::size_t kWidthMax = 1'000;        // cuts of one size
  static constexpr std::int64_t kWorkMax = 20'000'000;   // visited terms that the search may have in reserve
  static constexpr std::int64_t kWorkOfEvent = 100'000;  // what each event adds to the reserve

  // It gives up after about `ns_max` of the eval::WorkMeter.
  explicit AbstractRefuter(const OrderSetup& setup, std::uint64_t ns_max = UINT64_MAX / 2);

  bool Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
            const std::string& group) override;
  // The first event such that no behavior explains a cut with it and all earlier events. Nothing: none was proved.
  [[nodiscard]] std::optional<EventReference> Finish();

  [[nodiscard]] std::uint64_t cut_count() const { return cut_count_; }

 private:
  using Cut = std::vector<std::uint32_t>;  // by chain: how many of its items have happened
  using Level = std::map<Cut, AbstractState>;

  void AddItems(ItemReader::Items& added);
  // The next item of the chain; null if it has none, or if that waits for another one.
  [[nodiscard]] const OrderItem* ReadyItem(const Cut& cut, std::size_t chain) const;
  // Adds the items that the specification does not see, as far as they can happen.
  [[nodiscard]] Cut WithUnseen(Cut cut) const;
  // Of the items that come next in a chain, the earliest in the trace; null if the cut has all items.
  [[nodiscard]] const OrderItem* FirstOutside(const Cut& cut) const;
  // The cuts with one more event. Nothing: a limit was reached.
  [[nodiscard]] std::optional<Level> NextLevel(const Level& level, AbstractStepper& steps);

  std::vector<resolve::ExprId> invariants_;  // the relaxed program has none
  PendingStepper relaxed_;
  ItemReader reader_;
  OrderItems items_;
  std::vector<std::vector<ItemId>> chains_;
  std::uint64_t end_ns_;
  std::int64_t work_left_ = kWorkMax;
  std::uint64_t cut_count_ = 0;
  bool has_given_up_;
};

}  // namespace kelpie::refine
