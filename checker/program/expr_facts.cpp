#include "checker/program/expr_facts.h"

#include <algorithm>
#include <numeric>

#include "tla/resolve/builtins.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::program {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;

namespace {
constexpr std::uint32_t kSizeMax = 1U << 30;

void Unite(std::vector<std::uint32_t>& into, const std::vector<std::uint32_t>& from) {
  if (std::includes(into.begin(), into.end(), from.begin(), from.end())) return;
  std::vector<std::uint32_t> all;
  all.reserve(into.size() + from.size());
  std::set_union(into.begin(), into.end(), from.begin(), from.end(), std::back_inserter(all));
  into = std::move(all);
}

// What holds of a part holds of the whole.
void Absorb(Facts& facts, const Facts& other) {
  facts.reads_state |= other.reads_state;
  facts.reads_next |= other.reads_next;
  facts.has_enabled |= other.has_enabled;
  facts.has_effects |= other.has_effects;
  facts.only_draws &= other.only_draws;
  facts.size = std::min(kSizeMax, facts.size + other.size);
  Unite(facts.free_locals, other.free_locals);
  Unite(facts.variables, other.variables);
}

void Bind(Facts& facts, LocalId local) {
  const auto at = std::lower_bound(facts.free_locals.begin(), facts.free_locals.end(), local.index);
  if (at != facts.free_locals.end() && *at == local.index) facts.free_locals.erase(at);
}

void AddEffects(Facts& facts, Builtin builtin) {
  if (!resolve::HasEffects(builtin)) return;
  facts.has_effects = true;
  facts.only_draws &= resolve::IsDraw(builtin);
}

bool DependsOnDrawsAlone(const Facts& facts) {
  return facts.has_effects && facts.only_draws && !facts.reads_state && !facts.reads_next && facts.free_locals.empty();
}
}  // namespace

ExprFacts::ExprFacts(const Program& program)
    : program_(program), exprs_(program.spec->exprs.size()), definitions_(program.spec->definitions.size()) {}

// Facts only grow, and there are finitely many, so the rounds end.
template <typename Id>
const Facts& ExprFacts::Solve(Entry& entry, Id id) {
  if (entry.round != 0) return entry.facts;
  do {
    ++round_;
    is_cyclic_ = has_grown_ = false;
    Visit(entry, id);
  } while (is_cyclic_ && has_grown_);
  final_round_ = round_;
  return entry.facts;
}

template <typename Id>
const Facts& ExprFacts::Visit(Entry& entry, Id id) {
  is_cyclic_ |= entry.is_open;
  const bool is_new = entry.round == 0;
  if (!is_new && (entry.round <= final_round_ || entry.round == round_)) return entry.facts;
  entry.round = round_;
  entry.is_open = true;
  Facts facts = Compute(id);
  entry.is_open = false;
  if (!is_new) facts.size = entry.facts.size;  // a recursive application is not put in place
  has_grown_ = has_grown_ || facts != entry.facts;
  return entry.facts = std::move(facts);
}

const Facts& ExprFacts::Of(ExprId id) { return Solve(exprs_[id.index], id); }

const Facts& ExprFacts::OfDefinition(DefinitionId id) { return Solve(definitions_[id.index], id); }

Facts ExprFacts::Compute(DefinitionId id) {
  const resolve::Definition& definition = program_.spec->definition(id);
  Facts facts;
  Add(facts, definition.body);
  // A constant is drawn once.
  const bool is_constant = definition.parameters.empty() && !program_.let_of.contains(id.index);
  if (is_constant && DependsOnDrawsAlone(facts)) facts.has_effects = false;
  for (const auto& parameter : definition.parameters) Bind(facts, parameter.local);
  // A recursive operator is compiled once for all arguments, so it has at least the level that the resolver gave it.
  if (definition.is_recursive) {
    facts.reads_state |= definition.level >= resolve::Level::kState;
    facts.reads_next |= definition.level >= resolve::Level::kAction;
  }
  return facts;
}

bool ExprFacts::IsFixed(ExprId id) {
  const Facts& facts = Of(id);
  return !facts.reads_state && !facts.reads_next && !facts.has_effects && facts.free_locals.empty();
}

bool ExprFacts::IsDrawn(ExprId id) { return DependsOnDrawsAlone(Of(id)); }

void ExprFacts::Add(Facts& facts, ExprId id) {
  if (id.is_valid()) Absorb(facts, Visit(exprs_[id.index], id));
}

