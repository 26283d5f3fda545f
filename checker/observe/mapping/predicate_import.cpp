#include "checker/observe/mapping/predicate_import.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "checker/observe/state_terms.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using eval::Value;
using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;

namespace {

// Copies the expressions of one branch. After a failure the ids that it returns are valid but mean nothing.
class PredicateImporter {
 public:
  PredicateImporter(MappedStates& states, const eval::State& frame, program::ExprEditor& editor)
      : states_(states), frame_(frame), uses_(states.uses()), module_(states.module()), editor_(editor) {
    editor.program()->log_words = module_.log_words;
  }

  std::optional<std::vector<ExprId>> ImportAll(std::vector<ExprId> formulas) {
    for (ExprId& formula : formulas) formula = Import(formula);
    return is_failed_ ? std::nullopt : std::optional(std::move(formulas));
  }

  std::optional<ExprId> Run(const PlannedStep& plan) {
    std::vector<ExprId> conjuncts = {Truth(), Truth()};
    for (const ExprId conjunct : plan.conjuncts) {
      if (!uses_.Of(conjunct).reads_next()) {
        conjuncts.push_back(Import(conjunct));
      } else if (module_.expr(conjunct).kind != ExprKind::kUnchanged) {
        Fail();
      }
    }
    return is_failed_ ? std::nullopt : std::optional(editor_.Add(ExprKind::kAnd, std::move(conjuncts), {}));
  }

  StepFormulas RunStep(const ObservedStep& step, bool is_observation) {
    const PlannedStep& plan = step.terms->plan();
    StepFormulas formulas;
    const auto add = [&](ExprId conjunct) {
      const bool is_imported =
          !is_failed_ && !(is_observation && editor_.expr(conjunct).level > resolve::Level::kState);
      if (is_imported) formulas.conjuncts.push_back(conjunct);
      formulas.is_whole = formulas.is_whole && is_imported;
      if (std::exchange(is_failed_, false)) definitions_.clear();
    };
    for (const Goal& goal : plan.goals) add(ImportTerm(goal.expr));
    if (!plan.computed_arguments.empty()) add(ImportApplication(step));
    for (const RuleFact& fact : plan.computed_facts) add(ImportFact(fact, is_observation));
    for (const ExprId formula : plan.formulas) add(ImportTerm(formula));
    return formulas;
  }

 private:
  // A formula that depends on a null may be an error of the mapping where it is false.
  ExprId ImportTerm(ExprId id) {
    const Uses& uses = uses_.Of(id);
    const Value& event = states_.EventOf(frame_);
    const auto has_null = [&](const FieldPath& field) {
      const Value* const value = field.In(event);
      return value != nullptr && HasLogNull(*value);
    };
    const bool reads_null = uses.reads_whole_event ? HasLogNull(event) : std::ranges::any_of(uses.fields, has_null);
    return reads_null ? Fail() : Import(id);
  }

  // Pay(total - paid): the action with all its arguments.
  ExprId ImportApplication(const ObservedStep& step) {
    if (!step.action || step.action->paths == nullptr) return Fail();
    const resolve::DefinitionId action = step.action->paths->definition;
    std::vector<ExprId> arguments;
    for (const std::optional<Value>& value : step.action->parameters)
      arguments.push_back(value ? Literal(*value) : ExprId());
    for (const RuleArgument& argument : step.terms->plan().computed_arguments)
      arguments[argument.position] = ImportTerm(argument.value);
    const resolve::Definition& definition = spec().definition(action);
    const bool is_complete =
        arguments.size() == definition.parameters.size() && std::ranges::all_of(arguments, &ExprId::is_valid);
    if (is_failed_ || !is_complete || definition.is_local) return Fail();
    return editor_.Add({.kind = ExprKind::kApply, .operands = std::move(arguments), .definition = action});
  }

