// Gives each expression its Sort, through definitions, LET and INSTANCE, and refuses what has none.
//
//   IdWalk walk(program, std::nullopt);
//   do { walk.Restart(); next = walk.FormulaOf(program.next, IdWalk::Role::kNext); } while (walk.has_learned());
//
// A variable is shared until its use shows otherwise, and a value of the line is data until it is used as an id. The
// walk is repeated until it learns nothing, and only the last refusal counts.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/observe/mapping/mapping_uses.h"
#include "checker/slice/proof.h"

namespace kelpie::slice {

// Whether it is the definition ThisEntity of the module Kelpie.
[[nodiscard]] bool IsThisEntity(const resolve::ResolvedSpec& spec, DefinitionId id);

class IdWalk {
 public:
  enum class Role : std::uint8_t { kInit, kEntityStart, kProperty, kNext, kRule };

  // `ids`: a constant that is taken for the set of ids, as ThisEntity always is.
  IdWalk(const program::Program& program, std::optional<resolve::ConstantId> ids);
  // For a mapping module. The references outlive the object.
  IdWalk(const program::Program& module, const program::Program& spec, const SpecProof& proof);

  void Restart();
  [[nodiscard]] bool has_learned() const { return has_learned_; }
  [[nodiscard]] Sort FormulaOf(ExprId id, Role role);
  // Only the first one is kept.
  void Refuse(ExprId id, std::string reason, std::string cure);
  void CheckStep(const Branch& branch);
  void CheckRule(const Sort& rule);

  [[nodiscard]] const std::optional<Refusal>& refusal() const { return refusal_; }
  [[nodiscard]] const MappingProof& found() const { return found_; }
  [[nodiscard]] const auto& id_parameters() const { return id_parameters_; }
  [[nodiscard]] Sort::Kind KindOf(std::uint32_t slot) const { return kinds_[slot]; }
  [[nodiscard]] bool IsOfSpec(std::uint32_t slot) const;
  [[nodiscard]] bool IsShared(std::uint32_t slot) const { return IsOfSpec(slot) && kinds_[slot] == Sort::Kind::kData; }

 private:
  using Expr = resolve::Expr;
  using Kind = Sort::Kind;

  [[nodiscard]] bool IsOwn(ExprId id) const { return uses_ && uses_->IsOwnText(program_.expr(id).span); }
  [[nodiscard]] bool IsSplit(const Expr& e) const;

  [[nodiscard]] bool is_step() const { return role_ == Role::kNext || role_ == Role::kRule; }

  Sort Visit(ExprId id);
  Sort NoteOwn(ExprId id, Sort sort);
  Sort VisitConjunction(ExprId id, const Expr& e);
  Sort Dispatch(ExprId id, const Expr& e);
  std::vector<Sort> VisitAll(const std::vector<ExprId>& ids);
  Sort VisitVariable(std::uint32_t slot) const;
  Sort VisitUnderPrime(ExprId id);
  Sort VisitOpaque(ExprId id, const Expr& e);
  Sort VisitList(ExprId id, const Expr& e);
  Sort VisitBuiltin(ExprId id, const Expr& e);
  Sort VisitChoice(ExprId id, const std::vector<resolve::CaseArm>& arms);
  Sort VisitQuantifier(ExprId id, const Expr& e, std::size_t bound, std::size_t local);
  Sort VisitConstructor(ExprId id, const Expr& e);
  std::optional<Sort> VisitUpdate(ExprId id, const Expr& e, const Sort& each);
  Sort VisitExcept(ExprId id, const Expr& e);
  Sort VisitSquare(ExprId id, const Expr& e);
  Sort VisitEnabled(ExprId id, const Expr& e);
  Sort Replaced(ExprId id, const resolve::Replacement& replacement, std::vector<Sort> arguments);
  Sort Apply(ExprId id, DefinitionId named, std::vector<Sort> arguments);
  Sort ApplyOperator(ExprId id, const Sort& op, std::vector<Sort> arguments);
  Sort Reenter(ExprId id, const resolve::Definition& definition, const std::vector<Sort>& arguments);
  Sort WithLocals(const std::vector<resolve::LocalId>& locals, std::vector<Sort> values, ExprId body);
  // Null: `id` is no application of an action in a rule.
  [[nodiscard]] const program::ActionOperator* FindClaimed(ExprId id, DefinitionId named) const;
  void NoteIdArguments(ExprId id, DefinitionId named, std::vector<Sort>& arguments);
  // For the operands of a formula about two ids.
  void Project(const std::vector<ExprId>& operands, const std::vector<Sort>& sorts);
  void ProjectPart(ExprId id, const Sort& formula);
  void NoteAction(ExprId id, DefinitionId named, Sort& result);

  // `at`: the expression that needs the operand in this form.
  Sort AsData(const Sort& sort, ExprId at);
  Sort AsId(const Sort& sort, ExprId at);
  Sort AsPointwise(const Sort& sort, Kind kind, ExprId at);
  Sort AsFormula(Sort sort, ExprId at);
  void Join(Sort& sort, const Sort& other, ExprId at);
  Sort Joined(const Sort& a, const Sort& b, ExprId at);
  Sort ElementOf(const Sort& subset);

  Sort And(const Sort& a, const Sort& b, ExprId at);
  Sort Or(std::vector<Sort> disjuncts, ExprId at, bool is_choice);
  Sort Not(const Sort& sort, ExprId at);
  Sort Choose(const Sort& guards, const std::vector<ExprId>& arms, ExprId id);
  Sort Each(const Sort& sort, ExprId at);
  Sort Prime(Sort sort, ExprId at);
  Sort Equal(const Sort& a, const Sort& b, ExprId at);
  void NotePin(const Sort& variable, const Sort& value, Sort& equation, ExprId at);
  Sort In(const Sort& element, const Sort& set, ExprId at);
  Sort Included(const Sort& a, const Sort& b, ExprId at);
  Sort Combine(resolve::Builtin builtin, const Sort& a, const Sort& b, ExprId at);
  Sort Index(const Sort& function, const Sort& index, ExprId at);

  const program::Program& program_;
  std::optional<resolve::ConstantId> ids_;
  const program::Program* spec_ = nullptr;  // this and the next two: of a mapping
  const SpecProof* proof_ = nullptr;
  std::optional<observe::UseFinder> uses_;
  std::vector<Kind> kinds_;  // by slot
  Slots remembered_;         // variables of the mapping whose present value a rule reads
  bool is_primed_ = false;
  MappingProof found_;
  bool has_learned_ = false;
  std::optional<Refusal> refusal_;
  Role role_ = Role::kInit;
  std::map<resolve::LocalId, Sort> locals_;
  std::vector<resolve::LocalId> scope_;  // the parameters of the innermost definition, and what is bound in it
  std::map<std::string, Key> field_keys_;
  std::map<Key, ExprId> fields_;
  std::set<std::pair<DefinitionId, std::size_t>> id_parameters_;
  std::set<DefinitionId> entered_;  // recursive ones
  std::uint32_t key_count_ = 0;
  std::size_t visit_count_ = 0;
  std::size_t depth_ = 0;
  bool is_split_ = false;  // the mapping takes each disjunct here as a branch of its own
};

}  // namespace kelpie::slice
