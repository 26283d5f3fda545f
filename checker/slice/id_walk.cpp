#include "checker/slice/id_walk.h"

#include <algorithm>
#include <utility>

#include "checker/eval/scoped_value.h"
#include "checker/slice/stuttering.h"
#include "checker/slice/unread_variables.h"
#include "tla/resolve/builtins.h"

namespace kelpie::slice {

using observe::UseFinder;
using resolve::Builtin;
using resolve::ExprKind;

namespace {

bool HasRegister(Builtin builtin) {
  return builtin == Builtin::kTlcGet || builtin == Builtin::kTlcSet || builtin == Builtin::kTlcGetAndSet ||
         builtin == Builtin::kTlcGetOrDefault || builtin == Builtin::kTrace;
}

std::vector<std::string> FieldNamesOf(const resolve::Expr& e) {
  if (e.fields.empty()) return TupleNames(e.operands.size());
  std::vector<std::string> names(e.fields.size());
  std::ranges::transform(e.fields, names.begin(), StringLiteral);
  return names;
}

std::vector<resolve::LocalId> ParametersOf(const resolve::Definition& definition) {
  std::vector<resolve::LocalId> locals(definition.parameters.size());
  std::ranges::transform(definition.parameters, locals.begin(), &resolve::Parameter::local);
  return locals;
}

}  // namespace

bool IsThisEntity(const resolve::ResolvedSpec& spec, DefinitionId id) {
  return id.is_valid() && spec.definition(id).module == "KelpieEntities" && spec.definition(id).name == "ThisEntity";
}

void IdWalk::Restart() {
  state_.Restart();
  visit_count_ = 0;
}

Sort IdWalk::FormulaOf(ExprId id, Role role) {
  state_.role = role;
  state_.is_split = role == Role::kRule;
  return formulas_.AsFormula(Visit(id), id);
}

// --- expressions

Sort IdWalk::VisitVariable(ExprId id, std::uint32_t slot) {
  const UseFinder* const uses = state_.uses();
  if (uses != nullptr && uses->KindOf(slot) == UseFinder::Slot::kEvent)
    return {.term = state_.terms.Named(program_.spec->variables[slot].name), .reads_line = true};
  // In a check of the whole log, what a rule reads there may come from the line of another id.
  if (state_.role == Role::kRule && !is_primed_ && !state_.IsOfSpec(slot)) state_.LearnRead(slot);
  if (state_.IsUnread(slot) && !is_frame_ && state_.role != Role::kInit && state_.role != Role::kEntityStart)
    state_.RefuseUnread(id);
  const Shape& shape = state_.shapes()[slot];
  Sort sort{.shape = shape, .term = state_.terms.Variable(slot), .is_spread = shape.has_id(), .reads = {slot}};
  sort.variable = slot;
  // A variable of the mapping exists once for each id.
  if (!state_.IsOfSpec(slot) && !sort.is_spread) sort.choices.insert(Sort::kFreeChoice);
  return sort;
}

Sort IdWalk::VisitWith(bool& flag, ExprId id) {
  const eval::ScopedValue is_set(flag, true);
  return Visit(id);
}

// An operator about which nothing is known computes data from data.
Sort IdWalk::VisitOpaque(ExprId id, const Expr& e) {
  Sort data;
  std::vector<Sort> operators;
  for (const resolve::Bound& bound : e.bounds) {
    if (bound.set.is_valid()) parts_.Join(data, parts_.AsData(Visit(bound.set), id), id);
    for (const resolve::LocalId local : bound.locals) state_.locals[local] = data;
  }
  for (Sort& operand : VisitAll(e.operands)) {
    if (operand.kind == Sort::Kind::kOperator) {
      operators.push_back(std::move(operand));
    } else {
      parts_.Join(data, parts_.AsData(operand, id), id);
    }
  }
  constexpr std::size_t kArityMax = 8;
  for (const Sort& op : operators)
    parts_.Join(data, parts_.AsData(ApplyOperator(id, op, std::vector(kArityMax, data)), id), id);
  return data;
}

std::optional<Sort> IdWalk::VisitCollectionOperator(ExprId id, const Expr& e) {
  const auto value = [&](std::size_t i) { return parts_.AsValue(Visit(e.operands[i]), id); };
  const auto binary = [&](auto rule) {
    const Sort left = value(0);
    return rule(left, value(1));
  };
  switch (e.builtin) {
    case Builtin::kUnion2:
    case Builtin::kIntersect:
    case Builtin::kSetMinus:
    case Builtin::kMergeFunctions:
    case Builtin::kBagAdd:
    case Builtin::kBagRemove:
      return binary([&](const Sort& a, const Sort& b) { return parts_.Combine(e.builtin, a, b, id); });
    case Builtin::kMakeFunction:
      return binary([&](const Sort& a, const Sort& b) { return parts_.Singleton(a, b, id); });
    case Builtin::kRestrict: return binary([&](const Sort& a, const Sort& b) { return parts_.Restrict(a, b, id); });
    case Builtin::kPowerSet: return parts_.PowerSet(value(0));
    case Builtin::kDomain:
    case Builtin::kBagToSet: return parts_.Domain(value(0));
    case Builtin::kEmptyBag: return parts_.ListedSet({}, id);
    case Builtin::kSetToBag: return parts_.BagOf(value(0), id);
    case Builtin::kBagIn:
      return binary(
          [&](const Sort& element, const Sort& bag) { return formulas_.In(element, parts_.Domain(bag), id); });
    case Builtin::kCopiesIn:
      return binary([&](const Sort& element, const Sort& bag) { return parts_.Index(bag, element, id).Plain(); });
    case Builtin::kIsABag: {
      const Sort bag = value(0);
      return bag.is_spread ? formulas_.Each(bag, id) : bag.Plain();
    }
    case Builtin::kRange: return parts_.Range(value(0), position_ == Position::kSubset, id);
    case Builtin::kBagCardinality:
    case Builtin::kCardinality: return parts_.AsLocal(value(0), id).Plain();
    case Builtin::kIsFiniteSet: return value(0).Plain();
    case Builtin::kBigUnion:
      if (program_.expr(e.operands[0]).kind != ExprKind::kSetMap) return std::nullopt;
      return binders_.Image(id, program_.expr(e.operands[0]), true, position_ == Position::kSubset);
    default: return std::nullopt;
  }
}

Sort IdWalk::VisitBuiltin(ExprId id, const Expr& e) {
  if (const resolve::Replacement* const replacement = program_.Replaces(e.builtin, e.is_instanced))
    return Replaced(id, *replacement, VisitAll(e.operands));
  if (std::optional<Sort> formula = VisitUnread(id, e)) return std::move(*formula);
  if (std::optional<Sort> value = VisitCollectionOperator(id, e)) return std::move(*value);
  const auto operand = [&](std::size_t i) { return Visit(e.operands[i]); };
  const auto relate = [&](Sort (FormulaRules::*relation)(const Sort&, const Sort&, ExprId)) {
    const std::vector<Sort> sides = VisitAll(e.operands);
    return (formulas_.*relation)(sides[0], sides[1], id);
  };
  switch (e.builtin) {
    case Builtin::kNot: return formulas_.Not(operand(0), id);
    case Builtin::kImplies: {
      const Sort negation = formulas_.Not(operand(0), id);
      const Sort conclusion = operand(1);
      if (!negation.is_data()) return formulas_.Or({negation, parts_.AsData(conclusion, id)}, id, true);
      Sort implication = Choose(negation, {e.operands[1], {}}, {conclusion, {}}, id);
      implication.term = Disjunction(negation.term, conclusion.term);
      return implication;
    }
    case Builtin::kEqual: return relate(&FormulaRules::Equal);
    case Builtin::kNotEqual: return relate(&FormulaRules::Unequal);
    case Builtin::kIn: return relate(&FormulaRules::In);
    case Builtin::kNotIn: return formulas_.Not(relate(&FormulaRules::In), id);
    case Builtin::kSubsetEq: {
      const Sort subset = Visit(e.operands[0], Position::kSubset);
      return formulas_.Included(subset, operand(1), id);
    }
    case Builtin::kRepeat: {
      const Sort least = parts_.AsData(operand(1), id);
      const Sort counts = parts_.Joined(least, parts_.AsData(operand(2), id), id);
      Sort steps = formulas_.And(operand(0), counts, id);
      if (counts.key && steps.has_two_ids()) state_.RefuseTwoIds(id);
      if (std::ranges::any_of(steps.branches, [](const Branch& one) { return one.batch.is_valid(); }))
        MarkChoice(steps, id);
      steps.term = Term::kUnknown;
      return steps;
    }
    default: break;
  }
  if (HasRegister(e.builtin)) state_.Refuse(id, "depends on the steps of all ids", kCheckWhole);
  Sort data = VisitOpaque(id, e);
  if (resolve::IsDraw(e.builtin)) data.choices.insert(Sort::kFreeChoice);
  return data;
}

std::optional<Sort> IdWalk::VisitUnread(ExprId id, const Expr& e) {
  const auto slot = state_.is_step() ? AssignedVariable(program_, e) : TypedVariable(program_, e);
  if (!slot || !state_.IsUnread(*slot) || state_.IsOwn(id)) return std::nullopt;
  if (!state_.is_step()) return Sort();
  // A slice has to compute the same inputs, so that it meets the same errors and breaks the same type.
  for (const ExprId input : InputsOf(program_, e)) (void)parts_.AsLocal(Visit(input), input);
  return Sort{.assigned = {*slot}};
}

Sort IdWalk::VisitChoice(ExprId id, const std::vector<resolve::CaseArm>& arms) {
  Sort guards;
  std::vector<ExprId> texts;
  std::vector<Term> truths;
  for (const resolve::CaseArm& arm : arms) {
    const Sort guard = arm.guard.is_valid() ? parts_.AsData(Visit(arm.guard), arm.guard) : Sort{.term = Term::kTrue};
    parts_.Join(guards, guard, id);
    texts.push_back(arm.value);
    truths.push_back(guard.term);
  }
  const std::vector<Sort> values = VisitAll(texts);
  Sort chosen = Choose(guards, texts, values, id);
  std::set<Term> terms;
  for (std::size_t i = 0; i < values.size() && (i == 0 || truths[i - 1] != Term::kTrue); ++i) {
    if (truths[i] != Term::kFalse) terms.insert(chosen.is_spread ? values[i].rest() : values[i].term);
  }
  chosen.term = terms.size() == 1 ? *terms.begin() : Term::kUnknown;
  return chosen;
}

// An invalid arm is TRUE.
Sort IdWalk::Choose(const Sort& guards, const std::vector<ExprId>& arms, const std::vector<Sort>& values, ExprId id) {
  if (std::ranges::any_of(values, [](const Sort& one) { return one.shape.has_id(); }))
    return parts_.OneOf(guards, values, id);
  Sort formula = formulas_.And(guards, formulas_.Or(values, id, false), id);
  if (formula.is_data()) formula.shape = parts_.OneOf({}, values, id).shape;
  if (formula.has_two_ids()) {
    if (guards.key) state_.Refuse(id, "lets one id decide what happens to another one", kTwoIdsCure);
    if (state_.role == Role::kRule && !guards.choices.empty()) state_.Refuse(id, kCommonChoice, kLogChoice);
    if (!state_.is_split) projector_.Project(arms, values);
  }
  if (!guards.choices.empty()) MarkChoice(formula, id);
  return formula;
}

Sort IdWalk::VisitSquare(ExprId id, const Expr& e) {
  Sort action = Visit(e.operands[0]);
  const Sort subscript = VisitWith(is_frame_, e.operands[1]);
  if (state_.role == Role::kProperty && !subscript.is_spread) (void)Visit(e.operands[1]);  // there it is a read
  if (state_.role != Role::kProperty || !subscript.is_spread)
    return formulas_.Or({action, formulas_.Equal(formulas_.Prime(subscript, id), subscript, id)}, id, true);
  // A step of one id changes the subscript, and the action is then asked of all others too.
  Slots covered;
  for (std::vector<const Sort*> open = {&subscript}; !open.empty();) {
    const Sort& one = *open.back();
    open.pop_back();
    if (one.variable) covered.insert(*one.variable);
    for (std::size_t i = 0; one.is_tuple && i < one.items.size(); ++i) open.push_back(&one.items[i]);
  }
  const StutteringProof proof = std::ranges::includes(covered, action.reads)
                                    ? ProveForStuttering(program_, e.operands[0])
                                    : StutteringProof::kNotProved;
  if (proof != StutteringProof::kProved) {
    state_.Refuse(id,
                  proof == StutteringProof::kTooLarge
                      ? "is too large for the proof, which reads at most 2,000 formulas of an action property"
                      : "may be false for one id because another one takes a step",
                  "write \\A k \\in Id : [][A(k)]_<<x[k], y[k]>>, with the entries of that id as the subscript");
  }
  action.term = Term::kUnknown;
  return action;
}

Sort IdWalk::VisitEnabled(ExprId id, const Expr& e) {
  Sort action = formulas_.AsFormula(Visit(e.operands[0]), id);
  for (Branch& branch : action.branches) branch.frame = {};
  action.primed.clear();
  return parts_.AsData(action, id).Plain();
}

bool IdWalk::NoteIfTick(ExprId id, const Sort& factor, const std::vector<Sort>& factors) {
  const auto has_ids = [](const Sort& one) {
    return one.key || std::ranges::any_of(one.branches, [](const Branch& b) { return b.key || b.batch.is_valid(); });
  };
  const Expr& e = program_.expr(id);
  if (e.kind == ExprKind::kApply && e.operands.empty() && state_.uses()->IsOwn(e.definition) &&
      !program_.spec->definition(e.definition).is_recursive)
    return NoteIfTick(program_.Body(e.definition), factor, factors);
  ExprId& tick = state_.found.tick;
  if (e.kind != ExprKind::kApply || e.operands.size() != 1 || proof_->clock || has_ids(factor) ||
      std::ranges::none_of(factors, has_ids) || (tick.is_valid() && program_.expr(tick).definition != e.definition) ||
      FindClaimed(id, e.definition) == nullptr || !state_.found.global_formulas.contains(id))
    return false;
  if (!tick.is_valid()) tick = id;
  state_.found.ticks.insert(id);
  return true;
}

Sort IdWalk::VisitConjunction(ExprId id, const Expr& e) {
  const std::vector<Sort> parts = VisitAll(e.operands);
  const bool is_rule = state_.role == Role::kRule;
  Sort all{.term = Term::kTrue};
  bool has_choice = false;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const ExprId one = e.operands[i];
    const Sort part = parts[i].is_data() && !parts[i].primed.empty() ? formulas_.AsFormula(parts[i], one) : parts[i];
    if (e.kind == ExprKind::kCompose && is_rule) formulas_.CheckRule(formulas_.AsFormula(part, one));
    if (e.kind == ExprKind::kCompose && !is_rule) state_.Refuse(id, "is several steps in one", kCheckWhole);
    if (e.kind == ExprKind::kCompose && is_rule && NoteIfTick(one, part, parts)) continue;
    has_choice = has_choice || (!part.choices.empty() && !part.has_two_ids() && !part.reads.empty());
    const auto is_compared = [&](std::uint32_t slot) {
      return all.primed.contains(slot) || all.assigned.contains(slot);
    };
    const bool compares_unread =
        std::ranges::any_of(part.assigned, is_compared) ||
        std::ranges::any_of(part.primed, [&](std::uint32_t slot) { return all.assigned.contains(slot); });
    if (e.kind == ExprKind::kAnd && compares_unread) state_.RefuseUnread(id);
    all = formulas_.And(all, part, id);
  }
  if (!all.has_two_ids()) return all;
  const auto has_key = [](const Sort& part) {
    return part.key || std::ranges::any_of(part.branches, [](const Branch& one) { return one.key.has_value(); });
  };
  if (std::ranges::count_if(parts, has_key) > 1) projector_.Project(e.operands, parts);
  if (has_choice && is_rule) state_.Refuse(id, kCommonChoice, kLogChoice);
  for (Branch& branch : all.branches) {
    if (has_choice && branch.second) branch.widened = branch.actions;
  }
  return all;
}

