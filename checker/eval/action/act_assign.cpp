// Conjuncts that give variables their next values, and those that test them.
#include <optional>

#include "checker/eval/scopes.h"
#include "checker/value/model_value.h"

namespace kelpie::eval {

namespace {

// Of `p = e` in a recursive operator that was given a variable for p which had no value yet.
std::optional<std::uint32_t> SlotThroughParameter(const Code& code, const Node& node, const Value* f) {
  if (node.op != Opcode::kEqual) return std::nullopt;
  const Node* left = &code.node(node.a);
  while (left->op == Opcode::kLocal && f[left->a].is_lazy()) {
    const auto& rule = *static_cast<const LazyRule*>(f[left->a].lazy());
    left = &rule.compiled->code->node(rule.node);
    f = rule.frame.data();
  }
  return left->op == Opcode::kNextVariable ? std::optional(left->a) : std::nullopt;
}

}  // namespace

bool Machine::IsPinned(std::uint32_t slot) const {
  return now_.request != nullptr && now_.request->pinned != nullptr && (*now_.request->pinned)[slot].has_value();
}

bool Machine::AgreesWith(std::uint32_t slot, const Value& value, NodeId at) {
  Watch(slot);  // of which both may be made
  return IsPinned(slot) ? Same(now_.next[slot], value) : EqualValues(now_.next[slot], value, at);
}

bool Machine::InAssigned(const Node& node, Value* f, const Value& value, NodeId at) {
  if (node.op == Opcode::kAssignIn) return Contains(node.b, f, value, at);
  if (IsUntypedModelValue(value)) return false;
  if (!value.is_set()) FailMember(value, "a set of sets", at);
  for (const Value& element : value.items()) {
    if (!Contains(node.b, f, element, at)) return false;
  }
  return true;
}

bool Machine::IsInSet(std::uint32_t slot, const Node& node, Value* f, NodeId at) {
  Watch(slot);
  const Value value = now_.next[slot];
  if (!IsPinned(slot)) return InAssigned(node, f, value, at);
  try {
    return InAssigned(node, f, value, at);
  } catch (const EvalFailure& failure) {
    if (failure.error.kind != ErrorKind::kIncomparable) throw;
    return false;
  }
}

bool Machine::Assign(std::uint32_t slot, Value value, Continuation k) {
  WorkLimit::Spend();
  now_.next[slot] = std::move(value);
  now_.assigned[slot] = 1;
  const bool goes_on = k();
  now_.assigned[slot] = 0;
  return goes_on;
}

bool Machine::Passed(NodeId id, Value* f, Continuation k) {
  if (now_.request == nullptr || now_.request->nearest == nullptr) return k();
  passed_.push_back({id, f});
  const bool goes_on = k();
  passed_.pop_back();
  return goes_on;
}

bool Machine::ActLeaf(NodeId id, Value* f, Continuation k) {
  try {
    if (!Test(id, f)) {
      Miss(id, f);
      return true;
    }
  } catch (const EvalFailure& failure) {
    if (failure.error.kind != ErrorKind::kUnassigned) throw;
    const bool is_counted = nodes_[id].op == Opcode::kCount;
    const Node& equation = is_counted ? nodes_[nodes_[id].a] : nodes_[id];
    const std::optional<std::uint32_t> slot = SlotThroughParameter(*code_, equation, f);
    if (!slot || now_.assigned[*slot] != 0) throw;
    if (is_counted) ++truths_[nodes_[id].b].held;
    Value value = Finite(equation.b, f);
    return Passed(id, f, [&] { return Assign(*slot, std::move(value), k); });
  }
  return Passed(id, f, k);
}

bool Machine::ActAssign(NodeId id, const Node& node, Value* f, Continuation k) {
  const std::uint32_t slot = node.a;
  const bool is_given = now_.assigned[slot] == 0;
  Value value = is_given ? GivenValue(slot, node.b, f) : Finite(node.b, f);
  if (is_given) {
    return Passed(id, f, [&] { return Assign(slot, std::move(value), k); });
  }
  if (!AgreesWith(slot, value, id)) {
    Miss(id, f, slot, std::move(value));
    return true;
  }
  return Passed(id, f, k);
}

bool Machine::ActAssignIn(NodeId id, const Node& node, Value* f, Continuation k) {
  const std::uint32_t slot = node.a;
  if (now_.assigned[slot] != 0) {
    if (!IsInSet(slot, node, f, id)) {
      Miss(id, f, slot);
      return true;
    }
    return Passed(id, f, k);
  }
  bool is_any = false;
  const auto assign = [&](const Value& element) {
    is_any = true;
    if (now_.reads != nullptr && now_.notes_changes) now_.reads->SetAll(slot);
    return Passed(id, f, [&] { return Assign(slot, element, k); });
  };
  const bool goes_on = node.op == Opcode::kAssignIn ? ForEach(node.b, f, assign) : ForEachSubset(id, node.b, f, assign);
  if (!is_any) Miss(id, f, slot);
  return goes_on;
}

bool Machine::ActUnchanged(NodeId id, const Node& node, Value* f, Continuation k) {
  const std::uint32_t slot = node.a;
  const Value& value = now_.state[slot];
  if (now_.assigned[slot] == 0) {
    NoteUnchanged(slot);
    return Passed(id, f, [&] { return Assign(slot, value, k); });
  }
  if (!AgreesWith(slot, value, id)) {
    Miss(id, f, slot, value);
    return true;
  }
  return Passed(id, f, k);
}

}  // namespace kelpie::eval
