#include "checker/observe/mapping/mapped_states.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/eval/modules/text_pattern.h"
#include "checker/observe/audit/field_reads.h"
#include "checker/observe/mapping/candidate_ranking.h"
#include "checker/observe/mapping/formula_causes.h"
#include "checker/value/integer.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using eval::State;
using eval::Value;
using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;

namespace {

// Values of different kinds that a log may write alike.
bool AreWrittenAlike(const Value& a, const Value& b) {
  if (a.kind() == b.kind() || !a.is_scalar() || !b.is_scalar()) return false;
  if (b.kind() == eval::ValueKind::kString) return AreWrittenAlike(b, a);
  if (a.kind() != eval::ValueKind::kString) return false;
  const std::string& text = a.symbol().text();
  if (b.is_integer()) return eval::Same(eval::ParseInteger(text).value_or(a), b);
  if (!b.is_bool()) return text == b.symbol().text();
  return PlainName(text) == (b.as_bool() ? "true" : "false");
}

bool IsComparison(const Expr& e) {
  return IsBuiltin(e, {Builtin::kEqual, Builtin::kNotEqual, Builtin::kIn, Builtin::kNotIn});
}
bool IsEquation(const Expr& e) { return e.builtin == Builtin::kEqual || e.builtin == Builtin::kNotEqual; }
bool IsPositive(const Expr& e) { return e.builtin == Builtin::kEqual || e.builtin == Builtin::kIn; }

}  // namespace

bool HasLogNull(const Value& value) {
  if (value.kind() == eval::ValueKind::kModelValue) return value.symbol().text() == program::kLogNull;
  return (value.is_set() || value.is_function()) && std::ranges::any_of(value.items(), HasLogNull);
}

eval::EvalError UnsupportedForm(std::string message, const tla::Span& span, std::string hint) {
  return {eval::ErrorKind::kUnsupported, std::move(message), span, std::move(hint), {}};
}

eval::EvalError AbsentFieldError(const FieldPath& field) {
  const std::string last(field.names.back().symbol().text());
  FieldPath record = field;
  record.names.pop_back();
  const std::string owner = record.names.empty() ? "event" : "event." + record.Text();
  return {.kind = eval::ErrorKind::kOutsideDomain,
          .message = "the line has no field " + field.Text(),
          .span = field.span,
          .hint = "if the field is optional, test for it: \"" + last + "\" \\in DOMAIN " + owner,
          .cause = eval::ErrorCause::kAbsentField,
          .subject = field.Text()};
}

MappedStates::MappedStates(std::shared_ptr<const Program> module, UseFinder uses, std::uint32_t result_slot,
                           std::vector<MappingFormula::Existential> existentials, UnfoldedOperators unfolded,
                           eval::ConstantValues constants, const eval::EvalOptions& options)
    : module_(std::move(module)),
      uses_(std::move(uses)),
      constants_(std::move(constants)),
      evaluator_(module_, constants_, options),
      event_slot_(uses_.SlotsOf(UseFinder::Slot::kEvent).front()),
      result_slot_(result_slot),
      existentials_(std::move(existentials)),
      unfolded_(std::move(unfolded)),
      state_slots_(uses_.SlotsOf(UseFinder::Slot::kSpec)),
      known_(module_->spec->exprs.size()) {
  for (const std::uint32_t slot : uses_.SlotsOf(UseFinder::Slot::kOwn)) state_slots_.push_back(slot);
}

State MappedStates::Frame(Value event) const {
  State frame(module_->spec->variables.size());
  frame[event_slot_] = std::move(event);
  return frame;
}

void MappedStates::SetEvent(State& frame, Value event, const trace::LogLine* log) const {
  frame[event_slot_] = std::move(event);
  frame[result_slot_] = Value();
  if (log == nullptr || !log->is_result_unknown) return;
  std::vector<Value> others = {Value::String("call")};
  for (const std::string& name : log->differing) others.push_back(Value::String(name));
  frame[result_slot_] = Value::Sequence(std::move(others));
}

bool MappedStates::IsOfResult(const FieldPath& absent, const State& frame) const {
  const auto is_field = [&](const Value& name) { return name.symbol().text() == absent.names.front().symbol().text(); };
  return IsResultUnknown(frame) && std::ranges::none_of(frame[result_slot_].items(), is_field);
}

