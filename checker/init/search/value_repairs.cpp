#include "checker/init/search/value_repairs.h"

#include <algorithm>
#include <utility>

#include "checker/init/proposal/costs.h"
#include "checker/init/proposal/names.h"
#include "checker/init/trial/module_text.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kConfirmingLinesMin = 3;  // any start explains one line
constexpr std::int64_t kFirstItemsMax = 100;

// How the rules show the variable of one binding.
struct Appearances {
  std::size_t line_count = 0;
  bool is_first = true;  // the failing line is the first that shows it
  bool is_first_of_key = true;
};

std::string KeyTextAt(const Binding& binding, std::size_t line) {
  const bool has_key = binding.key != nullptr && binding.values.group == nullptr && binding.key->At(line) != nullptr;
  return has_key ? LiteralOf(*binding.key->At(line)).value_or("") : "";
}

std::optional<std::int64_t> NumberAt(const Column& column, std::size_t line) {
  const trace::Value* const value = column.At(line);
  if (value == nullptr || (value->kind() != trace::ValueKind::kInt && !IntegerOf(value->text()))) return std::nullopt;
  return GreatestOf(column.Among({line}));
}

Appearances AppearancesOf(const Draft& draft, const Binding& failing, std::size_t failing_line) {
  Appearances seen;
  for (const Rule& rule : draft.rules) {
    const auto is_alike = [&](const Column& one) { return one.name == failing.values.column->name; };
    const auto binding = std::ranges::find(rule.bindings, failing.variable, &Binding::variable);
    if (binding != rule.bindings.end() || std::ranges::any_of(rule.kind->columns, is_alike))
      seen.line_count += rule.kind->lines.size();
    if (binding == rule.bindings.end()) continue;
    for (const std::size_t line : rule.kind->lines) {
      if (line >= failing_line) break;
      seen.is_first = false;
      seen.is_first_of_key &= KeyTextAt(*binding, line) != KeyTextAt(failing, failing_line);
    }
  }
  return seen;
}

// A record as the specification builds it, with `number` for the integers that it computes. Empty if there is none.
std::string ItemText(const Inputs& inputs, const Elements& elements, const std::string& number) {
  if (elements.type == Type::kInteger) return number;
  program::TermExpander expander(inputs.program());
  for (const resolve::ExprId id : elements.constructors) {
    const resolve::Expr& record = inputs.spec().expr(id);
    std::vector<std::string> fields;
    for (std::size_t i = 0; i < record.fields.size(); ++i) {
      const program::Term& value = expander.Expand(record.operands[i]);
      const bool is_constant = value.level == resolve::Level::kConstant && value.free.empty();
      if (is_constant || elements.fields.at(record.fields[i]) == Type::kInteger)
        fields.push_back(record.fields[i] + " |-> " + (is_constant ? SourceText(inputs, value.id) : number));
    }
    if (fields.size() == elements.fields.size()) return "[" + trace::Joined(fields) + "]";
  }
  return "";
}

// The integers of the lines that occur once, before `line`. Each may state a constant.
std::multimap<std::int64_t, FieldValues> StatedNumbers(const Draft& draft, std::size_t line) {
  std::multimap<std::int64_t, FieldValues> numbers;
  for (const Kind& kind : draft.kinds->all) {
    if (kind.lines.size() > 1 || kind.lines[0] >= line) continue;
    for (const Column& column : kind.columns) {
      if (const std::optional<std::int64_t> number = NumberAt(column, kind.lines[0]))
        numbers.emplace(*number, FieldValues{&kind, column.as_integer ? column.as_integer.get() : &column});
    }
  }
  return numbers;
}

ConstantProposal FittedConstant(const Inputs& inputs, const Draft& draft, const std::string& name, std::int64_t number,
                                std::size_t line) {
  const trace::Value value = trace::Value::Int(number);
  ConstantOrigin origin{ConstantOrigin::Form::kStated, {}, value};
  if (const auto stated = StatedNumbers(draft, line); stated.count(number) == 1)
    origin.fields.push_back(stated.find(number)->second);
  return {name, value, "the logged state at " + inputs.sample.lines[line].place + " needs it", origin};
}