// --- operators

Sort IdWalk::WithLocals(const std::vector<resolve::LocalId>& locals, std::vector<Sort> values, ExprId body,
                        Position position) {
  values.resize(locals.size());
  for (std::size_t i = 0; i < locals.size(); ++i) std::swap(state_.locals[locals[i]], values[i]);
  const eval::ScopedValue scope(state_.scope, locals);
  Sort result = Visit(body, position);
  for (std::size_t i = 0; i < locals.size(); ++i) std::swap(state_.locals[locals[i]], values[i]);
  return result;
}

Sort IdWalk::Replaced(ExprId id, const resolve::Replacement& replacement, const std::vector<Sort>& arguments) {
  if (replacement.definition) return Apply(id, *replacement.definition, arguments);
  Sort data;
  for (const Sort& argument : arguments) parts_.Join(data, parts_.AsData(argument, id), id);
  const std::optional<resolve::ModelTerm>& term = replacement.term;
  if (term && term->elements.empty()) data.shape = Shape::Blank();
  if (term && term->elements.empty() && term->kind == resolve::ModelTerm::Kind::kSet) data.term = Term::kEmpty;
  return data;
}

Sort IdWalk::ApplyOperator(ExprId id, const Sort& op, std::vector<Sort> arguments) {
  if (op.kind != Sort::Kind::kOperator) return Replaced(id, {}, arguments);
  const Expr& e = program_.expr(op.origin);
  if (e.kind == ExprKind::kLambda) return WithLocals(e.bounds[0].locals, std::move(arguments), e.operands[0]);
  if (e.definition.is_valid()) return Apply(id, e.definition, std::move(arguments));
  const resolve::Replacement* const given = program_.Replaces(e.constant);
  Sort result = Replaced(id, given != nullptr ? *given : resolve::Replacement(), arguments);
  if (e.kind == ExprKind::kConstant && arguments.empty() && result.is_data() && result.reads.empty() &&
      result.term == Term::kUnknown)
    result.term = state_.terms.Named(program_.spec->constants[e.constant.index].name);
  return result;
}

