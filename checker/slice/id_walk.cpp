#include "checker/slice/id_walk.h"

#include <algorithm>
#include <utility>

#include "checker/slice/stuttering.h"
#include "tla/resolve/builtins.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::slice {

using observe::UseFinder;
using resolve::Builtin;
using resolve::ExprKind;

namespace {

constexpr const char* kCheckWhole = "check a relation between ids on the whole log, with the ids as a constant";

constexpr const char* kTwoIdsCure =
    "a step may have two ids from the line if each of its conjuncts reads only one of them; check any other relation "
    "on the whole log";

constexpr const char* kCommonChoice = "depends on a choice that the ids have in common and the line does not show";
constexpr const char* kLogChoice = "pass it to the action from the line, or decide it with IF";

bool IsDataSort(const Sort& sort) { return sort.kind == Sort::Kind::kData; }
bool IsPointwise(const Sort& sort) { return sort.kind == Sort::Kind::kFunction || sort.kind == Sort::Kind::kSubset; }

Sort AllIds() { return {.kind = Sort::Kind::kSubset, .rest = Sort::kFull}; }

Sort WithKind(Sort sort, Sort::Kind kind, std::uint32_t rest = Sort::kAnything) {
  sort.kind = kind;
  sort.rest = rest;
  return sort;
}

void MarkChoice(Sort& formula, ExprId at) {
  for (Branch& branch : formula.branches) {
    if (!branch.choice.is_valid()) branch.choice = at;
  }
}

bool HasRegister(Builtin builtin) {
  return builtin == Builtin::kTlcGet || builtin == Builtin::kTlcSet || builtin == Builtin::kTlcGetAndSet ||
         builtin == Builtin::kTlcGetOrDefault || builtin == Builtin::kTrace;
}

std::uint32_t RestOf(Builtin builtin, std::uint32_t a, std::uint32_t b) {
  if (builtin == Builtin::kSetMinus) {
    if (a == Sort::kEmpty || b == Sort::kFull) return Sort::kEmpty;
    return b == Sort::kEmpty ? a : Sort::kAnything;
  }
  const std::uint32_t neutral = builtin == Builtin::kUnion2 ? Sort::kEmpty : Sort::kFull;
  const std::uint32_t absorbing = builtin == Builtin::kUnion2 ? Sort::kFull : Sort::kEmpty;
  if (a == absorbing || b == absorbing) return absorbing;
  if (a == neutral) return b;
  return b == neutral || a == b ? a : Sort::kAnything;
}

}  // namespace

bool IsThisEntity(const resolve::ResolvedSpec& spec, DefinitionId id) {
  return id.is_valid() && spec.definition(id).module == "KelpieEntities" && spec.definition(id).name == "ThisEntity";
}

IdWalk::IdWalk(const program::Program& program, std::optional<resolve::ConstantId> ids)
    : program_(program), ids_(ids), kinds_(program.spec->variables.size(), Kind::kData) {}

IdWalk::IdWalk(const program::Program& module, const program::Program& spec, const SpecProof& proof)
    : IdWalk(module, std::nullopt) {
  spec_ = &spec;
  proof_ = &proof;
  uses_.emplace(spec, module);
  for (const std::uint32_t slot : uses_->SlotsOf(UseFinder::Slot::kSpec))
    kinds_[slot] = proof.kinds[uses_->SpecSlot(slot)];
}

void IdWalk::Restart() {
  has_learned_ = false;
  refusal_.reset();
  found_.global_formulas.clear();
  found_.paired_ids.clear();
  found_.projection = {};
  visit_count_ = 0;
}

Sort IdWalk::FormulaOf(ExprId id, Role role) {
  role_ = role;
  is_split_ = role == Role::kRule;
  return AsFormula(Visit(id), id);
}

void IdWalk::Refuse(ExprId id, std::string reason, std::string cure) {
  if (!refusal_) refusal_ = {program_.expr(id).span, std::move(reason), std::move(cure)};
}

bool IdWalk::IsOfSpec(std::uint32_t slot) const {
  return uses_ ? uses_->KindOf(slot) == UseFinder::Slot::kSpec : !program_.IsCarried(slot);
}

void IdWalk::CheckStep(const Branch& branch) {
  if (!branch.key || !branch.global().is_valid()) return;
  if (branch.each.is_valid()) return Refuse(branch.each, "is about all ids, in a step of one id", kCheckWhole);
  Refuse(branch.global(), "changes a variable that all ids share, in a step that depends on one id",
         "only a line of AllEntities may change it; or make it a function over the ids");
}

void IdWalk::CheckRule(const Sort& rule) {
  const auto has_all = [&](const Slots& slots, bool (IdWalk::*is_needed)(std::uint32_t) const) {
    for (std::uint32_t slot = 0; slot < kinds_.size(); ++slot) {
      if ((this->*is_needed)(slot) && !slots.contains(slot)) return false;
    }
    return true;
  };
  for (const Branch& branch : rule.branches) {
    if (branch.some.is_valid())
      Refuse(branch.some, "leaves open which id the line is about", "pass the line's key to the action");
    CheckStep(branch);
    if (!branch.has_claim && branch.prime.is_valid() && !has_all(branch.kept, &IdWalk::IsOfSpec))
      Refuse(branch.prime, "is about a step that any id may take", "name the action, with the line's key");
    if (!branch.global().is_valid()) continue;
    if (branch.choice.is_valid()) {
      Refuse(branch.choice, kCommonChoice, kLogChoice);
    }
    if (branch.has_claim && !has_all(branch.pinned, &IdWalk::IsShared)) {
      Refuse(branch.changes.empty() ? branch.each : branch.changes.begin()->second,
             "is part of a step that leaves the next value of a shared variable open",
             "give it in the rule, as in now' = event.time");
    }
  }
}

// --- conversions

