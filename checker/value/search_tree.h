// A persistent B-tree of keys and items, in the order of the keys: the inside of a large function that gains keys.
//
//   Value root = search_tree::Build(function);
//   root = search_tree::WithEntry(root, key, item);
//   const Value& found = search_tree::At(root, search_tree::IndexOf(root, key)).item;
//
// A node is an ordinary short sequence, so it is counted, frozen and shared like any other value. It holds the number
// of entries below it, and then pairs: a key and its item in a leaf, a child's first key and the child elsewhere.
// A change copies one path. Cost: O(log n), unless stated.
#pragma once

#include <cstddef>

#include "checker/value/function_ref.h"
#include "checker/value/value.h"

namespace kelpie::eval::search_tree {

struct Entry {
  const Value& key;
  const Value& item;
};

// Cost: O(n). Requires: a function that is not empty.
[[nodiscard]] Value Build(const Value& function);

// Value::kNowhere: there is no such key.
[[nodiscard]] std::size_t IndexOf(const Value& node, const Value& key);
[[nodiscard]] Entry At(const Value& node, std::size_t index);
// Cost: O(n).
void ForEachItem(const Value& node, FunctionRef<void(const Value&)> visit);

[[nodiscard]] Value WithItem(const Value& node, std::size_t index, Value item);
// Requires: the key is new.
[[nodiscard]] Value WithEntry(const Value& root, const Value& key, Value item);
// Requires: the tree has the key, and at least two others.
[[nodiscard]] Value WithoutEntry(const Value& root, const Value& key);

// Visits the keys that only one tree has, or whose items are different objects, until the visitor returns false. `was`
// and `is` are null where the key is missing; `index` counts the smaller keys of `after`. Shared nodes are skipped.
using ChangeVisitor = FunctionRef<bool(std::size_t index, const Value& key, const Value* was, const Value* is)>;
bool ForEachChange(const Value& before, const Value& after, ChangeVisitor visit);
// Whether at most `node_count` nodes of `after` are not those of `before`. It subtracts them, and costs no more.
[[nodiscard]] bool SharesAllBut(const Value& before, const Value& after, std::size_t& node_count);

}  // namespace kelpie::eval::search_tree
