// Replaces the hidden steps of earlier gaps so that the first blocked item of a dead end can happen.
//
//   if (const auto revision = reviser.Run(0)) ...  // the gaps from revision->first on, and one more
//
// It keeps the order of the items, and returns only a revision that gets past the dead end. A failure proves nothing.
// Limits: `states_max` for one dead end, whatever the search has spent there, and half of that for one method.
// Filling a later gap again is free once for each method, so the length of a revision is no limit.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <unordered_set>
#include <vector>

#include "checker/refine/directed/dead_end.h"

namespace kelpie::refine {

class GapReviser {
 public:
  using Plan = std::vector<GapSearch::Planned>;

  struct Revision {
    std::size_t first = 0;  // the gaps before it stay as they are
    std::vector<GapSearch::Result> gaps = {};

    [[nodiscard]] std::size_t end() const { return first + gaps.size(); }
  };

  // The first four outlive the object. `branches`: the preconditions of each item.
  GapReviser(GapSearch::Context& context, const std::vector<OrderItem>& items,
             const std::vector<std::vector<Conditions>>& branches, const DeadEnd& dead_end, std::uint64_t states_max)
      : context_(context), items_(items), branches_(branches), dead_end_(dead_end), states_max_(states_max) {}

  // `failure_count`: how often the search has failed at this dead end. 0 renews the budget, and later ones go further
  // back.
  [[nodiscard]] std::optional<Revision> Run(std::uint64_t failure_count);
  [[nodiscard]] Plan PlanOf(const HiddenPath& path) const;
  // The states that were generated.
  [[nodiscard]] std::uint64_t state_count() const { return state_count_; }

 private:
  // Each method returns its last draft, which is a revision if it includes the blocked item.
  [[nodiscard]] Revision Refill(std::size_t gap_count, std::uint64_t states_max);
  // The steps of a gap may have ruled out the blocked item without changing its distance, as finishing a job rules out
  // its redelivery. Leaves out one step of a gap, and looks for others that meet the item's conditions too.
  [[nodiscard]] Revision ChooseOtherSteps();
  // Many sets of steps can explain an event that only counts, and those that later events have needed are likely.
  [[nodiscard]] Revision TakeLaterStepsEarlier();
  // Forbids the steps that have led away from the blocked item, even if an earlier gap then has to help.
  [[nodiscard]] Revision AvoidHarmfulSteps();

  // The draft with `found` as its gap `index`, and as many later gaps as can be filled. `keeps_steps`: these try the
  // steps that they have before any search.
  [[nodiscard]] Revision Redraft(const Revision& draft, std::size_t index, GapSearch::Result found, bool keeps_steps,
                                 const Conditions& preserved = {});
  [[nodiscard]] GapSearch::Result Search(std::size_t index, std::span<const HiddenPath> starts,
                                         std::uint64_t plateau_max, const Conditions& carried = {},
                                         const Conditions& preserved = {});
  // As GapSearch::Replay.
  [[nodiscard]] HiddenPath Replay(std::size_t index, const eval::State& from, const Plan& plan,
                                  const Conditions& preserved = {}, bool must_approach = false);
  [[nodiscard]] bool HasAllSteps(const HiddenPath& path, const HiddenPath& of) const;
  // Those of the dead end, where the draft has none. Requires: the index is not that of the blocked item.
  [[nodiscard]] const HiddenPath& StepsAt(const Revision& draft, std::size_t index) const;
  [[nodiscard]] const Conditions& OwnConditions(std::size_t index, const eval::State& state) const {
    return NearestBranch(branches_[dead_end_.ItemAt(index)], state);
  }
  [[nodiscard]] bool is_complete(const Revision& draft) const { return draft.end() > dead_end_.path.size(); }
  [[nodiscard]] std::uint64_t states_left() const;

  GapSearch::Context& context_;
  const std::vector<OrderItem>& items_;
  const std::vector<std::vector<Conditions>>& branches_;
  const DeadEnd& dead_end_;
  std::uint64_t states_max_;
  std::uint64_t state_count_ = 0;
  std::uint64_t dead_end_limit_ = 0;          // of `state_count_`
  std::uint64_t method_limit_ = 0;            // likewise
  std::unordered_set<std::size_t> refilled_;  // gaps, by the present method
};

}  // namespace kelpie::refine
