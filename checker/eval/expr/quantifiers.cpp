#include "checker/eval/expr/quantifiers.h"

#include <algorithm>
#include <utility>

#include "checker/eval/cache/element_index.h"
#include "checker/eval/cache/loop_selection.h"
#include "checker/eval/cache/witness_table.h"
#include "checker/eval/expr/decided_loop.h"
#include "checker/eval/formula_costs.h"

namespace kelpie::eval {

namespace {

// The visitor sets `is_decided`. If the loop ends without that, none of the other elements decides it either.
[[gnu::noinline]] void VisitMany(Interpreter& in, const Loop& loop, LoopElements& elements, Value* f,
                                 ElementVisitor visit, FunctionRef<bool()> is_useless, const bool& is_decided) {
  const CostScope cost(in, loop.id, elements.is_listed() ? elements.size() : CostScope::kUnlisted);
  const Node& node = in.node(loop.id);
  const Binder& binder = in.code().bound(node)[loop.binder];
  if (LoopRun::IsWorthIt(in, elements.size()) && LoopRun::IsFollowed(in)) {
    const bool is_last = loop.binder + 1 == node.c && (binder.is_tuple || loop.slot + 1 == binder.slots.size());
    if (is_last && HoldsByWitnesses(in, loop, elements, f)) return;
    SelectElements(in, loop, elements, f);
  }
  std::size_t visit_count = 0;
  const auto visit_and_count = [&](const Value& element) {
    ++visit_count;
    return visit(element);
  };
  // An \E mostly ends early, so only a much larger one gains.
  constexpr std::size_t kExistsFactor = 8;
  if (!LoopRun::IsWorthIt(in, binder.set, elements) ||
      (node.op == Opcode::kExists && !LoopRun::IsWorthIt(in, elements.size() / kExistsFactor))) {
    (void)ForEachInLoop(in, elements, f, visit_and_count, is_useless);
  } else {
    FollowQuantifier(in, loop, elements, f, LoopRun::IsFollowed(in) ? ElementVisitor(visit_and_count) : visit,
                     is_useless, is_decided);
  }
  NoteVisits(in, loop, visit_count);
}

// `index` is the binder and `slot` its variable from which on the quantifier is not bound yet.
bool HasDecisiveFrom(Interpreter& in, const Node& node, std::size_t index, std::size_t slot, Value* f, bool wanted) {
  const Binder& binder = in.code().binders[node.b + index];
  if (binder.set == kNoNode) {
    in.FailAt(ErrorKind::kNotEnumerable, "an unbounded quantifier cannot be evaluated", binder.span, "give it a set");
  }
  const bool is_last_slot = binder.is_tuple || slot + 1 == binder.slots.size();
  const bool is_innermost = is_last_slot && index + 1 == node.c;
  // A test that is the same for all values: where it is false, so is every antecedent of \A and every
  // conjunction of \E. It is met with the first value, as in text order.
  NodeId once = is_innermost ? in.code().lists[node.list + 2] : kNoNode;
  const Closure& body = in.closure(node.a);
  bool is_decided = false;
  const auto visit = [&](const Value& element) {
    in.Bind(binder, slot, element, f);
    if (once != kNoNode && !in.Test(std::exchange(once, kNoNode), f)) return false;
    is_decided = is_innermost ? body.test(in, body, f) == wanted
                              : HasDecisiveFrom(in, node, index + (is_last_slot ? 1 : 0), is_last_slot ? 0 : slot + 1,
                                                f, wanted);
    return !is_decided;
  };
  LoopElements elements(in, binder.set, f);
  const auto is_useless = [&] { return wanted && HasFalseLoopGuard(in, node, binder.slots[slot], f); };
  if (MayBeMany(in, elements)) [[unlikely]] {
    VisitMany(in, {in.IdOf(node), static_cast<std::uint32_t>(index), static_cast<std::uint32_t>(slot), true}, elements,
              f, visit, is_useless, is_decided);
  } else {
    (void)ForEachInLoop(in, elements, f, visit, is_useless);
  }
  return is_decided;
}

}  // namespace

bool HasDecisive(Interpreter& in, const Node& node, Value* f, bool wanted) {
  return HasDecisiveFrom(in, node, 0, 0, f, wanted);
}

bool ForEachOfMany(Interpreter& in, const Loop& loop, LoopElements& elements, Value* f, bool may_select,
                   ElementVisitor visit, FunctionRef<bool()> is_useless, const ClaimedAction* claim) {
  const CostScope cost(in, loop.id, elements.is_listed() ? elements.size() : CostScope::kUnlisted);
  if (may_select && LoopRun::IsWorthIt(in, elements.size())) SelectForAction(in, loop, elements, f, claim);
  return ForEachInLoop(in, elements, f, visit, is_useless);
}

bool HasFalseLoopGuard(Interpreter& in, const Node& exists, SlotId slot, Value* f) {
  if (!in.options().use_caches) return false;
  auto& known = in.now().compiled->loop_guards;
  const std::uint64_t key = std::uint64_t{in.IdOf(exists)} << 32U | slot;
  auto found = known.find(key);
  if (found == known.end()) found = known.emplace(key, FindLoopGuards(in.code(), exists, slot)).first;
  const LoopGuards& loop = found->second;
  if (loop.guards.empty()) return false;
  for (const SlotId memo : loop.memo_slots) f[memo] = Value::Unset();
  try {
    return !std::ranges::all_of(loop.guards, [&](NodeId guard) { return in.Test(guard, f); });
  } catch (const EvalFailure&) {
    return false;  // the loop meets the error if it gets that far
  }
}

}  // namespace kelpie::eval
