#include "checker/eval/incremental/step_clues.h"

#include <algorithm>
#include <utility>

#include "checker/value/function_changes.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

void StepClues::Add(const Value& before, const Value& after) {
  if (before.is_same_object(after) || before.is_lazy() || after.is_lazy()) return;
  groups_.resize(groups_.size() + kDepthMax * kGroupCount);
  is_sorted_ = false;
  Compare(before, after, 0);
}

void StepClues::Compare(const Value& before, const Value& after, std::size_t depth) {
  if (depth == kDepthMax) return;
  const auto note = [&](const Value& key, const Value* was, const Value* is) {
    if (was != nullptr && is != nullptr && Same(*was, *is)) return true;
    AddTo(kKeys, depth, key);
    if (was != nullptr && is != nullptr) {
      Compare(*was, *is, depth + 1);
    } else {
      AddWithParts(was != nullptr ? *was : *is, 0);
    }
    return true;
  };
  if (HaveOneDomain(before, after)) {
    after.ForEachChange(before, [&](std::size_t i) { return note(after.Key(i), &before.item(i), &after.item(i)); });
  } else if (AreComparedByKey(before, after) && !(before.is_sequence() && after.is_sequence())) {
    ForEachEntryChange(before, after, note);
  } else if (before.is_set() && after.is_set()) {
    after.ForEachDifference(before, [&](const Value& element, bool is_in) {
      AddTo(is_in ? kCame : kLeft, depth, element);
      AddTo(kBoth, depth, element);
      return true;
    });
  } else if (before.is_sequence() && after.is_sequence()) {  // as a queue changes
    AddWithParts(after.size() > before.size() ? after.item(after.size() - 1) : before.item(0), 0);
  } else {
    AddWithParts(before, 0);
    AddWithParts(after, 0);
  }
}

void StepClues::AddTo(Group group, std::size_t depth, const Value& element) {
  groups_[groups_.size() - (depth + 1) * kGroupCount + group].push_back(element);
  if (group != kBoth) AddWithParts(element, 0);
}

// Of a message its fields, of a pair its two.
void StepClues::AddWithParts(const Value& value, std::size_t depth) {
  constexpr std::size_t kPartsMax = 16;
  constexpr std::size_t kPartDepthMax = 2;
  elements_.push_back(value);
  if (!value.is_function() || value.size() > kPartsMax || depth == kPartDepthMax) return;
  for (const Value& part : value.items()) AddWithParts(part, depth + 1);
  if (value.size() == 1) elements_.push_back(value.Key(0));  // a map that was empty, or is now
}

const std::vector<Value>& StepClues::elements() {
  if (!std::exchange(is_sorted_, true)) {
    std::sort(elements_.begin(), elements_.end(), ValueLess());
    elements_.erase(std::unique(elements_.begin(), elements_.end(), ValueSame()), elements_.end());
  }
  return elements_;
}

const std::vector<Value>& StepClues::sets() {
  for (std::vector<Value>& group : std::exchange(groups_, {})) {
    const std::optional<Value> set = group.empty() ? std::nullopt : MakeSet(std::move(group));
    const auto is_it = [&](const Value& known) { return Same(known, *set); };
    if (set && std::ranges::none_of(sets_, is_it)) sets_.push_back(*set);
  }
  return sets_;
}

}  // namespace kelpie::eval
