// Finds the values that a specification only copies and requires to be equal, such as the elements of a queue.
//
//   ValueFlow flow(terms, false);
//   if (!flow.AddStep(step)) ...                                      // each step of the trace
//   flow.Finish(initial_states);
//   flow.ForEachCopied(step, [](ValueFlow::Sort sort, eval::Value& value) { ... });
//
// Positions between which a value may be copied or compared have one sort, which unification finds. The elements,
// fields and results of a collection share a sort. A sort is inspected if a step may depend on its values in any
// other way: by arithmetic, as a key, by an inequality, or in a condition. Every operator that is not known inspects.
// Renaming the values of another sort, even many to one, maps each step to a step, if the constants keep their names.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/refine/footprint/term_evaluator.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

class ValueFlow {
 public:
  using Sort = std::size_t;
  using Visitor = std::function<void(Sort, eval::Value&)>;

  // `overlooks_inequalities` is a fault that a test plants.
  ValueFlow(TermEvaluator& terms, bool overlooks_inequalities);

  // Returns false if the step has a form that the analysis does not follow. No value may be renamed then.
  [[nodiscard]] bool AddStep(const observe::ObservedStep& step);
  void Finish(const std::vector<eval::State>& initial_states);

  // Visits the values in an added step that may be renamed. The visitor may change them.
  void ForEachCopied(observe::ObservedStep& step, const Visitor& visit);
  // Whether others may be renamed to this value: it is in each constant set from which its sort is taken.
  [[nodiscard]] bool MayRepresent(Sort sort, const eval::Value& value);

 private:
  using Term = program::Term;
  static constexpr Sort kNoSort = SIZE_MAX;
  struct Node {
    Sort parent = 0;
    Sort element = kNoSort;
    bool is_inspected = false;
    std::set<eval::Value, eval::ValueLess> constants = {};
  };

  [[nodiscard]] Sort NewSort();
  [[nodiscard]] Sort Find(Sort sort);
  Sort Unify(Sort a, Sort b);
  Sort Inspect(Sort sort);
  Sort ElementOf(Sort sort);
  [[nodiscard]] Sort CollectionOf(Sort element);
  // A parameter is named by its position.
  [[nodiscard]] Sort OfArgument(const program::ClaimPaths& action, const std::string& name);
  [[nodiscard]] Sort OfName(program::NameId name);
  Sort OfPath(const observe::StatePath& path);

  // `is_positive`: the formula only has to stay true; otherwise it also has to stay false.
  void AddFormula(const Term& term, bool is_positive);
  void AddQuantifier(const Term& term, bool is_positive);
  void AddComparison(const Term& term, bool is_positive);
  Sort OfValue(const Term& term);
  [[nodiscard]] Sort OfUpdate(const Term& except);
  [[nodiscard]] Sort OfBuiltin(const Term& term);
  [[nodiscard]] Sort OfUnknown(const Term& term);
  [[nodiscard]] Sort OfAll(const Term& term);

  void VisitLeaves(Sort sort, eval::Value& value, const Visitor& visit);

  TermEvaluator& terms_;
  bool overlooks_inequalities_;
  bool is_followed_ = true;
  std::vector<Node> nodes_;                      // the first ones are the variables
  const program::ClaimPaths* action_ = nullptr;  // that is being added
  std::set<resolve::DefinitionId> actions_;
  std::map<std::pair<resolve::DefinitionId, std::string>, Sort> arguments_;
  std::map<program::NameId, Sort> names_;
  std::vector<std::pair<Sort, const Term*>> constants_;
  std::vector<std::pair<Sort, const Term*>> ranges_;  // constant sets that values of the sort have to be in
};

}  // namespace kelpie::refine
