#include "checker/eval/expr/large_choices.h"

#include <algorithm>

#include "checker/eval/cache/element_index.h"

namespace kelpie::eval {

namespace {

// Unset: the CHOOSE has another form, or the set has other values than integers.
Value ChooseExtreme(Interpreter& in, const Node& choose, const Value& set, Value* f) {
  const Node& all = in.node(choose.a);
  if (all.op != Opcode::kForAll || all.c != 1 || !set.is_set()) return Value::Unset();
  const Binder& chosen = in.code().bound(choose)[0];
  const Binder& other = in.code().bound(all)[0];
  const Node& order = in.node(all.a);
  if (chosen.is_tuple || other.is_tuple || other.slots.size() != 1 || other.set == kNoNode ||
      (order.op != Opcode::kLessEqual && order.op != Opcode::kGreaterEqual))
    return Value::Unset();
  const auto is = [&](NodeId id, const Binder& binder) {
    return in.node(id).op == Opcode::kLocal && in.node(id).a == binder.slots[0];
  };
  const bool is_chosen_left = is(order.a, chosen) && is(order.b, other);
  if ((!is_chosen_left && !(is(order.a, other) && is(order.b, chosen))) || in.node(other.set).has_effects() ||
      in.node(other.set).is_described() || std::ranges::binary_search(in.CapturedSlots(other.set), chosen.slots[0]))
    return Value::Unset();
  const Value& least = set.Least();
  const Value& greatest = set.Greatest();
  if (!least.is_int() || !greatest.is_int()) return Value::Unset();
  const Value others = in.Eval(other.set, f);
  if (!others.is_set() || !others.Contains(least) || !others.Contains(greatest) || !Same(others.Least(), least) ||
      !Same(others.Greatest(), greatest))
    return Value::Unset();
  return is_chosen_left == (order.op == Opcode::kLessEqual) ? least : greatest;
}

}  // namespace

Value ChooseDirectly(Interpreter& in, NodeId id, LoopElements elements, Value* f) {
  const Node& node = in.node(id);
  Value chosen = ChooseExtreme(in, node, elements.value(), f);
  if (!chosen.is_unset()) return chosen;
  SelectElements(in, {id}, elements, f);
  // Other values than integers may be visited in the order in which they were read, which depends on the whole set.
  if (elements.size() > 1 && !elements.is_range() &&
      !(elements.value().Least().is_int() && elements.value().Greatest().is_int()))
    return Value::Unset();
  const auto fails = [&](const Value& element) {
    in.Bind(in.code().bound(node)[0], 0, element, f);
    if (in.Test(node.a, f)) chosen = element;
    return chosen.is_unset();
  };
  (void)elements.ForEach(in, f, fails);
  return chosen;
}

}  // namespace kelpie::eval
