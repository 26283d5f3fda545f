#include "checker/refine/order/order_check.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/refine/explain/branching.h"

namespace kelpie::refine {

using eval::State;
using observe::Observation;

OrderCheck::OrderCheck(std::shared_ptr<const program::Program> program, const trace::Header& header,
                       const eval::ConstantValues& constants, const Budget& budget, const eval::EvalOptions& options,
                       const GuardOptions& guards, OverlookedDependence overlooked)
    : program_(program),
      budget_(budget),
      overlooked_(overlooked),
      search_stepper_(program, constants, OfSteps(budget), options, guards),
      steps_(search_stepper_),
      observer_(program, header, &search_stepper_.evaluator()),
      walk_stepper_(program, constants, budget, options, guards),
      walk_(walk_stepper_, observer_.claimed_spec()),
      verdict_(walk_.verdict()),
      items_(
          observer_.claimed_spec(), [this](const trace::Event& event) { return Observe(event); }, header.clock_error_ns,
          budget.orders.lost_max, budget.orders.is_order_assumed),
      is_clock_read_(header.clock_error_ns.has_value()),
      follows_states_(budget.strategy == Strategy::kDepthFirst) {
  if (budget.start) items_.set_begins_anywhere();
}

// Of one step from one state each candidate is a cut, and counts there.
Budget OrderCheck::OfSteps(Budget budget) {
  budget.frontier_max = std::max(budget.frontier_max, budget.orders.cuts_max);
  return budget;
}

void OrderCheck::set_read_operation(ReadOperation read) {
  items_.set_reword(
      [this, read = std::move(read)](trace::Event& effect, EventReference& where) -> std::optional<observe::BadInput> {
        auto said = read(effect);
        if (!said.ok()) return said.error();
        effect = std::move(said.value().event);
        operation_terms_ = std::move(said.value().terms);
        terms_ = &operation_terms_;
        DescribeClaim(*program_, observer_.claimed_spec(), effect, where);
        return std::nullopt;
      });
}

// An init event is no step: it says where to begin.
observe::Result<Observation> OrderCheck::Observe(const trace::Event& event) {
  observe::Result<Observation> observation = Observation();
  if (auto bad = observer_.Observe(event, terms_ != nullptr ? *terms_ : observe::EventTerms(), observation.value()))
    return std::move(*bad);
  if (!observation.value().is_seen) return observation;
  if (observation.value().kind != trace::EventKind::kInit) {
    is_any_seen_ = true;
    return observation;
  }
  if (is_any_seen_ || initial_) return LateInitError();
  initial_ = std::move(observation.value());
  initial_where_ = present_;
  return Observation();
}

bool OrderCheck::Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
                      const std::string& group) {
  if (verdict_.is_final()) return false;
  present_ = where;
  DescribeClaim(*program_, observer_.claimed_spec(), event, present_);
  const bool is_of_operation = event.kind == trace::EventKind::kCall || event.kind == trace::EventKind::kReturn;
  walk_.NoteEvent(event, present_, is_clock_read_, is_of_operation);
  if (items_.all().size() >= budget_.orders.events_max) {
    // Nobody waits for the end of a trace that is still written only to hear that there was no room.
    if (budget_.orders.is_still_written) {
      verdict_.HitLimit({"max-open", budget_.orders.events_max, "--max-open"}, present_);
      return false;
    }
    terms_ = &terms;
    NoteLater(event);
    terms_ = nullptr;
    return true;
  }
  terms_ = &terms;
  if (auto bad = items_.Add(event, present_, group)) verdict_.RejectInput(std::move(*bad), present_);
  terms_ = nullptr;
  return !verdict_.is_final();
}

