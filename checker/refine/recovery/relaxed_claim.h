// An observed step without the conjuncts that are false of it.
//
//   RelaxedClaim claim(step);
//   while (no successor) if (!claim.Drop(program, explanation)) ... the step cannot be forced ...
//
// Only what an explanation names is dropped, because the other conjuncts choose branches and bind variables.
#pragma once

#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "checker/refine/verdict.h"

namespace kelpie::refine {

// The parts of a specification that a forced step does without.
struct DroppedGuards {
  std::set<resolve::ExprId> conjuncts;
  std::set<resolve::ExprId> sets;  // from which Next takes claimed arguments

  [[nodiscard]] std::shared_ptr<const program::Program> From(const program::Program& program) const;
  friend bool operator==(const DroppedGuards&, const DroppedGuards&) = default;
};

class RelaxedClaim {
 public:
  explicit RelaxedClaim(observe::ObservedStep step) : step_(std::move(step)) {}

  // False: the explanation names nothing that the step can do without.
  bool Drop(const program::Program& program, const Explanation& why);

  [[nodiscard]] const observe::ObservedStep& step() const { return step_; }
  [[nodiscard]] const DroppedGuards& guards() const { return guards_; }
  // The values of the dropped comparisons, for the states before and after the step.
  [[nodiscard]] const std::vector<observe::Fact>& logged_before() const { return before_; }
  [[nodiscard]] const std::vector<observe::Fact>& logged_after() const { return after_; }
  // A dropped conjunct has tested a bound variable, so the step may be about another value than the event.
  [[nodiscard]] bool has_freed_variable() const { return has_freed_variable_; }

 private:
  bool DropFacts(const Explanation& why, observe::ObservedStep& step);
  bool DropFormula(const program::Program& program, const observe::FalseFormula& formula, observe::ObservedStep& step);
  bool DropSets(const program::Program& program, const observe::ObservedStep& step);
  bool DropConjunct(const program::Program& program, resolve::ExprId conjunct);

  observe::ObservedStep step_;
  DroppedGuards guards_;
  std::vector<observe::Fact> before_;
  std::vector<observe::Fact> after_;
  bool has_freed_variable_ = false;
};

}  // namespace kelpie::refine
