// Which operators an error was met in, and what they were applied to.
#include <algorithm>

#include "checker/eval/scopes.h"

namespace kelpie::eval {

namespace {

// Large values are neither counted to the end nor made text.
bool IsShort(const Value& value, std::size_t& parts_left) {
  if (parts_left == 0) return false;
  --parts_left;
  if (value.kind() < ValueKind::kSet) return true;
  if (value.is_lazy() || value.is_unset() || value.size() > parts_left) return false;
  const std::span<const Value> items = value.items();
  return std::all_of(items.begin(), items.end(), [&](const Value& item) { return IsShort(item, parts_left); });
}

std::string ArgumentText(const Value* value) {
  std::size_t parts_max = 12;
  return value != nullptr && IsShort(*value, parts_max) ? ShortText(*value) : "";
}

}  // namespace

// `f`: of a call the frame that was made for it.
void Machine::AddErrorFrame(EvalError& error, NodeId at, Value* f) const {
  constexpr std::size_t kFramesMax = 20;
  if (error.frames.size() >= kFramesMax) return;
  const Node& node = nodes_[at];
  ErrorFrame frame{{}, SpanOf(at), {}};
  if (node.op == Opcode::kCall) {
    const program::Unit& unit = code_->units[node.a];
    frame.operator_name = unit.name;
    for (const SlotId slot : unit.parameters) frame.arguments.push_back(ArgumentText(&f[slot]));
  } else {
    const program::Call& call = code_->calls[node.b];
    frame.operator_name = spec_.definition(call.effective).name;
    for (const NodeId parameter : call.parameters) {
      const bool is_there =
          parameter != kNoNode && (nodes_[parameter].is_place() || nodes_[parameter].op == Opcode::kLiteral);
      frame.arguments.push_back(is_there ? ArgumentText(Place(parameter, f)) : "");
    }
  }
  error.frames.push_back(std::move(frame));
}

}  // namespace kelpie::eval
