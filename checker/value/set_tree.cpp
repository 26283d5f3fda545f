#include "checker/value/set_tree.h"

#include <algorithm>
#include <atomic>
#include <bit>
#include <functional>
#include <vector>

#include "checker/value/value_order.h"

namespace kelpie::eval {

namespace set_nodes {
namespace {

using Items = std::span<const Value>;
using Parts = std::vector<std::reference_wrapper<const Value>>;

int LevelOf(const Value& element) {
  constexpr int kBitsPerLevel = 3;  // a node has 8 parts on average
  return std::countr_zero(element.hash()) / kBitsPerLevel;
}

const Value& LeastOf(const Value& node) { return node.item(0); }
Items PartsOf(const Value& node, int height) { return node.items().subspan(height > 0 ? 1 : 0); }
Items Single(const Value& part) { return {&part, part.is_unset() ? 0U : 1U}; }

// The node of these parts; unset if there are none.
Value NodeOf(int height, std::initializer_list<Items> pieces) {
  std::size_t count = 0;
  for (const Items piece : pieces) count += piece.size();
  if (count == 0) return Value::Unset();
  ValueBuilder node(count + 1);
  if (height > 0) node.Add(LeastOf(std::ranges::find_if_not(pieces, &Items::empty)->front()));
  for (const Items piece : pieces) node.AddAll(piece);
  return node.TakeSequence();
}

struct Position {
  std::size_t index;  // of the last part that does not begin after the element, or else 0
  bool is_least;      // that part begins with the element; never set for the first part
};

Position Locate(Items parts, int height, const Value& element) {
  std::size_t low = 1;
  bool refused = false;  // the order is total
  for (std::size_t high = parts.size(); low < high;) {
    const std::size_t middle = (low + high) / 2;
    const int order = CompareChecked(height > 0 ? LeastOf(parts[middle]) : parts[middle], element, &refused);
    if (order == 0) return {middle, true};
    if (order < 0) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return {low - 1, false};
}

// Replaces the least element with a smaller one, or removes it if `least` is unset. Its level decides nothing.
Value ReplaceLeast(const Value& node, int height, const Value& least) {
  const Items parts = PartsOf(node, height);
  return NodeOf(height, {Single(height > 0 ? ReplaceLeast(parts[0], height - 1, least) : least), parts.subspan(1)});
}

// The one or two nodes that replace `node`. The first is unset if the element is there. Requires: it exceeds the least.
std::pair<Value, Value> InsertInto(const Value& node, int height, const Value& element, int level) {
  const Items parts = PartsOf(node, height);
  const auto [index, is_least] = Locate(parts, height, element);
  if (is_least) return {Value::Unset(), Value::Unset()};
  const auto [left, right] =
      height > 0 ? InsertInto(parts[index], height - 1, element, level) : std::pair(parts[index], element);
  if (left.is_unset()) return {left, right};
  const Items before = parts.first(index);
  const Items after = parts.subspan(index + 1);
  if (level > height) return {NodeOf(height, {before, Single(left)}), NodeOf(height, {Single(right), after})};
  return {NodeOf(height, {before, Single(left), Single(right), after}), Value::Unset()};
}

// Joins two neighbors, without the least element of the right one. Elements have the height -1.
Value JoinNeighbors(const Value& left, const Value& right, int height) {
  if (height < 0) return left;
  const Items a = PartsOf(left, height);
  const Items b = PartsOf(right, height);
  return NodeOf(height, {a.first(a.size() - 1), Single(JoinNeighbors(a.back(), b[0], height - 1)), b.subspan(1)});
}

// Unset if the element is not there. Requires: it is not the least.
Value RemoveFrom(const Value& node, int height, const Value& element) {
  if (height < 0) return Value::Unset();
  const Items parts = PartsOf(node, height);
  const auto [index, is_least] = Locate(parts, height, element);
  const Value part = is_least ? JoinNeighbors(parts[index - 1], parts[index], height - 1)
                              : RemoveFrom(parts[index], height - 1, element);
  if (part.is_unset()) return Value::Unset();
  return NodeOf(height, {parts.first(is_least ? index - 1 : index), Single(part), parts.subspan(index + 1)});
}

template <typename List>
Parts PartsOfAll(const List& nodes, std::size_t begin, std::size_t end, int height) {
  Parts all;
  for (; begin < end; ++begin) {
    const Items parts = PartsOf(nodes[begin], height);
    all.insert(all.end(), parts.begin(), parts.end());
  }
  return all;
}

// Compares a[i] with b[j] by `key`. The end of a list comes last.
template <typename List, typename Key>
int CompareNext(const List& a, std::size_t i, const List& b, std::size_t j, Key key) {
  if (i == a.size()) return j == b.size() ? 0 : 1;
  bool refused = false;  // the order is total
  return j == b.size() ? -1 : CompareChecked(key(a[i]), key(b[j]), &refused);
}

// Advances past the parts that both lists share. Returns whether a part remains.
template <typename List>
bool SkipShared(const List& a, std::size_t& i, const List& b, std::size_t& j) {
  const std::size_t end = i + std::min(a.size() - i, b.size() - j);
  for (; i < end && static_cast<const Value&>(a[i]).is_same_object(b[j]); ++i) ++j;
  return i < a.size() || j < b.size();
}

}  // namespace
}  // namespace set_nodes

// Each function returns false once the visitor has stopped.
class SetTree::Comparison {
 public:
  explicit Comparison(Visitor visit) : visit_(visit) {}