bool MappedStates::ReadsAbsentResult(ExprId expr, const State& frame) {
  const auto is_excused = [&](const FieldPath& field) {
    return field.In(EventOf(frame)) != nullptr || IsOfResult(field, frame);
  };
  return IsResultUnknown(frame) && AbsentField(expr, frame) != nullptr &&
         std::ranges::all_of(KnownOf(expr).uses->fields, is_excused);
}

State MappedStates::Make(const State& state, State frame) const {
  for (const std::uint32_t slot : state_slots_) frame[slot] = state[uses_.SpecSlot(slot)];
  return frame;
}

// Literals and sets of them, also under a name. Other constants may be too large to evaluate.
bool MappedStates::IsFixedValue(ExprId expr) const {
  const Expr& e = module_->expr(expr);
  const auto are_fixed = [&] { return std::ranges::all_of(e.operands, [&](ExprId one) { return IsFixedValue(one); }); };
  switch (e.kind) {
    case ExprKind::kString:
    case ExprKind::kInt:
    case ExprKind::kBool: return true;
    case ExprKind::kSetEnumeration: return are_fixed();
    case ExprKind::kBuiltin: return (e.builtin == Builtin::kLogWord || e.builtin == Builtin::kLogNull) && are_fixed();
    case ExprKind::kConstant: {
      const resolve::Replacement* const given = module_->Replaces(e.constant);
      return e.operands.empty() && (given == nullptr || given->term);
    }
    case ExprKind::kApply:
      return e.operands.empty() && !module_->spec->definition(e.definition).is_recursive &&
             !module_->overrides.contains(e.definition.index) && IsFixedValue(module_->Body(e.definition));
    default: return false;
  }
}

const MappedStates::Known& MappedStates::KnownOf(ExprId expr) {
  Known& known = known_[expr.index];
  if (known.uses != nullptr) return known;
  known.uses = &uses_.Of(expr);
  if (IsFixedValue(expr)) {
    eval::Result<Value> value = evaluator_.Evaluate(expr);
    if (value.ok()) known.literal = std::move(value.value());
  }
  const Expr& e = module_->expr(expr);
  if (!IsBuiltin(e, Builtin::kMatches) || module_->Replaces(e.builtin, e.is_instanced) != nullptr) return known;
  const std::optional<FieldPath>& field = KnownOf(e.operands[0]).uses->path;
  const Value& text = KnownOf(e.operands[1]).literal;
  if (!evaluator_.uses_caches() || !field || text.kind() != eval::ValueKind::kString) return known;
  const eval::TextPattern& pattern = eval::TextPattern::Of(text.symbol().text());
  if (pattern.is_literal() && pattern.error().empty()) known.search = {&*field, text.symbol().text()};
  return known;
}

const Value* MappedStates::Lookup(ExprId expr, const State& frame) {
  const Known& known = KnownOf(expr);
  if (!known.literal.is_unset()) return &known.literal;
  return known.uses->path ? known.uses->path->In(EventOf(frame)) : nullptr;
}

const FieldPath* MappedStates::AbsentField(ExprId expr, const State& frame) {
  for (const FieldPath& field : KnownOf(expr).uses->fields) {
    if (field.In(EventOf(frame)) == nullptr) return &field;
  }
  return nullptr;
}

eval::Status MappedStates::CheckOwnValues(ExprId expr, const State& state) {
  for (const std::uint32_t slot : KnownOf(expr).uses->own) {
    if (!eval::Same(state[slot], Value::String(kNoValueYet))) continue;
    return eval::EvalError{eval::ErrorKind::kUnassigned,
                           "the mapping's variable " + module_->spec->variables[slot].name + " has no value yet",
                           module_->expr(expr).span,
                           "give it its first value in LogInit",
                           {}};
  }
  return std::nullopt;
}

