// Strings of which nothing is known but which they equal, and functions with such strings in their DOMAIN.
#include <algorithm>

#include "checker/symbolic/sym_evaluator.h"

namespace kelpie::symbolic {

std::int64_t StringNumbers::NumberOf(const Value& string) {
  const auto [known, is_new] = numbers_.try_emplace(string, static_cast<std::int64_t>(strings_.size()));
  if (is_new) strings_.push_back(string);
  return known->second;
}

Value StringNumbers::StringOf(std::int64_t number) const {
  if (number >= 0 && static_cast<std::size_t>(number) < strings_.size())
    return strings_[static_cast<std::size_t>(number)];
  Value made = Value::String("?" + std::to_string(number));
  while (numbers_.contains(made)) made = Value::String("?" + made.symbol().text());
  return made;
}

SymValue SymValue::String(const TermPool& pool, std::shared_ptr<const SymParts> strings, Term number) {
  if (pool.is_constant(number)) return strings->strings->StringOf(pool.node(number).value);
  SymValue made(SymKind::kString);
  made.term_ = number;
  made.parts_ = std::move(strings);
  return made;
}

SymValue SymValue::Partial(TermPool& pool, std::vector<Member> keys, std::vector<SymValue> values) {
  SymParts parts;
  bool is_settled = true;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (keys[i].when == pool.False()) continue;
    is_settled = is_settled && keys[i].when == pool.True() && keys[i].value.is_concrete();
    parts.members.push_back(std::move(keys[i]));
    parts.items.push_back(std::move(values[i]));
  }
  if (!is_settled) return OfParts(SymKind::kPartial, std::move(parts));
  std::map<Value, SymValue, eval::ValueLess> sorted;
  for (std::size_t i = 0; i < parts.members.size(); ++i)
    sorted.emplace(parts.members[i].value.value(), std::move(parts.items[i]));
  std::vector<Value> domain;
  std::vector<SymValue> items;
  for (auto& [key, value] : sorted) {
    domain.push_back(key);
    items.push_back(std::move(value));
  }
  return Function(Value::SetFromSorted(std::move(domain)), std::move(items));
}

Entries EntriesOf(const TermPool& pool, const SymValue& function) {
  if (function.kind() == SymKind::kPartial) return {function.parts().members, function.parts().items};
  Entries entries{{}, ItemsOf(function)};
  const Value domain = DomainOf(function);
  for (const Value& key : domain.items()) entries.keys.push_back({pool.True(), key});
  return entries;
}

SymValue MergePartial(TermPool& pool, const std::vector<Case>& cases) {
  Entries all;
  std::vector<std::vector<Case>> values;  // by key, those of the cases that have it
  Term earlier = pool.False();
  for (const Case& c : cases) {
    const Term here = pool.And(c.when, pool.Not(earlier));
    earlier = pool.Or(earlier, c.when);
    const Entries entries = EntriesOf(pool, c.value);
    for (std::size_t i = 0; i < entries.keys.size(); ++i) {
      const Term when = pool.And(here, entries.keys[i].when);
      std::size_t at = 0;
      for (; at < all.keys.size(); ++at) {
        if (!all.keys[at].value.is_same_object(entries.keys[i].value)) continue;
        std::vector<Case> both = values[at];
        both.push_back({when, entries.values[i]});
        std::optional<SymValue> merged = Merge(pool, both);
        if (!merged) continue;
        values[at] = std::move(both);
        all.values[at] = std::move(*merged);
        all.keys[at].when = pool.Or(all.keys[at].when, when);
        break;
      }
      if (at < all.keys.size()) continue;
      all.keys.push_back({when, entries.keys[i].value});
      all.values.push_back(entries.values[i]);
      values.push_back({{when, entries.values[i]}});
    }
  }
  return SymValue::Partial(pool, std::move(all.keys), std::move(all.values));
}

// --- names

Term SymEvaluator::NumberOf(const SymValue& string) {
  return string.is_concrete() ? pool_->Int(strings_->strings->NumberOf(string.value())) : string.term();
}

bool SymEvaluator::IsDistinct(const SymValue& set) {
  if (set.kind() == SymKind::kSet) return set.parts().is_distinct;
  if (set.kind() != SymKind::kDescribed) return set.is_concrete();
  const SymParts& parts = set.parts();
  const bool is_part = parts.op == Opcode::kSetMinus || parts.op == Opcode::kSetFilter;
  return is_part && IsDistinct(parts.items[0]);
}

bool SymEvaluator::AreOpenNames(const std::vector<Member>& members) const {
  bool is_open = false;
  for (const Member& member : members) {
    const SymValue& v = member.value;
    const bool is_name = v.kind() == SymKind::kString || (v.is_concrete() && v.value().is_name()) ||
                         (v.kind() == SymKind::kChoice &&
                          std::ranges::all_of(v.parts().alternatives, &Value::is_name, &Alternative::value));
    if (!is_name) return false;
    is_open = is_open || !v.is_concrete() || !pool_->is_constant(member.when);
  }
  return is_open;
}

// Of candidates that may be equal the first one stands.
void SymEvaluator::MakeDistinct(std::vector<Member>& members, const Span& span) {
  for (std::size_t i = 1; i < members.size(); ++i) {
    std::vector<Term> alone{members[i].when};
    for (std::size_t j = 0; j < i; ++j) {
      const Term same = Equals(members[i].value, members[j].value, span, false);
      alone.push_back(pool_->Not(pool_->And(members[j].when, same)));
    }
    members[i].when = pool_->And(std::move(alone));
  }
}

