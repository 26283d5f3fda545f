// Functions: by rule, applied, changed at a place; records.
#include <algorithm>

#include "checker/eval/scoped_value.h"
#include "checker/symbolic/sym_evaluator.h"
#include "checker/value/value_order.h"

namespace kelpie::symbolic {

// The elements of a set on the present path; what is open is decided.
std::vector<Value> SymEvaluator::Definite(const std::vector<Member>& members, const Span& span) {
  std::vector<Value> elements;
  for (const Member& member : members) {
    if (!Decide(member.when)) continue;
    switch (member.value.kind()) {
      case SymKind::kConcrete: elements.push_back(member.value.value()); break;
      case SymKind::kInt: elements.push_back(Value::Int(Concretize(member.value.term(), span))); break;
      case SymKind::kBool: elements.push_back(Value::Bool(Decide(member.value.term()))); break;
      case SymKind::kChoice: {
        const auto& alternatives = member.value.parts().alternatives;
        std::size_t at = 0;
        while (at + 1 < alternatives.size() && !Decide(alternatives[at].when)) ++at;
        elements.push_back(alternatives[at].value);
        break;
      }
      default: {
        const SymValue plain = WithoutLifted(*pool_, member.value);
        if (!plain.is_concrete()) GiveUp("a DOMAIN with unknown elements of this shape", span);
        elements.push_back(plain.value());
      }
    }
  }
  return elements;
}

SymValue SymEvaluator::EvalFunction(NodeId id, const Node& node) {
  SymParts rule;
  rule.op = node.op;
  rule.node = id;
  rule.frame = std::make_shared<const Frame>(*frame_);
  bool is_finite = true;
  for (const Binder& binder : code_->bound(node)) {
    SymValue set = ExpectSet(Eval(binder.set), binder.span);
    if (node.op == Opcode::kFunction && node.c == 1 && binder.slots.size() == 1) {
      if (std::optional<Value> value = EvalLargeLoop(id, set)) return std::move(*value);
    }
    is_finite = is_finite && IsFinite(set);
    const std::size_t count = binder.is_tuple ? 1 : binder.slots.size();
    for (std::size_t i = 0; i < count; ++i) rule.items.push_back(set);
  }
  SymValue function = SymValue::OfParts(SymKind::kRule, std::move(rule));
  return is_finite && node.op == Opcode::kFunction ? ForceRule(function, SpanOf(id)) : function;
}

SymValue SymEvaluator::RuleDomain(const SymValue& rule) {
  const std::vector<SymValue>& domains = rule.parts().items;
  return domains.size() == 1 ? domains[0] : Described(Opcode::kCross, domains);
}

SymValue SymEvaluator::ForceRule(const SymValue& rule, const Span& span) {
  const SymValue set = RuleDomain(rule);
  std::vector<Member> members = List(set, span);
  if (AreOpenNames(members)) {
    if (!IsDistinct(set)) MakeDistinct(members, span);
    return TabulateOpen(rule, std::move(members), span);
  }
  std::vector<Value> keys = Definite(members, span);
  const std::optional<Value> domain = eval::MakeSet(std::move(keys));
  if (!domain) Fail(ErrorKind::kIncomparable, "a DOMAIN has elements that cannot be compared with one another", span);
  std::vector<SymValue> values;
  for (const Value& key : domain->items())
    values.push_back(Force(Join([&] { return ApplyRule(rule, key, span); }), span));
  return SymValue::Function(*domain, std::move(values));
}

SymValue SymEvaluator::ApplyRule(const SymValue& rule, const SymValue& argument, const Span& span, bool is_inside) {
  const SymParts& parts = rule.parts();
  if (argument.is_concrete()) {
    const auto known = known_applications_.find(&parts);
    if (known != known_applications_.end()) {
      if (const auto value = known->second.values.find(argument.value()); value != known->second.values.end())
        return value->second;
    }
  }
  const DepthScope depth(*this, span);
  const Node& node = code_->node(parts.node);
  const bool is_single = parts.items.size() == 1;
  const auto outside = [&](Term when) {
    if (pool_->is_false(when)) return;
    MayErr(when, ErrorKind::kOutsideDomain,
           "the function is applied to " + ToString(*pool_, argument) + ", outside its DOMAIN", span);
  };
  if (!is_single && (!IsSequence(argument) || DomainOf(argument).size() != parts.items.size())) outside(pool_->True());
  const std::vector<SymValue> arguments = is_single ? std::vector<SymValue>{argument} : ItemsOf(argument);
  for (std::size_t i = 0; i < parts.items.size() && !is_inside; ++i)
    outside(pool_->Not(In(arguments[i], parts.items[i], span)));
  const eval::ScopedValue frame(frame_, std::make_shared<Frame>(*parts.frame));
  if (parts.op == Opcode::kRecursiveFunction) frame_->slots[code_->lists[node.list]].value = rule;
  std::size_t at = 0;
  for (const Binder& binder : code_->bound(node)) {
    if (binder.is_tuple) {
      BindElement(binder, arguments[at++]);
      continue;
    }
    for (const auto slot : binder.slots) frame_->slots[slot].value = arguments[at++];
  }
  SymValue value = EvalForced(node.a);
  if (argument.is_concrete() && value.is_concrete() && open_decisions_ == 0) {
    auto& known = known_applications_.try_emplace(&parts, KnownApplications{rule, {}}).first->second;
    known.values.emplace(argument.value(), value);
  }
  return value;
}

// --- application

SymValue SymEvaluator::Apply(const SymValue& function, const SymValue& argument, const Span& span) {
  if (function.kind() == SymKind::kChoice) {
    return Spread(function, [&](const SymValue& v) { return Apply(v, argument, span); });
  }
  if (!argument.is_concrete() && IsVeryLarge(function)) {
    if (const SymValue key = WithoutLifted(*pool_, argument); key.is_concrete()) return Apply(function, key, span);
  }
  if (argument.kind() == SymKind::kChoice) {
    return Spread(argument, [&](const SymValue& v) { return Apply(function, v, span); });
  }
  if (function.kind() == SymKind::kRule) return ApplyRule(function, argument, span);
  if (function.kind() == SymKind::kPartial) return ApplyPartial(function, argument, span);
  if (!IsFunction(function)) Fail(ErrorKind::kType, ToString(*pool_, function) + " is applied like a function", span);
  return ApplyAt(function, argument, span);
}

SymValue SymEvaluator::ApplyAt(const SymValue& function, const SymValue& argument, const Span& span) {
  const auto outside = [&] {
    return "the function " + ToString(*pool_, function) + " is applied to " + ToString(*pool_, argument) +
           ", outside its DOMAIN";
  };
  if (argument.is_concrete()) {
    if (function.is_concrete()) {
      const Value* found = function.value().Apply(argument.value());
      if (found == nullptr) Fail(ErrorKind::kOutsideDomain, outside(), span);
      return *found;
    }
    const auto keys = function.domain().items();
    const auto key = std::ranges::lower_bound(keys, argument.value(), eval::ValueLess());
    if (key == keys.end() || !eval::Same(*key, argument.value())) Fail(ErrorKind::kOutsideDomain, outside(), span);
    return function.parts().items[static_cast<std::size_t>(key - keys.begin())];
  }
  const Value domain = DomainOf(function);
  const std::vector<SymValue> items = ItemsOf(function);
  std::vector<Case> cases;
  std::vector<Term> inside;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const Term here = Equals(argument, domain.items()[i], span, false);
    if (pool_->is_false(here)) continue;
    inside.push_back(here);
    cases.push_back({here, items[i]});
  }
  const Term is_outside = pool_->Not(pool_->Or(std::move(inside)));
  if (!pool_->is_false(is_outside)) MayErr(is_outside, ErrorKind::kOutsideDomain, outside(), span);
  if (cases.empty()) Fail(ErrorKind::kOutsideDomain, outside(), span);
  return MergeOrFork(std::move(cases));
}