const FieldPath* MappedStates::FieldOfError(const eval::EvalError& error, ExprId expr, const State& frame) {
  if (error.kind != eval::ErrorKind::kOutsideDomain) return nullptr;
  const auto is_there = [&](const tla::Span& span) {
    return span.file == error.span.file && span.line == error.span.line && span.column == error.span.column;
  };
  for (const FieldPath& field : KnownOf(expr).uses->fields) {
    if (field.In(EventOf(frame)) != nullptr) continue;
    if (is_there(field.span) || std::ranges::any_of(field.inner_spans, is_there)) return &field;
  }
  return nullptr;
}

eval::EvalError MappedStates::NullError(ExprId expr) const {
  return {eval::ErrorKind::kType,
          "this value of the line is null, or has a null in it",
          module_->expr(expr).span,
          "test for it: compare it with LogNull of the module Kelpie",
          {}};
}

ExprId MappedStates::FindNull(ExprId expr, const State& frame) {
  const Expr& e = module_->expr(expr);
  const Uses& uses = *KnownOf(expr).uses;
  // The second is what `2 \in DOMAIN v` has become (word_rewriting.h).
  const bool is_test = IsBuiltin(e, {Builtin::kDomain, Builtin::kEquivalent});
  if (!uses.reads_event || is_test) return {};
  if (uses.is_of_event()) {
    const eval::Result<Value> value = evaluator_.Evaluate(expr, &frame, &frame);
    if (value.ok()) return HasLogNull(value.value()) ? expr : ExprId();
  }
  if (!e.bounds.empty() || e.kind == ExprKind::kLet) return {};  // its parts have free names
  if (e.kind == ExprKind::kIf) {
    const eval::Result<bool> test = evaluator_.Holds(e.operands[0], &frame, &frame);
    if (test.ok()) return FindNull(e.operands[test.value() ? 1 : 2], frame);
  }
  ExprId found;
  resolve::ForEachPart(e, [&](ExprId part) { found = found.is_valid() ? found : FindNull(part, frame); });
  return found;
}

eval::Result<Value> MappedStates::Evaluate(ExprId expr, const State& before, const State& after) {
  const Value* const known = Lookup(expr, before);
  if (known != nullptr && !refuses_nulls_) return *known;
  if (eval::Status error = CheckOwnValues(expr, before)) return std::move(*error);
  eval::Result<Value> value = known != nullptr ? *known : evaluator_.Evaluate(expr, &before, &after);
  if (value.ok() && refuses_nulls_ && KnownOf(expr).uses->reads_event && HasLogNull(value.value()))
    return IsResultUnknown(before) ? eval::Result<Value>(Value::Unset()) : NullError(expr);
  if (value.ok()) return value;
  const FieldPath* const absent = FieldOfError(value.error(), expr, before);
  if (absent == nullptr) return value;
  if (IsOfResult(*absent, before)) return Value::Unset();
  return AbsentFieldError(*absent);
}

eval::Result<bool> MappedStates::Holds(ExprId expr, const State& before, const State& after) {
  if (eval::Status error = CheckOwnValues(expr, before)) return std::move(*error);
  eval::Result<bool> holds = evaluator_.Holds(expr, &before, &after);
  if (!holds.ok() && !KnownOf(expr).uses->reads_state()) holds = CompareAnyKinds(expr, before, holds.error());
  if (refuses_nulls_ && !(holds.ok() && holds.value())) {
    const ExprId null = FindNull(expr, before);
    if (null.is_valid()) return IsResultUnknown(before) ? eval::Result<bool>(true) : NullError(null);
  }
  if (holds.ok()) return holds;
  if (IsEmptyChoice(holds.error())) return false;
  const FieldPath* const absent = FieldOfError(holds.error(), expr, before);
  if (absent == nullptr) return holds;
  if (IsOfResult(*absent, before)) return true;
  return AbsentFieldError(*absent);
}

