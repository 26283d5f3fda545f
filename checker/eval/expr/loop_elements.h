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
  explicit LoopElements(Value set) : value_(std::move(set)), size_(value_.size()) {}
  // The DOMAIN of a function.
  [[nodiscard]] static LoopElements KeysOf(const Value& function);

  // False: the elements are known only as they are visited, or the node is no set.
  [[nodiscard]] bool is_listed() const { return unlisted_ == kNoNode; }
  // 0 unless they are listed.
  [[nodiscard]] std::size_t size() const { return size_; }
  // Unset for a range, and for a set that was not evaluated.
  [[nodiscard]] const Value& value() const { return value_; }

  // These require that the elements are listed.
  [[nodiscard]] bool is_range() const { return value_.is_unset(); }
  [[nodiscard]] bool Contains(const Value& element) const;
  // Requires: there is one.
  [[nodiscard]] Value SomeElement() const { return is_range() ? Value::Int(first_) : value_.SomeElement(); }
  [[nodiscard]] bool IsSameObject(const LoopElements& other) const {
    return value_.is_same_object(other.value_) && first_ == other.first_ && size_ == other.size_;
  }

  // False: the visitor stopped the loop.
  template <typename Visit>
  [[gnu::always_inline]] bool ForEach(Interpreter& in, Value* f, const Visit& visit) const {
    if (!is_listed())
      return value_.is_unset() ? ForEachDescribed(in, unlisted_, f, visit) : ForEachValue(in, value_, unlisted_, visit);
    if (size_ > Value::kBlockMax && value_.is_set()) [[unlikely]]
      return ForEachOfLargeSet(visit);
    const Value* const elements = value_.is_set() ? value_.items().data() : nullptr;
    Value made;
    for (std::size_t i = 0; i < size_; ++i) {
      if (!visit(elements != nullptr ? elements[i] : made = Value::Int(first_ + static_cast<std::int64_t>(i))))
        return false;
    }
    return true;
  }

  // As ForEach, from the first element that is not less than `least`. Requires: the elements are listed.
  void ForEachFrom(const Value& least, ElementVisitor visit) const;

  // `shift` is first subtracted from an earlier range. Nothing: the two are of different forms, or are ranges that do
  // not overlap. Requires: both are listed. Cost: O(changes) for ranges; as Value::ForEachDifference for sets.
  [[nodiscard]] std::optional<Change> ChangeSince(const LoopElements& earlier, std::int64_t shift = 0) const;

 private:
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
  [[nodiscard]] bool ForEachOfLargeSet(ElementVisitor visit) const;
  void LoadRange(Interpreter& in, NodeId set, Value* f);
  void LoadValue(NodeId set, Value value) {
    value_ = std::move(value);
    if (value_.is_set()) {
      size_ = value_.size();
    } else {
      unlisted_ = set;
    }
  }

  Value value_ = Value::Unset();
  std::int64_t first_ = 0;  // the least integer of a range
  std::size_t size_ = 0;
  NodeId unlisted_ = kNoNode;
};

struct LoopElements::Change {
  Value added;  // these are sets
  Value removed;
};

}  // namespace kelpie::eval
