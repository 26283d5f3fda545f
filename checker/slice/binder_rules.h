// The sorts of expressions that bind names: quantifiers, CHOOSE, constructors of sets and functions, and EXCEPT.
//
// A binder over a spread set is split into two cases. The body is first evaluated symbolically for an outsider: an
// element whose owner is none of the ids in scope. If that shows the outsiders to be left out or left alone, as in
// {m \in msgs : m.id # k}, only the id with which they were compared remains to be looked at.
#pragma once

#include <functional>
#include <string>
#include <utility>

#include "checker/slice/formula_rules.h"

namespace kelpie::slice {

class BinderRules {
 public:
  using Expr = resolve::Expr;
  using Visit = std::function<Sort(ExprId)>;

  BinderRules(ProofState& state, PartRules& parts, FormulaRules& formulas, Visit visit)
      : state_(state), parts_(parts), formulas_(formulas), visit_(std::move(visit)) {}

  // It binds the names one by one, from that local of that bound.
  [[nodiscard]] Sort Quantifier(ExprId id, const Expr& e, std::size_t bound = 0, std::size_t local = 0);
  [[nodiscard]] Sort Filter(ExprId id, const Expr& e);
  [[nodiscard]] Sort Choose(ExprId id, const Expr& e);
  // `is_union`: UNION {e : x \in S}. `is_subset`: as for PartRules::Image.
  [[nodiscard]] Sort Image(ExprId id, const Expr& e, bool is_union, bool is_subset);
  [[nodiscard]] Sort Function(ExprId id, const Expr& e);
  [[nodiscard]] Sort Except(ExprId id, const Expr& e);
  // As Shape::domain.
  [[nodiscard]] std::string NameOfDomain(ExprId id, const Sort& set) const;

 private:
  struct Cases {
    Sort element;
    Sort body;
    Term rest = Term::kUnknown;  // what the binder gives for the outsiders
    bool is_batched = false;     // those are the ids outside the batch
    bool is_own = false;         // `element` belongs to an id in scope, and all others are outsiders
  };
  using Body = std::function<Sort(const Sort& element)>;
  // From the terms of an outsider and of the body. kUnknown: the split gains nothing.
  using RestRule = std::function<Term(Term element, Term body)>;

  [[nodiscard]] Cases Split(ExprId id, const Sort& set, const Body& body, const RestRule& rest_of);
  // The same for all bounds of a constructor together.
  [[nodiscard]] Cases Split(ExprId id, const Expr& e, const Sort& set, const RestRule& rest_of);
  [[nodiscard]] Sort SetOfBounds(ExprId id, const Expr& e);
  void BindTuple(ExprId id, const std::vector<resolve::LocalId>& locals, const Sort& tuple);
  // What a constructor depends on.
  [[nodiscard]] Sort Dependencies(ExprId id, const Sort& set, const Cases& cases);
  [[nodiscard]] Sort ExistsBatch(ExprId id, const Sort& sets, const Body& body);
  [[nodiscard]] Sort ExistsId(ExprId id, ExprId set_id, const Sort& set, const Cases& cases);
  [[nodiscard]] Sort Update(ExprId id, const Sort& function, const resolve::ExceptUpdate& update, std::size_t step,
                            bool& is_in_table);

  ProofState& state_;
  PartRules& parts_;
  FormulaRules& formulas_;
  Visit visit_;
  std::size_t bound_count_ = 0;  // of the ids and batches that are bound around the present expression
};

}  // namespace kelpie::slice
