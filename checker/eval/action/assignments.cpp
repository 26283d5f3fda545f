#include "checker/eval/action/assignments.h"

#include <algorithm>
#include <array>
#include <bit>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/functions.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/expr/set_operations.h"
#include "checker/eval/expr/sets.h"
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
[[gnu::noinline]] std::optional<Value> ChangedSet(Interpreter& in, std::uint32_t slot, const Node& node, Value* f) {
  if (node.is_described()) return std::nullopt;
  const std::optional<Value> own = ChangedValue(in, slot, node.a, f);
  if (!own || !own->is_set()) return std::nullopt;
  Value scratch;
  const Value& other = in.Ref(node.b, f, scratch);
  if (!other.is_set() || other.size() != 1) return std::nullopt;
  const Value& element = other.items().front();
  if (!IsComparableWith(*own, element)) return std::nullopt;
  const bool is_union = node.op == Opcode::kUnion;
  in.now().reads->change(slot).parts.push_back(
      {is_union ? Reads::PartKind::kElement : Reads::PartKind::kNoElement, element});
  return is_union ? own->WithElement(element) : own->WithoutElement(element);
}

// An update reads the value that it replaces. Requires: `key`, the first of the path, is an argument of the function.
void ReadUpdatedPath(Interpreter& in, std::uint32_t slot, const Value& function, const Value& key,
                     const program::Update& update, Value* f) {
  std::array<Value, Reads::kPathMax> path = {key};
  const std::size_t length_max = in.now().reads->is_split(slot) ? std::min(update.path.size(), path.size()) : 1;
  std::size_t length = 1;
  for (const Value* part = function.Apply(key); length < length_max && part->is_function(); ++length) {
    path[length] = in.Eval(update.path[length], f);
    part = path[length].is_lazy() ? nullptr : part->Apply(path[length]);
    if (part == nullptr) break;
  }
  in.now().reads->AddPath(slot, Reads::PlaceKind::kAt, std::span(path).first(length));
}

// Evaluates [x \in S |-> e] for a split variable, and records the reads of each entry apart. Whatever one entry leaves
// in a memo is forgotten, because the next user of the memo would not record its reads.
std::optional<Value> ConstructByEntry(Interpreter& in, std::uint32_t slot, NodeId id, Value* f) {
  const auto binders = in.code().bound(in.node(id));
  const auto is_finite = [&](const Binder& binder) { return IsFinite(in, binder.set, f); };
  if (!std::ranges::all_of(binders, is_finite)) return std::nullopt;
  const Value domain = DomainOf(in, binders, f, id);
  if (domain.size() == 0 || domain.size() > Reads::kEntriesMax) return std::nullopt;
  std::vector<SlotId> unset_memos;
  for (const SlotId captured : in.CapturedSlots(id)) {
    if (f[captured].is_lazy()) return std::nullopt;  // it has memos of its own
    if (f[captured].is_unset()) unset_memos.push_back(captured);
  }
  Reads& reads = *in.now().reads;
  const std::uint32_t first_entry = reads.entry_count();
  ValueBuilder entries(domain.size());
  for (const Value& key : domain.items()) {
    const std::uint64_t generation = std::exchange(in.now().generation, in.NewGeneration());
    bool has_failed = false;
    reads.BeginEntry();
    try {
      BindArgument(in, binders, key, f);
      entries.Add(in.Finite(in.node(id).a, f));
    } catch (const EvalFailure&) {
      has_failed = true;  // the caller evaluates the whole, and meets the error there
    }
    reads.EndEntry();
    in.now().generation = generation;
    for (const SlotId memo : unset_memos) f[memo] = Value::Unset();
    if (has_failed) return std::nullopt;
  }
  reads.SetAll(slot, first_entry);
  return entries.TakeFunction(domain);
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
        ReadUpdatedPath(in, slot, value, key, update, f);
        in.now().reads->change(slot).parts.push_back({Reads::PartKind::kAt, key});
        value = UpdateAt(in, std::move(value), update, 0, f);
        if (value.is_lazy()) return std::nullopt;
      }
      return value;
    }
    case Opcode::kUnion:
    case Opcode::kSetMinus: return ChangedSet(in, slot, node, f);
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
  return std::ranges::all_of(value.items(), [&](const Value& element) { return Contains(in, node.b, f, element, at); });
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
    const bool is_by_entry = in.node(id).op == Opcode::kFunction && in.now().reads->is_split(slot);
    std::optional<Value> made = is_by_entry ? ConstructByEntry(in, slot, id, f) : ChangedValue(in, slot, id, f);
    if (made) return std::move(*made);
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