// --- functions

SymValue SymEvaluator::DomainSet(const SymValue& function, const Span& span) {
  if (function.kind() == SymKind::kChoice) {
    return Spread(function, [&](const SymValue& v) { return DomainSet(v, span); });
  }
  if (function.kind() == SymKind::kRule) return RuleDomain(function);
  if (function.kind() == SymKind::kPartial) return KeysOf(function);
  if (!IsFunction(function))
    Fail(ErrorKind::kType, "DOMAIN of " + ToString(*pool_, function) + ", which is no function", span);
  return DomainOf(function);
}

SymValue SymEvaluator::KeysOf(const SymValue& partial) { return SymValue::Set(*pool_, partial.parts().members, true); }

SymValue SymEvaluator::TabulateOpen(const SymValue& rule, std::vector<Member> keys, const Span& span) {
  Entries entries;
  for (const Member& key : keys) {
    (void)Attempt(key.when, [&] {
      for (Case& c : JoinCases([&] { return Force(ApplyRule(rule, key.value, span, true), span); })) {
        entries.keys.push_back({pool_->And(key.when, c.when), key.value});
        entries.values.push_back(std::move(c.value));
      }
    });
  }
  return SymValue::Partial(*pool_, std::move(entries.keys), std::move(entries.values));
}

SymValue SymEvaluator::ApplyPartial(const SymValue& function, const SymValue& argument, const Span& span) {
  const char* const outside = "a function is applied to a value outside its DOMAIN";
  // Asked as a guard asks it, so that the one is seen to rule out the other.
  MayErr(pool_->Not(In(argument, KeysOf(function), span)), ErrorKind::kOutsideDomain, outside, span);
  std::vector<Case> cases;
  for (std::size_t i = 0; i < function.parts().items.size(); ++i) {
    const Member& key = function.parts().members[i];
    const Term here = pool_->And(key.when, Equals(argument, key.value, span, false));
    if (!pool_->is_false(here)) cases.push_back({here, function.parts().items[i]});
  }
  if (cases.empty()) Fail(ErrorKind::kOutsideDomain, outside, span);
  return MergeOrFork(std::move(cases));
}

// f @@ g: where both have a key, f's entry stands.
SymValue SymEvaluator::MergeOpen(const SymValue& left, const SymValue& right) {
  Entries all = EntriesOf(*pool_, left);
  const std::size_t left_count = all.keys.size();
  const Entries others = EntriesOf(*pool_, right);
  for (std::size_t i = 0; i < others.keys.size(); ++i) {
    std::vector<Term> alone{others.keys[i].when};
    for (std::size_t j = 0; j < left_count; ++j) {
      const Term same = Equals(others.keys[i].value, all.keys[j].value, {}, false);
      alone.push_back(pool_->Not(pool_->And(all.keys[j].when, same)));
    }
    all.keys.push_back({pool_->And(std::move(alone)), others.keys[i].value});
    all.values.push_back(others.values[i]);
  }
  return SymValue::Partial(*pool_, std::move(all.keys), std::move(all.values));
}

// Equal DOMAINs, and equal values wherever two keys are equal.
Term SymEvaluator::EqualPartial(const SymValue& a, const SymValue& b, const Span& span, bool is_strict) {
  const Entries left = EntriesOf(*pool_, a);
  const Entries right = EntriesOf(*pool_, b);
  std::vector<Term> all;
  std::vector<std::vector<Term>> in_left(right.keys.size());
  for (std::size_t i = 0; i < left.keys.size(); ++i) {
    std::vector<Term> in_right;
    for (std::size_t j = 0; j < right.keys.size(); ++j) {
      const Term same = pool_->And(
          {left.keys[i].when, right.keys[j].when, Equals(left.keys[i].value, right.keys[j].value, span, false)});
      if (pool_->is_false(same)) continue;
      in_right.push_back(same);
      in_left[j].push_back(same);
      all.push_back(pool_->Implies(
          same, BoolUnder(same, [&] { return Equals(left.values[i], right.values[j], span, is_strict); })));
    }
    all.push_back(pool_->Implies(left.keys[i].when, pool_->Or(std::move(in_right))));
  }
  for (std::size_t j = 0; j < right.keys.size(); ++j)
    all.push_back(pool_->Implies(right.keys[j].when, pool_->Or(std::move(in_left[j]))));
  return pool_->And(std::move(all));
}

// In a set of functions; whether it is a record, a tuple or a sequence is not asked of an open DOMAIN.
Term SymEvaluator::InFunctionSet(const SymValue& partial, const SymParts& parts, const Span& span) {
  if (parts.op != Opcode::kFunctionSet) GiveUp("a record or sequence whose DOMAIN is unknown", span);
  Term all = Equals(KeysOf(partial), Force(parts.items[0], span), span);
  for (std::size_t i = 0; i < partial.parts().items.size(); ++i) {
    const Term reached = pool_->And(all, partial.parts().members[i].when);
    const Term in = BoolUnder(
        reached, [&] { return In(partial.parts().items[i], parts.items[1], span); }, true);
    all = pool_->And(all, pool_->Implies(partial.parts().members[i].when, in));
  }
  return all;
}

}  // namespace kelpie::symbolic