// The outer application collects what the body depends on. The result is data.
Sort IdWalk::ApplyRecursive(ExprId id, DefinitionId meant, std::vector<Sort> arguments) {
  const resolve::Definition& definition = program_.spec->definition(meant);
  arguments.resize(definition.parameters.size());
  for (Sort& argument : arguments) {
    // An inner application passes other values.
    if (argument.is_data()) argument.shape = {};
    if (!argument.is_spread) argument.term = Term::kUnknown;
    argument.items.clear();
    argument.is_tuple = false;
  }
  if (entered_.insert(meant).second) {
    const Sort result = WithLocals(ParametersOf(definition), std::move(arguments), definition.body);
    entered_.erase(meant);
    return parts_.AsData(result, id).Plain();
  }
  Sort data;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    const auto facts = [](const Sort& one) {
      return std::tie(one.kind, one.shape, one.key, one.term, one.is_spread, one.is_batched, one.is_batch, one.origin);
    };
    const bool is_same = facts(arguments[i]) == facts(state_.locals[definition.parameters[i].local]);
    parts_.Join(data, is_same ? arguments[i] : parts_.AsData(arguments[i], id), id);
  }
  return data;
}

const program::ActionOperator* IdWalk::FindClaimed(ExprId id, DefinitionId named) const {
  const bool is_claimed = state_.role == Role::kRule && state_.IsOwn(id) && !state_.uses()->IsOwn(named);
  return is_claimed ? spec_->FindClaimable(program_.spec->definition(named).name) : nullptr;
}