// The proposals from one binding of the failing rule.
class ValueFitter {
 public:
  ValueFitter(const Inputs& inputs, const Draft& draft, const Failure& failure, const Binding& binding,
              std::vector<Repair>& repairs)
      : inputs_(inputs),
        draft_(draft),
        failure_(failure),
        binding_(binding),
        seen_(AppearancesOf(draft, binding, failure.line)),
        repairs_(repairs) {
    if (binding.values.group != nullptr || !binding.binder.empty()) return;
    logged_ = binding.values.column->At(failure.line);
    number_ = NumberAt(*binding.values.column, failure.line);
  }

  void Run() {
    if (seen_.line_count < kConfirmingLinesMin) return;
    for (const auto& [constant, model] : inputs_.program().model->constants) {
      if (const std::optional<std::int64_t> given = ModelNumber(inputs_, constant)) FitConstant(constant, *given);
    }
    if (logged_ == nullptr || !binding_.variable->field.empty()) return;
    for (const std::uint32_t slot : binding_.variable->slots) {
      if (seen_.is_first || (seen_.is_first_of_key && draft_.start.contains(slot))) FitStart(slot);
    }
  }

 private:
  Draft& Add(int price) {
    return repairs_
        .emplace_back(
            Repair{draft_, price, failure_.binding ? failure_.binding_count() : SIZE_MAX, false, price <= cost::kStart})
        .draft;
  }

  // The first values from which one step may lead to the logged number.
  [[nodiscard]] std::vector<std::int64_t> FirstNumbers(std::optional<std::int64_t> assumed) const {
    std::vector<std::int64_t> numbers;
    const std::optional<std::int64_t> excess = failure_.outcome.excess;
    if (assumed && excess && std::in_range<std::int32_t>(*assumed)) return {*assumed + *excess};
    if (number_) numbers = {*number_, *number_ - 1, *number_ + 1};
    std::erase(numbers, assumed);
    if (number_ == 0) std::erase(numbers, -1);
    return numbers;
  }

  void FitConstant(resolve::ConstantId constant, std::int64_t given) {
    const std::string& name = inputs_.spec().constants[constant.index].name;
    if (draft_.fitted_constants.contains(name)) return;
    const auto uses_it = [&](const Action& one) {
      return one.words.contains(name) && binding_.variable->IsWrittenBy(one);
    };
    const bool is_first_value = seen_.is_first && binding_.variable->initial_constant == constant;
    const bool is_operand = failure_.binding && std::ranges::any_of(inputs_.actions, uses_it);
    if (is_first_value || (is_operand && failure_.held == 0 && failure_.outcome.excess)) {
      for (const std::int64_t number : FirstNumbers(given))
        Add(cost::kConstant).fitted_constants[name] = FittedConstant(inputs_, draft_, name, number, failure_.line);
    }
    // A counter that wraps around in the model, and not as early in the run.
    const std::optional<std::int64_t> greatest = GreatestOf(*binding_.values.column);
    if (!is_operand || !greatest || *greatest < given || !IsModulus(constant)) return;
    Add(cost::kConstant).fitted_constants[name] = FittedConstant(inputs_, draft_, name, *greatest + 1, failure_.line);
  }

  [[nodiscard]] bool IsModulus(resolve::ConstantId constant) const {
    return std::ranges::any_of(inputs_.spec().exprs, [&](const resolve::Expr& e) {
      if (!IsBuiltin(e, resolve::Builtin::kMod)) return false;
      const resolve::Expr& divisor = inputs_.spec().expr(e.operands[1]);
      return divisor.kind == resolve::ExprKind::kConstant && divisor.constant == constant;
    });
  }

  void AddStart(std::uint32_t slot, const std::string& value, int price) {
    StartValue& start = Add(price).start[slot];
    (seen_.is_first ? start.common : start.by_key[KeyTextAt(binding_, failure_.line)]) = value;
  }

