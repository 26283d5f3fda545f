#include "checker/program/term.h"

#include <algorithm>

namespace kelpie::program {

using resolve::Expr;
using resolve::ExprKind;
using resolve::Level;

namespace {

const TermScope* LinkOf(LocalId local, const TermScope* scope) {
  while (scope != nullptr && scope->local != local) scope = scope->outer;
  return scope;
}

}  // namespace

ExprFacts& TermExpander::facts() { return facts_ ? *facts_ : facts_.emplace(program_); }

const Term& TermExpander::Expand(ExprId id) {
  visits_left_ = kSizeMax;
  return *Visit({id});
}

const Term& TermExpander::ExpandClaim(const ClaimPaths& paths) {
  claim_ = &paths;
  visits_left_ = kSizeMax;
  return *Visit({program_.next, nullptr, !paths.is_next});
}

// --- terms and names

Term TermExpander::Begin(Term::Form form, Site site) const {
  return {
      .form = form, .id = site.id, .expr = &program_.expr(site.id), .scope = site.scope, .has_claim = site.has_claim};
}

const Term* TermExpander::Finish(Term&& term) {
  for (const Term* part : term.parts) {
    term.level = std::max(term.level, part->level);
    term.reads_state = term.reads_state || part->reads_state;
    term.size += part->size;
    term.depth = std::max(term.depth, part->depth + 1);
    for (const NameId name : part->free) {
      const auto at = std::ranges::lower_bound(term.free, name);
      if ((at == term.free.end() || *at != name) && std::ranges::count(term.names, name) == 0)
        term.free.insert(at, name);
    }
  }
  if (term.expr->kind == ExprKind::kEnabled) term.level = Level::kState;
  if (term.size > kSizeMax || term.depth > kDepthMax) {
    term.form = Term::Form::kOpaque;
    term.parts.clear();
    term.size = term.depth = 1;
    term.variables.resize(term.level > Level::kConstant ? program_.spec->variables.size() : 0);
    for (std::uint32_t slot = 0; slot < term.variables.size(); ++slot) term.variables[slot] = slot;
  }
  return &terms_.emplace_back(std::move(term));
}

const Term* TermExpander::NewName(LocalId local, const Term* argument) {
  Term& term = terms_.emplace_back(Term{.form = Term::Form::kName});
  term.names = term.free = {static_cast<NameId>(locals_.size())};
  locals_.push_back(local);
  if (argument != nullptr) {
    term.parts = {argument};
    term.level = argument->level;
    term.size += argument->size;
    term.depth += argument->depth;
  }
  return &term;
}

const TermScope* TermExpander::Bind(LocalId local, const TermScope* outer, Term& binder) {
  const Term* const name = NewName(local);
  binder.names.push_back(name->names[0]);
  return &scopes_.emplace_back(TermScope{outer, local, name});
}

const TermScope* TermExpander::Pass(const resolve::Parameter& parameter, Site argument, const TermScope* outer) {
  const Term* const value = parameter.arity == 0 ? Visit(argument) : nullptr;
  return &scopes_.emplace_back(TermScope{outer, parameter.local, value, argument.id, argument.scope, parameter.arity});
}

const Term* TermExpander::ValueOf(LocalId local, const TermScope* scope) {
  if (const TermScope* const link = LinkOf(local, scope))
    return link->value != nullptr ? link->value : Opaque({link->expr, link->home});
  const Term*& name = free_locals_[local];
  if (name == nullptr) name = NewName(local);
  return name;
}

void TermExpander::AddFacts(const Facts& known, const TermScope* scope, Term& term) {
  term.variables = known.variables;
  term.reads_state = known.reads_state || known.reads_next || known.has_effects;
  term.level = std::max(term.expr->level, known.reads_next   ? Level::kAction
                                          : term.reads_state ? Level::kState
                                                             : Level::kConstant);
  for (const std::uint32_t local : std::vector(known.free_locals)) term.parts.push_back(ValueOf({local}, scope));
}

const Term* TermExpander::Opaque(Site site) {
  Term term = Begin(Term::Form::kOpaque, site);
  AddFacts(facts().Of(site.id), site.scope, term);
  return Finish(std::move(term));
}

// --- expressions

const Term* TermExpander::Visit(Site site) {
  site.has_claim = site.has_claim && claim_->reaches[site.id.index] != 0;
  if (depth_ >= kDepthMax || visits_left_ == 0) return Opaque(site);
  --visits_left_;
  ++depth_;
  const Term* const term = Open(site);
  --depth_;
  return term;
}

const Term* TermExpander::Open(Site site) {
  const Expr& e = program_.expr(site.id);
  switch (e.kind) {
    case ExprKind::kLocal:
    case ExprKind::kAt: return ValueOf(e.local, site.scope);
    case ExprKind::kLet:
      site.scope = &scopes_.emplace_back(TermScope{.outer = site.scope, .expr = site.id});
      [[fallthrough]];
    case ExprKind::kLabel: return Visit({e.operands[0], site.scope, site.has_claim});
    case ExprKind::kApply: return Apply(site, e.definition, site.scope);
    case ExprKind::kApplyLocal: return ApplyParameter(site, LinkOf(e.local, site.scope));
    case ExprKind::kConstant: {
      const resolve::Replacement* const given = program_.Replaces(e.constant);
      if (given == nullptr || !given->definition) return Plain(site);
      // The header of a trace may give a constant another value.
      const bool is_value = e.operands.empty() && program_.spec->definition(*given->definition).level < Level::kAction;
      return is_value ? Opaque(site) : ApplyReplacement(site, *given);
    }
    case ExprKind::kBuiltin: {
      const resolve::Replacement* const replacement = program_.Replaces(e.builtin, e.is_instanced);
      return replacement != nullptr ? ApplyReplacement(site, *replacement) : Plain(site);
    }
    case ExprKind::kOperatorRef:
    case ExprKind::kBuiltinRef:
    case ExprKind::kEnabled:
    case ExprKind::kCompose: return Opaque(site);
    default: return e.level == Level::kTemporal ? Opaque(site) : Plain(site);
  }
}

const Term* TermExpander::Alternative(const Site& choice, ExprId part) {
  if (choice.has_claim && claim_->reaches[part.index] == 0)
    return Finish(Begin(Term::Form::kExcluded, {part, choice.scope}));
  return Visit({part, choice.scope, choice.has_claim});
}

const Term* TermExpander::Plain(Site site) {
  Term term = Begin(Term::Form::kPlain, site);
  const Expr& e = *term.expr;
  const bool has_prime = e.kind == ExprKind::kPrime || e.kind == ExprKind::kUnchanged ||
                         e.kind == ExprKind::kSquareAction || e.kind == ExprKind::kAngleAction;
  term.reads_state = has_prime || e.kind == ExprKind::kVariable;
  if (term.reads_state) term.level = has_prime ? Level::kAction : Level::kState;
  term.parts.resize(e.operands.size());
  const TermScope* inner = site.scope;
  for (const resolve::Bound& bound : e.bounds) {
    if (bound.set.is_valid()) term.parts.push_back(Visit({bound.set, inner}));
    for (const LocalId local : bound.locals) inner = Bind(local, inner, term);
  }
  if (e.kind == ExprKind::kRecursiveFunction) inner = Bind(e.local, inner, term);
  for (std::size_t i = 0; i < e.operands.size(); ++i) {
    const bool is_alternative = e.kind == ExprKind::kOr || (e.kind == ExprKind::kIf && i > 0);
    term.parts[i] = is_alternative ? Alternative(site, e.operands[i]) : Visit({e.operands[i], inner, site.has_claim});
  }
  for (const resolve::ExceptUpdate& update : e.updates) {
    for (const ExprId step : update.path) term.parts.push_back(Visit({step, inner}));
    term.parts.push_back(Visit({update.value, Bind(update.at_local, inner, term)}));
  }
  for (const resolve::CaseArm& arm : e.arms) {
    if (arm.guard.is_valid()) term.parts.push_back(Visit({arm.guard, inner}));
    term.parts.push_back(Alternative(site, arm.value));
  }
  return Finish(std::move(term));
}

// --- applications

const Term* TermExpander::ApplyReplacement(Site site, const resolve::Replacement& replacement) {
  return replacement.definition ? Apply(site, *replacement.definition, nullptr) : Opaque(site);
}

const Term* TermExpander::ApplyParameter(Site site, const TermScope* parameter) {
  if (parameter == nullptr || parameter->value != nullptr) return Opaque(site);
  const Expr& op = program_.expr(parameter->expr);
  if (op.definition.is_valid()) return Apply(site, op.definition, parameter->home);
  if (op.kind == ExprKind::kOperatorRef) return ApplyParameter(site, LinkOf(op.local, parameter->home));
  const std::vector<ExprId>& operands = program_.expr(site.id).operands;
  if (op.kind != ExprKind::kLambda || op.bounds[0].locals.size() != operands.size()) return Opaque(site);
  const TermScope* inner = parameter->home;
  for (std::size_t i = 0; i < operands.size(); ++i)
    inner = Pass({.local = op.bounds[0].locals[i]}, {operands[i], site.scope}, inner);
  return Visit({op.operands[0], inner});
}

const Term* TermExpander::Apply(Site site, DefinitionId named, const TermScope* home) {
  const DefinitionId effective = program_.Effective(named);
  const resolve::Definition& definition = program_.spec->definition(effective);
  const std::vector<ExprId>& operands = program_.expr(site.id).operands;
  if (program_.IsReplacedByValue(effective) || program_.model->unreplaced.contains(effective) ||
      !definition.body.is_valid() || definition.parameters.size() != operands.size())
    return Opaque(site);
  const auto let = program_.let_of.find(effective.index);
  if (let == program_.let_of.end()) home = nullptr;
  while (home != nullptr && (home->local != LocalId() || home->expr != let->second)) home = home->outer;
  if (definition.is_recursive) {
    Term term = Begin(Term::Form::kOpaque, site);
    AddFacts(facts().OfDefinition(effective), home, term);
    for (const ExprId operand : operands) term.parts.push_back(Visit({operand, site.scope}));
    return Finish(std::move(term));
  }
  if (site.has_claim && effective == claim_->definition) return ApplyClaimed(site, home);
  if (operands.empty() && !site.has_claim) {
    const Term*& body = bodies_[{effective, home}];
    if (body == nullptr) body = Visit({definition.body, home});
    return body;
  }
  for (std::size_t i = 0; i < operands.size(); ++i)
    home = Pass(definition.parameters[i], {operands[i], site.scope}, home);
  return Visit({definition.body, home, site.has_claim});
}

// A parameter is a name, so that a claim can give its value. A variable or an action that is passed stays what it is.
const Term* TermExpander::ApplyClaimed(Site site, const TermScope* inner) {
  const resolve::Definition& definition = program_.spec->definition(claim_->definition);
  Term term = Begin(Term::Form::kClaimed, site);
  term.parts.resize(1);
  for (std::size_t i = 0; i < definition.parameters.size(); ++i) {
    const LocalId local = definition.parameters[i].local;
    inner = Pass(definition.parameters[i], {term.expr->operands[i], site.scope}, inner);
    const Term* const argument = ValueOf(local, inner);
    term.parts.push_back(NewName(local, argument));
    term.names.push_back(term.parts.back()->names[0]);
    if (inner->value != nullptr && argument->level < Level::kAction && !argument->Is(ExprKind::kVariable))
      inner = &scopes_.emplace_back(TermScope{inner->outer, local, term.parts.back()});
  }
  term.parts[0] = Visit({definition.body, inner});
  term.level = Level::kAction;
  term.reads_state = true;
  return Finish(std::move(term));
}

}  // namespace kelpie::program
