#include "checker/eval/expr/differing_keys.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/expr/large_collections.h"
#include "checker/value/function_changes.h"

namespace kelpie::eval {

namespace {

// The least and the greatest. Nothing: there are none, or not all are integers of 64 bits.
std::optional<std::pair<std::int64_t, std::int64_t>> IntegerBoundsOf(const LoopElements& elements) {
  if (elements.size() == 0) return std::nullopt;
  if (elements.is_range()) {
    const std::int64_t least = elements.SomeElement().as_int();
    return std::pair(least, least + static_cast<std::int64_t>(elements.size() - 1));
  }
  const Value& set = elements.value();
  if (!set.Least().is_int() || !set.Greatest().is_int()) return std::nullopt;
  return std::pair(set.Least().as_int(), set.Greatest().as_int());
}

// False may also mean that it is not known.
bool AreKeysOf(Interpreter& in, NodeId id, const LoopElements& elements, const Value& function, Value* f) {
  const LoopElements keys = LoopElements::KeysOf(function);
  if (elements.IsSameObject(keys)) return true;
  const auto all = IntegerBoundsOf(keys);
  if (all && static_cast<std::uint64_t>(all->second) - static_cast<std::uint64_t>(all->first) + 1 == keys.size()) {
    const auto asked = IntegerBoundsOf(elements);
    return asked && all->first <= asked->first && asked->second <= all->second;
  }
  if (elements.is_range() || keys.is_range()) return false;
  return FollowInclusion(in, id, elements.value(), keys.value(), f, [&] {
    return std::ranges::all_of(elements.value().items(), [&](const Value& one) { return keys.Contains(one); });
  });
}

}  // namespace

bool SelectDifferingKeys(Interpreter& in, NodeId id, const ElementTest& test, LoopElements& elements, Value* f) {
  constexpr std::size_t kDifferencesMax = 31;  // a loop over more is faster if it follows the change of all elements
  if (!test.differing) return false;
  Value left;
  Value right;
  try {
    left = in.Eval(test.differing->first, f);
    right = in.Eval(test.differing->second, f);
  } catch (const EvalFailure&) {
    return false;  // the loop meets the error if it gets that far
  }
  if (!left.is_function() || !right.is_function() || !AreCheapToCompare(left, right)) return false;
  std::vector<Value> selected;
  std::size_t difference_count = 0;
  const auto add = [&](const Value& key, const Value* /*was*/, const Value* /*is*/) {
    if (elements.Contains(key)) selected.push_back(key);
    return ++difference_count <= kDifferencesMax;
  };
  // A key that only one of the functions lacks is a difference.
  if (!ForEachEntryChange(left, right, add) || !AreKeysOf(in, id, elements, left, f)) return false;
  elements = LoopElements(Value::SetFromSorted(std::move(selected)));
  return true;
}

}  // namespace kelpie::eval