Footprint OrderCheck::FootprintOf(const OrderItem& item, FootprintFinder& finder) const {
  Footprint all;
  // Hidden steps may come before every event, in a number that counts events.
  all.is_all = item.is_lost || item.is_closing || !budget_.hidden.actions.empty();
  for (const observe::ObservedStep& step : item.observation.steps) {
    if (all.is_all) break;
    const bool is_step = item.observation.kind != trace::EventKind::kObserve;
    Footprint one = is_step ? finder.Of(step) : finder.OfFacts(step);
    all.is_all = one.is_all;
    all.accesses.insert(all.accesses.end(), std::make_move_iterator(one.accesses.begin()),
                        std::make_move_iterator(one.accesses.end()));
  }
  return all;
}

namespace {

// Numbers and strings, in the order of their first meeting.
class Supposed {
 public:
  void Add(const eval::Value& value) {
    constexpr std::size_t kMax = 32;  // of each kind
    const bool is_string = value.kind() == eval::ValueKind::kString;
    if ((value.is_integer() && numbers_.size() < kMax) || (is_string && strings_.size() < kMax))
      (is_string ? strings_ : numbers_).insert(value);
    if (!value.is_set() && !value.is_function()) return;
    for (const eval::Value& item : value.items()) Add(item);
  }
  [[nodiscard]] std::vector<eval::Value> Get() const {
    std::vector<eval::Value> all(numbers_.begin(), numbers_.end());
    all.insert(all.end(), strings_.begin(), strings_.end());
    return all;
  }

 private:
  std::set<eval::Value, eval::ValueLess> numbers_;
  std::set<eval::Value, eval::ValueLess> strings_;
};

}  // namespace

// An argument of a set without end that nobody reported: of all that it may be, what other events show will do mostly.
void OrderCheck::Suppose() {
  if (!search_stepper_.may_solve()) return;
  Supposed supposed;
  for (const OrderItem& item : items_.all()) {
    for (const observe::ObservedStep& step : item.observation.steps) {
      for (const auto* facts : {&step.reads, &step.updates}) {
        for (const observe::Fact& fact : *facts) {
          if (fact.pattern.is_exact()) supposed.Add(fact.pattern.value());
        }
      }
      if (!step.action) continue;
      for (const auto& [name, value] : step.action->bound) {
        if (value.kind() == eval::ValueKind::kString) supposed.Add(value);
      }
    }
  }
  search_stepper_.Suppose(supposed.Get());
}

OrderAnswer OrderCheck::Search(const std::vector<OrderItem>& items, std::uint64_t cuts_max, bool is_refutation) {
  Suppose();
  const std::vector<State> initial_states = States();
  FootprintFinder finder(*program_, search_stepper_.evaluator());
  std::vector<Footprint> footprints;
  std::vector<bool> is_quiet;
  for (const OrderItem& item : items) {
    footprints.push_back(item.is_chosen() ? FootprintOf(item, finder) : Footprint());
    const Footprint& footprint = footprints.back();
    is_quiet.push_back(!footprint.is_all && !item.is_optional &&
                       std::none_of(footprint.accesses.begin(), footprint.accesses.end(),
                                    [](const Access& access) { return access.is_write; }));
  }
  const auto parts = SplitItems(items, footprints, finder.Judged(), overlooked_);
  SearchProgress* const progress = budget_.progress;
  if (progress != nullptr) {
    progress->set_phase(SearchProgress::Phase::kOrders);
    progress->set_event(0);
  }
  const PartSearch::FindSteps find_steps = [&](const State& state, ItemId item) {
    const EventReference& where = items[item].where;
    if (progress != nullptr && where.index > progress->event()) progress->set_event(where.index);
    Frontier successors = steps_.After(state, items[item].observation, where);
    if (successors.size() > widest_.successor_count)
      widest_ = {state, items[item].observation, where, successors.size()};
    return successors;
  };
  const bool use_caches = search_stepper_.evaluator().uses_caches() && !program::HasEffects(*program_);
  OrderSearch search(items, parts, is_quiet, find_steps, {cuts_max, 0, use_caches, progress});
  return is_refutation ? search.Refute(initial_states) : search.Run(initial_states);
}

