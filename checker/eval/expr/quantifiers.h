// Loops over the values of bound variables, for formulas and for actions.
//
//   const bool exists = HasDecisive(in, node, f, true);
#pragma once

#include <cstddef>

#include "checker/eval/analysis/loop_guards.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

// Is there a binding that decides the quantifier: one that satisfies \E (`wanted`), or one that breaks \A?
bool HasDecisive(Interpreter& in, const Node& node, Value* f, bool wanted);

// True if a guard in the body of this \E does not depend on `slot` or later variables, and is false. No other value of
// the slot can satisfy the body then. Requires: the body was evaluated for one value of the slot.
bool HasFalseLoopGuard(Interpreter& in, const Node& exists, SlotId slot, Value* f);

// As ForEach, without a call for each element of a set that is there already. `is_useless` is asked at most once, after
// the first element, and ends the loop as if the set had no more.
template <typename Visit, typename IsUseless>
[[gnu::always_inline]] inline bool ForEachInLoop(Interpreter& in, NodeId id, Value* f, const Visit& visit,
                                                 const IsUseless& is_useless) {
  constexpr std::size_t kAskedMin = 4;  // smaller loops end before the guards would pay
  const Node& node = in.node(id);
  if (node.is_described()) return ForEachDescribed(in, id, f, visit);
  if (node.op == Opcode::kInterval) {
    std::size_t count = 0;
    bool is_ended = false;
    const auto counted = [&](const Value& element) {
      return !(is_ended = ++count == kAskedMin && is_useless()) && visit(element);
    };
    return ForEachDescribed(in, id, f, counted) || is_ended;
  }
  const Value set = in.Eval(id, f);  // a copy: the visitor may replace the place where the set is kept
  if (!set.is_set()) return ForEachValue(in, set, id, visit);
  const std::span<const Value> elements = set.items();
  const Value* const asked_after = elements.size() >= kAskedMin ? elements.data() : nullptr;
  for (const Value& element : elements) {
    if (!visit(element)) return false;
    if (&element == asked_after && is_useless()) break;
  }
  return true;
}

}  // namespace kelpie::eval