// What Next passes an id for is one, even if the action does not read it.
bool IdWalk::NoteIdArguments(ExprId id, DefinitionId named, const std::vector<Sort>& arguments) {
  const program::ActionOperator* const claimed = FindClaimed(id, named);
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    const Sort& argument = arguments[i];
    if (argument.shape.has_id()) {
      IdParameter& parameter = id_parameters_[{program_.Effective(named), i}];
      parameter = {Merge(parameter.shape, argument.shape), parameter.is_batch || argument.is_batch};
    }
    if (claimed == nullptr || !proof_->id_parameters.contains({claimed->definition, i})) continue;
    const IdParameter& wanted = proof_->id_parameters.at({claimed->definition, i});
    const bool is_line_set = argument.is_data() && argument.origin.is_valid() && argument.reads_line;
    if (wanted.is_batch && is_line_set && argument.items.size() != 1 && wanted.shape.Element() == Shape::Id()) {
      state_.LearnLineBatch(argument);
      return false;
    }
    if (wanted.is_batch && argument.is_spread && !argument.is_batch)
      state_.Refuse(id, "has a batch that the line does not list", "pass the set of the line's keys");
    (void)parts_.Fit(argument, wanted.shape, id);
  }
  return true;
}

void IdWalk::NoteAction(ExprId id, DefinitionId named, const std::vector<Sort>& arguments, Sort& result) {
  const bool has_two_ids = result.has_two_ids();
  const program::ActionOperator* const claimed = FindClaimed(id, named);
  for (Branch& branch : result.branches) {
    for (const Sort& one : arguments) {
      if (one.is_batch && !branch.batch.is_valid()) branch.batch = id;
      if (one.is_spread || branch.Has(one.key)) continue;
      if (branch.second || (branch.key && branch.some.is_valid())) state_.RefuseTwoIds(id);
      (branch.key ? branch.second : branch.key) = one.key;
    }
    branch.has_claim = branch.has_claim || claimed != nullptr;
    branch.actions.insert(program_.Effective(named));
    if (claimed != nullptr && branch.global().is_valid()) state_.found.global_formulas.insert(id);
  }
  if (!has_two_ids && result.has_two_ids()) state_.Refuse(id, "has two ids, and no conjunct about both", kTwoIdsCure);
  if (claimed != nullptr && proof_->widened.contains(claimed->definition)) {
    state_.Refuse(id, "is conjoined in Next with a formula about further ids or a shared variable",
                  "claim an action that contains the whole step");
  }
}