void IdWalk::Join(Sort& sort, const Sort& other, ExprId at) {
  if (other.second || (sort.key && other.key && sort.key != other.key)) Refuse(at, "relates two ids", kTwoIdsCure);
  if (!sort.key) sort.key = other.key;
  sort.DependOn(other);
}

Sort IdWalk::Joined(const Sort& a, const Sort& b, ExprId at) {
  Sort both;
  Join(both, a, at);
  Join(both, b, at);
  return both;
}

Sort IdWalk::AsData(const Sort& sort, ExprId at) {
  Sort data = sort.Plain();
  if (sort.kind == Kind::kId) {
    Refuse(at, "uses an id as a value", "an id may only index a function over the ids, or be in a subset of them");
  } else if (sort.kind != Kind::kData && sort.kind != Kind::kFormula) {
    Refuse(at, "depends on all ids together", kCheckWhole);
  }
  for (const Branch& branch : sort.branches) {
    if (branch.pointwise().is_valid() || branch.some.is_valid()) Refuse(at, "depends on all ids together", kCheckWhole);
    Join(data, {.key = branch.key, .second = branch.second}, at);
  }
  return data;
}

Sort IdWalk::AsId(const Sort& sort, ExprId at) {
  if (sort.kind == Kind::kId) return sort;
  if (IsDataSort(sort) && sort.origin.is_valid()) {
    has_learned_ = found_.line_ids.try_emplace(sort.origin, false).second || has_learned_;
  } else {
    Refuse(at, "needs an id, and gets another value",
           "an id is a variable that is bound to the set of ids, or a value of the line that a rule passes as it is");
  }
  return {.kind = Kind::kId, .key = kLineKey};
}

Sort IdWalk::AsPointwise(const Sort& sort, Kind kind, ExprId at) {
  if (sort.kind == kind) return sort;
  Sort made = WithKind(sort.Plain(), kind);
  if (kind == Kind::kSubset && sort.is_listed_set) {
    made.rest = Sort::kEmpty;
    for (const Sort& item : sort.items) Join(made, AsId(item, at), at);
  } else if (IsDataSort(sort) && sort.variable && !(uses_ && IsOfSpec(*sort.variable)) &&
             kinds_[*sort.variable] == Kind::kData) {
    kinds_[*sort.variable] = kind;
    has_learned_ = true;
  } else {
    Refuse(at,
           kind == Kind::kSubset ? "mixes ids with a set that is not made of the set of ids"
                                 : "needs a function over all ids, and gets another value",
           "a variable or constant with ids is a subset of the set of ids, or a function over all of it");
  }
  return made;
}

Sort IdWalk::AsFormula(Sort sort, ExprId at) {
  if (sort.kind == Kind::kFormula) return sort;
  Sort formula = WithKind(AsData(sort, at), Kind::kFormula);
  Branch& branch = formula.branches.emplace_back(Branch{.key = std::exchange(formula.key, std::nullopt)});
  for (const std::uint32_t slot : formula.primed) {
    if (IsOfSpec(slot)) branch.prime = at;
    const bool relates_ids = kinds_[slot] == Kind::kData && remembered_.contains(slot);
    if (IsShared(slot) || relates_ids) branch.changes.emplace(slot, at);
  }
  return formula;
}

Sort IdWalk::ElementOf(const Sort& subset) {
  return {.kind = Kind::kId, .key = subset.rest == Sort::kEmpty && subset.key ? subset.key : ++key_count_};
}

// --- formulas

Sort IdWalk::And(const Sort& a, const Sort& b, ExprId at) {
  const bool has_two_ids = is_step() && a.key && b.key && a.key != b.key;
  if (IsDataSort(a) && IsDataSort(b) && !has_two_ids) return Joined(a, b, at);
  const Sort left = AsFormula(a, at);
  const Sort right = AsFormula(b, at);
  Sort both = WithKind(Joined(left, right, at), Kind::kFormula);
  for (const Branch& one : left.branches) {
    for (const Branch& other : right.branches) {
      Branch branch = Conjoin(one, other);
      const auto adds_id = [](const Branch& more, const Branch& known) {
        return known.key && !(known.Has(more.key) && known.Has(more.second));
      };
      const bool is_pair = adds_id(one, other) && adds_id(other, one);
      if (is_pair && (!is_step() || branch.some.is_valid() || one.second || other.second))
        Refuse(branch.some.is_valid() ? branch.some : at, "relates two ids", kTwoIdsCure);
      AddBranch(std::move(branch), both.branches);
    }
  }
  return both;
}

// `is_choice`: more than one disjunct may be true.
Sort IdWalk::Or(std::vector<Sort> disjuncts, ExprId at, bool is_choice) {
  Sort any;
  const auto keyed = std::ranges::find_if(disjuncts, [](const Sort& one) { return one.key.has_value(); });
  const auto is_alike = [&](const Sort& one) {
    return IsDataSort(one) && (!is_step() || !one.key || one.key == keyed->key);
  };
  if (std::ranges::all_of(disjuncts, is_alike)) {
    for (const Sort& one : disjuncts) Join(any, one, at);
    return any;
  }
  any.kind = Kind::kFormula;
  std::size_t common_count = 0;
  bool is_split = false;
  for (Sort& disjunct : disjuncts) {
    Sort formula = AsFormula(std::move(disjunct), at);
    any.DependOn(formula);
    bool is_common = false;
    for (Branch& branch : formula.branches) {
      is_common = is_common || branch.pointwise().is_valid() || !branch.pinned.empty();
      is_split = is_split || (is_split_ && (branch.has_claim || branch.each.is_valid() || branch.second));
      AddBranch(std::move(branch), any.branches);
    }
    common_count += is_common ? 1 : 0;
  }
  // The mapping refuses a line about several ids that two of its branches take.
  if (!is_choice || is_split) return any;
  if (common_count > (any.choices.empty() ? 1 : 0)) MarkChoice(any, at);
  if (role_ == Role::kRule && any.has_two_ids()) Refuse(at, kCommonChoice, kLogChoice);
  return any;
}

