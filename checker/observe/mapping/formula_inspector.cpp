#include "checker/observe/mapping/formula_inspector.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/eval/action/formula_instance.h"
#include "checker/eval/scoped_value.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using eval::Value;
using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;

namespace {

constexpr std::size_t kPartsMax = 24;  // more of them help nobody read a report

bool IsRelation(const Expr& e) {
  return IsBuiltin(e, {Builtin::kEqual, Builtin::kNotEqual, Builtin::kLess, Builtin::kGreater, Builtin::kLessEqual,
                       Builtin::kGreaterEqual, Builtin::kIn, Builtin::kNotIn, Builtin::kSubsetEq});
}

bool IsSelection(const Expr& e) { return e.kind == ExprKind::kField || e.kind == ExprKind::kFunctionApply; }

void AddOnce(std::optional<eval::ConjunctValue::Part> part, std::vector<eval::ConjunctValue::Part>& parts) {
  const auto is_same = [&](const auto& known) {
    if (known.is_primed != part->is_primed) return false;
    if (!part->is_indirect) return !known.is_indirect && known.span == part->span;
    return known.variable == part->variable && std::ranges::equal(known.path, part->path, eval::ValueSame());
  };
  if (part && parts.size() < kPartsMax && std::ranges::none_of(parts, is_same)) parts.push_back(std::move(*part));
}

}  // namespace

FormulaInspector::FormulaInspector(const program::Program& program, eval::ConstantValues constants,
                                   eval::EvalOptions options, std::vector<Sources> sources,
                                   const UnfoldedOperators& unfolded)
    : editor_(program),
      constants_(std::move(constants)),
      options_(std::move(options)),
      sources_(std::move(sources)),
      own_slots_begin_(sources_.size()),
      unfolded_(unfolded) {
  KELPIE_ASSERT(sources_.size() == program.spec->variables.size(), "each variable has its sources");
  options_.print = nullptr;
  options_.counts_truths = false;
}

void FormulaInspector::SetStates(eval::State before, eval::State after) {
  before_ = std::move(before);
  after_ = std::move(after);
  before_.resize(sources_.size());
  after_.resize(sources_.size());
}

// --- values

std::optional<Value> FormulaInspector::Evaluate(ExprId id, const eval::State& before, const eval::State& after) {
  if (evaluator_expr_count_ != program().spec->exprs.size()) {
    evaluator_expr_count_ = program().spec->exprs.size();
    evaluator_ = std::make_unique<eval::Evaluator>(editor_.program(), constants_, options_);
  }
  eval::Result<Value> value = evaluator_->Evaluate(id, &before, &after);
  return value.ok() && !value.value().is_unset() ? std::optional(std::move(value.value())) : std::nullopt;
}

std::optional<Value> FormulaInspector::ValueOf(Term term) {
  return Evaluate(term.id, term.is_primed ? after_ : before_, after_);
}

std::optional<bool> FormulaInspector::TruthOf(Term term) {
  const std::optional<Value> value = ValueOf(term);
  return value && value->is_bool() ? std::optional(value->as_bool()) : std::nullopt;
}

std::shared_ptr<eval::FormulaInstance> FormulaInspector::InstanceOf(Term term) const {
  // The inspector may still add to the program, so the evaluator is made when it is first needed.
  auto truth_in = [term, program = editor_.program(), constants = constants_, options = options_,
                   evaluator = std::shared_ptr<eval::Evaluator>()](eval::State before, eval::State after) mutable {
    if (!evaluator) evaluator = std::make_shared<eval::Evaluator>(program, constants, options);
    before.resize(program->spec->variables.size());
    after.resize(before.size());
    const eval::Result<Value> value = evaluator->Evaluate(term.id, term.is_primed ? &after : &before, &after);
    return value.ok() && value.value().is_bool() ? std::optional(value.value().as_bool()) : std::nullopt;
  };
  return std::make_shared<eval::FormulaInstance>(
      eval::FormulaInstance{&program(), before_, after_, std::move(truth_in)});
}

