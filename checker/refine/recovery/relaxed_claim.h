// An observed step without the conjuncts that are false of it.
//
//   RelaxedClaim claim(program, step);
//   while (no successor) if (!claim.Drop(explanation)) ... the step cannot be forced ...
//
// Only what an explanation names is dropped, because the other conjuncts choose branches and bind variables.
#pragma once

#include <memory>
#include <utility>
#include <vector>

#include "checker/program/expr_editor.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

class RelaxedClaim {
 public:
  RelaxedClaim(const program::Program& program, observe::ObservedStep step)
      : editor_(program), step_(std::move(step)) {}

  // False: the explanation names nothing that the step can do without.
  bool Drop(const Explanation& why);

  [[nodiscard]] const observe::ObservedStep& step() const { return step_; }
  [[nodiscard]] std::shared_ptr<const program::Program> program() const { return editor_.program(); }
  [[nodiscard]] const std::vector<Explanation>& faults() const { return faults_; }  // that Drop was given
  // The values of the dropped comparisons, for the states before and after the step.
  [[nodiscard]] const std::vector<observe::Fact>& logged_before() const { return before_; }
  [[nodiscard]] const std::vector<observe::Fact>& logged_after() const { return after_; }
  // A dropped conjunct has tested a bound variable, so the step may be about another value than the event.
  [[nodiscard]] bool has_freed_variable() const { return has_freed_variable_; }

 private:
  bool DropPart(const Explanation& why);
  bool DropFacts(const Explanation& why, observe::ObservedStep& step);
  bool DropFormula(const observe::FalseFormula& formula, observe::ObservedStep& step);
  // Those from which Next takes the claimed arguments.
  bool DropSets(const observe::ObservedStep& step);
  bool DropConjunct(resolve::ExprId conjunct, const Explanation& why);

  program::ExprEditor editor_;
  observe::ObservedStep step_;
  std::vector<observe::Fact> before_;
  std::vector<observe::Fact> after_;
  std::vector<Explanation> faults_;
  bool has_freed_variable_ = false;
};

}  // namespace kelpie::refine
