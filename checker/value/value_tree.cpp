// Large functions and sequences that are changed item by item: a tree of blocks, of which a change copies one way down.
// A part of a tree is a sequence of its own, and a tree again where it is long.
#include <algorithm>

#include "checker/value/search_tree.h"
#include "checker/value/value.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

namespace {

// Items below one part of a tree of so many.
std::uint8_t ShiftFor(std::size_t count, std::size_t branches) {
  std::uint8_t shift = 4;
  while (count > branches << shift) shift += 4;
  return shift;
}

[[gnu::always_inline]] inline bool VisitChangedItems(const Value* before, const Value* after, std::size_t begin,
                                                     std::size_t end, std::size_t offset,
                                                     FunctionRef<bool(std::size_t)> visit) {
  for (std::size_t i = begin; (i = FirstOtherObject(before, after, i, end)) < end; ++i) {
    if (!visit(offset + i)) return false;
  }
  return true;
}

}  // namespace

// A part of a tree, or a tree that nothing is known of yet.
Value::Rep* Value::Rep::MakeTree(std::span<const Value> items) {
  if (items.size() <= kBranches) {
    Rep* block = Make(items.size());
    block->PushAll(items);
    return block;
  }
  const std::uint8_t shift = ShiftFor(items.size(), kBranches);
  const std::size_t part_size = std::size_t{1} << shift;
  Rep* tree = Make(2 + ((items.size() - 1) >> shift));
  tree->Push(Unset());
  for (std::size_t i = 0; i < items.size(); i += part_size) {
    tree->Push(Part(MakeTree(items.subspan(i, std::min(part_size, items.size() - i)))));
  }
  tree->tree_shift = shift & 0x3f;
  tree->count = static_cast<std::uint32_t>(items.size());
  return tree;
}

Value Value::Rep::Part(const Rep* block) { return Value(ValueKind::kSequence, block); }

const Value& Value::Rep::ItemOfTree(std::size_t index) const {
  if (tree_shift < kSlice) return Descend(index);
  if (is_slice()) return items()[1].rep().Descend(index + static_cast<std::size_t>(items()[2].as_int()));
  return is_changed_set() ? ItemsOfTree()[index] : search_tree::At(items()[1], index).item;
}

// A copy in one block.
Value::Rep* Value::Rep::BlockWith(std::size_t index, Value value) const {
  Rep* made = Make(count);
  made->PushAll({items(), count});
  made->items()[index] = std::move(value);
  return made;
}

Value::Rep* Value::Rep::TreeWith(std::size_t index, Value value) const {
  if (tree_shift == 0) {
    Rep* made = MakeTree({items(), count});
    made->ReplaceInTree(index, std::move(value));
    return made;
  }
  Rep* made = Make(block_count());
  made->Push(Unset());
  const std::size_t changed = 1 + (index >> tree_shift);
  const std::size_t index_below = index & ((std::size_t{1} << tree_shift) - 1);
  const Rep& part = items()[changed].rep();
  made->PushAll({items() + 1, block_count() - 1});
  made->items()[changed] = Part(part.tree_shift == 0 ? part.BlockWith(index_below, std::move(value))
                                                     : part.TreeWith(index_below, std::move(value)));
  made->tree_shift = tree_shift;
  made->count = count;
  return made;
}

// Requires: nobody else has this block. Parts that others have, too, are copied.
void Value::Rep::ReplaceInTree(std::size_t index, Value value) {
  items()[0] = Unset();
  Value& part = items()[1 + (index >> tree_shift)];
  const std::size_t index_below = index & ((std::size_t{1} << tree_shift) - 1);
  auto& below = const_cast<Rep&>(part.rep());
  if (!part.is_sole_owner()) {
    part = Part(below.tree_shift == 0 ? below.BlockWith(index_below, std::move(value))
                                      : below.TreeWith(index_below, std::move(value)));
  } else if (below.tree_shift == 0) {
    below.items()[index_below] = std::move(value);
  } else {
    below.ReplaceInTree(index_below, std::move(value));
  }
}

// Requires: a part of a tree, or a tree. Parts that are full are taken over as they are.
Value::Rep* Value::Rep::TreeAppended(const Value& tree, const Value& last) {
  const Rep& old = tree.rep();
  if (old.count == kBranches << old.tree_shift) {
    Rep* made = Make(3);
    made->Push(Unset());
    made->Push(tree);
    made->Push(Part(MakeTree({&last, 1})));
    made->tree_shift = (old.tree_shift + 4) & 0x3f;
    made->count = old.count + 1;
    return made;
  }
  Rep* made = Make(old.block_count() + 1);
  if (old.tree_shift == 0) {
    for (std::uint32_t i = 0; i < old.count; ++i) made->Push(old.items()[i]);
    made->Push(last);
    return made;
  }
  made->Push(Unset());
  for (std::uint32_t i = 1; i + 1 < old.block_count(); ++i) made->Push(old.items()[i]);
  const Value& end = old.items()[old.block_count() - 1];
  if (end.size() == std::size_t{1} << old.tree_shift) {
    made->Push(end);
    made->Push(Part(MakeTree({&last, 1})));
  } else {
    // A state store hashes each part, so the longer one takes over the hash.
    Rep* part = TreeAppended(end, last);
    part->is_hashed = end.rep().is_hashed;
    if (part->is_hashed) part->sum = end.rep().sum + TermOf(Int(static_cast<std::int64_t>(part->count)), last);
    made->Push(Part(part));
  }
  made->tree_shift = old.tree_shift;
  made->count = old.count + 1;
  return made;
}

