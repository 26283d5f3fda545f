// Checks a trace whose events may have happened in several orders, whose operations take time, or that lacks events.
//
//   OrderCheck check(program, header, constants, budget, options, guards);
//   while (event = trace.Next()) if (!check.Feed(event, where)) break;      // in canonical order, all of them
//   CheckResult result = check.Finish();
//
// Definition: docs/semantics.md. `Checker` walks one order in flat memory; this one holds all events, looks for
// an order that the spec explains (order_search.h), and lets a FrontierSearch walk what it found. So what conforms was
// walked step by step, whoever proposed the order, and a violation is told by the same words. A walk that does not end
// as the search said is a mistake of ours (Disagreement, exit 70).
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/mapping.h"
#include "checker/refine/event_stepper.h"
#include "checker/refine/frontier_search.h"
#include "checker/refine/order/order_items.h"
#include "checker/refine/order/order_search.h"
#include "checker/refine/order/order_split.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

class OrderCheck {
 public:
  OrderCheck(std::shared_ptr<const program::Program> program, const trace::Header& header,
             const eval::ConstantValues& constants, const Budget& budget, const eval::EvalOptions& options,
             const GuardOptions& guards = {}, OverlookedDependence overlooked = OverlookedDependence::kNone);

  // For operations that a mapping has to read. An error ends the check.
  using ReadOperation = std::function<observe::Result<observe::SaidEvent>(const trace::Event&)>;
  void set_read_operation(ReadOperation read);

  // False when no event can change the verdict any more. `group`: of the events that are one step, which the last of
  // them claims.
  bool Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms = {},
            const std::string& group = "");
  [[nodiscard]] CheckResult Finish();
  // After Finish, as Checker has it: those that the order leads to which was found.
  [[nodiscard]] std::vector<eval::State> States() const { return StatesOf(walk_.frontier()); }
  // Of a trace that goes on, with events of these nodes: is it a violation already? `index`: of the first event that
  // the canonical order had refused. After true only Finish() is called. Cost: a search, with a small budget.
  [[nodiscard]] bool IsRefuted(const std::set<std::string>& nodes, std::uint64_t index);

 private:
  // Events beyond those that are held: what they may read and write, all together.
  struct Later {
    struct Keys {
      bool is_whole = false;
      std::set<eval::Value, eval::ValueLess> at;
    };
    std::set<std::string> nodes;
    EventReference first;
    bool is_anything = false;
    bool is_any_lost = false;
    std::map<std::string, std::pair<std::uint64_t, std::uint64_t>> last;  // incarnation and seq, by node
    std::map<std::pair<std::uint32_t, bool>, Keys> keys;                  // by slot, and whether it is written
  };
  observe::Result<observe::Observation> Observe(const trace::Event& event);
  void Suppose();
  [[nodiscard]] static Budget OfSteps(Budget budget);
  void Begin();
  // `is_refutation`: whether there is one, kSpent when there may be.
  [[nodiscard]] OrderAnswer Search(const std::vector<OrderItem>& items, std::uint64_t cuts_max, bool is_refutation);
  void NoteLater(const trace::Event& event);
  [[nodiscard]] Footprint LaterFootprint() const;
  [[nodiscard]] bool Refute(const std::vector<std::uint32_t>& settled, bool is_all_known, std::uint64_t cuts_max);
  void DecideWithoutLater();
  [[nodiscard]] Footprint FootprintOf(const OrderItem& item, FootprintFinder& finder) const;
  [[nodiscard]] observe::Observation First() const;
  void Walk(const std::vector<PlacedItem>& order);
  void WalkItem(const PlacedItem& placed);
  void WalkStep(const PlacedItem& placed);
  // Events without an effect, as soon as all before them has happened.
  void WalkPlaces();
  [[nodiscard]] bool IsReady(ItemId id) const;
  void NoteLost(const OrderItem& item);
  [[nodiscard]] std::string DescribeCuts();  // as LimitReached::cause
  void Blame(const OrderAnswer& answer);
  [[nodiscard]] CheckResult Result(const OrderAnswer& answer);
  // What was walked, at the end.
  [[nodiscard]] std::vector<OrderedEvent> TakeOrder();

  std::shared_ptr<const program::Program> program_;
  Budget budget_;
  OverlookedDependence overlooked_;
  // The search has a stepper of its own, so that its steps count neither for coverage nor for the solver's statistics.
  Stepper search_stepper_;
  EventStepper steps_;
  observe::Observer observer_;
  Stepper walk_stepper_;
  FrontierSearch walk_;
  VerdictBuilder& verdict_;  // of the walk
  OrderItems items_;
  EventReference present_;
  const observe::EventTerms* terms_ = nullptr;   // of the event that is being added
  observe::EventTerms operation_terms_;          // of the operation that is being added
  std::optional<observe::Observation> initial_;  // of an init event
  EventReference initial_where_;
  bool is_clock_read_ = false;  // hybrid times order events of different nodes
  bool follows_states_ = false;  // the walk takes only the states that the search has found
  bool is_any_seen_ = false;
  bool is_begun_ = false;       // the walk has its initial states
  bool is_any_pinned_ = false;  // the walk has but one of several states
  bool is_refuted_ = false;     // and the items are those that say so
  // The step of the search that had the most successors.
  struct Widest {
    eval::State state;
    observe::Observation observation;
    EventReference where;
    std::size_t successor_count = 1;
  };
  Widest widest_;
  Later later_;
  std::optional<FootprintFinder> finder_;  // of later events
  std::uint64_t cuts_before_ = 0;          // of searches for a refutation
  std::vector<bool> is_done_;              // by item, as the walk goes
  std::vector<HiddenUse> lost_;
  std::vector<ItemId> order_;
};

}  // namespace kelpie::refine
