#include "checker/refine/order/liveness/liveness_search.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/refine/event_stepper.h"
#include "checker/refine/order/footprint.h"
#include "checker/refine/order/liveness/obligation_slot.h"
#include "checker/refine/order/order_split.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

namespace {

// Adds a required item that follows all other required ones.
void AddLastItem(std::vector<OrderItem>& items, std::uint32_t chain) {
  OrderItem last(ItemContent{.where = items.back().where});
  last.observation.is_seen = true;
  last.number = items.back().number + 1;
  last.chain = chain;
  last.clock.resize(chain + 1);
  std::vector<ItemId> ends(chain + 1, kNoItem);
  const auto first = static_cast<ItemId>(items.back().chain == chain ? items.size() - 1 : 0);
  for (ItemId id = first; id < items.size(); ++id) {
    if (!items[id].is_optional) ends[items[id].chain] = id;
  }
  for (const ItemId id : ends) {
    if (id == kNoItem) continue;
    const OrderItem& end = items[id];
    last.after.push_back(id);
    last.rank = std::max(last.rank, end.rank + 1);
    std::transform(end.clock.begin(), end.clock.end(), last.clock.begin(), last.clock.begin(), std::ranges::max);
    last.clock[end.chain] = end.position + 1;
  }
  last.after.SortUnique();
  last.position = last.clock[chain];
  items.push_back(std::move(last));
}

// Each candidate of a step is a cut, and counts there.
Budget BudgetOfSearch(Budget budget) {
  budget.is_witness_wanted = false;
  budget.frontier_max = std::max(budget.frontier_max, budget.orders.cuts_max);
  return budget;
}

bool ReadsWholeVariable(const Footprint& footprint) {
  return !footprint.has_write() &&
         std::ranges::any_of(footprint.accesses, [](const Access& read) { return !read.key; });
}

class LivenessSearch {
 public:
  // A scope that omits wide conjuncts also omits the items that only read whole variables.
  LivenessSearch(const LivenessQuestion& question, const ObligationSlot::Scope& scope)
      : question_(question),
        stepper_(question.setup.program, question.setup.constants, BudgetOfSearch(question.setup.budget),
                 question.setup.options, question.setup.guards),
        steps_(stepper_),
        probe_steps_(stepper_),
        slot_(*stepper_.progress(), question.initial_states.front(), scope),
        items_(question.items),
        problem_{.setup = question.setup, .items = items_} {
    for (const eval::State& state : question.initial_states) {
      if (std::optional<eval::State> first = slot_.Begin(state)) initial_states_.push_back(std::move(*first));
    }
    Pose(scope.omits_wide);
  }

  // What reads a whole variable, such as the size of a set, joins the parts of all ids. Without it the problem is only
  // easier. Requires: the scope omits that.
  LivenessAnswer Refute() {
    if (slot_.all().empty() || (!has_omitted_item_ && !slot_.wide_property())) return {};
    auto parts = Split();
    std::erase_if(parts, [&](const std::vector<ItemId>& part) { return !IsEnd(part.back()); });
    const OrderAnswer found = OrderSearch(problem_, parts, NewBudget()).Refute(initial_states_);
    const bool is_refuted = found.kind == OrderAnswer::Kind::kNone && !MissedSteps() && !FirstError();
    return {.finding = is_refuted ? Finding::kRefuted : Finding::kUndecided, .cuts = found.cuts};
  }

  LivenessAnswer Run() {
    const auto parts = Split();
    OrderSearch search(problem_, parts, NewBudget());
    // A refutation needs no largest cut, which Run would look for.
    OrderAnswer found = search.Refute(initial_states_);
    if (found.kind != OrderAnswer::Kind::kNone) found = search.Run(initial_states_);
    LivenessAnswer answer{.wide_property = slot_.wide_property(), .cuts = found.cuts};
    if (found.kind == OrderAnswer::Kind::kFound) {
      answer.finding = Finding::kFound;
      answer.order = OfSpecification(std::move(found.order));
      return answer;
    }
    answer.limit = found.kind == OrderAnswer::Kind::kSpent ? SpentLimit(found.cuts) : MissedSteps();
    if (!answer.limit) answer.error = FirstError();
    if (!answer.limit && !answer.error) answer.finding = Finding::kRefuted;
    return answer;
  }

