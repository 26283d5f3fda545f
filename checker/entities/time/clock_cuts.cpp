#include "checker/entities/time/clock_cuts.h"

#include <algorithm>
#include <cstdlib>
#include <utility>
#include <vector>

#include "checker/observe/mapping/clock_actions.h"
#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::entities {

using resolve::Builtin;
using resolve::DefinitionId;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::Level;

namespace {

constexpr std::size_t kInlinedExprsMax = 20'000;

bool IsPlainBuiltin(const program::Program& program, const Expr& e, std::initializer_list<Builtin> among) {
  return IsBuiltin(e, among) && program.Replaces(e.builtin, e.is_instanced) == nullptr;
}

// Whether `left < right` and this comparison of them change their truth at the same place.
bool CutsLikeLess(Builtin builtin) { return builtin == Builtin::kLess || builtin == Builtin::kGreaterEqual; }
bool IsEquality(Builtin builtin) { return builtin == Builtin::kEqual || builtin == Builtin::kNotEqual; }

}  // namespace

ClockCuts::ClockCuts(const program::Program& program, eval::ConstantValues constants, std::uint32_t clock)
    : editor_(program),
      constants_(std::move(constants)),
      exprs_max_(program.spec->exprs.size() + kInlinedExprsMax),
      clock_(clock),
      next_(editor_.AddVariable("(next time)", {})) {}

void ClockCuts::AddTick(DefinitionId action) {
  const program::ClaimPaths paths = program::FindClaimPaths(program_, action);
  const ExprId steps = Open(StepsOf(program_.next, action, &paths), Next::kClock);
  cuts_ = Union(cuts_, CutsOf(steps));
  do_ticks_compose_ = do_ticks_compose_ && Composes(steps, false);
}

void ClockCuts::AddEnabled(DefinitionId action) {
  cuts_ = Union(cuts_, CutsOf(Open(StepsOf(program_.next, action, nullptr), Next::kUnknown)));
  do_ticks_compose_ = false;
}

void ClockCuts::AddPredicate(ExprId predicate) {
  const ExprId opened = Open(predicate, Next::kUnknown);
  cuts_ = Union(cuts_, CutsOf(opened));
  do_ticks_compose_ = do_ticks_compose_ && Composes(opened, true);
}

// A formula that cannot see the ticks takes them for stuttering steps.
void ClockCuts::AddTemporal(ExprId formula) {
  if (!ReadsClock(formula)) return;
  cuts_ = Union(cuts_, CutsOf(Open(formula, Next::kUnknown)));
  do_ticks_compose_ = false;
}

void ClockCuts::AddActionProperty(const program::ActionProperty& property) {
  if (!ReadsClock(property.subscript)) return;
  const ExprId action = Open(property.action, Next::kAll);
  const ExprId now = editor_.Variable(clock_, {});
  const ExprId later = editor_.Add(Builtin::kPlus, {now, Number(1)}, {});
  cuts_ = Union(cuts_, If(action, CutsOf(action), editor_.Add(ExprKind::kSetEnumeration, {now, later}, {})));
  do_ticks_compose_ = do_ticks_compose_ && Composes(action, false);
}

void ClockCuts::Compile(const eval::EvalOptions& options) {
  if (cuts_.is_valid()) evaluator_.emplace(editor_.program(), constants_, options);
}

eval::Status ClockCuts::Narrow(eval::State state, TimeInterval& interval) {
  if (!evaluator_) return std::nullopt;
  const std::int64_t now = state[clock_].as_int();
  state.push_back(eval::Value::Int(is_strict_ ? now + 1 : now));
  const eval::Result<eval::Value> cuts = evaluator_->Evaluate(cuts_, &state, &state);
  if (!cuts.ok()) return cuts.error();
  for (const eval::Value& cut : cuts.value().items()) {
    if (!cut.is_int()) continue;  // no clock of 64 bits reaches it
    if (cut.as_int() <= now) interval.low = std::max(interval.low, cut.as_int());
    if (cut.as_int() > now) interval.high = std::min(interval.high, cut.as_int());
  }
  return std::nullopt;
}