  ExprId ImportFact(const RuleFact& fact, bool is_observation) {
    if (uses_.KindOf(fact.path.slot) != UseFinder::Slot::kSpec) return Fail();
    ExprId place = editor_.Variable(uses_.SpecSlot(fact.path.slot), {});
    if (!is_observation) place = editor_.Add(ExprKind::kPrime, {place}, {});
    for (const RulePath::Step& step : fact.path.steps) {
      const ExprId index = step.expr.is_valid() ? ImportTerm(step.expr) : Literal(Value::String(step.field));
      place = editor_.Add(ExprKind::kFunctionApply, {place, index}, {});
    }
    return editor_.Add(Builtin::kEqual, {place, ImportTerm(fact.value)}, {});
  }

  [[nodiscard]] const resolve::ResolvedSpec& spec() const { return *editor_.program()->spec; }
  ExprId Truth() { return editor_.Add({.kind = ExprKind::kBool, .integer = 1}); }
  ExprId Fail() {
    is_failed_ = true;
    return Truth();
  }

  ExprId Import(ExprId id) {
    if (!id.is_valid()) return id;
    Expr e = module_.expr(id);
    const Uses& uses = uses_.Of(id);
    if (const Value* const field = uses.path ? uses.path->In(states_.EventOf(frame_)) : nullptr) return Literal(*field);
    // The solver lacks many operators on strings, so what depends on the line alone is evaluated here.
    if (binder_count_ == 0 && uses.reads_event && uses.is_of_event()) {
      const eval::Result<Value> value = states_.evaluator().Evaluate(id, &frame_, &frame_);
      if (value.ok() && !value.value().is_lazy()) return Literal(value.value());
    }
    if (e.kind == ExprKind::kVariable) return ImportVariable(e);
    if (e.kind == ExprKind::kConstant) {
      const auto constant = spec().FindConstant(module_.spec->constants[e.constant.index].name);
      if (!constant) return Fail();
      e.constant = *constant;
    }
    e.level = resolve::Level::kConstant;
    e.local = Import(e.local);
    const std::size_t outer_count = binder_count_++;
    for (resolve::DefinitionId& definition : e.definitions) definition = Import(definition);
    e.definition = Import(e.definition);
    if (e.bounds.empty() && e.updates.empty() && e.definitions.empty()) binder_count_ = outer_count;
    for (resolve::Bound& bound : e.bounds) {
      for (resolve::LocalId& local : bound.locals) local = Import(local);
    }
    for (resolve::ExceptUpdate& update : e.updates) update.at_local = Import(update.at_local);
    resolve::ForEachPart(e, [this](ExprId& part) { part = Import(part); });
    binder_count_ = outer_count;
    if (is_failed_) return Truth();
    // A false Assert is an error in a mapping, but would only reject a step of the specification. A CASE errs in both.
    if (resolve::IsBuiltin(e, Builtin::kAssert))
      return editor_.Add({.kind = ExprKind::kCase, .span = e.span, .arms = {{e.operands[0], Truth()}}});
    return editor_.Add(std::move(e));
  }

  ExprId ImportVariable(const Expr& e) {
    switch (uses_.KindOf(e.variable.index)) {
      case UseFinder::Slot::kSpec: return editor_.Variable(uses_.SpecSlot(e.variable.index), e.span);
      case UseFinder::Slot::kEvent: return Literal(frame_[e.variable.index]);
      default: return Fail();
    }
  }

  resolve::LocalId Import(resolve::LocalId local) {
    if (local.index >= module_.spec->local_names.size()) return local;
    const auto [known, is_new] = locals_.try_emplace(local);
    if (is_new) known->second = editor_.AddLocal(module_.spec->local_names[local.index]);
    return known->second;
  }

