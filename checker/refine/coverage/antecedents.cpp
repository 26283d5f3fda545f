#include "checker/refine/coverage/antecedents.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/program/expr_editor.h"
#include "checker/program/formula_parts.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using resolve::Builtin;
using resolve::Definition;
using resolve::DefinitionId;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

namespace {

// Writes formulas anew with FALSE in the place of their conclusions. The specification is copied for the first one.
class Emptier {
 public:
  explicit Emptier(const program::Program& program) : program_(std::make_shared<program::Program>(program)) {}

  // Invalid: the formula has no antecedent.
  ExprId Empty(ExprId id, std::size_t depth = 0) {
    constexpr std::size_t kDepthMax = 50;  // what is nested deeper is taken to say something
    const Expr e = program_->expr(id);
    if (depth > kDepthMax) return {};
    switch (e.kind) {
      case ExprKind::kAnd: return WithParts(e, 0, e.operands.size(), depth);
      case ExprKind::kIf: return WithParts(e, 1, 3, depth);
      case ExprKind::kForAll: return Conclude(e, 0, depth);
      case ExprKind::kLet:
      case ExprKind::kLabel: return WithParts(e, 0, 1, depth);
      case ExprKind::kBuiltin:
        if (e.builtin == Builtin::kImplies) return Conclude(e, 1, depth);
        return e.builtin == Builtin::kNot ? EmptyNot(e) : ExprId();
      case ExprKind::kApply: return EmptyApplication(e, depth);
      default: return {};
    }
  }

  [[nodiscard]] std::shared_ptr<const program::Program> program() const { return program_; }

 private:
  program::ExprEditor& Editor() {
    if (!editor_) program_ = editor_.emplace(*program_).program();
    return *editor_;
  }
  ExprId Add(Expr e) { return Editor().Add(std::move(e)); }
  ExprId False(const Expr& at) { return Add({.kind = ExprKind::kBool, .span = at.span}); }

  // A part that concludes something at once is FALSE; when all do, so does the whole.
  ExprId WithParts(Expr e, std::size_t first, std::size_t end, std::size_t depth) {
    bool is_any = false;
    std::vector<ExprId> parts;
    for (std::size_t i = first; i < end; ++i) {
      const Expr& part = program_->expr(e.operands[i]);
      const bool is_true = part.kind == ExprKind::kBool && part.integer == 1;  // IF c THEN TRUE says nothing there
      parts.push_back(is_true ? e.operands[i] : Empty(e.operands[i], depth + 1));
      is_any = is_any || parts.back().is_valid();
    }
    if (!is_any) return {};
    for (std::size_t i = first; i < end; ++i) e.operands[i] = parts[i - first].is_valid() ? parts[i - first] : False(e);
    const std::vector<DefinitionId> of_let = e.definitions;
    const ExprId made = Add(std::move(e));
    for (const DefinitionId definition : of_let) program_->let_of[definition.index] = made;
    return made;
  }

  ExprId Conclude(Expr e, std::size_t conclusion, std::size_t depth) {
    const ExprId emptied = Empty(e.operands[conclusion], depth + 1);
    e.operands[conclusion] = emptied.is_valid() ? emptied : False(e);
    return Add(std::move(e));
  }

  // ~\E x \in S : P is \A x \in S : ~P.
  ExprId EmptyNot(const Expr& e) {
    Expr exists = program_->expr(e.operands[0]);
    if (exists.kind != ExprKind::kExists) return {};
    exists.kind = ExprKind::kForAll;
    exists.operands[0] = False(e);
    return Add(std::move(exists));
  }

  ExprId EmptyApplication(Expr e, std::size_t depth) {
    const DefinitionId effective = program_->Effective(e.definition);
    const bool is_plain = !program_->overrides.contains(effective.index) && !program_->let_of.contains(effective.index);
    Definition definition = program_->spec->definition(effective);
    if (!is_plain || definition.is_recursive || !definition.body.is_valid()) return {};
    definition.body = Empty(definition.body, depth + 1);
    if (!definition.body.is_valid()) return {};
    e.definition = Editor().AddDefinition(std::move(definition));
    return Add(std::move(e));
  }