bool Value::StartsWith(const Value& beginning) const {
  if (beginning.size() > size()) return false;
  if (is_grown() && beginning.is_grown()) {
    const auto is_kept = [](std::size_t, const Value&, const Value* was, const Value* is) {
      return was == nullptr || Same(*was, *is);
    };
    return search_tree::ForEachChange(beginning.search_root(), search_root(), is_kept);
  }
  return ForEachChangeInOverlap(beginning, 0, [&](std::size_t i) { return Same(item(i), beginning.item(i)); });
}

// For who looks at all items: they are put into one block, which is kept.
std::span<const Value> Value::Rep::ItemsOfTree() const {
  auto& known = const_cast<Value&>(items()[0]);
  if (known.is_unset() && is_changed_set()) {
    known = MergedSet();
  } else if (known.is_unset()) {
    Rep* all = Make(count);
    if (tree_shift == kGrown) {
      search_tree::ForEachItem(items()[1], [all](const Value& item) { all->Push(item); });
    } else {
      for (std::uint32_t i = 0; i < count; ++i) all->Push(ItemOfTree(i));
    }
    known = Part(all);
  }
  return {known.rep().items(), count};
}

// Compares the items from `begin` to `end`, which both have, and adds `offset` to the index of each change. Requires:
// blocks or trees.
bool Value::Rep::VisitChanges(const Rep& before, const Rep& after, std::size_t begin, std::size_t end,
                              std::size_t offset, FunctionRef<bool(std::size_t)> visit) {
  if (&before == &after) return true;
  if (before.tree_shift == 0 && after.tree_shift == 0)
    return VisitChangedItems(before.items(), after.items(), begin, end, offset, visit);
  const std::uint8_t shift = std::max(before.tree_shift, after.tree_shift);
  const std::size_t part_size = std::size_t{1} << shift;
  if (before.tree_shift != after.tree_shift && end > part_size) {
    // One of them was never changed.
    for (std::size_t i = begin; i < end; ++i) {
      if (!after.Descend(i).is_same_object(before.Descend(i)) && !visit(offset + i)) return false;
    }
    return true;
  }
  // A tree that is lower than the other one is compared with the first part of that.
  if (before.tree_shift < shift) return VisitChanges(before, after.items()[1].rep(), begin, end, offset, visit);
  if (after.tree_shift < shift) return VisitChanges(before.items()[1].rep(), after, begin, end, offset, visit);
  const Value* const old_parts = before.items() + 1;
  const Value* const new_parts = after.items() + 1;
  const std::size_t part_count = (end + part_size - 1) >> shift;
  for (std::size_t i = begin >> shift; (i = FirstOtherObject(old_parts, new_parts, i, part_count)) < part_count; ++i) {
    const std::size_t first = i << shift;
    const Rep& was = old_parts[i].rep();
    const Rep& is = new_parts[i].rep();
    const std::size_t from = std::max(begin, first) - first;
    const std::size_t to = std::min(end - first, part_size);
    const bool are_blocks = was.tree_shift == 0 && is.tree_shift == 0;
    if (!(are_blocks ? VisitChangedItems(was.items(), is.items(), from, to, offset + first, visit)
                     : VisitChanges(was, is, from, to, offset + first, visit)))
      return false;
  }
  return true;
}

void Value::ForEachChange(const Value& before, FunctionRef<bool(std::size_t)> visit) const {
  if (is_same_object(before)) return;
  if (rep().tree_shift == 0 && before.rep().tree_shift == 0) {
    (void)VisitChangedItems(before.rep().items(), rep().items(), 0, rep().count, 0, visit);
  } else if (rep().tree_shift < Rep::kSlice && before.rep().tree_shift < Rep::kSlice) {
    (void)Rep::VisitChanges(before.rep(), rep(), 0, size(), 0, visit);
  } else if (is_grown() && before.is_grown()) {
    const auto at = [&](std::size_t index, const Value&, const Value*, const Value*) { return visit(index); };
    (void)search_tree::ForEachChange(before.search_root(), search_root(), at);
  } else {
    (void)ForEachChangeInOverlap(before, 0, visit);
  }
}

bool Value::ForEachChangeInOverlap(const Value& before, std::ptrdiff_t shift,
                                   FunctionRef<bool(std::size_t)> visit) const {
  const std::ptrdiff_t first = std::max<std::ptrdiff_t>(0, -shift);
  const std::ptrdiff_t last = std::min(std::ssize(*this), std::ssize(before) - shift);
  if (first >= last) return true;
  const auto begin = static_cast<std::size_t>(first);
  const auto end = static_cast<std::size_t>(last);
  const auto ahead = static_cast<std::size_t>(shift);  // the sums below wrap around if it is negative
  const Rep::Window was = Rep::WindowOf(before);
  const Rep::Window is = Rep::WindowOf(*this);
  if (!is_grown() && !before.is_grown() && was.offset + ahead == is.offset)
    return Rep::VisitChanges(was.base.rep(), is.base.rep(), is.offset + begin, is.offset + end, -is.offset, visit);
  for (std::size_t i = begin; i < end; ++i) {
    if (!item(i).is_same_object(before.item(i + ahead)) && !visit(i)) return false;
  }
  return true;
}

}  // namespace kelpie::eval