  template <typename List>
  bool VisitElements(const List& a, const List& b) {
    for (std::size_t i = 0, j = 0; set_nodes::SkipShared(a, i, b, j);) {
      const int order = set_nodes::CompareNext(a, i, b, j, std::identity());
      difference_count_ += order != 0 ? 1 : 0;
      if (order != 0 && !visit_(order < 0 ? a[i] : b[j], order > 0)) return false;
      i += order <= 0 ? 1 : 0;
      j += order >= 0 ? 1 : 0;
    }
    return true;
  }

  // Cuts two lists of nodes wherever both begin a node with the same element, and compares the pieces.
  template <typename List>
  bool VisitLists(const List& a, const List& b, int height) {
    if (height < 0) return VisitElements(a, b);
    for (std::size_t i = 0, j = 0; set_nodes::SkipShared(a, i, b, j);) {
      const std::size_t a_begin = std::exchange(i, std::min(i + 1, a.size()));
      const std::size_t b_begin = std::exchange(j, std::min(j + 1, b.size()));
      while (const int order = set_nodes::CompareNext(a, i, b, j, set_nodes::LeastOf)) ++(order < 0 ? i : j);
      const bool goes_on = i == a_begin + 1 && j == b_begin + 1
                               ? VisitNodes(a[a_begin], b[b_begin], height)
                               : VisitLists(set_nodes::PartsOfAll(a, a_begin, i, height),
                                            set_nodes::PartsOfAll(b, b_begin, j, height), height - 1);
      if (!goes_on) return false;
    }
    return true;
  }

  // Nodes that prove equal get the same label, so no hash is ever trusted. The older label wins, and thus spreads to
  // all replicas. A label is kept in place of the hash, which only a node of a stored or frozen set has.
  bool VisitNodes(const Value& a, const Value& b, int height) {
    static std::atomic<std::uint64_t> next_label = UINT64_MAX;
    const auto have_labels = [&] { return !a.rep().is_hashed && !b.rep().is_hashed; };
    if (have_labels() && a.rep().sum != 0 && a.rep().sum == b.rep().sum) return true;
    const std::size_t count_before = difference_count_;
    if (!VisitLists(set_nodes::PartsOf(a, height), set_nodes::PartsOf(b, height), height - 1)) return false;
    if (difference_count_ == count_before && have_labels()) {
      const std::uint64_t older = std::max(a.rep().sum, b.rep().sum);
      a.rep().sum = b.rep().sum = older != 0 ? older : next_label--;
    }
    return true;
  }

