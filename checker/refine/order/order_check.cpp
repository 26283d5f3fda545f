#include "checker/refine/order/order_check.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/refine/explain/branching.h"
#include "checker/refine/order/order_split.h"
#include "checker/value/value_order.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

using eval::State;
using observe::Observation;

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

// When to look whether the events so far are enough: soon, and ever more rarely, since each look is at all of them.
std::uint64_t NextLook(std::uint64_t index, std::uint64_t rejected, bool is_still_written) {
  constexpr std::uint64_t kFirst = 64;
  const std::uint64_t behind = index - std::min(index, rejected);
  return is_still_written ? index + 1 + behind / 4 + index / 64 : rejected + std::max(kFirst, 4 * behind);
}

// An item enters in the last quarter of one window and is walked in the next, so no item that is held is two windows
// old.
std::uint64_t EventsWithEdges(const OrderSetup& setup, std::uint64_t window) {
  if (setup.overlooked == OverlookedDependence::kOldEdges) return 1;
  return 2 * std::min({window, setup.budget.orders.events_max, UINT64_MAX / 4}) + 2;
}

}  // namespace

OrderCheck::OrderCheck(const OrderSetup& setup, Options options)
    : setup_(setup),
      budget_(setup.budget),
      options_(options),
      search_stepper_(setup.program, setup.constants, OfSteps(budget_), setup.options, setup.guards),
      steps_(search_stepper_),
      reader_(setup, search_stepper_.evaluator(), read_operation(), EventsWithEdges(setup, options.window)),
      walk_(setup, reader_.claimed_spec(), items_),
      verdict_(walk_.search().verdict()) {
  options_.window = std::min(options_.window, budget_.orders.events_max);
  options_.cuts_max = std::min(options_.cuts_max, budget_.orders.cuts_max);
  if (const auto from = options_.looks_from) next_look_ = NextLook(*from, *from, budget_.orders.is_still_written);
}

// Of one step from one state each candidate is a cut, and counts there.
Budget OrderCheck::OfSteps(Budget budget) {
  budget.frontier_max = std::max(budget.frontier_max, budget.orders.cuts_max);
  return budget;
}

bool OrderCheck::Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
                      const std::string& group) {
  if (verdict_.is_final()) return false;
  if (items_.all().size() - left_count_ >= options_.window && !Slide()) return false;
  added_.clear();
  walk_.audit().Add(event, where.index);
  auto bad = reader_.Add(event, where, terms, group, added_);
  const bool is_of_operation = event.kind == trace::EventKind::kCall || event.kind == trace::EventKind::kReturn;
  walk_.search().NoteEvent(event, reader_.where(), is_of_operation);
  if (bad) {
    verdict_.RejectInput(std::move(*bad), reader_.where());
    return false;
  }
  for (NewItem& item : added_) items_.Add(std::move(item));
  if (where.index < next_look_) return true;
  next_look_ = NextLook(where.index, *options_.looks_from, budget_.orders.is_still_written);
  return !Look();
}

// --- the search

