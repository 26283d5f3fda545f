#include "checker/refine/order/order_check.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/observe/state_terms.h"
#include "checker/refine/explain/branching.h"
#include "checker/refine/first_turn.h"
#include "checker/refine/furthest_line.h"
#include "checker/refine/order/all_orders.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

using observe::Observation;

namespace {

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

// Whether the event may count for the coverage of several actions.
bool LeavesActionOpen(const program::Program& program, const Observation& event) {
  const auto is_open = [&](const observe::ObservedStep& step) {
    const program::ActionOperator* const action = program.FindAction(step.action_name);
    return action == nullptr || !action->is_leaf;
  };
  if (!event.is_seen || event.kind == trace::EventKind::kObserve) return false;
  return std::ranges::any_of(event.steps, [&](const observe::ObservedStep& step) {
    const auto* const branches = observe::BranchesOf(step);
    return branches != nullptr ? branches->size() != 1 || std::ranges::any_of(branches->front(), is_open)
                               : is_open(step);
  });
}

}  // namespace

OrderCheck::OrderCheck(const OrderSetup& setup, Options options)
    : setup_(setup),
      budget_(setup.budget),
      options_(options),
      search_(setup),
      reader_(setup, search_.evaluator(), read_operation(), EventsWithEdges(setup, options.window)),
      walk_(setup, reader_.claimed_spec(), items_),
      verdict_(walk_.search().verdict()) {
  walk_.search().ExpectNodes(setup.header);
  run_end_.Expect(setup.header);
  options_.window = std::min(options_.window, budget_.orders.events_max);
  if (const auto from = options_.looks_from) next_look_ = NextLook(*from, *from, budget_.orders.is_still_written);
}

bool OrderCheck::Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
                      const std::string& group) {
  if (verdict_.is_final()) return false;
  if (TimeLimit::IsReached(budget_.time_limit)) {
    const ItemId open = FirstOpenStep({});
    verdict_.HitLimit(*(doubt_ = budget_.time_limit->Describe()), open != kNoItem ? items_.all()[open].where : where);
    return false;
  }
  if (items_.all().size() - left_count_ >= options_.window && !Slide()) return false;
  added_.clear();
  walk_.audit().Add(event, where.index);
  auto bad = reader_.Add(event, where, terms, group, added_);
  const bool is_of_operation = event.kind == trace::EventKind::kCall || event.kind == trace::EventKind::kReturn;
  walk_.search().NoteEvent(event, reader_.where(), is_of_operation);
  if (!setup_.program->liveness.empty()) run_end_.Note(event, reader_.where().file, reader_.where().line);
  if (bad) {
    verdict_.RejectInput(std::move(*bad), reader_.where());
    return false;
  }
  if (FirstTurn* const turn = options_.is_directed ? budget_.first_turn : nullptr) {
    for (const NewItem& item : added_)
      turn->has_chosen_actions |= item.is_lost || LeavesActionOpen(*setup_.program, item.observation);
  }
  for (NewItem& item : added_) items_.Add(std::move(item));
  if (where.index < next_look_) return true;
  next_look_ = NextLook(where.index, *options_.looks_from, budget_.orders.is_still_written);
  return !Look();
}

// --- the search

