#include "checker/eval/action/path_reads.h"

#include <array>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

bool IsPathOfVariable(const Code& code, NodeId id) {
  std::size_t length = 0;
  for (; code.node(id).op == Opcode::kApply; id = code.node(id).a) ++length;
  const Opcode root = code.node(id).op;
  return length >= 2 && length <= Reads::kPathMax && (root == Opcode::kVariable || root == Opcode::kNextVariable);
}

const Value* ReadPath(Interpreter& in, NodeId id, Value* f, PathArguments arguments) {
  std::array<NodeId, Reads::kPathMax> last_first{};
  std::size_t length = 0;
  for (; in.node(id).op == Opcode::kApply; id = in.node(id).a) last_first[length++] = in.node(id).b;
  const Node& variable = in.node(id);
  const Context& now = in.now();
  const bool is_next = variable.op == Opcode::kNextVariable;
  const Value* const state = is_next ? now.next : now.state;
  const std::uint32_t slot = variable.a + (is_next ? now.next_from : 0);
  if (state == nullptr || (is_next && (now.next_from == 0 || now.assigned[variable.a] == 0))) return nullptr;
  std::array<Value, Reads::kPathMax> path;
  const Value* value = &state[variable.a];
  for (std::size_t i = 0; i < length && value != nullptr; ++i) {
    const NodeId argument = last_first[length - 1 - i];
    const Value* const key = arguments == PathArguments::kFind ? in.Find(argument, f) : &in.Ref(argument, f, path[i]);
    if (key == nullptr || key->is_lazy() || !value->is_function()) return nullptr;
    value = value->Apply(path[i] = *key);
  }
  if (value != nullptr) now.reads->AddPath(slot, Reads::PlaceKind::kAt, std::span(path).first(length));
  return value;
}

}  // namespace kelpie::eval