ExprId ClockCuts::StepsOf(ExprId id, DefinitionId action, const program::ClaimPaths* tick) {
  Expr e = editor_.expr(id);
  const auto has_action = [&](ExprId part) { return program::MayApply(program_, part, action); };
  if (!has_action(id)) return id;
  if (e.kind == ExprKind::kApply && program_.Effective(e.definition) != program_.Effective(action) && IsInlinable(e))
    return StepsOf(Inline(e), action, tick);
  if (e.kind == ExprKind::kOr) std::erase_if(e.operands, [&](ExprId part) { return !has_action(part); });
  if (e.kind != ExprKind::kOr && e.kind != ExprKind::kAnd && e.kind != ExprKind::kExists) return id;
  std::vector<ExprId> conjuncts;
  if (e.kind == ExprKind::kExists && tick != nullptr) {
    for (const resolve::Bound& bound : std::exchange(e.bounds, {})) {
      const auto time = std::ranges::find_if(
          bound.locals, [&](resolve::LocalId local) { return tick->parameter_of_binder.contains(local.index); });
      const bool is_time = time != bound.locals.end() && !bound.is_tuple && bound.set.is_valid();
      // The tick does not read the variables of other actions; if it does, its cuts have no value.
      if (!is_time && (!bound.set.is_valid() || editor_.expr(bound.set).level != Level::kConstant))
        e.bounds.push_back(bound);
      if (!is_time) continue;
      const ExprId next = editor_.Variable(next_, {});
      conjuncts.push_back(editor_.Add(Builtin::kIn, {editor_.Variable(next_, bound.span), bound.set}, bound.span));
      e.operands[0] = editor_.Substitute(e.operands[0], {.locals = {{time->index, next}}});
    }
  }
  for (ExprId& operand : e.operands) operand = StepsOf(operand, action, tick);
  const bool is_wrapper = e.operands.size() == 1 && e.bounds.empty();
  conjuncts.push_back(is_wrapper ? e.operands[0] : editor_.Add(e));
  return conjuncts.size() == 1 ? conjuncts[0] : editor_.Add(ExprKind::kAnd, std::move(conjuncts), e.span);
}

ExprId ClockCuts::Open(ExprId id, Next next, bool is_primed) {
  Expr e = editor_.expr(id);
  const auto is_inlinable = [&](DefinitionId local) { return observe::HasPlainBody(program_, local); };
  switch (e.kind) {
    case ExprKind::kVariable: return is_primed && e.variable.index == clock_ ? editor_.Variable(next_, e.span) : id;
    case ExprKind::kLet:
      if (!std::ranges::all_of(e.definitions, is_inlinable)) break;
      [[fallthrough]];
    case ExprKind::kLabel: return Open(e.operands[0], next, is_primed);
    case ExprKind::kApply:
      if (IsInlinable(e) && (ReadsClock(id) || program_.let_of.contains(e.definition.index) ||
                             (next != Next::kUnknown && e.level == Level::kAction)))
        return Open(Inline(e), next, is_primed);
      break;
    case ExprKind::kPrime: {
      const Expr& primed = editor_.expr(e.operands[0]);
      const bool is_clock = primed.kind == ExprKind::kVariable && primed.variable.index == clock_;
      if (next == Next::kAll || (next == Next::kClock && is_clock)) return Open(e.operands[0], next, true);
      break;
    }
    case ExprKind::kUnchanged:
      // Keeping the clock disables no action, unless another conjunct primes it, whose cuts have no value.
      if (next == Next::kUnknown && program::IsVariables(program_, e.operands[0]))
        return editor_.Add({.kind = ExprKind::kBool, .level = Level::kAction, .span = e.span, .integer = 1});
      if (next != Next::kAll) break;
      return editor_.Add(Builtin::kEqual, {Open(e.operands[0], next, true), Open(e.operands[0], next)}, e.span);
    default: break;
  }
  const bool is_whole = e.kind == ExprKind::kLet || e.kind == ExprKind::kApply || e.kind == ExprKind::kPrime ||
                        e.kind == ExprKind::kUnchanged || e.kind == ExprKind::kEnabled || e.definition.is_valid() ||
                        e.kind == ExprKind::kSquareAction || e.kind == ExprKind::kAngleAction ||
                        e.kind == ExprKind::kCompose;
  if (is_whole && ReadsClock(id)) return is_primed ? editor_.Add(ExprKind::kPrime, {id}, e.span) : id;
  if (e.kind == ExprKind::kLet) return id;
  resolve::ForEachPart(e, [&](ExprId& part) { part = Open(part, next, is_primed); });
  if (e.level == Level::kAction && !is_whole) e.level = Level::kState;  // Add raises it again if a prime is left
  const ExprId opened = editor_.Add(e);
  const ExprId bounded = IsBuiltin(e, Builtin::kIn) && ReadsClock(opened) ? OpenMembership(e) : ExprId();
  return bounded.is_valid() ? bounded : opened;
}

