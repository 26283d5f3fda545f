#include "checker/refine/order/liveness_search.h"

#include <algorithm>
#include <memory>
#include <unordered_map>
#include <utility>

#include "checker/base/assert.h"
#include "checker/liveness/progress.h"
#include "checker/refine/branch_search.h"
#include "checker/refine/hidden_steps.h"
#include "checker/refine/order/footprint.h"
#include "checker/refine/stepper.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

namespace {

class LivenessSearch {
 public:
  LivenessSearch(const OrderSetup& setup, const std::vector<OrderItem>& items, bool is_closed)
      : stepper_(setup.program, setup.constants, WithoutWitness(setup.budget), setup.options, setup.guards),
        hidden_(stepper_),
        items_(items),
        is_closed_(is_closed),
        answer_{.may_hold = std::vector<bool>(setup.program->liveness.size())} {
    KELPIE_ASSERT(stepper_.progress() != nullptr, "the model has a liveness property");
    FootprintFinder finder(*setup.program, stepper_.evaluator(), setup.starts_in_init());
    for (ItemId id = 0; id < items.size(); ++id) {
      const OrderItem& item = items[id];
      if (item.chain >= chains_.size()) chains_.resize(item.chain + 1);
      chains_[item.chain].push_back(id);
      const bool is_plain = item.observation.is_seen && !item.is_optional && !item.is_closing && hidden_.empty();
      is_quiet_.push_back(is_plain && !finder.OfEvent(item.observation).has_write());
    }
  }

  LivenessAnswer Run(const std::vector<eval::State>& initial_states) {
    Counts start(chains_.size());
    TakePlaces(start);
    for (const eval::State& state : initial_states)
      Add({start, {.state = state, .owed = stepper_.progress()->Begin()}, nullptr});
    while (!next_.empty()) {
      by_hash_.clear();
      for (const Config& config : std::exchange(next_, {})) {
        if (IsComplete(config.cut) && MeetsProperties(config.candidate)) return Found(config);
        Expand(config);
        if ((answer_.limit = ReachedLimit())) return std::move(answer_);
      }
    }
    if (result_.gap) answer_.limit = result_.gap->limit;
    if (!result_.gap) answer_.error = result_.error;
    if (!answer_.limit && !answer_.error) answer_.finding = Finding::kRefuted;
    return std::move(answer_);
  }

 private:
  using Counts = std::vector<std::uint32_t>;  // by chain: the items that have happened

  // The end of an order. Orders share their beginnings.
  struct Trail {
    Trail(PlacedItem item, std::shared_ptr<Trail> before) : placed(std::move(item)), earlier(std::move(before)) {}
    Trail(const Trail&) = delete;
    Trail& operator=(const Trail&) = delete;
    // A long chain must not need a deep stack.
    ~Trail() {
      while (earlier.use_count() == 1) earlier = std::shared_ptr(earlier->earlier);
    }

    PlacedItem placed;
    std::shared_ptr<Trail> earlier;
  };

  struct Config {
    Counts cut;
    Candidate candidate;
    std::shared_ptr<Trail> trail;
  };

  static Budget WithoutWitness(Budget budget) {
    budget.is_witness_wanted = false;
    return budget;
  }

  [[nodiscard]] std::optional<LimitReached> ReachedLimit() const {
    const Budget& budget = stepper_.budget();
    if (TimeLimit::IsReached(budget.time_limit)) return budget.time_limit->Describe();
    if (next_.size() > budget.frontier_max) return FrontierLimit(budget);
    if (answer_.cuts > budget.orders.cuts_max) return LimitReached{"max-cuts", budget.orders.cuts_max, "--max-cuts"};
    return result_.limit;
  }

  // --- cuts

  [[nodiscard]] bool Has(const Counts& cut, ItemId id) const { return items_[id].position < cut[items_[id].chain]; }

  // kNoItem: no item of the chain may be next.
  [[nodiscard]] ItemId NextOf(const Counts& cut, std::size_t chain) const {
    if (cut[chain] == chains_[chain].size()) return kNoItem;
    const ItemId id = chains_[chain][cut[chain]];
    const OrderItem& item = items_[id];
    const bool is_ready = std::ranges::all_of(item.after, [&](ItemId before) { return Has(cut, before); });
    return is_ready && (item.closed_by == kNoItem || !Has(cut, item.closed_by)) ? id : kNoItem;
  }

  // Items without a step happen once they can.
  void TakePlaces(Counts& cut) const {
    for (bool has_grown = true; std::exchange(has_grown, false);) {
      for (std::size_t chain = 0; chain < cut.size(); ++chain) {
        for (ItemId id = NextOf(cut, chain); id != kNoItem && !items_[id].is_chosen(); id = NextOf(cut, chain)) {
          ++cut[chain];
          has_grown = true;
        }
      }
    }
  }

  // A chain has only optional items, or none.
  [[nodiscard]] bool IsComplete(const Counts& cut) const {
    return std::ranges::all_of(chains_, [&](const std::vector<ItemId>& chain) {
      return items_[chain.back()].is_optional || Has(cut, chain.back());
    });
  }

  // --- configurations

