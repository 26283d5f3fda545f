#include "checker/value/function_changes.h"

#include <algorithm>

#include "checker/value/search_tree.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

namespace {

// As search_tree::SharesAllBut, for trees of blocks.
bool SharesAllBlocksBut(const Value& before, const Value& after, std::size_t& block_count) {
  if (before.is_same_object(after)) return true;
  if (block_count == 0) return false;
  --block_count;
  const std::span<const Value> was = before.tree_parts();
  const std::span<const Value> is = after.tree_parts();
  if (was.empty() || is.empty()) return std::max(before.size(), after.size()) <= Value::kBlockMax;
  for (std::size_t i = 0; i < std::min(was.size(), is.size()); ++i) {
    if (!SharesAllBlocksBut(was[i], is[i], block_count)) return false;
  }
  return true;
}

}  // namespace

bool AreCheapToCompare(const Value& before, const Value& after) {
  constexpr std::size_t kUnsharedPartsMax = 128;
  if (std::max(before.size(), after.size()) <= Value::kBlockMax) return true;
  std::size_t part_count = kUnsharedPartsMax;
  return before.is_grown() && after.is_grown()
             ? search_tree::SharesAllBut(before.search_root(), after.search_root(), part_count)
             : SharesAllBlocksBut(before, after, part_count);
}

bool HaveOneDomain(const Value& before, const Value& after) {
  return before.is_function() && before.kind() == after.kind() && before.size() == after.size() &&
         (after.is_sequence() || Same(before.domain_ref(), after.domain_ref()));
}

bool AreComparedByKey(const Value& before, const Value& after) {
  if (!before.is_function() || !after.is_function()) return false;
  return !before.is_sequence() || !after.is_sequence() || before.size() < after.size();
}

bool ForEachItemChange(const Value& before, const Value& after, std::ptrdiff_t shift, EntryVisitor visit) {
  const auto at = [](const Value& sequence, std::ptrdiff_t index) {
    return index >= 0 && index < std::ssize(sequence) ? &sequence.item(static_cast<std::size_t>(index)) : nullptr;
  };
  const auto visit_one = [&](std::ptrdiff_t index) {
    const Value* const was = at(before, index + shift);
    const Value* const is = at(after, index);
    return (was == nullptr && is == nullptr) || visit(Value::Int(index + 1), was, is);
  };
  const auto visit_all = [&](std::ptrdiff_t begin, std::ptrdiff_t end) {
    while (begin < end && visit_one(begin)) ++begin;
    return begin >= end;
  };
  const auto [first, overlap_begin] = std::minmax({std::ptrdiff_t{0}, -shift});
  const auto [overlap_end, last] = std::minmax({std::ssize(after), std::ssize(before) - shift});
  return visit_all(first, overlap_begin) &&
         after.ForEachChangeInOverlap(before, shift,
                                      [&](std::size_t index) { return visit_one(static_cast<std::ptrdiff_t>(index)); }) &&
         visit_all(std::max(overlap_begin, overlap_end), last);
}

bool ForEachEntryChange(const Value& before, const Value& after, EntryVisitor visit) {
  if (before.is_grown() && after.is_grown()) {
    const auto by_key = [&](std::size_t, const Value& key, const Value* was, const Value* is) {
      return visit(key, was, is);
    };
    return search_tree::ForEachChange(before.search_root(), after.search_root(), by_key);
  }
  if (before.is_sequence() && after.is_sequence()) return ForEachItemChange(before, after, 0, visit);
  if (HaveOneDomain(before, after)) {
    bool goes_on = true;
    after.ForEachChange(before, [&](std::size_t i) { return goes_on = visit(after.Key(i), &before.item(i), &after.item(i)); });
    return goes_on;
  }
  const Value old_domain = before.Domain();
  const Value new_domain = after.Domain();
  const std::span<const Value> old_keys = old_domain.items();
  const std::span<const Value> new_keys = new_domain.items();
  std::size_t i = 0;
  std::size_t j = 0;
  while (i < old_keys.size() || j < new_keys.size()) {
    const int order = i == old_keys.size()   ? 1
                      : j == new_keys.size() ? -1
                                             : Compare(old_keys[i], new_keys[j]);  // the same object, mostly
    const Value* const was = order <= 0 ? &before.item(i) : nullptr;
    const Value* const is = order >= 0 ? &after.item(j) : nullptr;
    const Value& key = order <= 0 ? old_keys[i++] : new_keys[j];
    if (order >= 0) ++j;
    if (order == 0 && was->is_same_object(*is)) continue;
    if (!visit(key, was, is)) return false;
  }
  return true;
}

}  // namespace kelpie::eval
