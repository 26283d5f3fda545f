// Finds how formulas can tell names apart. A name is a string or a model value.
//
//   NameUseFinder finder(evaluator);
//   NameUses uses;
//   finder.Add(program.next, uses);
//
// Most operators of TLA+ commute with every permutation of names. A formula made of those is invariant under the
// permutations that map each of its constant parts to itself. Every operator that is not known to commute sets a flag.
// Source: Ip & Dill, Better Verification Through Symmetry (1996).
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/program/expr_facts.h"

namespace kelpie::refine {

struct NameUses {
  std::vector<eval::Value> constants;  // a permutation has to map each of them to itself
  bool reads_length = false;           // Len may be applied to a string
  bool reads_text = false;             // \o or SubSeq may be applied to a string
  bool reads_order = false;            // any two names may be told apart, as by CHOOSE
};

class NameUseFinder {
 public:
  // The evaluator outlives the object. Expressions may be added to its program later.
  explicit NameUseFinder(eval::Evaluator& evaluator) : evaluator_(evaluator), program_(evaluator.program()) {}

  // Adds the uses in a formula and in all that it applies, except for the parts that earlier calls have covered.
  void Add(resolve::ExprId formula, NameUses& uses);

 private:
  // True: the expression is a constant, and its value was added.
  bool AddConstant(resolve::ExprId id, NameUses& uses);
  void AddOperator(const resolve::Expr& e, NameUses& uses);
  void AddBuiltin(const resolve::Expr& e, NameUses& uses);
  void AddDefinition(resolve::DefinitionId id, NameUses& uses);
  [[nodiscard]] bool ChoosesInteger(const resolve::Expr& choose) const;

  eval::Evaluator& evaluator_;
  const program::Program& program_;
  std::optional<program::ExprFacts> facts_;
  std::vector<bool> is_covered_;  // by ExprId
  std::vector<resolve::ExprId> open_;
};

}  // namespace kelpie::refine
