#include "checker/refine/recovery/split_formulas.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/program/expr_editor.h"
#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::refine {

namespace {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

// A formula that must be true is the conjunction of its parts, and one that must be false is their disjunction.
class FormulaSplitter {
 public:
  explicit FormulaSplitter(const program::Program& program) : editor_(program) {}

  SplitProgram Run() {
    program::Program& program = *editor_.program();
    for (program::Invariant& invariant : program.invariants) invariant.expr = Rewrite(invariant.expr);
    for (program::ActionProperty& property : program.action_properties) property.action = Rewrite(property.action);
    return {editor_.program(), std::move(offenders_)};
  }

 private:
  struct Part {
    ExprId formula;
    ExprId offenders;
  };
  using Parts = std::vector<Part>;

  ExprId Rewrite(ExprId formula) {
    std::vector<ExprId> conjuncts;
    for (const ExprId conjunct : program::ConjunctsOf(*editor_.program(), formula)) {
      Parts parts = Split(conjunct, true);
      if (parts.size() == 1) parts.front().formula = conjunct;
      for (Part& part : parts) {
        // The label keeps ConjunctsOf from taking the part apart.
        if (part.formula != conjunct) {
          part.formula = editor_.Add({.kind = ExprKind::kLabel,
                                      .span = editor_.expr(conjunct).span,
                                      .operands = {part.formula},
                                      .fields = {"part"}});
        }
        conjuncts.push_back(part.formula);
        offenders_.emplace(part.formula, part.offenders);
      }
    }
    const tla::Span span = editor_.expr(formula).span;
    return conjuncts.size() == 1 ? conjuncts.front() : editor_.Add(ExprKind::kAnd, std::move(conjuncts), span);
  }

  Parts Split(ExprId id, bool wanted) {
    const Expr e = editor_.expr(id);
    if (e.kind == ExprKind::kLabel) return Split(e.operands[0], wanted);
    Parts parts;
    if (e.kind == (wanted ? ExprKind::kAnd : ExprKind::kOr)) {
      // The junction stays, so that the part is explained as the whole formula is, and its cause has the same title.
      for (const ExprId operand : e.operands) {
        for (const Part& part : Split(operand, wanted))
          parts.push_back({editor_.Add(e.kind, {Truth(wanted, e.span), part.formula}, e.span), part.offenders});
      }
    } else if (e.kind == (wanted ? ExprKind::kForAll : ExprKind::kExists)) {
      for (const Part& part : Split(e.operands[0], wanted))
        parts.push_back({WithOperand(e, 0, part.formula), ForEachBinding(e, part.offenders)});
    } else if (IsBuiltin(e, Builtin::kNot)) {
      for (const Part& part : Split(e.operands[0], !wanted))
        parts.push_back({WithOperand(e, 0, part.formula), part.offenders});
    } else if (e.kind == ExprKind::kLet) {
      for (const Part& part : Split(e.operands[0], wanted))
        parts.push_back({WithOwnLet(e, part.formula), WithOwnLet(e, part.offenders)});
    } else if (e.kind == ExprKind::kApply && CanUnfold(e)) {
      return SplitApplication(id, wanted);
    } else if (e.kind == ExprKind::kIf) {
      for (const std::size_t branch : {1U, 2U}) {
        Expr one = e;
        one.operands[3 - branch] = Truth(wanted, e.span);
        AddPartsOfOperand(one, branch, wanted, parts);
      }
    } else if (e.kind == ExprKind::kCase) {
      for (std::size_t arm = 0; arm < e.arms.size(); ++arm) AddPartsOfArm(e, arm, wanted, parts);
    } else if (IsGuarded(e, wanted)) {
      AddPartsOfOperand(e, e.operands.size() - 1, wanted, parts);
    } else {
      parts.push_back(Unless(id, wanted, editor_.Add(ExprKind::kSetEnumeration, {Truth(true, e.span)}, e.span)));
    }
    return parts;
  }

  // `G => P`, or `~G \/ P`. A disjunction of actions is a choice of steps, and stays whole.
  [[nodiscard]] static bool IsGuarded(const Expr& e, bool wanted) {
    return (wanted && IsBuiltin(e, Builtin::kImplies)) ||
           (e.kind == (wanted ? ExprKind::kOr : ExprKind::kAnd) && e.level <= resolve::Level::kState);
  }

