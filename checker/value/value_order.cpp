#include "checker/value/value_order.h"

#include <algorithm>

#include "checker/value/integer.h"
#include "checker/value/model_value.h"
#include "checker/value/value_work.h"

namespace kelpie::eval {
namespace {

// Values of one class may be compared with one another: sequences and functions are one class, and all integers.
int ClassOf(ValueKind kind) {
  if (kind == ValueKind::kBigInt) return static_cast<int>(ValueKind::kInt);
  return kind == ValueKind::kSequence ? static_cast<int>(ValueKind::kFunction) : static_cast<int>(kind);
}

// The type of a model value; none: nothing to mind when it is compared.
char TypeOf(const Value& value) {
  constexpr int kAboveKindAndSymbol = 3 + 32;  // of ScalarBits
  return value.kind() == ValueKind::kModelValue ? static_cast<char>(value.ScalarBits() >> kAboveKindAndSymbol) : '\0';
}

int CompareSizes(std::size_t a, std::size_t b) { return a < b ? -1 : (a > b ? 1 : 0); }

// Items that cannot be compared decide nothing where others tell the two apart: a message whose value is a number is
// another one than an acknowledgement whose value is a text. Requires: those before `i` are the same.
[[gnu::noinline]] int CompareFrom(std::size_t i, std::span<const Value> a, std::span<const Value> b, bool* refused) {
  int refused_order = 0;
  bool is_any_refused = false;
  for (; i < a.size(); ++i) {
    bool is_refused = false;
    const int order = CompareChecked(a[i], b[i], &is_refused);
    if (order != 0 && !is_refused) return refused_order != 0 ? refused_order : order;
    if (refused_order == 0) refused_order = order;
    is_any_refused = is_any_refused || is_refused;
  }
  *refused = *refused || is_any_refused;
  return refused_order;
}

// As CompareFrom, of two functions with one DOMAIN that items() would copy.
[[gnu::noinline]] int CompareChangedItems(const Value& left, const Value& right, bool* refused) {
  std::vector<Value> a;
  std::vector<Value> b;
  right.ForEachChange(left, [&](std::size_t i) {
    bool is_refused = false;
    return CompareChecked(a.emplace_back(left.item(i)), b.emplace_back(right.item(i)), &is_refused) == 0 || is_refused;
  });
  return CompareFrom(0, a, b, refused);
}

// Requires: as many of each.
[[gnu::noinline]] int CompareItems(const Value& left, const Value& right, bool* refused) {
  if (left.size() >= Value::kBlockMax &&
      ((left.is_grown() && right.is_grown()) || left.is_slice() || right.is_slice())) [[unlikely]]
    return CompareChangedItems(left, right, refused);
  std::span<const Value> a = left.tree_parts();
  std::span<const Value> b = right.tree_parts();
  if (a.empty() || b.empty()) {
    a = left.items();
    b = right.items();
  }
  const std::size_t i = FirstOtherObject(a.data(), b.data(), 0, a.size());
  if (i == a.size()) return 0;
  bool is_refused = false;
  const int order = CompareChecked(a[i], b[i], &is_refused);
  if (is_refused) return CompareFrom(i, a, b, refused);
  return order != 0 ? order : CompareFrom(i + 1, a, b, refused);
}

// Of two sets of one size, the lesser has the least element that the other lacks. items() would copy changed sets.
[[gnu::noinline]] int CompareLargeSets(const Value& a, const Value& b, bool* refused) {
  std::vector<Value> only_a;
  std::vector<Value> only_b;
  if (!a.FindFewDifferences(b, only_a, only_b)) return CompareItems(a, b, refused);
  return CompareFrom(0, only_a, only_b, refused);
}

int CompareFunctions(const Value& a, const Value& b, bool* refused) {
  if (const int order = CompareSizes(a.size(), b.size())) return order;
  if (a.kind() != b.kind() || a.kind() == ValueKind::kFunction) {
    const bool is_plain = a.kind() == ValueKind::kFunction && b.kind() == ValueKind::kFunction;
    const int order = is_plain ? CompareChecked(a.domain_ref(), b.domain_ref(), refused)
                               : CompareChecked(a.Domain(), b.Domain(), refused);
    if (order != 0) return order;
  }
  return CompareItems(a, b, refused);
}

[[gnu::noinline]] int CompareAny(const Value& a, const Value& b, bool* refused) {
  if (a.is_sequence() && b.is_sequence()) {
    if (const int order = CompareSizes(a.size(), b.size())) return order;
    return CompareItems(a, b, refused);
  }
  if (ClassOf(a.kind()) != ClassOf(b.kind())) {
    const bool has_model_value = a.kind() == ValueKind::kModelValue || b.kind() == ValueKind::kModelValue;
    if (!has_model_value || TypeOf(a) != '\0' || TypeOf(b) != '\0') *refused = true;
    return ClassOf(a.kind()) < ClassOf(b.kind()) ? -1 : 1;
  }
  switch (a.kind()) {
    case ValueKind::kBool: return static_cast<int>(a.as_int() - b.as_int());
    case ValueKind::kInt:
    case ValueKind::kBigInt: return CompareIntegers(a, b);
    case ValueKind::kModelValue:
      if (TypeOf(a) != TypeOf(b) && TypeOf(a) != '\0' && TypeOf(b) != '\0') *refused = true;
      return CompareText(a.symbol(), b.symbol());
    case ValueKind::kString: return CompareText(a.symbol(), b.symbol());
    case ValueKind::kSet:
      if (const int order = CompareSizes(a.size(), b.size())) return order;
      if (a.HasSameChanges(b)) return 0;
      return a.size() > Value::kBlockMax ? CompareLargeSets(a, b, refused) : CompareItems(a, b, refused);
    case ValueKind::kSequence:
    case ValueKind::kFunction: return CompareFunctions(a, b, refused);
    case ValueKind::kLazy:
    case ValueKind::kUnset: *refused = true; return 0;
  }
  return 0;
}

}  // namespace

// Small records and tuples that differ in a scalar first, without a call: sets of messages are most of what is
// searched.
int CompareOther(const Value& a, const Value& b, bool* refused) {
  ++comparison_count;
  if (a.kind() != b.kind() || !a.is_function()) return CompareAny(a, b, refused);
  const Value::Rep& left = a.rep();
  const Value::Rep& right = b.rep();
  if (left.count != right.count) return left.count < right.count ? -1 : 1;
  if (left.count > Value::Rep::kBranches || left.domain.Identity() != right.domain.Identity())
    return CompareAny(a, b, refused);
  const std::size_t i = FirstOtherObject(left.items(), right.items(), 0, left.count);
  if (i == left.count) return 0;
  const Value& x = left.items()[i];
  const Value& y = right.items()[i];
  if (x.is_int() && y.is_int()) return x.as_int() < y.as_int() ? -1 : 1;
  if (AreNamesWithoutType(x, y)) return CompareText(x.symbol(), y.symbol());
  bool is_refused = false;
  const int order = CompareOther(x, y, &is_refused);
  if (is_refused) return CompareFrom(i, a.items(), b.items(), refused);
  return order != 0 ? order : CompareFrom(i + 1, a.items(), b.items(), refused);
}

bool SameCollections(const Value& a, const Value& b) {
  bool refused = false;
  if (a.size() != b.size()) return false;
  // Comparing the elements of two changed sets would put each into one block.
  if (a.size() > Value::kBlockMax && a.IsHashedWithin(0) && b.IsHashedWithin(0) && a.TermSum() != b.TermSum())
    return false;
  return CompareOther(a, b, &refused) == 0;
}

int Compare(const Value& a, const Value& b) {
  bool refused = false;
  return CompareChecked(a, b, &refused);
}

bool IsUntypedModelValue(const Value& value) { return value.kind() == ValueKind::kModelValue && TypeOf(value) == '\0'; }

bool SameState(const State& a, const State& b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const Value& x, const Value& y) { return Same(x, y); });
}

