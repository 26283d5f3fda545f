// Finds the conditions without which a part of an invariant or property cannot fail.
//
//   ConditionFinder finder(program, sources);
//   finder.Find(formula);      // of \A n \in N : P(n) ~> Q(n): \A n \in N : FALSE, and \A n \in N : ~P(n)
//
// A condition is given by its negation, which has the form of an invariant and so is evaluated incrementally.
// The search goes into the definitions that a formula applies, except recursive ones and those of a LET.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "checker/program/expr_editor.h"
#include "trace/value/audit_cap.h"

namespace kelpie::refine {

struct FormulaCondition {
  resolve::ExprId unmet;  // of the finder's program; false in a state or step that meets the condition
  tla::Span span;
  std::string cause;              // why the part was not tested, if nothing meets the condition
  std::size_t inner_count = 0;    // so many of the following conditions are those of the part that this one guards
  bool is_initial = true;         // no temporal operator stands above it
  bool ignores_premises = false;  // the formula may forbid that it is met together with the conditions around it
  bool is_conclusion = false;     // it stands for a part without a premise, so whatever reaches that part meets it
};

class ConditionFinder {
 public:
  using Conditions = std::vector<FormulaCondition>;
  // The parts of a definition count once for each application.
  static constexpr trace::AuditCap kPartsCap{20'000, "parts of formulas", "further ones were not tested for vacuity",
                                             trace::DoubtKind::kAdviceCap};

  // Finds every condition of every part. Only all states of a model can be expected to meet them all.
  ConditionFinder(const program::Program& program, const tla::SourceMap& sources);
  // Finds only the premises of invariants, as docs/coverage.md defines them for a run. Find then returns at most one
  // condition: that some conclusion of the invariant is evaluated. The other searches must not be used.
  explicit ConditionFinder(const program::Program& program) : editor_(program) {}

  [[nodiscard]] Conditions Find(resolve::ExprId formula) { return Visit(formula, {}); }
  // `is_spec`: the formula is an abstract specification, which a refinement need not exercise in every part.
  [[nodiscard]] Conditions FindInSquare(resolve::ExprId action, resolve::ExprId subscript, bool is_spec);
  // One condition for each disjunct of Next that assigns a variable itself.
  [[nodiscard]] Conditions FindUnnamedActions(resolve::ExprId next);
  [[nodiscard]] std::shared_ptr<const program::Program> program() const { return editor_.program(); }
  [[nodiscard]] bool is_complete() const { return !kPartsCap.IsReached(visit_count_); }

 private:
  struct Context {
    bool is_negated = false;  // the whole formula demands that this part is false
    bool is_spec = false;
    bool is_premise = false;         // the whole formula demands nothing unless this part is true
    bool has_constant_scope = true;  // no bound name depends on the state, and no TruthBound covers this part
  };

  [[nodiscard]] bool finds_only_premises() const { return sources_ == nullptr; }
  Conditions Visit(resolve::ExprId id, Context context);
  Conditions VisitPremises(resolve::ExprId id, Context context);
  Conditions VisitOperator(resolve::ExprId id, Context context);
  Conditions VisitBuiltin(resolve::ExprId id, Context context);
  Conditions VisitComparison(resolve::ExprId id, Context context);
  Conditions VisitJunction(const resolve::Expr& e, Context context);
  Conditions VisitIf(const resolve::Expr& e, Context context);
  Conditions VisitBinder(const resolve::Expr& e, Context context);
  Conditions VisitApplication(resolve::Expr e, Context context);
  Conditions Bind(resolve::Expr binder, Conditions conditions);
  Conditions Require(resolve::ExprId premise, const Conditions& inner = {});
  resolve::ExprId Not(resolve::ExprId id);
  resolve::ExprId False(const tla::Span& span) { return editor_.Add({.kind = resolve::ExprKind::kBool, .span = span}); }
  [[nodiscard]] bool ForbidsChange(resolve::ExprId action, resolve::ExprId subscript) const;

  program::ExprEditor editor_;
  const tla::SourceMap* sources_ = nullptr;
  std::set<std::string> strings_;  // those of Init, Next and the model file
  std::size_t visit_count_ = 0;
};

}  // namespace kelpie::refine
