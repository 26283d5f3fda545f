// Folds, sums and ranges for the operators of the community modules. Along one behavior they follow the change of a
// large collection (cache/loop_cache.h).
//
//   Value FoldFunction(Operands& o) { return FoldedItems::OfFunction(o, o.Function(2)).Fold(0, o.Any(1), false); }
//
// A fold continues its last run if the collection has grown at its end. One whose operator adds a term to the
// accumulator follows any change, as a sum does.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <utility>

#include "checker/eval/cache/loop_table.h"
#include "checker/eval/modules/library.h"

namespace kelpie::eval {

// What a fold visits: the elements of a set, or the values of a function at some keys.
class FoldedItems {
 public:
  // `set` is the number of an argument.
  [[nodiscard]] static FoldedItems OfSet(Operands& o, std::size_t set, Value function = Value::Unset());
  [[nodiscard]] static FoldedItems OfFunction(Operands& o, Value function);

  // The operator is the argument `op`, and gets the accumulator and an item, in that order or in the other.
  [[nodiscard]] Value Fold(std::size_t op, Value base, bool is_accumulator_first) const;
  // `term_of` may call an operator argument, with the item as its first parameter.
  [[nodiscard]] Value Sum(ElementFunction term_of) const;
  // The set of the items, if it is worth following. Nothing: the caller has to look at all items. The function is the
  // first argument.
  [[nodiscard]] std::optional<Value> FollowedRange() const;

 private:
  FoldedItems(Operands& o, LoopElements keys, Value function, bool is_whole)
      : o_(o), keys_(std::move(keys)), function_(std::move(function)), is_whole_(is_whole) {}

  [[nodiscard]] bool IsFollowed() const;
  // The operator argument gets an item as this parameter.
  [[nodiscard]] Loop LoopWith(std::uint32_t parameter) const;
  [[nodiscard]] std::span<const Value> operands() const { return {&function_, function_.is_unset() ? 0U : 1U}; }
  [[nodiscard]] Value ItemAt(const Value& key) const { return function_.is_unset() ? key : o_.Apply(function_, key); }
  void ForEach(FunctionRef<void(const Value& item)> visit) const;
  [[nodiscard]] Value ContinueFold(const Loop& loop, const Value& base,
                                   FunctionRef<Value(const Value& accumulator, const Value& item)> step) const;

  Operands& o_;
  LoopElements keys_;
  Value function_;  // unset: the keys are the items
  bool is_whole_;   // the keys are its DOMAIN
};

}  // namespace kelpie::eval
