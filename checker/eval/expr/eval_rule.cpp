// Sets and functions that are given by a rule, and what has such a part: <<Nat, 1>>, [f EXCEPT ![2] = 5] of a function
// on Nat. They are asked and applied, never stored.
#include <algorithm>
#include <tuple>

#include "checker/eval/scopes.h"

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
    std::tie(place_, is_first_) = rule.known.emplace(argument, Value::Unset());
    if (is_first_) ++rule.open_count;
  }
  ~OpenAnswer() {
    if (!is_first_) return;
    --rule_.open_count;
    if (place_->second.is_unset()) rule_.known.erase(place_);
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
  std::map<Value, Value, ValueLess>::iterator place_;
  bool is_first_ = false;
};

}  // namespace

Value Machine::MakeLazy(NodeId id, Value* f) {
  auto rule = std::make_unique<LazyRule>();
  rule->compiled = now_.compiled;
  rule->node = id;
  rule->frame.assign(f, f + frame_size_);
  rule->destroy = [](const LazyObject* object) { delete static_cast<const LazyRule*>(object); };
  return Value::Lazy(rule.release());
}

bool Machine::HasEnd(const Value& lazy) {
  if (!RuleOf(lazy).changed.is_unset()) return false;
  return AskLazy(lazy, [&](NodeId id, Value* f) {
    const Node& node = nodes_[id];
    if (node.op == Opcode::kRecursiveFunction) {
      const auto binders = code_->bound(node);
      return std::all_of(binders.begin(), binders.end(), [&](const Binder& one) { return IsFinite(one.set, f); });
    }
    // Of a function that is not recursive only what has no end, or errs somewhere, is a rule.
    return node.op != Opcode::kFunction && !HasParts(node.op) && (!node.is_described() || IsFinite(id, f));
  });
}

// Makes a rule a value: lists the set, tabulates the function.
Value Machine::Force(Value value) {
  if (!value.is_lazy()) return value;
  const auto tabulated = [&](const Value& domain, NodeId at) {
    if (!domain.is_set()) Fail(ErrorKind::kType, "expected a set, found " + ToString(domain), at);
    ValueBuilder values(domain.size());
    for (const Value& key : domain.items()) values.Add(Force(ApplyRule(value, key, at)));
    return values.TakeFunction(domain);
  };
  if (!RuleOf(value).changed.is_unset()) return tabulated(Force(DomainOfRule(value, kNoNode)), kNoNode);
  return AskLazy(value, [&](NodeId id, Value* f) {
    const Node& node = nodes_[id];
    if (HasBinders(node.op)) return tabulated(DomainOf(code_->bound(node), f, id), id);
    // The part that has no end says so.
    if (HasParts(node.op)) {
      for (const NodeId part : code_->list(node)) (void)Finite(part, f);
    }
    const bool is_set = node.is_described() || node.op == Opcode::kSetFilter || node.op == Opcode::kUnion ||
                        node.op == Opcode::kIntersect || node.op == Opcode::kSetMinus || node.op == Opcode::kInterval;
    return is_set ? Listed(id, f) : Finite(id, f);  // or an argument that could not be evaluated
  });
}

// As Eval, but a function constructor stays a rule.
Value Machine::EvalAsRule(NodeId id, Value* f) {
  const Node& node = nodes_[id];
  switch (node.op) {
    case Opcode::kFunction: return MakeLazy(id, f);
    case Opcode::kIf: return EvalAsRule(Test(node.a, f) ? node.b : node.c, f);
    case Opcode::kCase: return EvalAsRule(CaseArm(id, node, f), f);
    case Opcode::kInline: return InCall(node, f, [&](NodeId body) { return EvalAsRule(body, f); });
    default: return Eval(id, f);
  }
}

// Where a tuple or record constructor has the value for an argument; kNoNode: outside its DOMAIN.
NodeId Machine::PartAt(const Node& node, const Value& argument) const {
  for (std::uint32_t i = 0; i < node.list_size; ++i) {
    const Value key = node.op == Opcode::kTuple ? Value::Int(i + 1) : literals_[node.a + i];
    if (key.is_same_object(argument)) return code_->lists[node.list + i];
  }
  return kNoNode;
}