// The truth of =, #, \in or \notin, also under ~, whose operands the evaluator has refused to compare.
eval::Result<bool> MappedStates::CompareAnyKinds(ExprId expr, const State& frame, eval::EvalError refusal) {
  const Expr& e = module_->expr(expr);
  if (refusal.kind != eval::ErrorKind::kIncomparable || e.kind != ExprKind::kBuiltin) return refusal;
  if (e.builtin == Builtin::kNot) {
    eval::Result<bool> inner = CompareAnyKinds(e.operands[0], frame, std::move(refusal));
    return inner.ok() ? eval::Result<bool>(!inner.value()) : inner;
  }
  if (!IsComparison(e)) return refusal;
  const bool is_equation = IsEquation(e);
  const bool is_positive = IsPositive(e);
  const eval::Result<Value> left = Evaluate(e.operands[0], frame, frame);
  if (!left.ok()) return left.error();
  const Expr& set = module_->expr(e.operands[1]);
  const auto is_left = [&](const Value& value) { return eval::Same(left.value(), value); };
  if (!is_equation && set.kind == ExprKind::kSetEnumeration) {  // its elements may be of different kinds, too
    for (const ExprId element : set.operands) {
      const eval::Result<Value> value = Evaluate(element, frame, frame);
      if (!value.ok()) return value.error();
      if (is_left(value.value())) return is_positive;
    }
    return !is_positive;
  }
  const eval::Result<Value> right = Evaluate(e.operands[1], frame, frame);
  if (!right.ok()) {
    const bool is_infinite = !is_equation && right.error().kind == eval::ErrorKind::kNotEnumerable;
    return is_infinite && left.value().is_scalar() ? eval::Result<bool>(!is_positive) : refusal;
  }
  if (is_equation) return is_left(right.value()) == is_positive;
  if (!right.value().is_set()) return refusal;
  return std::ranges::any_of(right.value().items(), is_left) == is_positive;
}

bool MappedStates::Compare(ExprId expr, bool is_equation, const Value& left, const Value& right) {
  constexpr std::size_t kElementsMax = 64;  // in a larger set no element is looked for that is written alike
  const bool is_equal = is_equation ? eval::Same(left, right) : right.Contains(left);
  Known& known = known_[expr.index];
  if (known.was_equal || !is_noting_) return is_equal;
  if (is_equal && is_equation) {
    known.was_equal = true;
    comparisons_.push_back({expr, true});
  }
  if (is_equal || known.was_nearly_equal || (!is_equation && right.size() > kElementsMax)) return is_equal;
  for (const Value& other : is_equation ? std::span(&right, 1) : right.items()) {
    if (left.kind() == other.kind() || !AreWrittenAlike(left, other)) continue;
    known.was_nearly_equal = true;
    comparisons_.push_back({expr, false, left, other});
  }
  return false;
}

std::optional<MappedStates::FieldTest> MappedStates::FieldTestOf(ExprId condition) {
  const Expr& e = module_->expr(condition);
  for (std::size_t side = 0; IsComparison(e) && side < (IsEquation(e) ? 2U : 1U); ++side) {
    const std::optional<FieldPath>& field = KnownOf(e.operands[side]).uses->path;
    const Value& fixed = KnownOf(e.operands[1 - side]).literal;
    if (!field || field->names.empty() || fixed.is_unset()) continue;
    if (IsEquation(e)) return FieldTest{&*field, {fixed}, !IsPositive(e)};
    if (fixed.is_set()) return FieldTest{&*field, {fixed.items().begin(), fixed.items().end()}, !IsPositive(e)};
  }
  return std::nullopt;
}

std::optional<bool> MappedStates::DecideWhole(ExprId expr, const State& frame) {
  const Expr& e = module_->expr(expr);
  if (IsBuiltin(e, Builtin::kNot)) {
    const std::optional<bool> inner = DecideWhole(e.operands[0], frame);
    return inner ? std::optional(!*inner) : std::nullopt;
  }
  if (e.kind != ExprKind::kAnd && e.kind != ExprKind::kOr) {
    const std::optional<eval::Result<bool>> holds = Decide(expr, frame);
    return holds && holds->ok() ? std::optional(holds->value()) : std::nullopt;
  }
  const bool deciding = e.kind == ExprKind::kOr;
  std::optional<bool> whole = !deciding;
  for (const ExprId operand : e.operands) {
    const std::optional<bool> one = DecideWhole(operand, frame);
    if (one == deciding) return one;
    if (!one) whole.reset();
  }
  return whole;
}