// With the whole frontier, or else by the state that the search has found.
void OrderCheck::WalkStep(const PlacedItem& placed) {
  const OrderItem& item = items_.all()[placed.item];
  const WitnessKind kind = item.is_lost     ? WitnessKind::kLost
                           : item.is_effect ? WitnessKind::kEffect
                                            : WitnessKind::kStep;
  if (!placed.state || (!item.is_lost && !follows_states_)) {
    Observation observation = items_.TakeObservation(placed.item);
    if (!placed.state || budget_.strategy == Strategy::kFrontier) return walk_.Advance(observation, item.where, kind);
    if (!walk_.TryAdvance(observation, item.where, kind)) {
      follows_states_ = is_any_pinned_ = true;
      walk_.AdvanceTo(*placed.state, observation, item.where, kind);
    }
    return;
  }
  is_any_pinned_ = true;
  walk_.AdvanceTo(*placed.state, item.observation, item.where, kind);
}

void OrderCheck::WalkItem(const PlacedItem& placed) {
  const OrderItem& item = items_.all()[placed.item];
  is_done_[placed.item] = true;
  if (item.observation.is_seen) {
    WalkStep(placed);
    if (verdict_.is_final()) return;
  }
  if (!item.observation.is_seen && !item.is_effect) walk_.NotePlace(item.where);
  if (item.is_lost) NoteLost(item);
  const bool is_event = !item.is_effect && !item.is_lost;
  const EventReference& where = item.where;
  if (is_event) walk_.NoteCut(where.id);
  order_.push_back(placed.item);
}

// What somebody did without a report is told as hidden steps are, by the event of the loss.
void OrderCheck::NoteLost(const OrderItem& item) {
  const resolve::DefinitionId taken = walk_.frontier().front().action;
  const std::string action = taken.is_valid() ? program_->spec->definition(taken).name : "Next";
  if (!lost_.empty() && lost_.back().before == item.where.index && lost_.back().action == action) {
    ++lost_.back().count;
  } else {
    lost_.push_back({item.where.index, item.where.id, action, {}, 1, true});
  }
}

bool OrderCheck::IsReady(ItemId id) const {
  const auto& after = items_.all()[id].after;
  return !is_done_[id] && std::all_of(after.begin(), after.end(), [&](ItemId before) { return is_done_[before]; });
}

void OrderCheck::WalkPlaces() {
  for (ItemId id = 0; id < items_.all().size(); ++id) {
    if (!items_.all()[id].is_chosen() && IsReady(id)) WalkItem({id, std::nullopt});
  }
}

void OrderCheck::Walk(const std::vector<PlacedItem>& order) {
  const std::vector<OrderItem>& items = items_.all();
  std::vector<ItemId> path;
  for (const PlacedItem& placed : order) {
    // Events without an effect that come before it are no part of the order that was found.
    path.assign(1, placed.item);
    while (!path.empty() && !verdict_.is_final()) {
      const ItemId id = path.back();
      const auto& after = items[id].after;
      const auto before = std::find_if(after.begin(), after.end(), [&](ItemId one) { return !is_done_[one]; });
      if (before != after.end()) {
        path.push_back(*before);
        continue;
      }
      path.pop_back();
      if (!is_done_[id]) WalkItem(id == placed.item ? placed : PlacedItem{id, std::nullopt});
    }
    if (verdict_.is_final()) return;
  }
}

std::string OrderCheck::DescribeCuts() {
  std::string text = DescribeOrders(items_.all());
  if (widest_.successor_count < 2) return text;
  if (!text.empty()) text += "; ";
  return text + DescribeBranching(search_stepper_, {widest_.state}, widest_.observation, widest_.where);
}