  resolve::DefinitionId Import(resolve::DefinitionId id) {
    if (!id.is_valid()) return id;
    if (const auto known = definitions_.find(id); known != definitions_.end()) return known->second;
    resolve::Definition definition = module_.spec->definition(id);
    if (!uses_.IsOwn(id)) {
      const auto named = definition.is_local ? std::nullopt : spec().FindDefinition(definition.name);
      if (!named) Fail();
      return named.value_or(resolve::DefinitionId());
    }
    for (resolve::Parameter& parameter : definition.parameters) parameter.local = Import(parameter.local);
    const resolve::DefinitionId copy = definitions_[id] = editor_.AddDefinition(definition);
    editor_.SetBody(copy, Import(definition.body));
    return copy;
  }

  ExprId Literal(const Value& value) {
    if (value.is_scalar()) return ScalarLiteral(value);
    std::vector<ExprId> items;
    for (const Value& item : value.items()) items.push_back(Literal(item));
    if (value.is_set() || value.is_sequence())
      return editor_.Add(value.is_set() ? ExprKind::kSetEnumeration : ExprKind::kTuple, std::move(items), {});
    ExprId function;
    for (std::size_t i = 0; i < items.size(); ++i) {
      const ExprId entry = editor_.Add(Builtin::kMakeFunction, {Literal(value.Key(i)), items[i]}, {});
      function = i == 0 ? entry : editor_.Add(Builtin::kMergeFunctions, {function, entry}, {});
    }
    return function;
  }

  ExprId ScalarLiteral(const Value& value) {
    if (value.is_bool()) return editor_.Add({.kind = ExprKind::kBool, .integer = value.as_bool() ? 1 : 0});
    if (value.is_int()) return editor_.Add({.kind = ExprKind::kInt, .integer = value.as_int()});
    const std::string& text = value.symbol().text();
    const ExprId literal = editor_.Add({.kind = value.is_integer() ? ExprKind::kInt : ExprKind::kString, .text = text});
    if (value.kind() != eval::ValueKind::kModelValue) return literal;
    return module_.log_words->model_values.contains(text) ? editor_.Add(Builtin::kLogWord, {literal}, {}) : Fail();
  }

  MappedStates& states_;
  const eval::State& frame_;
  UseFinder& uses_;
  const Program& module_;
  program::ExprEditor& editor_;
  std::map<resolve::LocalId, resolve::LocalId> locals_;
  std::map<resolve::DefinitionId, resolve::DefinitionId> definitions_;
  std::size_t binder_count_ = 0;  // around the expression at hand, definitions included
  bool is_failed_ = false;
};

}  // namespace

std::optional<std::vector<ExprId>> ImportFormulas(MappedStates& states, const eval::State& frame,
                                                  std::vector<ExprId> formulas, program::ExprEditor& editor) {
  return PredicateImporter(states, frame, editor).ImportAll(std::move(formulas));
}

StepFormulas ImportStep(const ObservedStep& step, bool is_observation, program::ExprEditor& editor) {
  if (!step.terms) return {.is_whole = !step.formulas};
  const StateTerms& terms = *step.terms;
  if (terms.branches() != nullptr || terms.failure() || terms.states().IsResultUnknown(terms.frame()))
    return {.is_whole = false};
  return PredicateImporter(terms.states(), terms.frame(), editor).RunStep(step, is_observation);
}

std::optional<ExprId> ImportPredicate(const ObservedStep& step, program::ExprEditor& editor) {
  const StateTerms::Branches* const branches = BranchesOf(step);
  if (branches == nullptr)
    return PredicateImporter(step.terms->states(), step.terms->frame(), editor).Run(step.terms->plan());
  std::vector<ExprId> disjuncts;
  for (const std::vector<ObservedStep>& branch : *branches) {
    const std::optional<ExprId> one = ImportPredicate(branch.front(), editor);
    if (!one) return std::nullopt;
    disjuncts.push_back(*one);
  }
  return disjuncts.size() == 1 ? disjuncts.front() : editor.Add(ExprKind::kOr, std::move(disjuncts), {});
}

}  // namespace kelpie::observe