  [[nodiscard]] bool CanUnfold(const Expr& application) const {
    const program::Program& program = *editor_.program();
    const resolve::DefinitionId effective = program.Effective(application.definition);
    return !program.IsReplacedByValue(effective) && !program.spec->definition(effective).is_recursive;
  }

  Parts SplitApplication(ExprId id, bool wanted) {
    const program::Program& program = *editor_.program();
    const Expr e = editor_.expr(id);
    const resolve::Definition original = program.spec->definition(program.Effective(e.definition));
    const auto apply = [&](ExprId body) {
      resolve::Definition definition = original;
      definition.body = body;
      Expr application = e;
      application.definition = editor_.AddDefinition(std::move(definition));
      const ExprId applied = editor_.Add(application);
      // A definition of a LET may read the names around it, so its copy needs a LET too.
      if (!program.let_of.contains(program.Effective(e.definition).index)) return applied;
      return editor_.Add(
          {.kind = ExprKind::kLet, .span = e.span, .operands = {applied}, .definitions = {application.definition}});
    };
    Parts parts = Split(original.body, wanted);
    for (Part& part : parts) part = {apply(part.formula), apply(part.offenders)};
    return parts;
  }

  void AddPartsOfOperand(const Expr& e, std::size_t index, bool wanted, Parts& parts) {
    for (const Part& part : Split(e.operands[index], wanted))
      parts.push_back(Unless(WithOperand(e, index, part.formula), wanted, part.offenders));
  }

  void AddPartsOfArm(Expr e, std::size_t index, bool wanted, Parts& parts) {
    const Parts of_arm = Split(e.arms[index].value, wanted);
    for (resolve::CaseArm& arm : e.arms) arm.value = Truth(wanted, e.span);
    for (const Part& part : of_arm) {
      e.arms[index].value = part.formula;
      parts.push_back(Unless(editor_.Add(e), wanted, part.offenders));
    }
  }

  // The part has these offenders unless it has the wanted truth.
  Part Unless(ExprId formula, bool wanted, ExprId offenders) {
    const tla::Span span = editor_.expr(formula).span;
    const ExprId none = editor_.Add(ExprKind::kSetEnumeration, {}, span);
    return {formula, editor_.Add(ExprKind::kIf, {formula, wanted ? none : offenders, wanted ? offenders : none}, span)};
  }

  // UNION {{<<x, inner>> : inner \in offenders} : x \in S}
  ExprId ForEachBinding(const Expr& quantifier, ExprId offenders) {
    const tla::Span& span = quantifier.span;
    std::vector<resolve::Bound> inner = {{.locals = {editor_.AddLocal("inner")}, .set = offenders, .span = span}};
    std::vector<ExprId> names;
    for (const auto* bounds : {&quantifier.bounds, &std::as_const(inner)}) {
      for (const resolve::Bound& bound : *bounds) {
        for (const resolve::LocalId local : bound.locals)
          names.push_back(editor_.Add({.kind = ExprKind::kLocal, .span = span, .local = local}));
      }
    }
    const auto map = [&](ExprId element, const std::vector<resolve::Bound>& bounds) {
      return editor_.Add({.kind = ExprKind::kSetMap, .span = span, .operands = {element}, .bounds = bounds});
    };
    const ExprId of_binding = map(editor_.Add(ExprKind::kTuple, std::move(names), span), inner);
    return editor_.Add(Builtin::kBigUnion, {map(of_binding, quantifier.bounds)}, span);
  }

  ExprId WithOperand(Expr e, std::size_t index, ExprId operand) {
    e.operands[index] = operand;
    return editor_.Add(std::move(e));
  }

  // A definition belongs to one LET, and any substitution copies those that it passes.
  ExprId WithOwnLet(const Expr& let, ExprId body) {
    return editor_.Substitute(WithOperand(let, 0, body), {.locals = {{editor_.AddLocal("unused").index, body}}});
  }

  ExprId Truth(bool truth, const tla::Span& span) {
    return editor_.Add({.kind = ExprKind::kBool, .span = span, .integer = truth ? 1 : 0});
  }

  program::ExprEditor editor_;
  std::map<ExprId, ExprId> offenders_;
};

}  // namespace

SplitProgram SplitFormulas(const program::Program& program) { return FormulaSplitter(program).Run(); }

}  // namespace kelpie::refine
