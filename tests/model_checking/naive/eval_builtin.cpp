#include <algorithm>

#include "checker/value/integer.h"
#include "tests/model_checking/naive/evaluator_impl.h"

namespace kelpie::naive {

Operand Evaluator::Impl::ApplyBuiltin(Builtin builtin, const std::vector<ExprId>& args, const Expr& e,
                                      const Environment* env) {
  if (const resolve::Replacement* replaced = program_.Replaces(builtin, e.is_instanced)) {
    return ApplyReplacement(*replaced, args, e, env);
  }
  switch (builtin) {
    case Builtin::kNot: return Value::Bool(!EvalBool(args[0], env));
    case Builtin::kImplies: return Value::Bool(!EvalBool(args[0], env) || EvalBool(args[1], env));
    case Builtin::kEquivalent: return Value::Bool(EvalBool(args[0], env) == EvalBool(args[1], env));
    case Builtin::kEqual:
    case Builtin::kNotEqual: {
      const Value a = Eval(args[0], env);
      const Value b = Eval(args[1], env);
      return Value::Bool(EqualValues(a, b, e.span) == (builtin == Builtin::kEqual));
    }
    case Builtin::kIn:
    case Builtin::kNotIn: {
      const Value element = Eval(args[0], env);
      // A list is gone through in text order, and need be no set.
      if (const Expr& list = program_.expr(args[1]); list.kind == ExprKind::kSetEnumeration) {
        const std::vector<Value> listed = EvalAll(list.operands, env);
        const bool is_in = std::any_of(listed.begin(), listed.end(),
                                       [&](const Value& one) { return EqualValues(one, element, e.span); });
        return Value::Bool(is_in == (builtin == Builtin::kIn));
      }
      return Value::Bool(Contains(EvalSet(args[1], env), element, e.span) == (builtin == Builtin::kIn));
    }
    case Builtin::kPlus:
    case Builtin::kMinus:
    case Builtin::kNegate:
    case Builtin::kTimes:
    case Builtin::kPower:
    case Builtin::kDiv:
    case Builtin::kMod:
    case Builtin::kInterval:
    case Builtin::kLess:
    case Builtin::kLessEqual:
    case Builtin::kGreater:
    case Builtin::kGreaterEqual: return Arithmetic(builtin, args, e, env);
    case Builtin::kSeq:
    case Builtin::kLen:
    case Builtin::kHead:
    case Builtin::kTail:
    case Builtin::kAppend:
    case Builtin::kConcat:
    case Builtin::kSubSeq:
    case Builtin::kSelectSeq: return SequenceOperation(builtin, args, e, env);
    case Builtin::kMakeFunction:
    case Builtin::kMergeFunctions:
    case Builtin::kPermutations:
    case Builtin::kSortSeq:
    case Builtin::kPrint:
    case Builtin::kPrintT:
    case Builtin::kAssert:
    case Builtin::kJavaTime:
    case Builtin::kToString:
    case Builtin::kTlcEval:
    case Builtin::kTlcGet:
    case Builtin::kTlcSet:
    case Builtin::kRandomElement: return TlcOperation(builtin, args, e, env);
    default: return SetOperation(builtin, args, e, env);
  }
}

Operand Evaluator::Impl::Arithmetic(Builtin builtin, const std::vector<ExprId>& args, const Expr& e,
                                    const Environment* env) {
  const Value a = EvalInteger(args[0], env);
  const Value b = args.size() > 1 ? EvalInteger(args[1], env) : Value::Int(0);
  return ArithmeticOn(builtin, a, b, e.span);
}

Operand Evaluator::Impl::ArithmeticOn(Builtin builtin, const Value& a, const Value& b, const Span& span) {
  using eval::IntegerOp;
  std::optional<Value> result;
  switch (builtin) {
    case Builtin::kLess: return Value::Bool(CompareIntegers(a, b) < 0);
    case Builtin::kLessEqual: return Value::Bool(CompareIntegers(a, b) <= 0);
    case Builtin::kGreater: return Value::Bool(CompareIntegers(a, b) > 0);
    case Builtin::kGreaterEqual: return Value::Bool(CompareIntegers(a, b) >= 0);
    case Builtin::kInterval: {
      auto set = std::make_shared<LazySet>();
      set->kind = LazySetKind::kInterval;
      set->low = a;
      set->high = b;
      return set;
    }
    case Builtin::kPlus: result = ComputeInteger(IntegerOp::kAdd, a, b); break;
    case Builtin::kMinus: result = ComputeInteger(IntegerOp::kSubtract, a, b); break;
    case Builtin::kNegate: result = ComputeInteger(IntegerOp::kSubtract, b, a); break;
    case Builtin::kTimes: result = ComputeInteger(IntegerOp::kMultiply, a, b); break;
    case Builtin::kPower:
      if (SignOf(b) < 0 || (SignOf(a) == 0 && SignOf(b) == 0))
        Fail(ErrorKind::kArithmetic, "an exponent must be positive, or the base not zero", span);
      result = ComputeInteger(IntegerOp::kPower, a, b);
      break;
    case Builtin::kDiv:
      if (SignOf(b) == 0) Fail(ErrorKind::kArithmetic, "division by zero", span);
      result = ComputeInteger(IntegerOp::kDivide, a, b);
      break;
    default:  // kMod
      if (SignOf(b) < 1) Fail(ErrorKind::kArithmetic, "the right side of % must be positive, it is " + ShortText(b), span);
      result = ComputeInteger(IntegerOp::kModulo, a, b);
      break;
  }
  if (!result) Fail(ErrorKind::kOverflow, eval::IntegerLimitMessage(), span);
  return *result;
}

Operand Evaluator::Impl::SetOperation(Builtin builtin, const std::vector<ExprId>& args, const Expr& e,
                                      const Environment* env) {
  const auto lazy = [](LazySetKind kind, std::vector<Operand> parts) {
    auto set = std::make_shared<LazySet>();
    set->kind = kind;
    set->parts = std::move(parts);
    return Operand(LazySetPtr(std::move(set)));
  };
  switch (builtin) {
    case Builtin::kNat: return lazy(LazySetKind::kNat, {});
    case Builtin::kIntSet: return lazy(LazySetKind::kInt, {});
    case Builtin::kStringSet: return lazy(LazySetKind::kString, {});
    case Builtin::kAny: return lazy(LazySetKind::kAny, {});
    case Builtin::kBooleanSet: return Value::SetFromSorted({Value::Bool(false), Value::Bool(true)});
    case Builtin::kPowerSet: return lazy(LazySetKind::kPowerSet, {EvalSet(args[0], env)});
    case Builtin::kUnion2:
    case Builtin::kIntersect:
    case Builtin::kSetMinus: {
      const LazySetKind kind = builtin == Builtin::kUnion2      ? LazySetKind::kUnion
                               : builtin == Builtin::kIntersect ? LazySetKind::kIntersect
                                                                : LazySetKind::kMinus;
      Operand a = EvalSet(args[0], env);
      Operand b = EvalSet(args[1], env);
      // S \ Nat and S \cap Nat are asked, as TLC asks them.
      const bool is_asked = !IsFinite(a) || !IsFinite(b);
      Operand set = lazy(kind, {std::move(a), std::move(b)});
      if (is_asked) return set;
      return Force(std::move(set), e.span);
    }
    case Builtin::kSubsetEq: {
      const Operand a = EvalSet(args[0], env);
      const Operand b = EvalSet(args[1], env);
      return Value::Bool(ForEach(a, e.span, [&](const Value& element) { return Contains(b, element, e.span); }));
    }
    case Builtin::kBigUnion: {
      // UNION {S, T} is asked like S \cup T if one of the sets is only described.
      if (const Expr& list = program_.expr(args[0]); list.kind == ExprKind::kSetEnumeration) {
        Operand all = Value::SetFromSorted({});
        bool is_asked = false;
        for (const ExprId operand : list.operands) {
          Operand part = EvalSet(operand, env);
          is_asked = is_asked || std::holds_alternative<LazySetPtr>(part);
          all = lazy(LazySetKind::kUnion, {std::move(all), std::move(part)});
        }
        return is_asked ? all : Force(std::move(all), e.span);
      }
      std::vector<Value> elements;
      ForEach(EvalSet(args[0], env), e.span, [&](const Value& inner) {
        if (!inner.is_set())
          Fail(ErrorKind::kType, "UNION of a set that has " + eval::ToString(inner) + " as an element", e.span);
        elements.insert(elements.end(), inner.items().begin(), inner.items().end());
        return true;
      });
      return SetOf(std::move(elements), e.span);
    }
    case Builtin::kDomain: {
      const Operand function = EvalLazy(args[0], env);
      if (const LazyFunctionPtr* lazy_function = std::get_if<LazyFunctionPtr>(&function)) {
        if ((*lazy_function)->domains.size() == 1) return (*lazy_function)->domains[0];
        return lazy(LazySetKind::kCross, (*lazy_function)->domains);
      }
      const Value value = Force(function, e.span);
      if (!value.is_function())
        Fail(ErrorKind::kType, "DOMAIN of " + eval::ToString(value) + ", which is no function", e.span);
      return value.Domain();
    }
    case Builtin::kIsFiniteSet: return Value::Bool(IsFinite(EvalSet(args[0], env)));
    case Builtin::kCardinality:
      return Value::Int(static_cast<std::int64_t>(Force(EvalSet(args[0], env), e.span).size()));
    default: Fail(ErrorKind::kUnsupported, "this operator cannot be evaluated", e.span);
  }
}

}  // namespace kelpie::naive