// An argument of a set without end that nobody reported: of all that it may be, what other events show will do mostly.
void OrderCheck::Suppose(const std::vector<OrderItem>& items) {
  if (!search_stepper_.may_solve()) return;
  Supposed supposed;
  for (const OrderItem& item : items) {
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
  if (auto& initial = reader_.initial()) {
    walk_.search().Advance(initial->observation, initial->where);
  } else {
    walk_.search().Start(budget_.start ? First() : Observation(), reader_.where());
    if (verdict_.is_final() && !items_.all().empty()) verdict_.report().failed_at = items_.all().front().where;
  }
  is_start_sampled_ = walk_.search().is_sample();
}

OrderAnswer OrderCheck::Search(const std::vector<OrderItem>& items, CutBudget budget, bool is_refutation) {
  Suppose(items);
  FootprintFinder finder(*setup_.program, search_stepper_.evaluator());
  std::vector<Footprint> footprints(items.size());
  std::vector<bool> is_quiet(items.size());
  for (ItemId id = 0; id < items.size(); ++id) {
    const OrderItem& item = items[id];
    Footprint& footprint = footprints[id];
    footprint.is_all = item.is_lost || item.is_closing;
    if (item.is_chosen() && !footprint.is_all) footprint = finder.OfEvent(item.observation, budget_.hidden);
    is_quiet[id] =
        !footprint.is_all && !item.is_optional && std::ranges::none_of(footprint.accesses, &Access::is_write);
  }
  const auto parts = SplitItems(items, std::exchange(footprints, {}), finder.Judged(), setup_.overlooked);
  SearchProgress* const progress = budget.progress = budget_.progress;
  if (progress != nullptr) {
    progress->set_phase(SearchProgress::Phase::kOrders);
    if (!has_moved_) progress->set_event(0);
  }
  const PartSearch::FindSteps find_steps = [&](const State& state, ItemId item) {
    const EventReference& where = items[item].where;
    if (progress != nullptr && where.index > progress->event()) progress->set_event(where.index);
    Frontier successors = steps_.After(state, items[item].observation, where);
    if (successors.size() > widest_.successor_count)
      widest_ = {state, items[item].observation, where, successors.size()};
    return successors;
  };
  budget.use_caches = search_stepper_.evaluator().uses_caches() && !program::HasEffects(*setup_.program);
  OrderSearch search(items, parts, is_quiet, find_steps, budget);
  OrderAnswer answer = is_refutation ? search.Refute(States()) : search.Run(States());
  cuts_ += answer.cuts;
  return answer;
}

// --- the window

LimitReached OrderCheck::WindowLimit() const {
  return {"max-open", budget_.orders.events_max, "--max-open", DescribeOrders(items_.all())};
}

// The order is found for seven eighths of the window and walked for three quarters. The eighth between them shows most
// wrong choices in time, and the last one has the events that may be needed earlier than they are listed.
bool OrderCheck::Slide() {
  const std::size_t count = items_.all().size() - left_count_;
  CutBudget budget{.cuts_max = options_.cuts_max};
  budget.goal = static_cast<ItemId>(left_count_ + std::max<std::size_t>(count * 3 / 4, 1));
  budget.horizon = std::max(budget.goal, static_cast<ItemId>(left_count_ + count * 7 / 8));
  const auto stop = [this] {
    has_moved_ = true;
    verdict_.HitLimit(*(doubt_ = WindowLimit()), reader_.where());
    return false;
  };
  if (EventReference where; items_.Prepare(reader_.is_in_time(), setup_.overtakings, where)) return stop();
  OrderAnswer answer{.kind = OrderAnswer::Kind::kFound, .order = {}};
  if (reader_.has_seen_step()) Begin();
  if (verdict_.is_final()) return budget_.start && stop();  // with --start a later event may be the first
  steps_.Reset();
  if (reader_.has_seen_step()) answer = Search(items_.all(), budget, false);
  if (answer.kind != OrderAnswer::Kind::kFound && !has_moved_ && Look()) return false;
  has_moved_ = true;
  walk_.Begin();
  walk_.Follow(answer.order, answer.kind == OrderAnswer::Kind::kFound ? budget.goal : kNoItem);
  if (verdict_.is_final() || walk_.FirstOpen() < budget.goal || answer.kind != OrderAnswer::Kind::kFound) Blame(answer);
  if (verdict_.is_final()) return false;
  if (items_.has_groups()) return stop();  // later events may join them
  DropWalked(budget.goal);
  return true;
}

void OrderCheck::DropWalked(ItemId goal) {
  constexpr std::size_t kUnusedEffectsMax = 64;  // older ones are taken never to happen
  const std::vector<OrderItem>& items = items_.all();
  std::vector<bool> is_dropped = walk_.is_done();
  std::size_t effect_count = 0;
  left_count_ = 0;
  for (auto id = static_cast<ItemId>(items.size()); id-- > 0;) {
    const OrderItem& item = items[id];
    if (item.closed_by != kNoItem && is_dropped[item.closed_by]) is_dropped[id] = true;
    if (is_dropped[id] || id >= goal) continue;
    is_dropped[id] = item.is_effect && ++effect_count > kUnusedEffectsMax;
    if (!is_dropped[id]) ++left_count_;
  }
  items_.Drop(is_dropped);
  walk_.Begin();
}

// --- early violations
//
// Events that come before whatever is still to come have to be explained without it. So an order is looked for in
// which they all happen, and any of the others. If there is none, no order of the whole trace has a beginning.

bool OrderCheck::Look() {
  const auto nodes = FindOpenNodes();
  return nodes && !nodes->empty() && IsRefuted(*nodes, options_.looks_from.value_or(0));
}

bool OrderCheck::IsRefuted(const std::set<std::string>& nodes, std::uint64_t index) {
  constexpr std::uint64_t kCutsMax = 100'000;
  // With --start the first state depends on all events.
  if (verdict_.is_final() || !reader_.has_seen_step() || budget_.start) return false;
  const auto last_items = reader_.LastItemsOf(nodes);
  const auto settled = last_items ? items_.SettledBy(*last_items) : std::nullopt;
  if (!settled || !items_.IsAnySettled(*settled, index)) return false;
  OrderItems open = items_;
  ItemReader::Items effects;
  if (reader_.AddOpenEffects(effects)) return false;
  for (NewItem& effect : effects) open.Add(std::move(effect));
  EventReference where;
  if (open.Prepare(reader_.is_in_time(), setup_.overtakings, where)) return false;
  Begin();
  if (verdict_.is_final() || is_start_sampled_) return false;
  open.LeaveOpen(*settled);
  steps_.Reset();
  const OrderAnswer answer = Search(open.all(), {.cuts_max = std::min(kCutsMax, options_.cuts_max)}, true);
  const bool is_sure = steps_.incomplete() == nullptr && !steps_.error() && !reader_.is_loss_cut_off();
  if (answer.kind != OrderAnswer::Kind::kNone || !is_sure) return false;
  items_ = std::move(open);
  is_refuted_ = true;
  return true;
}

// --- verdicts

std::string OrderCheck::DescribeCuts() {
  std::string text = DescribeOrders(items_.all());
  if (widest_.successor_count < 2) return text;
  if (!text.empty()) text += "; ";
  return text + DescribeBranching(search_stepper_, {widest_.state}, widest_.observation, widest_.where);
}

std::optional<LimitReached> OrderCheck::LimitOf(const OrderAnswer& answer) {
  if (is_start_sampled_) return LimitReached{"start", 0, "an event that shows the first state"};
  if (answer.kind == OrderAnswer::Kind::kSpent && !is_refuted_ && (!has_moved_ || answer.cuts >= options_.cuts_max))
    return LimitReached{"max-cuts", budget_.orders.cuts_max, "--max-cuts", DescribeCuts()};
  if (steps_.incomplete() != nullptr) return *steps_.incomplete();
  if (reader_.is_loss_cut_off()) return LimitReached{"max-lost", budget_.orders.lost_max, "--max-lost"};
  if (has_moved_) return WindowLimit();
  return std::nullopt;
}

// The first event outside the largest cut is rejected once more, with reasons.
void OrderCheck::Blame(const OrderAnswer& answer) {
  doubt_ = LimitOf(answer);
  is_largest_ = answer.is_largest;
  const std::vector<OrderItem>& items = items_.all();
  for (ItemId open = 0; !verdict_.is_final() && (open = walk_.FirstOpen(open)) < items.size();) {
    if (!doubt_ && steps_.error()) return verdict_.Fail(*steps_.error(), items[open].where);
    walk_.Take(open);
  }
  if (verdict_.is_final()) return;
  if (!doubt_) throw Disagreement("the search found no order of the events, and a walk finds one");
  doubt_.reset();
}

void OrderCheck::Decide() {
  EventReference where = reader_.where();
  if (!is_refuted_) {
    added_.clear();
    auto bad = reader_.AddOpenEffects(added_);
    for (NewItem& item : added_) items_.Add(std::move(item));
    if (!bad) bad = items_.Prepare(reader_.is_in_time(), setup_.overtakings, where);
    if (bad) return verdict_.RejectInput(std::move(*bad), where);
  }
  walk_.Begin();
  if (reader_.has_seen_step() || reader_.initial()) Begin();
  if (verdict_.is_final() || !reader_.has_seen_step()) return;
  const OrderAnswer answer = Search(items_.all(), {.cuts_max = options_.cuts_max}, false);
  walk_.Follow(answer.order, kNoItem);
  if (answer.kind != OrderAnswer::Kind::kFound) {
    Blame(answer);
  } else if (verdict_.kind() == Verdict::kViolates) {
    throw Disagreement("the search over orders found one that the walk refuses at event " +
                       std::to_string(verdict_.report().failed_at->index));
  } else if (!verdict_.is_final() && walk_.FirstOpen() < items_.all().size()) {
    throw Disagreement("the search over orders found one that leaves out events");
  }
}

// Another order may satisfy a liveness property that this one violates.
void OrderCheck::DoubtLiveness() {
  const bool is_order_assumed = budget_.orders.is_order_assumed;
  const bool is_any_open = walk_.is_narrowed() || std::ranges::any_of(items_.all(), &OrderItem::is_optional);
  if (is_any_open || !is_order_assumed || !items_.is_one_order()) {
    const char* option = is_any_open || is_order_assumed ? "events that show what happened" : "--assume-order";
    if (budget_.strategy == Strategy::kDepthFirst) option = "a check without --depth-first";
    verdict_.LeaveUndecided(LimitReached{"orders", 1, option});
  } else if (has_moved_) {
    doubt_ = WindowLimit();
  }
}

CheckResult OrderCheck::Finish() {
  if (!verdict_.is_final()) Decide();
  CheckResult& report = verdict_.report();
  report.event_count = reader_.seen_count();
  report.ignored_count = reader_.ignored_count();
  walk_.Finish(cuts_);
  if (verdict_.kind() == Verdict::kConforms && reader_.has_seen_step() && setup_.is_audited) {
    if (const auto fault = walk_.audit().Finish())
      throw Disagreement("the audit rejects the order that the search found: " + *fault);
  }
  if (verdict_.kind() == Verdict::kViolates && report.explanations.empty()) DoubtLiveness();
  if (verdict_.kind() == Verdict::kViolates && !is_largest_ && !doubt_)
    verdict_.Warn(trace::DoubtKind::kIncompleteReport,
                  "another order may explain more events than these, but none explains all");
  items_ = {};
  CheckResult result = std::move(report);
  if (!doubt_) return result;
  unproved_ = result;
  if (DependsOnOrder(result)) VerdictBuilder::HitLimit(result, *doubt_, result.failed_at);
  return result;
}

}  // namespace kelpie::refine
