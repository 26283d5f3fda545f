#include "checker/value/search_tree.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "checker/value/value_order.h"

namespace kelpie::eval::search_tree {

namespace {

constexpr std::size_t kPairsMax = 14;  // so that a node fits the block pool

class Node {
 public:
  explicit Node(const Value& node) : values_(node.items()) {}

  [[nodiscard]] std::size_t size() const { return static_cast<std::size_t>(values_[0].as_int()); }
  [[nodiscard]] std::span<const Value> pairs() const { return values_.subspan(1); }
  [[nodiscard]] std::size_t pair_count() const { return values_.size() / 2; }
  // Every child has several entries.
  [[nodiscard]] bool is_leaf() const { return size() == pair_count(); }
  [[nodiscard]] const Value& key(std::size_t pair) const { return values_[1 + 2 * pair]; }
  [[nodiscard]] const Value& below(std::size_t pair) const { return values_[2 + 2 * pair]; }

  // The number of pairs whose key is not greater.
  [[nodiscard]] std::size_t CountUpTo(const Value& wanted) const {
    std::size_t low = 0;
    for (std::size_t high = pair_count(); low < high;) {
      const std::size_t middle = (low + high) / 2;
      if (Compare(key(middle), wanted) <= 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  // The pair that holds an entry. Leaves in `index` the entry's index within that pair.
  [[nodiscard]] std::size_t Locate(std::size_t& index) const {
    if (is_leaf()) return std::exchange(index, 0);
    std::size_t pair = 0;
    for (; index >= Node(below(pair)).size(); ++pair) index -= Node(below(pair)).size();
    return pair;
  }

 private:
  std::span<const Value> values_;
};

// Moves from `pairs`.
Value MakeNode(std::span<Value> pairs, bool is_leaf) {
  std::size_t size = 0;
  for (std::size_t i = 1; i < pairs.size(); i += 2) size += is_leaf ? 1 : Node(pairs[i]).size();
  ValueBuilder node(1 + pairs.size());
  node.Add(Value::Int(static_cast<std::int64_t>(size)));
  for (Value& value : pairs) node.Add(std::move(value));
  return node.TakeSequence();
}

// Spreads the pairs evenly over the fewest nodes, and returns a pair for each of those.
std::vector<Value> Pack(std::vector<Value> pairs, bool are_entries) {
  const std::size_t pair_count = pairs.size() / 2;
  const std::size_t node_count = (pair_count + kPairsMax - 1) / kPairsMax;
  std::vector<Value> nodes;
  nodes.reserve(2 * node_count);
  for (std::size_t i = 0; i < node_count; ++i) {
    const std::size_t begin = i * pair_count / node_count;
    const std::size_t end = (i + 1) * pair_count / node_count;
    nodes.push_back(pairs[2 * begin]);
    nodes.push_back(MakeNode(std::span(pairs).subspan(2 * begin, 2 * (end - begin)), are_entries));
  }
  return nodes;
}

Value RootOf(std::vector<Value> nodes) {
  while (nodes.size() > 2) nodes = Pack(std::move(nodes), false);
  return nodes[1];
}

// The pairs of one node or two that replace `value`.
std::vector<Value> Insert(const Value& value, const Value& key, Value item) {
  const Node node(value);
  const std::size_t count = node.CountUpTo(key);
  const std::size_t begin = node.is_leaf() ? count : std::max<std::size_t>(count, 1) - 1;
  const std::span<const Value> before = node.pairs().first(2 * begin);
  const std::span<const Value> after = node.pairs().subspan(2 * (node.is_leaf() ? begin : begin + 1));
  std::vector<Value> pairs;
  pairs.reserve(node.pairs().size() + 2);
  pairs.assign(before.begin(), before.end());
  if (node.is_leaf()) {
    pairs.push_back(key);
    pairs.push_back(std::move(item));
  } else {
    for (Value& made : Insert(node.below(begin), key, std::move(item))) pairs.push_back(std::move(made));
  }
  pairs.insert(pairs.end(), after.begin(), after.end());
  return Pack(std::move(pairs), node.is_leaf());
}

// The pairs of `value` without an entry. A child that has become small shares the pairs of its neighbor.
std::vector<Value> Remove(const Value& value, const Value& key) {
  constexpr std::size_t kPairsMin = 4;
  const Node node(value);
  std::size_t begin = node.CountUpTo(key) - 1;
  std::size_t end = begin + 1;
  std::vector<Value> replacement;
  if (!node.is_leaf()) {
    const bool are_entries = Node(node.below(begin)).is_leaf();
    std::vector<Value> rest = Remove(node.below(begin), key);
    if (rest.size() < 2 * kPairsMin) {
      const bool is_first = begin == 0;
      const std::span<const Value> other = Node(node.below(is_first ? end++ : --begin)).pairs();
      rest.insert(is_first ? rest.end() : rest.begin(), other.begin(), other.end());
    }
    replacement = Pack(std::move(rest), are_entries);
  }
  const std::span<const Value> before = node.pairs().first(2 * begin);
  const std::span<const Value> after = node.pairs().subspan(2 * end);
  std::vector<Value> pairs;
  pairs.reserve(node.pairs().size());
  pairs.assign(before.begin(), before.end());
  for (Value& made : replacement) pairs.push_back(std::move(made));
  pairs.insert(pairs.end(), after.begin(), after.end());
  return pairs;
}

// What remains of a tree, as subtrees and single entries.
class Cursor {
 public:
  struct Part {
    const Value* key = nullptr;  // null: a subtree
    const Value* value = nullptr;
    [[nodiscard]] std::size_t size() const { return key != nullptr ? 1 : Node(*value).size(); }
  };

  // `index`: of the node's first entry.
  Cursor(const Value& node, std::size_t index) : index_(index) {
    parts_.reserve(2 * kPairsMax);
    parts_.push_back({nullptr, &node});
  }

  // Null at the end.
  [[nodiscard]] const Part* next() const { return parts_.empty() ? nullptr : &parts_.back(); }
  // 0 unless a subtree is next.
  [[nodiscard]] std::size_t subtree_size() const {
    return parts_.empty() || parts_.back().key != nullptr ? 0 : parts_.back().size();
  }
  [[nodiscard]] std::size_t index() const { return index_; }

  Part Take() {
    const Part part = parts_.back();
    parts_.pop_back();
    index_ += part.size();
    return part;
  }
  // Requires: a subtree is next.
  void Descend() {
    const Node node(*parts_.back().value);
    parts_.pop_back();
    for (std::size_t pair = node.pair_count(); pair-- > 0;)
      parts_.push_back({node.is_leaf() ? &node.key(pair) : nullptr, &node.below(pair)});
  }

 private:
  std::vector<Part> parts_;  // the next one last
  std::size_t index_;
};

// Requires: each cursor is at an entry or at its end, and not both are at the end.
bool VisitNextEntry(Cursor& before, Cursor& after, ChangeVisitor visit) {
  const int order = before.next() == nullptr  ? 1
                    : after.next() == nullptr ? -1
                                              : Compare(*before.next()->key, *after.next()->key);
  const std::size_t index = after.index();
  const Cursor::Part was = order <= 0 ? before.Take() : Cursor::Part();
  const Cursor::Part is = order >= 0 ? after.Take() : Cursor::Part();
  if (order == 0 && was.value->is_same_object(*is.value)) return true;
  return visit(index, order < 0 ? *was.key : *is.key, was.value, is.value);
}

// Mostly two nodes differ in one child only. Nothing: they differ in another way.
std::optional<std::size_t> OnlyChangedChild(const Node& before, const Node& after) {
  if (before.is_leaf() || after.is_leaf() || before.pair_count() != after.pair_count()) return std::nullopt;
  std::optional<std::size_t> changed;
  for (std::size_t pair = 0; pair < after.pair_count(); ++pair) {
    if (!before.below(pair).is_same_object(after.below(pair)) && std::exchange(changed, pair)) return std::nullopt;
  }
  return changed;
}

// `index`: of the first entry of `after`.
bool VisitChangesBelow(const Value& before, const Value& after, std::size_t index, ChangeVisitor visit) {
  if (const std::optional<std::size_t> changed = OnlyChangedChild(Node(before), Node(after))) {
    for (std::size_t pair = 0; pair < *changed; ++pair) index += Node(Node(after).below(pair)).size();
    return VisitChangesBelow(Node(before).below(*changed), Node(after).below(*changed), index, visit);
  }
  Cursor was(before, index);
  Cursor is(after, index);
  while (was.next() != nullptr || is.next() != nullptr) {
    Cursor& larger = was.subtree_size() > is.subtree_size() ? was : is;
    if (larger.subtree_size() == 0) {
      if (!VisitNextEntry(was, is, visit)) return false;
    } else if (was.subtree_size() == is.subtree_size() && was.next()->value->is_same_object(*is.next()->value)) {
      was.Take();
      is.Take();
    } else {
      larger.Descend();
    }
  }
  return true;
}

}  // namespace

Value Build(const Value& function) {
  std::vector<Value> entries;
  entries.reserve(2 * function.size());
  for (std::size_t i = 0; i < function.size(); ++i) {
    entries.push_back(function.Key(i));
    entries.push_back(function.item(i));
  }
  return RootOf(Pack(std::move(entries), true));
}

std::size_t IndexOf(const Value& node, const Value& key) {
  std::size_t index = 0;
  for (Node at(node);;) {
    const std::size_t count = at.CountUpTo(key);
    if (count == 0) return Value::kNowhere;
    if (at.is_leaf()) return Same(at.key(count - 1), key) ? index + count - 1 : Value::kNowhere;
    for (std::size_t pair = 0; pair + 1 < count; ++pair) index += Node(at.below(pair)).size();
    at = Node(at.below(count - 1));
  }
}

Entry At(const Value& node, std::size_t index) {
  for (Node at(node);;) {
    const std::size_t pair = at.Locate(index);
    if (at.is_leaf()) return {at.key(pair), at.below(pair)};
    at = Node(at.below(pair));
  }
}

void ForEachItem(const Value& node, FunctionRef<void(const Value&)> visit) {
  const Node at(node);
  for (std::size_t pair = 0; pair < at.pair_count(); ++pair) {
    if (at.is_leaf()) {
      visit(at.below(pair));
    } else {
      ForEachItem(at.below(pair), visit);
    }
  }
}

Value WithItem(const Value& node, std::size_t index, Value item) {
  const Node at(node);
  const std::size_t pair = at.Locate(index);
  return node.WithItem(2 + 2 * pair, at.is_leaf() ? std::move(item) : WithItem(at.below(pair), index, std::move(item)));
}

Value WithEntry(const Value& root, const Value& key, Value item) { return RootOf(Insert(root, key, std::move(item))); }

Value WithoutEntry(const Value& root, const Value& key) {
  std::vector<Value> pairs = Remove(root, key);
  return pairs.size() == 2 ? pairs[1] : MakeNode(pairs, Node(root).is_leaf());
}

bool ForEachChange(const Value& before, const Value& after, ChangeVisitor visit) {
  return VisitChangesBelow(before, after, 0, visit);
}

bool SharesAllBut(const Value& before, const Value& after, std::size_t& node_count) {
  if (before.is_same_object(after)) return true;
  if (node_count == 0) return false;
  --node_count;
  const Node was(before);
  const Node is(after);
  if (was.is_leaf() || is.is_leaf()) return std::max(was.size(), is.size()) <= Value::kBlockMax;
  for (std::size_t pair = 0; pair < is.pair_count(); ++pair) {
    const bool is_in_place = pair < was.pair_count() && was.key(pair).is_same_object(is.key(pair));
    const std::size_t old_pair = is_in_place ? pair : std::max<std::size_t>(was.CountUpTo(is.key(pair)), 1) - 1;
    if (!SharesAllBut(was.below(old_pair), is.below(pair), node_count)) return false;
  }
  return true;
}

}  // namespace kelpie::eval::search_tree
