// The ways through a formula, each ending in its continuation.
#include <algorithm>
#include <bit>
#include <tuple>
#include <utility>

#include "checker/eval/scopes.h"

namespace kelpie::eval {

// Which operator names the present way, put back when the way is left.
class Machine::ActionScope {
 public:
  explicit ActionScope(Machine& machine)
      : machine_(machine), action_(machine.now_.action), frame_(machine.now_.action_frame) {}
  ~ActionScope() {
    machine_.now_.action = action_;
    machine_.now_.action_frame = frame_;
  }
  ActionScope(const ActionScope&) = delete;
  ActionScope& operator=(const ActionScope&) = delete;

 private:
  Machine& machine_;
  NodeId action_;
  Value* frame_;
};

bool Machine::Act(NodeId id, Value* f, Continuation k, Role role) {
  const Node& node = nodes_[id];
  // A guard has one truth; only who counts as TLC does splits it into its ways.
  const bool is_counted = now_.request != nullptr && now_.request->count_ways;
  if (!node.is_step() && (!is_counted || node.is_single_way()))
    return role.has_claim ? ActUnfollowed(id, f) : ActLeaf(id, f, k);
  switch (node.op) {
    case Opcode::kAnd:
      if (!role.has_claim) return ActAnd(id, node, 0, f, k, role);
      for (role.claim_operand = 0; role.claim_operand < node.list_size; ++role.claim_operand) {
        const Node& operand = nodes_[code_->lists[node.list + role.claim_operand]];
        if (now_.request->claim->MayBeIn(operand) && !ActAnd(id, node, 0, f, k, role)) return false;
      }
      return true;
    case Opcode::kOr: return ActOr(node, f, k, role);
    case Opcode::kExists: return ActExists(id, node, 0, 0, f, k, role);
    case Opcode::kInline:
    case Opcode::kCall: return ActApplication(id, node, f, k, role);
    default: return ActOther(id, node, f, k, role);
  }
}

// A function of its own, so that the frame of Act, which every level of nesting has, stays small.
bool Machine::ActOther(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  switch (node.op) {
    case Opcode::kForAll: return ActForAll(id, node, f, k, role);
    case Opcode::kIf: return ActBranch(id, Test(node.a, f) ? node.b : node.c, f, k, role);
    case Opcode::kCase: return ActBranch(id, CaseArm(id, node, f), f, k, role);
    case Opcode::kSquare: return Act(node.a, f, k, role) && (role.has_claim || Act(node.b, f, k, {}));
    case Opcode::kAngle: return ActAngle(node, f, k, role);
    case Opcode::kOnce: return Act(node.b, f, k, role.Unnamed());  // has several ways
    case Opcode::kCount: return ActCounted(node, f, k, role);
    case Opcode::kApply: return ActApply(id, node, f, k, role);
    case Opcode::kImplies:
      // As for TLC: P is a truth, Q takes part in the step.
      return Test(node.a, f) ? Act(node.b, f, k, role.Unnamed()) : role.has_claim || Passed(id, f, k);
    case Opcode::kMemo:  // an action as the argument of a LAMBDA
      if (node.is_step()) return Act(node.b, f, k, role);
      break;
    default: break;
  }
  if (role.has_claim) return ActUnfollowed(id, f);
  switch (node.op) {
    case Opcode::kAssign: return ActAssign(id, node, f, k);
    case Opcode::kAssignIn:
    case Opcode::kAssignSubset: return ActAssignIn(id, node, f, k);
    case Opcode::kUnchanged: return ActUnchanged(id, node, f, k);
    case Opcode::kCompose: return ActCompose(id, node, f, k);
    default: return ActLeaf(id, f, k);
  }
}

bool Machine::ActAngle(const Node& node, Value* f, Continuation k, Role role) {
  return Act(
      node.a, f, [&] { return Test(node.b, f) || k(); }, role);
}

// As for TLC: once every variable has its value, what is still to come is true in one way or not at
// all. Asked only where ways are counted; elsewhere a failing conjunct may have to be named.
bool Machine::IsSettled() const {
  const bool is_counted =
      now_.request != nullptr && now_.request->nearest == nullptr && (now_.is_init || now_.request->count_ways);
  return is_counted &&
         std::find(now_.assigned, now_.assigned + spec_.variables.size(), 0) == now_.assigned + spec_.variables.size();
}

// Whether the conjuncts from `index` on are only tested. The first action among them is still entered if it names the
// step, and so is the one that has the claim.
bool Machine::IsRestTested(const Node& node, std::size_t index, Role role) const {
  if (index == 0 || !IsSettled() || (role.has_claim && role.claim_operand >= index)) return false;
  if (!role.is_named || node.c < index || node.c >= node.list_size) return true;
  const auto before = code_->list(node).first(node.c);
  return std::any_of(before.begin(), before.end(), [&](NodeId operand) { return nodes_[operand].is_step(); });
}

// Branches of a conjunct that assign nothing are all alike to what follows, so only the first of them goes on.
// Otherwise n such conjuncts, as in \A i : \E j : P(x'), would multiply their numbers of branches.
bool Machine::ActConjunct(NodeId id, Value* f, Continuation k, Role role) {
  const bool counts_ways = now_.is_init || (now_.request != nullptr && now_.request->count_ways);
  if (role.is_named || role.has_claim || counts_ways) return Act(id, f, k, role);
  const auto progress = [&] {
    return std::tuple(std::count(now_.assigned, now_.assigned + spec_.variables.size(), 0), now_.unbound);
  };
  const auto before = progress();
  bool has_gone_on = false;
  return Act(
      id, f, [&] { return (progress() == before && std::exchange(has_gone_on, true)) || k(); }, role);
}

// Conjuncts that have one way at most are taken in a loop, and only one that may have several continues
// into what is left. Where a miss has to be named, every conjunct is met one inside the other.
bool Machine::ActAnd(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k, Role role) {
  const SuccessorRequest* request = now_.request;
  if ((request != nullptr && request->nearest != nullptr) || program_.slot_count() > StraightPart::kSlotsMax) {
    return ActAndNamingMisses(id, node, index, f, k, role);
  }
  std::uint64_t given = 0;  // variables that got their next value here
  const bool goes_on = ActAndFrom(id, node, index, f, k, role, given);
  for (; given != 0; given &= given - 1) now_.assigned[std::countr_zero(given)] = 0;
  return goes_on;
}

bool Machine::ActAndFrom(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k, Role role,
                         std::uint64_t& given) {
  const bool is_counted = now_.request != nullptr && now_.request->count_ways;
  const NodeId* operands = code_->lists.data() + node.list;
  for (; index < node.list_size; ++index) {
    const NodeId operand = operands[index];
    const Node& part = nodes_[operand];
    const bool is_assignment = part.op == Opcode::kUnchanged || part.op == Opcode::kAssign;
    const Role here = role.OfOperand(node, index);
    const bool is_entered = here.has_claim || (here.is_named && !is_assignment);
    if (!is_entered && (now_.compiled->straight[operand].is_straight || (!part.is_step() && !is_counted))) {
      if (!ActStraight(operand, f, given)) return true;
      continue;
    }
    if (IsRestTested(node, index, role)) {
      for (; index < node.list_size; ++index) {
        if (!Test(operands[index], f)) return true;
      }
      break;
    }
    if (index + 1 == node.list_size) return ActConjunct(operand, f, k, here);
    return ActConjunct(
        operand, f, [&] { return ActAnd(id, node, index + 1, f, k, role); }, here);
  }
  return k();
}

bool Machine::ActAndNamingMisses(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k,
                                 Role role) {
  if (index == node.list_size) return k();
  if (IsRestTested(node, index, role)) {
    for (; index < node.list_size; ++index) {
      if (!Test(code_->lists[node.list + index], f)) return true;
    }
    return k();
  }
  const AndFrame frame{id, index, f, now_.and_top};
  now_.and_top = &frame;
  const bool goes_on = ActConjunct(
      code_->lists[node.list + index], f,
      [&] {
        now_.and_top = frame.outer;
        const bool more = ActAndNamingMisses(id, node, index + 1, f, k, role);
        now_.and_top = &frame;
        return more;
      },
      role.OfOperand(node, index));
  now_.and_top = frame.outer;
  return goes_on;
}

bool Machine::ActOr(const Node& node, Value* f, Continuation k, Role role) {
  const bool must_reach = role.has_claim;
  const std::uint8_t* const reaches = must_reach ? now_.request->claim->paths->reaches.data() : nullptr;
  for (const NodeId operand : code_->list(node)) {
    if (must_reach && reaches[nodes_[operand].origin.index] == 0) continue;
    try {
      if (!Act(operand, f, k, role)) return false;
    } catch (const EvalFailure& failure) {
      const bool is_passed = now_.request != nullptr && now_.request->passed_over != nullptr;
      if (!is_passed || failure.error.kind != ErrorKind::kNotEnumerable) throw;
      *now_.request->passed_over = failure.error;
    }
  }
  return true;
}

bool Machine::ActExists(NodeId id, const Node& node, std::size_t index, std::size_t slot, Value* f, Continuation k,
                        Role role) {
  if (index == node.c) return Act(node.a, f, k, role);
  const Binder& binder = code_->binders[node.b + index];
  if (binder.set == kNoNode) {
    FailAt(ErrorKind::kNotEnumerable, "an unbounded quantifier cannot be evaluated", binder.span, "give it a set");
  }
  const bool is_last = binder.is_tuple || slot + 1 == binder.slots.size();
  const auto rest = [&] { return ActExists(id, node, is_last ? index + 1 : index, is_last ? 0 : slot + 1, f, k, role); };
  if (now_.request != nullptr && now_.request->claim != nullptr) return BindClaimed(id, binder, slot, f, rest, role);
  bool is_any = false;
  const bool goes_on = ForEach(binder.set, f, [&](const Value& element) {
    is_any = true;
    Bind(binder, slot, element, f);
    return rest();
  });
  if (!is_any) Miss(id, f);
  return goes_on;
}

// A conjunction over the bindings. What one binding's ways have in the frame is put back after
// the later bindings, which use the same slots, have had their turn.
bool Machine::ActForAll(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  const auto binders = code_->bound(node);
  std::vector<std::vector<Value>> bindings;
  ForEachBinding(binders, f, id, [&] {
    std::vector<Value>& binding = bindings.emplace_back();
    for (const Binder& binder : binders) {
      for (const SlotId slot : binder.slots) binding.push_back(f[slot]);
    }
    CheckSize(bindings.size(), id);
    return true;
  });
  const std::uint32_t first = code_->lists[node.list];
  const std::uint32_t last = code_->lists[node.list + 1];
  std::size_t claim_index = 0;  // the binding that has the claim
  const auto go = [&](const auto& self, std::size_t index) -> bool {
    if (index == bindings.size()) return k();
    std::size_t at = 0;
    for (const Binder& binder : binders) {
      for (const SlotId slot : binder.slots) f[slot] = bindings[index][at++];
    }
    const Role here{.has_claim = role.has_claim && index == claim_index};
    if (index > 0 && !here.has_claim && IsSettled()) return !Test(node.a, f) || self(self, index + 1);
    return ActConjunct(
        node.a, f,
        [&] {
          const std::vector<Value> saved(f + first, f + last);
          const bool goes_on = self(self, index + 1);
          std::copy(saved.begin(), saved.end(), f + first);
          return goes_on;
        },
        here);
  };
  if (!role.has_claim) return go(go, 0);
  for (; claim_index < bindings.size(); ++claim_index) {
    if (!go(go, 0)) return false;
  }
  return true;
}

bool Machine::ActBranch(NodeId id, NodeId taken, Value* f, Continuation k, Role role) {
  if (role.has_claim && !now_.request->claim->MayBeIn(nodes_[taken])) {
    Miss(id, f);
    return true;
  }
  return Act(taken, f, k, role);
}

bool Machine::ActApplication(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  const program::Call& call = code_->calls[node.b];
  for (const SlotId slot : call.memo_slots) f[slot] = Value::Unset();
  if (!call.definition.is_valid()) return Act(node.a, f, k, role);
  const ActionScope scope(*this);
  // Of a recursive operator the outermost application names the step.
  const bool recurs = node.op == Opcode::kCall && now_.action != kNoNode &&
                      code_->calls[nodes_[now_.action].b].effective == call.effective;
  if (role.is_named && !recurs) {
    now_.action = id;
    now_.action_frame = f;
  }
  if (role.has_claim && now_.request->claim->paths->definition == call.effective) return ActClaimed(id, node, f, k, role);
  return ActBody(id, node, f, k, role);
}

bool Machine::ActBody(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  if (node.op == Opcode::kCall) return ActCall(id, node, f, k, role);
  try {
    return Act(node.a, f, k, role);
  } catch (EvalFailure& failure) {
    AddErrorFrame(failure.error, id, f);
    throw;
  }
}

// A recursive operator in the place of an action.
bool Machine::ActCall(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  const program::Unit& unit = code_->units[node.a];
  const CallScope scope(*this, id, unit.name);
  const std::size_t caller_size = frame_size_;
  const FrameScope frame(*this, unit.frame_size);
  Value* inner = frame.get();
  frame_size_ = caller_size;
  PassArguments(unit, node, f, inner);
  frame_size_ = unit.frame_size;
  return Act(
      unit.body, inner,
      [&] {
        frame_size_ = caller_size;
        const bool goes_on = k();
        frame_size_ = unit.frame_size;
        return goes_on;
      },
      role);
}

bool Machine::Enabled(const Node& node, Value* f) {
  const Context saved = now_;
  struct Restore {
    Machine& machine;
    const Context& context;
    ~Restore() { machine.now_ = context; }
  };
  const Restore restore{*this, saved};
  Buffer& buffer = TakeBuffer(program_.slot_count());
  // Under a prime the next state takes the part of the present one.
  if (node.b == 1) {
    now_.state = saved.next;
    now_.generation = ++generation_;  // what is remembered is of the other one
  }
  now_.next = buffer.next.data();
  now_.assigned = buffer.assigned.data();
  now_.next_state = &buffer.next;
  now_.request = nullptr;
  now_.notes_changes = false;
  now_.changed = 0;
  now_.is_init = false;
  now_.and_top = nullptr;
  bool is_found = false;
  (void)Act(
      node.a, f,
      [&] {
        is_found = true;
        return false;
      },
      {});
  return is_found;
}

}  // namespace kelpie::eval