Sort IdWalk::Each(const Sort& sort, ExprId at) {
  Sort formula = AsFormula(sort.Plain(), at);
  formula.branches.front().each = at;
  if (!sort.choices.empty()) MarkChoice(formula, at);
  return formula;
}

Sort IdWalk::Not(const Sort& sort, ExprId at) {
  if (sort.has_two_ids() && sort.reads.empty() && program_.expr(at).builtin == Builtin::kNotEqual)
    return sort;  // a # b
  Sort rest = sort;
  const auto is_some = [](const Branch& one) { return one.some.is_valid() && !one.pointwise().is_valid(); };
  const bool has_some = std::erase_if(rest.branches, is_some) > 0;
  return has_some ? Each(AsData(rest, at), at) : AsData(rest, at);
}

Sort IdWalk::Prime(Sort sort, ExprId at) {
  sort.primed.insert(sort.reads.begin(), sort.reads.end());
  for (Sort& item : sort.items) item = Prime(std::move(item), at);
  if (sort.kind != Kind::kFormula) return sort;
  for (Branch& branch : sort.branches) branch.pinned.clear();
  return And(sort, sort.Plain(), at);
}

void IdWalk::NotePin(const Sort& variable, const Sort& value, Sort& equation, ExprId at) {
  if (!variable.variable) return;
  const std::uint32_t slot = *variable.variable;
  const bool is_next = !variable.primed.empty() && value.primed.empty();
  const bool is_kept = is_next && value.variable == slot;
  const bool is_of_role = role_ == Role::kInit          ? !value.reads_line && !value.reads.contains(slot)
                          : role_ == Role::kEntityStart ? value.reads_line
                                                        : role_ == Role::kRule && is_next;
  const bool is_pinned = is_of_role && IsShared(slot) && !value.key && value.choices.empty();
  if (!is_kept && !is_pinned) return;
  equation = AsFormula(std::move(equation), at);
  Branch& branch = equation.branches.front();
  if (is_pinned) branch.pinned.insert(slot);
  if (!is_kept) return;
  branch.kept.insert(slot);
  branch.framed.insert(slot);
  branch.changes.erase(slot);
}

Sort IdWalk::Equal(const Sort& a, const Sort& b, ExprId at) {
  Sort equation;
  if (a.is_tuple && b.is_tuple && a.items.size() == b.items.size()) {
    for (std::size_t i = 0; i < a.items.size(); ++i) equation = And(equation, Equal(a.items[i], b.items[i], at), at);
    return equation;
  }
  if (a.kind == Kind::kId || b.kind == Kind::kId) {
    const Sort left = AsId(a, at);
    const Sort right = AsId(b, at);
    Sort same = And(left.Plain(), right.Plain(), at);
    if (same.has_two_ids() && role_ == Role::kRule) found_.paired_ids.insert({left.origin, right.origin});
    return same;
  }
  if (IsPointwise(a) || IsPointwise(b)) {
    const Kind kind = IsPointwise(a) ? a.kind : b.kind;
    const Sort left = AsPointwise(a, kind, at);
    const Sort right = AsPointwise(b, kind, at);
    const bool is_frame = left.rest == right.rest && left.rest < Sort::kEmpty;
    const bool has_two_ids = right.second && is_frame && left.variable && !IsOwn(at);
    equation = Joined(left, has_two_ids ? right.Plain() : right, at);
    if (left.rest != right.rest || left.rest == Sort::kAnything) return Each(equation, at);
    if (left.rest >= Sort::kEmpty) return equation;
    equation = AsFormula(std::move(equation), at);
    Branch& branch = equation.branches.front();
    branch.frame = at;
    if (left.primed.contains(left.rest) != right.primed.contains(left.rest)) branch.framed = {left.rest};
    branch.second = right.second;
    if (has_two_ids && role_ == Role::kRule && !equation.choices.empty()) Refuse(at, kCommonChoice, kLogChoice);
    if (!equation.choices.empty()) MarkChoice(equation, at);
  } else {
    equation = Joined(AsData(a, at), AsData(b, at), at);
  }
  NotePin(a, b, equation, at);
  NotePin(b, a, equation, at);
  return equation;
}

Sort IdWalk::Included(const Sort& a, const Sort& b, ExprId at) {
  if (IsDataSort(a) && IsDataSort(b)) return Joined(a, b, at);
  const Sort left = AsPointwise(a, Kind::kSubset, at);
  const Sort both = Joined(left, AsPointwise(b, Kind::kSubset, at), at);
  return left.rest == Sort::kEmpty ? both : Each(both, at);
}

Sort IdWalk::In(const Sort& element, const Sort& set, ExprId at) {
  if (set.kind == Kind::kFunctions) return Each(Joined(AsPointwise(element, Kind::kFunction, at), set, at), at);
  if (set.kind == Kind::kSubsets) return Included(element, WithKind(set, Kind::kSubset, set.rest), at);
  if (set.kind == Kind::kSubset || element.kind == Kind::kId) {
    const Sort subset = AsPointwise(set, Kind::kSubset, at);
    return Joined(AsId(element, at), subset, at);
  }
  return Joined(AsData(element, at), AsData(set, at), at);
}

// --- values

Sort IdWalk::Combine(Builtin builtin, const Sort& a, const Sort& b, ExprId at) {
  if (IsDataSort(a) && IsDataSort(b)) return Joined(a, b, at);
  const Sort left = AsPointwise(a, Kind::kSubset, at);
  const Sort right = AsPointwise(b, Kind::kSubset, at);
  return WithKind(Joined(left, right, at), Kind::kSubset, RestOf(builtin, left.rest, right.rest));
}

Sort IdWalk::Index(const Sort& function, const Sort& index, ExprId at) {
  if (function.kind != Kind::kFunction && index.kind != Kind::kId)
    return Joined(AsData(function, at), AsData(index, at), at);
  const Sort entries = AsPointwise(function, Kind::kFunction, at);
  return Joined(entries, AsId(index, at), at);
}