 private:
  using Numbers = ObligationSlot::Numbers;

  // --- the problem

  void Pose(bool omits_wide) {
    const OrderSetup& setup = question_.setup;
    FootprintFinder finder(*setup.program, stepper_.evaluator(), setup.starts_in_init());
    problem_.properties = finder.Judged();
    std::uint32_t chain_count = 0;
    for (const OrderItem& item : items_) {
      chain_count = std::max(chain_count, item.chain + 1);
      Footprint footprint{.is_all = item.is_chosen() && (item.is_lost || item.is_closing || has_hidden_steps())};
      if (item.is_chosen() && !footprint.is_all) footprint = finder.OfEvent(item.observation);
      if (omits_wide && ReadsWholeVariable(footprint)) {
        footprint = {};  // it gets a part of its own, which has no end item
        has_omitted_item_ = true;
      }
      const bool is_overlooked = item.is_optional && setup.overlooked == OverlookedDependence::kObligations;
      affected_.push_back(is_overlooked ? Numbers() : slot_.AddAccesses(footprint));
      problem_.is_quiet.push_back(item.is_chosen() && !item.is_optional && !footprint.has_write());
      problem_.footprints.push_back(std::move(footprint));
    }
    AddEndItems(chain_count);
    problem_.find_steps = [this](const eval::State& state, ItemId id) { return Step(steps_, state, id); };
    if (finder.is_opaque() || has_hidden_steps() || initial_states_.empty()) return;
    problem_.probe_state = &initial_states_.front();
    problem_.probe_steps = [this](const eval::State& state, ItemId id) { return Step(probe_steps_, state, id); };
    problem_.try_steps = [this](const eval::State& state, ItemId id) -> std::optional<Frontier> {
      probe_steps_.Reset();
      Frontier successors = Step(probe_steps_, state, id);
      if (probe_steps_.incomplete() != nullptr || probe_steps_.error()) return std::nullopt;
      return successors;
    };
  }

  // One for each conjunct, but the hidden steps after the last event must serve all conjuncts together.
  void AddEndItems(std::uint32_t chain) {
    const auto add = [&](Numbers conjuncts) {
      AddLastItem(items_, chain);
      problem_.footprints.push_back(has_hidden_steps() ? Footprint{.is_all = true} : slot_.FootprintOf(conjuncts));
      problem_.is_quiet.push_back(false);
      affected_.push_back(std::move(conjuncts));
    };
    if (has_hidden_steps()) return add(slot_.all());
    for (const std::uint32_t number : slot_.all()) add({number});
  }

  [[nodiscard]] std::vector<std::vector<ItemId>> Split() const {
    return SplitItems(items_, problem_.footprints, problem_.properties, question_.setup.overlooked);
  }

  [[nodiscard]] CutBudget NewBudget() {
    CutBudget budget = question_.budget;
    budget.use_caches = stepper_.evaluator().uses_caches() && !program::HasEffects(stepper_.program());
    budget.has_choices = true;  // the walk may need the states
    return budget;
  }

  // --- steps

  [[nodiscard]] bool has_hidden_steps() const { return steps_.has_hidden_steps(); }
  [[nodiscard]] bool IsEnd(ItemId id) const { return id >= question_.items.size(); }

  Frontier Step(EventStepper& steps, const eval::State& state, ItemId id) {
    const Numbers& affected = affected_[id];
    if (IsEnd(id)) {
      if (!MayEnd(state, affected)) return {};
      return {Candidate{slot_.Close(state, affected)}};
    }
    Frontier frontier = {slot_.Split(state, affected)};
    steps.Advance(frontier, items_[id].observation, items_[id].where);
    const Numbers closed = frontier.empty() ? Numbers() : slot_.ClosedAmong(state, affected);
    Frontier successors;
    for (Candidate& next : frontier) {
      std::optional<eval::State> joined = slot_.Join(state, affected, std::move(next));
      if (joined && (closed.empty() || eval::SameState(*joined, state) || MayEnd(*joined, closed)))
        successors.emplace_back().state = std::move(*joined);
    }
    MergeEqual(successors);
    return successors;
  }

