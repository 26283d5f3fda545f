#include "checker/eval/action/formula_instance.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

// The slots of the node's frame that memoize a value. A called unit shares only the first slots of that frame.
std::vector<SlotId> FindMemoSlots(const Code& code, NodeId root) {
  std::vector<SlotId> slots;
  std::set<std::pair<NodeId, SlotId>> seen;
  const auto visit = [&](const auto& self, NodeId id, SlotId shared_count) -> void {
    if (shared_count == 0 || !seen.emplace(id, shared_count).second) return;
    const Node& node = code.node(id);
    if (node.op == Opcode::kMemo && node.a < shared_count) slots.push_back(node.a);
    if (node.op == Opcode::kCall)
      self(self, code.units[node.a].body, std::min(shared_count, code.units[node.a].inherited_count));
    program::ForEachChild(code, node, [&](NodeId child) { self(self, child, shared_count); });
  };
  visit(visit, root, UINT32_MAX);
  return slots;
}

class CapturedNode {
 public:
  CapturedNode(Interpreter& in, NodeId id, const Value* f)
      : in_(in),
        compiled_(*in.now().compiled),
        id_(id),
        frame_(in.CapturedSlots(id), f,
               std::ranges::max_element(in.code().units, {}, &program::Unit::frame_size)->frame_size) {}

  std::optional<bool> operator()(const State& before, const State& after) {
    if (!memo_slots_) memo_slots_ = FindMemoSlots(*compiled_.code, id_);
    const Interpreter::Entry entry(in_);
    in_.Enter(compiled_);
    const Interpreter::FrameScope frame(in_, frame_.size());
    frame_.CopyTo(frame.get());
    for (const SlotId slot : *memo_slots_) frame.get()[slot] = Value::Unset();
    std::vector<std::uint8_t> assigned(in_.program().slot_count());
    for (std::size_t slot = 0; slot < after.size(); ++slot) assigned[slot] = after[slot].is_unset() ? 0 : 1;
    in_.LookAt(&before, &after);
    in_.now().assigned = assigned.data();
    try {
      return in_.Test(id_, frame.get());
    } catch (const EvalFailure& failure) {
      return failure.error.kind == ErrorKind::kUnassigned ? std::optional(true) : std::nullopt;
    }
  }

 private:
  Interpreter& in_;
  Compiled& compiled_;
  NodeId id_;
  CapturedFrame frame_;
  std::optional<std::vector<SlotId>> memo_slots_;
};

}  // namespace

std::shared_ptr<FormulaInstance> CaptureFormula(Interpreter& in, NodeId id, const Value* f) {
  const Context& now = in.now();
  // An exploration is explained after its search, when nothing is printed or written any more.
  if (now.is_init || now.state == nullptr || (in.node(id).has_effects() && !in.options().running)) return nullptr;
  const std::size_t count = in.spec().variables.size();
  auto instance = std::make_shared<FormulaInstance>(FormulaInstance{
      &in.program(), State(now.state, now.state + count), State(count, Value::Unset()), CapturedNode(in, id, f)});
  for (std::size_t slot = 0; slot < count && now.next != nullptr && in.node(id).is_step(); ++slot) {
    if (now.assigned[slot] != 0) instance->after[slot] = now.next[slot];
  }
  return instance;
}

}  // namespace kelpie::eval
