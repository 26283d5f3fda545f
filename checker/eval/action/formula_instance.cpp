#include "checker/eval/action/formula_instance.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/eval/analysis/captured_slots.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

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
