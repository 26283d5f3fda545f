// The events of a trace as what may happen in several orders: steps, observations, operations that take time, losses.
//
//   OrderItems items(spec, observe, header.clock_error_ns, lost_max, false);
//   if (auto bad = items.Add(event, where)) ...          // in canonical order
//   items.Finish();
//   for (const OrderItem& item : items.all()) ...
//
// An operation is a call, a return and its effect, an item of its own that comes behind the call and before the return
// (docs/semantics.md). Where it is open whether there was an effect the item may be left out: no return, or one
// of unknown outcome, after which the effect may still come. A loss is as many such items, each any step of Next, that
// may happen until the node's next event.
// Invariants: an item's predecessors have smaller numbers; items of one chain are totally ordered; `clock` says of each
// chain how many of its items come before the item.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/observe/observer.h"
#include "checker/refine/verdict.h"
#include "trace/order/precedence.h"

namespace kelpie::refine {

using ItemId = std::uint32_t;
inline constexpr ItemId kNoItem = UINT32_MAX;

struct OrderItem {
  observe::Observation observation;  // not seen: the item is but a place in the order
  EventReference where;              // an effect's: that of the return, or of the call when there is none
  std::vector<ItemId> after;         // direct predecessors
  bool is_effect = false;            // of an operation: the event itself is an item behind it
  bool is_optional = false;          // need not happen
  bool is_lost = false;              // a step that nobody reported
  ItemId closed_by = kNoItem;        // of a lost one: cannot happen behind this item
  bool is_closing = false;
  std::uint32_t chain = 0;
  std::uint32_t position = 0;        // in its chain
  std::vector<std::uint32_t> clock;  // by chain; chains behind its end have none before it
  std::uint64_t rank = 0;            // where a search puts it first

  [[nodiscard]] bool is_chosen() const { return observation.is_seen || is_closing; }  // else it happens once it can
};

class OrderItems {
 public:
  using Observe = std::function<observe::Result<observe::Observation>(const trace::Event&)>;

  // What an operation says in the words of another language; null: in those of the spec.
  using Reword = std::function<std::optional<observe::BadInput>(trace::Event&, EventReference&)>;
  void set_reword(Reword reword) { reword_ = std::move(reword); }

  // `is_order_assumed`: events follow each other as they are added.
  OrderItems(std::string spec, Observe observe, std::optional<std::int64_t> clock_error_ns, std::uint64_t lost_max,
             bool is_order_assumed)
      : spec_(std::move(spec)),
        observe_(std::move(observe)),
        precedence_(clock_error_ns),
        lost_max_(lost_max),
        is_order_assumed_(is_order_assumed) {}

  // The trace is a part of a longer one: events may name causes from before it.
  void set_begins_anywhere() { begins_anywhere_ = true; }
  // Was that event, or a later one of its node, added?
  [[nodiscard]] bool Reaches(const std::string& node, const std::pair<std::uint64_t, std::uint64_t>& position) const {
    return precedence_.Reaches(node, position);
  }

  // `group`: see OrderCheck::Feed.
  [[nodiscard]] std::optional<observe::BadInput> Add(const trace::Event& event, const EventReference& where,
                                                     const std::string& group = "");
  // After the last event: what was called and did not return, groups, chains, clocks and ranks. An error is `where`.
  [[nodiscard]] std::optional<observe::BadInput> Finish(EventReference& where);

  // How many items of each chain come before whatever these nodes still say. Nothing: one of them has
  // said nothing yet, or what is here may still change.
  [[nodiscard]] std::optional<std::vector<std::uint32_t>> SettledBy(const std::set<std::string>& nodes) const;
  // Is an event from that index on among them?
  [[nodiscard]] bool IsAnySettled(const std::vector<std::uint32_t>& settled, std::uint64_t index) const;
  // After Finish(): the others need not happen, but for those that are complete, by item.
  void LeaveOpen(const std::vector<std::uint32_t>& settled, const std::vector<bool>& is_complete);

  [[nodiscard]] const std::vector<OrderItem>& all() const { return items_; }
  // Once it is placed: what it says, of which only whether the spec saw it stays here; and at last where it stood.
  [[nodiscard]] observe::Observation TakeObservation(ItemId id) { return std::move(items_[id].observation); }
  [[nodiscard]] EventReference TakeWhere(ItemId id) { return std::move(items_[id].where); }
  [[nodiscard]] std::size_t chain_count() const { return chain_lengths_.size(); }
  [[nodiscard]] std::uint64_t seen_count() const { return seen_count_; }
  [[nodiscard]] std::uint64_t ignored_count() const { return ignored_count_; }
  // After Finish(): can what is seen happen in this order alone?
  [[nodiscard]] bool is_one_order() const;
  // The last event of some group, which is its step, was not added.
  [[nodiscard]] bool has_open_groups() const;
  // More may have been lost than the items stand for.
  [[nodiscard]] bool is_loss_cut_off() const { return is_loss_cut_off_; }

 private:
  struct Operation {
    trace::Event call;  // what it says to this spec
    ItemId item = kNoItem;
  };

  [[nodiscard]] std::optional<observe::BadInput> AddCall(const trace::Event& event, OrderItem&& item);
  [[nodiscard]] std::optional<observe::BadInput> AddReturn(const trace::Event& event, OrderItem&& item);
  [[nodiscard]] std::optional<observe::BadInput> AddEffect(Operation operation, const trace::Event* result,
                                                           const EventReference& where);
  [[nodiscard]] Operation OperationOf(const trace::Event& call, ItemId item) const;
  void AddLost(const trace::Event& event, OrderItem&& item);
  // Events that this one names and nobody recorded: their nodes lost them.
  void AddUnrecorded(const trace::Event& event, const EventReference& where);
  ItemId Push(OrderItem&& item);
  // The item that is the event itself.
  void PushEvent(const trace::Event& event, OrderItem&& item);
  void Place(OrderItem& item);
  [[nodiscard]] std::optional<observe::BadInput> JoinGroups(EventReference& where);
  [[nodiscard]] bool IsBefore(ItemId first, ItemId second) const;
  void Renumber(const std::vector<ItemId>& order);

  std::string spec_;
  Observe observe_;
  Reword reword_;
  trace::order::Precedence precedence_;
  std::uint64_t lost_max_;
  bool is_order_assumed_;
  bool begins_anywhere_ = false;
  std::vector<OrderItem> items_;
  std::vector<ItemId> item_of_event_;
  std::ptrdiff_t in_turn_ = 0;             // of an assumed order: the last event that is no loss
  std::map<std::string, Operation> open_;  // by operation
  std::map<std::string, ItemId> last_of_node_;
  std::map<std::string, std::vector<ItemId>> groups_;        // the last one is the step
  std::map<std::string, std::vector<ItemId>> lost_of_node_;  // since the node's last event
  std::vector<std::uint32_t> chain_lengths_;
  std::vector<bool> is_chain_optional_;
  std::uint64_t seen_count_ = 0;
  std::uint64_t ignored_count_ = 0;
  bool is_loss_cut_off_ = false;
  bool is_in_time_ = true;  // the canonical order is one of time
};

// Is this event a loss, or the call or return of an operation that the spec sees? One order has no place for them.
[[nodiscard]] bool IsBeyondOneOrder(const trace::Event& event, const std::string& spec);

}  // namespace kelpie::refine
