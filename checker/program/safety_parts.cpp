#include "checker/program/safety_parts.h"

#include <algorithm>
#include <utility>

#include "checker/program/assumed_spec.h"
#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::program {
namespace {

using resolve::Expr;
using resolve::ExprKind;
using resolve::Level;

// Both \A and => distribute over /\, and with constant sets and conditions they commute with [].
class SafetyExtractor {
 public:
  explicit SafetyExtractor(Program& program)
      : program_(program), spec_(std::make_shared<resolve::ResolvedSpec>(*program.spec)) {}

  void Run() {
    for (LivenessProperty& property : std::exchange(program_.liveness, {})) {
      const Expr& formula = spec_->expr(property.expr);
      if (AssumesSpecification(program_, formula, true)) property.expr = formula.operands[1];
      Split(property, false);
    }
    for (const ExprId conjunct : std::exchange(program_.fairness, {})) {
      if (IsFairness(program_, conjunct)) {
        program_.fairness.push_back(conjunct);
        continue;
      }
      Split({spec_->definition(program_.model->specification.value()).name, conjunct}, true);
      if (const ExprId fair = Select(conjunct, Part::kFairness); fair.is_valid()) program_.fairness.push_back(fair);
    }
    program_.spec = std::move(spec_);
  }

 private:
  // The last two are the parts of kLiveness.
  enum class Part : std::uint8_t { kInitial, kInvariant, kStep, kLiveness, kFairness, kOtherLiveness };

  void Split(const LivenessProperty& property, bool drops_fairness) {
    const ExprId initial = Select(property.expr, Part::kInitial);
    const ExprId invariant = Select(property.expr, Part::kInvariant);
    const ExprId step = Select(property.expr, Part::kStep);
    if (initial.is_valid()) {
      program_.initial_properties.push_back(property.name);
      program_.initial_property_exprs.push_back(initial);
    }
    if (invariant.is_valid()) {
      program_.invariants.push_back(
          {property.name, spec_->FindDefinition(property.name).value_or(DefinitionId{}), invariant});
    }
    if (step.is_valid()) program_.action_properties.push_back({property.name, step, AllVariables(step)});
    const bool is_split = initial.is_valid() || invariant.is_valid() || step.is_valid();
    const ExprId rest = drops_fairness ? Select(property.expr, Part::kOtherLiveness)
                        : is_split     ? Select(property.expr, Part::kLiveness)
                                       : property.expr;
    if (rest.is_valid()) program_.liveness.push_back({property.name, rest});
  }

  ExprId Add(Expr e) {
    spec_->exprs.push_back(std::move(e));
    return ExprId{static_cast<std::uint32_t>(spec_->exprs.size() - 1)};
  }

  ExprId AllVariables(ExprId at) {
    Expr tuple{.kind = ExprKind::kTuple, .level = Level::kState, .span = spec_->expr(at).span};
    for (std::uint32_t i = 0; i < spec_->variables.size(); ++i) {
      tuple.operands.push_back(
          Add({.kind = ExprKind::kVariable, .level = Level::kState, .span = tuple.span, .variable = {i}}));
    }
    return Add(std::move(tuple));
  }

  // `is_rigid`: parameters stand for constants here. Otherwise a set or condition of constant level may not be one.
  [[nodiscard]] bool IsConstant(ExprId id, bool is_rigid) const {
    return is_rigid && id.is_valid() && spec_->expr(id).level == Level::kConstant;
  }

  // The conjuncts of one kind, without their []. Invalid: there are none.
  ExprId Select(ExprId id, Part part, bool is_rigid = true) {
    Expr e = spec_->expr(id);
    if (e.level <= Level::kState) return part == Part::kInitial ? id : ExprId{};
    if (e.kind == ExprKind::kAlways) {
      const Expr& always = spec_->expr(e.operands[0]);
      if (always.kind == ExprKind::kSquareAction) return part == Part::kStep ? e.operands[0] : ExprId{};
      if (always.level <= Level::kState) return part == Part::kInvariant ? e.operands[0] : ExprId{};
    }
    e.level = part >= Part::kLiveness ? Level::kTemporal : part == Part::kStep ? Level::kAction : Level::kState;
    if (e.kind == ExprKind::kAnd) {
      for (ExprId& operand : e.operands) operand = Select(operand, part, is_rigid);
      std::erase(e.operands, ExprId{});
      return e.operands.empty() ? ExprId{} : e.operands.size() == 1 ? e.operands[0] : Add(std::move(e));
    }
    const auto has_constant_set = [&](const resolve::Bound& bound) { return IsConstant(bound.set, is_rigid); };
    if ((e.kind == ExprKind::kForAll && std::all_of(e.bounds.begin(), e.bounds.end(), has_constant_set)) ||
        (IsBuiltin(e, resolve::Builtin::kImplies) && IsConstant(e.operands[0], is_rigid))) {
      e.operands.back() = Select(e.operands.back(), part, is_rigid);
      return e.operands.back().is_valid() ? Add(std::move(e)) : ExprId{};
    }
    if (e.kind == ExprKind::kApply && CanUnfold(e)) {
      resolve::Definition definition = spec_->definition(program_.Effective(e.definition));
      const auto is_constant = [&](ExprId operand) { return IsConstant(operand, is_rigid); };
      definition.body = Select(definition.body, part, std::all_of(e.operands.begin(), e.operands.end(), is_constant));
      if (!definition.body.is_valid()) return {};
      definition.level = e.level;
      e.definition = DefinitionId{static_cast<std::uint32_t>(spec_->definitions.size())};
      spec_->definitions.push_back(std::move(definition));
      return Add(std::move(e));
    }
    if (part <= Part::kLiveness) return part == Part::kLiveness ? id : ExprId{};
    return IsFairness(program_, id) == (part == Part::kFairness) ? id : ExprId{};
  }

  [[nodiscard]] bool CanUnfold(const Expr& application) const {
    const DefinitionId effective = program_.Effective(application.definition);
    return !program_.IsReplacedByValue(effective) && !program_.let_of.contains(effective.index) &&
           !spec_->definition(effective).is_recursive &&
           std::all_of(application.operands.begin(), application.operands.end(),
                       [&](ExprId operand) { return spec_->expr(operand).level <= Level::kState; });
  }

  Program& program_;
  std::shared_ptr<resolve::ResolvedSpec> spec_;
};

}  // namespace

void ExtractSafetyParts(Program& program) {
  const auto is_fairness = [&](ExprId conjunct) { return IsFairness(program, conjunct); };
  if (!program.liveness.empty() || !std::ranges::all_of(program.fairness, is_fairness)) SafetyExtractor(program).Run();
}

}  // namespace kelpie::program
