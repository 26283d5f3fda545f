// Proposes an order of the items, and the hidden steps before each, where those steps are too many to list.
//
//   const OrderAnswer answer = DirectedSearch(stepper, items, budget).Run(states);
//
// It extends one path item by item, and a GapSearch fills each gap. If no ready item can happen, their preconditions
// are carried back to the latest gap in which hidden steps can meet them, and the later gaps are filled again. When
// that fails too, it searches longer plateaus, and at last begins again further back with other choices.
// A brief search, which has a CutBudget::stall_max, also asks a GapReviser at each new dead end and after each failed
// attempt. A revision changes all later choices, so the thorough search that follows a brief one has none.
// If the run is over and the path leaves liveness obligations unmet, it adds hidden steps to the latest gap in which
// they meet one, and keeps the other steps.
// It only proposes: an OrderWalk replays what it finds, and it never answers that there is no order.
// Limits: optional items are left out. It stops after half of CutBudget::cuts_max states without getting further, or
// after CutBudget::stall_max.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <unordered_set>
#include <vector>

#include "checker/refine/directed/gap_reviser.h"
#include "checker/refine/directed/subgoals.h"
#include "checker/refine/order/order_search.h"

namespace kelpie::refine {

class DirectedSearch {
 public:
  // The stepper and the items outlive the object.
  DirectedSearch(Stepper& stepper, const std::vector<OrderItem>& items, const CutBudget& budget);

  // kFound, or kSpent with the longest path and the nearest miss of each item that is ready after it.
  // `is_whole_run`: the items are all that has happened, and the run is over.
  [[nodiscard]] OrderAnswer Run(const std::vector<eval::State>& initial_states, bool is_whole_run = false);

 private:
  using Cut = DeadEnd::Cut;
  using Point = DeadEnd::Point;
  using Gap = DeadEnd::Gap;
  using Path = DeadEnd::Path;
  using Blocked = DeadEnd::Blocked;
  using Plans = std::map<std::size_t, GapReviser::Plan>;  // by gap

  // What a liveness property still requires after the path.
  struct Obligation {
    Condition condition;    // a behavior that ends in the state meets it
    std::size_t since = 0;  // gap
  };

  [[nodiscard]] bool IsReady(ItemId item, const Cut& cut) const;
  // The preferred ones first. Empty: the path is complete.
  [[nodiscard]] std::vector<ItemId> ReadyItems() const;
  // Empty: the path has grown. Otherwise the items that were tried.
  [[nodiscard]] std::vector<Blocked> Extend(const std::vector<ItemId>& ready);
  // Fills the last gap in two parts: to the guards of the last hidden step, and then to the item.
  [[nodiscard]] bool ExtendBySubgoal(ItemId item, const Conditions& own);
  // Hidden steps after which the one that comes nearest to the goal is enabled. Nothing: none were found.
  [[nodiscard]] std::optional<HiddenPath> PathToSubgoal(ItemId item, const Conditions& goal, int depth);
  [[nodiscard]] bool CarryBack(std::vector<Blocked> blocked);
  // Keeps the conditions that the item of this gap leaves alone. False: earlier gaps cannot help.
  [[nodiscard]] bool PassOver(std::size_t index, Blocked& blocked);
  [[nodiscard]] bool MayDisableSteps(std::size_t index) const;
  [[nodiscard]] bool MeetInGap(std::size_t index, const Blocked& blocked);
  // Takes the steps that would meet the conditions, but for those that the conflicting ones forbid so early.
  [[nodiscard]] bool PrepareInGap(std::size_t index, const Blocked& blocked);
  [[nodiscard]] bool MoveBefore(std::size_t index, ItemId item);
  // Whether this attempt has not been made yet with the present value of `attempt_`.
  [[nodiscard]] bool IsNew(std::size_t index, ItemId item, std::uint64_t kind);
  // True: the longest path has grown.
  [[nodiscard]] bool Revise(std::uint64_t failure_count);
  void BeginAgain();
  void MeetObligations();
  // Those that the last state does not meet. Nothing: a property is violated or undecided whatever follows.
  [[nodiscard]] std::optional<std::vector<Obligation>> UnmetObligations();
  // Hidden steps for the beginnings of gaps that meet obligations. A quick search takes only steps that meet one at
  // once, and tries only the next few items after them. Overwrites the path.
  [[nodiscard]] Plans PlanObligations(const Path& old, std::vector<Obligation> unmet, bool is_quick);
  // Makes the path `old` up to `last`, with more steps. False: some item no longer follows. Requires: there is a plan.
  [[nodiscard]] bool FollowWith(const Path& old, const Plans& added, std::size_t last);
  void RenewBudget();
  void NoteDeadEnd(const std::vector<Blocked>& blocked);
  // Explains the furthest rejection to Budget::furthest, when that is due.
  void ReportStall();

  struct Goal {
    const Conditions& carried;
    const Conditions& preserved;
    bool needs_event = true;
  };
  [[nodiscard]] GapSearch::Result Search(std::size_t index, std::span<const HiddenPath> starts, ItemId item,
                                         const Goal& goal, std::uint64_t plateau_max);
  // Places the item if a search for nothing but its own conditions finds the steps before it.
  [[nodiscard]] bool FillGap(std::size_t index, std::span<const HiddenPath> starts, ItemId item,
                             std::uint64_t plateau_max);
  // The preconditions of the item's branch that is nearest in this state.
  [[nodiscard]] const Conditions& OwnConditions(ItemId item, const eval::State& state) const;
  // Replaces the gaps from `index` on by one.
  void Place(std::size_t index, ItemId item, GapSearch::Result found);
  [[nodiscard]] std::vector<HiddenPath> StartsOf(std::vector<eval::State> states) const;
  [[nodiscard]] const Point& PointAt(std::size_t index) const;
  [[nodiscard]] const eval::State& StateAfter(std::size_t index) const;
  // For GapSearch::Run. It depends on how many attempts have failed.
  [[nodiscard]] std::uint64_t plateau_max_of_attempt() const;
  [[nodiscard]] bool is_out_of_time() const;
  [[nodiscard]] std::uint64_t states_left() const;
  [[nodiscard]] std::uint64_t states_left_in_attempt() const;
  [[nodiscard]] bool may_go_back() const;
  [[nodiscard]] OrderAnswer Answer(const Path& path, const Point& end, OrderAnswer::Kind kind) const;

  GapSearch::Context context_;
  const std::vector<OrderItem>& items_;
  CutBudget budget_;
  std::uint64_t stall_max_;  // states without getting further
  PreconditionFinder finder_;
  SubgoalFinder subgoals_;
  bool has_subgoal_helped_ = false;                // the last one, so the next is tried before a plain search
  std::vector<std::vector<Conditions>> branches_;  // by item
  std::vector<std::vector<ItemId>> chains_;        // the required steps
  Path path_;
  Point end_;                             // of the path
  std::map<ItemId, Conditions> carried_;  // what later items need of the gap before this one
  std::unordered_set<std::uint64_t> tried_;
  Conditions preserved_;       // hidden steps leave these alone where they can
  std::uint64_t attempt_ = 0;  // how many have failed since the search last got further
  std::size_t longest_ = 0;    // path so far
  std::uint64_t state_count_ = 0;
  std::uint64_t state_count_at_longest_ = 0;
  std::uint64_t state_count_at_attempt_ = 0;
  std::uint64_t ns_at_longest_;  // of the eval::WorkMeter
  DeadEnd best_;                 // the nearest miss after a longest path
  GapReviser reviser_;
};

}  // namespace kelpie::refine