Sort IdWalk::Apply(ExprId id, DefinitionId named, std::vector<Sort> arguments) {
  const DefinitionId meant = program_.Effective(named);
  if (IsThisEntity(*program_.spec, meant)) return AllIds();
  if (program_.IsReplacedByValue(named)) {
    resolve::Replacement value = program_.overrides.at(meant.index);
    value.definition.reset();
    return Replaced(id, value, arguments);
  }
  const resolve::Definition& definition = program_.spec->definition(meant);
  if (!NoteIdArguments(id, named, arguments)) return {};
  if (definition.is_recursive) return ApplyRecursive(id, meant, std::move(arguments));
  Sort result = WithLocals(ParametersOf(definition), arguments, definition.body,
                           program_.expr(id).kind == ExprKind::kApply ? position_ : Position::kAny);
  std::erase_if(arguments, [](const Sort& argument) { return !argument.shape.has_id(); });
  for (const Sort& one : arguments) {
    if (!result.has_two_ids() || one.is_spread) continue;
    if (!one.is_id()) state_.RefuseTwoIds(id);
    if (state_.role == Role::kRule && !state_.uses()->IsOwn(named)) state_.found.paired_ids.insert(one.origin);
  }
  if (result.kind == Sort::Kind::kFormula && !result.primed.empty()) NoteAction(id, named, arguments, result);
  return result;
}

