// Looks for an order of a trace's events that the specification explains, in a window that slides along the trace.
//
//   OrderCheck check(setup, {.window = 8'192});
//   while (event = trace.Next()) if (!check.Feed(event, where, {}, "")) break;
//   CheckResult result = check.Finish();
//
// When the window is full, an OrderSearch proposes an order for it, a FrontierSearch walks the older part of that
// order, and those items are dropped. So what conforms was walked step by step, whoever proposed the order. A dead end
// is a violation only if the window has never moved; otherwise it is inconclusive, and all_orders.h goes on from there.
// A walk that does not end as the search said is a mistake of ours (Disagreement, exit 70).
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/refine/order/liveness/liveness_search.h"
#include "checker/refine/order/order_items.h"
#include "checker/refine/order/order_walk.h"
#include "checker/refine/order/window_search.h"
#include "checker/refine/run_end.h"

namespace kelpie::refine {

class OrderCheck : public OrderPass {
 public:
  struct Options {
    std::uint64_t window = UINT64_MAX;  // items; at most OrderBudget::events_max
    std::uint64_t stall_max = CutBudget::kUnlimited;
    // From this event on it asks now and then whether the events so far are a violation already.
    std::optional<std::uint64_t> looks_from = std::nullopt;
    // The order must satisfy the liveness properties (liveness_search.h), and the trace must fit into the window. If
    // none is found, the result is inconclusive and liveness() has the reason.
    bool meets_liveness = false;
    // A directed search proposes the order and the hidden steps. Its dead end is never a violation.
    bool is_directed = false;
    std::optional<std::uint64_t> turn_begin_ns = std::nullopt;  // as CutBudget has it
  };

  // `setup` outlives the object.
  OrderCheck(const OrderSetup& setup, Options options);

  bool Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
            const std::string& group) override;
  [[nodiscard]] bool IsFinalSoFar() override { return verdict_.is_final() || Look(); }
  // Of a trace that goes on, with events of these nodes: does no order explain the events that precede all theirs?
  // `index`: of the first event that the canonical order rejected. After true only Finish() is called.
  [[nodiscard]] bool IsRefuted(const std::set<std::string>& nodes, std::uint64_t index);
  [[nodiscard]] CheckResult Finish();
  // After Finish, for a violation.
  void AddRepairs(CheckResult& result) { walk_.AddRepairs(result); }

  // After Finish: the states that the order leads to, as Checker has them.
  [[nodiscard]] std::vector<eval::State> States() const { return StatesOf(walk_.search().frontier()); }
  // After Finish: the result as it stands if no other order exists. Absent: a wider search would not change it.
  [[nodiscard]] const std::optional<CheckResult>& unproved() const { return unproved_; }
  // The order explains all events and violates a liveness property, as unproved() says. Another one may satisfy it.
  [[nodiscard]] bool is_liveness_open() const { return is_liveness_open_; }
  [[nodiscard]] const LivenessAnswer& liveness() const { return liveness_; }
  [[nodiscard]] bool is_closed() const { return run_end_.HasEnded(budget_.assumes_end); }
  [[nodiscard]] bool has_calls() const { return reader_.has_calls(); }
  [[nodiscard]] bool splits_hidden() const { return search_.splits_hidden(); }
  [[nodiscard]] bool has_moved() const { return has_moved_; }

 private:
  void Begin();
  [[nodiscard]] observe::Observation First() const;
  [[nodiscard]] CutBudget NewBudget() const;
  [[nodiscard]] OrderAnswer Search(const CutBudget& budget);
  // Makes space in a full window. False: no further event is needed.
  [[nodiscard]] bool Slide();
  void DropWalked(ItemId goal);
  [[nodiscard]] bool Look();
  // Searches and walks all that is held.
  // The first required step that the order lacks, or kNoItem.
  [[nodiscard]] ItemId FirstOpenStep(const std::vector<PlacedItem>& order) const;
  void Decide();
  // No order was found. Walks on until an item is rejected.
  void Blame(const OrderAnswer& answer);
  [[nodiscard]] std::optional<LimitReached> LimitOf(const OrderAnswer& answer);
  [[nodiscard]] LimitReached WindowLimit() const;
  [[nodiscard]] OrderAnswer SearchLiveOrder();
  void DoubtLiveness();

  const OrderSetup& setup_;
  const Budget& budget_;
  Options options_;
  WindowSearch search_;
  ItemReader reader_;
  ItemReader::Items added_;  // kept for its memory
  OrderItems items_;
  OrderWalk walk_;
  VerdictBuilder& verdict_;     // of the walk
  std::size_t left_count_ = 0;  // the first items are optional ones that earlier windows left unused
  std::uint64_t next_look_ = UINT64_MAX;
  bool is_begun_ = false;    // the walk has its initial states
  bool is_start_sampled_ = false;  // there are more of them than it has
  bool has_moved_ = false;   // a part of an order was walked before the search had seen all events
  bool is_refuted_ = false;  // by a look; the items are those that say so
  bool is_largest_ = true;   // as OrderAnswer has it
  std::optional<LimitReached> doubt_;  // why a rejection is no violation
  std::optional<CheckResult> unproved_;
  RunEnd run_end_;  // gets the events only if the model has a liveness property
  LivenessAnswer liveness_;
  bool is_liveness_open_ = false;
};

}  // namespace kelpie::refine
