// A tuple that is looked up in a set without being built: <<u, v>> \in edges, and grid[x, y].
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <span>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

class TupleKey {
 public:
  static constexpr std::size_t kPartsMax = 4;

  // False: a part cannot be found. Requires: a kTuple of at most kPartsMax parts.
  bool FindParts(Interpreter& in, const Node& tuple, Value* f) {
    for (const NodeId part : in.code().list(tuple)) {
      const Value* value = parts_[size_++] = in.Find(part, f);
      if (value == nullptr || value->is_lazy()) return false;
    }
    return true;
  }

  // The index of the tuple in the set, or Value::kNowhere. Nothing: the set is large, or it has an element that cannot
  // be compared with the tuple.
  [[nodiscard]] std::optional<std::size_t> IndexIn(const Value& set) const {
    if (set.size() > Value::kBlockMax) return std::nullopt;
    const std::span<const Value> elements = set.items();
    bool is_unusual = false;
    std::size_t low = 0;
    std::size_t high = elements.size();
    // The first element decides whether the set may be asked at all (MayBeAskedFor), so the search begins with it.
    for (std::size_t middle = 0; low < high; middle = (low + high) / 2) {
      const int order = CompareWith(elements[middle], &is_unusual);
      if (is_unusual) return std::nullopt;
      if (order == 0) return middle;
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return Value::kNowhere;
  }

 private:
  // As CompareChecked(element, the tuple).
  int CompareWith(const Value& element, bool* is_unusual) const {
    if (!element.is_sequence()) {
      *is_unusual = true;
      return 0;
    }
    if (element.size() != size_) return element.size() < size_ ? -1 : 1;
    for (std::size_t i = 0; i < size_; ++i) {
      if (const int order = CompareChecked(element.item(i), *parts_[i], is_unusual)) return order;
    }
    return 0;
  }

  std::array<const Value*, kPartsMax> parts_ = {};
  std::size_t size_ = 0;
};

}  // namespace kelpie::eval