Sort IdWalk::VisitVariable(std::uint32_t slot) const {
  if (uses_ && uses_->KindOf(slot) == UseFinder::Slot::kEvent) return {.reads_line = true};
  Sort sort{.kind = kinds_[slot], .reads = {slot}, .rest = slot, .variable = slot};
  // A variable of the mapping exists once for each id.
  if (!IsOfSpec(slot) && IsDataSort(sort)) sort.choices.insert(Sort::kFreeChoice);
  return sort;
}

Sort IdWalk::VisitUnderPrime(ExprId id) {
  const bool was_primed = std::exchange(is_primed_, true);
  Sort sort = Visit(id);
  is_primed_ = was_primed;
  return sort;
}

// An operator about which nothing is known computes data from data.
Sort IdWalk::VisitOpaque(ExprId id, const Expr& e) {
  Sort data;
  std::vector<Sort> operators;
  for (const resolve::Bound& bound : e.bounds) {
    if (bound.set.is_valid()) Join(data, AsData(Visit(bound.set), id), id);
    for (const resolve::LocalId local : bound.locals) locals_[local] = data;
  }
  for (Sort& operand : VisitAll(e.operands)) {
    if (operand.kind == Kind::kOperator) {
      operators.push_back(std::move(operand));
    } else {
      Join(data, AsData(operand, id), id);
    }
  }
  constexpr std::size_t kArityMax = 8;
  for (const Sort& op : operators) Join(data, AsData(ApplyOperator(id, op, std::vector(kArityMax, data)), id), id);
  return data;
}

Sort IdWalk::VisitList(ExprId id, const Expr& e) {
  Sort list{.is_listed_set = e.kind == ExprKind::kSetEnumeration, .is_tuple = e.kind == ExprKind::kTuple};
  list.items = VisitAll(e.operands);
  const bool has_id = std::ranges::count(list.items, Kind::kId, &Sort::kind) > 0;
  for (const Sort& item : list.items) Join(list, list.is_tuple == has_id ? AsData(item, id) : item, id);
  if (list.is_listed_set && has_id) return AsPointwise(list, Kind::kSubset, id);
  if (list.is_tuple && !std::ranges::all_of(list.items, IsDataSort)) list.kind = Kind::kTuple;
  return list;
}

Sort IdWalk::VisitBuiltin(ExprId id, const Expr& e) {
  if (const resolve::Replacement* const replacement = program_.Replaces(e.builtin, e.is_instanced))
    return Replaced(id, *replacement, VisitAll(e.operands));
  const auto operand = [&](std::size_t i) { return Visit(e.operands[i]); };
  const auto relate = [&](Sort (IdWalk::*relation)(const Sort&, const Sort&, ExprId)) {
    const std::vector<Sort> sides = VisitAll(e.operands);
    return (this->*relation)(sides[0], sides[1], id);
  };
  switch (e.builtin) {
    case Builtin::kNot: return Not(operand(0), id);
    case Builtin::kImplies: {
      const Sort negation = Not(operand(0), id);
      if (!IsDataSort(negation)) return Or({negation, AsData(operand(1), id)}, id, true);
      return Choose(negation, {e.operands[1], {}}, id);
    }
    case Builtin::kEqual: return relate(&IdWalk::Equal);
    case Builtin::kNotEqual: return Not(relate(&IdWalk::Equal), id);
    case Builtin::kIn: return relate(&IdWalk::In);
    case Builtin::kNotIn: return AsData(relate(&IdWalk::In), id);
    case Builtin::kSubsetEq: return relate(&IdWalk::Included);
    case Builtin::kUnion2:
    case Builtin::kIntersect:
    case Builtin::kSetMinus: {
      const std::vector<Sort> sides = VisitAll(e.operands);
      return Combine(e.builtin, sides[0], sides[1], id);
    }
    case Builtin::kPowerSet: {
      const Sort set = operand(0);
      return set.kind == Kind::kSubset ? WithKind(set.Plain(), Kind::kSubsets, set.rest) : AsData(set, id);
    }
    case Builtin::kDomain: {
      const Sort function = operand(0);
      return function.kind == Kind::kFunction ? AllIds() : AsData(function, id);
    }
    case Builtin::kIsFiniteSet: {
      const Sort set = operand(0);
      return set.kind == Kind::kSubset ? set.Plain() : AsData(set, id);
    }
    case Builtin::kRepeat: {
      const Sort counts = Joined(AsData(operand(1), id), AsData(operand(2), id), id);
      Sort steps = And(operand(0), counts, id);
      if (counts.key && steps.has_two_ids()) Refuse(id, "relates two ids", kTwoIdsCure);
      return steps;
    }
    default: break;
  }
  if (HasRegister(e.builtin)) Refuse(id, "depends on the steps of all ids", kCheckWhole);
  Sort data = VisitOpaque(id, e);
  if (resolve::IsDraw(e.builtin)) data.choices.insert(Sort::kFreeChoice);
  return data;
}

Sort IdWalk::VisitChoice(ExprId id, const std::vector<resolve::CaseArm>& arms) {
  Sort guards;
  std::vector<ExprId> values;
  for (const resolve::CaseArm& arm : arms) {
    if (arm.guard.is_valid()) Join(guards, AsData(Visit(arm.guard), arm.guard), id);
    values.push_back(arm.value);
  }
  return Choose(guards, values, id);
}