// --- the walk

// As MappingFormula expands it.
bool IdWalk::IsSplit(const Expr& e) const {
  switch (e.kind) {
    case ExprKind::kAnd:
    case ExprKind::kOr:
    case ExprKind::kIf:
    case ExprKind::kCase:
    case ExprKind::kLet:
    case ExprKind::kLabel:
    case ExprKind::kExists:
    case ExprKind::kCompose:
    case ExprKind::kSquareAction: return true;
    case ExprKind::kBuiltin: return e.builtin == Builtin::kImplies || e.builtin == Builtin::kRepeat;
    case ExprKind::kApply: return state_.uses() != nullptr && state_.uses()->IsOwn(e.definition);
    default: return false;
  }
}

std::vector<Sort> IdWalk::VisitAll(const std::vector<ExprId>& ids) {
  std::vector<Sort> sorts;
  sorts.reserve(ids.size());
  for (const ExprId id : ids) sorts.push_back(Visit(id));
  return sorts;
}

Sort IdWalk::Visit(ExprId id, Position position) {
  constexpr std::size_t kVisitsMax = 2'000'000;
  constexpr std::size_t kDepthMax = 500;
  if (++visit_count_ > kVisitsMax || depth_ > kDepthMax) {
    state_.Refuse(id, "is part of a formula that is too large for the proof",
                  "at most 2,000,000 expressions, nested at most 500 deep, once the definitions are expanded");
    return {};
  }
  const Expr& e = program_.expr(id);
  if (e.text == kProjected && (e.kind == ExprKind::kIf || e.kind == ExprKind::kBuiltin))
    return Visit(e.operands[e.operands.size() - 2]);
  const eval::ScopedValue is_split(state_.is_split, state_.is_split && IsSplit(e));
  const eval::ScopedValue at_position(position_, position);
  const eval::ScopedValue depth(depth_, depth_ + 1);
  const auto outer = std::exchange(state_.assigned, state_.assigned ? state_.assigned : AssignedVariable(program_, e));
  Sort sort = Dispatch(id, e);
  state_.assigned = outer;
  return state_.IsOwn(id) ? NoteOwn(id, std::move(sort)) : sort;
}

