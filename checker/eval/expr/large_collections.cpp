#include "checker/eval/expr/large_collections.h"

#include <algorithm>
#include <array>

#include "checker/eval/expr/set_operations.h"
#include "checker/eval/formula_costs.h"

namespace kelpie::eval {

std::optional<Value> FollowSetOperation(Interpreter& in, Loop loop, Opcode op, const Value& a, const Value& b,
                                        Value* f) {
  if (a.size() == 0 || b.size() == 0 || !MayBeAskedFor(a, b.SomeElement())) return Combine(op, a, b);
  if (op == Opcode::kUnion) {
    // A union that adds little is made from `a`, so that whoever follows `a` into it finds little changed.
    std::optional<Value> missing = FollowSetOperation(in, loop, Opcode::kSetMinus, b, a, f);
    if (missing && !LoopRun::IsFollowed(in, missing->size())) return Combine(op, a, *missing);
    ++loop.slot;
  }
  const LoopElements elements(a);
  const std::array operands = {b};
  LoopRun run(in, loop, elements, f, operands);
  std::optional<Value> result = run.goes_on() ? run.earlier_result() : Combine(op, a, b);
  if (!result) return std::nullopt;
  const auto update = [&](const Value& element) {
    const bool is_in = op == Opcode::kUnion ? a.Contains(element) || b.Contains(element)
                                            : a.Contains(element) && b.Contains(element) == (op == Opcode::kIntersect);
    if (is_in != result->Contains(element))
      result = is_in ? result->WithElement(element) : result->WithoutElement(element);
  };
  if (run.goes_on()) {
    if (2 * (run.pending().size() + run.removed().size()) > a.size() + in.options().cached_loop_min) {
      result = Combine(op, a, b);
    } else {
      for (const auto changed : {run.pending().value().items(), run.removed().items(), run.changed_keys()})
        std::ranges::for_each(changed, update);
    }
  }
  if (result) run.Keep(*result);
  return result;
}

// A comparison that is false mostly ends early, and one of two related values skips what they share. So the run is kept
// only as long as the result is true.
bool FollowInclusion(Interpreter& in, NodeId id, const Value& part, const Value& whole, Value* f,
                     FunctionRef<bool()> compare) {
  const CostScope cost(in, id, part.size());
  if (!LoopRun::IsFollowed(in, part.size())) return compare();
  const LoopElements keys = part.is_set() ? LoopElements(part) : LoopElements::KeysOf(part);
  const std::array operands = {whole, part};
  LoopRun run(in, {.id = id, .binder = Loop::kOperator, .may_shift = true, .result = Loop::Result::kInclusion}, keys, f,
              std::span(operands).first(part.is_set() ? 1 : 2));
  const auto is_included = [&](const Value& key) {
    if (part.is_set()) return operands[0].Contains(key);
    const Value* const item = operands[0].Apply(key);
    return item != nullptr && AreOneValue(*item, *operands[1].Apply(key));
  };
  if ((run.goes_on() && run.pending().ForEach(in, f, is_included)) || compare()) {
    run.Keep(Value::Bool(true));
    return true;
  }
  run.Forget();
  return false;
}

}  // namespace kelpie::eval
