// Large sets that change element by element, as a history or a replica does. They hold a SetTree.
#include <algorithm>

#include "checker/value/set_tree.h"
#include "checker/value/value.h"

namespace kelpie::eval {

Value::Rep* Value::Rep::MakeChangedSet(const SetTree& tree, std::size_t count) {
  Rep* made = Make(kIndirectBlockCount);
  made->Push(Unset());
  made->Push(tree.root());
  made->Push(Int(tree.height()));
  made->tree_shift = kChangedSet;
  made->count = static_cast<std::uint32_t>(count);
  return made;
}

// A block keeps its tree, because a constant set may lose another element in each step.
SetTree Value::Rep::ElementTree() const {
  if (is_changed_set()) return {items()[1], static_cast<int>(items()[2].as_int())};
  if (has_element_tree()) return domain.rep().ElementTree();
  SetTree tree = SetTree::Build({items(), count});
  if (is_frozen()) return tree;
  Rep* const kept = MakeChangedSet(tree, count);
  kept->domain = std::exchange(const_cast<Value&>(domain), Value(ValueKind::kSet, kept));
  return tree;
}

Value Value::Rep::MergedSet() const {
  ValueBuilder all(count);
  ElementTree().AddElementsTo(all);
  all.rep_->sum = sum;
  all.rep_->is_hashed = is_hashed;
  return all.TakeSet();
}

Value Value::InOneBlock() const {
  (void)items();
  return rep().is_changed_set() ? rep().items()[0] : *this;
}

// Any other set gives its least element too. Whether a value of another type is refused depends on that sample.
const Value& Value::LeastInTree() const { return rep().items()[1].item(0); }

const Value& Value::Least() const { return SomeElement(); }

const Value& Value::Greatest() const {
  return rep().is_changed_set() ? rep().ElementTree().Greatest() : items().back();
}

bool Value::ChangedContains(const Value& element) const { return rep().ElementTree().Contains(element); }

bool Value::FindFewDifferences(const Value& other, std::vector<Value>& own, std::vector<Value>& others) const {
  constexpr std::size_t kElementsPerDifference = 16;  // a change of the tree costs as much as merging so many
  const std::size_t smaller = std::min(size(), other.size());
  const std::size_t limit = smaller / kElementsPerDifference;
  const auto can_keep_tree = [](const Value& set) { return set.rep().is_changed_set() || !set.is_frozen(); };
  if ((!rep().is_changed_set() && !other.rep().is_changed_set()) || !can_keep_tree(*this) || !can_keep_tree(other) ||
      std::max(size(), other.size()) > smaller + limit)
    return false;
  std::size_t count = 0;
  rep().ElementTree().ForEachDifference(other.rep().ElementTree(), [&](const Value& element, bool is_own) {
    (is_own ? own : others).push_back(element);
    return ++count <= limit;
  });
  return count <= limit;
}

bool Value::HasSameChanges(const Value& other) const {
  bool is_same = rep().has_element_tree() && other.rep().has_element_tree() && TermSum() == other.TermSum();
  if (is_same) ForEachDifference(other, [&](const Value&, bool) { return is_same = false; });
  return is_same;
}

// Requires: a large set, or a changed one.
Value Value::ChangedSet(const Value& element, bool is_in) const {
  if (!rep().has_element_tree() && Contains(element) == is_in) return *this;
  const SetTree old = rep().ElementTree();
  const SetTree tree = is_in ? old.With(element) : old.Without(element);
  if (tree.root().is_same_object(old.root())) return *this;
  Rep* const made = Rep::MakeChangedSet(tree, is_in ? size() + 1 : size() - 1);
  Value set(ValueKind::kSet, made);
  made->sum = EntrySum() + (is_in ? TermOf(element) : -TermOf(element));
  made->is_hashed = true;
  constexpr std::size_t kChangedSetMin = 206;  // well below kBlockMax, so that a set does not change its form often
  return set.size() < kChangedSetMin ? made->MergedSet() : set;
}

void Value::ForEachDifference(const Value& before, FunctionRef<bool(const Value&, bool)> visit) const {
  if (is_same_object(before)) return;
  if (!rep().has_element_tree() || !before.rep().has_element_tree())
    return SetTree::ForEachDifference(before.items(), items(), visit);
  rep().ElementTree().ForEachDifference(before.rep().ElementTree(), visit);
}

}  // namespace kelpie::eval