// Of an expression in the text of the mapping.
Sort IdWalk::NoteOwn(ExprId id, Sort sort) {
  MappingProof& found = state_.found;
  const auto has_each = [](const Branch& branch) { return branch.each.is_valid(); };
  // A parameter has another argument in each rule, and that argument is noted instead.
  const bool is_leaf = !IsSplit(program_.expr(id)) && program_.expr(id).kind != ExprKind::kLocal;
  if (state_.role == Role::kRule && is_leaf && std::ranges::any_of(sort.branches, has_each))
    found.global_formulas.insert(id);
  const bool is_of_line = sort.is_data() && !sort.key && sort.reads.empty();
  if (is_of_line) sort.origin = id;
  if (is_of_line && found.line_batches.contains(id)) {
    Sort batch = Collection({.choices = sort.choices}, Shape::SetOf(Shape::Id()), Term::kEmpty, true);
    batch.is_batch = true;
    return batch;
  }
  const auto line_id = found.line_ids.find(id);
  if (line_id == found.line_ids.end()) return sort;
  if (!is_of_line) {
    line_id->second = true;
    (void)parts_.Fit(sort, Shape::Id(), id);
    return sort;
  }
  // Without a step of two ids, all ids of a line have to be its one key.
  const std::optional<observe::FieldPath>& path = state_.uses()->Of(id).path;
  const bool is_field = path && sort.reads_line && proof_->has_two_ids && state_.is_step();
  const Key key = is_field ? projector_.KeyOfField(id, path->Text()) : kLineKey;
  return {.shape = Shape::Id(), .key = key, .term = sort.term, .origin = id};
}

