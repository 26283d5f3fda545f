// Large sets that grow element by element, as a history does: a set in one block, and what was put in and taken out
// since. When those are many, they become one block again: with sqrt(2 n) of them both cost the same.
#include <algorithm>

#include "checker/value/value.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

struct Value::Rep::Changes {
  const Value& base;
  const Value* added;  // null: nothing changed
  const Value* removed;
};

Value::Rep::Changes Value::Rep::ChangesOf(const Value& set) {
  const Rep& self = set.rep();
  if (!self.is_changed_set()) return {set, nullptr, nullptr};
  return {self.items()[1], &self.items()[2], &self.items()[3]};
}

namespace {

// Calls visit(element, is_in_right) for what is in one of two sorted lists alone, in order, until it returns false.
template <typename Visit>
void VisitDifferences(std::span<const Value> left, std::span<const Value> right, const Visit& visit) {
  std::size_t i = 0;
  std::size_t j = 0;
  for (;;) {
    const std::size_t same_count =
        FirstOtherObject(left.data() + i, right.data() + j, 0, std::min(left.size() - i, right.size() - j));
    i += same_count;
    j += same_count;
    if (i == left.size() && j == right.size()) return;
    bool refused = false;  // the order is total
    const int order = i == left.size() ? 1 : j == right.size() ? -1 : CompareChecked(left[i], right[j], &refused);
    if (order != 0 && !visit(order < 0 ? left[i] : right[j], order > 0)) return;
    i += order <= 0 ? 1 : 0;
    j += order >= 0 ? 1 : 0;
  }
}

}  // namespace

// In one block.
Value Value::Rep::MergedSet() const {
  const Value& base = items()[1];
  const std::span<const Value> added = items()[2].items();
  const std::span<const Value> removed = items()[3].items();
  ValueBuilder all(count);
  std::size_t next = 0;  // of the base
  const auto go_to = [&](std::size_t end) {
    for (; next < end; ++next) all.Add(base.items()[next]);
  };
  bool is_found = false;
  std::size_t next_removed = 0;
  const auto leave_out = [&](std::size_t end) {
    for (; next_removed < removed.size(); ++next_removed) {
      const std::size_t place = base.PlaceOf(removed[next_removed], &is_found);
      if (place >= end) return;
      go_to(place);
      ++next;
    }
  };
  bool is_behind_another = false;
  for (const Value& element : added) {
    // What a history gains mostly stands side by side in it.
    const bool is_at_next = is_behind_another && (next == base.size() || Compare(element, base.items()[next]) < 0);
    const std::size_t place = is_at_next ? next : base.PlaceOf(element, &is_found);
    is_behind_another = true;
    leave_out(place);
    go_to(place);
    all.Add(element);
  }
  leave_out(base.size());
  go_to(base.size());
  all.rep_->sum = sum;
  all.rep_->is_hashed = is_hashed;
  return all.TakeSet();
}

Value Value::InOneBlock() const {
  (void)items();
  return rep().is_changed_set() ? rep().items()[0] : *this;
}

// This is the least element, as in any other set. Whether a value of another type is refused depends on that sample.
const Value& Value::SomeUnchangedElement() const {
  const Value& unchanged = rep().items()[1].item(static_cast<std::size_t>(rep().items()[4].as_int()));
  const Value* const added = Rep::ChangesOf(*this).added;
  return added == nullptr || added->size() == 0 ? unchanged : std::min(unchanged, added->Least(), ValueLess());
}

const Value& Value::Least() const { return SomeElement(); }

const Value& Value::Greatest() const {
  const Rep::Changes changes = Rep::ChangesOf(*this);
  const Value* last = &changes.base.items().back();
  if (changes.added == nullptr) return *last;
  while (changes.removed->Contains(*last)) --last;
  return changes.added->size() == 0 ? *last : std::max(*last, changes.added->Greatest(), ValueLess());
}

