// The ways through Next as lists of conjuncts; the room's own header.
//
// As the concrete search: depth first, disjuncts and \E give ways of their own, text order. What is
// bound or assigned without being known is an unknown whose shape its set gives.
#pragma once

#include <functional>

#include "checker/symbolic/guard_solver.h"
#include "checker/symbolic/sym_evaluator.h"

namespace kelpie::symbolic {

struct WayConjunct {
  NodeId node = program::kNoNode;  // kNoNode: an observation
  Term term;
};

// A bound variable on the way and its value.
struct WayBinding {
  std::string name;
  SymValue value;
  program::LocalId local = {};
  std::size_t tuple_size = 1;  // of the tuple binder that this variable is the first of; 0 for its other variables
  bool is_tuple = false;
};

struct Way {
  std::vector<WayConjunct> conjuncts;
  Term condition;            // all of them
  std::vector<Term> errors;  // met on it, with the conditions under which they are
  std::vector<WayBinding> bindings;
  std::vector<std::optional<SymValue>> next;
  eval::DefinitionId action;                        // named last; invalid: none
  std::vector<std::optional<SymValue>> parameters;  // of that action, where they are values
  std::vector<std::optional<SymValue>> claimed;     // the same of the application that the claim is about
  bool is_finished = false;                         // else it ends at its last conjunct, which is false

  // Requires: each variable has a next value.
  [[nodiscard]] std::vector<SymValue> NextState() const;
};

class StepWalker {
 public:
  // `costs` gets the time of each conjunct, and may be null.
  StepWalker(SymEvaluator& evaluator, const GuardRequest& request, eval::FormulaCosts* costs = nullptr)
      : e_(evaluator), request_(request), costs_(costs) {}

  // `under`: what is known of the state already.
  void Walk(NodeId root, std::optional<Term> under = std::nullopt);
  // The ways in which a conjunct of an initial predicate gives variables values; others may have theirs already.
  void Give(NodeId root, Term under);
  [[nodiscard]] std::vector<Way>& ways() { return ways_; }
  [[nodiscard]] const std::optional<Incomplete>& incomplete() const { return incomplete_; }

 private:
  using Role = eval::Role;
  using Continuation = FunctionRef<void()>;

  TermPool& pool() { return e_.pool(); }
  const Node& node(NodeId id) const { return e_.code().node(id); }
  eval::ExprId OriginOf(NodeId id) const { return id != program::kNoNode ? node(id).origin : eval::ExprId(); }
  void Act(NodeId id, Role role, Continuation k);
  void ActAnd(const Node& n, std::size_t index, Role role, Continuation k);
  void ActBranches(NodeId id, const Node& n, Role role, Continuation k);
  void ActExists(NodeId id, const Node& n, std::size_t binder, std::size_t slot, Role role, Continuation k);
  // `claim_index`: the binding that has the claim; SIZE_MAX: none.
  void ActForAll(const Node& n, const std::vector<std::vector<SymValue>>& bindings, std::size_t index,
                 std::size_t claim_index, Continuation k);
  void ActFunction(NodeId id, const Node& n, Role role, Continuation k);
  void ActApplication(NodeId id, const Node& n, Role role, Continuation k);
  void ActCall(NodeId id, const Node& n, Role role, Continuation k);
  void ActAssign(NodeId id, const Node& n, Continuation k);
  void ActMember(NodeId id, const Node& n, Continuation k);
  void ActLeaf(NodeId id, Continuation k);
  void Assign(NodeId id, std::uint32_t slot, FunctionRef<SymValue()> value, Continuation k);
  // Goes on while the variable has this next value.
  void GoOnWith(NodeId id, std::uint32_t slot, const SymValue& value, Continuation k);
  void ActUnfollowed(NodeId id);
  std::vector<std::optional<SymValue>> ArgumentsOf(const program::Call& call);
  // Conjoins that the application has the claimed arguments: those that read the next state, or the others.
  void CompareArguments(NodeId id, const program::Call& call, bool is_primed, Continuation k);
  Term HasClaimedNames();
  // Adds a conjunct and goes on unless it cannot hold.
  void Conjoin(NodeId id, Term term, Continuation k);
  // The values of a piece of evaluation, one way each; errors and gaps end the way.
  void ForEachCase(NodeId id, FunctionRef<std::vector<Case>()> body,
                   FunctionRef<void(const SymValue&)> k);
  Term Truth(NodeId id, FunctionRef<Term()> body);
  void Finish();
  void AddFinishedWay();
  Term IsChange(const PlaceFact& fact, const SymValue& before, const SymValue& after);
  Term Agrees(const PlaceFact& fact);
  void NoteGap(const Unsupported& gap);
  void TryBranch(FunctionRef<void()> body);
  bool MayTake(NodeId id, Role role) const;
  bool IsPinned(std::uint32_t slot) const;

  SymEvaluator& e_;
  const GuardRequest& request_;
  eval::FormulaCosts* costs_;
  Way way_;
  std::vector<Way> ways_;
  std::optional<Incomplete> incomplete_;
  bool is_entered_ = false;
  std::size_t call_depth_ = 0;
};

}  // namespace kelpie::symbolic
