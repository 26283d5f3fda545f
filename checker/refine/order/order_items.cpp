#include "checker/refine/order/order_items.h"

#include <algorithm>
#include <numeric>
#include <queue>
#include <utility>

namespace kelpie::refine {

using observe::BadInput;
using trace::Claim;
using trace::Event;
using trace::EventKind;

namespace {

const Claim* ClaimFor(const Event& event, const std::string& spec) {
  const auto claim = std::find_if(event.claims.begin(), event.claims.end(),
                                  [&](const Claim& one) { return one.spec.empty() || one.spec == spec; });
  return claim != event.claims.end() ? &*claim : nullptr;
}

std::vector<Claim> ClaimsFor(const Event& event, const std::string& spec) {
  std::vector<Claim> claims;
  for (const Claim& one : event.claims) {
    if (one.spec.empty() || one.spec == spec) claims.push_back(one);
  }
  return claims;
}

// What the return says on top of what the call said.
std::optional<BadInput> AddResult(const Claim& result, const std::string& operation, Claim& claim) {
  const auto refuse = [&](std::string message, std::string found, std::string expected) {
    return BadInput{"operation-contradiction", "call and return of the operation " + operation + " " + message,
                    std::move(found), std::move(expected),
                    "say a thing once: arguments at the call, results at the return"};
  };
  if (!result.action.empty() && !claim.action.empty() && result.action != claim.action)
    return refuse("name different actions", result.action, claim.action);
  if (claim.action.empty()) claim.action = result.action;
  if (!result.args.positional.empty() && !claim.args.positional.empty())
    return refuse("both give arguments by position", "two lists", "names for those of one of them");
  if (!result.args.positional.empty()) claim.args.positional = result.args.positional;
  for (const auto& [name, value] : result.args.named) {
    const auto known = std::find_if(claim.args.named.begin(), claim.args.named.end(),
                                    [&argument = name](const auto& one) { return one.first == argument; });
    if (known == claim.args.named.end()) {
      claim.args.named.emplace_back(name, value);
    } else if (known->second.kind() == trace::ValueKind::kUnknown) {
      known->second = value;
    } else if (!(known->second == value)) {
      return refuse("give the argument " + name + " different values", "", "");
    }
  }
  claim.reads.insert(claim.reads.end(), result.reads.begin(), result.reads.end());
  claim.updates.insert(claim.updates.end(), result.updates.begin(), result.updates.end());
  claim.frame_closed.insert(result.frame_closed.begin(), result.frame_closed.end());
  return std::nullopt;
}

}  // namespace

bool IsBeyondOneOrder(const Event& event, const std::string& spec) {
  if (event.kind == EventKind::kLost) return true;
  if ((event.kind != EventKind::kCall && event.kind != EventKind::kReturn) || event.operation.empty()) return false;
  const Claim* claim = ClaimFor(event, spec);
  return claim != nullptr && claim->steps.empty();  // steps are taken at the event itself
}

std::optional<BadInput> OrderItems::Add(const Event& event, const EventReference& where, const std::string& group) {
  AddUnrecorded(event, where);
  OrderItem item;
  item.where = where;
  const std::vector<std::uint32_t> earlier_events = precedence_.Add(event);
  if (is_order_assumed_ && event.kind != EventKind::kLost) {
    item.after.assign(item_of_event_.begin() + in_turn_, item_of_event_.end());
    in_turn_ = static_cast<std::ptrdiff_t>(item_of_event_.size());
  } else {  // what was lost is known to be between events of its node, and no more
    for (const std::uint32_t earlier : earlier_events) item.after.push_back(item_of_event_[earlier]);
  }
  is_in_time_ = is_in_time_ && (is_order_assumed_ || event.hybrid_ns || event.id.node.empty());
  if (event.kind == EventKind::kLost) {
    AddLost(event, std::move(item));
    return std::nullopt;
  }
  const auto open = event.kind == EventKind::kReturn ? open_.find(event.operation) : open_.end();
  const bool is_called = open != open_.end() && ClaimFor(open->second.call, spec_) != nullptr;
  if (IsBeyondOneOrder(event, spec_) || is_called) {
    ++seen_count_;
    return event.kind == EventKind::kCall ? AddCall(event, std::move(item)) : AddReturn(event, std::move(item));
  }
  auto observation = observe_(event);
  if (!observation.ok()) return observation.error();
  ++(observation.value().is_seen ? seen_count_ : ignored_count_);
  item.observation = std::move(observation.value());
  PushEvent(event, std::move(item));
  if (open != open_.end()) open_.erase(open);
  // What it was may be said by its return alone.
  const bool is_silent_call =
      event.kind == EventKind::kCall && !event.operation.empty() && !items_.back().observation.is_seen;
  if (is_silent_call) open_.insert_or_assign(event.operation, OperationOf(event, item_of_event_.back()));
  if (!group.empty()) groups_[group].push_back(item_of_event_.back());
  return std::nullopt;
}

OrderItems::Operation OrderItems::OperationOf(const Event& call, ItemId item) const {
  Operation operation;
  operation.item = item;
  operation.call.id = call.id;
  operation.call.kind = call.kind;
  operation.call.operation = call.operation;
  operation.call.claims = ClaimsFor(call, spec_);
  return operation;
}

std::optional<BadInput> OrderItems::AddCall(const Event& event, OrderItem&& item) {
  PushEvent(event, std::move(item));
  const auto [open, is_new] = open_.try_emplace(event.operation);
  if (is_new) {
    open->second = OperationOf(event, item_of_event_.back());
    return std::nullopt;
  }
  return BadInput{"repeated-call", "an operation is called again before it returned", event.operation,
                  "a name of its own for each operation that is under way", ""};
}

std::optional<BadInput> OrderItems::AddReturn(const Event& event, OrderItem&& item) {
  const auto open = open_.find(event.operation);
  if (open == open_.end()) {
    return BadInput{"return-without-call", "an operation returns that was not called", event.operation,
                    "its call before it, in the order of the trace", "name the call as a cause of the return"};
  }
  Operation operation = std::move(open->second);
  open_.erase(open);
  const trace::Outcome outcome = event.outcome.value_or(trace::Outcome::kOk);
  const Claim* const returned = ClaimFor(event, spec_);
  if (returned != nullptr && !returned->steps.empty()) {
    return BadInput{"operation-contradiction",
                    "call and return of the operation " + event.operation + " have one effect, at one point", "`steps`",
                    "one action", "write the steps in an event of their own"};
  }
  // Who does not know the outcome did not stop it: the effect may still come, as after no return.
  if (outcome != trace::Outcome::kUnknown) {
    item.after.push_back(operation.item);
    if (outcome == trace::Outcome::kOk) {
      const std::size_t known = items_.size();
      if (auto bad = AddEffect(std::move(operation), &event, item.where)) return bad;
      if (items_.size() > known) item.after.push_back(static_cast<ItemId>(known));
    }
  } else {
    // .. but of an operation whose call said nothing the return says what it would have been.
    const bool is_silent = ClaimFor(operation.call, spec_) == nullptr;
    const EventReference where = is_silent ? item.where : items_[operation.item].where;
    if (auto bad = AddEffect(std::move(operation), is_silent ? &event : nullptr, where)) return bad;
  }
  PushEvent(event, std::move(item));
  return std::nullopt;
}

std::optional<BadInput> OrderItems::AddEffect(Operation operation, const Event* result, const EventReference& where) {
  Event effect = std::move(operation.call);
  effect.kind = EventKind::kStep;
  const Claim* more = result != nullptr ? ClaimFor(*result, spec_) : nullptr;
  if (effect.claims.empty() && more == nullptr) return std::nullopt;
  if (effect.claims.empty()) {
    effect.claims = ClaimsFor(*result, spec_);
  } else if (more != nullptr) {
    if (auto bad = AddResult(*more, effect.operation, effect.claims.front())) return bad;
  }
  OrderItem item;
  item.where = where;
  if (result != nullptr) {
    const EventReference& call = items_[operation.item].where;
    if (item.where.action.empty()) item.where.action = call.action;
    item.where.arguments.insert(item.where.arguments.begin(), call.arguments.begin(), call.arguments.end());
  }
  if (reword_) {
    if (auto bad = reword_(effect, item.where)) return bad;
  }
  auto observation = observe_(effect);
  if (!observation.ok()) return observation.error();
  item.observation = std::move(observation.value());
  item.after = {operation.item};
  item.is_effect = true;
  item.is_optional = result == nullptr || result->outcome == trace::Outcome::kUnknown;
  Push(std::move(item));
  return std::nullopt;
}

void OrderItems::AddUnrecorded(const Event& event, const EventReference& where) {
  const auto add = [&](const std::string& node, std::uint64_t incarnation, std::uint64_t seq) {
    if (seq == 0 || node == event.id.node) return;
    if (precedence_.Reaches(node, {incarnation, seq})) {
      // What it did there would have to happen in between: that is not looked for.
      is_loss_cut_off_ = is_loss_cut_off_ || precedence_.IsLeftOut(node, {incarnation, seq});
      return;
    }
    if (begins_anywhere_ && !last_of_node_.contains(node)) return;  // it was before the beginning
    Event lost;
    lost.id = {node, incarnation, seq};
    lost.kind = EventKind::kLost;
    EventReference place = where;
    place.id = lost.id;
    (void)Add(lost, place);
    --ignored_count_;  // it is no event of the trace
  };
  for (const trace::EventId& cause : event.causes) add(cause.node, cause.incarnation, cause.seq);
  for (const auto& [node, position] : event.vclock) add(node, position.first, position.second);
}

void OrderItems::AddLost(const Event& event, OrderItem&& item) {
  ++ignored_count_;
  const EventReference where = item.where;
  PushEvent(event, std::move(item));
  const std::uint64_t count = std::min(event.lost_count.value_or(lost_max_), lost_max_);
  is_loss_cut_off_ = is_loss_cut_off_ || !event.lost_count || *event.lost_count > lost_max_;
  ItemId before = item_of_event_.back();
  for (std::uint64_t i = 0; i < count; ++i) {
    OrderItem step;
    step.observation.kind = EventKind::kStep;
    step.observation.is_seen = true;
    step.observation.steps.emplace_back();  // any step of Next
    step.where = where;
    step.after = {before};
    step.is_optional = true;
    step.is_lost = true;
    before = Push(std::move(step));
    lost_of_node_[event.id.node].push_back(before);
  }
}

void OrderItems::PushEvent(const Event& event, OrderItem&& item) {
  const auto lost = lost_of_node_.find(event.id.node);
  item.is_closing = lost != lost_of_node_.end();
  const ItemId id = Push(std::move(item));
  item_of_event_.push_back(id);
  last_of_node_[event.id.node] = id;
  if (lost == lost_of_node_.end()) return;
  for (const ItemId step : lost->second) items_[step].closed_by = id;
  lost_of_node_.erase(lost);
}

ItemId OrderItems::Push(OrderItem&& item) {
  std::sort(item.after.begin(), item.after.end());
  item.after.erase(std::unique(item.after.begin(), item.after.end()), item.after.end());
  Place(item);
  items_.push_back(std::move(item));
  return static_cast<ItemId>(items_.size() - 1);
}

// Into a chain of which all items come before it, if there is one.
void OrderItems::Place(OrderItem& item) {
  item.clock.assign(chain_lengths_.size(), 0);
  for (const ItemId before : item.after) {
    const OrderItem& one = items_[before];
    for (std::size_t chain = 0; chain < one.clock.size(); ++chain)
      item.clock[chain] = std::max(item.clock[chain], one.clock[chain]);
    item.clock[one.chain] = std::max(item.clock[one.chain], one.position + 1);
  }
  const auto fits = [&](std::uint32_t chain) {
    return is_chain_optional_[chain] == item.is_optional && chain_lengths_[chain] > 0 &&
           item.clock[chain] == chain_lengths_[chain];
  };
  item.chain = static_cast<std::uint32_t>(chain_lengths_.size());
  for (std::uint32_t chain = 0; chain < chain_lengths_.size() && item.chain == chain_lengths_.size(); ++chain) {
    if (fits(chain)) item.chain = chain;
  }
  if (item.chain == chain_lengths_.size()) {
    chain_lengths_.push_back(0);
    is_chain_optional_.push_back(item.is_optional);
  }
  item.position = chain_lengths_[item.chain]++;
}

bool OrderItems::is_one_order() const {
  ItemId last = kNoItem;
  for (ItemId id = 0; id < items_.size(); ++id) {
    if (!items_[id].observation.is_seen) continue;
    if (last != kNoItem && !IsBefore(last, id)) return false;
    last = id;
  }
  return true;
}

std::optional<BadInput> OrderItems::Finish(EventReference& where) {
  for (auto& [name, operation] : open_) {
    const EventReference call = items_[operation.item].where;
    if (auto bad = AddEffect(std::move(operation), nullptr, call)) return bad;
  }
  open_.clear();
  // Without clocks the canonical order is node after node: how much must come before an event says more of its time.
  std::vector<std::uint64_t> levels(items_.size());
  for (std::size_t i = 0; i < items_.size(); ++i) {
    for (const ItemId before : items_[i].after) levels[i] = std::max(levels[i], levels[before] + 1);
  }
  constexpr std::uint64_t kLast = UINT64_MAX / 2;
  for (std::size_t i = 0; i < items_.size(); ++i) {
    // An operation is as urgent as its return, the item behind the effect.
    const std::uint64_t level = levels[items_[i].is_effect && !items_[i].is_optional ? i + 1 : i];
    items_[i].rank = is_in_time_ ? i : (level << 32U) + i;
    if (items_[i].is_optional) items_[i].rank = kLast + i;
  }
  return JoinGroups(where);
}

// --- groups
//
// Events of several nodes that are one step: where it stands among the others.
//
// The step is at the last event of its group. Which that is nobody knows of events that nothing orders; so it comes
// behind all that precedes any of them, and before all that follows one of them that could be the last.

bool OrderItems::IsBefore(ItemId first, ItemId second) const {
  const OrderItem& one = items_[first];
  const std::vector<std::uint32_t>& clock = items_[second].clock;
  return one.chain < clock.size() && clock[one.chain] > one.position;
}

bool OrderItems::has_open_groups() const {
  return std::any_of(groups_.begin(), groups_.end(),
                     [&](const auto& group) { return !items_[group.second.back()].observation.is_seen; });
}

std::optional<observe::BadInput> OrderItems::JoinGroups(EventReference& where) {
  std::vector<ItemId> step_of(items_.size(), kNoItem);  // by event that could be the last of its group
  bool is_any_open = false;
  for (const auto& [name, members] : groups_) {
    const ItemId step = members.back();
    for (const ItemId member : members) {
      const bool is_last =
          std::none_of(members.begin(), members.end(), [&](ItemId one) { return IsBefore(member, one); });
      if (!is_last || member == step) continue;
      step_of[member] = step;
      is_any_open = true;
    }
  }
  if (!is_any_open) return std::nullopt;
  std::vector<std::vector<ItemId>> behind(items_.size());
  std::vector<std::size_t> waits_for(items_.size());
  for (ItemId id = 0; id < items_.size(); ++id) {
    std::vector<ItemId>& after = items_[id].after;
    for (std::size_t i = 0, count = after.size(); i < count; ++i) {
      if (step_of[after[i]] != kNoItem) after.push_back(step_of[after[i]]);
    }
  }
  for (ItemId member = 0; member < items_.size(); ++member) {
    if (step_of[member] != kNoItem) items_[step_of[member]].after.push_back(member);
  }
  for (ItemId id = 0; id < items_.size(); ++id) {
    std::vector<ItemId>& after = items_[id].after;
    std::sort(after.begin(), after.end());
    after.erase(std::unique(after.begin(), after.end()), after.end());
    for (const ItemId before : after) behind[before].push_back(id);
    waits_for[id] = after.size();
  }
  std::priority_queue<ItemId, std::vector<ItemId>, std::greater<>> ready;
  for (ItemId id = 0; id < items_.size(); ++id) {
    if (waits_for[id] == 0) ready.push(id);
  }
  std::vector<ItemId> order;
  while (!ready.empty()) {
    const ItemId id = ready.top();
    ready.pop();
    order.push_back(id);
    for (const ItemId next : behind[id]) {
      if (--waits_for[next] == 0) ready.push(next);
    }
  }
  if (order.size() == items_.size()) {
    Renumber(order);
    return std::nullopt;
  }
  for (const auto& [name, members] : groups_) {
    if (waits_for[members.back()] == 0) continue;
    where = items_[members.back()].where;
    return observe::BadInput{
        "group", "the group " + name + " is no one step: others have to come both before and after it", name,
        "events that can happen at once", "see what stands between its events, and which groups that is in"};
  }
  return std::nullopt;
}

// Predecessors have smaller numbers again.
void OrderItems::Renumber(const std::vector<ItemId>& order) {
  std::vector<ItemId> number(items_.size());
  for (ItemId id = 0; id < order.size(); ++id) number[order[id]] = id;
  std::vector<OrderItem> items;
  for (const ItemId id : order) items.push_back(std::move(items_[id]));
  items_.clear();
  chain_lengths_.clear();
  is_chain_optional_.clear();
  for (OrderItem& item : items) {
    for (ItemId& before : item.after) before = number[before];
    if (item.closed_by != kNoItem) item.closed_by = number[item.closed_by];
    Push(std::move(item));
  }
}

// --- items that no later event can precede

std::optional<std::vector<std::uint32_t>> OrderItems::SettledBy(const std::set<std::string>& nodes) const {
  // What joins events, and effects that are told of at the return alone, may change what is here.
  const bool is_any_open = std::any_of(open_.begin(), open_.end(),
                                       [&](const auto& one) { return !IsBeyondOneOrder(one.second.call, spec_); });
  if (!groups_.empty() || is_any_open) return std::nullopt;
  std::vector<std::uint32_t> settled = chain_lengths_;
  for (const std::string& node : nodes) {
    const auto last = last_of_node_.find(node);
    if (last == last_of_node_.end()) return std::nullopt;
    const OrderItem& item = items_[last->second];
    for (std::uint32_t chain = 0; chain < settled.size(); ++chain) {
      std::uint32_t before = chain < item.clock.size() ? item.clock[chain] : 0;
      if (chain == item.chain) before = item.position + 1;
      settled[chain] = std::min(settled[chain], before);
    }
  }
  return settled;
}

bool OrderItems::IsAnySettled(const std::vector<std::uint32_t>& settled, std::uint64_t index) const {
  return std::any_of(items_.begin(), items_.end(), [&](const OrderItem& item) {
    return item.where.index >= index && !item.is_optional && item.position < settled[item.chain];
  });
}

void OrderItems::LeaveOpen(const std::vector<std::uint32_t>& settled, const std::vector<bool>& is_complete) {
  for (ItemId id = 0; id < items_.size(); ++id) {
    OrderItem& item = items_[id];
    const bool is_settled = item.chain < settled.size() && item.position < settled[item.chain];
    item.is_optional = item.is_optional || !(is_settled || is_complete[id]);
  }
  std::vector<ItemId> order(items_.size());
  std::iota(order.begin(), order.end(), 0);
  Renumber(order);  // chains are optional or not
}

}  // namespace kelpie::refine