void ExprFacts::AddDefinition(Facts& facts, DefinitionId id) {
  const DefinitionId effective = program_.Effective(id);
  const auto found = program_.overrides.find(effective.index);
  if (found == program_.overrides.end() || found->second.definition)
    return Absorb(facts, Visit(definitions_[effective.index], effective));
  AddReplacement(facts, found->second);
}

void ExprFacts::AddReplacement(Facts& facts, const resolve::Replacement& replacement) {
  if (replacement.definition) AddDefinition(facts, *replacement.definition);
  if (replacement.builtin) AddEffects(facts, *replacement.builtin);
}

void ExprFacts::AddBuiltin(Facts& facts, const Expr& e) {
  AddEffects(facts, e.builtin);
  if (const resolve::Replacement* replaced = program_.Replaces(e.builtin, e.is_instanced))
    AddReplacement(facts, *replaced);
}

Facts ExprFacts::Compute(ExprId id) {
  const Expr& e = program_.expr(id);
  Facts facts;
  facts.size = 1;
  for (const ExprId operand : e.operands) Add(facts, operand);
  switch (e.kind) {
    case ExprKind::kVariable:
      facts.reads_state = true;
      facts.variables = {e.variable.index};
      break;
    case ExprKind::kLocal:
    case ExprKind::kAt:
    case ExprKind::kApplyLocal: Unite(facts.free_locals, {e.local.index}); break;
    case ExprKind::kPrime:
      facts.reads_next |= facts.reads_state || !facts.free_locals.empty();  // a parameter may stand for a variable
      facts.reads_state = false;
      break;
    case ExprKind::kUnchanged:
    case ExprKind::kSquareAction:
    case ExprKind::kAngleAction:
    case ExprKind::kCompose: facts.reads_next = true; break;
    case ExprKind::kEnabled:
      facts.reads_next = false;
      facts.reads_state = true;
      facts.has_enabled = true;
      facts.variables.resize(program_.spec->variables.size());
      std::iota(facts.variables.begin(), facts.variables.end(), 0U);
      break;
    case ExprKind::kBuiltin:
    case ExprKind::kBuiltinRef: AddBuiltin(facts, e); break;
    case ExprKind::kApply: AddDefinition(facts, e.definition); break;
    case ExprKind::kOperatorRef:
      if (e.definition.is_valid()) {
        AddDefinition(facts, e.definition);
      } else {
        Unite(facts.free_locals, {e.local.index});
      }
      break;
    case ExprKind::kConstant:
      if (const resolve::Replacement* const given = program_.Replaces(e.constant)) AddReplacement(facts, *given);
      break;
    default: break;
  }
  for (const auto& arm : e.arms) {
    Add(facts, arm.guard);
    Add(facts, arm.value);
  }
  for (const auto& update : e.updates) {
    for (const ExprId step : update.path) Add(facts, step);
    Add(facts, update.value);
    Bind(facts, update.at_local);
  }
  for (const auto& bound : e.bounds) {
    for (const LocalId local : bound.locals) Bind(facts, local);
  }
  for (const auto& bound : e.bounds) Add(facts, bound.set);
  if (e.kind == ExprKind::kRecursiveFunction) Bind(facts, e.local);
  return facts;
}

std::uint32_t ExprFacts::CountUses(ExprId id, LocalId local, bool is_repeated, std::size_t depth) {
  constexpr std::size_t kDepthMax = 200;  // deeper uses are taken for repeated ones
  if (!id.is_valid()) return 0;
  const Facts& facts = Of(id);
  if (!std::binary_search(facts.free_locals.begin(), facts.free_locals.end(), local.index)) return 0;
  if (depth > kDepthMax) return 2;
  const Expr& e = program_.expr(id);
  const std::uint32_t once = is_repeated ? 2 : 1;
  if (e.kind == ExprKind::kLocal || e.kind == ExprKind::kAt) return once;
  std::uint32_t count = e.kind == ExprKind::kApplyLocal && e.local == local ? once : 0;
  // Arguments of operators may be used more than once by them.
  const bool repeats = is_repeated || !e.bounds.empty() || e.kind == ExprKind::kApply || e.kind == ExprKind::kLet ||
                       e.kind == ExprKind::kApplyLocal || e.kind == ExprKind::kExcept;
  resolve::ForEachPart(e, [&](ExprId part) { count += CountUses(part, local, repeats, depth + 1); });
  // Free in the expression and not seen in its parts: it is used by a LET definition that it applies.
  return count == 0 ? 2 : count;
}

std::uint32_t ExprFacts::Uses(DefinitionId definition, std::size_t parameter) {
  const resolve::Definition& d = program_.spec->definition(definition);
  return CountUses(d.body, d.parameters[parameter].local, false, 0);
}

}  // namespace kelpie::program