// An invalid arm is TRUE.
Sort IdWalk::Choose(const Sort& guards, const std::vector<ExprId>& arms, ExprId id) {
  const std::vector<Sort> values = VisitAll(arms);
  if (const auto pointwise = std::ranges::find_if(values, IsPointwise); pointwise != values.end()) {
    const Kind kind = pointwise->kind;
    Sort chosen = WithKind(guards, kind, AsPointwise(values.front(), kind, id).rest);
    for (const Sort& value : values) {
      const Sort one = AsPointwise(value, kind, id);
      Join(chosen, one, id);
      if (one.rest != chosen.rest) chosen.rest = Sort::kAnything;
    }
    return chosen;
  }
  Sort formula = And(guards, Or(values, id, false), id);
  if (formula.has_two_ids()) {
    if (guards.key) Refuse(id, "lets one id decide what happens to another one", kTwoIdsCure);
    if (role_ == Role::kRule && !guards.choices.empty()) Refuse(id, kCommonChoice, kLogChoice);
    if (!is_split_) Project(arms, values);
  }
  if (!guards.choices.empty()) MarkChoice(formula, id);
  return formula;
}

// Binds the variables one by one, from that local of that bound.
Sort IdWalk::VisitQuantifier(ExprId id, const Expr& e, std::size_t bound, std::size_t local) {
  if (bound == e.bounds.size()) return Visit(e.operands[0]);
  const resolve::Bound& binder = e.bounds[bound];
  if (local == binder.locals.size()) return VisitQuantifier(id, e, bound + 1, 0);
  const resolve::LocalId name = binder.locals[local];
  const bool is_exists = e.kind == ExprKind::kExists;
  const Sort set = binder.set.is_valid() ? Visit(binder.set) : Sort();
  const bool is_over_ids = set.kind == Kind::kSubset && !binder.is_tuple;
  Sort element = is_over_ids ? ElementOf(set) : AsData(set, id);
  if (is_exists && !is_over_ids) element.choices.insert(name.index);
  locals_[name] = element;
  scope_.push_back(name);
  Sort body = VisitQuantifier(id, e, bound, local + 1);
  scope_.pop_back();
  body.choices.erase(name.index);
  if (!is_over_ids || element.key == set.key) {
    for (Branch& branch : body.branches) {
      if (!is_exists) branch.pinned = branch.kept = {};  // the set may be empty
      if (!is_exists && branch.some.is_valid()) Refuse(id, "relates two ids", kTwoIdsCure);
    }
    Sort whole = And(set.Plain(), IsDataSort(body) ? body : AsFormula(std::move(body), id), id);
    if (set.key && whole.has_two_ids()) Refuse(id, "relates two ids", kTwoIdsCure);
    return whole;
  }
  if (!is_exists) {
    Sort claim = Joined(element, AsData(body, id), id);
    claim.key.reset();
    return Each(Joined(claim, set, id), id);
  }
  Sort formula = AsFormula(And(set.rest == Sort::kFull ? set.Plain() : Joined(set, element, id), body, id), id);
  for (Branch& branch : formula.branches) {
    if (!branch.Has(element.key)) continue;
    branch.some = id;
    if (!branch.second) continue;
    found_.projection.sets.insert(binder.set);
    if (!body.has_two_ids() || (set.key && !set.reads.empty())) Refuse(id, "relates two ids", kTwoIdsCure);
  }
  return formula;
}

// [j \in Id |-> IF j = k THEN e ELSE f[j]] is an EXCEPT. `each`: j.
std::optional<Sort> IdWalk::VisitUpdate(ExprId id, const Expr& e, const Sort& each) {
  const resolve::LocalId name = e.bounds[0].locals[0];
  const auto is_name = [&](ExprId one) {
    return program_.expr(one).kind == ExprKind::kLocal && program_.expr(one).local == name;
  };
  const Expr& body = program_.expr(e.operands[0]);
  if (body.kind != ExprKind::kIf) return std::nullopt;
  const Expr& test = program_.expr(body.operands[0]);
  const Expr& other = program_.expr(body.operands[2]);
  if (!IsBuiltin(test, Builtin::kEqual) || std::ranges::count_if(test.operands, is_name) != 1 ||
      other.kind != ExprKind::kFunctionApply || !is_name(other.operands[1]))
    return std::nullopt;
  const Sort index = AsId(Visit(test.operands[is_name(test.operands[0]) ? 1 : 0]), body.operands[0]);
  const Sort function = AsPointwise(Visit(other.operands[0]), Kind::kFunction, body.operands[2]);
  if (index.key == each.key) return std::nullopt;
  locals_[name] = index;
  const Sort entry = Joined(index, AsData(Visit(body.operands[1]), id), id);
  return WithKind(Joined(function, entry, id), Kind::kFunction, function.rest);
}

// [k \in Id |-> e] and {k \in S : P}.
Sort IdWalk::VisitConstructor(ExprId id, const Expr& e) {
  const resolve::Bound& bound = e.bounds[0];
  if (e.bounds.size() > 1 || bound.locals.size() > 1 || bound.is_tuple) return VisitOpaque(id, e);
  const Sort set = Visit(bound.set);
  if (set.kind != Kind::kSubset) {
    const Sort element = locals_[bound.locals[0]] = AsData(set, id);
    return Joined(element, AsData(Visit(e.operands[0]), id), id);
  }
  const bool is_function = e.kind == ExprKind::kFunction;
  if (is_function && (set.rest != Sort::kFull || set.key))
    Refuse(id, "is a function over only some of the ids", "make it one over all, with a value for an absent id");
  const Sort each = locals_[bound.locals[0]] = ElementOf(set);
  if (std::optional<Sort> update = is_function ? VisitUpdate(id, e, each) : std::nullopt) return std::move(*update);
  Sort entry = AsData(Visit(e.operands[0]), id);
  if (entry.key == each.key) entry.key.reset();
  return WithKind(Joined(set, entry, id), is_function ? Kind::kFunction : Kind::kSubset,
                  set.rest == Sort::kEmpty ? Sort::kEmpty : Sort::kAnything);
}