// --- EXCEPT, records

SymValue SymEvaluator::UpdateAt(const SymValue& base, const program::Update& update, const std::vector<SymValue>& path,
                                std::size_t step) {
  if (step == path.size()) {
    frame_->slots[update.at].value = base;
    return EvalForced(update.value);
  }
  if (base.kind() == SymKind::kChoice) {
    return Spread(base, [&](const SymValue& v) { return UpdateAt(v, update, path, step); });
  }
  const bool is_partial = base.kind() == SymKind::kPartial;
  if (!is_partial && !IsFunction(base)) {
    Fail(ErrorKind::kType, "EXCEPT changes " + ToString(*pool_, base) + ", which is no function", update.span);
  }
  const bool is_very_large = IsVeryLarge(base);
  const SymValue key = is_very_large ? WithoutLifted(*pool_, path[step]) : path[step];
  if (base.is_concrete() && key.is_concrete()) {
    const std::size_t at = base.value().IndexOf(key.value());
    if (at == Value::kNowhere) return base;
    SymValue item = UpdateAt(base.value().item(at), update, path, step + 1);
    if (is_very_large) item = WithoutLifted(*pool_, item);
    if (item.is_concrete()) return base.value().WithItem(at, item.value());
    std::vector<SymValue> items = ItemsOf(base);
    items[at] = std::move(item);
    return SymValue::Function(DomainOf(base), std::move(items));
  }
  auto [keys, items] = EntriesOf(*pool_, base);
  // What is outside the DOMAIN changes nothing; so do the semantics of TLA+.
  for (std::size_t i = 0; i < items.size(); ++i) {
    const Term here = pool_->And(keys[i].when, Equals(path[step], keys[i].value, update.span, false));
    if (pool_->is_false(here)) continue;
    const SymValue old = items[i];
    if (pool_->is_constant(here)) {
      items[i] = UpdateAt(old, update, path, step + 1);
      break;
    }
    std::vector<Case> cases;
    const auto updated = [&] { return UpdateAt(old, update, path, step + 1); };
    (void)Attempt(here, [&] { AddCasesUnder(cases, here, JoinCases(updated)); });
    if (!pool_->is_true(here)) cases.push_back({pool_->Not(here), old});
    items[i] = MergeOrFork(std::move(cases));
  }
  if (is_partial) return SymValue::Partial(*pool_, std::move(keys), std::move(items));
  return SymValue::Function(DomainOf(base), std::move(items));
}

SymValue SymEvaluator::EvalExcept(NodeId, const Node& node) {
  SymValue value = EvalForced(node.a);
  for (const program::Update& update : code_->updates_of(node)) {
    std::vector<SymValue> path;
    for (const NodeId step : update.path) path.push_back(EvalForced(step));
    value = UpdateAt(value, update, path, 0);
  }
  return value;
}

SymValue SymEvaluator::EvalRecord(const Node& node) {
  const auto values = code_->list(node);
  std::vector<Value> names;
  std::vector<SymValue> items;
  for (std::size_t i = 0; i < values.size(); ++i) {
    names.push_back(LiteralValue(node.a + static_cast<std::uint32_t>(i)).value());
    items.push_back(EvalForced(values[i]));
  }
  return SymValue::Function(Value::SetFromSorted(std::move(names)), std::move(items));
}

}  // namespace kelpie::symbolic