// What an event says that comes before all others: what it read is known of the first state. Else nothing.
Observation OrderCheck::First() const {
  const std::vector<OrderItem>& items = items_.all();
  const auto first = std::ranges::find_if(items, &OrderItem::is_chosen);
  const bool is_before_all = std::ranges::all_of(
      items, [&](const OrderItem& item) { return !item.is_chosen() || &item == &*first || item.Follows(*first); });
  if (is_before_all && first->observation.is_seen && !first->is_optional) return first->observation;
  return {.steps = {observe::ObservedStep()}};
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

CutBudget OrderCheck::NewBudget() const {
  if (budget_.progress != nullptr) budget_.progress->set_phase(SearchProgress::Phase::kOrders);
  return {.cuts_max = budget_.orders.cuts_max, .memory_max = budget_.orders.memory_max, .stall_max = options_.stall_max, .progress = budget_.progress, .time_limit = budget_.time_limit, .turn_begin_ns = options_.turn_begin_ns};
}

OrderAnswer OrderCheck::Search(const CutBudget& budget) {
  const bool is_whole_run = !has_moved_ && budget.horizon == kNoItem && is_closed();
  OrderAnswer answer = options_.is_directed ? search_.RunDirected(items_.all(), States(), budget, is_whole_run)
                                            : search_.Run(items_.all(), States(), budget);
  if (options_.is_directed) walk_.FollowHiddenPaths(std::move(answer.blocked));
  // The time may end during the walk, which then gets less far than the search did.
  const ItemId open = budget_.furthest != nullptr ? FirstOpenStep(answer.order) : kNoItem;
  if (open != kNoItem && answer.kind != OrderAnswer::Kind::kFound)
    budget_.furthest->Offer({.failed_at = items_.all()[open].where});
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
  CutBudget budget = NewBudget();
  budget.goal = static_cast<ItemId>(left_count_ + std::max<std::size_t>(count * 3 / 4, 1));
  budget.horizon = std::max(budget.goal, static_cast<ItemId>(left_count_ + count * 7 / 8));
  const auto stop = [this] {
    has_moved_ = true;
    verdict_.HitLimit(*(doubt_ = WindowLimit()), reader_.where());
    return false;
  };
  if (options_.meets_liveness) return stop();
  if (EventReference where; items_.Prepare(reader_.is_in_time(), setup_.overtakings, where)) return stop();
  OrderAnswer answer{.kind = OrderAnswer::Kind::kFound, .order = {}};
  if (reader_.has_seen_step()) Begin();
  if (verdict_.is_final()) return budget_.start && stop();  // with --start a later event may be the first
  if (reader_.has_seen_step()) answer = Search(budget);
  if (answer.kind != OrderAnswer::Kind::kFound && !has_moved_ && Look()) return false;
  has_moved_ = true;
  walk_.Begin();
  if (answer.kind != OrderAnswer::Kind::kFound) walk_.ExpectRejection();
  if (search_.is_sampled()) walk_.FollowStates();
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
  CutBudget budget = NewBudget();
  budget.Shorten(kCutsMax);
  const OrderAnswer answer = search_.Run(open.all(), States(), budget, true);
  const bool is_sure = search_.steps().incomplete() == nullptr && !search_.steps().error() && !reader_.is_loss_cut_off();
  if (answer.kind != OrderAnswer::Kind::kNone || !is_sure) return false;
  items_ = std::move(open);
  is_refuted_ = true;
  return true;
}

// --- verdicts

std::optional<LimitReached> OrderCheck::LimitOf(const OrderAnswer& answer) {
  if (is_start_sampled_) return LimitReached{"start", 0, "an event that shows the first state"};
  if (options_.is_directed && !is_refuted_) {
    std::string cause = "no hidden steps were found that explain this event, but not all were tried; a HiddenStep in the"
                        " mapping can narrow them";
    if (budget_.orders.is_still_written) cause += "; only a check without --follow tries to prove a violation";
    if (answer.is_at_limit) return LimitReached{"max-cuts", budget_.orders.cuts_max, "--max-cuts", cause};
    return LimitReached{"hidden", 0, "log one of the hidden actions, or limit them by HiddenStep", cause};
  }
  if (answer.kind == OrderAnswer::Kind::kSpent && !is_refuted_ && (!has_moved_ || answer.is_at_limit)) {
    LimitReached limit = DescribeCutLimit(budget_.orders, answer.cuts);
    limit.cause = search_.DescribeCuts(items_.all());
    return limit;
  }
  if (search_.steps().incomplete() != nullptr) return *search_.steps().incomplete();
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
    if (!doubt_ && search_.steps().error()) return verdict_.Fail(*search_.steps().error(), items[open].where);
    // Without clocks the report lists all stuck events, and only an observation gives way to another one.
    const bool may_wait = setup_.header.clock_error_ns || items[open].observation.kind == trace::EventKind::kObserve;
    walk_.Take(may_wait ? walk_.FindAwaited(open) : open);
  }
  if (verdict_.kind() == Verdict::kViolates && !doubt_ && !is_largest_ && answer.is_at_limit) {
    verdict_.report().AddDoubt(trace::Doubt(trace::DoubtKind::kIncompleteReport, "another order may get past this event")
                                   .WithKey(std::string(kFirstSuspectKey)));
  }
  if (verdict_.is_final()) return;
  if (!doubt_) verdict_.Contradict("the search found no order of the events, and a walk finds one");
  doubt_.reset();
}

