// The elements that a loop visits. A range of integers and the DOMAIN of a sequence are not built.
//
//   const LoopElements elements(in, binder.set, f);
//   const bool all = elements.ForEach(in, f, [&](const Value& element) { return IsGood(element); });
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "checker/eval/expr/enumeration.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

class LoopElements {
 public:
  struct Change;

  LoopElements() = default;
  // Evaluates the set of a binder, unless the set is described.
  LoopElements(Interpreter& in, NodeId set, Value* f) { Load(in, set, f); }
  // The elements of a set, or the items of a function.
  explicit LoopElements(Value collection) : LoopElements(std::move(collection), 0, 0) { size_ = value_.size(); }

  // False: the elements are known only as they are visited, or the node is no set.
  [[nodiscard]] bool is_listed() const { return unlisted_ == kNoNode; }
  // 0 unless they are listed.
  [[nodiscard]] std::size_t size() const { return size_; }
  // Unset for a range, and for a set that was not evaluated.
  [[nodiscard]] const Value& value() const { return value_; }

  // False: the visitor stopped the loop.
  template <typename Visit>
  [[gnu::always_inline]] bool ForEach(Interpreter& in, Value* f, const Visit& visit) const {
    if (!is_listed())
      return value_.is_unset() ? ForEachDescribed(in, unlisted_, f, visit) : ForEachValue(in, value_, unlisted_, visit);
    const Value* const elements = value_.is_set() ? value_.items().data() : nullptr;
    Value made;
    for (std::size_t i = 0; i < size_; ++i) {
      if (!visit(elements != nullptr ? elements[i] : made = At(i))) return false;
    }
    return true;
  }

  // The integers of a range from `least` on, or from the first one of `part` if that is less. Requires: `part` is a
  // range that ends where this one does, or it is empty.
  [[nodiscard]] LoopElements RangeFrom(std::int64_t least, const LoopElements& part) const;

  // Nothing: the two are of different forms. Requires: both are listed. Cost: O(1) for ranges; as ForEachEntryChange
  // and Value::ForEachDifference for the others.
  [[nodiscard]] std::optional<Change> ChangeSince(const LoopElements& earlier) const;

 private:
  LoopElements(Value value, std::int64_t first, std::size_t size)
      : value_(std::move(value)), first_(first), size_(size) {}

  [[gnu::always_inline]] void Load(Interpreter& in, NodeId set, Value* f) {
    const Node& node = in.node(set);
    if (node.is_described()) {
      unlisted_ = set;
    } else if (node.op == Opcode::kInterval || node.op == Opcode::kDomain || node.op == Opcode::kInline) {
      LoadRange(in, set, f);
    } else {
      LoadValue(set, in.Eval(set, f));
    }
  }
  void LoadRange(Interpreter& in, NodeId set, Value* f);
  void LoadValue(NodeId set, Value value) {
    value_ = std::move(value);
    if (value_.is_set()) {
      size_ = value_.size();
    } else {
      unlisted_ = set;
    }
  }
  // Of a range or a function.
  [[nodiscard]] Value At(std::size_t index) const {
    const std::int64_t position = first_ + static_cast<std::int64_t>(index);
    return value_.is_unset() ? Value::Int(position) : value_.item(static_cast<std::size_t>(position));
  }

  Value value_ = Value::Unset();
  std::int64_t first_ = 0;  // the least integer of a range; the index of a sequence's first item
  std::size_t size_ = 0;
  NodeId unlisted_ = kNoNode;
};

struct LoopElements::Change {
  LoopElements added;
  Value removed = Value::Unset();  // a set; unset: a range has lost elements, or these are items of functions
};

}  // namespace kelpie::eval
