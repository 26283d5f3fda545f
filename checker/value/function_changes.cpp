#include "checker/value/function_changes.h"

#include <algorithm>

#include "checker/value/search_tree.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

bool HaveOneDomain(const Value& before, const Value& after) {
  return before.is_function() && before.kind() == after.kind() && before.size() == after.size() &&
         (after.is_sequence() || Same(before.domain_ref(), after.domain_ref()));
}

bool AreComparedByKey(const Value& before, const Value& after) {
  if (!before.is_function() || !after.is_function()) return false;
  return !before.is_sequence() || !after.is_sequence() || before.size() < after.size();
}

namespace {

bool ForEachItemChange(const Value& before, const Value& after, EntryVisitor visit) {
  std::size_t i = 0;
  if (before.size() < after.size() && after.StartsWith(before)) i = before.size();
  for (; i < std::max(before.size(), after.size()); ++i) {
    const Value* const was = i < before.size() ? &before.item(i) : nullptr;
    const Value* const is = i < after.size() ? &after.item(i) : nullptr;
    if (was != nullptr && is != nullptr && was->is_same_object(*is)) continue;
    if (!visit(Value::Int(static_cast<std::int64_t>(i) + 1), was, is)) return false;
  }
  return true;
}

}  // namespace

bool ForEachEntryChange(const Value& before, const Value& after, EntryVisitor visit) {
  if (before.is_grown() && after.is_grown()) {
    const auto by_key = [&](std::size_t, const Value& key, const Value* was, const Value* is) {
      return visit(key, was, is);
    };
    return search_tree::ForEachChange(before.search_root(), after.search_root(), by_key);
  }
  if (before.is_sequence() && after.is_sequence()) return ForEachItemChange(before, after, visit);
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