FormulaInspector::Sources FormulaInspector::SourcesOf(ExprId id) {
  const auto [known, is_new] = known_sources_.try_emplace(id, 0);
  if (!is_new) return known->second;
  const Expr& e = editor_.expr(id);
  Sources all = e.kind == ExprKind::kVariable ? sources_[e.variable.index] : 0;
  if (e.definition.is_valid()) all |= SourcesOf(program().Body(e.definition));
  resolve::ForEachPart(e, [&](ExprId part) { all |= SourcesOf(part); });
  return known->second = all;
}

// --- names

std::uint32_t FormulaInspector::AddVariable(Sources sources) {
  sources_.push_back(sources);
  before_.emplace_back();
  after_.emplace_back();
  return editor_.AddVariable("(bound)", {});
}

std::vector<FormulaInspector::ExprId> FormulaInspector::AddVariables(const resolve::Bound& bound, ExprId set,
                                                                     std::vector<Quantifier::Variable>& variables) {
  std::vector<ExprId> values;
  const Sources of_set = set.is_valid() ? SourcesOf(set) : 0;
  const Sources sources = kBound | (of_set & kLine) | ((of_set & (kState | kBoundByState)) != 0 ? kBoundByState : 0);
  ExprId variable;
  for (std::size_t i = 0; i < bound.locals.size(); ++i) {
    if (i == 0 || !bound.is_tuple) {
      const std::uint32_t slot = AddVariable(sources);
      variable = editor_.Variable(slot, {});
      variables.push_back({slot, bound.is_tuple ? std::nullopt : std::optional(bound.locals[i]), bound.span, set,
                           set.is_valid() ? editor_.Add(Builtin::kIn, {variable, set}, {}) : set});
    }
    const Expr position{.kind = ExprKind::kInt, .integer = static_cast<std::int64_t>(i + 1)};
    values.emplace_back() =
        bound.is_tuple ? editor_.Add(ExprKind::kFunctionApply, {variable, editor_.Add(position)}, {}) : variable;
  }
  return values;
}

const FormulaInspector::Quantifier& FormulaInspector::Open(ExprId id) {
  const auto [known, is_new] = quantifiers_.try_emplace(id);
  Quantifier& opened = known->second;
  if (!is_new) return opened;
  const Expr e = expr(id);
  KELPIE_ASSERT(!e.bounds.empty(), "only an expression that binds names is opened");
  program::ExprEditor::Scope scope;
  for (const resolve::Bound& bound : e.bounds) {
    const std::vector<ExprId> values = AddVariables(bound, editor_.Substitute(bound.set, scope), opened.variables);
    for (std::size_t i = 0; i < values.size(); ++i) scope.locals[bound.locals[i].index] = values[i];
  }
  opened.body = editor_.Substitute(e.operands[0], scope);
  return opened;
}

FormulaInspector::ExprId FormulaInspector::Expand(ExprId id) {
  const auto [known, is_new] = expansions_.try_emplace(id);
  if (!is_new) return known->second;
  Expr e = expr(id);
  if (e.kind == ExprKind::kLet) return known->second = editor_.OpenLet(id);
  e.definition = program().Effective(e.definition);
  return known->second = editor_.Inline(editor_.Add(std::move(e)));
}

// A parameter is passed by value where that is possible, so that a report can show it under its name.
FormulaInspector::Term FormulaInspector::EnterApplication(Term term) {
  const auto [known, is_new] = applications_.try_emplace(term.id);
  Application& opened = known->second;
  if (is_new) {
    Expr e = expr(term.id);
    e.definition = program().Effective(e.definition);
    for (ExprId& operand : e.operands) {
      const Expr given = expr(operand);
      const bool is_operator = given.kind == ExprKind::kLambda || given.kind == ExprKind::kOperatorRef ||
                               given.kind == ExprKind::kBuiltinRef;
      if (is_operator || given.level > resolve::Level::kState || !ValueOf(term.With(operand))) continue;
      opened.arguments.emplace_back(AddVariable(SourcesOf(operand)), operand);
      operand = editor_.Variable(opened.arguments.back().first, {});
    }
    opened.body = editor_.Inline(editor_.Add(std::move(e)));
  }
  for (const auto& [slot, operand] : opened.arguments) {
    before_[slot] = ValueOf({operand, false}).value_or(Value());
    after_[slot] = ValueOf({operand, true}).value_or(Value());
  }
  return term.With(opened.body);
}