const resolve::Replacement* ClockCuts::ReplacementOf(const Expr& name) const {
  if (name.kind == ExprKind::kApply && program_.IsReplacedByValue(name.definition))
    return &program_.overrides.at(program_.Effective(name.definition).index);
  if (name.kind != ExprKind::kConstant || constants_.contains(name.constant.index)) return nullptr;
  return program_.Replaces(name.constant);
}

Expr ClockCuts::ResolveSet(Expr set) {
  for (;;) {
    while (set.kind == ExprKind::kApply && IsInlinable(set)) set = Expr(editor_.expr(Inline(set)));
    const resolve::Replacement* const given = ReplacementOf(set);
    if (given == nullptr || given->supplied_by || !set.operands.empty()) return set;
    if (given->builtin) return {.kind = ExprKind::kBuiltin, .builtin = *given->builtin};
    if (!given->definition) return set;
    set = {.kind = ExprKind::kApply, .definition = *given->definition};
  }
}

// As comparisons. Invalid: the set is no interval.
ExprId ClockCuts::OpenMembership(const Expr& e) {
  const ExprId element = e.operands[0];
  if (!SlopeOf(element)) return {};
  const Expr set = ResolveSet(editor_.expr(e.operands[1]));
  const auto at_most = [&](ExprId a, ExprId b) { return editor_.Add(Builtin::kLessEqual, {a, b}, e.span); };
  if (IsPlainBuiltin(program_, set, {Builtin::kNat})) return at_most(Number(0), element);
  if (IsPlainBuiltin(program_, set, {Builtin::kIntSet})) return at_most(element, element);
  if (!IsPlainBuiltin(program_, set, {Builtin::kInterval})) return {};
  return editor_.Add(ExprKind::kAnd, {at_most(set.operands[0], element), at_most(element, set.operands[1])}, e.span);
}

ExprId ClockCuts::CutsOf(ExprId id) {
  if (!ReadsClock(id)) return {};
  const Expr e = editor_.expr(id);
  if (const std::optional<ExprId> cuts = CutsOfComparison(e)) return *cuts;
  const bool is_temporal = e.level == Level::kTemporal;  // its tests are about other states
  if (e.kind == ExprKind::kAnd && !is_temporal) return CutsOfSeries(e, true);
  if (e.kind == ExprKind::kOr && IsTest(id)) return CutsOfSeries(e, false);
  if (IsBuiltin(e, Builtin::kImplies) && !is_temporal) return CutsOfSeries(e, true);
  if (e.kind == ExprKind::kIf && !is_temporal && IsTest(e.operands[0]))
    return Union(CutsOf(e.operands[0]), If(e.operands[0], CutsOf(e.operands[1]), CutsOf(e.operands[2])));
  ExprId cuts;
  switch (e.kind) {
    case ExprKind::kCase:
      for (const auto& [guard, value] : e.arms) {
        const ExprId of_value = CutsOf(value);
        const bool is_guarded = guard.is_valid() && !is_temporal && IsTest(guard);
        cuts = Union(cuts, is_guarded ? If(guard, of_value, {}) : of_value);
        if (guard.is_valid()) cuts = Union(cuts, CutsOf(guard));
      }
      return cuts;
    case ExprKind::kForAll:
    case ExprKind::kExists:
    case ExprKind::kChoose:
    case ExprKind::kSetFilter:
    case ExprKind::kSetMap:
    case ExprKind::kFunction: return CutsOfBinder(e);
    case ExprKind::kAnd:
    case ExprKind::kOr:
    case ExprKind::kIf:
    case ExprKind::kBuiltin:
    case ExprKind::kTuple:
    case ExprKind::kRecord:
    case ExprKind::kExcept:
    case ExprKind::kSetEnumeration:
    case ExprKind::kAlways:
    case ExprKind::kEventually:
    case ExprKind::kLeadsTo:
      resolve::ForEachPart(e, [&](ExprId part) { cuts = Union(cuts, CutsOf(part)); });
      return cuts;
    default: return Undecided(e.span);
  }
}

