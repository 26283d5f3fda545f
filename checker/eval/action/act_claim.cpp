// The parts of the successor search that follow a claim: claimed_action.h has the definition.
#include "checker/eval/scopes.h"

namespace kelpie::eval {

// Compares either the arguments that read the next state or the others.
bool Machine::ClaimAgrees(const program::Call& call, Value* f, bool is_primed) {
  const ClaimedAction& claim = *now_.request->claim;
  for (std::size_t i = 0; i < call.parameters.size() && i < claim.parameters.size(); ++i) {
    if (!claim.parameters[i] || call.parameters[i] == kNoNode) continue;
    const Node& given = nodes_[call.parameters[i]];
    if (given.is_step() != is_primed) continue;
    if (given.op == Opcode::kLocal && f[given.a].is_same_object(*claim.parameters[i])) continue;
    if (!Same(Finite(call.parameters[i], f), *claim.parameters[i])) return false;
  }
  return true;
}

// An application of the claimed operator is the claimed one, or else that stands inside it.
bool Machine::ActClaimed(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  const program::Call& call = code_->calls[node.b];
  if (ClaimAgrees(call, f, false)) {
    const bool is_named = now_.action == id && now_.action_frame == f;
    const ScopedValue claimed(now_.claimed, is_named ? kNoNode : id);
    const ScopedValue frame(now_.claimed_frame, f);
    const ScopedValue is_entered(now_.is_entered, true);
    // An argument such as x' has its value once the body has given it one.
    const auto rest = [&] { return !ClaimAgrees(call, f, true) || k(); };
    if (!ActBody(id, node, f, rest, role.WithoutClaim())) return false;
  }
  return !now_.request->claim->paths->is_nested || ActBody(id, node, f, k, role);
}

// The claim has reached a formula that is evaluated as a whole.
bool Machine::ActUnfollowed(NodeId id, Value* f) {
  const ClaimedAction& claim = *now_.request->claim;
  if (!claim.MayBeIn(nodes_[id]) || !Test(id, f)) return true;
  Fail(ErrorKind::kUnsupported, UnfollowedClaimMessage(program_, claim), id,
       "claim the operator around this formula, or no action");
}

// Agreement with an event never errs: a claimed value that the set cannot be asked about is compared with its elements.
bool Machine::ContainsClaimed(NodeId set, Value* f, const Value& value, NodeId at) {
  try {
    return Contains(set, f, value, at);
  } catch (const EvalFailure& failure) {
    if (failure.error.kind != ErrorKind::kIncomparable) throw;
  }
  bool is_found = false;
  std::size_t count = 0;
  try {
    (void)ForEach(set, f, [&](const Value& element) {
      is_found = Same(element, value);
      return !is_found && ++count < options_.limits.set_size_max;
    });
  } catch (const EvalFailure& failure) {
    if (failure.error.kind != ErrorKind::kNotEnumerable && failure.error.kind != ErrorKind::kSize) throw;
  }
  return is_found;
}

// Calls `k` with each element bound that the claim allows for the variable, or for the tuple.
bool Machine::BindClaimed(NodeId id, const Binder& binder, std::size_t slot, Value* f, Continuation k, Role role) {
  const ClaimedAction& claim = *now_.request->claim;
  bool is_any = false;
  const auto take = [&](const Value& element) {
    Bind(binder, slot, element, f);
    std::uint64_t unbound = now_.unbound;
    for (std::size_t i = slot; !claim.bound.empty() && i < (binder.is_tuple ? binder.slots.size() : slot + 1); ++i) {
      const std::optional<std::size_t> entry = claim.FindBound(binder.locals[i]);
      if (!entry) continue;
      if (Same(f[binder.slots[i]], claim.bound[*entry].second)) {
        unbound &= ~(std::uint64_t{1} << *entry);
      } else if (!claim.IsRepeated(*entry)) {
        return true;
      }
    }
    is_any = true;
    const ScopedValue scope(now_.unbound, unbound);
    return k();
  };
  const auto take_given = [&](const Value& element) {
    return !ContainsClaimed(binder.set, f, element, id) || take(element);
  };
  bool goes_on = true;
  if (const std::optional<Value> fixed = claim.FixedElement(binder, slot, role)) {
    goes_on = take_given(*fixed);
  } else {
    bool has_hint = false;
    for (const auto& [local, element] : claim.hints) {
      if (local != binder.locals[slot]) continue;
      has_hint = true;
      goes_on = goes_on && take_given(element);
    }
    if (!has_hint) goes_on = ForEach(binder.set, f, take);
  }
  if (!is_any) Miss(id, f);
  return goes_on;
}

}  // namespace kelpie::eval