std::optional<FormulaInspector::Term> FormulaInspector::Enter(Term term) {
  const Expr e = expr(term.id);
  switch (e.kind) {
    case ExprKind::kPrime: return Term{e.operands[0], true};
    case ExprKind::kLabel: return term.With(e.operands[0]);
    case ExprKind::kLet: return term.With(Expand(term.id));
    case ExprKind::kApply: return EnterApplication(term);
    case ExprKind::kIf: {
      const std::optional<bool> test = TruthOf(term.With(e.operands[0]));
      return test ? std::optional(term.With(e.operands[*test ? 1 : 2])) : std::nullopt;
    }
    default: break;
  }
  for (const resolve::CaseArm& arm : e.arms) {
    if (!arm.guard.is_valid() || TruthOf(term.With(arm.guard)) == true) return term.With(arm.value);
  }
  return std::nullopt;
}

std::optional<FormulaInspector::Term> FormulaInspector::UnfoldedBody(Term term) const {
  const auto found = unfolded_.bodies.find(term.id);
  return found != unfolded_.bodies.end() ? std::optional(term.With(found->second)) : std::nullopt;
}

bool FormulaInspector::FindBinding(Term term, const Quantifier& quantifier, std::size_t index,
                                   const std::function<bool()>& visit) {
  if (index == quantifier.variables.size()) return visit();
  const Quantifier::Variable& variable = quantifier.variables[index];
  const std::optional<Value> set = variable.set.is_valid() ? ValueOf(term.With(variable.set)) : std::nullopt;
  return set && set->is_set() && std::ranges::any_of(set->items(), [&](const Value& element) {
           Assign(variable.slot, element);
           return FindBinding(term, quantifier, index + 1, visit);
         });
}

// --- witnesses and comparisons

std::optional<FormulaInspector::Term> FormulaInspector::FindWitness(Term term, bool truth, std::vector<Part>& bound) {
  const Quantifier& quantifier = Open(term.id);
  const Term body = term.With(quantifier.body);
  if (!FindBinding(term, quantifier, 0, [&] { return TruthOf(body) == truth; })) return std::nullopt;
  for (const Quantifier::Variable& variable : quantifier.variables) {
    if (!variable.local) {
      AddOnce(Part{.span = variable.span, .value = before_[variable.slot], .is_local = true}, bound);
    } else {
      AddUses(quantifier.body, variable.slot, bound);
    }
  }
  return body;
}

// A bound variable has no text of its own, so it is named by where it is used.
void FormulaInspector::AddUses(ExprId id, std::uint32_t slot, std::vector<Part>& parts) {
  const std::size_t count = parts.size();
  const Expr e = expr(id);
  if (e.kind == ExprKind::kVariable && e.variable.index == slot) AddOnce(PartOf({id}), parts);
  for (const resolve::DefinitionId definition : e.definitions) AddUses(program().Body(definition), slot, parts);
  resolve::ForEachPart(e, [&](ExprId part) {
    if (parts.size() == count) AddUses(part, slot, parts);
  });
}

std::optional<FalseFormula::Sides> FormulaInspector::SidesOf(Term term) {
  const Expr e = expr(term.id);
  if (!IsBuiltin(e, Builtin::kEqual)) return std::nullopt;
  const auto share_of_line = [&](ExprId side) {
    const Sources sources = SourcesOf(side);
    return (sources & kLine) == 0 ? 0 : (sources & kState) != 0 ? 1 : 2;
  };
  const std::size_t logged_side = share_of_line(e.operands[0]) > share_of_line(e.operands[1]) ? 0 : 1;
  std::optional<Part> logged = PartOf(term.With(e.operands[logged_side]));
  std::optional<Part> computed = PartOf(term.With(e.operands[1 - logged_side]));
  if (!logged || !computed) return std::nullopt;
  return FalseFormula::Sides{std::move(*computed), std::move(*logged)};
}

