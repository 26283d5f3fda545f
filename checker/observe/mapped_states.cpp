#include "checker/observe/mapped_states.h"

#include <algorithm>
#include <utility>

#include "checker/observe/candidate_ranking.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using eval::State;
using eval::Value;
using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;

eval::EvalError UnsupportedForm(std::string message, const tla::Span& span, std::string hint) {
  return {eval::ErrorKind::kUnsupported, std::move(message), span, std::move(hint), {}};
}

eval::EvalError AbsentFieldError(const FieldPath& field) {
  const std::string last(field.names.back().symbol().text());
  FieldPath record = field;
  record.names.pop_back();
  const std::string owner = record.names.empty() ? "event" : "event." + record.Text();
  return {eval::ErrorKind::kOutsideDomain,
          "the line has no field " + field.Text(),
          field.span,
          "if the field is optional, test for it: \"" + last + "\" \\in DOMAIN " + owner,
          {}};
}

MappedStates::MappedStates(std::shared_ptr<const Program> module, UseFinder uses, std::uint32_t result_slot,
                           std::vector<MappingFormula::Existential> existentials, eval::ConstantValues constants,
                           const eval::EvalOptions& options)
    : module_(std::move(module)),
      uses_(std::move(uses)),
      evaluator_(module_, std::move(constants), options),
      event_slot_(uses_.SlotsOf(UseFinder::Slot::kEvent).front()),
      result_slot_(result_slot),
      existentials_(std::move(existentials)),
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
  const auto is_field = [&](const Value& name) { return eval::Same(name, absent.names.front()); };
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

const MappedStates::Known& MappedStates::KnownOf(ExprId expr) {
  Known& known = known_[expr.index];
  if (known.uses != nullptr) return known;
  known.uses = &uses_.Of(expr);
  const ExprKind kind = module_->expr(expr).kind;
  if (kind == ExprKind::kString || kind == ExprKind::kInt || kind == ExprKind::kBool) {
    eval::Result<Value> value = evaluator_.Evaluate(expr);
    if (value.ok()) known.literal = std::move(value.value());
  }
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

eval::Result<Value> MappedStates::Evaluate(ExprId expr, const State& before, const State& after) {
  if (const Value* const value = Lookup(expr, before)) return *value;
  if (eval::Status error = CheckOwnValues(expr, before)) return std::move(*error);
  eval::Result<Value> value = evaluator_.Evaluate(expr, &before, &after);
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
  const bool is_equation = e.builtin == Builtin::kEqual || e.builtin == Builtin::kNotEqual;
  if (!is_equation && e.builtin != Builtin::kIn && e.builtin != Builtin::kNotIn) return refusal;
  const bool is_positive = e.builtin == Builtin::kEqual || e.builtin == Builtin::kIn;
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

std::optional<eval::Result<bool>> MappedStates::Decide(ExprId expr, const State& frame) {
  const Expr& e = module_->expr(expr);
  if (e.kind == ExprKind::kBuiltin && (e.builtin == Builtin::kEqual || e.builtin == Builtin::kNotEqual)) {
    const Value* const left = Lookup(e.operands[0], frame);
    const Value* const right = Lookup(e.operands[1], frame);
    if (left != nullptr && right != nullptr) return eval::Same(*left, *right) == (e.builtin == Builtin::kEqual);
    if (left == nullptr && KnownOf(e.operands[0]).uses->path) return std::nullopt;
  }
  eval::Result<bool> holds = evaluator_.Holds(expr, &frame, &frame);
  if (!holds.ok()) holds = CompareAnyKinds(expr, frame, holds.error());
  if (holds.ok()) return holds;
  const eval::ErrorKind kind = holds.error().kind;
  const bool may_be_field = kind == eval::ErrorKind::kOutsideDomain || kind == eval::ErrorKind::kType;
  if (may_be_field && AbsentField(expr, frame) != nullptr) return std::nullopt;
  return holds;
}

FalseFormula MappedStates::Explain(ExprId expr, const State& before, const State& after) {
  FalseFormula found{module_->expr(expr).span, !KnownOf(expr).uses->reads_next(), {}};
  AddParts(expr, before, after, false, found.parts);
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
  return ranking.candidates();
}

bool MappedStates::FindPlace(ExprId id, const State& before, const State& after, eval::ConjunctValue::Part& part) {
  const Expr& e = module_->expr(id);
  if (e.kind == ExprKind::kVariable) {
    part.variable = module_->spec->variables[e.variable.index].name;
    return KnownOf(id).uses->reads_state();
  }
  if (e.kind != ExprKind::kField && e.kind != ExprKind::kFunctionApply) return false;
  if (!FindPlace(e.operands[0], before, after, part)) return false;
  if (e.kind == ExprKind::kField) {
    part.path.push_back(Value::String(e.text));
    return true;
  }
  eval::Result<Value> argument = evaluator_.Evaluate(e.operands[1], &before, &after);
  if (argument.ok()) part.path.push_back(std::move(argument.value()));
  return argument.ok();
}

// Places of the states, bound variables and fields of the event, outermost first. Names that a quantifier inside the
// formula binds have no value here.
void MappedStates::AddParts(ExprId id, const State& before, const State& after, bool is_primed,
                            std::vector<eval::ConjunctValue::Part>& parts) {
  constexpr std::size_t kPartsMax = 24;  // more of them help nobody read a report
  const Expr& e = module_->expr(id);
  if (parts.size() >= kPartsMax || e.kind == ExprKind::kLet) return;
  if (e.kind == ExprKind::kPrime) return AddParts(e.operands[0], after, after, true, parts);
  const bool is_place = e.kind == ExprKind::kField || e.kind == ExprKind::kFunctionApply ||
                        e.kind == ExprKind::kConstant ||
                        (e.kind == ExprKind::kVariable && e.variable.index != event_slot_);
  if (is_place && e.span.is_known()) {
    eval::Result<Value> value = evaluator_.Evaluate(id, &before, &after);
    if (value.ok()) {
      eval::ConjunctValue::Part part{.span = e.span, .value = std::move(value.value())};
      part.is_primed = is_primed && KnownOf(id).uses->reads_state();
      if (!FindPlace(id, before, after, part)) part.variable.clear();
      parts.push_back(std::move(part));
      if (e.kind == ExprKind::kFunctionApply) AddParts(e.operands[1], before, after, is_primed, parts);
      // The whole record of which a bound variable's field is compared.
      const bool is_bound = e.kind == ExprKind::kField && !KnownOf(e.operands[0]).uses->bound.empty();
      if (is_bound) AddParts(e.operands[0], before, after, is_primed, parts);
      return;
    }
  }
  resolve::ForEachPart(e, [&](ExprId part) { AddParts(part, before, after, is_primed, parts); });
}

}  // namespace kelpie::observe
