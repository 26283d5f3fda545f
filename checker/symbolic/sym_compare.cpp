// Equality, membership, inclusion.
#include <algorithm>

#include "checker/symbolic/sym_evaluator.h"
#include "checker/value/value_order.h"

namespace kelpie::symbolic {

using eval::ValueKind;

namespace {

bool IsSetLike(const SymValue& v) { return v.kind() == SymKind::kDescribed || IsListedSet(v); }

bool HasKindsApart(const std::vector<Member>& a, const std::vector<Member>& b) {
  if (a.empty() || b.empty()) return false;
  const auto is_other = [&](const Member& m) {
    return m.value.kind() == SymKind::kChoice || !AreComparable(m.value, a.front().value);
  };
  return std::any_of(a.begin(), a.end(), is_other) || std::any_of(b.begin(), b.end(), is_other);
}

bool IsModelValue(const SymValue& v) { return v.is_concrete() && v.value().kind() == ValueKind::kModelValue; }

}  // namespace

// Values of different kinds. A model value may be compared with anything and differs from it.
Term SymEvaluator::Refuse(const SymValue& a, const SymValue& b, const Span& span, bool is_strict) {
  if (!is_strict || IsModelValue(a) || IsModelValue(b)) return pool_->False();
  Fail(ErrorKind::kIncomparable, "cannot compare " + ToString(*pool_, a) + " with " + ToString(*pool_, b), span);
}

Term SymEvaluator::Equals(const SymValue& a, const SymValue& b, const Span& span, bool is_strict) {
  if (a.is_concrete() && b.is_concrete()) {
    if (!is_strict) return pool_->Bool(eval::Same(a.value(), b.value()));
    const std::optional<bool> equal = eval::Equal(a.value(), b.value());
    return equal ? pool_->Bool(*equal) : Refuse(a, b, span, true);
  }
  SpendWork(span);
  if (a.kind() == SymKind::kPartial && a.is_same_object(b)) return pool_->True();
  if (a.kind() == SymKind::kChoice)
    return SpreadBool(a, span, [&](const SymValue& v) { return Equals(v, b, span, is_strict); });
  if (b.kind() == SymKind::kChoice)
    return SpreadBool(b, span, [&](const SymValue& v) { return Equals(a, v, span, is_strict); });
  if (IsBoolean(a) && IsBoolean(b)) return pool_->Iff(ToBool(a, span), ToBool(b, span));
  if (IsInteger(a) && IsInteger(b)) return pool_->Equal(ToInt(a, span), ToInt(b, span));
  if (IsText(a) && IsText(b)) return pool_->Equal(NumberOf(a), NumberOf(b));
  if (a.kind() == SymKind::kRule || b.kind() == SymKind::kRule) {
    return Equals(Force(a, span), Force(b, span), span, is_strict);
  }
  if (IsFunction(a) && IsFunction(b)) return EqualFunctions(a, b, span, is_strict);
  if (IsMap(a) && IsMap(b)) return EqualPartial(a, b, span, is_strict);
  if (IsSetLike(a) && IsSetLike(b)) return EqualSets(a, b, span, is_strict);
  return Refuse(a, b, span, is_strict);
}

Term SymEvaluator::EqualsState(const std::vector<SymValue>& state, const State& values) {
  std::vector<Term> same;
  for (std::size_t slot = 0; slot < values.size(); ++slot) {
    const SymValue equal = Join([&] { return SymValue::Bool(*pool_, Equals(state[slot], values[slot], {}, false)); });
    same.push_back(ToBool(equal, {}));
  }
  return pool_->And(std::move(same));
}

bool SymEvaluator::MayRefuse(const SymValue& a, const SymValue& b) {
  if (a.is_concrete() && b.is_concrete()) return !eval::Equal(a.value(), b.value());
  if (!AreComparable(a, b)) return true;
  if (!IsFunction(a) || !IsFunction(b) || !eval::Same(DomainOf(a), DomainOf(b))) return false;
  const std::vector<SymValue> left = ItemsOf(a);
  const std::vector<SymValue> right = ItemsOf(b);
  return !std::equal(left.begin(), left.end(), right.begin(),
                     [this](const SymValue& x, const SymValue& y) { return !MayRefuse(x, y); });
}

Term SymEvaluator::EqualFunctions(const SymValue& a, const SymValue& b, const Span& span, bool is_strict) {
  const Value left = DomainOf(a);
  const Value right = DomainOf(b);
  if (left.size() != right.size()) return pool_->False();
  if (!eval::Same(left, right)) {
    if (is_strict && !eval::Equal(left, right)) return Refuse(a, b, span, true);
    return pool_->False();
  }
  const std::vector<SymValue> left_items = ItemsOf(a);
  const std::vector<SymValue> right_items = ItemsOf(b);
  // Items of different kinds are looked at where no others tell the two apart.
  Term all = pool_->True();
  for (const bool takes_refusing : {false, true}) {
    for (std::size_t i = 0; i < left_items.size() && !pool_->is_false(all); ++i) {
      if (MayRefuse(left_items[i], right_items[i]) != takes_refusing) continue;
      all = pool_->And(all, BoolUnder(all, [&] { return Equals(left_items[i], right_items[i], span, is_strict); }));
    }
  }
  return all;
}

// TLC compares the sizes of two sets first, and looks at elements of different kinds only when
// these are equal.
Term SymEvaluator::EqualSets(const SymValue& a, const SymValue& b, const Span& span, bool is_strict) {
  if (!is_strict || !HasKindsApart(List(a, span), List(b, span))) return EqualElements(a, b, span, is_strict);
  const Term same_size = pool_->Equal(ToInt(Cardinality(a, span), span), ToInt(Cardinality(b, span), span));
  const Term same = EqualElements(a, b, span, false);
  (void)BoolUnder(same_size, [&] { return EqualElements(a, b, span, true); });
  return same;
}

Term SymEvaluator::EqualElements(const SymValue& a, const SymValue& b, const Span& span, bool is_strict) {
  const auto in_other = [&](const std::vector<Member>& members, const std::vector<Member>& others) {
    Term all = pool_->True();
    for (const Member& member : members) {
      std::vector<Term> equal;
      for (const Member& other : others) {
        SpendWork(span);
        const Term both = pool_->And(member.when, other.when);
        equal.push_back(pool_->And(
            other.when, BoolUnder(both, [&] { return Equals(member.value, other.value, span, is_strict); })));
      }
      all = pool_->And(all, pool_->Implies(member.when, pool_->Or(std::move(equal))));
    }
    return all;
  };
  const std::vector<Member> left = List(a, span);
  const std::vector<Member> right = List(b, span);
  return pool_->And(in_other(left, right), in_other(right, left));
}

// --- membership

Term SymEvaluator::In(const SymValue& element, const SymValue& set, const Span& span) {
  if (element.kind() == SymKind::kChoice)
    return SpreadBool(element, span, [&](const SymValue& v) { return In(v, set, span); });
  if (set.kind() == SymKind::kChoice)
    return SpreadBool(set, span, [&](const SymValue& v) { return In(element, v, span); });
  if (set.kind() == SymKind::kDescribed) return InDescribed(element, set, span);
  if (!IsSetLike(set)) Fail(ErrorKind::kType, "expected a set, found " + ToString(*pool_, set), span);
  return InListed(Force(element, span), set, span);
}

Term SymEvaluator::InListed(const SymValue& element, const SymValue& set, const Span& span) {
  if (set.is_concrete()) {
    if (set.value().size() == 0) return pool_->False();
    if (element.is_concrete()) {
      bool refused = false;
      (void)eval::CompareChecked(set.value().Least(), element.value(), &refused);
      if (refused) return Refuse(element, set.value().Least(), span, true);
      return pool_->Bool(set.value().Contains(element.value()));
    }
    const auto items = set.value().items();
    // Distinct sorted integers from the first to the last without a gap are an interval.
    const bool is_interval =
        items.front().is_int() && items.back().is_int() && element.kind() == SymKind::kInt &&
        items.back().as_int() - (std::ssize(items) - 1) == items.front().as_int();
    if (is_interval) {
      return pool_->And(pool_->LessEqual(pool_->Int(items.front().as_int()), element.term()),
                        pool_->LessEqual(element.term(), pool_->Int(items.back().as_int())));
    }
  }
  std::vector<Term> equal;
  for (const Member& member : MembersOf(*pool_, set)) {
    equal.push_back(
        pool_->And(member.when, BoolUnder(member.when, [&] { return Equals(element, member.value, span); })));
  }
  return pool_->Or(std::move(equal));
}

Term SymEvaluator::Subset(const SymValue& a, const SymValue& b, const Span& span) {
  if (a.kind() == SymKind::kChoice) return SpreadBool(a, span, [&](const SymValue& v) { return Subset(v, b, span); });
  if (!IsSetLike(a)) Fail(ErrorKind::kType, "expected a set, found " + ToString(*pool_, a), span);
  Term all = pool_->True();
  for (const Member& member : List(a, span)) {
    const Term reached = pool_->And(all, member.when);
    all = pool_->And(all, pool_->Implies(member.when, BoolUnder(
                                                          reached, [&] { return In(member.value, b, span); }, true)));
    if (pool_->is_false(all)) break;
  }
  return all;
}

Term SymEvaluator::InProduct(const SymValue& element, const SymParts& parts, const Span& span) {
  const bool is_cross = parts.op == Opcode::kCross;
  const std::vector<SymValue> items = ItemsOf(element);
  const Value domain = DomainOf(element);
  Term all = pool_->True();
  for (std::size_t i = 0; i < parts.items.size() && !pool_->is_false(all); ++i) {
    std::size_t at = i;
    if (!is_cross) {
      // By name: fields and DOMAIN are both sorted, but need not be the same.
      const auto keys = domain.items();
      const auto found =
          std::find_if(keys.begin(), keys.end(), [&](const Value& k) { return eval::Same(k, parts.fields[i]); });
      if (found == keys.end()) return pool_->False();
      at = static_cast<std::size_t>(found - keys.begin());
    }
    all = pool_->And(all, BoolUnder(all, [&] { return In(items[at], parts.items[i], span); }));
  }
  return all;
}

Term SymEvaluator::InDescribed(const SymValue& given, const SymValue& set, const Span& span) {
  const SymParts& parts = set.parts();
  const auto fail = [&](const char* what) -> Term {
    if (IsModelValue(given)) return pool_->False();
    Fail(ErrorKind::kIncomparable, "cannot decide whether " + ToString(*pool_, given) + " is in " + what, span);
  };
  const auto in_part = [&](std::size_t i) { return In(given, parts.items[i], span); };
  switch (parts.op) {
    case Opcode::kAnySet: return pool_->True();
    case Opcode::kNatSet:
    case Opcode::kIntSet:
      if (!IsInteger(given)) return fail("a set of integers");
      return parts.op == Opcode::kIntSet ? pool_->True() : pool_->LessEqual(pool_->Int(0), ToInt(given, span));
    case Opcode::kInterval: {
      const Term low = ToInt(parts.items[0], span);
      const Term high = ToInt(parts.items[1], span);
      if (!IsInteger(given)) return pool_->is_true(pool_->Less(high, low)) ? pool_->False() : fail("a set of integers");
      const Term element = ToInt(given, span);
      return pool_->And(pool_->LessEqual(low, element), pool_->LessEqual(element, high));
    }
    case Opcode::kStringSet: return IsText(given) ? pool_->True() : fail("STRING");
    case Opcode::kUnion: {
      const Term left = in_part(0);
      return pool_->Or(left, BoolUnder(pool_->Not(left), [&] { return in_part(1); }));
    }
    case Opcode::kIntersect:
    case Opcode::kSetMinus: {
      const Term left = in_part(0);
      const Term right = BoolUnder(left, [&] { return in_part(1); });
      return pool_->And(left, parts.op == Opcode::kIntersect ? right : pool_->Not(right));
    }
    case Opcode::kSetFilter: {
      const Term left = in_part(0);
      return pool_->And(left, BoolUnder(left, [&] { return RuleHolds(parts, given); }));
    }
    case Opcode::kPowerSet:
      if (!IsSetLike(given)) return fail("a set of sets");
      return Subset(given, parts.items[0], span);
    default: return InStructured(Force(given, span), parts, span);
  }
}

// In a set of functions, records, tuples or sequences.
Term SymEvaluator::InStructured(const SymValue& element, const SymParts& parts, const Span& span) {
  const auto fail = [&](const char* what) -> Term {
    if (IsModelValue(element)) return pool_->False();
    Fail(ErrorKind::kIncomparable, "cannot decide whether " + ToString(*pool_, element) + " is in " + what, span);
  };
  if (element.kind() == SymKind::kPartial) return InFunctionSet(element, parts, span);
  switch (parts.op) {
    case Opcode::kFunctionSet: {
      if (!IsFunction(element)) return fail("a set of functions");
      Term all = Equals(DomainOf(element), Force(parts.items[0], span), span);
      for (const SymValue& item : ItemsOf(element)) {
        if (pool_->is_false(all)) break;
        all = pool_->And(all, BoolUnder(all, [&] { return In(item, parts.items[1], span); }));
      }
      return all;
    }
    case Opcode::kRecordSet: {
      const auto is_string = [](const Value& k) { return k.kind() == ValueKind::kString; };
      const bool is_function = IsFunction(element);
      const Value domain = is_function ? DomainOf(element) : Value::SetFromSorted({});
      if (domain.size() == 0 || !std::all_of(domain.items().begin(), domain.items().end(), is_string))
        return fail("a set of records");
      return domain.size() == parts.items.size() ? InProduct(element, parts, span) : pool_->False();
    }
    case Opcode::kCross:
      if (!IsFunction(element)) return fail("a set of tuples");
      if (!IsSequence(element) || DomainOf(element).size() != parts.items.size()) return pool_->False();
      return InProduct(element, parts, span);
    default: {  // kSeqSet
      if (!IsSequence(element)) return fail("a set of sequences");
      Term all = pool_->True();
      for (const SymValue& item : ItemsOf(element)) {
        all = pool_->And(all, BoolUnder(all, [&] { return In(item, parts.items[0], span); }));
      }
      return all;
    }
  }
}

}  // namespace kelpie::symbolic