Sort IdWalk::VisitExcept(ExprId id, const Expr& e) {
  const Sort function = Visit(e.operands[0]);
  Sort changed = function.Plain();
  for (const resolve::ExceptUpdate& update : e.updates) {
    Sort entry = Index(function, Visit(update.path[0]), id);
    for (std::size_t i = 1; i < update.path.size(); ++i) Join(entry, AsData(Visit(update.path[i]), id), id);
    entry.DependOn(changed);
    if (function.kind != Kind::kFunction) Join(entry, changed, id);
    locals_[update.at_local] = entry;
    Join(entry, AsData(Visit(update.value), id), id);
    if (is_step() && function.kind == Kind::kFunction && changed.key && changed.key != entry.key &&
        changed.second.value_or(entry.key.value_or(0)) == entry.key)
      changed.second = std::exchange(entry.key, std::nullopt);
    Join(changed, entry, id);
  }
  return function.kind == Kind::kFunction ? WithKind(changed, Kind::kFunction, function.rest) : changed;
}

Sort IdWalk::VisitSquare(ExprId id, const Expr& e) {
  Sort action = Visit(e.operands[0]);
  const Sort subscript = Visit(e.operands[1]);
  if (role_ != Role::kProperty || IsDataSort(subscript))
    return Or({action, Equal(Prime(subscript, id), subscript, id)}, id, true);
  // A step of one id changes the subscript, and the action is then asked of all others too.
  Slots covered;
  for (std::vector<const Sort*> open = {&subscript}; !open.empty();) {
    const Sort& one = *open.back();
    open.pop_back();
    if (one.variable) covered.insert(*one.variable);
    for (std::size_t i = 0; one.is_tuple && i < one.items.size(); ++i) open.push_back(&one.items[i]);
  }
  if (!std::ranges::includes(covered, action.reads) || !HoldsOfStuttering(program_, e.operands[0])) {
    Refuse(id, "may be false for one id because another one takes a step",
           "write \\A k \\in Id : [][A(k)]_<<x[k], y[k]>>, with the entries of that id as the subscript");
  }
  return action;
}

Sort IdWalk::VisitEnabled(ExprId id, const Expr& e) {
  Sort action = AsFormula(Visit(e.operands[0]), id);
  for (Branch& branch : action.branches) branch.frame = {};
  action.primed.clear();
  return AsData(action, id);
}

// --- operators

Sort IdWalk::WithLocals(const std::vector<resolve::LocalId>& locals, std::vector<Sort> values, ExprId body) {
  values.resize(locals.size());
  for (std::size_t i = 0; i < locals.size(); ++i) std::swap(locals_[locals[i]], values[i]);
  const std::vector<resolve::LocalId> outer = std::exchange(scope_, locals);
  Sort result = Visit(body);
  scope_ = outer;
  for (std::size_t i = 0; i < locals.size(); ++i) std::swap(locals_[locals[i]], values[i]);
  return result;
}

Sort IdWalk::Replaced(ExprId id, const resolve::Replacement& replacement, std::vector<Sort> arguments) {
  if (replacement.definition) return Apply(id, *replacement.definition, std::move(arguments));
  Sort data;
  for (const Sort& argument : arguments) Join(data, AsData(argument, id), id);
  const std::optional<resolve::ModelTerm>& term = replacement.term;
  data.is_listed_set = term && term->kind == resolve::ModelTerm::Kind::kSet && term->elements.empty();
  return data;
}

Sort IdWalk::ApplyOperator(ExprId id, const Sort& op, std::vector<Sort> arguments) {
  if (op.kind != Kind::kOperator) return Replaced(id, {}, std::move(arguments));
  const Expr& e = program_.expr(op.origin);
  if (e.kind == ExprKind::kLambda) return WithLocals(e.bounds[0].locals, std::move(arguments), e.operands[0]);
  if (e.definition.is_valid()) return Apply(id, e.definition, std::move(arguments));
  const auto given = program_.model->constants.find(e.constant);
  return Replaced(id, given != program_.model->constants.end() ? given->second : resolve::Replacement(),
                  std::move(arguments));
}

// The outer application collects what the body depends on.
Sort IdWalk::Reenter(ExprId id, const resolve::Definition& definition, const std::vector<Sort>& arguments) {
  Sort data;
  for (std::size_t i = 0; i < std::min(arguments.size(), definition.parameters.size()); ++i) {
    const Sort& outer = locals_[definition.parameters[i].local];
    const bool is_same = arguments[i].kind == outer.kind && arguments[i].key == outer.key &&
                         arguments[i].rest == outer.rest && arguments[i].origin == outer.origin;
    Join(data, is_same ? arguments[i] : AsData(arguments[i], id), id);
  }
  return data;
}

const program::ActionOperator* IdWalk::FindClaimed(ExprId id, DefinitionId named) const {
  const bool is_claimed = role_ == Role::kRule && IsOwn(id) && !uses_->IsOwn(named);
  return is_claimed ? spec_->FindClaimable(program_.spec->definition(named).name) : nullptr;
}

// What Next passes an id for is one, even if the action does not read it.
void IdWalk::NoteIdArguments(ExprId id, DefinitionId named, std::vector<Sort>& arguments) {
  const program::ActionOperator* const claimed = FindClaimed(id, named);
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    if (arguments[i].kind == Kind::kId) id_parameters_.emplace(program_.Effective(named), i);
    if (claimed != nullptr && proof_->id_parameters.contains({claimed->definition, i}))
      arguments[i] = AsId(arguments[i], id);
  }
}

void IdWalk::NoteAction(ExprId id, DefinitionId named, Sort& result) {
  const program::ActionOperator* const claimed = FindClaimed(id, named);
  if (claimed != nullptr && proof_->widened.contains(claimed->definition)) {
    Refuse(id, "is conjoined in Next with a formula about further ids or a shared variable",
           "claim an action that contains the whole step");
  }
  for (Branch& branch : result.branches) {
    branch.has_claim = branch.has_claim || claimed != nullptr;
    branch.actions.insert(program_.Effective(named));
    if (claimed != nullptr && branch.global().is_valid()) found_.global_formulas.insert(id);
  }
}

