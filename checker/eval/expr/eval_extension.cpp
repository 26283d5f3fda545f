// Operators of TLCExt and Reals, and the registers of TLCGet and TLCSet.
#include <algorithm>
#include <string>
#include <string_view>

#include "checker/eval/running.h"
#include "checker/eval/scopes.h"
#include "tla/resolve/builtins.h"

namespace kelpie::eval {
namespace {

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

}  // namespace

const Value* Machine::Register(const Value& key) const {
  const auto found = registers_.find(key);
  return found != registers_.end() ? &found->second : nullptr;
}

// Does evaluating the node end in an error whose text is `text`? Any other outcome is FALSE.
bool Machine::ErrsWith(NodeId id, Value* f, const Value& text) {
  const Context saved = now_;
  try {
    (void)Finite(id, f);
  } catch (const EvalFailure& failure) {
    now_ = saved;
    if (text.kind() != ValueKind::kString) return false;
    const std::string& expected = text.symbol().text();
    return failure.error.message == expected || failure.error.message == InOurWords(expected);
  }
  return false;
}

// What a definition without parameters is in the present state.
Value Machine::DefinitionNamed(const Value& name, NodeId id) {
  const auto known = name.kind() == ValueKind::kString ? spec_.FindDefinition(name.symbol().text()) : std::nullopt;
  if (!known || !spec_.definition(*known).parameters.empty())
    Fail(ErrorKind::kType,
         "TLCEvalDefinition expects the name of a definition without parameters, found " + ToString(name), id);
  const auto present = [&](const Value* values) { return State(values, values + spec_.variables.size()); };
  const bool has_next =
      now_.next != nullptr && std::count(now_.assigned, now_.assigned + spec_.variables.size(), 0) == 0;
  const State state = now_.state != nullptr ? present(now_.state) : State();
  const State next = has_next ? present(now_.next) : State();
  Result<Value> value =
      Evaluate(program_.Body(*known), now_.state != nullptr ? &state : nullptr, has_next ? &next : nullptr);
  if (!value.ok()) throw EvalFailure{value.error()};
  return std::move(value.value());
}

Value Machine::EvalExtension(NodeId id, const Node& node, Value* f) {
  const auto args = code_->list(node);
  const Builtin builtin = code_->builtins[node.a];
  switch (builtin) {
    case Builtin::kDivide: {
      const std::int64_t a = Int(args[0], f);
      const std::int64_t b = Int(args[1], f);
      if (b == 0) Fail(ErrorKind::kArithmetic, "division by zero", id);
      if (a % b != 0)
        Fail(ErrorKind::kArithmetic, std::to_string(a) + " / " + std::to_string(b) + " is no integer", id,
             "of the reals, only integers are values here");
      return Value::Int(ArithmeticOn(Opcode::kDiv, a, b, id));
    }
    case Builtin::kInfinity:
      Fail(ErrorKind::kUnsupported, "Infinity is no value", id, "of the reals, only integers are values here");
    case Builtin::kAssertEq: {
      const Value a = Finite(args[0], f);
      const Value b = Finite(args[1], f);
      const bool is_equal = EqualValues(a, b, id);
      if (!is_equal && options_.print) options_.print("AssertEq: " + ToString(a) + " and " + ToString(b));
      return Value::Bool(is_equal);
    }
    case Builtin::kAssertError: return Value::Bool(ErrsWith(args[1], f, Finite(args[0], f)));
    case Builtin::kRandomSubset:
    case Builtin::kRandomSetOfSubsets:
    case Builtin::kTestRandomSetOfSubsets: return EvalRandom(id, node, f);
    case Builtin::kJavaTime:
      if (options_.outside == nullptr) Fail(ErrorKind::kUnsupported, "JavaTime: no clock is known here", id);
      NoteSampled(SpanOf(id));
      return Value::Int(options_.outside->Seconds() & 0x7fffffff);
    case Builtin::kTlcDefer: return Value::Bool(true);                               // `later or never` is never
    case Builtin::kPickSuccessor: (void)Test(args[0], f); return Value::Bool(true);  // nobody is asked
    case Builtin::kTlcEvalDefinition: return DefinitionNamed(Finite(args[0], f), id);
    case Builtin::kTlcModelValue: {
      const Value name = Finite(args[0], f);
      if (name.kind() != ValueKind::kString)
        Fail(ErrorKind::kType, "TLCModelValue expects a string, found " + ToString(name), id);
      return Value::ModelValue(name.symbol().text());
    }
    case Builtin::kTlcNoOp:
    case Builtin::kTlcCache: return Finite(args[0], f);
    case Builtin::kTlcFp: return Value::Int(static_cast<std::int64_t>(Finite(args[0], f).hash() & 0x7fffffff));
    case Builtin::kTlcSet: {
      const Value key = Finite(args[0], f);
      const Value value = Finite(args[1], f);
      if (!IsRegister(key)) {
        SetRunning(key, value, id);
      } else {
        registers_[key] = key.kind() == ValueKind::kString && key.symbol().text().starts_with("-D")
                              ? Value::String(ToString(value))
                              : value;
      }
      return Value::Bool(true);
    }
    case Builtin::kTlcGet:
    case Builtin::kTlcGetOrDefault: {
      const Value key = Finite(args[0], f);
      if (const Value* known = Register(key)) return *known;
      if (builtin == Builtin::kTlcGetOrDefault) return Finite(args[1], f);
      return RunningValue(key, args.size() > 1, id);
    }
    case Builtin::kTrace: return TraceValue(id);
    case Builtin::kCounterExample: return CounterExampleOf(options_.running.get());
    case Builtin::kToTrace: {
      const Value example = Finite(args[0], f);
      if (std::optional<Value> states = StatesOf(example)) return *std::move(states);
      Fail(ErrorKind::kType, "ToTrace expects a CounterExample, found " + ToString(example), id);
    }
    case Builtin::kTeTrace:
    case Builtin::kTePosition: {
      const RunningExploration* running = options_.running.get();
      if (args.empty() || running == nullptr || !running->level) return ToolboxValue(builtin, id);
      // In what stands for _TETrace in the model file, the place of the present state.
      const std::uint64_t size = SequenceArgument(args[0], f, "_TEPosition").size();
      return Value::Int(static_cast<std::int64_t>(std::max<std::uint64_t>(1, std::min(*running->level, size))));
    }
    case Builtin::kTlcGetAndSet: {
      const Value key = Finite(args[0], f);
      if (!IsRegister(key)) Fail(ErrorKind::kType, "TLCGetAndSet expects a register, found " + ToString(key), id);
      const Value* known = Register(key);
      const Value old = known != nullptr ? *known : Finite(args[3], f);
      const Value given = Finite(args[2], f);
      registers_[key] = CallLambda(args[1], f, {&old, &given});
      return old;
    }
    default: return EvalBagOperator(id, node, f);
  }
  Fail(ErrorKind::kUnsupported,
       std::string(resolve::InfoOf(builtin).text) + " of this name depends on a running exploration", id);
}

}  // namespace kelpie::eval