  std::shared_ptr<program::Program> program_;
  std::optional<program::ExprEditor> editor_;  // absent: nothing was written anew
};

// Whether the expression is the name of a formula whose body says what it means.
bool IsName(const program::Program& program, const Expr& e) {
  return e.kind == ExprKind::kApply && e.operands.empty() && !program.let_of.contains(e.definition.index) &&
         !program.IsReplacedByValue(e.definition);
}

}  // namespace

std::vector<ExaminedInvariant> ExaminedInvariants(const program::Program& program) {
  std::vector<ExaminedInvariant> all;
  std::set<std::string> names;
  for (const program::Invariant& listed : program.invariants) {
    all.push_back({listed.name, listed.name, listed.expr});
    names.insert(listed.name);
  }
  for (const program::Invariant& listed : program.invariants) {
    program::WalkExprs(*program.spec, {listed.expr}, [&](const Expr& e, std::vector<ExprId>& open) {
      if (IsName(program, e)) open.push_back(program.Body(e.definition));
      if (e.kind == ExprKind::kLet || e.kind == ExprKind::kLabel) open.push_back(e.operands[0]);
      if (e.kind != ExprKind::kAnd) return;
      open.insert(open.end(), e.operands.rbegin(), e.operands.rend());
      for (const ExprId conjunct : e.operands) {
        if (!IsName(program, program.expr(conjunct))) continue;
        const std::string& name = program.spec->definition(program.expr(conjunct).definition).name;
        if (names.insert(name).second) all.push_back({name, listed.name, conjunct});
      }
    });
  }
  return all;
}

EmptiedInvariants EmptyInvariants(const program::Program& program) {
  Emptier emptier(program);
  std::vector<ExprId> formulas;
  for (const ExaminedInvariant& invariant : ExaminedInvariants(program))
    formulas.push_back(emptier.Empty(invariant.expr));
  return {emptier.program(), std::move(formulas)};
}

Antecedents::Antecedents(const program::Program& program, const eval::ConstantValues& constants, bool use_caches,
                         std::shared_ptr<eval::FormulaCosts> costs) {
  EmptiedInvariants emptied = EmptyInvariants(program);
  emptied_ = std::move(emptied.formulas);
  const eval::EvalOptions options = eval::AlongBehaviors({.use_caches = use_caches, .costs = std::move(costs)});
  for (std::size_t i = 0; i < std::min(emptied_.size(), examined_.size()); ++i) examined_[i] = emptied_[i].is_valid();
  if (examined_.none()) return;
  evaluator_ = std::make_unique<eval::Evaluator>(emptied.program, constants, options);
  // No run can test a conjunct whose premise the constants make false, and a model file cannot leave it out.
  for (const std::size_t i : PositionsOf(examined_)) {
    if (i < program.invariants.size()) continue;
    const eval::Result<eval::Value> without_state = evaluator_->Evaluate(emptied_[i]);
    examined_[i] = !without_state.ok() || !without_state.value().is_bool() || !without_state.value().as_bool();
  }
}

void Antecedents::SetLeft(const InvariantSet& left) {
  if (std::exchange(left_, left) == left) return;
  questions_.clear();
  for (const std::size_t i : PositionsOf(left)) questions_.push_back(emptied_[i]);
}

InvariantSet Antecedents::FindMet(const eval::State& state, const InvariantSet& asked) {
  const eval::State* const known = (asked & ~left_).none() ? &known_ : nullptr;
  SetLeft(asked);
  while (left_.any()) {
    const auto met = evaluator_->FirstFalse(questions_, state, known);
    if (met.ok() && !met.value()) break;
    // What has no value may say something: nothing is claimed of it.
    SetLeft(InvariantSet(left_).reset(PositionsOf(left_)[met.ok() ? *met.value() : 0]));
  }
  eval::CopyChanged(state, known_);
  return asked & ~left_;
}

void Antecedents::Note(const eval::State& state, std::vector<bool>& is_met) {
  const InvariantSet unmet = examined_ & ~FindMet(state, examined_);
  for (std::size_t i = 0; i < is_met.size(); ++i) is_met[i] = is_met[i] || i >= unmet.size() || !unmet[i];
}

}  // namespace kelpie::refine