Sort IdWalk::Dispatch(ExprId id, const Expr& e) {
  const auto operand = [&](std::size_t i) { return Visit(e.operands[i]); };
  const auto literal = [&](std::string text) {
    return Sort{.shape = Shape::Blank(), .term = state_.terms.Literal(std::move(text))};
  };
  Sort as_operator{.kind = Sort::Kind::kOperator, .origin = id};
  switch (e.kind) {
    case ExprKind::kBool: return {.shape = Shape::Blank(), .term = e.integer != 0 ? Term::kTrue : Term::kFalse};
    case ExprKind::kInt: return literal(e.text.empty() ? std::to_string(e.integer) : e.text);
    case ExprKind::kString: return literal(StringLiteral(e.text));
    case ExprKind::kVariable: return VisitVariable(id, e.variable.index);
    case ExprKind::kLocal:
    case ExprKind::kAt: return state_.locals[e.local];
    case ExprKind::kConstant:
      if (e.constant == ids_) return AllIds();
      if (e.operands.size() < program_.spec->constants[e.constant.index].arity) return as_operator;
      return ApplyOperator(id, as_operator, VisitAll(e.operands));
    case ExprKind::kApply: return Apply(id, e.definition, VisitAll(e.operands));
    case ExprKind::kApplyLocal: return ApplyOperator(id, Sort(state_.locals[e.local]), VisitAll(e.operands));
    case ExprKind::kOperatorRef:
      return e.definition.is_valid() || e.local == resolve::LocalId() ? as_operator : state_.locals[e.local];
    case ExprKind::kBuiltinRef:
    case ExprKind::kLambda: return as_operator;
    case ExprKind::kBuiltin: return VisitBuiltin(id, e);
    case ExprKind::kLet:
    case ExprKind::kLabel:
    case ExprKind::kAlways: return operand(0);
    case ExprKind::kAnd:
    case ExprKind::kCompose: return VisitConjunction(id, e);
    case ExprKind::kOr: {
      const std::vector<Sort> disjuncts = VisitAll(e.operands);
      Sort any = formulas_.Or(disjuncts, id, true);
      if (any.has_two_ids() && !state_.is_split) projector_.Project(e.operands, disjuncts);
      return any;
    }
    case ExprKind::kIf: return VisitChoice(id, {{e.operands[0], e.operands[1]}, {{}, e.operands[2]}});
    case ExprKind::kCase: return VisitChoice(id, e.arms);
    case ExprKind::kForAll:
    case ExprKind::kExists: return binders_.Quantifier(id, e);
    case ExprKind::kChoose: return binders_.Choose(id, e);
    case ExprKind::kSetFilter: return binders_.Filter(id, e);
    case ExprKind::kSetMap: return binders_.Image(id, e, false, position_ == Position::kSubset);
    case ExprKind::kFunction: return binders_.Function(id, e);
    case ExprKind::kExcept: return binders_.Except(id, e);
    case ExprKind::kSetEnumeration: return parts_.ListedSet(VisitAll(e.operands), id);
    case ExprKind::kRecord:
    case ExprKind::kTuple: {
      Sort made = parts_.Struct(FieldNamesOf(e), VisitAll(e.operands), id);
      made.is_tuple = e.kind == ExprKind::kTuple;
      return made;
    }
    case ExprKind::kRecordSet:
    case ExprKind::kCross: return parts_.StructSet(FieldNamesOf(e), VisitAll(e.operands), id);
    case ExprKind::kFunctionSet: {
      const std::vector<Sort> sets = VisitAll(e.operands);
      return parts_.FunctionSet(sets[0], sets[1], binders_.NameOfDomain(e.operands[0], sets[0]), id);
    }
    case ExprKind::kField: return parts_.Index(operand(0), literal(StringLiteral(e.text)), id);
    case ExprKind::kFunctionApply: {
      const std::vector<Sort> parts = VisitAll(e.operands);
      return parts_.Index(parts[0], parts_.AsValue(parts[1], id), id);
    }
    case ExprKind::kPrime: return formulas_.Prime(VisitWith(is_primed_, e.operands[0]), id);
    case ExprKind::kUnchanged: {
      const eval::ScopedValue in_frame(is_frame_, true);
      const Sort subject = VisitWith(is_primed_, e.operands[0]);
      return formulas_.Equal(formulas_.Prime(subject, id), subject, id);
    }
    case ExprKind::kEnabled: return VisitEnabled(id, e);
    case ExprKind::kSquareAction: return VisitSquare(id, e);
    case ExprKind::kAngleAction: {
      const Sort action = operand(0);
      Sort step = formulas_.And(action, formulas_.Prime(parts_.AsLocal(operand(1), id).Plain(), id), id);
      if (step.has_two_ids()) state_.RefuseTwoIds(id);
      return step;
    }
    default: return VisitOpaque(id, e);
  }
}

}  // namespace kelpie::slice
