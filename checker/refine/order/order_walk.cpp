#include "checker/refine/order/order_walk.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/refine/event_stepper.h"
#include "checker/refine/explain/waiting.h"
#include "checker/refine/time_limit.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

OrderWalk::OrderWalk(const OrderSetup& setup, const std::string& claimed_spec, OrderItems& items)
    : stepper_(setup.program, setup.constants, setup.budget, setup.options, setup.guards),
      search_(stepper_, claimed_spec),
      items_(items),
      audit_(setup.header.clock_error_ns),
      follows_states_(setup.budget.strategy == Strategy::kDepthFirst) {}

ItemId OrderWalk::FirstOpen(ItemId from) const {
  const std::vector<OrderItem>& items = items_.all();
  while (from < items.size() && (is_done_[from] || items[from].is_optional)) ++from;
  return from;
}

void OrderWalk::ExpectRejection() {
  constexpr std::uint64_t kWorkPerKeptStep = 200;
  const Budget& budget = stepper_.budget();
  if (!budget.finds_writers || budget.kept_steps_min > 0 || budget.is_witness_wanted || keepable_count_ ||
      search_.is_sample())
    return;
  keepable_count_ = budget.explain_work_max / kWorkPerKeptStep;
  search_.KeepSteps(last_event_);
}

void OrderWalk::Follow(const std::vector<PlacedItem>& order, ItemId goal) {
  const std::vector<OrderItem>& items = items_.all();
  // Only the steps of the last window will be kept.
  if (goal != kNoItem && last_event_ == 0 && stepper_.budget().finds_writers) stepper_.unkept_arguments().emplace();
  ItemId open = 0;  // the first required step that is not done
  for (const PlacedItem& placed : order) {
    while ((open = FirstOpen(open)) < items.size() && !items[open].is_chosen()) ++open;
    if (open >= goal || is_final() || !WalkPredecessors(placed.item)) break;
    WalkItem(placed);
  }
  WalkReadyPlaces();
}

void OrderWalk::Take(ItemId id) {
  for (const ItemId before : items_.all()[id].after)
    KELPIE_ASSERT(is_done_[before], "an item is walked after its predecessors");
  PlacedItem placed{id, std::nullopt};
  if (blocked_ && !search_.frontier().empty()) {
    const eval::State& state = search_.frontier().front().state;
    const auto nearest = std::ranges::find(*blocked_, id, &PlacedItem::item);
    const bool fits = nearest != blocked_->end() && eval::SameState(nearest->hidden_path.front(), state);
    placed.hidden_path = fits ? nearest->hidden_path : std::vector<eval::State>{state};
  }
  WalkItem(placed);
  WalkReadyPlaces();
}

ItemId OrderWalk::FindAwaited(ItemId id) {
  constexpr std::size_t kStatesMax = 16;
  constexpr std::size_t kStuckMax = 16;
  constexpr std::size_t kHeldUpMax = 64;
  const std::vector<OrderItem>& items = items_.all();
  const Frontier& frontier = search_.frontier();
  if (frontier.empty() || frontier.size() > kStatesMax || search_.is_sample()) return id;
  const auto is_ready = [&](ItemId one) {
    const OrderItem& item = items[one];
    return !is_done_[one] && !item.is_optional && item.observation.is_seen &&
           std::ranges::all_of(item.after, [&](ItemId before) { return is_done_[before]; });
  };
  std::vector<ItemId> stuck;
  for (ItemId one = id; one < items.size() && stuck.size() < kStuckMax; ++one) {
    if (is_ready(one)) stuck.push_back(one);
  }
  if (stuck.size() < 2 || stuck.front() != id) return id;
  EventStepper steps(stepper_);
  const HiddenSteps::Use hidden = blocked_ ? HiddenSteps::Use::kNone : HiddenSteps::Use::kAny;
  std::erase_if(stuck, [&](ItemId one) {
    return std::ranges::any_of(frontier, [&](const Candidate& from) {
      return !steps.After(from.state, items[one].observation, items[one].where, hidden).empty();
    });
  });
  if (stuck.size() < 2 || stuck.front() != id || steps.error() || steps.incomplete() != nullptr) return id;
  std::vector<const observe::Observation*> events;
  events.reserve(stuck.size());
  for (const ItemId one : stuck) events.push_back(&items[one].observation);
  std::vector<HeldUpEvent> held_up;
  for (ItemId one = id + 1; one < items.size() && held_up.size() < kHeldUpMax; ++one) {
    if (is_done_[one] || items[one].is_optional || !items[one].observation.is_seen) continue;
    HeldUpEvent later{&items[one].observation, {}};
    for (const ItemId before : stuck) later.follows.push_back(before != one && items_.IsBefore(before, one));
    const auto count = std::count(later.follows.begin(), later.follows.end(), true);
    if (count > 0 && count < std::ssize(stuck)) held_up.push_back(std::move(later));
  }
  const ItemId awaited = stuck[FindAwaitedEvent(stepper_, frontier.front().state, events, held_up)];
  if (awaited != id) waiting_event_ = items[id].where.index;
  return awaited;
}

// Items without a step are no part of the order that a search finds.
bool OrderWalk::WalkPredecessors(ItemId id) {
  const std::vector<OrderItem>& items = items_.all();
  path_.assign(1, id);
  while (true) {
    const NumberList& after = items[path_.back()].after;
    const auto before = std::ranges::find_if(after, [&](ItemId one) { return !is_done_[one]; });
    if (before != after.end()) {
      if (items[*before].is_chosen()) return false;
      path_.push_back(*before);
      continue;
    }
    if (path_.size() == 1) return true;
    WalkItem({path_.back(), std::nullopt});
    path_.pop_back();
  }
}

