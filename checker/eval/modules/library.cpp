#include "checker/eval/modules/library.h"

#include <bit>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/functions.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/expr/rules.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/modules/standard.h"
#include "checker/eval/reading_order.h"
#include "checker/value/model_value.h"
#include "tla/resolve/builtins.h"

namespace kelpie::eval {

Operands::Operands(Interpreter& in, NodeId at, const Node& node, Value* frame)
    : in_(in), at_(at), builtin_(in.code().builtins[node.a]), nodes_(in.code().list(node)), frame_(frame) {}

std::string_view Operands::name() const { return resolve::InfoOf(builtin_).text; }

const EvalOptions& Operands::options() const { return in_.options(); }

const program::Program& Operands::program() const { return in_.program(); }

FileValues& Operands::files() { return in_.runtime().files(); }

void Operands::Fail(ErrorKind kind, std::string message, std::string hint) {
  in_.Fail(kind, std::move(message), at_, std::move(hint));
}

void Operands::Expected(std::size_t i, const char* what, const Value& found) {
  in_.Fail(ErrorKind::kType, std::string(name()) + " expects " + what + ", found " + ToString(found), nodes_[i]);
}

Value Operands::Any(std::size_t i) {
  Value value = in_.Finite(nodes_[i], frame_);
  in_.CountWork(value.size() / 2);  // most operators look at each item
  NoteSize(value.size());
  return value;
}

Value Operands::Set(std::size_t i) {
  Value value = Any(i);
  if (!value.is_set()) Expected(i, "a set", value);
  return value;
}

Value Operands::Function(std::size_t i) {
  Value value = Any(i);
  if (!value.is_function()) Expected(i, "a function", value);
  return value;
}

Value Operands::Applicable(std::size_t i) {
  Value value = in_.Eval(nodes_[i], frame_);
  if (!value.is_function() && !value.is_lazy()) Expected(i, "a function", value);
  return value;
}

Value Operands::Sequence(std::size_t i) {
  Value value = Any(i);
  if (!value.is_sequence()) Expected(i, "a sequence", value);
  return value;
}

Value Operands::SequenceOrText(std::size_t i) {
  Value value = Any(i);
  if (!value.is_sequence() && value.kind() != ValueKind::kString) Expected(i, "a sequence or string", value);
  return value;
}

Value Operands::Record(std::size_t i) {
  Value value = Any(i);
  const bool is_empty = value.is_function() && value.size() == 0;
  if (!is_empty && !value.is_record()) Expected(i, "a record", value);
  return value;
}

std::string Operands::Text(std::size_t i) {
  const Value value = Any(i);
  if (value.kind() != ValueKind::kString) Expected(i, "a string", value);
  return value.symbol().text();
}

std::int64_t Operands::Int(std::size_t i) {
  const Value value = Any(i);
  if (!value.is_integer()) Expected(i, "an integer", value);
  return in_.SmallInt(value, at_);
}

bool Operands::Bool(std::size_t i) {
  const Value value = Any(i);
  if (!value.is_bool()) Expected(i, "TRUE or FALSE", value);
  return value.as_bool();
}

Value Operands::Call(std::size_t i, std::initializer_list<const Value*> args) {
  return eval::CallLambda(in_, nodes_[i], frame_, args);
}

bool Operands::Test(std::size_t i, std::initializer_list<const Value*> args) {
  const Value value = Call(i, args);
  if (!value.is_bool()) Expected(i, "an operator that gives TRUE or FALSE", value);
  return value.as_bool();
}

bool Operands::Each(std::size_t i, ElementVisitor visit) { return eval::ForEach(in_, nodes_[i], frame_, visit); }

bool Operands::IsIn(std::size_t i, const Value& element) {
  return eval::Contains(in_, nodes_[i], frame_, element, nodes_[i]);
}

bool Operands::Equal(const Value& a, const Value& b) { return in_.EqualValues(a, b, at_); }

bool Operands::Contains(const Value& set, const Value& element) { return eval::ContainsValue(in_, set, element, at_); }

Value Operands::Apply(const Value& function, const Value& argument) {
  if (function.is_lazy()) return eval::ApplyRule(in_, function, argument, at_);
  return eval::ApplyTo(in_, function, argument, at_);
}

bool Operands::Refuse(const Value& value, const char* what) {
  if (!IsUntypedModelValue(value)) eval::FailMember(in_, value, what, at_);
  return false;
}

Value Operands::MakeSet(std::vector<Value> elements) {
  CheckSize(elements.size());
  return eval::SetOf(in_, std::move(elements), at_);
}

std::vector<std::size_t> Operands::OrderAsRead(std::span<const Value> elements) {
  return eval::OrderAsRead(in_.program().words_as_read, elements);
}

Value Operands::MakeFunction(std::vector<std::pair<Value, Value>> entries) {
  std::vector<Value> keys;
  keys.reserve(entries.size());
  for (const auto& [key, value] : entries) keys.push_back(key);
  const Value domain = MakeSet(std::move(keys));
  std::map<Value, const Value*, ValueLess> by_key;
  for (const auto& [key, value] : entries) by_key.emplace(key, &value);
  ValueBuilder values(domain.size());
  for (const Value& key : domain.items()) values.Add(*by_key.at(key));
  return values.TakeFunction(domain);
}

Value Operands::IntegerOf(const Value& value) {
  if (!value.is_integer()) Fail(ErrorKind::kType, std::string(name()) + " expects integers, found " + ToString(value));
  return value;
}

std::int64_t Operands::IntOf(const Value& value) { return in_.SmallInt(IntegerOf(value), at_); }

bool Operands::BoolOf(const Value& value) {
  if (!value.is_bool())
    Fail(ErrorKind::kType, std::string(name()) + " expects TRUE or FALSE, found " + ToString(value));
  return value.as_bool();
}

std::int64_t Operands::Plus(std::int64_t a, std::int64_t b) { return IntOf(Plus(Value::Int(a), Value::Int(b))); }

Value Operands::Plus(const Value& a, const Value& b) { return in_.ArithmeticOn(Opcode::kPlus, a, b, at_); }

std::int64_t Operands::Times(std::int64_t a, std::int64_t b) { return IntOf(Times(Value::Int(a), Value::Int(b))); }

Value Operands::Times(const Value& a, const Value& b) { return in_.ArithmeticOn(Opcode::kTimes, a, b, at_); }

void Operands::CheckSize(std::size_t size) { eval::CheckSize(in_, size, at_); }

std::int64_t LengthOf(const Value& value) {
  return static_cast<std::int64_t>(value.kind() == ValueKind::kString ? value.symbol().text().size() : value.size());
}

Value PartOf(Operands& o, const Value& value, std::int64_t from, std::int64_t to) {
  const bool is_text = value.kind() == ValueKind::kString;
  if (from > to) return is_text ? Value::String("") : Value::Sequence({});
  if (from < 1 || to > LengthOf(value)) {
    o.Fail(ErrorKind::kOutsideDomain, std::string(o.name()) + " would take places " + std::to_string(from) + " to " +
                                          std::to_string(to) + " of a sequence of length " +
                                          std::to_string(LengthOf(value)));
  }
  const auto first = static_cast<std::size_t>(from - 1);
  const auto size = static_cast<std::size_t>(to - from + 1);
  if (is_text) return Value::String(value.symbol().text().substr(first, size));
  return value.Slice(first, size);
}

std::vector<Value> ItemsAtBits(std::span<const Value> items, std::uint64_t bits) {
  std::vector<Value> picked;
  picked.reserve(items.size());
  for (; bits != 0; bits &= bits - 1) picked.push_back(items[static_cast<std::size_t>(std::countr_zero(bits))]);
  return picked;
}

Value Join(Operands& o, const Value& left, const Value& right) {
  if (left.kind() == ValueKind::kString && right.kind() == ValueKind::kString)
    return Value::String(left.symbol().text() + right.symbol().text());
  if (!left.is_sequence() || !right.is_sequence()) {
    o.Fail(ErrorKind::kType, std::string(o.name()) + " would put " + ToString(left) + " and " + ToString(right) +
                                 " together, which are not two sequences");
  }
  return Concatenated(left, right);
}

const LibraryTable& Library() {
  static const LibraryTable table = [] {
    LibraryTable made;
    AddSets(made);
    AddFunctions(made);
    AddSequences(made);
    AddSubsequences(made);
    AddNumbers(made);
    AddRelations(made);
    AddOrders(made);
    AddGraphs(made);
    AddClocks(made);
    AddFiles(made);
    AddJson(made);
    AddDiagrams(made);
    AddPictures(made);
    AddKelpie(made);
    return made;
  }();
  return table;
}

Value EvalLibrary(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const Builtin builtin = in.code().builtins[node.a];
  const LibraryFunction function = Library().Function(builtin);
  if (function == nullptr) {
    const resolve::BuiltinInfo& info = resolve::InfoOf(builtin);
    in.Fail(ErrorKind::kUnsupported,
            std::string(info.text) + " of module " + std::string(info.module) + " cannot be evaluated", id,
            "docs/tlc.md lists the operators of community modules that cannot be evaluated");
  }
  Operands operands(in, id, node, f);
  return function(operands);
}

// Requires: a described set.
bool IsFiniteLibrarySet(Interpreter& in, const Node& node, Value* f) {
  const Builtin builtin = in.code().builtins[node.a];
  if (builtin == Builtin::kGraphPath || builtin == Builtin::kUndirectedPath) return false;
  for (const NodeId part : in.code().list(node)) {
    if (in.node(part).is_described() && !IsFinite(in, part, f)) return false;
  }
  return true;
}

bool IsAskedLibrarySet(const Interpreter& in, const Node& node) {
  return Library().Member(in.code().builtins[node.a]) != nullptr;
}

// Asked where the module says how; listed otherwise.
bool InLibrarySet(Interpreter& in, NodeId id, const Node& node, Value* f, const Value& value, NodeId at) {
  const LibraryMember member = Library().Member(in.code().builtins[node.a]);
  if (member == nullptr) return ContainsValue(in, in.Eval(id, f), value, at);
  Operands operands(in, id, node, f);
  return member(operands, value);
}

}  // namespace kelpie::eval
