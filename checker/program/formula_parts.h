// What a formula is made of, through the definitions that it applies.
//
//   for (const ExprId conjunct : ConjunctsOf(program, invariant)) ...
//   std::vector<bool> reads = VariablesRead(program, conjunct);   // by slot
#pragma once

#include <functional>
#include <vector>

#include "checker/program/program.h"

namespace kelpie::program {

// The expressions of `open`, and those that `visit` adds to it, each once and depth first. Invalid ids are left out.
std::vector<ExprId> WalkExprs(const resolve::ResolvedSpec& spec, std::vector<ExprId> open,
                              const std::function<void(const resolve::Expr&, std::vector<ExprId>& open)>& visit);

// All expressions in the formulas and in the definitions that they name, even if the model replaces one by a value.
[[nodiscard]] std::vector<ExprId> MentionedExprs(const Program& program, std::vector<ExprId> formulas);

// The expressions that evaluating `roots` may reach, sorted by id. With `enters`, the search goes only into the
// expressions that it accepts, and not into the arguments of operators.
[[nodiscard]] std::vector<ExprId> ReachedExprs(const Program& program, std::vector<ExprId> roots,
                                               bool (*enters)(const resolve::Expr&) = nullptr);
// Whether one of those expressions passes the test.
[[nodiscard]] bool Reaches(const Program& program, ExprId root, const std::function<bool(const resolve::Expr&)>& test,
                           bool (*enters)(const resolve::Expr&) = nullptr);
[[nodiscard]] inline bool IsPrimeExpr(const resolve::Expr& e) { return e.kind == resolve::ExprKind::kPrime; }
// As `enters`, it leads to the conjuncts of a formula.
[[nodiscard]] bool HasConjuncts(const resolve::Expr& e);

// Which variables an expression may read, primed or not. An upper bound; ENABLED reads all. Cost: O(size of what is
// applied), once a call.
[[nodiscard]] std::vector<bool> VariablesRead(const Program& program, ExprId expr);

// Whether evaluating an expression may apply this operator, in whatever position.
[[nodiscard]] bool MayApply(const Program& program, ExprId expr, DefinitionId definition);

// In the order of the text. What the model replaces, and definitions nested deeper than 50, stay whole.
[[nodiscard]] std::vector<ExprId> ConjunctsOf(const Program& program, ExprId formula);

// The slot of x in `x = e`, `x \in S` or the like, if the operator is one of `relations`.
[[nodiscard]] std::optional<std::uint32_t> VariableOnLeft(const Program& program, const resolve::Expr& e,
                                                          std::initializer_list<resolve::Builtin> relations);
// The same for `x' = e` and its like.
[[nodiscard]] std::optional<std::uint32_t> PrimedOnLeft(const Program& program, const resolve::Expr& e,
                                                        std::initializer_list<resolve::Builtin> relations);

// Whether a temporal formula consists of WF and SF conditions alone.
[[nodiscard]] bool IsFairness(const Program& program, ExprId formula);

// Is this a variable, a tuple of such, or an operator that stands for one?
[[nodiscard]] bool IsVariables(const Program& program, ExprId expr);

}  // namespace kelpie::program
