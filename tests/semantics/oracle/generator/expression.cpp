#include "tests/semantics/oracle/generator/expression.h"

#include <algorithm>

namespace kelpie::oracle {

namespace {

const std::string& UsualFormat(Op op) {
  static const std::map<Op, std::string> formats = {{Op::kAdd, "($0 + $1)"},
                                                    {Op::kSubtract, "($0 - $1)"},
                                                    {Op::kModulo, "($0 % $1)"},
                                                    {Op::kMix, "Mix($0, $1)"},
                                                    {Op::kLess, "($0 < $1)"},
                                                    {Op::kEqual, "($0 = $1)"},
                                                    {Op::kNot, "(~$0)"},
                                                    {Op::kAnd, R"(($0 /\ $1))"},
                                                    {Op::kIf, "(IF $0 THEN $1 ELSE $2)"},
                                                    {Op::kIn, R"(($0 \in $1))"},
                                                    {Op::kInsert, R"(($0 \cup {$1}))"},
                                                    {Op::kErase, R"(($0 \ {$1}))"},
                                                    {Op::kCardinality, "Cardinality($0)"},
                                                    {Op::kAt, "$0[$1]"},
                                                    {Op::kExcept, "[$0 EXCEPT ![$1] = $2]"},
                                                    {Op::kAppend, "Append($0, $1)"},
                                                    {Op::kPrepend, "Prepend($0, $1)"},
                                                    {Op::kTail, "Tail($0)"},
                                                    {Op::kLength, "Len($0)"}};
  return formats.at(op);
}

Value FloorModulo(std::int64_t a, std::int64_t b) { return Value::Int((a % b + b) % b); }

Value EvaluateCollection(Op op, const std::vector<Value>& operands) {
  std::vector<Value> items = operands[0].items();
  switch (op) {
    case Op::kInsert:
    case Op::kAppend: items.push_back(operands[1]); break;
    case Op::kErase: std::erase(items, operands[1]); break;
    case Op::kPrepend: items.insert(items.begin(), operands[1]); break;
    case Op::kTail: items.erase(items.begin()); break;
    default: return Value::Int(static_cast<std::int64_t>(items.size()));
  }
  return operands[0].is_sequence() ? Value::Sequence(items) : Value::Set(items);
}

}  // namespace

Value Evaluate(const Expression& expression, const Environment& environment) {
  std::vector<Value> v;
  v.reserve(expression.operands.size());
  for (const Expression& operand : expression.operands) v.push_back(Evaluate(operand, environment));
  switch (expression.op) {
    case Op::kLiteral: return expression.literal;
    case Op::kVariable:
    case Op::kLocal: return environment.at(expression.name);
    case Op::kAdd: return Value::Int(v[0].number() + v[1].number());
    case Op::kSubtract: return Value::Int(v[0].number() - v[1].number());
    case Op::kModulo: return FloorModulo(v[0].number(), v[1].number());
    case Op::kMix: return FloorModulo(2 * v[0].number() - v[1].number(), 3);
    case Op::kLess: return Value::Bool(v[0].number() < v[1].number());
    case Op::kEqual: return Value::Bool(v[0] == v[1]);
    case Op::kNot: return Value::Bool(v[0].number() == 0);
    case Op::kAnd: return Value::Bool(v[0].number() != 0 && v[1].number() != 0);
    case Op::kIf: return v[0].number() != 0 ? v[1] : v[2];
    case Op::kIn: return Value::Bool(v[1].Contains(v[0]));
    case Op::kAt: return *v[0].Apply(v[1]);
    case Op::kExcept: return v[0].With(v[1], v[2]);
    default: return EvaluateCollection(expression.op, v);
  }
}

std::string Print(const Expression& expression, const Spelling& spelling) {
  if (expression.op == Op::kVariable) return spelling.variable_prefix + expression.name;
  if (expression.operands.empty()) {
    const std::string text = expression.op == Op::kLocal ? expression.name : expression.literal.ToTla();
    const auto other = spelling.texts.find(text);
    return other == spelling.texts.end() ? text : other->second;
  }
  std::vector<std::string> operands;
  operands.reserve(expression.operands.size());
  for (const Expression& operand : expression.operands) operands.push_back(Print(operand, spelling));
  const auto other = spelling.formats.find(expression.op);
  return Format(other == spelling.formats.end() ? UsualFormat(expression.op) : other->second, operands);
}

std::string Format(const std::string& format, const std::vector<std::string>& arguments) {
  std::string text;
  for (std::size_t i = 0; i < format.size(); ++i) {
    text += format[i] == '$' ? arguments.at(format.at(++i) - '0') : std::string(1, format[i]);
  }
  return text;
}

}  // namespace kelpie::oracle
