// Folds, FiniteSetsExt and Quorum.
#include <algorithm>

#include "checker/eval/expr/enumeration.h"
#include "checker/eval/modules/folds.h"
#include "checker/value/integer.h"

namespace kelpie::eval {

namespace {

// op(x, acc) for each element, the least first.
Value FoldSet(Operands& o, std::size_t op, std::size_t set, Value acc) {
  return FoldedItems::OfSet(o, set).Fold(op, std::move(acc), false);
}

// op(f(x), the fold of the rest), x = choose(S): the element chosen first is outermost.
Value MapThenFoldSet(Operands& o) {
  Value rest = o.Set(4);
  std::vector<Value> chosen;
  while (rest.size() > 0) {
    const Value element = o.Call(3, {&rest});
    if (!o.Contains(rest, element))
      o.Fail(ErrorKind::kOutsideDomain,
             "MapThenFoldSet chose " + ToString(element) + ", no element of " + ToString(rest) + ", and would not end");
    rest = rest.WithoutElement(element);
    chosen.push_back(element);
  }
  Value acc = o.Any(1);
  for (auto element = chosen.rbegin(); element != chosen.rend(); ++element) {
    const Value image = o.Call(2, {&*element});
    acc = o.Call(0, {&image, &acc});
  }
  return acc;
}

Value SumSet(Operands& o) {
  return FoldedItems::OfSet(o, 0).Sum([](const Value& element) { return element; });
}

Value ProductSet(Operands& o) {
  Value product = Value::Int(1);
  (void)o.Each(0, [&](const Value& element) {
    product = o.Times(o.IntegerOf(element), product);
    return true;
  });
  return product;
}

Value MapThenSumSet(Operands& o) {
  return FoldedItems::OfSet(o, 1).Sum([&](const Value& element) { return o.Call(0, {&element}); });
}

Value SymDiff(Operands& o) {
  const Value a = o.Set(0);
  const Value b = o.Set(1);
  std::vector<Value> kept;
  std::ranges::copy_if(a.items(), std::back_inserter(kept), [&](const Value& one) { return !o.Contains(b, one); });
  std::ranges::copy_if(b.items(), std::back_inserter(kept), [&](const Value& one) { return !o.Contains(a, one); });
  return o.MakeSet(std::move(kept));
}

Value Quantify(Operands& o) {
  return FoldedItems::OfSet(o, 0).Sum([&](const Value& element) { return Value::Int(o.Test(1, {&element}) ? 1 : 0); });
}

Value KSubset(Operands& o) {
  const Value set = o.Set(1);
  const std::int64_t k = o.Int(0);
  if (k < 0 || k > static_cast<std::int64_t>(set.size())) return o.MakeSet({});
  const auto size = static_cast<std::size_t>(k);
  std::vector<Value> subsets;
  ForEachSubsetOfSizes(set.items(), size, size, [&](const Value& subset) {
    subsets.push_back(subset);
    o.CheckSize(subsets.size());
    return true;
  });
  return o.MakeSet(std::move(subsets));
}

bool InKSubset(Operands& o, const Value& value) {
  const std::int64_t k = o.Int(0);
  if (!value.is_set()) return o.Refuse(value, "a set of sets");
  if (!std::ranges::all_of(value.items(), [&](const Value& element) { return o.IsIn(1, element); })) return false;
  return k == static_cast<std::int64_t>(value.size());
}

Value Extreme(Operands& o, bool is_max) {
  const LoopElements elements(o.interpreter(), o.node(0), o.frame());
  if (const Value& set = elements.value(); set.is_set() && set.size() > 0 && set.Least().is_int() && set.Greatest().is_int())
    return is_max ? set.Greatest() : set.Least();
  std::optional<Value> best;
  (void)elements.ForEach(o.interpreter(), o.frame(), [&](const Value& element) {
    const Value number = o.IntegerOf(element);
    if (!best || (CompareIntegers(number, *best) > 0) == is_max) best = number;
    return true;
  });
  if (!best) o.Fail(ErrorKind::kNoWitness, std::string(o.name()) + " of the empty set");
  return *best;
}

// The Range of each function that maps every set to one of its elements.
Value Choices(Operands& o) {
  const Value sets = o.Set(0);
  std::vector<std::span<const Value>> choices;
  for (const Value& set : sets.items()) {
    if (!set.is_set()) o.Expected(0, "a set of sets", sets);
    if (set.size() == 0) return o.MakeSet({});
    choices.push_back(set.items());
  }
  std::vector<Value> all;
  ForEachChoice(choices, [&](ValueBuilder& range) {
    all.push_back(o.MakeSet({range.items().begin(), range.items().end()}));
    o.CheckSize(all.size());
    return true;
  });
  return o.MakeSet(std::move(all));
}

Value ChooseUnique(Operands& o) {
  std::vector<Value> found;
  (void)o.Each(0, [&](const Value& element) {
    if (o.Test(1, {&element})) found.push_back(element);
    return true;
  });
  if (found.size() != 1)
    o.Fail(ErrorKind::kNoWitness, "ChooseUnique found " + std::to_string(found.size()) + " elements, not one");
  return found.front();
}

// Sets of quorums, as bits: quorum i of the subsets 0..2^n-1 of a base of n.
bool IsQuorumSystem(std::uint32_t system, std::uint32_t subset_count) {
  if (system == 0) return false;
  for (std::uint32_t a = 0; a < subset_count; ++a) {
    if ((system >> a & 1) == 0) continue;
    for (std::uint32_t b = 0; b < subset_count; ++b) {
      const bool is_quorum = (system >> b & 1) != 0;
      if (is_quorum && (a & b) == 0) return false;
      if (!is_quorum && (a & b) == a) return false;
    }
  }
  return true;
}

Value QuorumSystem(Operands& o) {
  const Value base = o.Set(0);
  constexpr std::size_t kBaseMax = 4;  // of 5 elements there are 2^32 sets of subsets
  if (base.size() > kBaseMax) o.CheckSize(SIZE_MAX);
  const std::uint32_t subset_count = 1U << base.size();
  std::vector<Value> subsets;
  for (std::uint32_t bits = 0; bits < subset_count; ++bits)
    subsets.push_back(Value::SetFromSorted(ItemsAtBits(base.items(), bits)));
  std::vector<Value> systems;
  for (std::uint64_t bits = 0; bits < std::uint64_t{1} << subset_count; ++bits) {
    const auto system = static_cast<std::uint32_t>(bits);
    if (IsQuorumSystem(system, subset_count)) systems.push_back(o.MakeSet(ItemsAtBits(subsets, system)));
  }
  return o.MakeSet(std::move(systems));
}

}  // namespace

void AddSets(LibraryTable& table) {
  table.Set(Builtin::kMapThenFoldSet, MapThenFoldSet);
  table.Set(Builtin::kFoldSet, [](Operands& o) { return FoldSet(o, 0, 2, o.Any(1)); });
  table.Set(Builtin::kReduceSet, [](Operands& o) { return FoldSet(o, 0, 1, o.Any(2)); });
  table.Set(Builtin::kSumSet, SumSet);
  table.Set(Builtin::kProductSet, ProductSet);
  table.Set(Builtin::kMapThenSumSet, MapThenSumSet);
  table.Set(Builtin::kSymDiff, SymDiff);
  table.Set(Builtin::kQuantify, Quantify);
  table.Set(Builtin::kKSubset, KSubset);
  table.SetMember(Builtin::kKSubset, InKSubset);
  table.Set(Builtin::kMax, [](Operands& o) { return Extreme(o, true); });
  table.Set(Builtin::kMin, [](Operands& o) { return Extreme(o, false); });
  table.Set(Builtin::kChoices, Choices);
  table.Set(Builtin::kChooseUnique, ChooseUnique);
  table.Set(Builtin::kQuorumSystem, QuorumSystem);
}

}  // namespace kelpie::eval
