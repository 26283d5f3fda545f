// A persistent search tree whose shape depends on its elements alone: the inside of a large set that has changed.
//
//   const SetTree tree = SetTree::Build(set.items());
//   tree.With(element).ForEachDifference(tree, visit);
//
// The hash of an element gives it a level, and the element begins a node at each height below that level. Sets with
// different histories therefore have equal nodes where they have equal elements, and a comparison skips those.
//
// A node is an ordinary sequence, so it is counted, frozen and shared like any other value. A leaf holds elements.
// Another node holds its least element and then its children. Cost: O(log n) on average, unless stated.
#pragma once

#include <span>
#include <utility>

#include "checker/value/function_ref.h"
#include "checker/value/value.h"

namespace kelpie::eval {

class SetTree {
 public:
  using Visitor = FunctionRef<bool(const Value& element, bool is_added)>;

  SetTree(Value root, int height) : root_(std::move(root)), height_(height) {}
  // Cost: O(n). Requires: at least one element; they are sorted and distinct.
  [[nodiscard]] static SetTree Build(std::span<const Value> elements);

  [[nodiscard]] const Value& root() const { return root_; }
  [[nodiscard]] int height() const { return height_; }  // a leaf has 0

  [[nodiscard]] bool Contains(const Value& element) const;
  // References to elements are valid as long as some value holds the root.
  [[nodiscard]] const Value& Least() const { return root_.item(0); }
  [[nodiscard]] const Value& Greatest() const;
  // Cost: O(n).
  void AddElementsTo(ValueBuilder& all) const;

  // If nothing changes, the result has the same root. Without requires that an element remains.
  [[nodiscard]] SetTree With(const Value& element) const;
  [[nodiscard]] SetTree Without(const Value& element) const;

  // As Value::ForEachDifference. Cost: O(log n) for each difference, and for each node that was never compared.
  void ForEachDifference(const SetTree& before, Visitor visit) const;
  // The same for two sorted lists. Cost: O(n).
  static void ForEachDifference(std::span<const Value> before, std::span<const Value> after, Visitor visit);

 private:
  class Comparison;

  Value root_;
  int height_;
};

}  // namespace kelpie::eval