 private:
  Visitor visit_;
  std::size_t difference_count_ = 0;
};

SetTree SetTree::Build(std::span<const Value> elements) {
  std::vector<Value> nodes;
  for (int height = 0;; ++height) {
    const set_nodes::Items parts = height > 0 ? nodes : elements;
    std::vector<Value> above;
    for (std::size_t begin = 0, end = 1; end <= parts.size(); ++end) {
      if (end < parts.size() && set_nodes::LevelOf(height > 0 ? set_nodes::LeastOf(parts[end]) : parts[end]) <= height)
        continue;
      above.push_back(set_nodes::NodeOf(height, {parts.subspan(begin, end - begin)}));
      begin = end;
    }
    if (above.size() <= 1) return {above.at(0), height};
    nodes = std::move(above);
  }
}

bool SetTree::Contains(const Value& element) const {
  const Value* node = &root_;
  for (int height = height_; height >= 0; --height) {
    const set_nodes::Items parts = set_nodes::PartsOf(*node, height);
    const set_nodes::Position position = set_nodes::Locate(parts, height, element);
    if (position.is_least) return true;
    node = &parts[position.index];
  }
  return Same(*node, element);
}

const Value& SetTree::Greatest() const {
  const Value* node = &root_.items().back();
  for (int height = height_; height > 0; --height) node = &node->items().back();
  return *node;
}

void SetTree::AddElementsTo(ValueBuilder& all) const {
  if (height_ == 0) return all.AddAll(root_.items());
  for (const Value& child : set_nodes::PartsOf(root_, height_)) SetTree(child, height_ - 1).AddElementsTo(all);
}

SetTree SetTree::With(const Value& element) const {
  using set_nodes::NodeOf;
  using set_nodes::Single;
  const int order = Compare(element, Least());
  if (order == 0) return *this;
  if (order < 0) return SetTree(set_nodes::ReplaceLeast(root_, height_, element), height_).With(Least());
  const int level = set_nodes::LevelOf(element);
  auto [left, right] = set_nodes::InsertInto(root_, height_, element, level);
  if (left.is_unset()) return *this;
  if (right.is_unset()) return {std::move(left), height_};
  for (int height = height_ + 1; height < level; ++height) {
    left = NodeOf(height, {Single(left)});
    right = NodeOf(height, {Single(right)});
  }
  return {NodeOf(level, {Single(left), Single(right)}), level};
}

SetTree SetTree::Without(const Value& element) const {
  Value root = Same(element, Least()) ? set_nodes::ReplaceLeast(root_, height_, Value::Unset())
                                      : set_nodes::RemoveFrom(root_, height_, element);
  if (root.is_unset()) return *this;
  int height = height_;
  for (; height > 0 && root.size() == 2; --height) root = root.item(1);
  return {std::move(root), height};
}

void SetTree::ForEachDifference(const SetTree& before, Visitor visit) const {
  const int height = std::min(height_, before.height_);
  const auto nodes_at_height = [height](const SetTree& tree) {
    set_nodes::Parts nodes = {tree.root_};
    for (int above = tree.height_; above > height; --above)
      nodes = set_nodes::PartsOfAll(nodes, 0, nodes.size(), above);
    return nodes;
  };
  if (height_ == before.height_) {
    Comparison(visit).VisitNodes(before.root_, root_, height);
  } else {
    Comparison(visit).VisitLists(nodes_at_height(before), nodes_at_height(*this), height);
  }
}

void SetTree::ForEachDifference(std::span<const Value> before, std::span<const Value> after, Visitor visit) {
  Comparison(visit).VisitElements(before, after);
}

}  // namespace kelpie::eval