// No order explains all: the first event outside the largest cut is refused once more, with reasons.
void OrderCheck::Blame(const OrderAnswer& answer) {
  const std::vector<OrderItem>& items = items_.all();
  while (!verdict_.is_final()) {
    WalkPlaces();
    ItemId open = 0;
    while (open < items.size() && (is_done_[open] || items[open].is_optional)) ++open;
    if (open == items.size() && answer.kind == OrderAnswer::Kind::kSpent) return;  // the last of the budget found it
    if (open == items.size()) throw Disagreement("the search found no order of the events, and a walk finds one");
    const EventReference where = items[open].where;
    if (answer.kind == OrderAnswer::Kind::kSpent && !is_refuted_) {
      verdict_.HitLimit({"max-cuts", budget_.orders.cuts_max, "--max-cuts", DescribeCuts()}, where);
    } else if (steps_.incomplete() != nullptr) {
      verdict_.HitLimit(*steps_.incomplete(), where);
    } else if (items_.is_loss_cut_off()) {
      verdict_.HitLimit({"max-lost", budget_.orders.lost_max, "--max-lost"}, where);
    } else if (steps_.error()) {
      verdict_.Fail(*steps_.error(), where);
    } else {
      WalkItem({open, std::nullopt});
    }
  }
}

std::vector<OrderedEvent> OrderCheck::TakeOrder() {
  using Kind = OrderedEvent::Kind;
  std::vector<OrderedEvent> order;
  order.reserve(order_.size());
  for (const ItemId id : order_) {
    const OrderItem& item = items_.all()[id];
    order.push_back({items_.TakeWhere(id), item.is_lost ? Kind::kLost : item.is_effect ? Kind::kEffect : Kind::kEvent});
  }
  return order;
}

CheckResult OrderCheck::Result(const OrderAnswer& answer) {
  for (ItemId id = 0; id < is_done_.size() && walk_.history().wants_look_ahead(); ++id) {
    const OrderItem& item = items_.all()[id];
    if (!is_done_[id] && !item.is_optional) walk_.history().LookAhead(item.observation, item.where);
  }
  CheckResult& result = verdict_.report();
  result.event_count = items_.seen_count() + (initial_ ? 1 : 0);
  result.ignored_count = items_.ignored_count() - (initial_ ? 1 : 0);
  walk_.Finish();
  result.hidden.insert(result.hidden.end(), lost_.begin(), lost_.end());
  result.orders = OrderReport{cuts_before_ + answer.cuts, TakeOrder()};
  const bool is_owed_only = verdict_.kind() == Verdict::kViolates && result.explanations.empty();
  // What this way owes another one may have done.
  const bool is_order_assumed = budget_.orders.is_order_assumed;
  const bool is_any_open = is_any_pinned_ || std::any_of(items_.all().begin(), items_.all().end(),
                                                         [](const OrderItem& item) { return item.is_optional; });
  if (is_owed_only && (is_any_open || !is_order_assumed || !items_.is_one_order())) {
    const char* option = is_any_open || is_order_assumed ? "events that show what happened" : "--assume-order";
    if (budget_.strategy == Strategy::kDepthFirst) option = "a check without --depth-first";
    verdict_.LeaveUndecided(LimitReached{"orders", 1, option});
  }
  // The walk has only one of the states that the events allow, and a repair may help in another.
  if (is_any_pinned_) std::erase_if(result.repairs, [](const Repair& repair) { return !repair.helps; });
  if (verdict_.kind() == Verdict::kViolates && !answer.is_largest) {
    result.warnings.push_back("another order may explain more events than these, but none explains all");
  }
  return verdict_.Build();
}