Sort IdWalk::Apply(ExprId id, DefinitionId named, std::vector<Sort> arguments) {
  const DefinitionId meant = program_.Effective(named);
  if (IsThisEntity(*program_.spec, meant)) return AllIds();
  if (program_.IsReplacedByValue(named)) {
    resolve::Replacement value = program_.overrides.at(meant.index);
    value.definition.reset();
    return Replaced(id, value, std::move(arguments));
  }
  const resolve::Definition& definition = program_.spec->definition(meant);
  if (definition.is_recursive && !entered_.insert(meant).second) return Reenter(id, definition, arguments);
  std::vector<resolve::LocalId> parameters;
  for (const resolve::Parameter& parameter : definition.parameters) parameters.push_back(parameter.local);
  NoteIdArguments(id, named, arguments);
  std::vector<Sort> ids = arguments;
  std::erase_if(ids, [](const Sort& argument) { return argument.kind != Kind::kId; });
  Sort result = WithLocals(parameters, std::move(arguments), definition.body);
  if (definition.is_recursive) {
    entered_.erase(meant);
    return AsData(result, id);
  }
  const bool has_two_ids = result.has_two_ids();
  for (const Sort& one : ids) {
    if (has_two_ids && role_ == Role::kRule && !uses_->IsOwn(named)) found_.paired_ids.insert(one.origin);
  }
  if (result.kind != Kind::kFormula || result.primed.empty()) return result;
  for (Branch& branch : result.branches) {
    for (const Sort& one : ids) {
      if (branch.Has(one.key)) continue;
      if (branch.second || (branch.key && branch.some.is_valid())) Refuse(id, "relates two ids", kTwoIdsCure);
      (branch.key ? branch.second : branch.key) = one.key;
    }
  }
  if (!has_two_ids && result.has_two_ids()) Refuse(id, "has two ids, and no conjunct about both", kTwoIdsCure);
  NoteAction(id, named, result);
  return result;
}

// --- steps of two ids

void IdWalk::ProjectPart(ExprId id, const Sort& formula) {
  Key key;
  const Branch& first = formula.branches.front();
  bool is_plain = true;
  for (const Branch& branch : formula.branches) {
    if (branch.key && !branch.some.is_valid() && std::exchange(key, branch.key).value_or(*branch.key) != branch.key)
      return Refuse(id, "relates two ids", kTwoIdsCure);
    if (branch.global().is_valid()) CheckStep(branch);
    is_plain = is_plain && !branch.has_claim && !branch.is_frame_mixed && branch.framed == first.framed &&
               !branch.global().is_valid();
  }
  if (!key) return;
  const auto names_key = [&](resolve::LocalId local) {
    return locals_[local].kind == Kind::kId && locals_[local].key == key;
  };
  const auto local = std::ranges::find_if(scope_, names_key);
  Projection::Part part{.framed = first.framed};
  if (IsOwn(id) && uses_ && fields_.contains(key)) {
    part.field = fields_[key];
  } else if (!IsOwn(id) && local != scope_.end()) {
    part.local = *local;
  } else {
    is_plain = false;
  }
  if (!is_plain || found_.projection.parts.try_emplace(id, part).first->second != part) {
    Refuse(id, "cannot be separated from the part of the step that is about the other id",
           "write the step as one action, with both ids as parameters and each conjunct about one of them");
  }
}

void IdWalk::Project(const std::vector<ExprId>& operands, const std::vector<Sort>& sorts) {
  for (std::size_t i = 0; i < sorts.size(); ++i) {
    if (!sorts[i].has_two_ids()) {
      ProjectPart(operands[i], AsFormula(sorts[i], operands[i]));
    } else if (!std::ranges::all_of(sorts[i].branches, [](const Branch& one) { return one.second.has_value(); }) &&
               is_split_) {
      Refuse(operands[i], "is about two ids only at times", "write a rule of its own for each case");
    }
  }
}

Sort IdWalk::VisitConjunction(ExprId id, const Expr& e) {
  const std::vector<Sort> parts = VisitAll(e.operands);
  Sort all;
  bool has_choice = false;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const ExprId one = e.operands[i];
    const Sort part = IsDataSort(parts[i]) && !parts[i].primed.empty() ? AsFormula(parts[i], one) : parts[i];
    if (e.kind == ExprKind::kCompose && role_ == Role::kRule) CheckRule(AsFormula(part, one));
    if (e.kind == ExprKind::kCompose && role_ != Role::kRule) Refuse(id, "is several steps in one", kCheckWhole);
    has_choice = has_choice || (!part.choices.empty() && !part.has_two_ids() && !part.reads.empty());
    all = And(all, part, id);
  }
  if (!all.has_two_ids()) return all;
  const auto has_key = [](const Sort& part) {
    return part.key || std::ranges::any_of(part.branches, [](const Branch& one) { return one.key.has_value(); });
  };
  if (std::ranges::count_if(parts, has_key) > 1) Project(e.operands, parts);
  if (has_choice && role_ == Role::kRule) Refuse(id, kCommonChoice, kLogChoice);
  for (Branch& branch : all.branches) {
    if (has_choice && branch.second) branch.widened = branch.actions;
  }
  return all;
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
    case ExprKind::kApply: return uses_ && uses_->IsOwn(e.definition);
    default: return false;
  }
}

std::vector<Sort> IdWalk::VisitAll(const std::vector<ExprId>& ids) {
  std::vector<Sort> sorts;
  sorts.reserve(ids.size());
  for (const ExprId id : ids) sorts.push_back(id.is_valid() ? Visit(id) : Sort());
  return sorts;
}