void FormulaInspector::ForEachComparison(ExprId formula,
                                         const std::function<void(const Comparison&, const Comparison&)>& visit) {
  std::size_t left = 500;
  VisitComparisons({formula}, left, visit);
}

void FormulaInspector::VisitComparisons(Term term, std::size_t& left,
                                        const std::function<void(const Comparison&, const Comparison&)>& visit) {
  if (left == 0) return;
  --left;
  const Expr e = expr(term.id);
  if (e.kind == ExprKind::kAnd) {
    for (const ExprId operand : e.operands) VisitComparisons(term.With(operand), left, visit);
    return;
  }
  if (e.kind == ExprKind::kForAll) {
    const Quantifier& quantifier = Open(term.id);
    (void)FindBinding(term, quantifier, 0, [&] {
      VisitComparisons(term.With(quantifier.body), left, visit);
      return left == 0;
    });
    return;
  }
  if (IsBuiltin(e, Builtin::kImplies) && TruthOf(term.With(e.operands[0])) == true)
    return VisitComparisons(term.With(e.operands[1]), left, visit);
  const bool is_recursive = e.kind == ExprKind::kApply && program().spec->definition(e.definition).is_recursive;
  if (const std::optional<Term> inner = is_recursive ? std::nullopt : Enter(term))
    return VisitComparisons(*inner, left, visit);
  const bool is_equation = IsBuiltin(e, Builtin::kEqual);
  const auto compare = [&](const eval::State& before, const eval::State& after) -> std::optional<Comparison> {
    const std::optional<Value> one = Evaluate(is_equation ? e.operands[0] : term.id, before, after);
    const std::optional<Value> other = is_equation ? Evaluate(e.operands[1], before, after) : Value::Bool(true);
    return one && other ? std::optional(Comparison{*one, *other}) : std::nullopt;
  };
  const std::optional<Comparison> in_step = compare(term.is_primed ? after_ : before_, after_);
  // Without a step it may have no value, as Head(queue') has none if the queue was empty.
  const Comparison unequal{Value::Bool(false), Value::Bool(true)};
  if (in_step) visit(*in_step, compare(before_, before_).value_or(unequal));
}

// --- the values in a formula

bool FormulaInspector::FindPlace(Term term, Part& part) {
  const Expr e = expr(term.id);
  if (e.kind == ExprKind::kVariable) {
    part.variable = program().spec->variables[e.variable.index].name;
    part.is_primed = part.is_primed || term.is_primed;
    return e.variable.index < own_slots_begin_ && sources_[e.variable.index] == kState;
  }
  if (e.kind == ExprKind::kPrime) return FindPlace({e.operands[0], true}, part);
  if (!IsSelection(e) || !FindPlace(term.With(e.operands[0]), part)) return false;
  const std::optional<Value> key =
      e.kind == ExprKind::kField ? Value::String(e.text) : ValueOf(term.With(e.operands[1]));
  if (key) part.path.push_back(*key);
  return key.has_value();
}

std::optional<FormulaInspector::Part> FormulaInspector::PartOf(Term term) {
  const Expr e = expr(term.id);
  std::optional<Value> value = e.span.is_known() ? ValueOf(term) : std::nullopt;
  if (!value) return std::nullopt;
  const bool is_primed = term.is_primed && (SourcesOf(term.id) & kState) != 0;
  Part place{.span = e.span, .value = *value, .is_primed = is_primed};
  if (FindPlace(term, place)) return place;
  return Part{.span = e.span, .value = std::move(*value), .is_primed = is_primed};
}