  void FitStart(std::uint32_t slot) {
    const Variable& variable = inputs_.variables[slot];
    if (number_ && variable.type == Type::kInteger) {
      const std::string& assumed = draft_.start.contains(slot) ? draft_.start.at(slot).common : variable.initial;
      for (const std::int64_t number : FirstNumbers(IntegerOf(assumed)))
        AddStart(slot, std::to_string(number), seen_.is_first ? cost::kStart : cost::kOtherReading);
    } else if (number_ && variable.elements.form == Elements::Form::kSequence) {
      for (const std::int64_t length : FirstNumbers(0)) {
        for (const std::string number : {"1", "0"}) {
          const std::string item = ItemText(inputs_, variable.elements, number);
          if (item.empty() || length <= 0 || length > kFirstItemsMax) continue;
          AddStart(slot, "<<" + trace::Joined(std::vector<std::string>(length, item)) + ">>", cost::kStart);
        }
      }
    } else if (const auto literal = LiteralOf(*logged_);
               literal && failure_.binding && &variable == binding_.variable &&
               variable.elements.form == Elements::Form::kNone && binding_.conversion.empty()) {
      AddStart(slot, *literal, 2 * cost::kStart);
    }
  }

  const Inputs& inputs_;
  const Draft& draft_;
  const Failure& failure_;
  const Binding& binding_;
  Appearances seen_;
  const trace::Value* logged_ = nullptr;  // on the failing line
  std::optional<std::int64_t> number_;    // the same as an integer
  std::vector<Repair>& repairs_;
};

bool IsBound(const Draft& draft, const Variable& variable) {
  return std::ranges::any_of(draft.rules, [&](const Rule& rule) {
    return std::ranges::count(rule.bindings, &variable, &Binding::variable) > 0;
  });
}

// Adds the binding to the rule, with each value of the variable's initial constant that may lead to its first line.
void AddInitialConstants(const Inputs& inputs, const Draft& draft, std::size_t rule, const Binding& binding,
                         std::size_t line_count, std::vector<Repair>& repairs) {
  const Variable* const variable = binding.variable;
  if (variable == nullptr || !variable->initial_constant || IsBound(draft, *variable) ||
      binding.values.group != nullptr)
    return;
  const Column& column = *binding.values.column;
  if (column.DistinctScalars().size() < kConfirmingLinesMin || column.values.begin()->first >= line_count) return;
  const std::size_t line = column.values.begin()->first;
  const std::string& name = inputs.spec().constants[variable->initial_constant->index].name;
  const std::optional<std::int64_t> given = ModelNumber(inputs, *variable->initial_constant);
  const std::optional<std::int64_t> first = NumberAt(column, line);
  if (!given || !first || !std::in_range<std::int32_t>(*first) || draft.fitted_constants.contains(name)) return;
  std::map<std::int64_t, int> prices;
  for (const auto& [number, field] : StatedNumbers(draft, line)) prices.emplace(number, cost::kConstant);
  // The step may have changed the variable by an amount that the line shows, or by one.
  std::map<std::int64_t, int> nearby;
  for (const Column& other : draft.rules[rule].kind->columns) {
    const std::optional<std::int64_t> amount = NumberAt(other, line);
    if (&other == &column || !amount || !std::in_range<std::int32_t>(*amount)) continue;
    nearby.insert({{*first + *amount, cost::kStart}, {*first - *amount, cost::kStart}});
  }
  for (const int amount : {-1, 0, 1}) nearby.emplace(*first + amount, cost::kStart + cost::kHint);
  // Otherwise the field may merely be taken before the step.
  if (!nearby.contains(*given)) prices.merge(nearby);
  prices.erase(*given);
  for (const auto& [number, price] : prices) {
    Draft& changed = repairs.emplace_back(Repair{draft, price, SIZE_MAX, false, true}).draft;
    changed.rules[rule].bindings.push_back(binding);
    changed.fitted_constants[name] = FittedConstant(inputs, draft, name, number, line);
  }
}

