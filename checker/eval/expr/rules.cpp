#include "checker/eval/expr/rules.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "checker/eval/expr/functions.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

const LazyRule& RuleOf(const Value& lazy) { return *static_cast<const LazyRule*>(lazy.lazy()); }

bool HasBinders(Opcode op) { return op == Opcode::kFunction || op == Opcode::kRecursiveFunction; }

// The place of a rule's value in its memory, while the value is looked for.
class OpenAnswer {
 public:
  OpenAnswer(const LazyRule& rule, const Value& argument) : rule_(rule) {
    // A function of the time would be asked for another value in every state.
    constexpr std::size_t kKnownMax = 100'000;
    if (rule.open_count == 0 && rule.known.size() >= kKnownMax) rule.known.clear();
    const auto [place, is_new] = rule.known.try_emplace(argument, Value::Unset());
    place_ = &*place;
    is_first_ = is_new;
    if (is_first_) ++rule.open_count;
  }
  ~OpenAnswer() {
    if (!is_first_) return;
    --rule_.open_count;
    if (place_->second.is_unset()) rule_.known.erase(Value(place_->first));
  }
  OpenAnswer(const OpenAnswer&) = delete;
  OpenAnswer& operator=(const OpenAnswer&) = delete;
  // Unset: it is still looked for.
  [[nodiscard]] const Value& known() const { return place_->second; }
  [[nodiscard]] bool is_first() const { return is_first_; }
  // What has no end is not kept: it may hold the rule itself.
  void Keep(const Value& value) {
    if (is_first_ && !value.is_lazy()) place_->second = value;
  }

 private:
  const LazyRule& rule_;
  std::pair<const Value, Value>* place_ = nullptr;
  bool is_first_ = false;
};

// As Eval, but a function constructor stays a rule.
Value EvalAsRule(Interpreter& in, NodeId id, Value* f) {
  const Node& node = in.node(id);
  switch (node.op) {
    case Opcode::kFunction: return MakeLazy(in, id, f);
    case Opcode::kIf: return EvalAsRule(in, in.Test(node.a, f) ? node.b : node.c, f);
    case Opcode::kCase: return EvalAsRule(in, in.CaseArm(id, node, f), f);
    case Opcode::kInline: return in.InCall(node, f, [&](NodeId body) { return EvalAsRule(in, body, f); });
    default: return in.Eval(id, f);
  }
}

// Where a tuple or record constructor has the value for an argument; kNoNode: outside its DOMAIN.
NodeId PartAt(const Interpreter& in, const Node& node, const Value& argument) {
  for (std::uint32_t i = 0; i < node.list_size; ++i) {
    const Value key = node.op == Opcode::kTuple ? Value::Int(i + 1) : in.literals()[node.a + i];
    if (key.is_same_object(argument)) return in.code().lists[node.list + i];
  }
  return kNoNode;
}

}  // namespace

Value MakeLazy(Interpreter& in, NodeId id, Value* f) {
  auto rule = std::make_unique<LazyRule>();
  rule->compiled = in.now().compiled;
  rule->node = id;
  rule->frame = CapturedFrame(in.CapturedSlots(id), f, in.frame_size());
  rule->destroy = [](const LazyObject* object) { delete static_cast<const LazyRule*>(object); };
  return Value::Lazy(rule.release());
}

bool HasEnd(Interpreter& in, const Value& lazy) {
  if (!RuleOf(lazy).changed.is_unset()) return false;
  return AskLazy(in, lazy, [&](NodeId id, Value* f) {
    const Node& node = in.node(id);
    if (node.op == Opcode::kRecursiveFunction) {
      const auto binders = in.code().bound(node);
      return std::all_of(binders.begin(), binders.end(), [&](const Binder& one) { return IsFinite(in, one.set, f); });
    }
    // Of a function that is not recursive only what has no end, or errs somewhere, is a rule.
    return node.op != Opcode::kFunction && !HasParts(node.op) && (!node.is_described() || IsFinite(in, id, f));
  });
}

// Makes a rule a value: lists the set, tabulates the function.
Value Force(Interpreter& in, Value value) {
  if (!value.is_lazy()) return value;
  const auto tabulated = [&](const Value& domain, NodeId at) {
    if (!domain.is_set()) in.Fail(ErrorKind::kType, "expected a set, found " + ToString(domain), at);
    ValueBuilder values(domain.size());
    for (const Value& key : domain.items()) values.Add(Force(in, ApplyRule(in, value, key, at)));
    return values.TakeFunction(domain);
  };
  if (!RuleOf(value).changed.is_unset()) return tabulated(Force(in, DomainOfRule(in, value, kNoNode)), kNoNode);
  return AskLazy(in, value, [&](NodeId id, Value* f) {
    const Node& node = in.node(id);
    if (HasBinders(node.op)) return tabulated(DomainOf(in, in.code().bound(node), f, id), id);
    // The part that has no end says so.
    if (HasParts(node.op)) {
      for (const NodeId part : in.code().list(node)) (void)in.Finite(part, f);
    }
    const bool is_set = node.is_described() || node.op == Opcode::kSetFilter || node.op == Opcode::kUnion ||
                        node.op == Opcode::kIntersect || node.op == Opcode::kSetMinus || node.op == Opcode::kInterval;
    return is_set ? Listed(in, id, f) : in.Finite(id, f);  // or an argument that could not be evaluated
  });
}

