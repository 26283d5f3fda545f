// The sorts of formulas: which ids each way to satisfy one concerns, and which variables it keeps or changes.
//
// `at` is the expression that a refusal quotes.
#pragma once

#include <vector>

#include "checker/slice/part_rules.h"

namespace kelpie::slice {

void MarkChoice(Sort& formula, ExprId at);

class FormulaRules {
 public:
  FormulaRules(ProofState& state, PartRules& parts) : state_(state), parts_(parts) {}

  [[nodiscard]] Sort AsFormula(Sort sort, ExprId at);
  [[nodiscard]] Sort And(const Sort& a, const Sort& b, ExprId at);
  // `is_choice`: more than one disjunct may be true.
  [[nodiscard]] Sort Or(std::vector<Sort> disjuncts, ExprId at, bool is_choice);
  [[nodiscard]] Sort Not(const Sort& sort, ExprId at);
  // A demand on each id, and on each id of the batch, that has the dependencies of `sort`.
  [[nodiscard]] Sort Each(const Sort& sort, ExprId at) { return Demand(sort, &Branch::each, at); }
  [[nodiscard]] Sort EachOfBatch(const Sort& sort, ExprId at) { return Demand(sort, &Branch::batch, at); }
  [[nodiscard]] Sort Prime(Sort sort, ExprId at);
  [[nodiscard]] Sort Equal(const Sort& a, const Sort& b, ExprId at);
  [[nodiscard]] Sort Unequal(const Sort& a, const Sort& b, ExprId at);
  [[nodiscard]] Sort In(const Sort& element, const Sort& set, ExprId at);
  [[nodiscard]] Sort Included(const Sort& a, const Sort& b, ExprId at);

  void CheckStep(const Branch& branch);
  void CheckRule(const Sort& rule);

 private:
  [[nodiscard]] Sort Demand(const Sort& sort, ExprId Branch::*scope, ExprId at);
  // Of two values of which one is spread.
  [[nodiscard]] Sort EqualParts(const Sort& a, const Sort& b, ExprId at);
  void NotePin(const Sort& variable, const Sort& value, Sort& equation, ExprId at);
  // For a set from which `value` is taken.
  void Draw(const Sort& value, const Sort& set, const Shape& shape, ExprId at);

  ProofState& state_;
  PartRules& parts_;
};

}  // namespace kelpie::slice
