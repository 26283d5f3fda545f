#include "checker/eval/action/assignments.h"

#include <bit>
#include <optional>
#include <utility>

#include "checker/eval/expr/functions.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/interpreter.h"
#include "checker/value/model_value.h"

namespace kelpie::eval {

namespace {

std::optional<Value> ChangedValue(Interpreter& in, std::uint32_t slot, NodeId id, Value* f);

bool IsPinned(const Interpreter& in, std::uint32_t slot) {
  return in.now().request != nullptr && in.now().request->pinned != nullptr &&
         (*in.now().request->pinned)[slot].has_value();
}

// As EvalSetOperation, of the variable's own set and one element.
[[gnu::noinline]] std::optional<Value> ChangedSet(Interpreter& in, std::uint32_t slot, NodeId, const Node& node,
                                                  Value* f) {
  if (node.is_described()) return std::nullopt;
  const std::optional<Value> own = ChangedValue(in, slot, node.a, f);
  if (!own || !own->is_set()) return std::nullopt;
  Value scratch;
  const Value& other = in.Ref(node.b, f, scratch);
  if (!other.is_set() || other.size() != 1) return std::nullopt;
  const Value& element = other.items().front();
  bool refused = false;
  if (own->size() > 0) (void)CompareChecked(own->SomeElement(), element, &refused);
  if (refused) return std::nullopt;
  const bool is_union = node.op == Opcode::kUnion;
  in.now().reads->change(slot).parts.push_back(
      {is_union ? Reads::PartKind::kElement : Reads::PartKind::kNoElement, element});
  return is_union ? own->WithElement(element) : own->WithoutElement(element);
}

// Nothing: it is not made of the variable's own value part by part, or not in a way that is known here. What was read
// until then is read again by who evaluates it as a whole.
std::optional<Value> ChangedValue(Interpreter& in, std::uint32_t slot, NodeId id, Value* f) {
  const Node& node = in.node(id);
  switch (node.op) {
    case Opcode::kVariable:
      if (node.a != slot) return std::nullopt;
      return in.now().state[slot];
    case Opcode::kIf: return ChangedValue(in, slot, in.Test(node.a, f) ? node.b : node.c, f);
    case Opcode::kInline: return in.InCall(node, f, [&](NodeId body) { return ChangedValue(in, slot, body, f); });
    case Opcode::kMemo: return ChangedValue(in, slot, node.b, f);
    case Opcode::kExcept: {
      const std::optional<Value> own = ChangedValue(in, slot, node.a, f);
      if (!own || !own->is_function()) return std::nullopt;
      Value value = *own;
      for (const program::Update& update : in.code().updates_of(node)) {
        Value scratch;
        const Value& key = in.Ref(update.path[0], f, scratch);
        // Whether a key outside the DOMAIN is an error depends on all of the DOMAIN.
        if (key.is_lazy() || value.IndexOf(key) == Value::kNowhere) return std::nullopt;
        in.now().reads->AddAt(slot, key);
        in.now().reads->change(slot).parts.push_back({Reads::PartKind::kAt, key});
        value = UpdateAt(in, std::move(value), update, 0, f);
        if (value.is_lazy()) return std::nullopt;
      }
      return value;
    }
    case Opcode::kUnion:
    case Opcode::kSetMinus: return ChangedSet(in, slot, id, node, f);
    default: return std::nullopt;
  }
}

}  // namespace

bool AgreesWith(Interpreter& in, std::uint32_t slot, const Value& value, NodeId at) {
  in.Watch(slot);  // of which both may be made
  return IsPinned(in, slot) ? Same(in.now().next[slot], value) : in.EqualValues(in.now().next[slot], value, at);
}

bool InAssigned(Interpreter& in, const Node& node, Value* f, const Value& value, NodeId at) {
  if (node.op == Opcode::kAssignIn) return Contains(in, node.b, f, value, at);
  if (IsUntypedModelValue(value)) return false;
  if (!value.is_set()) FailMember(in, value, "a set of sets", at);
  for (const Value& element : value.items()) {
    if (!Contains(in, node.b, f, element, at)) return false;
  }
  return true;
}

bool IsInSet(Interpreter& in, std::uint32_t slot, const Node& node, Value* f, NodeId at) {
  in.Watch(slot);
  const Value value = in.now().next[slot];
  if (!IsPinned(in, slot)) return InAssigned(in, node, f, value, at);
  try {
    return InAssigned(in, node, f, value, at);
  } catch (const EvalFailure& failure) {
    if (failure.error.kind != ErrorKind::kIncomparable) throw;
    return false;
  }
}

// The value that a variable is given, and how it is made of the one it has.
Value GivenValue(Interpreter& in, std::uint32_t slot, NodeId id, Value* f) {
  if (in.now().reads == nullptr || !in.now().notes_changes) return in.Finite(id, f);
  if (in.now().state != nullptr) {
    in.now().reads->SetUnchanged(slot);
    if (std::optional<Value> changed = ChangedValue(in, slot, id, f)) return std::move(*changed);
  }
  Value value = in.Finite(id, f);
  in.now().reads->SetAll(slot);
  return value;
}

// Does it hold? Variables that get their next value are added to `given`, also where it does not.
bool ActStraight(Interpreter& in, NodeId id, Value* f, std::uint64_t& given) {
  const Node& node = in.node(id);
  if (!node.is_step()) return in.Test(id, f);
  if (std::uint64_t left = in.now().compiled->straight[id].unchanged; left != 0) {
    const std::uint64_t all = left;
    const Value* const state = in.now().state;
    Value* const next = in.now().next;
    std::uint8_t* const assigned = in.now().assigned;
    for (; left != 0; left &= left - 1) {
      const auto slot = static_cast<std::uint32_t>(std::countr_zero(left));
      if (assigned[slot] != 0) break;  // to be compared, which may fail: in text order, below
      if (!next[slot].is_same_object(state[slot])) next[slot] = state[slot];
    }
    if (left == 0) {
      given |= all;
      for (left = all; left != 0; left &= left - 1) assigned[std::countr_zero(left)] = 1;
      for (left = in.now().reads != nullptr ? all : 0; left != 0; left &= left - 1)
        NoteUnchanged(in, std::countr_zero(left));
      return true;
    }
  }
  switch (node.op) {
    case Opcode::kUnchanged: return AgreesWith(in, node.a, in.now().state[node.a], id);
    case Opcode::kAssign:
      if (in.now().assigned[node.a] != 0) return AgreesWith(in, node.a, in.Finite(node.b, f), id);
      in.now().next[node.a] = GivenValue(in, node.a, node.b, f);
      in.now().assigned[node.a] = 1;
      given |= std::uint64_t{1} << node.a;
      return true;
    case Opcode::kInline: return in.InCall(node, f, [&](NodeId body) { return ActStraight(in, body, f, given); });
    default: break;
  }
  for (const NodeId conjunct : in.code().list(node)) {
    if (!ActStraight(in, conjunct, f, given)) return false;
  }
  return true;
}

}  // namespace kelpie::eval
