// Loops over the values of bound variables, for formulas and for actions.
//
//   const bool exists = HasDecisive(in, node, f, true);
#pragma once

#include <cstddef>
#include <utility>

#include "checker/eval/analysis/loop_guards.h"
#include "checker/eval/cache/loop_cache.h"
#include "checker/eval/expr/loop_elements.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

// Is there a binding that decides the quantifier: one that satisfies \E (`wanted`), or one that breaks \A?
bool HasDecisive(Interpreter& in, const Node& node, Value* f, bool wanted);

// True if a guard in the body of this \E does not depend on `slot` or later variables, and is false. No other value of
// the slot can satisfy the body then. Requires: the body was evaluated for one value of the slot.
bool HasFalseLoopGuard(Interpreter& in, const Node& exists, SlotId slot, Value* f);

// As LoopElements::ForEach. `is_useless` is asked at most once, after the first element, and ends the loop as if the
// set had no more.
template <typename Visit, typename IsUseless>
[[gnu::always_inline]] inline bool ForEachInLoop(Interpreter& in, const LoopElements& elements, Value* f,
                                                 const Visit& visit, const IsUseless& is_useless) {
  constexpr std::size_t kAskedMin = 4;  // smaller loops end before the guards would pay
  bool must_ask = elements.size() >= kAskedMin;
  bool is_ended = false;
  const auto goes_on = [&](const Value& element) __attribute__((always_inline)) {
    if (!visit(element)) return false;
    is_ended = std::exchange(must_ask, false) && is_useless();
    return !is_ended;
  };
  return elements.ForEach(in, f, goes_on) || is_ended;
}

// Whether the loop may gain from a cache, or is worth timing.
[[nodiscard]] inline bool MayBeMany(const Interpreter& in, const LoopElements& elements) {
  return elements.size() >= in.options().cached_loop_min || (!elements.is_listed() && in.options().costs);
}

// As ForEachInLoop, for the \E of an action. With `may_select` it leaves out elements for which a guard is false.
// `claim`: as in SelectForAction.
bool ForEachOfMany(Interpreter& in, const Loop& loop, LoopElements& elements, Value* f, bool may_select,
                   ElementVisitor visit, FunctionRef<bool()> is_useless, const ClaimedAction* claim = nullptr);

}  // namespace kelpie::eval
