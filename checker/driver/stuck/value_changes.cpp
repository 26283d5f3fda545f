#include "checker/driver/stuck/value_changes.h"

#include "checker/value/value_order.h"

namespace kelpie::driver {

namespace {

using ValuePath = std::vector<eval::Value>;

void AddChangesAt(ValuePath& path, const eval::Value* before, const eval::Value* after,
                  std::vector<ValueChange>& changes) {
  if (before != nullptr && after != nullptr && eval::Same(*before, *after)) return;
  const bool are_there = before != nullptr && after != nullptr;
  if (are_there && before->is_set() && after->is_set()) {
    for (const eval::Value& element : after->items()) {
      if (!before->Contains(element)) changes.push_back({path, std::nullopt, element, true});
    }
    for (const eval::Value& element : before->items()) {
      if (!after->Contains(element)) changes.push_back({path, element, std::nullopt, true});
    }
    return;
  }
  // The items of a sequence that has become shorter may have moved, so it is shown whole.
  if (!are_there || !before->is_function() || !after->is_function() ||
      (before->is_sequence() && after->is_sequence() && after->size() < before->size())) {
    ValueChange& change = changes.emplace_back(ValueChange{.path = path});
    if (before != nullptr) change.before = *before;
    if (after != nullptr) change.after = *after;
    return;
  }
  for (const eval::Value* side : {after, before}) {
    for (std::size_t i = 0; i < side->size(); ++i) {
      path.push_back(side->Key(i));
      const eval::Value* const is = after->Apply(path.back());
      if (side == after || is == nullptr) AddChangesAt(path, before->Apply(path.back()), is, changes);
      path.pop_back();
    }
  }
}

}  // namespace

std::vector<ValueChange> ChangesBetween(const eval::Value& before, const eval::Value& after) {
  ValuePath path;
  std::vector<ValueChange> changes;
  AddChangesAt(path, &before, &after, changes);
  return changes;
}

}  // namespace kelpie::driver