  // As LivenessMonitor decides it.
  bool MayEnd(const eval::State& state, const Numbers& conjuncts) {
    Frontier ends = {slot_.Split(state, conjuncts, true)};
    if (question_.is_closed && has_hidden_steps()) steps_.hidden().Closure(ends, items_.back().where, nullptr, at_end_);
    return std::ranges::any_of(ends, [&](const Candidate& end) {
      const auto properties = stepper_.progress()->Tell(end.owed, end.state, question_.is_closed);
      return std::ranges::count(properties, liveness::LivenessStatus::kViolated, &liveness::PropertyProgress::status) ==
             0;
    });
  }

  // --- the answer

  [[nodiscard]] std::optional<LimitReached> MissedSteps() const {
    if (steps_.incomplete() != nullptr) return *steps_.incomplete();
    return at_end_.gap ? at_end_.gap->limit : at_end_.limit;
  }

  [[nodiscard]] const eval::Status& FirstError() const { return steps_.error() ? steps_.error() : at_end_.error; }

  [[nodiscard]] LimitReached SpentLimit(std::uint64_t cuts) const {
    const CutBudget& budget = question_.budget;
    if (TimeLimit::IsReached(budget.time_limit)) return budget.time_limit->Describe();
    return DescribeCutLimit(question_.setup.budget.orders, cuts);
  }

  [[nodiscard]] std::vector<PlacedItem> OfSpecification(std::vector<PlacedItem> order) const {
    std::erase_if(order, [&](const PlacedItem& placed) { return IsEnd(placed.item); });
    for (PlacedItem& placed : order) {
      if (placed.state) placed.state->pop_back();
    }
    return order;
  }

  const LivenessQuestion& question_;
  Stepper stepper_;
  EventStepper steps_;
  EventStepper probe_steps_;
  StepResult at_end_;  // of the hidden steps after the last event
  ObligationSlot slot_;
  std::vector<OrderItem> items_;   // those of the question, and then the end items
  std::vector<Numbers> affected_;  // by item
  OrderProblem problem_;
  std::vector<eval::State> initial_states_;
  bool has_omitted_item_ = false;
};

LivenessAnswer Decide(const LivenessQuestion& question, std::optional<std::size_t> property) {
  LivenessAnswer relaxed = LivenessSearch(question, {.property = property, .omits_wide = true}).Refute();
  if (relaxed.finding == Finding::kRefuted) return relaxed;
  LivenessAnswer answer = LivenessSearch(question, {.property = property}).Run();
  answer.cuts += relaxed.cuts;
  return answer;
}

}  // namespace

LivenessAnswer FindLiveOrder(const LivenessQuestion& question) {
  const std::size_t property_count = question.setup.program->liveness.size();
  KELPIE_ASSERT(property_count > 0 && !question.initial_states.empty() && !question.items.empty(),
                "the search has a property, a state and an item");
  LivenessAnswer answer = Decide(question, std::nullopt);
  answer.may_hold.resize(property_count);
  if (answer.finding != Finding::kRefuted || property_count == 1) return answer;
  constexpr std::uint64_t kCutsAlone = 20'000;  // the verdict stands, and these searches only improve its report
  LivenessQuestion brief = question;
  brief.budget.Shorten(kCutsAlone);
  for (std::size_t property = 0; property < property_count; ++property) {
    const LivenessAnswer alone = Decide(brief, property);
    answer.may_hold[property] = alone.finding != Finding::kRefuted;
    answer.cuts += alone.cuts;
  }
  return answer;
}

}  // namespace kelpie::refine
