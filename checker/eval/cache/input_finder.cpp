#include "checker/eval/cache/input_finder.h"

#include "checker/eval/compiled.h"

namespace kelpie::eval {

InputFinder::Frame* InputFinder::OwnerOf(UnitId unit, Frame& from) const {
  const SlotId inherited_count = compiled_.code->units[unit].inherited_count;
  Frame* owner = inherited_count == 0 ? nullptr : &from;
  while (owner != nullptr && owner->inherited_count >= inherited_count) owner = owner->caller;
  return owner;
}

InputFinder::Frame& InputFinder::Enter(UnitId unit, Frame* owner) {
  const program::Unit& called = compiled_.code->units[unit];
  Frame& frame = frames_.emplace_back(Frame{.caller = owner, .inherited_count = called.inherited_count});
  for (const SlotId slot : called.parameters) Bind(frame, slot);
  return frame;
}

const std::uint64_t* InputFinder::NumberOf(const Frame& frame, SlotId slot) {
  if (slot < frame.inherited_count) return NumberOf(*frame.caller, slot);
  const auto found = frame.bound.find(slot);
  return found == frame.bound.end() ? nullptr : &found->second;
}

bool InputFinder::TakeStep() {
  constexpr std::size_t kStepsMax = 20'000;
  return ++step_count_ <= kStepsMax;
}

void InputFinder::AddLiterals(Tokens& tokens, std::uint32_t first, std::uint32_t count) const {
  for (std::uint32_t i = first; i < first + count; ++i) {
    const Value& literal = compiled_.literals[i];
    tokens.insert(tokens.end(), {static_cast<std::uint64_t>(literal.kind()), literal.Identity()});
  }
}

bool InputFinder::IsFree(NodeId id, const Frame& frame, Part& part) {
  const Code& code = *compiled_.code;
  const Node& node = code.node(id);
  if (!compiled_.closures[id].can_find || node.is_described() || !TakeStep()) return false;
  part.tokens.push_back(static_cast<std::uint64_t>(node.op));
  switch (node.op) {
    case Opcode::kLiteral: AddLiterals(part.tokens, node.a, 1); return true;
    case Opcode::kConstant:
    case Opcode::kOnce: part.tokens.push_back(node.a); return node.op == Opcode::kOnce || node.c == 1;
    case Opcode::kVariable:
    case Opcode::kNextVariable: part.tokens.push_back(node.a); return part.reads_state = true;
    case Opcode::kLocal:
      part.tokens.push_back(node.a);
      part.reads_frame = true;
      return NumberOf(frame, node.a) == nullptr;
    // A slot that the expression clears itself holds an old value until then.
    case Opcode::kMemo:
      if (NumberOf(frame, node.a) != nullptr) return false;
      if (frame.values == nullptr || frame.values[node.a].is_unset()) return IsFree(node.b, frame, part);
      part.tokens.push_back(node.a);
      return part.reads_frame = true;
    case Opcode::kInline: return code.calls[node.b].memo_slots.empty() && IsFree(node.a, frame, part);
    default: break;
  }
  bool is_free = true;
  program::ForEachChild(code, node, [&](NodeId child) { is_free = is_free && IsFree(child, frame, part); });
  return is_free;
}

}  // namespace kelpie::eval
