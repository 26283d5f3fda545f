// From Next to its disjuncts.
#include "checker/symbolic/step_walker.h"

#include "checker/eval/formula_costs.h"
#include "checker/value/value_order.h"

namespace kelpie::symbolic {

std::vector<SymValue> Way::NextState() const {
  std::vector<SymValue> state;
  state.reserve(next.size());
  for (const auto& value : next) state.push_back(*value);
  return state;
}

void StepWalker::Walk(NodeId root, std::optional<Term> under) {
  way_ = Way{.condition = under.value_or(pool().True())};
  for (std::uint32_t slot = 0; slot < request_.state->size(); ++slot) {
    if (IsPinned(slot)) e_.SetNext(slot, SymValue(*(*request_.pinned)[slot]));
  }
  const bool has_claim = request_.claim != nullptr && request_.claim->needs_application();
  is_entered_ = !has_claim;
  Act(root, {.is_named = true, .has_claim = has_claim}, [this] { Finish(); });
}

void StepWalker::Give(NodeId root, Term under) {
  way_ = Way{.condition = under};
  Act(root, {}, [this] { AddFinishedWay(); });
}

bool StepWalker::IsPinned(std::uint32_t slot) const {
  return request_.pinned != nullptr && (*request_.pinned)[slot].has_value();
}

bool StepWalker::MayTake(NodeId id, Role role) const { return !role.has_claim || request_.claim->MayBeIn(node(id)); }

void StepWalker::NoteGap(const Unsupported& gap) {
  // A way that no assignment takes has no gaps.
  if (!e_.IsFeasible({way_.condition})) return;
  if (incomplete_) return;
  const Span at = e_.program().spec->origins.Cite(gap.span);
  const std::string place = at.is_known() ? " at line " + std::to_string(at.line) : "";
  incomplete_ = Incomplete{"unsupported", 0, "", gap.what + place};
}

void StepWalker::Conjoin(NodeId id, Term term, Continuation k) {
  if (term == pool().True() && id == program::kNoNode) {
    k();
    return;
  }
  const Term saved = way_.condition;
  way_.conjuncts.push_back({id, term});
  way_.condition = pool().And(saved, term);
  if (pool().is_false(way_.condition)) {
    if (is_entered_ || request_.claim == nullptr) ways_.push_back(way_);
  } else {
    k();
  }
  way_.condition = saved;
  way_.conjuncts.pop_back();
}

// A truth under the conjuncts so far; what errs is remembered with the way and holds nowhere.
Term StepWalker::Truth(NodeId id, FunctionRef<Term()> body) {
  const std::size_t before = e_.errors().size();
  Term term = pool().False();
  try {
    const eval::CostScope cost(costs_, e_.program(), OriginOf(id));
    term = e_.BoolUnder(way_.condition, body, false);
  } catch (Failure& failure) {
    e_.errors().push_back({way_.condition, failure.error});
  }
  for (std::size_t i = before; i < e_.errors().size(); ++i) way_.errors.push_back(e_.errors()[i].when);
  return term;
}

void StepWalker::ForEachCase(NodeId id, FunctionRef<std::vector<Case>()> body,
                             FunctionRef<void(const SymValue&)> k) {
  const std::size_t before = e_.errors().size();
  const std::size_t errors_on_way = way_.errors.size();
  std::vector<Case> cases;
  try {
    const eval::CostScope cost(costs_, e_.program(), OriginOf(id));
    const SymEvaluator::Under under(e_, way_.condition);
    cases = body();
  } catch (Failure& failure) {
    e_.errors().push_back({way_.condition, failure.error});
  } catch (Unsupported& gap) {
    NoteGap(gap);
  }
  for (std::size_t i = before; i < e_.errors().size(); ++i) way_.errors.push_back(e_.errors()[i].when);
  for (const Case& c : cases) {
    if (c.when == pool().True()) {
      k(c.value);
    } else {
      Conjoin(id, c.when, [&] { k(c.value); });
    }
  }
  if (cases.empty()) Conjoin(id, pool().False(), [] {});
  way_.errors.resize(errors_on_way);
}

// Records what `body` cannot translate as a gap. The errors that it adds to the way end with it.
void StepWalker::TryBranch(FunctionRef<void()> body) {
  const std::size_t errors_on_way = way_.errors.size();
  try {
    body();
  } catch (Unsupported& gap) {
    NoteGap(gap);
  }
  way_.errors.resize(errors_on_way);
}

void StepWalker::ActLeaf(NodeId id, Continuation k) {
  TryBranch([&] {
    const Term term = Truth(id, [&] { return e_.EvalBool(id); });
    Conjoin(id, term, k);
  });
}

// The claim has reached a formula that is evaluated as a whole.
void StepWalker::ActUnfollowed(NodeId id) {
  if (!request_.claim->MayBeIn(node(id))) return;
  ActLeaf(id, [&] { NoteGap({eval::UnfollowedClaimMessage(e_.program(), *request_.claim), e_.SpanOf(id)}); });
}

void StepWalker::Act(NodeId id, Role role, Continuation k) {
  constexpr std::size_t kBranchesMax = 20'000;  // each is a solver query
  if (ways_.size() >= kBranchesMax) {
    if (!incomplete_) incomplete_ = Incomplete{"max-forks", kBranchesMax, "", "Next has too many branches for the solver"};
    return;
  }
  if (e_.is_out_of_queries()) {
    if (!incomplete_) incomplete_ = Incomplete{"unsupported", 0, "", "too many queries"};
    return;
  }
  const Node& n = node(id);
  if (!n.is_step()) return role.has_claim ? ActUnfollowed(id) : ActLeaf(id, k);
  switch (n.op) {
    case Opcode::kAnd:
      if (!role.has_claim) return ActAnd(n, 0, role, k);
      for (role.claim_operand = 0; role.claim_operand < n.list_size; ++role.claim_operand) {
        if (MayTake(e_.code().list(n)[role.claim_operand], role)) ActAnd(n, 0, role, k);
      }
      return;
    case Opcode::kOr:
      for (const NodeId operand : e_.code().list(n)) {
        if (MayTake(operand, role)) Act(operand, role, k);
      }
      return;
    case Opcode::kExists: return ActExists(id, n, 0, 0, role, k);
    case Opcode::kForAll: {
      std::vector<std::vector<SymValue>> bindings;
      // Which elements there are must be settled; a set that is open splits the way.
      return ForEachCase(
          id, [&] { return e_.DefiniteBindings(n, bindings); },
          [&](const SymValue& which) {
            const auto first = static_cast<std::size_t>(which.value().as_int());
            if (!role.has_claim) return ActForAll(n, bindings, first, SIZE_MAX, k);
            for (std::size_t i = first; !bindings[i].empty(); ++i) ActForAll(n, bindings, first, i, k);
          });
    }
    case Opcode::kIf:
    case Opcode::kCase:
    case Opcode::kImplies: return ActBranches(id, n, role, k);
    case Opcode::kInline:
    case Opcode::kCall: return ActApplication(id, n, role, k);
    case Opcode::kMemo: return Act(n.b, role, k);
    case Opcode::kApply: return ActFunction(id, n, role, k);
    case Opcode::kSquare:
      Act(n.a, role, k);
      if (!role.has_claim) Act(n.b, {}, k);
      return;
    case Opcode::kAngle:
      return Act(n.a, role, [&] {
        const Term same = Truth(id, [&] { return e_.EvalBool(n.b); });
        Conjoin(id, pool().Not(same), k);
      });
    default: break;
  }
  if (role.has_claim) return ActUnfollowed(id);
  switch (n.op) {
    case Opcode::kAssign:
    case Opcode::kUnchanged: return ActAssign(id, n, k);
    case Opcode::kAssignIn:
    case Opcode::kAssignSubset: return ActMember(id, n, k);
    default: return ActLeaf(id, k);
  }
}

void StepWalker::ActAnd(const Node& n, std::size_t index, Role role, Continuation k) {
  if (index == n.list_size) return k();
  const NodeId operand = e_.code().list(n)[index];
  Act(operand, role.OfOperand(n, index), [&, index] { ActAnd(n, index + 1, role, k); });
}

void StepWalker::ActBranches(NodeId id, const Node& n, Role role, Continuation k) {
  const auto branch = [&](NodeId taken, Term when) {
    if (!MayTake(taken, role)) return;
    Conjoin(id, when, [&] { Act(taken, role, k); });
  };
  TryBranch([&] {
    if (n.op == Opcode::kImplies) {
      const Term premise = Truth(id, [&] { return e_.EvalBool(n.a); });
      Conjoin(id, premise, [&] { Act(n.b, role.Unnamed(), k); });
      if (!role.has_claim) Conjoin(id, pool().Not(premise), k);
    } else if (n.op == Opcode::kIf) {
      const Term condition = Truth(id, [&] { return e_.EvalBool(n.a); });
      branch(n.b, condition);
      branch(n.c, pool().Not(condition));
    } else {
      Term rest = pool().True();
      const auto arms = e_.code().list(n);
      for (std::size_t i = 0; i + 1 < arms.size() && !pool().is_false(rest); i += 2) {
        const Term saved = way_.condition;
        way_.condition = pool().And(saved, rest);
        const Term guard = Truth(id, [&] { return e_.EvalBool(arms[i]); });
        way_.condition = saved;
        branch(arms[i + 1], pool().And(rest, guard));
        rest = pool().And(rest, pool().Not(guard));
      }
      if (n.a != program::kNoNode) {
        branch(n.a, rest);
      } else {
        (void)Truth(id, [&] {
          e_.MayErr(rest, ErrorKind::kNoCase, "no guard of this CASE is true and it has no OTHER", e_.SpanOf(id));
          return pool().True();
        });
      }
    }
  });
}

void StepWalker::ActExists(NodeId id, const Node& n, std::size_t index, std::size_t slot, Role role,
                           Continuation k) {
  if (index == n.c) return Act(n.a, role, k);
  const Binder& binder = e_.code().bound(n)[index];
  const std::string name = binder.is_tuple ? "<<...>>" : e_.program().spec->local_names[binder.locals[slot].index];
  const auto body = [&]() -> std::vector<Case> {
    if (binder.set == program::kNoNode)
      e_.Fail(ErrorKind::kNotEnumerable, "an unbounded quantifier cannot be evaluated", binder.span);
    std::vector<Case> cases;
    for (const Case& set : e_.JoinCases([&] { return e_.Eval(binder.set); })) {
      const SymEvaluator::Under under(e_, set.when);
      if (const auto claimed = request_.claim != nullptr ? request_.claim->FixedElement(binder, slot, role) : std::nullopt) {
        const auto is_in = [&] {
          try {
            return e_.In(SymValue(*claimed), set.value, binder.span);
          } catch (const Failure& failure) {
            if (failure.error.kind != ErrorKind::kIncomparable) throw;
            return pool().False();  // agreement with an event never errs
          }
        };
        cases.push_back({pool().And(set.when, e_.BoolUnder(set.when, is_in, false)), SymValue(*claimed)});
        continue;
      }
      if (const auto few = index == 0 && slot == 0 ? e_.SelectFromLarge(id, set.value) : std::nullopt) {
        for (const eval::Value& element : few->items()) cases.push_back({set.when, SymValue(element)});
        continue;
      }
      e_.AddCasesUnder(cases, set.when, e_.Unknown(set.value, name, binder.span));
    }
    return cases;
  };
  ForEachCase(id, body, [&](const SymValue& element) {
    const std::size_t bound = way_.bindings.size();
    if (binder.is_tuple) {
      e_.BindElement(binder, element);
      for (std::size_t i = 0; i < binder.slots.size(); ++i) {
        way_.bindings.push_back({e_.program().spec->local_names[binder.locals[i].index],
                                 *e_.frame()->slots[binder.slots[i]].value, binder.locals[i],
                                 i == 0 ? binder.slots.size() : 0, true});
      }
    } else {
      e_.frame()->slots[binder.slots[slot]].value = element;
      way_.bindings.push_back({name, element, binder.locals[slot]});
    }
    const bool is_last = binder.is_tuple || slot + 1 == binder.slots.size();
    ActExists(id, n, is_last ? index + 1 : index, is_last ? 0 : slot + 1, role, k);
    way_.bindings.resize(bound, {"", SymValue(eval::Value())});
  });
}

void StepWalker::ActForAll(const Node& n, const std::vector<std::vector<SymValue>>& bindings, std::size_t index,
                           std::size_t claim_index, Continuation k) {
  // Bindings from `index` to the next empty one, which ends a list.
  if (bindings[index].empty()) return k();
  std::size_t at = 0;
  for (const Binder& binder : e_.code().bound(n)) {
    for (const auto slot : binder.slots) e_.frame()->slots[slot].value = bindings[index][at++];
  }
  Act(n.a, {.has_claim = index == claim_index}, [&, index] {
    // The later bindings use the slots that this one may still need for its other branches.
    const auto saved = e_.frame()->slots;
    ActForAll(n, bindings, index + 1, claim_index, k);
    e_.frame()->slots = saved;
  });
}

// f[x] where f is written as [i \in S |-> A(i)] is the action A(x). Any other function is evaluated as a value.
void StepWalker::ActFunction(NodeId id, const Node& n, Role role, Continuation k) {
  const Node* function = &node(n.a);
  while (function->op == Opcode::kInline && e_.code().calls[function->b].memo_slots.empty()) function = &node(function->a);
  const Binder* binder = function->op == Opcode::kFunction && function->c == 1 ? &e_.code().bound(*function)[0] : nullptr;
  if (binder == nullptr || binder->is_tuple || binder->slots.size() != 1) {
    const bool has_rule =
        function->op == Opcode::kFunction || function->op == Opcode::kRecursiveFunction || function->op == Opcode::kCall;
    for (std::uint32_t slot = 0; has_rule && function->is_step() && slot < request_.state->size(); ++slot) {
      const bool has_names = request_.claim != nullptr && !request_.claim->bound.empty();
      if (has_names || !e_.next(slot)) return NoteGap({"an action that is the value of a function", e_.SpanOf(id)});
    }
    return role.has_claim ? ActUnfollowed(id) : ActLeaf(id, k);
  }
  const auto argument = [&] {
    SymValue value = e_.EvalForced(n.b);
    e_.MayErr(pool().Not(e_.In(value, e_.Eval(binder->set), binder->span)), ErrorKind::kOutsideDomain,
              "the function is applied outside its DOMAIN", e_.SpanOf(id));
    return value;
  };
  ForEachCase(
      id, [&] { return e_.JoinCases(argument); },
      [&](const SymValue& value) {
        e_.BindElement(*binder, value);
        Act(function->a, role.Unnamed(), [&] {
          k();
          e_.BindElement(*binder, value);
        });
      });
}

}  // namespace kelpie::symbolic