// What an event says that comes before all others: what it read is known of the first state. Else nothing.
Observation OrderCheck::First() const {
  const std::vector<OrderItem>& items = items_.all();
  const auto is_chosen = [](const OrderItem& item) { return item.is_chosen(); };
  const auto first = std::find_if(items.begin(), items.end(), is_chosen);
  const bool is_before_all = std::all_of(items.begin(), items.end(), [&](const OrderItem& item) {
    const bool is_behind = first->chain < item.clock.size() && item.clock[first->chain] > first->position;
    return !item.is_chosen() || &item == &*first || is_behind;
  });
  if (is_before_all && first->observation.is_seen && !first->is_optional) return first->observation;
  Observation nothing;
  nothing.steps.emplace_back();
  return nothing;
}

// The initial states, once.
void OrderCheck::Begin() {
  if (std::exchange(is_begun_, true)) return;
  if (initial_) {
    walk_.Advance(*initial_, initial_where_);
  } else if (is_any_seen_) {
    walk_.Start(budget_.start ? First() : Observation(), present_);
    if (verdict_.is_final() && !items_.all().empty()) verdict_.report().failed_at = items_.all().front().where;
  }
}

CheckResult OrderCheck::Finish() {
  OrderAnswer answer;
  if (!verdict_.is_final() && !later_.nodes.empty()) DecideWithoutLater();
  if (!verdict_.is_final() && !is_refuted_) {
    if (auto bad = items_.Finish(present_)) verdict_.RejectInput(std::move(*bad), present_);
  }
  if (verdict_.is_final()) return Result(answer);
  is_done_.assign(items_.all().size(), false);
  Begin();
  if (verdict_.is_final() || !is_any_seen_) return Result(answer);
  const bool is_sampled = walk_.is_sample();  // there are more first states than are tried
  answer = Search(items_.all(), budget_.orders.cuts_max, false);
  if (is_sampled && answer.kind != OrderAnswer::Kind::kFound) {
    verdict_.HitLimit({"start", 0, "an event that shows the first state"}, items_.all().front().where);
    return Result(answer);
  }
  Walk(answer.order);
  if (answer.kind != OrderAnswer::Kind::kFound) {
    Blame(answer);
  } else if (verdict_.kind() == Verdict::kViolates) {
    throw Disagreement("the search over orders found one that the walk refuses at event " +
                       std::to_string(verdict_.report().failed_at->index));
  } else {
    WalkPlaces();
  }
  return Result(answer);
}

// --- early violations
//
// What later events cannot mend: a violation that is certain before the trace has been read to its end.
//
// Events that come before whatever is still to come have to be explained without it. So: an order in which they all
// happen, and of the others as many as one likes, is looked for; when there is none, no order of the whole trace has a
// beginning. The same holds for a part that no later event has to do with, of which all is here.

// An event that there is no room for: only what it may read and write is kept.
void OrderCheck::NoteLater(const trace::Event& event) {
  if (later_.nodes.empty()) later_.first = present_;
  later_.nodes.insert(event.id.node);
  const auto is_known = [&](const std::string& node, const std::pair<std::uint64_t, std::uint64_t>& position) {
    const auto last = later_.last.find(node);
    return items_.Reaches(node, position) || (last != later_.last.end() && last->second >= position);
  };
  // What was lost may have happened anywhere.
  for (const trace::EventId& cause : event.causes)
    later_.is_any_lost = later_.is_any_lost || !is_known(cause.node, {cause.incarnation, cause.seq});
  for (const auto& [node, position] : event.vclock)
    later_.is_any_lost =
        later_.is_any_lost || (position.second > 0 && node != event.id.node && !is_known(node, position));
  later_.last[event.id.node] = {event.id.incarnation, event.id.seq};
  later_.is_anything = later_.is_anything || later_.is_any_lost;
  const bool is_place = event.kind == trace::EventKind::kMark || event.kind == trace::EventKind::kEnd;
  if (later_.is_anything || is_place) return;
  later_.is_anything = event.kind != trace::EventKind::kStep && event.kind != trace::EventKind::kObserve;
  if (later_.is_anything) return;
  auto observation = Observe(event);
  later_.is_anything = !observation.ok();  // what is wrong with it nobody asks any more
  if (later_.is_anything || !observation.value().is_seen) return;
  OrderItem item;
  item.observation = std::move(observation.value());
  if (!finder_) finder_.emplace(*program_, search_stepper_.evaluator());
  Footprint footprint = FootprintOf(item, *finder_);
  later_.is_anything = footprint.is_all;
  for (Access& access : footprint.accesses) {
    // All later events are taken for one: parts that they join would be touched anyway.
    auto& keys = later_.keys[{access.slot, access.is_write}];
    if (!access.key) keys.is_whole = true;
    if (access.key && !keys.is_whole) keys.at.insert(std::move(*access.key));
  }
}

