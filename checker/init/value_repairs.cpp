#include "checker/init/value_repairs.h"

#include <algorithm>

#include "checker/init/costs.h"
#include "checker/init/module_text.h"
#include "checker/init/names.h"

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
    if (fields.size() == elements.fields.size()) return "[" + Listed(fields) + "]";
  }
  return "";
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
    if (logged_ != nullptr && (logged_->kind() == trace::ValueKind::kInt || IntegerOf(logged_->text())))
      number_ = GreatestOf(binding.values.column->Among({failure.line}));
  }

  void Run() {
    if (seen_.line_count < kConfirmingLinesMin) return;
    for (const auto& [constant, model] : inputs_.program().model->constants) {
      if (model.term && model.term->kind == resolve::ModelTerm::Kind::kInt &&
          std::in_range<std::int32_t>(model.term->integer))
        FitConstant(constant, model.term->integer);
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

  // A line that occurs once, before the failure, may state the value.
  [[nodiscard]] ConstantOrigin OriginOf(const trace::Value& value) const {
    ConstantOrigin origin{ConstantOrigin::Form::kStated, {}, value};
    for (const Kind& kind : draft_.kinds->all) {
      if (kind.lines.size() > 1 || kind.lines[0] >= failure_.line) continue;
      for (const Column& column : kind.columns) {
        if (column.values.begin()->second == value) origin.fields.push_back({&kind, &column});
      }
    }
    if (origin.fields.size() > 1) origin.fields.clear();
    return origin;
  }

  void FitConstant(resolve::ConstantId constant, std::int64_t given) {
    const std::string& name = inputs_.spec().constants[constant.index].name;
    if (draft_.fitted_constants.contains(name)) return;
    const std::string reason = "the logged state at " + inputs_.sample.lines[failure_.line].place + " needs it";
    const auto uses_it = [&](const Action& one) {
      return one.words.contains(name) && binding_.variable->IsWrittenBy(one);
    };
    const bool is_first_value = seen_.is_first && binding_.variable->initial_constant == constant;
    const bool is_operand = failure_.binding && std::ranges::any_of(inputs_.actions, uses_it);
    if (is_first_value || (is_operand && failure_.held == 0 && failure_.outcome.excess)) {
      for (const std::int64_t number : FirstNumbers(given)) {
        const trace::Value value = trace::Value::Int(number);
        Add(cost::kConstant).fitted_constants[name] = {name, value, reason, OriginOf(value)};
      }
    }
    // A counter that wraps around in the model, and not as early in the run.
    FieldValues values = binding_.values;
    const std::optional<std::int64_t> greatest = GreatestOf(*values.column);
    if (!is_operand || !greatest || *greatest < given || !IsModulus(constant)) return;
    if (values.column->as_integer) values.column = values.column->as_integer.get();
    Add(cost::kConstant).fitted_constants[name] = {
        name,
        trace::Value::Int(*greatest + 1),
        reason,
        {ConstantOrigin::Form::kGreatest, {values}, trace::Value::Int(given), 1}};
  }

  [[nodiscard]] bool IsModulus(resolve::ConstantId constant) const {
    return std::ranges::any_of(inputs_.spec().exprs, [&](const resolve::Expr& e) {
      if (e.kind != resolve::ExprKind::kBuiltin || e.builtin != resolve::Builtin::kMod) return false;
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
          AddStart(slot, "<<" + Listed(std::vector<std::string>(length, item)) + ">>", cost::kStart);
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

}  // namespace

std::vector<Repair> ValueRepairs(const Inputs& inputs, const Draft& draft, const Failure& failure) {
  std::vector<Repair> repairs;
  // A first result that nobody wrote is a usual bug of a history.
  if (!failure.rule || inputs.envelope.has_operations || !failure.outcome.is_violation()) return repairs;
  const std::vector<Binding>& bindings = draft.rules[*failure.rule].bindings;
  for (std::size_t b = 0; b < bindings.size(); ++b) {
    if (failure.binding.value_or(b) == b && bindings[b].variable != nullptr && bindings[b].values.column != nullptr)
      ValueFitter(inputs, draft, failure, bindings[b], repairs).Run();
  }
  return repairs;
}

}  // namespace kelpie::init
