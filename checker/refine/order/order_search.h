// Is there an order of a trace's items, one that respects their partial order, that the spec explains?
//
//   OrderSearch search(problem, parts, {cuts_max});
//   OrderAnswer answer = search.Run(initial_states);
//   if (answer.kind == OrderAnswer::Kind::kFound) ... answer.order ...
//
// Parts (order_split.h) are searched each by itself, and their orders put together. That is sound in both directions:
// - What explains the whole explains each part, with the other parts' steps taken out: these change nothing that the
//   part's steps, the invariants on them or what was observed of them look at. So a part without an order refutes all.
// - Orders of the parts that together contradict no predecessor make one order of the whole, and the spec explains it,
//   because steps of different parts commute.
// When events are ordered by one clock, as the calls and returns of a history are, the orders of the parts never
// contradict each other (Herlihy & Wing, Linearizability, 1990: locality). Otherwise they may, in a circle over several
// parts. Then the parts are searched in turn, each obeying the orders found before it; and where that does not do those
// of the circle are searched together, still passing over every configuration that is hopeless for one of them.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/refine/order/part_search.h"

namespace kelpie::refine {

struct PlacedItem {
  ItemId item = kNoItem;
  std::optional<eval::State> state;  // behind it; absent: the order leaves no choice of states
  // Of a directed search: the state before the hidden steps in front of the item, and those after each of them.
  std::vector<eval::State> hidden_path = {};
};

struct OrderAnswer {
  enum class Kind : std::uint8_t { kFound, kNone, kSpent };
  Kind kind = Kind::kNone;
  std::vector<PlacedItem> order;  // kFound: of all that happened. Else: of as many as an order could be found for
  bool is_largest = true;         // of kNone: no order explains more
  std::uint64_t cuts = 0;         // configurations looked at
  bool is_at_limit = false;       // of kSpent: more cuts may decide; of kNone: an order may get further
  std::vector<PlacedItem> blocked = {};  // of a directed search: how near it came to the items that are ready next
};

class OrderSearch {
 public:
  // All references outlive the object.
  OrderSearch(const OrderProblem& problem, const std::vector<std::vector<ItemId>>& parts, CutBudget budget);

  [[nodiscard]] OrderAnswer Run(const std::vector<eval::State>& initial_states);
  // kNone when a part has no order from any initial state; else kSpent, and whether there is one is not looked for.
  [[nodiscard]] OrderAnswer Refute(const std::vector<eval::State>& initial_states);

 private:
  using Kind = OrderAnswer::Kind;
  using Configs = std::vector<ConfigId>;  // one for each part
  struct Step {
    std::size_t part = 0;
    PartSearch::Step step;
  };
  // Parts whose orders are looked for together.
  struct Group {
    std::vector<std::size_t> parts;
    std::vector<Step> order;
  };

  struct Choice {
    std::size_t part = 0;
    ItemId item = kNoItem;
  };
  // Of a search over several parts; in each list the last one comes first.
  struct Frame {
    Configs at;
    std::vector<Choice> choices;
    std::vector<Step> nexts;
    std::vector<Step> doubtful;
  };

  [[nodiscard]] Kind FindFrom(const eval::State& initial, std::vector<PlacedItem>& order);
  [[nodiscard]] Kind SearchEach(const eval::State& initial);
  [[nodiscard]] Kind SolveTogether(Group& group, const Configs& roots);
  [[nodiscard]] bool IsNext(const Group& group, const Configs& at, std::size_t part, ItemId item) const;
  [[nodiscard]] Frame Begin(const Group& group, Configs at) const;
  [[nodiscard]] std::optional<Step> NextHopeful(Frame& frame);
  // Each part's order obeys those that were found before it. Nothing: that did not do.
  [[nodiscard]] std::optional<std::vector<PlacedItem>> FindInTurn(const eval::State& initial);
  struct Turns;
  // All orders as one, and nothing; or the groups that wait for each other in a circle. Fewer than two: a group waits
  // for an item beyond the horizon.
  [[nodiscard]] std::optional<std::vector<std::size_t>> PutTogether(const std::vector<Group>& groups,
                                                                    std::vector<Step>& order) const;
  [[nodiscard]] std::vector<std::size_t> FindCircle(const std::vector<Group>& groups,
                                                    const std::vector<std::size_t>& at,
                                                    const std::vector<std::size_t>& group_of,
                                                    const std::vector<bool>& is_done) const;
  [[nodiscard]] std::span<const ItemId> Behind(ItemId item) const {
    return {behind_.data() + behind_first_[item], behind_.data() + behind_first_[item + 1]};
  }
  [[nodiscard]] std::vector<PlacedItem> PlacedOrder(const eval::State& initial, const std::vector<Step>& steps) const;
  // Makes states of the whole from those of the parts.
  void JoinStates(eval::State state, std::vector<PlacedItem>& order) const;
  // How much can be explained when not all can.
  using Extent = std::pair<std::size_t, ItemId>;  // events of the cut, the first item outside
  void FindLargest(const std::vector<eval::State>& initial_states, OrderAnswer& answer);
  [[nodiscard]] std::vector<Step> TakeWhatGoes(const eval::State& initial, PartSearch::Measure measure);
  ItemId SearchUpToFailure(const eval::State& initial);
  [[nodiscard]] bool AreEventsInTurn() const;
  [[nodiscard]] Extent ExtentOf(const std::vector<Step>& order) const;
  class AllCuts;

  const OrderProblem& problem_;
  const std::vector<OrderItem>& items_;
  const std::vector<std::vector<ItemId>>& ids_;  // by part
  CutBudget budget_;
  std::vector<std::unique_ptr<PartSearch>> parts_;
  std::vector<std::size_t> part_of_;  // by item
  // Direct successors: those of item i from behind_first_[i] on.
  std::vector<std::uint32_t> behind_first_;
  std::vector<ItemId> behind_;
};

}  // namespace kelpie::refine
