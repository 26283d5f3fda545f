#include "checker/refine/explain/state_edits.h"

#include <algorithm>
#include <utility>

#include "checker/eval/evaluator.h"
#include "checker/refine/explain/abridged_text.h"
#include "checker/refine/explain/moves.h"
#include "checker/refine/footprint/access.h"
#include "checker/value/function_changes.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;

namespace {

// Collects the edits of one variable.
class ValueDiffer {
 public:
  ValueDiffer(std::uint32_t slot, std::size_t whole_max, std::vector<StateEdit>& edits)
      : slot_(slot), whole_max_(whole_max), edits_(edits) {}

  void Diff(const Value& before, const Value& after) {
    if (before.is_same_object(after)) return;
    const bool is_by_element = whole_max_ == 0 && before.is_set() && after.is_set();
    if (std::size_t parts_left = whole_max_; !is_by_element && HasPartsWithin(after, parts_left)) {
      if (!eval::Same(before, after)) Add(EditKind::kSet, after);
    } else if (before.is_set() && after.is_set()) {
      after.ForEachDifference(before, [&](const Value& element, bool is_in) {
        Add(is_in ? EditKind::kAdd : EditKind::kRemove, element);
        return true;
      });
    } else if (before.is_sequence() && after.is_sequence()) {
      DiffSequences(before, after);
    } else if (eval::HaveOneDomain(before, after)) {
      DiffItems(before, after);
    } else if (before.is_function() && after.is_function()) {
      DiffEntries(before, after);
    } else {
      Add(EditKind::kSet, after);
    }
  }

 private:
  void Add(EditKind kind, Value value, std::uint64_t at = 0, std::uint64_t count = 0) {
    edits_.push_back({kind, slot_, path_, std::move(value), at, count});
  }

  void DiffEntry(const Value& key, const Value* before, const Value* after) {
    path_.push_back(key);
    if (after == nullptr) {
      Add(EditKind::kDelete, {});
    } else if (before == nullptr) {
      Add(EditKind::kSet, *after);
    } else {
      Diff(*before, *after);
    }
    path_.pop_back();
  }

  void DiffItems(const Value& before, const Value& after) {
    after.ForEachChange(before, [&](std::size_t i) {
      DiffEntry(after.Key(i), &before.item(i), &after.item(i));
      return true;
    });
  }

  void DiffEntries(const Value& before, const Value& after) {
    for (const bool is_deletion : {true, false}) {
      eval::ForEachEntryChange(before, after, [&](const Value& key, const Value* was, const Value* is) {
        if ((is == nullptr) == is_deletion) DiffEntry(key, was, is);
        return true;
      });
    }
  }

  // A queue: some items left at the front, and any number joined at the end.
  bool DiffQueues(const Value& before, const Value& after) {
    constexpr std::size_t kLeftMax = 8;
    for (std::size_t left = 1; left <= kLeftMax && left < before.size(); ++left) {
      if (!IsShifted(before, after, left)) continue;
      const std::size_t kept = before.size() - left;
      Add(EditKind::kSplice, Value::Sequence({}), 1, left);
      if (kept < after.size()) Add(EditKind::kSplice, after.Slice(kept, after.size() - kept), kept + 1, 0);
      return true;
    }
    return false;
  }

  void DiffSequences(const Value& before, const Value& after) {
    if (before.size() == after.size()) {
      constexpr std::size_t kFewChanges = 8;
      std::size_t change_count = 0;
      after.ForEachChange(before, [&](std::size_t) { return ++change_count <= kFewChanges; });
      if (change_count <= kFewChanges || !DiffQueues(before, after)) DiffItems(before, after);
      return;
    }
    if (before.size() < after.size() && after.StartsWith(before)) {
      return Add(EditKind::kSplice, after.Slice(before.size(), after.size() - before.size()), before.size() + 1, 0);
    }
    if (DiffQueues(before, after)) return;
    if (after.size() < before.size() && before.StartsWith(after))
      return Add(EditKind::kSplice, Value::Sequence({}), after.size() + 1, before.size() - after.size());
    const std::size_t common = std::min(before.size(), after.size());
    std::size_t suffix = 0;
    while (suffix < common &&
           eval::Same(before.item(before.size() - 1 - suffix), after.item(after.size() - 1 - suffix))) {
      ++suffix;
    }
    const std::size_t prefix = common - suffix;
    for (std::size_t i = 0; i < prefix; ++i) DiffEntry(after.Key(i), &before.item(i), &after.item(i));
    Add(EditKind::kSplice, after.Slice(prefix, after.size() - common), prefix + 1, before.size() - common);
  }

