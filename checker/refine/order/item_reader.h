// Turns the events of a trace into items: steps, observations, effects of operations and lost steps, with their order.
//
//   ItemReader reader(setup, evaluator, read_operation, kept_count);
//   if (auto bad = reader.Add(event, where, terms, group, items)) ...     // in canonical order
//   if (auto bad = reader.AddOpenEffects(items)) ...                      // at the end
//
// An operation is a call, a return and its effect, an item of its own that comes after the call and before the return
// (docs/semantics.md). The effect is optional if there is no return, or one of unknown outcome, after which it may
// still come. A loss is several optional items, each any step of Next, that may happen until the node's next event.
// Invariant: an item's predecessors have smaller numbers. Memory: the open operations, and what Precedence keeps.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/observer.h"
#include "checker/refine/order/order_pass.h"
#include "trace/order/precedence.h"

namespace kelpie::refine {

// What the checker needs to take an item.
struct ItemContent {
  observe::Observation observation;  // not seen: the item is only a position in the order
  EventReference where;              // an effect's: that of the return, or of the call when there is none
  bool is_effect = false;            // of an operation: the event itself is an item after it
  bool is_optional = false;          // need not happen
  bool is_lost = false;              // a step that nobody reported
  bool is_ignored = false;           // an event that the specification does not look at
};

// The identity of an item. It lives as long as a later event may refer to the item.
struct ItemStamp {
  static constexpr std::uint32_t kNoChain = UINT32_MAX;

  std::uint64_t number = 0;
  // A vector clock, which only the Refuter fills in. The items of a chain are totally ordered.
  std::uint32_t chain = kNoChain;
  std::uint32_t position = 0;
  std::vector<std::uint32_t> clock;  // by chain: how many of its items precede this one

  [[nodiscard]] bool Follows(std::uint32_t other_chain, std::uint32_t other_position) const {
    return other_chain < clock.size() && clock[other_chain] > other_position;
  }
  [[nodiscard]] bool Follows(const ItemStamp& other) const { return Follows(other.chain, other.position); }
};
using ItemRef = std::shared_ptr<ItemStamp>;

struct NewItem : ItemContent {
  ItemRef stamp = std::make_shared<ItemStamp>();
  std::vector<ItemRef> after;   // direct predecessors
  std::vector<ItemRef> closes;  // lost steps that cannot happen after this item
  std::string group;
};

class ItemReader {
 public:
  using Items = std::vector<NewItem>;
  // An init event, which says where to begin and is no item.
  struct Initial {
    observe::Observation observation;
    EventReference where;
  };

  // All references outlive the object. Edges to items before the last `kept_count` events may be missing.
  ItemReader(const OrderSetup& setup, eval::Evaluator& evaluator, const OrderPass::ReadOperation& read_operation,
             std::uint64_t kept_count);

  // Appends the items of an event. An error is at where().
  [[nodiscard]] std::optional<observe::BadInput> Add(const trace::Event& event, const EventReference& where,
                                                     const observe::EventTerms& terms, const std::string& group,
                                                     Items& items);
  // Appends an optional effect for each operation that has not returned. The operations stay open.
  [[nodiscard]] std::optional<observe::BadInput> AddOpenEffects(Items& items);

  // The last item of each node. Nothing: a node has none, or a return may still claim a step that its call did not.
  [[nodiscard]] std::optional<std::vector<ItemRef>> LastItemsOf(const std::set<std::string>& nodes) const;
  // The calls whose effects are still to be added.
  [[nodiscard]] std::vector<ItemRef> OpenCalls() const;

  // The last event, with its claim.
  [[nodiscard]] const EventReference& where() const { return where_; }
  [[nodiscard]] std::optional<Initial>& initial() { return initial_; }
  [[nodiscard]] const std::string& claimed_spec() const { return observer_.claimed_spec(); }
  [[nodiscard]] bool has_seen_step() const { return has_seen_step_; }
  [[nodiscard]] bool has_calls() const { return has_calls_; }
  [[nodiscard]] std::uint64_t item_count() const { return item_count_; }
  // These two add up to the events so far. The call and the return of an operation that no rule takes are ignored.
  [[nodiscard]] std::uint64_t seen_count() const { return event_count_ - ignored_count(); }
  [[nodiscard]] std::uint64_t ignored_count() const { return ignored_count_ + ignored_open_count_; }
  // More may have been lost than the items stand for.
  [[nodiscard]] bool is_loss_cut_off() const { return is_loss_cut_off_; }
  // The canonical order is one of time.
  [[nodiscard]] bool is_in_time() const { return is_in_time_; }

 private:
  using Failure = std::optional<observe::BadInput>;
  struct Operation {
    trace::Event call;  // with its claims for this specification alone
    EventReference where;
    ItemRef item;
    bool has_effect = false;  // it is one of OrderSetup::unanswered_calls
    bool is_counted = false;  // the call counts as seen
  };

  [[nodiscard]] NewItem BeginEvent(const trace::Event& event, const EventReference& where);
  [[nodiscard]] Failure AddCall(const trace::Event& event, NewItem&& item, Items& items);
  [[nodiscard]] Failure AddReturn(const trace::Event& event, NewItem&& item, Items& items);
  // Adds the result to the operation's claim. If no rule takes the operation, adds to `ignored_count` its `counted`
  // events, which count as seen until then.
  [[nodiscard]] Failure AddEffect(Operation& operation, const trace::Event* result, const EventReference& where,
                                  Items& items, std::uint64_t counted, std::uint64_t& ignored_count);
  // Requires: no operation of that name is open.
  Operation& Open(const trace::Event& call, const NewItem& item);
  void AddLost(const trace::Event& event, NewItem&& item, Items& items);
  // Events that this one names and nobody recorded: their nodes lost them.
  void AddUnrecorded(const trace::Event& event, Items& items);
  [[nodiscard]] Failure Observe(const trace::Event& event, const observe::EventTerms& terms, NewItem& item);
  [[nodiscard]] Failure ObserveMapped(const trace::Event& effect, NewItem& item);
  void Push(NewItem&& item, Items& items);
  // The item that is the event itself.
  void PushEvent(const trace::Event& event, NewItem&& item, Items& items);

  const OrderSetup& setup_;
  const OrderPass::ReadOperation& read_operation_;
  observe::Observer observer_;
  trace::order::BasicPrecedence<ItemRef> precedence_;
  EventReference where_;
  std::optional<Initial> initial_;
  std::vector<ItemRef> last_in_turn_;      // of an assumed order: the last event that is no loss, and the losses since
  std::map<std::string, Operation> open_;  // by operation
  std::vector<decltype(open_)::node_type> closed_;  // kept for their memory
  std::map<std::string, ItemRef> last_of_node_;
  std::map<std::string, std::vector<ItemRef>> lost_of_node_;  // since the node's last event
  std::uint64_t item_count_ = 0;
  std::uint64_t event_count_ = 0;
  std::uint64_t ignored_count_ = 0;
  std::uint64_t ignored_open_count_ = 0;  // calls without a return, as the last AddOpenEffects found them
  bool has_seen_step_ = false;
  bool has_calls_ = false;
  bool is_loss_cut_off_ = false;
  bool is_in_time_ = true;
};

// Is this event a loss, or the call or return of an operation that the spec sees? One order has no place for them.
[[nodiscard]] bool IsBeyondOneOrder(const trace::Event& event, const std::string& spec);

}  // namespace kelpie::refine
