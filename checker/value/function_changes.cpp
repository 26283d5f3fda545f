#include "checker/value/function_changes.h"

#include "checker/value/value_order.h"

namespace kelpie::eval {

bool HaveOneDomain(const Value& before, const Value& after) {
  return before.is_function() && before.kind() == after.kind() && before.size() == after.size() &&
         (after.is_sequence() || Same(before.domain_ref(), after.domain_ref()));
}

bool ForEachEntryChange(const Value& before, const Value& after, EntryVisitor visit) {
  const std::span<const Value> old_keys = before.domain_ref().items();
  const std::span<const Value> new_keys = after.domain_ref().items();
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
