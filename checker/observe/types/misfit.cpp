#include "checker/observe/types/misfit.h"

#include <string>
#include <utility>
#include <vector>

#include "checker/observe/mapping/mapped_states.h"
#include "checker/observe/observer.h"
#include "checker/observe/state_terms.h"
#include "checker/observe/types/type_inference.h"
#include "checker/observe/types/value_text.h"
#include "trace/value/text.h"

namespace kelpie::observe {

namespace {

constexpr unsigned kAnyString = ValueType::kString | ValueType::kAnyText | ValueType::kSharedLiteral;
constexpr unsigned kAnyModelName = ValueType::kModelValue | ValueType::kAnyModelValue | ValueType::kSharedModelValue;

// As "1,250", "30." and "40" are. No name is spelt like that.
bool IsFormattedNumber(const std::string& text) {
  return text.find_first_not_of("0123456789,.' +-") == std::string::npos &&
         text.find_first_of("0123456789") != std::string::npos;
}

bool CannotHold(const ValueType& type, const eval::Value& value) {
  if (type.Has(ValueType::kOpen | ValueType::kSet | ValueType::kFunction | ValueType::kRecord)) return false;
  if (value.kind() == eval::ValueKind::kString && type.Has(ValueType::kInteger) &&
      !type.Has(ValueType::kNumberText | ValueType::kAnyText) && IsFormattedNumber(value.symbol().text()))
    return true;
  if (value.is_bool()) return !type.Has(ValueType::kBoolean);
  // An id that a set of model values lacks is explained better by that set.
  if (type.Has(kAnyModelName)) return false;
  if (value.kind() == eval::ValueKind::kString) return !type.Has(kAnyString);
  return value.is_integer() && !type.Has(ValueType::kInteger);
}

BadInput MisfitError(const std::string& place, const ValueType& type, const eval::Value& value, bool is_mapped) {
  std::vector<std::string> kinds;
  if (type.Has(ValueType::kInteger)) kinds.emplace_back("an integer");
  if (type.Has(ValueType::kBoolean)) kinds.emplace_back("a Boolean");
  if (type.Has(kAnyString)) kinds.emplace_back("one of its strings");
  if (type.Has(kAnyModelName)) kinds.emplace_back("a model value");
  const bool is_string = value.kind() == eval::ValueKind::kString;
  const char* const kind = is_string ? "string" : value.is_bool() ? "Boolean" : "integer";
  std::string hint = "log the value in that form, or translate it in a rule of a mapping";
  if (is_string && type.Has(ValueType::kInteger)) {
    hint =
        !is_mapped && KindsOfValueText(value.symbol().text()) == ValueType::kInteger
            ? "write the number without quotes, or read the trace with a mapping, which takes it for an integer"
            : R"(log a plain integer, or let a rule take its digits, as Captures(event.n, "^(-?\\d+)\\.?$")[1] does)";
  }
  return {kMisfitCode,
          place + " is the " + kind + " " + ShortText(value) + ", which the specification cannot have there",
          ShortText(value), trace::Joined(kinds, " or "), std::move(hint)};
}

// The kinds of all values are kept only in the types of a mapping, and a header may have replaced any constant.
TypeInference::Context MisfitContext(const program::Program& program, eval::Evaluator& evaluator) {
  TypeInference::Context context{ModelValueNames(program, {}), {}, true};
  for (std::uint32_t i = 0; i < program.spec->constants.size(); ++i) {
    if (program.spec->constants[i].arity > 0) continue;
    const eval::Result<eval::Value> value = evaluator.ConstantValue({i});
    if (value.ok() && !value.value().is_lazy()) context.constants.emplace(i, value.value());
  }
  return context;
}

class MisfitFinder {
 public:
  MisfitFinder(const program::Program& program, eval::Evaluator& evaluator)
      : program_(program), types_(program, &evaluator, MisfitContext(program, evaluator)) {}

  std::optional<BadInput> InStep(const ObservedStep& step) {
    if (const StateTerms::Branches* const branches = BranchesOf(step)) return InBranches(*branches);
    is_mapped_ = step.rule.is_known();
    std::optional<BadInput> found = step.action ? InArguments(*step.action) : std::nullopt;
    for (const std::vector<Fact>* const facts : {&step.reads, &step.updates}) {
      for (auto fact = facts->begin(); !found && fact != facts->end(); ++fact) found = InFact(*fact);
    }
    return found || !step.terms ? found : InLine(*step.terms);
  }

