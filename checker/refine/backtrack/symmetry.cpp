#include "checker/refine/backtrack/symmetry.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "checker/observe/state_terms.h"

namespace kelpie::refine {

using eval::Value;

namespace {

NameUses UsesOfSteps(eval::Evaluator& evaluator) {
  const program::Program& program = evaluator.program();
  NameUseFinder finder(evaluator);
  NameUses uses;
  finder.Add(program.next, uses);
  finder.Add(program.subscript, uses);
  for (const program::Invariant& invariant : program.invariants) finder.Add(invariant.expr, uses);
  for (const program::ActionProperty& property : program.action_properties) {
    finder.Add(property.action, uses);
    finder.Add(property.subscript, uses);
  }
  return uses;
}

eval::State WithConstants(eval::State values, const NameUses& uses) {
  values.insert(values.end(), uses.constants.begin(), uses.constants.end());
  return values;
}

}  // namespace

Symmetry::Symmetry(eval::Evaluator& evaluator, const eval::State& state) : Symmetry(UsesOfSteps(evaluator), state) {}

Symmetry::Symmetry(const NameUses& uses, eval::State values) : classes_(WithConstants(std::move(values), uses)) {
  Restrict(uses);
}

void Symmetry::Restrict(const NameUses& uses) {
  if (uses.reads_order || uses.reads_text || uses.reads_length) {
    classes_.Split([&](NameId id, const Value& name) -> std::uint64_t {
      const bool is_string = name.kind() == eval::ValueKind::kString;
      if (uses.reads_order || (is_string && uses.reads_text)) return id;
      return is_string ? name.symbol().text().size() : 0;
    });
  }
  for (const Value& constant : uses.constants) classes_.Preserve(constant);
}

std::vector<NameId> Symmetry::AddEvent(const observe::Observation& event) {
  std::vector<NameId> mentioned;
  for (const observe::ObservedStep& step : event.steps) AddStep(step, mentioned);
  if (event.hidden) AddStep(*event.hidden, mentioned);
  std::sort(mentioned.begin(), mentioned.end());
  mentioned.erase(std::unique(mentioned.begin(), mentioned.end()), mentioned.end());
  std::erase_if(mentioned, [this](NameId name) { return classes_.ClassOf(name).size() == 1; });
  return mentioned;
}

void Symmetry::AddStep(const observe::ObservedStep& step, std::vector<NameId>& mentioned) {
  if (step.action) {
    for (const std::optional<Value>& parameter : step.action->parameters) {
      if (parameter) classes_.FindNames(*parameter, mentioned);
    }
    for (const auto& [name, value] : step.action->bound) classes_.FindNames(value, mentioned);
    for (const auto& [local, value] : step.action->hints) classes_.FindNames(value, mentioned);
  }
  for (const auto* facts : {&step.reads, &step.updates}) {
    for (const observe::Fact& fact : *facts) {
      for (const Value& key : fact.path.steps) classes_.FindNames(key, mentioned);
      if (fact.pattern.is_exact()) {
        classes_.FindNames(fact.pattern.value(), mentioned);
      } else if (!fact.pattern.is_unknown()) {
        for (NameId name = 0; name < classes_.name_count(); ++name) mentioned.push_back(name);
      }
    }
  }
  if (step.terms) AddTerms(*step.terms, mentioned);
  if (step.formulas) AddTerms(*step.formulas, mentioned);
}

void Symmetry::AddTerms(const observe::StateTerms& terms, std::vector<NameId>& mentioned) {
  if (const observe::StateTerms::Branches* const branches = terms.branches()) {
    for (const std::vector<observe::ObservedStep>& branch : *branches) {
      for (const observe::ObservedStep& step : branch) AddStep(step, mentioned);
    }
    return;
  }
  const observe::PlannedStep& plan = terms.plan();
  if (!plan.is_computed()) return;
  for (const Value& value : terms.frame()) classes_.FindNames(value, mentioned);
  NameUseFinder& finder = mapping_ ? *mapping_ : mapping_.emplace(terms.states().evaluator());
  NameUses uses;
  const auto add_arguments = [&](const std::vector<observe::RuleArgument>& arguments) {
    for (const observe::RuleArgument& argument : arguments) finder.Add(argument.value, uses);
  };
  for (const auto* goals : {&plan.goals, &plan.late_goals}) {
    for (const observe::Goal& goal : *goals) {
      finder.Add(goal.expr, uses);
      finder.Add(goal.source, uses);
      add_arguments(goal.known);
    }
  }
  add_arguments(plan.computed_arguments);
  for (const observe::RuleFact& fact : plan.computed_facts) {
    finder.Add(fact.value, uses);
    for (const observe::RulePath::Step& step : fact.path.steps) {
      finder.Add(step.expr, uses);
      if (!step.expr.is_valid()) uses.constants.push_back(Value::String(step.field));
    }
  }
  for (const resolve::ExprId formula : plan.formulas) finder.Add(formula, uses);
  Restrict(uses);
}

}  // namespace kelpie::refine