// An operand is evaluated only if each earlier one has the truth `goes_on_if`.
ExprId ClockCuts::CutsOfSeries(const Expr& e, bool goes_on_if) {
  ExprId cuts;
  for (std::size_t i = e.operands.size(); i-- > 0;) {
    const ExprId operand = e.operands[i];
    if (IsTest(operand)) cuts = goes_on_if ? If(operand, cuts, {}) : If(operand, {}, cuts);
    cuts = Union(CutsOf(operand), cuts);
  }
  return cuts;
}

ExprId ClockCuts::CutsOfBinder(const Expr& e) {
  ExprId cuts = CutsOf(e.operands[0]);
  const auto is_listed = [&](const resolve::Bound& bound) { return bound.set.is_valid() && IsTest(bound.set); };
  if (!std::ranges::all_of(e.bounds, is_listed)) return Undecided(e.span);
  if (cuts.is_valid()) {
    const ExprId each =
        editor_.Add({.kind = ExprKind::kSetMap, .span = e.span, .operands = {cuts}, .bounds = e.bounds});
    cuts = editor_.Add(Builtin::kBigUnion, {each}, e.span);
  }
  for (const resolve::Bound& bound : e.bounds) cuts = Union(cuts, CutsOf(bound.set));
  return cuts;
}

std::optional<ExprId> ClockCuts::CutsOfComparison(const Expr& e) {
  const std::optional<Slope> slope = SlopeOfComparison(e);
  if (!slope) return std::nullopt;
  const auto [of_clock, of_next] = *slope;
  if (of_clock == 0 && of_next == 0) return ExprId();
  if (of_clock != 0 && of_next != 0) {
    is_ordered_ = true;
    is_strict_ = is_strict_ || IsEquality(e.builtin) || CutsLikeLess(e.builtin) != (of_next > 0);
    return ExprId();
  }
  // Both sides are equal at the time `root`.
  const bool is_rising = of_clock + of_next > 0;
  const ExprId gap = editor_.Add(Builtin::kMinus, e.operands, e.span);
  const ExprId time = editor_.Variable(of_clock != 0 ? clock_ : next_, e.span);
  const ExprId root = editor_.Add(is_rising ? Builtin::kMinus : Builtin::kPlus, {time, gap}, e.span);
  const ExprId after = editor_.Add(Builtin::kPlus, {root, Number(1)}, e.span);
  std::vector<ExprId> cuts = {root, after};
  if (!IsEquality(e.builtin)) cuts = {CutsLikeLess(e.builtin) == is_rising ? root : after};
  return editor_.Add(ExprKind::kSetEnumeration, std::move(cuts), e.span);
}

std::optional<ClockCuts::Slope> ClockCuts::SlopeOf(ExprId id) {
  const Expr& e = editor_.expr(id);
  if (!IsTest(id)) return std::nullopt;
  if (!ReadsClock(id)) return Slope{};
  if (e.kind == ExprKind::kVariable) return e.variable.index == clock_ ? Slope{1, 0} : Slope{0, 1};
  if (!IsPlainBuiltin(program_, e, {Builtin::kPlus, Builtin::kMinus})) return std::nullopt;
  const std::optional<Slope> left = SlopeOf(e.operands[0]);
  const std::optional<Slope> right = SlopeOf(e.operands[1]);
  if (!left || !right) return std::nullopt;
  const int sign = e.builtin == Builtin::kPlus ? 1 : -1;
  return Slope{left->of_clock + sign * right->of_clock, left->of_next + sign * right->of_next};
}

// Of its left side minus its right one. It reads both times only if these are its sides.
std::optional<ClockCuts::Slope> ClockCuts::SlopeOfComparison(const Expr& e) {
  if (!IsPlainBuiltin(program_, e,
                      {Builtin::kEqual, Builtin::kNotEqual, Builtin::kLess, Builtin::kLessEqual, Builtin::kGreater,
                       Builtin::kGreaterEqual}))
    return std::nullopt;
  const std::optional<Slope> left = SlopeOf(e.operands[0]);
  const std::optional<Slope> right = SlopeOf(e.operands[1]);
  if (!left || !right) return std::nullopt;
  const Slope slope{left->of_clock - right->of_clock, left->of_next - right->of_next};
  const auto is_variable = [&](ExprId side) { return editor_.expr(side).kind == ExprKind::kVariable; };
  const bool is_known =
      std::abs(slope.of_clock) + std::abs(slope.of_next) <= 1 || std::ranges::all_of(e.operands, is_variable);
  return is_known ? std::optional(slope) : std::nullopt;
}

