#include "checker/eval/expr/set_operations.h"

#include <algorithm>
#include <vector>

#include "checker/value/value_order.h"

namespace kelpie::eval {

using program::Opcode;

namespace {

// Two sorted lists as one.
Value Merge(Opcode op, const Value& a, const Value& b, bool* refused) {
  // Which elements go in: those of the left one only, of both, of the right one only.
  const bool left = op != Opcode::kIntersect;
  const bool both = op == Opcode::kUnion || op == Opcode::kIntersect;
  const bool right = op == Opcode::kUnion;
  const auto x = a.items();
  const auto y = b.items();
  SetLike out(a, x.size() + (right ? y.size() : 0));
  std::size_t i = 0;
  std::size_t j = 0;
  while (i < x.size() && j < y.size()) {
    const int order = CompareChecked(x[i], y[j], refused);
    if (order < 0) {
      if (left) out.Keep(i);
      ++i;
    } else if (order > 0) {
      if (right) out.Add(y[j]);
      ++j;
    } else {
      if (both) out.Keep(i);
      ++i;
      ++j;
    }
  }
  for (; left && i < x.size(); ++i) out.Keep(i);
  for (; right && j < y.size(); ++j) out.Add(y[j]);
  return out.Take();
}

// The same of two that are nearly one set; nothing: they are not, or some elements cannot be compared.
std::optional<Value> CombineRelated(Opcode op, const Value& a, const Value& b) {
  std::vector<Value> only_left;
  std::vector<Value> only_right;
  if (!a.FindFewDifferences(b, only_left, only_right)) return std::nullopt;
  std::vector<Value> different = only_left;
  different.insert(different.end(), only_right.begin(), only_right.end());
  if (!MakeSet(std::move(different))) return std::nullopt;
  if (op == Opcode::kSetMinus) return Value::SetFromSorted(std::move(only_left));
  Value result = a;
  if (op == Opcode::kUnion) {
    for (const Value& element : only_right) result = result.WithElement(element);
  } else {
    for (const Value& element : only_left) result = result.WithoutElement(element);
  }
  return result;
}

// Of a large set and a much smaller one: only the latter's elements are looked at.
Value CombineWithFew(Opcode op, const Value& a, const Value& b) {
  const bool is_left_small = a.size() < b.size();
  const Value& few = is_left_small ? a : b;
  const Value& many = is_left_small ? b : a;
  if (op == Opcode::kUnion || (op == Opcode::kSetMinus && !is_left_small)) {
    Value result = many;
    for (const Value& element : few.items())
      result = op == Opcode::kUnion ? result.WithElement(element) : result.WithoutElement(element);
    return result;
  }
  std::vector<Value> kept;
  for (const Value& element : few.items()) {
    if (many.Contains(element) == (op == Opcode::kIntersect)) kept.push_back(element);
  }
  return Value::SetFromSorted(std::move(kept));
}

}  // namespace

std::optional<Value> Combine(Opcode op, const Value& a, const Value& b) {
  constexpr std::size_t kLarge = 257;  // Merge is as fast below
  constexpr std::size_t kTimesMany = 16;
  if (a.size() == 0) return op == Opcode::kUnion ? b : a;
  if (b.size() == 0) return op == Opcode::kIntersect ? b : a;
  // One element put in or taken out: only that entry is looked at and hashed.
  if (b.size() == 1 && op != Opcode::kIntersect && IsComparableWith(a, b.SomeElement())) {
    const Value& element = b.items().front();
    return op == Opcode::kUnion ? a.WithElement(element) : a.WithoutElement(element);
  }
  if (std::max(a.size(), b.size()) >= kLarge) {
    if (std::optional<Value> related = CombineRelated(op, a, b)) return related;
    const bool are_few = std::min(a.size(), b.size()) * kTimesMany < std::max(a.size(), b.size());
    if (are_few && IsComparableWith(a, b.SomeElement())) return CombineWithFew(op, a, b);
  }
  bool refused = false;
  Value merged = Merge(op, a, b, &refused);
  return refused ? std::nullopt : std::optional(std::move(merged));
}

Value CombineComparable(Opcode op, const Value& a, const Value& b) {
  if (std::optional<Value> combined = Combine(op, a, b)) return std::move(*combined);
  bool refused = false;  // the order is total
  return Merge(op, a, b, &refused);
}

}  // namespace kelpie::eval