  void Add(Config config) {
    std::uint64_t hash = eval::HashState(config.candidate.state);
    for (const std::uint32_t count : config.cut) hash = eval::MixHash(hash, count);
    const auto [first, last] = by_hash_.equal_range(hash);
    const bool is_known = std::any_of(first, last, [&](const auto& entry) {
      const Config& known = next_[entry.second];
      return known.cut == config.cut && eval::SameState(known.candidate.state, config.candidate.state) &&
             liveness::IsSame(known.candidate.owed, config.candidate.owed);
    });
    if (is_known) return;
    ++answer_.cuts;
    by_hash_.emplace(hash, next_.size());
    next_.push_back(std::move(config));
  }

  void Expand(const Config& config) {
    std::vector<ItemId> available;
    for (std::size_t chain = 0; chain < chains_.size(); ++chain) {
      if (const ItemId id = NextOf(config.cut, chain); id != kNoItem) available.push_back(id);
    }
    std::ranges::sort(available, {}, [&](ItemId id) { return items_[id].rank; });
    if (std::ranges::any_of(available, [&](ItemId id) { return is_quiet_[id] && Take(config, id); })) return;
    for (const ItemId id : available) {
      if (!is_quiet_[id]) Take(config, id);
    }
  }

  // Returns whether the item is accepted.
  bool Take(const Config& config, ItemId id) {
    const Frontier successors = After(config.candidate, items_[id]);
    if (successors.empty()) {
      ++answer_.cuts;
      return false;
    }
    Counts cut = config.cut;
    ++cut[items_[id].chain];
    TakePlaces(cut);
    for (const Candidate& one : successors) {
      Add({cut,
           {.state = one.state, .owed = one.owed},
           std::make_shared<Trail>(PlacedItem{id, one.state}, config.trail)});
    }
    return true;
  }

  // --- steps, which unlike those of an EventStepper carry the obligations through every state

  Frontier After(const Candidate& from, const OrderItem& item) {
    const observe::Observation& event = item.observation;
    Frontier frontier = {from};
    if (!event.is_seen) return frontier;
    if (!hidden_.empty()) hidden_.Closure(frontier, item.where, &event, result_);
    const WitnessKind kind = event.kind == trace::EventKind::kObserve ? WitnessKind::kObserve : WitnessKind::kStep;
    for (const observe::ObservedStep& step : event.steps) {
      if (!step.is_disjunct) return {};
      frontier = Step(frontier, step, {item.where, kind, frontier.size() > 1});
      MergeEqual(frontier);
    }
    return frontier;
  }

  Frontier Step(const Frontier& frontier, const observe::ObservedStep& step, const StepContext& context) {
    Frontier next;
    if (observe::BranchesOf(step) != nullptr) {
      BranchSearch search(&stepper_, step, context, result_);
      search.set_linker([&](const Candidate& from, const observe::ObservedStep* taken, Candidate& to) {
        to.owed = from.owed;
        stepper_.Link(from, taken != nullptr ? context.kind : WitnessKind::kObserve, std::nullopt, context.where, to);
      });
      for (const Candidate& candidate : frontier) search.Run(candidate, next);
    } else if (context.is_observation()) {
      stepper_.Observe(frontier, step, context.where, result_, next);
    } else {
      stepper_.Step(frontier, step, context, result_, next);
    }
    return next;
  }

  // --- the end of an order, as LivenessMonitor decides it

  bool MeetsProperties(const Candidate& last) {
    Frontier ends = {last};
    if (is_closed_ && !hidden_.empty()) hidden_.Closure(ends, items_.back().where, nullptr, result_);
    return std::ranges::any_of(ends, [&](const Candidate& end) {
      const auto properties = stepper_.progress()->Tell(end.owed, end.state, is_closed_);
      bool holds_all = true;
      for (std::size_t i = 0; i < properties.size(); ++i) {
        const bool holds = properties[i].status != liveness::LivenessStatus::kViolated;
        answer_.may_hold[i] = answer_.may_hold[i] || holds;
        holds_all = holds_all && holds;
      }
      return holds_all;
    });
  }

  LivenessAnswer Found(const Config& config) {
    answer_.finding = Finding::kFound;
    for (const Trail* at = config.trail.get(); at != nullptr; at = at->earlier.get())
      answer_.order.push_back(at->placed);
    std::ranges::reverse(answer_.order);
    return std::move(answer_);
  }

  Stepper stepper_;
  HiddenSteps hidden_;
  const std::vector<OrderItem>& items_;
  bool is_closed_;
  std::vector<std::vector<ItemId>> chains_;
  std::vector<bool> is_quiet_;  // by item
  std::vector<Config> next_;    // the layer that is being built
  std::unordered_multimap<std::uint64_t, std::size_t> by_hash_;
  StepResult result_;  // of all steps
  LivenessAnswer answer_;
};

}  // namespace

LivenessAnswer FindLiveOrder(const OrderSetup& setup, const std::vector<OrderItem>& items,
                             const std::vector<eval::State>& initial_states, bool is_closed) {
  return LivenessSearch(setup, items, is_closed).Run(initial_states);
}

}  // namespace kelpie::refine