Footprint OrderCheck::LaterFootprint() const {
  Footprint footprint;
  footprint.is_all = later_.is_anything;
  for (const auto& [place, keys] : later_.keys) {
    if (keys.is_whole) footprint.accesses.push_back({place.first, std::nullopt, place.second, false});
    for (const eval::Value& key : keys.at) footprint.accesses.push_back({place.first, key, place.second, false});
  }
  return footprint;
}

bool OrderCheck::Refute(const std::vector<std::uint32_t>& settled, bool is_all_known, std::uint64_t cuts_max) {
  if (budget_.start) return false;  // what is known of the first state depends on all events
  OrderItems open = items_;
  EventReference where;
  if (open.Finish(where)) return false;
  Begin();
  // Nothing began where only losses are held.
  if (verdict_.is_final() || walk_.is_sample() || walk_.frontier().empty()) return false;
  std::vector<bool> is_complete(open.all().size(), false);
  if (is_all_known) {
    std::vector<OrderItem> items = open.all();
    FootprintFinder finder(*program_, search_stepper_.evaluator());
    std::vector<Footprint> footprints;
    for (const OrderItem& item : items)
      footprints.push_back(item.is_chosen() ? FootprintOf(item, finder) : Footprint());
    const auto later = static_cast<ItemId>(items.size());
    items.emplace_back().observation.is_seen = true;
    footprints.push_back(LaterFootprint());
    for (const std::vector<ItemId>& part : SplitItems(items, footprints, finder.Judged(), overlooked_)) {
      const bool is_touched = std::find(part.begin(), part.end(), later) != part.end();
      for (const ItemId id : part) {
        if (id != later) is_complete[id] = !is_touched;
      }
    }
  }
  open.LeaveOpen(settled, is_complete);
  steps_.Reset();
  const OrderAnswer answer = Search(open.all(), cuts_max, true);
  cuts_before_ += answer.cuts;
  const bool is_sure = steps_.incomplete() == nullptr && !steps_.error() && !open.is_loss_cut_off();
  if (answer.kind != OrderAnswer::Kind::kNone || !is_sure) return false;
  items_ = std::move(open);
  is_refuted_ = true;
  return true;
}

bool OrderCheck::IsRefuted(const std::set<std::string>& nodes, std::uint64_t index) {
  constexpr std::uint64_t kCutsMax = 100'000;
  if (verdict_.is_final() || !is_any_seen_ || !later_.nodes.empty()) return false;
  const auto settled = items_.SettledBy(nodes);
  if (!settled || !items_.IsAnySettled(*settled, index)) return false;
  return Refute(*settled, false, std::min(kCutsMax, budget_.orders.cuts_max));
}

// There was no room for all events, and those that are here may do.
void OrderCheck::DecideWithoutLater() {
  auto settled = items_.SettledBy(later_.nodes);
  if (!settled || later_.is_any_lost) settled.emplace();
  // The last event of a group, which is its step, may be one that is not here.
  if (!items_.has_open_groups() && Refute(*settled, true, budget_.orders.cuts_max)) return;
  if (verdict_.is_final()) return;
  verdict_.HitLimit({"max-open", budget_.orders.events_max, "--max-open"}, later_.first);
}

}  // namespace kelpie::refine