// Whether a reader would have to work out the value from those of its parts.
bool FormulaInspector::IsComputed(ExprId id) const {
  const Expr& e = editor_.expr(id);
  switch (e.kind) {
    case ExprKind::kPrime: return IsComputed(e.operands[0]);
    case ExprKind::kApply: return true;
    case ExprKind::kVariable:
    case ExprKind::kField:
    case ExprKind::kFunctionApply:
    case ExprKind::kTuple:
    case ExprKind::kRecord:
    case ExprKind::kSetEnumeration:
    case ExprKind::kFunctionSet:
    case ExprKind::kRecordSet:
    case ExprKind::kCross: return false;
    default:
      return e.level > resolve::Level::kConstant &&
             !IsBuiltin(e, {Builtin::kLogWord, Builtin::kLogText, Builtin::kPowerSet, Builtin::kInterval});
  }
}

// A text that reads a parameter names no value outside its operator. A place of the state is then named by its keys.
void FormulaInspector::AddNamed(std::optional<Part> part, std::vector<Part>& parts) const {
  if (part && is_in_body_ && std::ranges::find(unfolded_.open_spans, part->span) != unfolded_.open_spans.end()) {
    if (part->variable.empty()) return;
    part->is_indirect = true;
  }
  AddOnce(std::move(part), parts);
}

void FormulaInspector::AddValue(Term term, std::vector<Part>& parts) {
  const Expr e = expr(term.id);
  if (e.kind == ExprKind::kPrime) return AddValue({e.operands[0], true}, parts);
  const bool is_literal = e.level == resolve::Level::kConstant && e.kind != ExprKind::kConstant &&
                          e.kind != ExprKind::kApply && (e.operands.empty() || IsBuiltin(e, Builtin::kLogWord));
  if (!is_literal) AddNamed(PartOf(term), parts);
}

// Outermost first. Names that a quantifier inside the term binds have no value here.
void FormulaInspector::AddParts(Term term, std::vector<Part>& parts) {
  const Expr e = expr(term.id);
  const bool is_unfolded = UnfoldedBody(term).has_value();
  if (is_unfolded) AddNamed(PartOf(term), parts);
  const eval::ScopedValue in_body(is_in_body_, is_in_body_ || is_unfolded);
  if (e.kind == ExprKind::kLet) return;
  if (e.kind == ExprKind::kPrime) return AddParts({e.operands[0], true}, parts);
  if (IsRelation(e) && std::ranges::any_of(e.operands, [&](ExprId side) { return IsComputed(side); })) {
    for (const ExprId side : e.operands) {
      if (IsComputed(side) || IsSelection(expr(side))) AddValue(term.With(side), parts);
    }
  }
  const bool is_line = e.kind == ExprKind::kVariable && program().spec->variables[e.variable.index].name == "event";
  const bool is_named = e.kind == ExprKind::kConstant || (e.kind == ExprKind::kVariable && !is_line);
  std::optional<Part> part = is_named || IsSelection(e) || e.kind == ExprKind::kApply ? PartOf(term) : std::nullopt;
  const bool is_whole = part && e.kind != ExprKind::kApply;
  if (!is_unfolded) AddNamed(std::move(part), parts);
  // A name for a value of the state is no help without what it is made of.
  if (e.kind == ExprKind::kApply && e.operands.empty() && (SourcesOf(term.id) & kState) != 0 &&
      !program().spec->definition(e.definition).is_recursive && parts.size() < kPartsMax)
    AddParts(term.With(program().Body(e.definition)), parts);
  if (!is_whole) return resolve::ForEachPart(e, [&](ExprId one) { AddParts(term.With(one), parts); });
  if (e.kind == ExprKind::kFunctionApply) AddParts(term.With(e.operands[1]), parts);
  if (!IsSelection(e)) return;
  // The whole record of which a bound variable's field is compared, and the state behind a value such as Head(q).id.
  ExprId root = term.id;
  while (IsSelection(editor_.expr(root))) root = editor_.expr(root).operands[0];
  if (e.kind == ExprKind::kField && (SourcesOf(root) & kBound) != 0) return AddParts(term.With(e.operands[0]), parts);
  if (IsComputed(root) && (SourcesOf(root) & kState) != 0) AddParts(term.With(root), parts);
}

}  // namespace kelpie::observe
