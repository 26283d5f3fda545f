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
  if (tree_shift < kGrown) return Descend(index);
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

// Requires: it has no more items.
bool Value::Rep::IsBeginning(const Rep& beginning, const Rep& all) {
  const Rep* other = &all;
  const bool are_trees = beginning.tree_shift != kGrown && all.tree_shift != kGrown;
  while (are_trees && other->tree_shift > beginning.tree_shift &&
         beginning.count <= std::size_t{1} << other->tree_shift)
    other = &other->items()[1].rep();
  if (other == &beginning) return true;
  if (beginning.tree_shift == kGrown && all.tree_shift == kGrown) {
    const auto is_kept = [](std::size_t, const Value&, const Value* was, const Value* is) {
      return was == nullptr || Same(*was, *is);
    };
    return search_tree::ForEachChange(beginning.items()[1], all.items()[1], is_kept);
  }
  if (beginning.tree_shift == 0 || beginning.tree_shift != other->tree_shift) {
    for (std::uint32_t i = 0; i < beginning.count; ++i) {
      if (!Same(beginning.tree_shift == 0 ? beginning.items()[i] : beginning.ItemOfTree(i),
                other->tree_shift == 0 ? other->items()[i] : other->ItemOfTree(i))) {
        return false;
      }
    }
    return true;
  }
  for (std::uint32_t i = 1; i < beginning.block_count(); ++i) {
    if (!IsBeginning(beginning.items()[i].rep(), other->items()[i].rep())) return false;
  }
  return true;
}

bool Value::StartsWith(const Value& beginning) const {
  return beginning.size() <= size() && Rep::IsBeginning(beginning.rep(), rep());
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

bool Value::Rep::VisitChanges(const Rep& before, const Rep& after, std::size_t offset,
                              FunctionRef<bool(std::size_t)> visit) {
  if (before.tree_shift == 0 && after.tree_shift == 0) {
    const std::size_t count = after.count;
    for (std::size_t i = 0; (i = FirstOtherObject(before.items(), after.items(), i, count)) < count; ++i) {
      if (!visit(offset + i)) return false;
    }
    return true;
  }
  if (before.tree_shift != after.tree_shift) {
    // One of them was never changed.
    for (std::uint32_t i = 0; i < after.count; ++i) {
      const Value& was = before.tree_shift == 0 ? before.items()[i] : before.ItemOfTree(i);
      const Value& is = after.tree_shift == 0 ? after.items()[i] : after.ItemOfTree(i);
      if (!is.is_same_object(was) && !visit(offset + i)) return false;
    }
    return true;
  }
  if (after.tree_shift == kGrown) {
    const auto at = [&](std::size_t index, const Value&, const Value*, const Value*) { return visit(offset + index); };
    return search_tree::ForEachChange(before.items()[1], after.items()[1], at);
  }
  const std::size_t count = after.block_count();
  for (std::size_t i = 1; (i = FirstOtherObject(before.items(), after.items(), i, count)) < count; ++i) {
    const std::size_t begin = offset + ((i - 1) << after.tree_shift);
    if (!VisitChanges(before.items()[i].rep(), after.items()[i].rep(), begin, visit)) return false;
  }
  return true;
}

void Value::ForEachChange(const Value& before, FunctionRef<bool(std::size_t)> visit) const {
  if (!is_same_object(before)) (void)Rep::VisitChanges(before.rep(), rep(), 0, visit);
}

}  // namespace kelpie::eval