// A rule's values are computed when asked for, and remembered up to a number.
Value Machine::ApplyRule(const Value& lazy, const Value& argument, NodeId at) {
  const LazyRule& rule = RuleOf(lazy);
  if (!rule.changed.is_unset()) {
    if (const auto known = rule.known.find(argument); known != rule.known.end()) return known->second;
    return rule.changed.is_lazy() ? ApplyRule(rule.changed, argument, at) : Value(ApplyTo(rule.changed, argument, at));
  }
  OpenAnswer answer(rule, argument);
  if (!answer.known().is_unset()) return answer.known();
  const CallScope scope(*this, at, "a recursive function");
  Value result = AskLazy(lazy, [&](NodeId id, Value* f) {
    const Node& node = nodes_[id];
    const auto outside = [&] {
      FailAt(ErrorKind::kOutsideDomain, "the function is applied to " + ToString(argument) + ", outside its DOMAIN",
             SpanOf(id));
    };
    if (node.op == Opcode::kTuple || node.op == Opcode::kRecord) {
      const NodeId part = PartAt(node, argument);
      if (part == kNoNode) outside();
      return PartOf(part, f);
    }
    if (!HasBinders(node.op)) {
      if (node.is_described()) Fail(ErrorKind::kType, "a set is applied like a function", id);
      const Value value = Eval(id, f);  // an argument that could not be evaluated
      return value.is_lazy() ? ApplyRule(value, argument, id) : Value(ApplyTo(value, argument, id));
    }
    const auto binders = code_->bound(node);
    if (!IsArgument(binders, argument, f, id)) outside();
    BindArgument(binders, argument, f, id);
    if (const SlotId self = code_->lists[node.list]; self != kNoNode) f[self] = lazy;
    // f[i] == [j \in S |-> ... f[i][j - 1] ...]: what asks for f[i] while it is made needs one value of it, not all.
    return answer.is_first() ? PartOf(node.a, f) : EvalAsRule(node.a, f);
  });
  answer.Keep(result);
  return result;
}

Value Machine::DomainOfRule(const Value& function, NodeId at) {
  const Value& changed = RuleOf(function).changed;
  if (!changed.is_unset()) return changed.is_lazy() ? DomainOfRule(changed, at) : changed.Domain();
  return AskLazy(function, [&](NodeId id, Value* f) {
    const Node& node = nodes_[id];
    if (node.op == Opcode::kTuple || node.op == Opcode::kRecord) {
      ValueBuilder names(node.list_size);
      for (std::uint32_t i = 0; i < node.list_size; ++i) {
        names.Add(node.op == Opcode::kTuple ? Value::Int(i + 1) : literals_[node.a + i]);
      }
      return names.TakeSet();
    }
    if (!HasBinders(node.op)) Fail(ErrorKind::kType, "DOMAIN of a set", id);
    const auto binders = code_->bound(node);
    if (binders.size() == 1 && binders[0].slots.size() == 1) return Eval(binders[0].set, f);
    return DomainOf(binders, f, id);
  });
}

bool Machine::IsInDomainOf(const Value& function, const Value& argument, NodeId at) {
  if (!function.is_lazy()) return function.IndexOf(argument) != Value::kNowhere;
  const Value& changed = RuleOf(function).changed;
  if (!changed.is_unset()) return IsInDomainOf(changed, argument, at);
  return AskLazy(function, [&](NodeId id, Value* f) {
    const Node& node = nodes_[id];
    if (HasBinders(node.op)) return IsArgument(code_->bound(node), argument, f, id);
    if (node.op == Opcode::kTuple || node.op == Opcode::kRecord) return PartAt(node, argument) != kNoNode;
    Fail(ErrorKind::kType, "EXCEPT changes a set, which is no function", id);
  });
}

// [function EXCEPT ![argument] = part], where one of the two has no end.
Value Machine::ChangedRule(const Value& function, const Value& argument, Value part, NodeId at) {
  auto rule = std::make_unique<LazyRule>();
  rule->compiled = now_.compiled;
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
