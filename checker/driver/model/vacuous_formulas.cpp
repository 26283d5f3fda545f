#include "checker/driver/model/vacuous_formulas.h"

#include <algorithm>

#include "checker/driver/model/formula_doubts.h"
#include "checker/explore/store/state_store.h"
#include "checker/program/expr_facts.h"
#include "checker/refine/backtrack/name_classes.h"
#include "checker/refine/backtrack/name_uses.h"
#include "checker/refine/coverage/formula_conditions.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

using refine::ConditionFinder;
using refine::FormulaCondition;
using resolve::ExprId;

namespace {

// Under SYMMETRY the store lacks states, which matters to a formula that can tell the permuted values apart.
bool MayBreakSymmetry(eval::Evaluator& evaluator, ExprId formula) {
  const auto symmetry = evaluator.program().model->symmetry;
  if (!symmetry) return false;
  refine::NameUses uses;
  refine::NameUseFinder(evaluator).Add(formula, uses);
  const auto permutations = evaluator.Evaluate(evaluator.program().Body(*symmetry));
  if (uses.reads_order || !permutations.ok()) return true;
  refine::NameClasses classes(permutations.value().items());
  for (const eval::Value& constant : uses.constants) classes.Preserve(constant);
  return std::ranges::any_of(permutations.value().items(), [&](const eval::Value& permutation) {
    std::vector<refine::NameId> from;
    std::vector<refine::NameId> to;
    classes.FindNames(permutation.Domain(), from);
    for (const eval::Value& image : permutation.items()) classes.FindNames(image, to);
    return !std::ranges::equal(from, to, [&](auto a, auto b) { return classes.ClassOf(a) == classes.ClassOf(b); });
  });
}

struct ConditionTest {
  FormulaCondition condition;
  trace::DoubtKind kind;
  std::string finding;  // what it means if nothing meets the condition
  bool is_met = false;
};

std::vector<ConditionTest> ListConditions(const program::Program& program, AuditedFormulas formulas,
                                          ConditionFinder& finder) {
  std::vector<ConditionTest> tests;
  const auto add = [&](bool is_invariant, const std::string& name, const ConditionFinder::Conditions& conditions) {
    for (const FormulaCondition& one : conditions) {
      tests.push_back(
          {one, is_invariant ? trace::DoubtKind::kVacuousInvariant : trace::DoubtKind::kVacuousProperty,
           (is_invariant ? "this part of the invariant " : "this part of the property ") + name + " cannot fail"});
      if (formulas == AuditedFormulas::kSafety) tests.back().condition.is_initial = false;
    }
  };
  if (formulas == AuditedFormulas::kLiveness) {
    for (const auto& [name, expr] : program.liveness) add(false, name, finder.Find(expr));
    return tests;
  }
  for (const auto& [name, action, subscript] : program.action_properties)
    add(false, name, finder.FindInSquare(action, subscript, std::ranges::count(program.initial_properties, name) > 0));
  for (const program::Invariant& one : program.invariants) add(true, one.name, finder.Find(one.expr));
  for (const FormulaCondition& one : finder.FindUnnamedActions(program.next))
    tests.push_back({one, trace::DoubtKind::kUntakenAction, "this disjunct of Next is never taken"});
  return tests;
}

// Returns whether all steps could be generated. A condition that cannot be evaluated counts as met.
bool TestConditions(eval::Evaluator& evaluator, StateScan& states, std::vector<ConditionTest>& tests) {
  program::ExprFacts facts(evaluator.program());
  std::vector<ConditionTest*> of_states;
  std::vector<ConditionTest*> of_steps;
  for (ConditionTest& one : tests) (facts.Of(one.condition.unmet).reads_next ? of_steps : of_states).push_back(&one);
  bool has_all_steps = true;
  states.Any([&](const eval::State& state, bool is_initial) {
    const auto is_any_left = [&](std::vector<ConditionTest*>& unmet, const eval::State& next) {
      std::erase_if(unmet, [&](ConditionTest* one) {
        if (one->condition.is_initial && !is_initial) return false;
        return one->is_met = !evaluator.Holds(one->condition.unmet, &state, &next).value_or(false);
      });
      return !unmet.empty();
    };
    if (is_any_left(of_steps, state)) {
      const auto successors = ListSuccessors(evaluator, state);
      has_all_steps = successors.has_value();
      if (successors) {
        for (const eval::State& next : *successors) is_any_left(of_steps, next);
      } else {
        for (ConditionTest* one : std::exchange(of_steps, {})) one->is_met = true;
      }
    }
    return !is_any_left(of_states, state) && of_steps.empty();
  });
  return has_all_steps;
}

}  // namespace

void AddVacuousFormulas(const program::Program& program, const eval::EvalOptions& options, AuditedFormulas formulas,
                        StateScan& states, const tla::SourceMap& sources, trace::Doubts& doubts) {
  ConditionFinder finder(program, sources);
  std::vector<ConditionTest> tests = ListConditions(program, formulas, finder);
  if (!finder.is_complete()) {
    doubts.push_back(ConditionFinder::kPartsCap.DoubtAt({}));
    doubts.back().cure = "check fewer formulas at a time";
  }
  if (tests.empty() || states.store().size() == 0) return;
  eval::Evaluator evaluator(finder.program(), {}, options);
  if (!TestConditions(evaluator, states, tests)) {
    doubts.emplace_back(
        trace::DoubtKind::kSkippedAudit,
        "Kelpie did not look for vacuous action properties, because it could not generate the steps again");
  }
  for (std::size_t i = 0; i < tests.size(); ++i) {
    const auto& [condition, kind, finding, is_met] = tests[i];
    if (is_met || MayBreakSymmetry(evaluator, condition.unmet)) continue;
    AddDoubtAt(kind, sources.PlaceOf(condition.span),
               finding + ", because " + condition.cause +
                   (condition.is_initial ? " in an initial state; [] and ~> apply to every state" : ""),
               doubts);
    i += condition.inner_count;
  }
}

}  // namespace kelpie::driver
