// Gives each expression its Sort, through definitions, LET and INSTANCE, and refuses what has none.
//
//   ProofState state(program, {});
//   IdWalk walk(state, std::nullopt);
//   do { walk.Restart(); next = walk.FormulaOf(program.next, Role::kNext); } while (state.has_learned());
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "checker/slice/binder_rules.h"
#include "checker/slice/projector.h"

namespace kelpie::slice {

// Whether it is the definition ThisEntity of the module Kelpie.
[[nodiscard]] bool IsThisEntity(const resolve::ResolvedSpec& spec, DefinitionId id);

class IdWalk {
 public:
  // The references outlive the object. `ids`: a constant that is taken for the set of ids, as ThisEntity always is.
  IdWalk(ProofState& state, std::optional<resolve::ConstantId> ids) : state_(state), ids_(ids) {}
  // For a mapping module.
  IdWalk(ProofState& state, const program::Program& spec, const SpecProof& proof)
      : state_(state), spec_(&spec), proof_(&proof) {}
  IdWalk(const IdWalk&) = delete;
  IdWalk& operator=(const IdWalk&) = delete;

  void Restart();
  [[nodiscard]] Sort FormulaOf(ExprId id, Role role);

  [[nodiscard]] ProofState& state() { return state_; }
  [[nodiscard]] FormulaRules& formulas() { return formulas_; }
  [[nodiscard]] const auto& id_parameters() const { return id_parameters_; }

 private:
  using Expr = resolve::Expr;
  enum class Position : std::uint8_t { kAny, kSubset };  // kSubset: on the left of \subseteq

  [[nodiscard]] bool IsSplit(const Expr& e) const;

  Sort Visit(ExprId id, Position position = Position::kAny);
  Sort NoteOwn(ExprId id, Sort sort);
  Sort Dispatch(ExprId id, const Expr& e);
  std::vector<Sort> VisitAll(const std::vector<ExprId>& ids);
  // Sets the flag while it visits.
  Sort VisitWith(bool& flag, ExprId id);
  Sort VisitVariable(ExprId id, std::uint32_t slot);
  // True: the factor of a composition is a step of all ids, which the other ids take as a tick (clock.h).
  bool NoteIfTick(ExprId id, const Sort& factor, const std::vector<Sort>& factors);
  Sort VisitConjunction(ExprId id, const Expr& e);
  Sort VisitOpaque(ExprId id, const Expr& e);
  Sort VisitBuiltin(ExprId id, const Expr& e);
  // Nothing: the formula neither assigns an unread variable nor gives its type.
  std::optional<Sort> VisitUnread(ExprId id, const Expr& e);
  // Nothing: the operator has no rule for values with ids.
  std::optional<Sort> VisitCollectionOperator(ExprId id, const Expr& e);
  Sort VisitChoice(ExprId id, const std::vector<resolve::CaseArm>& arms);
  Sort Choose(const Sort& guards, const std::vector<ExprId>& arms, const std::vector<Sort>& values, ExprId id);
  Sort VisitSquare(ExprId id, const Expr& e);
  Sort VisitEnabled(ExprId id, const Expr& e);

  Sort Replaced(ExprId id, const resolve::Replacement& replacement, const std::vector<Sort>& arguments);
  Sort Apply(ExprId id, DefinitionId named, std::vector<Sort> arguments);
  Sort ApplyOperator(ExprId id, const Sort& op, std::vector<Sort> arguments);
  Sort ApplyRecursive(ExprId id, DefinitionId meant, std::vector<Sort> arguments);
  Sort WithLocals(const std::vector<resolve::LocalId>& locals, std::vector<Sort> values, ExprId body,
                  Position position = Position::kAny);
  // Null: `id` is no application of an action in a rule.
  [[nodiscard]] const program::ActionOperator* FindClaimed(ExprId id, DefinitionId named) const;
  // False: it has learned that an argument is a batch, so the body waits for the next round.
  bool NoteIdArguments(ExprId id, DefinitionId named, const std::vector<Sort>& arguments);
  void NoteAction(ExprId id, DefinitionId named, const std::vector<Sort>& arguments, Sort& result);

  ProofState& state_;
  const program::Program& program_ = state_.program();
  std::optional<resolve::ConstantId> ids_;
  const program::Program* spec_ = nullptr;  // this and the next: of a mapping
  const SpecProof* proof_ = nullptr;
  PartRules parts_{state_};
  FormulaRules formulas_{state_, parts_};
  BinderRules binders_{state_, parts_, formulas_, [this](ExprId id) { return Visit(id); }};
  Projector projector_{state_, formulas_};
  decltype(SpecProof::id_parameters) id_parameters_;
  std::set<DefinitionId> entered_;  // recursive ones
  std::size_t visit_count_ = 0;
  std::size_t depth_ = 0;
  Position position_ = Position::kAny;
  bool is_primed_ = false;
  bool is_frame_ = false;  // in UNCHANGED or in a subscript
};

}  // namespace kelpie::slice