std::optional<bool> Equal(const Value& a, const Value& b) {
  bool refused = false;
  const int order = CompareChecked(a, b, &refused);
  if (refused) return std::nullopt;
  return order == 0;
}

bool AreOneValue(const Value& a, const Value& b) { return a.is_same_object(b) || Equal(a, b).value_or(false); }

namespace {

// Moves the distinct elements to the front, in order, and returns their number. Nothing: two cannot be compared.
std::optional<std::size_t> SortDistinct(std::span<Value> elements) {
  bool refused = false;
  const auto is_less = [&refused](const Value& a, const Value& b) { return CompareChecked(a, b, &refused) < 0; };
  // Sorted and distinct already is the common case: what is made of a set's elements mostly keeps their order.
  std::size_t count = std::min<std::size_t>(1, elements.size());
  while (count < elements.size() && is_less(elements[count - 1], elements[count])) ++count;
  if (count < elements.size()) {
    std::sort(elements.begin(), elements.end(), is_less);
    count = static_cast<std::size_t>(std::unique(elements.begin(), elements.end(), ValueSame()) - elements.begin());
  }
  return refused ? std::nullopt : std::optional(count);
}

}  // namespace

std::optional<Value> MakeSet(std::vector<Value> elements) {
  const std::optional<std::size_t> count = SortDistinct(elements);
  if (!count) return std::nullopt;
  elements.resize(*count);
  return Value::SetFromSorted(std::move(elements));
}

std::optional<Value> MakeSet(ValueBuilder& elements) {
  const std::optional<std::size_t> count = SortDistinct(elements.items());
  if (!count) return std::nullopt;
  if (*count == elements.size()) return elements.TakeSet();
  ValueBuilder distinct(*count);
  for (Value& element : elements.items().first(*count)) distinct.Add(std::move(element));
  return distinct.TakeSet();
}

}  // namespace kelpie::eval
