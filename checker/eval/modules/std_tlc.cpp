// Operators of the modules TLC, TLCExt and Reals, and the dispatch to those of all other modules.
#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/eval/analysis/comparisons.h"
#include "checker/eval/expr/functions.h"
#include "checker/eval/expr/rules.h"
#include "checker/eval/expr/set_operations.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/modules/standard.h"
#include "checker/eval/running.h"
#include "tla/resolve/builtins.h"

namespace kelpie::eval {

namespace {

Value MergeFunctions(Interpreter& in, const Value& left, const Value& right, NodeId at) {
  if (!left.is_function() || !right.is_function()) in.Fail(ErrorKind::kType, "@@ expects two functions", at);
  // A few entries of a large function that are put right, or added: what a map is changed by.
  constexpr std::size_t kFew = 8;
  if (left.size() <= kFew && left.size() < right.size()) {
    Value changed = right;
    for (std::size_t i = 0; i < left.size(); ++i) {
      const std::size_t place = right.IndexOf(left.Key(i));
      if (place == Value::kNowhere) break;
      changed = changed.WithItem(place, left.item(i));
      if (i + 1 == left.size()) return changed;
    }
  }
  const bool is_left_few = left.size() <= kFew;
  const Value& few = is_left_few ? left : right;
  const Value& many = is_left_few ? right : left;
  if (few.size() <= kFew && many.size() > Value::kBlockMax && (few.size() == 0 || Equal(few.Key(0), many.Key(0)))) {
    Value grown = many;
    for (std::size_t i = 0; i < few.size(); ++i) {
      const std::size_t place = grown.IndexOf(few.Key(i));
      if (place == Value::kNowhere) {
        grown = grown.WithEntry(few.Key(i), few.item(i));
      } else if (is_left_few) {
        grown = grown.WithItem(place, few.item(i));
      }
    }
    CheckSize(in, grown.size(), at);
    return grown;
  }
  const Value left_domain = left.Domain();
  const Value right_domain = right.Domain();
  std::optional<Value> domain = Combine(Opcode::kUnion, right_domain, left_domain);
  if (!domain) {
    std::vector<Value> keys(left_domain.items().begin(), left_domain.items().end());
    keys.insert(keys.end(), right_domain.items().begin(), right_domain.items().end());
    domain = SetOf(in, std::move(keys), at);  // tells why not
  }
  CheckSize(in, domain->size(), at);
  ValueBuilder values(domain->size());
  const std::span<const Value> left_keys = left_domain.items();
  const std::span<const Value> right_keys = right_domain.items();
  std::size_t next_left = 0;
  std::size_t next = 0;  // of the right one
  for (const Value& key : domain->items()) {
    const bool is_left = next_left < left_keys.size() && Same(left_keys[next_left], key);
    const bool is_right = next < right_keys.size() && Same(right_keys[next], key);
    values.Add(is_left ? left.item(next_left) : right.item(next));
    next_left += is_left ? 1 : 0;
    next += is_right ? 1 : 0;
  }
  return values.TakeFunction(*domain);
}

Value Permutations(Interpreter& in, const Value& set, NodeId at) {
  constexpr std::size_t kBaseMax = 9;  // 10! is beyond the limit of a set
  if (set.size() > kBaseMax) CheckSize(in, SIZE_MAX, at);
  std::vector<Value> image(set.items().begin(), set.items().end());
  std::vector<Value> all;
  do {
    all.push_back(Value::Function(set, image));
  } while (std::next_permutation(image.begin(), image.end(), ValueLess()));
  return SetOf(in, std::move(all), at);
}

Value SortSequence(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const auto args = in.code().list(node);
  const Value value = SequenceArgument(in, args[0], f, "SortSeq");
  std::vector<Value> items;
  // Insertion keeps equal items in order and needs no strict weak ordering from the user.
  for (const Value& item : value.items()) {
    auto at = items.end();
    while (at != items.begin()) {
      const Value before = CallLambda(in, args[1], f, {&item, &*(at - 1)});
      if (!before.is_bool()) in.Fail(ErrorKind::kType, "the order of SortSeq gave " + ToString(before), id);
      if (!before.as_bool()) break;
      --at;
    }
    items.insert(at, item);
  }
  return Value::Sequence(std::move(items));
}

// What TLC says of an argument of the wrong kind, and of Assert, as it is said here; other texts stay. Specifications
// that test operators expect TLC's words.
std::string InOurWords(const std::string& text) {
  constexpr std::string_view kAssert = "The first argument of Assert evaluated to FALSE; the second argument was:\n";
  constexpr std::string_view kOf = "argument of ";
  constexpr std::string_view kShouldBe = " should be a";
  constexpr std::string_view kButIs = ", but instead it is:\n";
  if (text.starts_with(kAssert)) return "the assertion is false: " + text.substr(kAssert.size());
  const std::size_t of = text.find(kOf);
  const std::size_t should_be = text.find(kShouldBe, of);
  const std::size_t but_is = text.find(kButIs, should_be);
  if (!text.starts_with("The ") || but_is == std::string::npos) return text;
  const std::size_t name = of + kOf.size();
  const std::size_t kind = should_be + kShouldBe.size();
  return text.substr(name, should_be - name) + " expects a" + text.substr(kind, but_is - kind) + ", found " +
         text.substr(but_is + kButIs.size());
}

// Does evaluating the node end in an error whose text is `text`? Any other outcome is FALSE.
bool ErrsWith(Interpreter& in, NodeId id, Value* f, const Value& text) {
  const Context saved = in.now();
  try {
    (void)in.Finite(id, f);
  } catch (const EvalFailure& failure) {
    in.now() = saved;
    if (text.kind() != ValueKind::kString) return false;
    const std::string& expected = text.symbol().text();
    return failure.error.message == expected || failure.error.message == InOurWords(expected);
  }
  return false;
}

// What a definition without parameters is in the present state.
Value DefinitionNamed(Interpreter& in, const Value& name, NodeId id) {
  const auto known = name.kind() == ValueKind::kString ? in.spec().FindDefinition(name.symbol().text()) : std::nullopt;
  if (!known || !in.spec().definition(*known).parameters.empty())
    in.Fail(ErrorKind::kType,
            "TLCEvalDefinition expects the name of a definition without parameters, found " + ToString(name), id);
  const auto present = [&](const Value* values) { return State(values, values + in.spec().variables.size()); };
  const bool has_next =
      in.now().next != nullptr && std::count(in.now().assigned, in.now().assigned + in.spec().variables.size(), 0) == 0;
  const State state = in.now().state != nullptr ? present(in.now().state) : State();
  const State next = has_next ? present(in.now().next) : State();
  Result<Value> value =
      in.Evaluate(in.program().Body(*known), in.now().state != nullptr ? &state : nullptr, has_next ? &next : nullptr);
  if (!value.ok()) throw EvalFailure{value.error()};
  return std::move(value.value());
}

[[gnu::noinline]] Value EvalExtension(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const auto args = in.code().list(node);
  const Builtin builtin = in.code().builtins[node.a];
  switch (builtin) {
    case Builtin::kDivide: {
      const Value a = in.Integer(args[0], f);
      const Value b = in.Integer(args[1], f);
      Value quotient = in.ArithmeticOn(Opcode::kDiv, a, b, id);
      if (!in.ArithmeticOn(Opcode::kTimes, quotient, b, id).is_same_object(a))
        in.Fail(ErrorKind::kArithmetic, ShortText(a) + " / " + ShortText(b) + " is no integer", id,
                "of the reals, only integers are values here");
      return quotient;
    }
    case Builtin::kInfinity:
      in.Fail(ErrorKind::kUnsupported, "Infinity is no value", id, "of the reals, only integers are values here");
    case Builtin::kAssertEq: {
      const Value a = in.Finite(args[0], f);
      const Value b = in.Finite(args[1], f);
      const bool is_equal = in.EqualValues(a, b, id);
      if (!is_equal && in.options().print) in.options().print("AssertEq: " + ToString(a) + " and " + ToString(b));
      return Value::Bool(is_equal);
    }
    case Builtin::kAssertError: return Value::Bool(ErrsWith(in, args[1], f, in.Finite(args[0], f)));
    case Builtin::kRandomSubset:
    case Builtin::kRandomSetOfSubsets:
    case Builtin::kTestRandomSetOfSubsets: return EvalRandom(in, id, node, f);
    case Builtin::kJavaTime:
      if (in.options().outside == nullptr) in.Fail(ErrorKind::kUnsupported, "JavaTime: no clock is known here", id);
      in.runtime().NoteSampled(in.SpanOf(id));
      return Value::Int(in.options().outside->Seconds() & 0x7fffffff);
    case Builtin::kTlcDefer: return Value::Bool(true);                                  // `later or never` is never
    case Builtin::kPickSuccessor: (void)in.Test(args[0], f); return Value::Bool(true);  // nobody is asked
    case Builtin::kTlcEvalDefinition: return DefinitionNamed(in, in.Finite(args[0], f), id);
    case Builtin::kTlcModelValue: {
      const Value name = in.Finite(args[0], f);
      if (name.kind() != ValueKind::kString)
        in.Fail(ErrorKind::kType, "TLCModelValue expects a string, found " + ToString(name), id);
      return Value::ModelValue(name.symbol().text());
    }
    case Builtin::kTlcNoOp:
    case Builtin::kTlcCache: return in.Finite(args[0], f);
    case Builtin::kTlcFp: return Value::Int(static_cast<std::int64_t>(in.Finite(args[0], f).hash() & 0x7fffffff));
    case Builtin::kTlcSet: {
      const Value key = in.Finite(args[0], f);
      const Value value = in.Finite(args[1], f);
      if (!TlcRuntime::IsRegister(key)) {
        in.runtime().SetRunning(key, value, id);
      } else {
        const bool is_setting = key.kind() == ValueKind::kString && key.symbol().text().starts_with("-D");
        in.runtime().SetRegister(key, is_setting ? Value::String(ToString(value)) : value);
      }
      return Value::Bool(true);
    }
    case Builtin::kTlcGet:
    case Builtin::kTlcGetOrDefault: {
      const Value key = in.Finite(args[0], f);
      if (const Value* known = in.runtime().Register(key)) return *known;
      if (builtin == Builtin::kTlcGetOrDefault) return in.Finite(args[1], f);
      return in.runtime().RunningValue(key, args.size() > 1, id);
    }
    case Builtin::kTrace: return in.runtime().TraceValue(id);
    case Builtin::kCounterExample: return CounterExampleOf(in.options().running.get());
    case Builtin::kToTrace: {
      const Value example = in.Finite(args[0], f);
      if (std::optional<Value> states = StatesOf(example)) return *std::move(states);
      in.Fail(ErrorKind::kType, "ToTrace expects a CounterExample, found " + ToString(example), id);
    }
    case Builtin::kTeTrace:
    case Builtin::kTePosition: {
      const RunningExploration* running = in.options().running.get();
      if (args.empty() || running == nullptr || !running->level) return in.runtime().ToolboxValue(builtin, id);
      // In what stands for _TETrace in the model file, the place of the present state.
      const std::uint64_t size = SequenceArgument(in, args[0], f, "_TEPosition").size();
      return Value::Int(static_cast<std::int64_t>(std::max<std::uint64_t>(1, std::min(*running->level, size))));
    }
    case Builtin::kTlcGetAndSet: {
      const Value key = in.Finite(args[0], f);
      if (!TlcRuntime::IsRegister(key))
        in.Fail(ErrorKind::kType, "TLCGetAndSet expects a register, found " + ToString(key), id);
      const Value* known = in.runtime().Register(key);
      Value old = known != nullptr ? *known : in.Finite(args[3], f);
      const Value given = in.Finite(args[2], f);
      in.runtime().SetRegister(key, CallLambda(in, args[1], f, {&old, &given}));
      return old;
    }
    default: return EvalBagOperator(in, id, node, f);
  }
}

}  // namespace

Value EvalModuleOperator(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const auto print = [&in](const std::string& text) {
    if (in.options().print) in.options().print(text);
  };
  const auto args = in.code().list(node);
  // An interval that is written down is told as it is written, as by TLC.
  const auto text_of = [&](NodeId told) {
    NodeId at = SetBehind(in.code(), told);
    while (in.node(at).op == Opcode::kMemo) at = SetBehind(in.code(), in.node(at).b);
    if (in.node(at).op != Opcode::kInterval) return ToString(in.Finite(told, f));
    const Value low = in.Integer(in.node(at).a, f);
    const Value high = in.Integer(in.node(at).b, f);
    return Compare(low, high) > 0 ? "{}" : ToString(low) + ".." + ToString(high);
  };
  switch (in.code().builtins[node.a]) {
    case Builtin::kMakeFunction: {
      const Value key = in.Finite(args[0], f);
      return Value::Function(Value::SetFromSorted({key}), {in.Finite(args[1], f)});
    }
    case Builtin::kMergeFunctions: {
      const Value left = in.Finite(args[0], f);
      return MergeFunctions(in, left, in.Finite(args[1], f), id);
    }
    case Builtin::kPermutations: return Permutations(in, FiniteSet(in, args[0], f), id);
    case Builtin::kSortSeq: return SortSequence(in, id, node, f);
    case Builtin::kPrint: {
      const Value text = in.Finite(args[0], f);
      Value value = in.Finite(args[1], f);
      print(ToString(text) + "  " + ToString(value));
      return value;
    }
    case Builtin::kPrintT: print(text_of(args[0])); return Value::Bool(true);
    case Builtin::kAssert:
      if (!in.Test(args[0], f)) {
        const std::string subject = ToString(in.Finite(args[1], f));
        throw EvalFailure{{.kind = ErrorKind::kAssert,
                           .message = "the assertion is false: " + subject,
                           .span = in.SpanOf(id),
                           .subject = subject}};
      }
      return Value::Bool(true);
    case Builtin::kToString: return Value::String(text_of(args[0]));
    case Builtin::kTlcEval: return in.Finite(args[0], f);
    case Builtin::kRandomElement: return EvalRandom(in, id, node, f);
    default: break;
  }
  if (!resolve::IsLibrary(in.code().builtins[node.a])) return EvalExtension(in, id, node, f);
  return node.is_described() && !IsFinite(in, id, f) ? MakeLazy(in, id, f) : EvalLibrary(in, id, node, f);
}

}  // namespace kelpie::eval
