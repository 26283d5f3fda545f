#include "checker/refine/order/window_search.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/base/assert.h"
#include "checker/refine/directed/directed_search.h"
#include "checker/refine/explain/branching.h"
#include "checker/refine/furthest_line.h"
#include "checker/refine/order/order_split.h"

namespace kelpie::refine {

namespace {

// Numbers and strings, in the order of their first meeting.
class Supposed {
 public:
  void Add(const eval::Value& value) {
    constexpr std::size_t kMax = 32;  // of each kind
    const bool is_string = value.kind() == eval::ValueKind::kString;
    if ((value.is_integer() && numbers_.size() < kMax) || (is_string && strings_.size() < kMax))
      (is_string ? strings_ : numbers_).insert(value);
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

// Of one step from one state each candidate is a cut, and counts there.
Budget BudgetOfSteps(Budget budget) {
  if (!budget.hidden.has_unbounded()) budget.frontier_max = std::max(budget.frontier_max, budget.orders.cuts_max);
  return budget;
}

// The solver stops at the first successor beyond its limit, so it lists two.
GuardOptions GuardsOfSample(GuardOptions guards) {
  guards.limits.witnesses_max = std::min<std::size_t>(guards.limits.witnesses_max, 1);
  return guards;
}

bool IsUnanswered(const OrderItem& item) { return item.is_effect && item.is_optional; }

}  // namespace

WindowSearch::Sampler::Sampler(const OrderSetup& setup)
    : stepper(setup.program, setup.constants, BudgetOfSteps(setup.budget), setup.options, GuardsOfSample(setup.guards)),
      steps(stepper) {}

WindowSearch::WindowSearch(const OrderSetup& setup)
    : setup_(setup),
      stepper_(setup.program, setup.constants, BudgetOfSteps(setup.budget), setup.options, setup.guards),
      steps_(stepper_),
      probe_steps_(stepper_),
      finder_(*setup.program, stepper_.evaluator(), setup.starts_in_init()),
      properties_(finder_.Judged()) {}

// An argument of a set without end that nobody reported: of all that it may be, what other events show will do mostly.
bool WindowSearch::Suppose(const std::vector<OrderItem>& items) {
  if (!stepper_.may_solve()) return false;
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
  const std::vector<eval::Value> values = supposed.Get();
  stepper_.Suppose(values);
  return !values.empty();
}

std::optional<Frontier> WindowSearch::Sample(const eval::State& state, const OrderItem& item) {
  if (!may_sample_ || !IsUnanswered(item)) return std::nullopt;
  if (!sampler_) sampler_ = std::make_unique<Sampler>(setup_);
  EventStepper& steps = sampler_->steps;
  steps.Reset();
  Frontier successors = steps.After(state, item.observation, item.where, HiddenSteps::Use::kNone);
  const LimitReached* const limit = steps.incomplete();
  if (steps.error() || (limit != nullptr ? limit->name != "max-witnesses" : steps.has_hidden_steps()))
    return std::nullopt;
  is_sampled_ = is_sampled_ || limit != nullptr;
  return successors;
}

Frontier WindowSearch::Step(const eval::State& state, const OrderItem& item) {
  SearchProgress* const progress = setup_.budget.progress;
  if (progress != nullptr && item.where.index > progress->event()) progress->set_event(item.where.index);
  if (std::optional<Frontier> sample = Sample(state, item)) return std::move(*sample);
  Frontier successors = steps_.After(state, item.observation, item.where);
  // Nobody can log the result of a call that has no answer.
  if (successors.size() > widest_.successor_count && !IsUnanswered(item))
    widest_ = {state, item.observation, item.where, successors.size()};
  return successors;
}

void WindowSearch::NoteStep(const eval::State& state, const std::vector<OrderItem>& items, ItemId id,
                            bool is_accepted) {
  FurthestLine* const furthest = setup_.budget.furthest;
  if (furthest == nullptr) return;
  if (is_accepted) is_accepted_[id] = true;
  const auto is_passed = [&](ItemId one) {
    return is_accepted_[one] || items[one].is_optional || !items[one].is_chosen() || !items[one].observation.is_seen;
  };
  const ItemId before = first_rejected_;
  while (first_rejected_ < items.size() && is_passed(first_rejected_)) ++first_rejected_;
  if (first_rejected_ == items.size()) return;
  const OrderItem& item = items[first_rejected_];
  if (first_rejected_ != before) furthest->Reach(item.where.index);
  if (id == first_rejected_ && furthest->WantsRejection(item.where.index))
    furthest->OfferRejection(stepper_, state, item.observation, item.where);
}

OrderProblem WindowSearch::Pose(const std::vector<OrderItem>& items, bool splits_hidden) {
  OrderProblem problem{.setup = setup_, .items = items, .properties = properties_};
  problem.footprints.resize(items.size());
  problem.is_quiet.resize(items.size());
  hidden_.assign(items.size(), nullptr);
  for (ItemId id = 0; id < items.size(); ++id) {
    const OrderItem& item = items[id];
    if (!item.is_chosen()) continue;
    Footprint& footprint = problem.footprints[id];
    footprint.is_all = item.is_lost || item.is_closing || (steps_.has_hidden_steps() && !splits_hidden);
    if (!footprint.is_all) footprint = finder_.OfEvent(item.observation);
    if (splits_hidden) hidden_[id] = &hidden_parts_->Join(footprint);
    problem.is_quiet[id] = !item.is_optional && !footprint.has_write();
  }
  problem.find_steps = [this, &items](const eval::State& state, ItemId item) {
    steps_.hidden().Restrict(hidden_[item]);
    Frontier successors = Step(state, items[item]);
    NoteStep(state, items, item, !successors.empty());
    return successors;
  };
  if (finder_.is_opaque()) return problem;
  problem.probe_state = &*initial_state_;
  problem.probe_steps = [this, &items](const eval::State& state, ItemId item) {
    if (std::optional<Frontier> sample = Sample(state, items[item])) return std::move(*sample);
    return probe_steps_.After(state, items[item].observation, items[item].where, HiddenSteps::Use::kNone);
  };
  if (steps_.has_hidden_steps()) return problem;
  problem.try_steps = [this, &items](const eval::State& state, ItemId item) -> std::optional<Frontier> {
    if (is_sampled_) return std::nullopt;  // the reachable states would be incomplete
    probe_steps_.Reset();
    Frontier successors = probe_steps_.After(state, items[item].observation, items[item].where);
    if (probe_steps_.incomplete() != nullptr || probe_steps_.error()) return std::nullopt;
    return successors;
  };
  return problem;
}

OrderAnswer WindowSearch::Run(const std::vector<OrderItem>& items, const std::vector<eval::State>& states,
                              CutBudget budget, bool only_refutes) {
  KELPIE_ASSERT(!states.empty(), "a search begins in some state");
  if (!initial_state_) initial_state_ = states.front();
  if (!hidden_parts_) hidden_parts_.emplace(finder_, steps_.hidden(), properties_, setup_.budget.time_limit);
  is_accepted_.assign(items.size(), false);
  first_rejected_ = 0;
  const bool has_likely_values = Suppose(items);
  budget.use_caches = evaluator().uses_caches() && !finder_.is_opaque();
  budget.has_choices = steps_.has_hidden_steps();
  may_sample_ = stepper_.may_solve() && !finder_.is_opaque();
  is_sampled_ = false;
  OrderAnswer sampled = Search(items, states, budget, only_refutes, false);
  if (!is_sampled_ || sampled.kind == OrderAnswer::Kind::kFound) return sampled;
  // Without likely values an endless listing costs far more than the next round, so it is left to the last one.
  const bool may_defer = !has_likely_values && (only_refutes || budget.stall_max != CutBudget::kUnlimited);
  if (may_defer && sampled.kind == OrderAnswer::Kind::kSpent) return sampled;
  may_sample_ = is_sampled_ = false;
  OrderAnswer answer = Search(items, states, budget, only_refutes, may_defer);
  is_sampled_ = steps_.incomplete() != nullptr;
  if (may_defer && is_sampled_ && answer.kind != OrderAnswer::Kind::kFound) {
    answer.kind = OrderAnswer::Kind::kSpent;
    answer.is_at_limit = true;
    answer.is_largest = false;
  }
  if (answer.kind == OrderAnswer::Kind::kSpent && sampled.order.size() > answer.order.size()) {
    answer.order = std::move(sampled.order);
    is_sampled_ = true;
  }
  return answer;
}

OrderAnswer WindowSearch::RunDirected(const std::vector<OrderItem>& items, const std::vector<eval::State>& states,
                                      const CutBudget& budget, bool is_whole_run) {
  OrderAnswer answer = DirectedSearch(stepper_, items, budget).Run(states, is_whole_run);
  cuts_ += answer.cuts;
  return answer;
}

OrderAnswer WindowSearch::Search(const std::vector<OrderItem>& items, const std::vector<eval::State>& states,
                                 const CutBudget& budget, bool only_refutes, bool stops_at_gap) {
  const auto search = [&](bool splits_hidden) {
    steps_.Reset();
    OrderProblem problem = Pose(items, splits_hidden);
    if (stops_at_gap) {
      problem.try_steps = nullptr;
      problem.probe_steps = nullptr;
      problem.find_steps = [this, find = std::move(problem.find_steps)](const eval::State& state, ItemId item) {
        return steps_.incomplete() == nullptr ? find(state, item) : Frontier();
      };
    }
    const auto parts = SplitItems(items, problem.footprints, properties_, setup_.overlooked);
    OrderSearch orders(problem, parts, budget);
    OrderAnswer answer = only_refutes ? orders.Refute(states) : orders.Run(states);
    cuts_ += answer.cuts;
    return answer;
  };
  OrderAnswer by_parts = search(splits_hidden());
  const bool has_met_bound =
      steps_.hidden().TakeHasMetBound() && setup_.overlooked != OverlookedDependence::kHiddenBounds;
  if (!splits_hidden() || by_parts.kind == OrderAnswer::Kind::kFound ||
      (!has_met_bound && steps_.incomplete() == nullptr))
    return by_parts;
  OrderAnswer answer = search(false);
  if (answer.kind == OrderAnswer::Kind::kSpent && by_parts.order.size() > answer.order.size())
    answer.order = std::move(by_parts.order);
  return answer;
}

std::string WindowSearch::DescribeCuts(const std::vector<OrderItem>& items) {
  std::string text = DescribeOrders(items);
  if (widest_.successor_count < 2) return text;
  if (!text.empty()) text += "; ";
  return text + DescribeBranching(stepper_, {widest_.state}, widest_.observation, widest_.where);
}

}  // namespace kelpie::refine
