// \cup, \cap and \ of two sets in one block, or of large ones that changed.
//
//   std::optional<Value> both = Combine(Opcode::kUnion, a, b);         // nothing: some elements cannot be compared
//
// Cost: O(size of both) copies of handles; O(smaller * log larger) where one is large and the other much smaller, and
// O(changes) of two in which Value::FindFewDifferences succeeds.
#pragma once

#include <optional>

#include "checker/program/code.h"
#include "checker/value/value.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

// `op': kUnion, kIntersect or kSetMinus.
[[nodiscard]] std::optional<Value> Combine(program::Opcode op, const Value& a, const Value& b);
// The same of elements that were compared with one another before: parts of one set.
[[nodiscard]] Value CombineComparable(program::Opcode op, const Value& a, const Value& b);

// One element of the set decides. Unlike MayBeAskedFor, this function minds the types of two model values.
[[nodiscard, gnu::always_inline]] inline bool IsComparableWith(const Value& set, const Value& value) {
  bool refused = false;
  if (set.size() > 0) (void)CompareChecked(set.SomeElement(), value, &refused);
  return !refused;
}

// Puts together a set that is mostly another one: while only that one's elements come, in their order, nothing is made,
// and where all of them come and nothing else, it is that set itself: its hash is known, and a fixed point is seen at
// once.
class SetLike {
 public:
  // Requires: at most `room` elements will come.
  SetLike(const Value& base, std::size_t room) : base_(base), room_(room) {}
  void Keep(std::size_t index) {
    if (!made_ && index == same_count_) {
      ++same_count_;
    } else {
      Add(base_.items()[index]);
    }
  }
  void Add(const Value& element) {
    Make();
    made_->Add(element);
  }
  Value Take() {
    if (!made_ && same_count_ == base_.size()) return base_;
    Make();
    return made_->TakeSet();
  }

 private:
  void Make() {
    if (made_) return;
    made_.emplace(room_);
    for (const Value& element : base_.items().first(same_count_)) made_->Add(element);
  }

  const Value& base_;
  std::size_t room_;
  std::size_t same_count_ = 0;  // what came so far, while nothing is made: the base's first elements
  std::optional<ValueBuilder> made_;
};

}  // namespace kelpie::eval