  std::uint32_t slot_;
  std::size_t whole_max_;
  std::vector<Value> path_;
  std::vector<StateEdit>& edits_;
};

Value WithoutKey(Value function, const Value& key) {
  if (function.size() > Value::kBlockMax && !function.is_sequence()) return function.WithoutEntry(key);
  SetPath(key, Value::Unset(), function);
  return function;
}

std::optional<Value> Splice(const Value& sequence, const StateEdit& edit) {
  if (!sequence.is_sequence() || !edit.value.is_sequence() || edit.at == 0) return std::nullopt;
  const std::uint64_t begin = edit.at - 1;
  if (begin > sequence.size() || edit.count > sequence.size() - begin) return std::nullopt;
  if (begin == sequence.size()) {
    Value longer = sequence;
    for (const Value& item : edit.value.items()) longer = longer.Appended(item);
    return longer;
  }
  if (edit.value.size() == 0 && (begin == 0 || begin + edit.count == sequence.size()))
    return sequence.Slice(begin == 0 ? edit.count : 0, sequence.size() - edit.count);
  const std::span<const Value> old = sequence.items();
  std::vector<Value> items(old.begin(), old.begin() + static_cast<std::ptrdiff_t>(begin));
  items.insert(items.end(), edit.value.items().begin(), edit.value.items().end());
  items.insert(items.end(), old.begin() + static_cast<std::ptrdiff_t>(begin + edit.count), old.end());
  return Value::Sequence(std::move(items));
}

// `value` is what the first `depth` keys of the edit's path lead to.
std::optional<Value> Edited(const Value& value, const StateEdit& edit, std::size_t depth) {
  if (depth == edit.path.size()) {
    if (edit.kind == EditKind::kSet) return edit.value;
    if (edit.kind == EditKind::kSplice) return Splice(value, edit);
    if (edit.kind == EditKind::kDelete || !value.is_set()) return std::nullopt;
    return edit.kind == EditKind::kAdd ? value.WithElement(edit.value) : value.WithoutElement(edit.value);
  }
  if (!value.is_function()) return std::nullopt;
  const Value& key = edit.path[depth];
  const std::size_t index = value.IndexOf(key);
  const bool is_last = depth + 1 == edit.path.size();
  if (index == Value::kNowhere) {
    if (!is_last || edit.kind != EditKind::kSet) return std::nullopt;
    return value.WithEntry(key, edit.value);
  }
  if (is_last && edit.kind == EditKind::kDelete) return WithoutKey(value, key);
  std::optional<Value> item = Edited(value.item(index), edit, depth + 1);
  if (!item) return std::nullopt;
  // The same blocks as the evaluator makes, so that comparing with its result skips what both share.
  static const std::size_t block_max = eval::AlongBehaviors({}).function_block_max;
  return value.WithItem(index, std::move(*item), block_max);
}

}  // namespace

const char* NameOf(EditKind kind) {
  switch (kind) {
    case EditKind::kSet: return "set";
    case EditKind::kDelete: return "delete";
    case EditKind::kAdd: return "add";
    case EditKind::kRemove: return "remove";
    case EditKind::kSplice: return "splice";
  }
  return "?";
}

std::optional<EditKind> FindEditKind(std::string_view name) {
  for (const EditKind kind :
       {EditKind::kSet, EditKind::kDelete, EditKind::kAdd, EditKind::kRemove, EditKind::kSplice}) {
    if (name == NameOf(kind)) return kind;
  }
  return std::nullopt;
}

std::vector<StateEdit> DiffStates(const eval::State& before, const eval::State& after, std::size_t whole_max) {
  std::vector<StateEdit> edits;
  for (std::uint32_t slot = 0; slot < after.size(); ++slot)
    ValueDiffer(slot, whole_max, edits).Diff(before[slot], after[slot]);
  return edits;
}

bool ApplyEdit(const StateEdit& edit, eval::State& state) {
  std::optional<Value> value = Edited(state[edit.slot], edit, 0);
  if (value) state[edit.slot] = std::move(*value);
  return value.has_value();
}

}  // namespace kelpie::refine