// An argument of the failing line lies beyond the constant that ends its interval. If that is rare, it is rather a bug.
void AddLargerBounds(const Inputs& inputs, const Draft& draft, const Failure& failure, const Rule& rule,
                     std::vector<Repair>& repairs) {
  for (std::size_t i = 0; rule.action != nullptr && i < rule.arguments.size(); ++i) {
    const Domain& domain = rule.action->parameters[i].domain;
    const Column* const column = rule.arguments[i].whole;
    if (column == nullptr || !domain.upper_bound) continue;
    const std::string& name = inputs.spec().constants[domain.upper_bound->index].name;
    const std::optional<std::int64_t> given = ModelNumber(inputs, *domain.upper_bound);
    const std::optional<std::int64_t> greatest = GreatestOf(*column);
    if (!given || !greatest || draft.fitted_constants.contains(name)) continue;
    const auto exceeds = [&](std::size_t line) { return NumberAt(*column, line) > *given + domain.overhang; };
    const auto is_greatest = [&](std::size_t line) { return NumberAt(*column, line) == greatest; };
    if (!exceeds(failure.line) ||
        std::cmp_less(std::ranges::count_if(rule.kind->lines, is_greatest), kConfirmingLinesMin))
      continue;
    repairs.emplace_back(Repair{draft, cost::kConstant, 0, false, true}).draft.fitted_constants[name] =
        FittedConstant(inputs, draft, name, *greatest - domain.overhang, failure.line);
  }
}

}  // namespace

std::optional<std::int64_t> ModelNumber(const Inputs& inputs, resolve::ConstantId constant) {
  const resolve::Replacement* const model = ModelOf(inputs.program(), constant);
  if (model == nullptr || !model->term || model->term->kind != resolve::ModelTerm::Kind::kInt) return std::nullopt;
  return std::in_range<std::int32_t>(model->term->integer) ? std::optional(model->term->integer) : std::nullopt;
}

std::vector<Repair> InitialConstantRepairs(const Inputs& inputs, const RuleChoices& choices, const Draft& draft,
                                           std::size_t line_count) {
  std::vector<Repair> repairs;
  const auto is_open = [&](const Variable& one) {
    return one.initial_constant && ModelNumber(inputs, *one.initial_constant) && !IsBound(draft, one);
  };
  if (inputs.envelope.has_operations || std::ranges::none_of(inputs.variables, is_open)) return repairs;
  for (const LoggedField& field : choices.FieldsOf(draft.rules)) {
    for (const Candidate& candidate : field.candidates) {
      if (field.role != LoggedField::Role::kUnnamed || !candidate.is_value_after_step()) continue;
      for (const auto& [rule, binding] : candidate.by_rule)
        AddInitialConstants(inputs, draft, rule, binding, line_count, repairs);
    }
  }
  std::ranges::stable_sort(repairs, {}, &Repair::cost);
  return repairs;
}

void WithdrawInitialConstant(const Inputs& inputs, const Binding& binding, std::size_t held, Draft& draft) {
  if (binding.variable != nullptr && binding.variable->initial_constant && held < kConfirmingLinesMin)
    draft.fitted_constants.erase(inputs.spec().constants[binding.variable->initial_constant->index].name);
}

std::vector<Repair> ValueRepairs(const Inputs& inputs, const Draft& draft, const Failure& failure) {
  std::vector<Repair> repairs;
  // A first result that nobody wrote is a usual bug of a history.
  if (!failure.rule || inputs.envelope.has_operations) return repairs;
  if (!failure.binding) AddLargerBounds(inputs, draft, failure, draft.rules[*failure.rule], repairs);
  if (!failure.outcome.is_violation()) return repairs;
  const std::vector<Binding>& bindings = draft.rules[*failure.rule].bindings;
  for (std::size_t b = 0; b < bindings.size(); ++b) {
    if (failure.binding.value_or(b) == b && bindings[b].variable != nullptr && bindings[b].values.column != nullptr)
      ValueFitter(inputs, draft, failure, bindings[b], repairs).Run();
  }
  return repairs;
}

}  // namespace kelpie::init