bool Value::ChangedContains(const Value& element) const {
  const Rep::Changes changes = Rep::ChangesOf(*this);
  return changes.added->Contains(element) || (changes.base.Contains(element) && !changes.removed->Contains(element));
}

bool Value::IsRelatedTo(const Value& other) const {
  return (rep().is_changed_set() || other.rep().is_changed_set()) &&
         Rep::ChangesOf(*this).base.is_same_object(Rep::ChangesOf(other).base);
}

bool Value::HasSameChanges(const Value& other) const {
  if (!rep().is_changed_set() || !other.rep().is_changed_set()) return false;
  const Rep::Changes a = Rep::ChangesOf(*this);
  const Rep::Changes b = Rep::ChangesOf(other);
  return a.base.is_same_object(b.base) && Same(*a.added, *b.added) && Same(*a.removed, *b.removed);
}

// Requires: a large set, or a changed one.
Value Value::ChangedSet(const Value& element, bool is_in) const {
  const Rep::Changes old = Rep::ChangesOf(*this);
  bool is_in_base = false;
  const std::size_t place = old.base.PlaceOf(element, &is_in_base);
  const Value none = SetFromSorted({});
  Value added = old.added == nullptr ? none : *old.added;
  Value removed = old.removed == nullptr ? none : *old.removed;
  Value& changes = is_in_base ? removed : added;
  const std::size_t size_before = changes.size();
  changes = is_in != is_in_base ? changes.WithElement(element) : changes.WithoutElement(element);
  if (changes.size() == size_before) return *this;
  const std::size_t change_count = added.size() + removed.size();
  if (change_count == 0) return old.base;
  std::size_t first = old.added == nullptr ? 0 : static_cast<std::size_t>(rep().items()[4].as_int());
  if (is_in_base && is_in) first = std::min(first, place);
  if (is_in_base && place == first) {
    while (first < old.base.size() && removed.Contains(old.base.item(first))) ++first;
  }
  Rep* made = Rep::Make(Rep::kChangedSetBlockCount);
  made->Push(Unset());
  made->Push(old.base);
  made->Push(std::move(added));
  made->Push(std::move(removed));
  made->Push(Int(static_cast<std::int64_t>(first)));
  made->tree_shift = Rep::kChangedSet;
  made->count = static_cast<std::uint32_t>(is_in ? size() + 1 : size() - 1);
  made->sum = EntrySum() + (is_in ? TermOf(element) : -TermOf(element));
  made->is_hashed = true;
  Value set(ValueKind::kSet, made);
  constexpr std::size_t kPartsMin = 4;
  if (change_count * kPartsMin > set.size()) return made->MergedSet();
  return set;
}

void Value::ForEachDifference(const Value& before, FunctionRef<bool(const Value&, bool)> visit) const {
  if (is_same_object(before)) return;
  const Rep::Changes was = Rep::ChangesOf(before);
  const Rep::Changes is = Rep::ChangesOf(*this);
  if (!was.base.is_same_object(is.base)) {
    return VisitDifferences(before.items(), items(), visit);
  }
  const Value none = SetFromSorted({});
  const auto or_none = [&](const Value* changes) -> const Value& { return changes == nullptr ? none : *changes; };
  std::vector<std::pair<const Value*, bool>> found;
  or_none(is.added).ForEachDifference(or_none(was.added), [&](const Value& element, bool is_in) {
    found.emplace_back(&element, is_in);
    return true;
  });
  or_none(is.removed).ForEachDifference(or_none(was.removed), [&](const Value& element, bool is_in) {
    found.emplace_back(&element, !is_in);
    return true;
  });
  std::sort(found.begin(), found.end(), [](const auto& a, const auto& b) { return Compare(*a.first, *b.first) < 0; });
  (void)std::all_of(found.begin(), found.end(), [&](const auto& one) { return visit(*one.first, one.second); });
}

}  // namespace kelpie::eval
