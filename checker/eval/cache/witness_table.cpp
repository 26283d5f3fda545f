#include "checker/eval/cache/witness_table.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "checker/eval/analysis/code_places.h"
#include "checker/eval/cache/loop_selection.h"
#include "checker/eval/expr/quantifiers.h"

namespace kelpie::eval {

namespace {

// Adds the nodes that lead to an \E through no negation and no condition. These include each \E that FindLoopReads
// takes for required.
bool FindWitnessed(const Code& code, NodeId id, std::set<NodeId>& found) {
  const Node& node = code.node(id);
  std::vector<NodeId> parts;
  switch (node.op) {
    case Opcode::kAnd:
    case Opcode::kOr: parts.assign(code.list(node).begin(), code.list(node).end()); break;
    case Opcode::kIf: parts = {node.b, node.c}; break;
    case Opcode::kImplies: parts = {node.b}; break;
    case Opcode::kExists: found.insert(id); [[fallthrough]];
    case Opcode::kForAll:
    case Opcode::kInline: parts = {node.a}; break;
    default: break;
  }
  for (const NodeId part : parts) {
    if (FindWitnessed(code, part, found)) found.insert(id);
  }
  return found.contains(id);
}

// Evaluates a formula past the caches, which keep no witnesses.
class WitnessCollector {
 public:
  WitnessCollector(Interpreter& in, const std::set<NodeId>& witnessed, Value* f)
      : in_(in), witnessed_(witnessed), f_(f) {}

  // As WitnessTable::Add takes them. After the first FALSE, nothing is evaluated.
  Value WitnessesOf(NodeId body) {
    if (has_failed_) return Value::Unset();
    if (!Holds(body)) has_failed_ = true;
    return has_failed_ ? Value::Bool(false) : Value::Sequence(std::exchange(witnesses_, {}));
  }

 private:
  bool Holds(NodeId id) {
    if (!witnessed_.contains(id)) return in_.Test(id, f_);
    const Node& node = in_.node(id);
    const auto holds = [this](NodeId part) { return Holds(part); };
    switch (node.op) {
      case Opcode::kAnd: return std::ranges::all_of(in_.code().list(node), holds);
      case Opcode::kOr: return std::ranges::any_of(in_.code().list(node), holds);
      case Opcode::kIf: return Holds(in_.Test(node.a, f_) ? node.b : node.c);
      case Opcode::kImplies: return !in_.Test(node.a, f_) || Holds(node.b);
      case Opcode::kInline: return in_.InCall(node, f_, holds);
      case Opcode::kForAll: return HoldsForAll(id, node);
      default: break;
    }
    if (!HasDecisive(in_, node, f_, true)) return false;
    for (const Binder& binder : in_.code().bound(node)) {
      for (const SlotId slot : binder.slots) witnesses_.push_back(f_[slot]);
    }
    return !witnessed_.contains(node.a) || Holds(node.a);
  }

  // A large inner \A is better served by a table of its own.
  bool HoldsForAll(NodeId id, const Node& node) {
    constexpr std::size_t kBindingsMax = 64;
    std::size_t count = 0;
    return ForEachBinding(in_, in_.code().bound(node), f_, id, [&] {
      has_failed_ = has_failed_ || ++count > kBindingsMax;
      return !has_failed_ && Holds(node.a);
    });
  }

  Interpreter& in_;
  const std::set<NodeId>& witnessed_;
  Value* f_;
  std::vector<Value> witnesses_;
  bool has_failed_ = false;
};

// An \E over a set that is written out has few witnesses, and each is shared by many elements.
bool MayHaveManyWitnesses(const Code& code, const Node& node) {
  return node.op == Opcode::kExists && std::ranges::any_of(code.bound(node), [&](const Binder& binder) {
           return binder.set != kNoNode && code.node(BehindNames(code, binder.set)).op != Opcode::kSetEnumeration;
         });
}

}  // namespace

Value WitnessTable::ElementsOf(const Value& witness) const {
  const auto found = elements_.find(witness);
  return found != elements_.end() ? found->second : Value::SetFromSorted({});
}

void WitnessTable::Add(const Value& row, const Value& value) {
  holds_ = holds_ && value.is_sequence();
  if (!holds_) return;
  for (const Value& witness : value.items()) elements_.insert_or_assign(witness, ElementsOf(witness).WithElement(row));
}

void WitnessTable::Remove(const Value& row, const Value& value) {
  for (const Value& witness : value.items()) {
    const auto rest = elements_.insert_or_assign(witness, ElementsOf(witness).WithoutElement(row)).first;
    if (rest->second.size() == 0) elements_.erase(rest);
  }
}

bool HoldsByWitnesses(Interpreter& in, const Loop& loop, const LoopElements& elements, Value* f) {
  const Node& node = in.node(loop.id);
  if (node.op != Opcode::kForAll || !LoopRun::IsFollowed(in)) return false;
  LoopPlan& plan = PlanOfLoop(in, loop);
  if (!plan.is_slow()) return false;
  if (!plan.witnessed) {
    std::set<NodeId>& found = plan.witnessed.emplace();
    FindWitnessed(in.code(), node.a, found);
    if (std::ranges::none_of(found, [&](NodeId id) { return MayHaveManyWitnesses(in.code(), in.node(id)); }))
      found.clear();
  }
  if (plan.witnessed->empty()) return false;
  WitnessCollector collector(in, *plan.witnessed, f);
  const auto witnesses_of = [&](WitnessTable& /*table*/, const Value& element) {
    in.Bind(in.code().bound(node)[loop.binder], loop.slot, element, f);
    return collector.WitnessesOf(node.a);
  };
  try {
    return FollowTable<WitnessTable>(in, loop, elements, f, {}, witnesses_of) != nullptr;
  } catch (const EvalFailure&) {
    return false;  // the loop meets the first error in text order
  }
}

}  // namespace kelpie::eval