// A predicate must hold on an interval of times. A condition on a tick must hold of each earlier tick too.
bool ClockCuts::Composes(ExprId id, bool is_predicate) {
  const Expr e = editor_.expr(id);
  const auto is_fixed = [&](ExprId part) { return part.is_valid() && IsTest(part) && !ReadsClock(part); };
  const auto composes = [&](ExprId part) { return Composes(part, is_predicate); };
  if (is_fixed(id) || (e.kind == ExprKind::kUnchanged && !ReadsClock(id))) return true;
  if (e.kind == ExprKind::kAnd) return std::ranges::all_of(e.operands, composes);
  if (e.kind == ExprKind::kForAll)
    return std::ranges::all_of(e.bounds, is_fixed, &resolve::Bound::set) && composes(e.operands[0]);
  if (e.kind == ExprKind::kIf || IsBuiltin(e, Builtin::kImplies))
    return is_fixed(e.operands[0]) && std::ranges::all_of(e.operands, composes);
  if (e.kind == ExprKind::kOr) {
    return std::ranges::count_if(e.operands, is_fixed) + 1 == std::ssize(e.operands) &&
           std::ranges::all_of(e.operands, composes);
  }
  const std::optional<Slope> slope = SlopeOfComparison(e);
  if (!slope) return false;
  if (slope->of_clock == 0 && slope->of_next == 0) return true;
  if (is_predicate || IsEquality(e.builtin)) return !IsEquality(e.builtin);
  const bool is_less = e.builtin == Builtin::kLess || e.builtin == Builtin::kLessEqual;
  const bool is_upper_bound = is_less == (slope->of_next > 0);
  if (slope->of_clock != 0) return slope->of_next != 0 && !is_upper_bound;
  // No entity sleeps through a negative time.
  const Expr& left = editor_.expr(e.operands[0]);
  return is_upper_bound || (e.builtin == Builtin::kLessEqual && left.kind == ExprKind::kInt && left.text.empty() &&
                            left.integer == 0 && editor_.expr(e.operands[1]).kind == ExprKind::kVariable);
}

bool ClockCuts::ReadsClock(ExprId id) {
  if (const auto known = reads_clock_.find(id); known != reads_clock_.end()) return known->second;
  const Expr& e = editor_.expr(id);
  bool reads = e.kind == ExprKind::kEnabled ||
               (e.kind == ExprKind::kVariable && (e.variable.index == clock_ || e.variable.index == next_));
  resolve::ForEachPart(e, [&](ExprId part) { reads = reads || ReadsClock(part); });
  if (!reads && e.definition.is_valid()) {
    const std::vector<bool> variables = program::VariablesRead(program_, id);
    reads = variables[clock_] || variables[next_];
  }
  return reads_clock_[id] = reads;
}

bool ClockCuts::IsInlinable(const Expr& e) const {
  return observe::HasPlainBody(program_, e.definition) && program_.spec->exprs.size() < exprs_max_;
}

ExprId ClockCuts::Inline(Expr application) {
  application.definition = program_.Effective(application.definition);
  return editor_.Inline(editor_.Add(std::move(application)));
}

ExprId ClockCuts::Number(std::int64_t value) { return editor_.Add({.kind = ExprKind::kInt, .integer = value}); }

ExprId ClockCuts::Union(ExprId a, ExprId b) {
  return a.is_valid() && b.is_valid() ? editor_.Add(Builtin::kUnion2, {a, b}, {}) : a.is_valid() ? a : b;
}

ExprId ClockCuts::If(ExprId test, ExprId then, ExprId otherwise) {
  if (!then.is_valid() && !otherwise.is_valid()) return {};
  const ExprId none = editor_.Add({.kind = ExprKind::kSetEnumeration});
  return editor_.Add(ExprKind::kIf, {test, then.is_valid() ? then : none, otherwise.is_valid() ? otherwise : none}, {});
}

ExprId ClockCuts::Undecided(const tla::Span& span) {
  const ExprId text = editor_.Add({.kind = ExprKind::kString, .text = "the clock is not compared with a bound"});
  return editor_.Add(Builtin::kAssert, {editor_.Add({.kind = ExprKind::kBool}), text}, span);
}

}  // namespace kelpie::entities