ItemId OrderCheck::FirstOpenStep(const std::vector<PlacedItem>& order) const {
  const std::vector<OrderItem>& items = items_.all();
  std::vector<bool> is_placed(items.size());
  for (const PlacedItem& placed : order) is_placed[placed.item] = true;
  for (ItemId id = 0; id < items.size(); ++id) {
    if (!is_placed[id] && !items[id].is_optional && items[id].observation.is_seen) return id;
  }
  return kNoItem;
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
  const OrderAnswer answer = options_.meets_liveness ? SearchLiveOrder() : Search(NewBudget());
  if (verdict_.is_final()) return;
  if (answer.kind != OrderAnswer::Kind::kFound) walk_.ExpectRejection();
  if (search_.is_sampled()) walk_.FollowStates();
  walk_.Follow(answer.order, kNoItem);
  if (answer.kind != OrderAnswer::Kind::kFound) {
    Blame(answer);
  } else if (verdict_.kind() == Verdict::kViolates) {
    verdict_.Contradict("the search over orders found one that the walk refuses at event " +
                        std::to_string(verdict_.report().failed_at->index));
  } else if (!verdict_.is_final() && walk_.FirstOpen() < items_.all().size()) {
    verdict_.Contradict("the search over orders found one that leaves out events");
  }
}

// Without an order there is nothing to walk, and the verdict is final.
OrderAnswer OrderCheck::SearchLiveOrder() {
  liveness_ = FindLiveOrder({setup_, items_.all(), States(), is_closed(), NewBudget()});
  if (liveness_.finding == Finding::kFound)
    return {.kind = OrderAnswer::Kind::kFound, .order = std::move(liveness_.order)};
  // The items or the initial states may be incomplete.
  if (liveness_.finding == Finding::kRefuted && (liveness_.limit = LimitOf({}))) liveness_.finding = Finding::kUndecided;
  verdict_.LeaveUndecided(liveness_.limit);
  return {};
}

// Another order may satisfy a liveness property that this one violates.
void OrderCheck::DoubtLiveness() {
  if (options_.meets_liveness) return verdict_.Contradict("the walk violates a liveness property that the search met");
  is_liveness_open_ = walk_.is_narrowed() || is_start_sampled_ || reader_.is_loss_cut_off() ||
                      std::ranges::any_of(items_.all(), &OrderItem::is_optional) || !items_.is_one_order() ||
                      (has_moved_ && !budget_.orders.is_order_assumed);
  if (is_liveness_open_) {
    doubt_ = LimitReached{"orders", 1, "a check that is not interrupted"};
  } else if (has_moved_) {
    doubt_ = WindowLimit();
  }
}

CheckResult OrderCheck::Finish() {
  if (!verdict_.is_final()) Decide();
  CheckResult& report = verdict_.report();
  report.event_count = reader_.seen_count();
  report.ignored_count = reader_.ignored_count();
  walk_.Finish(search_.cuts() + liveness_.cuts);
  if (report.orders && report.orders->reached_count > 0 && reader_.initial()) ++report.orders->reached_count;
  if (verdict_.kind() == Verdict::kConforms && reader_.has_seen_step() && setup_.is_audited) {
    if (const auto fault = walk_.audit().Finish())
      verdict_.Contradict("the audit rejects the order that the search found: " + *fault);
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
