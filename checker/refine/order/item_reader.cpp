#include "checker/refine/order/item_reader.h"

#include <algorithm>
#include <utility>

#include "checker/eval/work_meter.h"
#include "checker/observe/operation_join.h"
#include "checker/refine/coverage/alteration.h"
#include "trace/value/lookup.h"

namespace kelpie::refine {

using observe::BadInput;
using trace::Claim;
using trace::Event;
using trace::EventKind;

namespace {

void CopyClaimsFor(const Event& event, const std::string& spec, std::vector<Claim>& claims) {
  const auto is_own = [&](const Claim& one) { return one.spec.empty() || one.spec == spec; };
  claims.resize(std::ranges::count_if(event.claims, is_own));
  std::ranges::copy_if(event.claims, claims.begin(), is_own);
}

}  // namespace

bool IsBeyondOneOrder(const Event& event, const std::string& spec) {
  if (event.kind == EventKind::kLost) return true;
  if ((event.kind != EventKind::kCall && event.kind != EventKind::kReturn) || event.operation.empty()) return false;
  const Claim* claim = trace::ClaimAbout(event, spec);
  return claim != nullptr && claim->steps.empty();  // steps are taken at the event itself
}

ItemReader::ItemReader(const OrderSetup& setup, eval::Evaluator& evaluator,
                       const OrderPass::ReadOperation& read_operation, std::uint64_t kept_count)
    : setup_(setup),
      read_operation_(read_operation),
      observer_(setup.program, setup.header, &evaluator),
      precedence_(setup.header.clock_error_ns, kept_count) {}

ItemReader::Failure ItemReader::Add(const Event& event, const EventReference& where, const observe::EventTerms& terms,
                                    const std::string& group, Items& items) {
  eval::WorkMeter::Count(eval::Work::kEvent);
  ++event_count_;
  where_ = where;
  OutlineClaim(*setup_.program, claimed_spec(), event, where_);
  AddUnrecorded(event, items);
  NewItem item = BeginEvent(event, where_);
  if (event.kind == EventKind::kLost) {
    ++ignored_count_;
    AddLost(event, std::move(item), items);
    return std::nullopt;
  }
  const auto open = event.kind == EventKind::kReturn ? open_.find(event.operation) : open_.end();
  const bool is_called = open != open_.end() && trace::ClaimAbout(open->second.call, claimed_spec()) != nullptr;
  if (IsBeyondOneOrder(event, claimed_spec()) || is_called) {
    if (event.kind == EventKind::kCall) return AddCall(event, std::move(item), items);
    return AddReturn(event, std::move(item), items);
  }
  if (auto bad = Observe(event, terms, item)) return bad;
  const bool is_initial = initial_ && initial_->where.index == where.index;
  item.is_ignored = !item.observation.is_seen && !is_initial;
  if (item.is_ignored) ++ignored_count_;
  if (open != open_.end()) open_.erase(open);
  // The return alone may claim the step.
  if (event.kind == EventKind::kCall && !event.operation.empty() && !item.observation.is_seen) {
    open_.erase(event.operation);
    Open(event, item);
  }
  item.group = group;
  PushEvent(event, std::move(item), items);
  return std::nullopt;
}

NewItem ItemReader::BeginEvent(const Event& event, const EventReference& where) {
  const bool is_order_assumed = setup_.budget.orders.is_order_assumed;
  NewItem item;
  item.where = where;
  item.after.reserve(3);  // a return follows the previous event, its call and its effect
  precedence_.Add(event, item.stamp, item.after);
  if (is_order_assumed) {
    // A loss is known to lie between the events of its node, and no more.
    if (event.kind != EventKind::kLost) item.after = std::exchange(last_in_turn_, {});
    last_in_turn_.push_back(item.stamp);
  }
  is_in_time_ = is_in_time_ && (is_order_assumed || event.hybrid_ns || event.id.node.empty());
  return item;
}

ItemReader::Failure ItemReader::Observe(const Event& event, const observe::EventTerms& terms, NewItem& item) {
  if (auto bad = observer_.Observe(event, terms, item.observation)) return bad;
  if (!item.observation.is_seen) return std::nullopt;
  if (item.observation.kind != EventKind::kInit) {
    const Alteration* const altered = setup_.budget.alterations ? setup_.budget.alterations->applied : nullptr;
    if (altered != nullptr && altered->event == item.where.index) altered->ApplyTo(item.observation);
    has_seen_step_ = true;
    return std::nullopt;
  }
  if (has_seen_step_ || initial_) return LateInitError();
  initial_ = {std::exchange(item.observation, {}), where_};
  return std::nullopt;
}

ItemReader::Failure ItemReader::ObserveMapped(const Event& effect, NewItem& item) {
  const auto mapped = read_operation_(effect);
  if (!mapped.ok()) return mapped.error();
  OutlineClaim(*setup_.program, claimed_spec(), mapped.value().event, item.where);
  return Observe(mapped.value().event, mapped.value().terms, item);
}

ItemReader::Operation& ItemReader::Open(const Event& call, const NewItem& item) {
  if (closed_.empty()) closed_.push_back(open_.extract(open_.try_emplace(call.operation).first));
  closed_.back().key() = call.operation;
  Operation& operation = open_.insert(std::move(closed_.back())).position->second;
  closed_.pop_back();
  operation.where = item.where;
  operation.item = item.stamp;
  operation.has_effect = operation.is_counted = false;
  operation.call.id = call.id;
  operation.call.kind = call.kind;
  operation.call.operation = call.operation;
  CopyClaimsFor(call, claimed_spec(), operation.call.claims);
  return operation;
}

ItemReader::Failure ItemReader::AddCall(const Event& event, NewItem&& item, Items& items) {
  if (open_.contains(event.operation)) {
    return BadInput{"repeated-call", "an operation is called again before it returned", event.operation,
                    "a name of its own for each operation that is under way", ""};
  }
  has_calls_ = true;
  Operation& operation = Open(event, item);
  PushEvent(event, std::move(item), items);
  operation.has_effect = setup_.unanswered_calls.contains(where_.index);
  operation.is_counted = true;
  return operation.has_effect ? AddEffect(operation, nullptr, operation.where, items, 1, ignored_count_) : std::nullopt;
}

ItemReader::Failure ItemReader::AddReturn(const Event& event, NewItem&& item, Items& items) {
  const auto open = open_.find(event.operation);
  if (open == open_.end()) {
    return BadInput{"return-without-call", "an operation returns that was not called", event.operation,
                    "its call before it, in the order of the trace", "name the call as a cause of the return"};
  }
  Operation& operation = closed_.emplace_back(open_.extract(open)).mapped();
  const trace::Outcome outcome = event.outcome.value_or(trace::Outcome::kOk);
  const Claim* const returned = trace::ClaimAbout(event, claimed_spec());
  if (returned != nullptr && !returned->steps.empty()) {
    return BadInput{"operation-contradiction",
                    "call and return of the operation " + event.operation + " have one effect, at one point", "`steps`",
                    "one action", "write the steps in an event of their own"};
  }
  const std::uint64_t counted = operation.is_counted ? 2 : 1;
  if (outcome != trace::Outcome::kUnknown) {
    item.after.push_back(operation.item);
    if (outcome == trace::Outcome::kOk) {
      const std::size_t known = items.size();
      if (auto bad = AddEffect(operation, &event, item.where, items, counted, ignored_count_)) return bad;
      if (items.size() > known) item.after.push_back(items.back().stamp);
    }
  } else if (!operation.has_effect) {
    // The effect may still come, as after no return. If the call claimed nothing, the return claims the effect.
    const bool is_silent = trace::ClaimAbout(operation.call, claimed_spec()) == nullptr;
    const EventReference where = is_silent ? item.where : operation.where;
    if (auto bad = AddEffect(operation, is_silent ? &event : nullptr, where, items, counted, ignored_count_))
      return bad;
  }
  PushEvent(event, std::move(item), items);
  return std::nullopt;
}

ItemReader::Failure ItemReader::AddEffect(Operation& operation, const Event* result, const EventReference& where,
                                          Items& items, std::uint64_t counted, std::uint64_t& ignored_count) {
  Event& effect = operation.call;
  const Claim* more = result != nullptr ? trace::ClaimAbout(*result, claimed_spec()) : nullptr;
  if (effect.claims.empty() && more == nullptr) return std::nullopt;
  if (effect.claims.empty()) {
    CopyClaimsFor(*result, claimed_spec(), effect.claims);
  } else if (more != nullptr) {
    if (auto bad = observe::AddResult(*more, effect.operation, effect.claims.front())) return bad;
  }
  NewItem item;
  item.where = where;
  if (result != nullptr) {
    const EventReference& call = operation.where;
    if (item.where.action.empty()) item.where.action = call.action;
    item.where.arguments.insert(item.where.arguments.begin(), call.arguments.begin(), call.arguments.end());
  }
  effect.kind = EventKind::kStep;
  Failure bad = read_operation_ ? ObserveMapped(effect, item) : Observe(effect, {}, item);
  effect.kind = EventKind::kCall;
  if (bad) return bad;
  if (!item.observation.is_seen) ignored_count += counted;
  item.after.push_back(operation.item);
  item.is_effect = true;
  item.is_optional = result == nullptr || result->outcome == trace::Outcome::kUnknown;
  Push(std::move(item), items);
  return std::nullopt;
}

ItemReader::Failure ItemReader::AddOpenEffects(Items& items) {
  ignored_open_count_ = 0;
  for (auto& [name, operation] : open_) {
    if (operation.has_effect) continue;
    const std::uint64_t counted = operation.is_counted ? 1 : 0;
    if (auto bad = AddEffect(operation, nullptr, operation.where, items, counted, ignored_open_count_)) return bad;
  }
  return std::nullopt;
}

void ItemReader::AddUnrecorded(const Event& event, Items& items) {
  const auto add = [&](const std::string& node, std::uint64_t incarnation, std::uint64_t seq) {
    if (seq == 0 || node == event.id.node) return;
    if (precedence_.Reaches(node, {incarnation, seq})) {
      // Its steps would lie between events that have been added, where the search does not look for them.
      is_loss_cut_off_ = is_loss_cut_off_ || precedence_.IsLeftOut(node, {incarnation, seq});
      return;
    }
    if (setup_.budget.start && !last_of_node_.contains(node)) return;  // it was before the beginning
    Event lost;
    lost.id = {node, incarnation, seq};
    lost.kind = EventKind::kLost;
    EventReference where = where_;
    where.id = lost.id;
    AddLost(lost, BeginEvent(lost, where), items);
  };
  for (const trace::EventId& cause : event.causes) add(cause.node, cause.incarnation, cause.seq);
  for (const auto& [node, position] : event.vclock) add(node, position.first, position.second);
}

void ItemReader::AddLost(const Event& event, NewItem&& item, Items& items) {
  const std::uint64_t lost_max = setup_.budget.orders.lost_max;
  const EventReference where = item.where;
  PushEvent(event, std::move(item), items);
  is_loss_cut_off_ = is_loss_cut_off_ || !event.lost_count || *event.lost_count > lost_max;
  for (std::uint64_t i = 0; i < std::min(event.lost_count.value_or(lost_max), lost_max); ++i) {
    NewItem step;
    step.observation.is_seen = true;
    step.observation.steps.emplace_back();  // any step of Next
    step.where = where;
    step.after = {items.back().stamp};
    step.is_optional = true;
    step.is_lost = true;
    lost_of_node_[event.id.node].push_back(step.stamp);
    Push(std::move(step), items);
  }
}

void ItemReader::PushEvent(const Event& event, NewItem&& item, Items& items) {
  if (auto lost = lost_of_node_.extract(event.id.node)) item.closes = std::move(lost.mapped());
  last_of_node_[event.id.node] = item.stamp;
  Push(std::move(item), items);
}

void ItemReader::Push(NewItem&& item, Items& items) {
  item.stamp->number = item_count_++;
  items.push_back(std::move(item));
}

std::optional<std::vector<ItemRef>> ItemReader::LastItemsOf(const std::set<std::string>& nodes) const {
  for (const auto& [name, operation] : open_) {
    if (!IsBeyondOneOrder(operation.call, claimed_spec())) return std::nullopt;
  }
  std::vector<ItemRef> items;
  for (const std::string& node : nodes) {
    const auto last = last_of_node_.find(node);
    if (last == last_of_node_.end()) return std::nullopt;
    items.push_back(last->second);
  }
  return items;
}

std::vector<ItemRef> ItemReader::OpenCalls() const {
  std::vector<ItemRef> calls;
  for (const auto& [name, operation] : open_) {
    if (!operation.has_effect) calls.push_back(operation.item);
  }
  return calls;
}

}  // namespace kelpie::refine
