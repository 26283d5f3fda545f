// Searches the orders of the items in one window, with the steps of the specification.
//
//   WindowSearch search(setup);
//   const OrderAnswer answer = search.Run(items, states, budget);
//
// It has a stepper of its own, so that its steps count neither for coverage nor for the solver's statistics.
// Hidden steps are first tried only in their own parts (hidden_parts.h). If that finds no order and has met the bound
// of a hidden action, the search is repeated with all of them before every item.
// Of an operation with an unknown outcome, the solver first lists only a sample of the successors. A search that has
// left some out never refutes; it is repeated with all of them.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/refine/event_stepper.h"
#include "checker/refine/footprint/hidden_parts.h"
#include "checker/refine/order/order_search.h"

namespace kelpie::refine {

class WindowSearch {
 public:
  // `setup` outlives the object.
  explicit WindowSearch(const OrderSetup& setup);

  // `only_refutes`: the answer is kSpent if there may be an order. Requires: the first call has the initial states.
  [[nodiscard]] OrderAnswer Run(const std::vector<OrderItem>& items, const std::vector<eval::State>& states,
                                CutBudget budget, bool only_refutes = false);
  // Proposes the hidden steps too, and never refutes (directed/directed_search.h).
  [[nodiscard]] OrderAnswer RunDirected(const std::vector<OrderItem>& items, const std::vector<eval::State>& states,
                                        const CutBudget& budget, bool is_whole_run = false);
  // What made the search large, as LimitReached::cause.
  [[nodiscard]] std::string DescribeCuts(const std::vector<OrderItem>& items);

  [[nodiscard]] eval::Evaluator& evaluator() { return stepper_.evaluator(); }
  // Has the limits and errors of the last search.
  [[nodiscard]] const EventStepper& steps() const { return steps_; }
  [[nodiscard]] bool splits_hidden() const { return hidden_parts_ && hidden_parts_->is_split(); }
  // The last answer may have a step whose successors are too many to list.
  [[nodiscard]] bool is_sampled() const { return is_sampled_; }
  [[nodiscard]] std::uint64_t cuts() const { return cuts_; }

 private:
  // The step of the search that had the most successors.
  struct Widest {
    eval::State state;
    observe::Observation observation;
    EventReference where;
    std::size_t successor_count = 1;
  };

  struct Sampler {
    explicit Sampler(const OrderSetup& setup);
    Stepper stepper;
    EventStepper steps;
  };

  // Returns whether the items show any value.
  bool Suppose(const std::vector<OrderItem>& items);
  // `stops_at_gap`: once successors are missing, every further step is rejected.
  [[nodiscard]] OrderAnswer Search(const std::vector<OrderItem>& items, const std::vector<eval::State>& states,
                                   const CutBudget& budget, bool only_refutes, bool stops_at_gap);
  // Nothing: the step has to be taken in full.
  [[nodiscard]] std::optional<Frontier> Sample(const eval::State& state, const OrderItem& item);
  [[nodiscard]] OrderProblem Pose(const std::vector<OrderItem>& items, bool splits_hidden);
  [[nodiscard]] Frontier Step(const eval::State& state, const OrderItem& item);
  // Tells Budget::furthest about the first item that no state has accepted so far.
  void NoteStep(const eval::State& state, const std::vector<OrderItem>& items, ItemId id, bool is_accepted);

  const OrderSetup& setup_;
  Stepper stepper_;
  EventStepper steps_;
  EventStepper probe_steps_;
  FootprintFinder finder_;
  std::vector<Footprint> properties_;
  std::optional<HiddenParts> hidden_parts_;            // made by the first Run; a directed search needs none
  std::vector<const HiddenSteps::Instances*> hidden_;  // by item of the present search
  std::optional<eval::State> initial_state_;
  std::uint64_t cuts_ = 0;
  Widest widest_;
  std::vector<bool> is_accepted_;     // by item of the present search: in some state
  ItemId first_rejected_ = 0;         // the first required item for which that is false
  std::unique_ptr<Sampler> sampler_;  // made for the first operation with an unknown outcome
  bool may_sample_ = false;
  bool is_sampled_ = false;
};

}  // namespace kelpie::refine