 private:
  std::optional<BadInput> InBranches(const StateTerms::Branches& branches) {
    std::optional<BadInput> first;
    for (const std::vector<ObservedStep>& branch : branches) {
      std::optional<BadInput> found;
      for (auto step = branch.begin(); !found && step != branch.end(); ++step) found = InStep(*step);
      if (!found) return std::nullopt;
      if (!first) first = std::move(found);
    }
    return first;
  }

  std::optional<BadInput> InArguments(const eval::ClaimedAction& action) {
    const auto& parameters = program_.spec->definition(action.paths->definition).parameters;
    for (std::size_t i = 0; i < action.parameters.size(); ++i) {
      const std::optional<eval::Value>& value = action.parameters[i];
      if (!value) continue;
      const ValueType* const type = types_.OfLocals({&parameters[i].local.index, 1});
      if (auto found = In("the argument " + parameters[i].name, {}, type, *value)) return found;
    }
    for (const auto& [name, value] : action.bound) {
      std::vector<std::uint32_t> locals;
      for (const auto& [local, bound_name] : action.paths->bound_names) {
        if (bound_name == name) locals.push_back(local);
      }
      if (auto found = In("the argument " + std::string(name), {}, types_.OfLocals(locals), value)) return found;
    }
    return std::nullopt;
  }

  std::optional<BadInput> InFact(const Fact& fact) {
    // A variable of the mapping has no type in the specification.
    if (fact.path.slot >= program_.spec->variables.size() - program_.carried_count) return std::nullopt;
    const ValueType* type = types_.OfVariable(fact.path.slot);
    for (const eval::Value& key : fact.path.steps) type = type != nullptr ? type->At(key) : nullptr;
    if (type == nullptr || !fact.pattern.is_exact()) return std::nullopt;
    if (fact.op != trace::UpdateOp::kSet) type = fact.op == trace::UpdateOp::kAppend ? type->item : type->element;
    return In("the logged value of " + program_.spec->variables[fact.path.slot].name, fact.path.steps, type,
              fact.pattern.value());
  }

  // The fields that only the formulas of a rule compare.
  std::optional<BadInput> InLine(const StateTerms& terms) {
    MappedStates& states = terms.states();
    TypeInference types(states.module(), &states.evaluator(), MisfitContext(states.module(), states.evaluator()));
    const std::uint32_t slot = states.uses().SlotsOf(UseFinder::Slot::kEvent).front();
    std::vector<ExprId> formulas = terms.plan().formulas;
    for (const std::vector<Goal>* const goals : {&terms.plan().goals, &terms.plan().late_goals}) {
      for (const Goal& goal : *goals) formulas.push_back(goal.expr);
    }
    for (const RuleFact& fact : terms.plan().computed_facts) formulas.push_back(fact.value);
    for (const RuleArgument& argument : terms.plan().computed_arguments) formulas.push_back(argument.value);
    for (const RuleFact& fact : terms.plan().facts) formulas.push_back(fact.value);
    for (const auto& [name, argument] : terms.plan().arguments) formulas.push_back(argument);
    std::vector<TypeInference::Id> variables;
    for (const ExprId formula : formulas) {
      if (formula.is_valid()) variables.push_back(types.AddFormula(formula, slot));
    }
    is_line_ = true;
    std::optional<BadInput> found = In("event", {}, types.Of(std::move(variables)), states.EventOf(terms.frame()));
    is_line_ = false;
    return found;
  }

  std::optional<BadInput> In(const std::string& name, std::vector<eval::Value> path, const ValueType* type,
                             const eval::Value& value) {
    if (type == nullptr) return std::nullopt;
    if (value.is_scalar()) {
      // A rule may compare a field with a string only to tell its forms apart.
      const bool is_misfit = CannotHold(*type, value) && !(is_line_ && !type->Has(ValueType::kInteger));
      return is_misfit ? std::optional(MisfitError(PathText(name, path), *type, value, is_mapped_)) : std::nullopt;
    }
    std::optional<BadInput> found;
    for (std::size_t i = 0; !found && value.is_set() && i < value.size(); ++i)
      found = In("an element of " + name, path, type->element, value.items()[i]);
    for (std::size_t i = 0; !found && value.is_function() && i < value.size(); ++i) {
      path.push_back(value.Key(i));
      found = In(name, path, type->At(path.back()), value.item(i));
      path.pop_back();
    }
    return found;
  }

  const program::Program& program_;
  TypeInference types_;
  bool is_mapped_ = false;
  bool is_line_ = false;
};

}  // namespace

std::optional<BadInput> FindMisfit(const program::Program& program, eval::Evaluator& evaluator,
                                   const ObservedStep& step) {
  return MisfitFinder(program, evaluator).InStep(step);
}

}  // namespace kelpie::observe
