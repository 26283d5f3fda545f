// Operators on the way, next values, the end of a way.
#include "checker/eval/scoped_value.h"
#include "checker/symbolic/step_walker.h"
#include "checker/value/value_order.h"

namespace kelpie::symbolic {

// As ActApplication and ActClaimed of eval::SuccessorGenerator.
void StepWalker::ActApplication(NodeId id, const Node& n, Role role, Continuation k) {
  const program::Call& call = e_.code().calls[n.b];
  for (const auto slot : call.memo_slots) e_.frame()->slots[slot].value.reset();
  if (!call.definition.is_valid()) return Act(n.a, role, k);
  const auto body = [&](Role inside, Continuation rest) {
    n.op == Opcode::kCall ? ActCall(id, n, inside, rest) : Act(n.a, inside, rest);
  };
  const bool recurs =
      n.op == Opcode::kCall && way_.action.is_valid() && e_.program().Effective(way_.action) == call.effective;
  if (call.is_helper) role.is_named = false;
  const bool names = role.is_named && !recurs;
  const eval::ScopedValue action(way_.action, names ? call.definition : way_.action);
  const eval::ScopedValue parameters(way_.parameters, names ? ArgumentsOf(call) : way_.parameters);
  if (!role.has_claim || request_.claim->paths->definition != call.effective) return body(role, k);
  {
    const eval::ScopedValue is_entered(is_entered_, true);
    const eval::ScopedValue claimed(way_.claimed, names ? way_.parameters : ArgumentsOf(call));
    CompareArguments(id, call, false, [&] { body(role.WithoutClaim(), [&] { CompareArguments(id, call, true, k); }); });
  }
  if (request_.claim->paths->is_nested) body(role, k);
}

std::vector<std::optional<SymValue>> StepWalker::ArgumentsOf(const program::Call& call) {
  std::vector<std::optional<SymValue>> arguments(call.parameters.size());
  for (std::size_t i = 0; i < call.parameters.size(); ++i) {
    if (call.parameters[i] == program::kNoNode || node(call.parameters[i]).is_step()) continue;
    const std::size_t errors_before = e_.errors().size();
    try {
      const SymEvaluator::Under under(e_, way_.condition);
      arguments[i] = e_.Join([&] { return e_.EvalForced(call.parameters[i]); });
    } catch (Failure&) {
      // An argument that nobody evaluates has no value to report.
    } catch (Unsupported&) {
    }
    e_.errors().resize(errors_before, {pool().True(), {}});
  }
  return arguments;
}

void StepWalker::CompareArguments(NodeId id, const program::Call& call, bool is_primed, Continuation k) {
  TryBranch([&] {
    Term agrees = pool().True();
    for (std::size_t i = 0; i < call.parameters.size() && i < request_.claim->parameters.size(); ++i) {
      const std::optional<eval::Value>& claimed = request_.claim->parameters[i];
      const NodeId given = call.parameters[i];
      if (!claimed || given == program::kNoNode || node(given).is_step() != is_primed) continue;
      const auto same = [&] { return e_.Equals(e_.EvalForced(given), SymValue(*claimed), e_.SpanOf(id), false); };
      agrees = pool().And(agrees, Truth(id, same));
    }
    agrees == pool().True() ? k() : Conjoin(id, agrees, k);
  });
}

// Each variable that the claim names is bound on this branch, to the claimed value.
Term StepWalker::HasClaimedNames() {
  std::vector<Term> all;
  for (std::size_t entry = 0; request_.claim != nullptr && entry < request_.claim->bound.size(); ++entry) {
    const SymValue claimed(request_.claim->bound[entry].second);
    std::vector<Term> any;
    for (const WayBinding& binding : way_.bindings) {
      if (request_.claim->FindBound(binding.local) != entry) continue;
      any.push_back(Truth(program::kNoNode, [&] { return e_.Equals(binding.value, claimed, {}, false); }));
    }
    all.push_back(pool().Or(std::move(any)));
  }
  return pool().And(std::move(all));
}

// What comes after the call is evaluated in the caller's frame.
void StepWalker::ActCall(NodeId id, const Node& n, Role role, Continuation k) {
  // Where unknowns decide how deep a recursion goes, only the solver sees that it has ended.
  if (call_depth_ > 0 && !pool().is_constant(way_.condition) && !e_.IsFeasible({way_.condition})) return;
  const program::Unit& unit = e_.code().units[n.a];
  const std::shared_ptr<Frame> caller = e_.frame();
  auto callee = std::make_shared<Frame>();
  callee->slots.resize(unit.frame_size);
  for (std::uint32_t i = 0; i < unit.inherited_count && i < caller->slots.size(); ++i)
    callee->slots[i] = caller->slots[i];
  const auto args = e_.code().list(n);
  const std::function<void(std::size_t)> bind = [&](std::size_t i) {
    if (i < args.size()) {
      ForEachCase(
          id, [&] { return e_.JoinCases([&] { return e_.EvalForced(args[i]); }); },
          [&](const SymValue& value) {
            callee->slots[unit.parameters[i]].value = value;
            bind(i + 1);
          });
      return;
    }
    constexpr std::size_t kCallsMax = 500;  // a recursive action is unfolded this often on one way
    if (++call_depth_ > kCallsMax) {
      NoteGap({"an action that applies itself more than 500 times", e_.SpanOf(id)});
    } else {
      e_.frame() = callee;
      Act(unit.body, role, [&] {
        e_.frame() = caller;
        k();
        e_.frame() = callee;
      });
      e_.frame() = caller;
    }
    --call_depth_;
  };
  bind(0);
}

// --- next values

void StepWalker::Assign(NodeId id, std::uint32_t slot, FunctionRef<SymValue()> value, Continuation k) {
  const bool is_pinned = IsPinned(slot);
  if (is_pinned || e_.next(slot)) {
    return TryBranch([&] {
      // Observed values never err: what cannot be compared with them is different from them.
      const Term same = Truth(id, [&] { return e_.Equals(*e_.next(slot), value(), e_.SpanOf(id), !is_pinned); });
      Conjoin(id, same, k);
    });
  }
  ForEachCase(
      id, [&] { return e_.JoinCases(value); }, [&](const SymValue& made) { GoOnWith(id, slot, made, k); });
}

void StepWalker::GoOnWith(NodeId id, std::uint32_t slot, const SymValue& value, Continuation k) {
  e_.SetNext(slot, value);
  Conjoin(id, pool().True(), k);
  e_.SetNext(slot, std::nullopt);
}

void StepWalker::ActAssign(NodeId id, const Node& n, Continuation k) {
  if (n.op == Opcode::kAssign)
    return Assign(
        id, n.a, [&] { return e_.EvalForced(n.b); }, k);
  // Most conjuncts of a step are UNCHANGED, which neither splits nor fails.
  if (!IsPinned(n.a) && !e_.next(n.a) && e_.state_ != nullptr) return GoOnWith(id, n.a, e_.StateValue(n.a, {}), k);
  Assign(
      id, n.a, [&] { return e_.StateValue(n.a, e_.SpanOf(id)); }, k);
}

void StepWalker::ActMember(NodeId id, const Node& n, Continuation k) {
  const bool is_subset = n.op == Opcode::kAssignSubset;
  const bool is_pinned = IsPinned(n.a);
  if (is_pinned || e_.next(n.a)) {
    return TryBranch([&] {
      const Term in = Truth(id, [&] {
        const SymValue set = e_.Eval(n.b);
        try {
          return is_subset ? e_.Subset(*e_.next(n.a), set, e_.SpanOf(id)) : e_.In(*e_.next(n.a), set, e_.SpanOf(id));
        } catch (const Failure& failure) {
          if (!is_pinned || failure.error.kind != ErrorKind::kIncomparable) throw;
          return pool().False();
        }
      });
      Conjoin(id, in, k);
    });
  }
  const std::string name = e_.program().spec->variables[n.a].name + "'";
  const auto body = [&] {
    std::vector<Case> cases;
    for (const Case& set : e_.JoinCases([&] { return e_.Eval(n.b); })) {
      const SymEvaluator::Under under(e_, set.when);
      const SymValue whole = is_subset ? e_.PowerSet(set.value) : set.value;
      e_.AddCasesUnder(cases, set.when, e_.Unknown(whole, name, e_.SpanOf(id)));
    }
    return cases;
  };
  ForEachCase(id, body, [&](const SymValue& element) { GoOnWith(id, n.a, element, k); });
}

// --- the end

Term StepWalker::IsChange(const PlaceFact& fact, const SymValue& before, const SymValue& after) {
  const bool is_key = fact.change == PlaceChange::kGone;
  const std::size_t steps = fact.path.size() - (is_key ? 1 : 0);
  const auto place = [&](SymValue at) {
    for (std::size_t i = 0; i < steps; ++i) at = e_.Apply(at, SymValue(fact.path[i]), {});
    return is_key ? e_.DomainSet(at, {}) : at;
  };
  const SymValue value(is_key ? fact.path.back() : fact.value);
  const SymValue now = place(after);
  if (fact.change == PlaceChange::kIs) return e_.Equals(now, value, {}, false);
  const SymValue old = place(before);
  if (fact.change == PlaceChange::kAppended)
    return e_.Equals(now, e_.SequenceOn(Opcode::kAppend, old, value, {}, {}, {}), {}, false);
  const Term was = e_.In(value, old, {});
  const Term is = e_.In(value, now, {});
  return fact.change == PlaceChange::kGets ? pool().And(pool().Not(was), is) : pool().And(was, pool().Not(is));
}

// A path outside the DOMAIN disagrees; it is no error.
Term StepWalker::Agrees(const PlaceFact& fact) {
  const std::size_t before = e_.errors().size();
  Term term = pool().False();
  try {
    term =
        e_.BoolUnder(way_.condition, [&] { return IsChange(fact, e_.StateValue(fact.slot, {}), *e_.next(fact.slot)); });
  } catch (const Failure&) {
    // It is outside for every assignment.
  }
  for (std::size_t i = before; i < e_.errors().size(); ++i) term = pool().And(term, pool().Not(e_.errors()[i].when));
  e_.errors().resize(before, {pool().True(), {}});
  return term;
}

void StepWalker::AddFinishedWay() {
  Way& way = ways_.emplace_back(way_);
  way.is_finished = true;
  way.next.reserve(request_.state->size());
  for (std::uint32_t slot = 0; slot < request_.state->size(); ++slot) way.next.push_back(e_.next(slot));
}

void StepWalker::Finish() {
  if (request_.claim != nullptr && !is_entered_) return;
  for (std::uint32_t slot = 0; slot < request_.state->size(); ++slot) {
    if (e_.next(slot)) continue;
    const std::string& variable = e_.program().spec->variables[slot].name;
    e_.errors().push_back(
        {way_.condition,
         EvalError{
             ErrorKind::kIncompleteState, "Next does not say what " + variable + " is in the next state", {}, "", {}}});
    return;
  }
  // Places of the next state that were observed, one conjunct each.
  const std::function<void(std::size_t)> observe = [&](std::size_t i) {
    if (i == request_.facts.size()) return AddFinishedWay();
    const Term term = Agrees(request_.facts[i]);
    Conjoin(program::kNoNode, term, [&] { observe(i + 1); });
  };
  const Term has_names = HasClaimedNames();
  if (!pool().is_false(has_names)) Conjoin(program::kNoNode, has_names, [&] { observe(0); });
}

}  // namespace kelpie::symbolic
