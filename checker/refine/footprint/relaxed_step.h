// A step without the guards and logged values that would make it conflict with more steps than its assignments do.
//
//   if (const auto relaxed = RelaxedStep::Of(finder.terms(), observation)) ... relaxed->footprint() ...
//   if (!relaxed->AddSuccessors(state, next)) ...
//
// It has all successors of the step, and maybe more, so it can only refute. A guard stays if it reads only paths that
// the assignments use, because it prunes their races at no cost. A path that the step only adds to keeps no guard, so
// that additions commute.
#pragma once

#include <memory>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/refine/footprint/access.h"
#include "checker/refine/footprint/term_evaluator.h"
#include "checker/refine/frontier.h"

namespace kelpie::refine {

class RelaxedStep {
 public:
  explicit RelaxedStep(TermEvaluator& terms) : terms_(terms) {}

  // Null: the event needs its guards, for example to find a value that it assigns and does not log. Requires: the
  // footprint of the event is not everything. `terms` outlives the result.
  [[nodiscard]] static std::unique_ptr<RelaxedStep> Of(TermEvaluator& terms, const observe::Observation& event);

  [[nodiscard]] const Footprint& footprint() const { return footprint_; }
  // Whether this access of the footprint is an addition, and the step's only use of its path.
  [[nodiscard]] bool Commutes(const Access& access) const;
  // Returns false if a formula has no value, as may happen without the guard that protects it.
  [[nodiscard]] bool AddSuccessors(const eval::State& state, Frontier& next) const;

 private:
  struct Conjunct {
    const program::ExpandedAction* node = nullptr;
    std::vector<eval::Value> values;  // of the free names of its term
  };
  using Branch = std::vector<Conjunct>;

  // Extends each branch by the action. Returns false if that cannot be relaxed.
  [[nodiscard]] bool Extend(const program::ExpandedAction& action, std::vector<Branch>& branches);
  [[nodiscard]] bool AddAssignments();
  void KeepCoveredGuards(const observe::ObservedStep& step);
  template <typename Use>
  void WithValues(const Conjunct& conjunct, const Use& use) const;

  TermEvaluator& terms_;
  std::vector<Branch> branches_ = {{}};
  observe::ObservedStep facts_;
  Footprint footprint_;
};

}  // namespace kelpie::refine