std::optional<eval::Result<bool>> MappedStates::Decide(ExprId expr, const State& frame) {
  const Expr& e = module_->expr(expr);
  if (IsComparison(e)) {
    const Value* const left = Lookup(e.operands[0], frame);
    const Value* const right = Lookup(e.operands[1], frame);
    if (left != nullptr && right != nullptr && (IsEquation(e) || right->is_set()))
      return Compare(expr, IsEquation(e), *left, *right) == IsPositive(e);
    if (IsEquation(e) && left == nullptr && KnownOf(e.operands[0]).uses->path) return std::nullopt;
  } else if (const TextSearch search = TextSearchOf(expr); search.field != nullptr) {
    const Value* const value = search.field->In(EventOf(frame));
    if (value != nullptr && value->kind() == eval::ValueKind::kString)
      return eval::TextPattern::LiteralOccursIn(search.text, value->symbol().text());
  }
  eval::Result<bool> holds = evaluator_.Holds(expr, &frame, &frame);
  if (!holds.ok()) holds = CompareAnyKinds(expr, frame, holds.error());
  if (holds.ok()) return holds;
  const eval::ErrorKind kind = holds.error().kind;
  const bool may_be_field = kind == eval::ErrorKind::kOutsideDomain || kind == eval::ErrorKind::kType;
  if (may_be_field && AbsentField(expr, frame) != nullptr) return std::nullopt;
  return holds;
}

std::unique_ptr<FormulaInspector> MappedStates::MakeInspector() const {
  std::vector<FormulaInspector::Sources> sources(module_->spec->variables.size(), FormulaInspector::kBound);
  for (const std::uint32_t slot : state_slots_) sources[slot] = FormulaInspector::kState;
  for (const std::uint32_t slot : uses_.SlotsOf(UseFinder::Slot::kEvent)) sources[slot] = FormulaInspector::kLine;
  return std::make_unique<FormulaInspector>(*module_, constants_, evaluator_.options(), std::move(sources), unfolded_);
}

FalseFormula MappedStates::Explain(ExprId expr, const State& before, const State& after) {
  const std::unique_ptr<FormulaInspector> inspector = MakeInspector();
  inspector->SetStates(before, after);
  FalseFormula found = DescribeFormula(*inspector, expr);
  found.is_guard = !KnownOf(expr).uses->reads_next();
  const auto existential = std::ranges::find(existentials_, expr, &MappingFormula::Existential::leaf);
  if (existential != existentials_.end()) found.candidates = RankValues(*existential, before, after);
  return found;
}

Candidates MappedStates::RankValues(const MappingFormula::Existential& formula, State before, State after) {
  const Expr& membership = module_->expr(formula.membership);
  const eval::Result<Value> set = Evaluate(membership.operands[1], before, after);
  if (!set.ok() || !set.value().is_set()) return {};
  CandidateRanking ranking(*this, membership.span);
  for (const Value& element : set.value().items()) {
    before[formula.slot] = after[formula.slot] = element;
    for (const ExprId conjunct : formula.conjuncts) ranking.Test(conjunct, before, after);
    ranking.Add(element);
  }
  Candidates found = ranking.candidates();
  if (found.nearest.empty()) return found;
  // The nearest candidate also gets the values inside each false conjunct that is no equation.
  before[formula.slot] = after[formula.slot] = found.nearest.front().value;
  std::vector<Candidates::Difference>& differences = found.nearest.front().differences;
  for (const ExprId conjunct : formula.conjuncts) {
    auto at = std::ranges::find(differences, module_->expr(conjunct).span, &Candidates::Difference::span);
    if (at == differences.end()) continue;
    const FalseFormula why = Explain(conjunct, before, after);
    const FalseFormula::Cause* const inner = eval::DecidingCause(why.causes);
    std::set<std::uint32_t> names;
    for (const auto& part : inner != nullptr ? inner->parts : why.parts) {
      const auto e = std::ranges::find(module_->spec->exprs, part.span, &Expr::span);
      if (e != module_->spec->exprs.end() && e->kind == resolve::ExprKind::kLocal &&
          !names.insert(e->local.index).second)
        continue;
      if (!eval::Same(part.value, before[formula.slot]))
        at = differences.insert(at + 1, {part.span, "", part.value, Value::Unset()});
    }
  }
  return found;
}

}  // namespace kelpie::observe