void OrderWalk::WalkReadyPlaces() {
  const std::vector<OrderItem>& items = items_.all();
  const auto is_done = [&](ItemId id) { return is_done_[id]; };
  for (ItemId id = 0; id < items.size() && !is_final(); ++id) {
    if (!is_done(id) && !items[id].is_chosen() && std::ranges::all_of(items[id].after, is_done))
      WalkItem({id, std::nullopt});
  }
}

void OrderWalk::WalkItem(const PlacedItem& placed) {
  using Kind = OrderedEvent::Kind;
  const OrderItem& item = items_.all()[placed.item];
  KELPIE_ASSERT(!is_done_[placed.item], "an order has each item once");
  KELPIE_ASSERT(item.closed_by == kNoItem || !is_done_[item.closed_by], "a lost step precedes its node's next event");
  is_done_[placed.item] = true;
  last_event_ = item.where.index;
  if (keepable_count_ && __builtin_sub_overflow(*keepable_count_, search_.width(), &*keepable_count_)) DropSteps();
  if (item.observation.is_seen) {
    reached_count_ += item.is_lost ? 0 : 1;
    has_effects_ = has_effects_ || item.is_effect;
    WalkStep(placed);
    if (is_final()) return;
  }
  if (!item.observation.is_seen && !item.is_effect) search_.NotePlace(item.where);
  if (item.is_lost) NoteLost(item);
  const Kind kind = item.is_lost ? Kind::kLost : item.is_effect ? Kind::kEffect : Kind::kEvent;
  if (kind == Kind::kEvent) {
    search_.NoteCut(item.where.id);
    audit_.WalkEvent(item.where);
  }
  if (kind == Kind::kEffect) audit_.WalkEffect(item.where, item.is_optional);
  if (stepper_.budget().orders.keeps_order) order_.push_back({item.where, kind});
}

void OrderWalk::DropSteps() {
  if (!std::exchange(keepable_count_, std::nullopt)) return;
  search_.DropSteps();
  stepper_.unkept_arguments().reset();  // it lacks the steps that were kept
}

// With the whole frontier, or else by the state that the search has found.
void OrderWalk::WalkStep(const PlacedItem& placed) {
  const OrderItem& item = items_.all()[placed.item];
  const WitnessKind kind = item.is_lost     ? WitnessKind::kLost
                           : item.is_effect ? WitnessKind::kEffect
                                            : WitnessKind::kStep;
  if (!placed.hidden_path.empty()) {
    is_narrowed_ = true;
    return search_.AdvanceAlong(placed.hidden_path, placed.state, item.observation, item.where, kind);
  }
  const Budget& budget = stepper_.budget();
  // Only a liveness property needs all states.
  if (budget.strategy == Strategy::kAdaptive && search_.width() > budget.small_frontier_max &&
      stepper_.program().liveness.empty())
    follows_states_ = true;
  if (placed.state && (item.is_lost || follows_states_)) {
    is_narrowed_ = true;
    return search_.AdvanceTo(*placed.state, item.observation, item.where, kind);
  }
  observe::Observation observation = items_.TakeObservation(placed.item);
  if (!placed.state || budget.strategy == Strategy::kFrontier) return search_.Advance(observation, item.where, kind);
  if (search_.TryAdvance(observation, item.where, kind)) return;
  follows_states_ = is_narrowed_ = true;
  search_.AdvanceTo(*placed.state, observation, item.where, kind);
}

// A lost step is reported as hidden steps are, at the event of the loss.
void OrderWalk::NoteLost(const OrderItem& item) {
  const resolve::DefinitionId taken = search_.frontier().front().action;
  const std::string action = taken.is_valid() ? stepper_.program().spec->definition(taken).name : "Next";
  if (!lost_.empty() && lost_.back().before == item.where.index && lost_.back().action == action) {
    ++lost_.back().count;
  } else {
    lost_.push_back({item.where.index, item.where.id, action, {}, 1, true, item.where.file, item.where.line});
  }
}

void OrderWalk::Finish(std::uint64_t cuts) {
  History& history = search_.history();
  for (ItemId id = 0; id < is_done_.size() && history.wants_look_ahead(); ++id) {
    const OrderItem& item = items_.all()[id];
    if (!is_done_[id] && !item.is_optional) history.LookAhead(item.observation, item.where);
  }
  DropSteps();
  search_.DeferRepairs();
  search_.Finish();
  CheckResult& result = search_.verdict().report();
  result.hidden.insert(result.hidden.end(), lost_.begin(), lost_.end());
  result.orders = OrderReport{.cuts = cuts, .order = std::move(order_)};
  result.orders->waiting_event = waiting_event_;
  const bool is_overdue = result.limit && TimeLimit::IsReached(stepper_.budget().time_limit);
  if ((is_overdue || !result.explanations.empty()) && !has_effects_) result.orders->reached_count = reached_count_;
}

void OrderWalk::AddRepairs(CheckResult& result) {
  search_.AddRepairs(result);
  // A repair may help in a state that the walk does not have.
  if (is_narrowed_) std::erase_if(result.repairs, [](const Repair& repair) { return !repair.helps; });
}

}  // namespace kelpie::refine