// A rule's values are computed when asked for, and remembered up to a number.
Value ApplyRule(Interpreter& in, const Value& lazy, const Value& argument, NodeId at) {
  const LazyRule& rule = RuleOf(lazy);
  if (!rule.changed.is_unset()) {
    if (const auto known = rule.known.find(argument); known != rule.known.end()) return known->second;
    return rule.changed.is_lazy() ? ApplyRule(in, rule.changed, argument, at)
                                  : Value(ApplyTo(in, rule.changed, argument, at));
  }
  OpenAnswer answer(rule, argument);
  if (!answer.known().is_unset()) return answer.known();
  const Interpreter::CallScope scope(in, at, "a recursive function");
  Value result = AskLazy(in, lazy, [&](NodeId id, Value* f) {
    const Node& node = in.node(id);
    const auto outside = [&] {
      in.FailAt(ErrorKind::kOutsideDomain, "the function is applied to " + ToString(argument) + ", outside its DOMAIN",
                in.SpanOf(id));
    };
    if (node.op == Opcode::kTuple || node.op == Opcode::kRecord) {
      const NodeId part = PartAt(in, node, argument);
      if (part == kNoNode) outside();
      return PartOf(in, part, f);
    }
    if (!HasBinders(node.op)) {
      if (node.is_described()) in.Fail(ErrorKind::kType, "a set is applied like a function", id);
      const Value value = in.Eval(id, f);  // an argument that could not be evaluated
      return value.is_lazy() ? ApplyRule(in, value, argument, id) : Value(ApplyTo(in, value, argument, id));
    }
    const auto binders = in.code().bound(node);
    if (!IsArgument(in, binders, argument, f, id)) outside();
    BindArgument(in, binders, argument, f);
    if (const SlotId self = in.code().lists[node.list]; self != kNoNode) f[self] = lazy;
    // f[i] == [j \in S |-> ... f[i][j - 1] ...]: what asks for f[i] while it is made needs one value of it, not all.
    return answer.is_first() ? PartOf(in, node.a, f) : EvalAsRule(in, node.a, f);
  });
  answer.Keep(result);
  return result;
}

Value DomainOfRule(Interpreter& in, const Value& function, NodeId at) {
  const Value& changed = RuleOf(function).changed;
  if (!changed.is_unset()) return changed.is_lazy() ? DomainOfRule(in, changed, at) : changed.Domain();
  return AskLazy(in, function, [&](NodeId id, Value* f) {
    const Node& node = in.node(id);
    if (node.op == Opcode::kTuple || node.op == Opcode::kRecord) {
      ValueBuilder names(node.list_size);
      for (std::uint32_t i = 0; i < node.list_size; ++i) {
        names.Add(node.op == Opcode::kTuple ? Value::Int(i + 1) : in.literals()[node.a + i]);
      }
      return names.TakeSet();
    }
    if (!HasBinders(node.op)) in.Fail(ErrorKind::kType, "DOMAIN of a set", id);
    const auto binders = in.code().bound(node);
    if (binders.size() == 1 && binders[0].slots.size() == 1) return in.Eval(binders[0].set, f);
    return DomainOf(in, binders, f, id);
  });
}

bool IsInDomainOf(Interpreter& in, const Value& function, const Value& argument, NodeId at) {
  if (!function.is_lazy()) return function.IndexOf(argument) != Value::kNowhere;
  const Value& changed = RuleOf(function).changed;
  if (!changed.is_unset()) return IsInDomainOf(in, changed, argument, at);
  return AskLazy(in, function, [&](NodeId id, Value* f) {
    const Node& node = in.node(id);
    if (HasBinders(node.op)) return IsArgument(in, in.code().bound(node), argument, f, id);
    if (node.op == Opcode::kTuple || node.op == Opcode::kRecord) return PartAt(in, node, argument) != kNoNode;
    in.Fail(ErrorKind::kType, "EXCEPT changes a set, which is no function", id);
  });
}

// [function EXCEPT ![argument] = part], where one of the two has no end.
Value ChangedRule(Interpreter& in, const Value& function, const Value& argument, Value part, NodeId at) {
  auto rule = std::make_unique<LazyRule>();
  rule->compiled = in.now().compiled;
  rule->node = at;
  rule->destroy = [](const LazyObject* object) { delete static_cast<const LazyRule*>(object); };
  rule->changed = function;
  if (function.is_lazy() && !RuleOf(function).changed.is_unset()) {
    rule->changed = RuleOf(function).changed;
    rule->known = RuleOf(function).known;
  }
  rule->known.insert_or_assign(argument, std::move(part));
  return Value::Lazy(rule.release());
}

}  // namespace kelpie::eval