Sort IdWalk::Visit(ExprId id) {
  constexpr std::size_t kVisitsMax = 2'000'000;
  constexpr std::size_t kDepthMax = 500;
  if (++visit_count_ > kVisitsMax || depth_ > kDepthMax) {
    Refuse(id, "is part of a formula that is too large for the proof",
           "at most 2,000,000 expressions, nested at most 500 deep, once the definitions are expanded");
    return {};
  }
  const Expr& e = program_.expr(id);
  if (e.text == kProjected && (e.kind == ExprKind::kIf || e.kind == ExprKind::kBuiltin))
    return Visit(e.operands[e.operands.size() - 2]);
  const bool was_split = std::exchange(is_split_, is_split_ && IsSplit(e));
  ++depth_;
  Sort sort = Dispatch(id, e);
  --depth_;
  is_split_ = was_split;
  return IsOwn(id) ? NoteOwn(id, std::move(sort)) : sort;
}

// Of an expression in the text of the mapping.
Sort IdWalk::NoteOwn(ExprId id, Sort sort) {
  const Expr& e = program_.expr(id);
  const auto has_each = [](const Branch& branch) { return branch.each.is_valid(); };
  if (role_ == Role::kRule && !IsSplit(e) && std::ranges::any_of(sort.branches, has_each))
    found_.global_formulas.insert(id);
  const auto line_id = found_.line_ids.find(id);
  const bool is_of_line = IsDataSort(sort) && !sort.key && sort.reads.empty();
  if (is_of_line) sort.origin = id;
  // Without a step of two ids, all ids of a line have to be its one key.
  if (is_of_line && sort.reads_line && proof_->has_two_ids && is_step() && uses_->Of(id).path) sort.field = id;
  if (line_id == found_.line_ids.end()) return sort;
  if (!is_of_line) {
    line_id->second = true;
    return AsId(sort, id);
  }
  if (!sort.field.is_valid()) return {.kind = Kind::kId, .key = kLineKey, .origin = id};
  const std::string name = uses_->Of(sort.field).path.value_or(observe::FieldPath()).Text();
  const Key key = field_keys_.try_emplace(name, ++key_count_).first->second;
  fields_.try_emplace(key, sort.field);
  return {.kind = Kind::kId, .key = key, .origin = id};
}

Sort IdWalk::Dispatch(ExprId id, const Expr& e) {
  const auto operand = [&](std::size_t i) { return Visit(e.operands[i]); };
  switch (e.kind) {
    case ExprKind::kVariable:
      // In a check of the whole log, what a rule reads there may come from the line of another id.
      if (role_ == Role::kRule && !is_primed_ && uses_ && !IsOfSpec(e.variable.index))
        has_learned_ = remembered_.insert(e.variable.index).second || has_learned_;
      return VisitVariable(e.variable.index);
    case ExprKind::kLocal:
    case ExprKind::kAt: return locals_[e.local];
    case ExprKind::kConstant: {
      if (e.constant == ids_) return AllIds();
      Sort op{.kind = Kind::kOperator, .origin = id};
      if (e.operands.size() < program_.spec->constants[e.constant.index].arity) return op;
      return ApplyOperator(id, op, VisitAll(e.operands));
    }
    case ExprKind::kApply: return Apply(id, e.definition, VisitAll(e.operands));
    case ExprKind::kApplyLocal: return ApplyOperator(id, Sort(locals_[e.local]), VisitAll(e.operands));
    case ExprKind::kOperatorRef:
      return e.definition.is_valid() || e.local == resolve::LocalId() ? Sort{.kind = Kind::kOperator, .origin = id}
                                                                      : locals_[e.local];
    case ExprKind::kBuiltinRef:
    case ExprKind::kLambda: return {.kind = Kind::kOperator, .origin = id};
    case ExprKind::kBuiltin: return VisitBuiltin(id, e);
    case ExprKind::kLet:
    case ExprKind::kLabel:
    case ExprKind::kAlways: return operand(0);
    case ExprKind::kAnd:
    case ExprKind::kCompose: return VisitConjunction(id, e);
    case ExprKind::kOr: {
      const std::vector<Sort> disjuncts = VisitAll(e.operands);
      Sort any = Or(disjuncts, id, true);
      if (any.has_two_ids() && !is_split_) Project(e.operands, disjuncts);
      return any;
    }
    case ExprKind::kIf: return VisitChoice(id, {{e.operands[0], e.operands[1]}, {{}, e.operands[2]}});
    case ExprKind::kCase: return VisitChoice(id, e.arms);
    case ExprKind::kForAll:
    case ExprKind::kExists: return VisitQuantifier(id, e, 0, 0);
    case ExprKind::kSetEnumeration:
    case ExprKind::kTuple: return VisitList(id, e);
    case ExprKind::kSetFilter:
    case ExprKind::kFunction: return VisitConstructor(id, e);
    case ExprKind::kFunctionSet: {
      const std::vector<Sort> sets = VisitAll(e.operands);
      const bool is_over_ids = sets[0].kind == Kind::kSubset && sets[0].rest == Sort::kFull && !sets[0].key;
      const Sort range = AsData(sets[1], id);
      return is_over_ids ? WithKind(range, Kind::kFunctions) : Joined(AsData(sets[0], id), range, id);
    }
    case ExprKind::kFunctionApply: {
      const std::vector<Sort> parts = VisitAll(e.operands);
      return Index(parts[0], parts[1], id);
    }
    case ExprKind::kExcept: return VisitExcept(id, e);
    case ExprKind::kPrime: return Prime(VisitUnderPrime(e.operands[0]), id);
    case ExprKind::kUnchanged: {
      const Sort subject = VisitUnderPrime(e.operands[0]);
      return Equal(Prime(subject, id), subject, id);
    }
    case ExprKind::kEnabled: return VisitEnabled(id, e);
    case ExprKind::kSquareAction: return VisitSquare(id, e);
    case ExprKind::kAngleAction: {
      Sort step = And(operand(0), Prime(AsData(operand(1), id), id), id);
      if (step.has_two_ids()) Refuse(id, "relates two ids", kTwoIdsCure);
      return step;
    }
    default: return VisitOpaque(id, e);
  }
}

}  // namespace kelpie::slice
