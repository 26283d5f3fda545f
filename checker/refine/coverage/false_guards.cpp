#include "checker/refine/coverage/false_guards.h"

#include <algorithm>

#include "checker/eval/work_limit.h"
#include "checker/program/expr_editor.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using resolve::DefinitionId;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::Level;

namespace {

// Puts it in the place of the oldest where there are many.
template <typename Latest, typename Item>
void KeepLatest(Latest& latest, Item item) {
  constexpr std::size_t kKeptMax = 16;
  if (latest.items.size() < kKeptMax) {
    latest.items.push_back(std::move(item));
  } else {
    latest.items[latest.count % kKeptMax] = std::move(item);
  }
  ++latest.count;
}

// By binder of an `\E': its set, where no other name stands in it.
std::map<std::uint32_t, ExprId> SetsOfBinders(const program::Program& program, program::ExprFacts& facts) {
  std::map<std::uint32_t, ExprId> sets;
  for (const Expr& e : program.spec->exprs) {
    for (const resolve::Bound& bound : e.bounds) {
      if (e.kind != ExprKind::kExists || bound.is_tuple || !bound.set.is_valid()) continue;
      if (!facts.Of(bound.set).free_locals.empty()) continue;
      for (const resolve::LocalId local : bound.locals) sets.emplace(local.index, bound.set);
    }
  }
  return sets;
}

}  // namespace

FalseGuards::FalseGuards(const std::shared_ptr<const program::Program>& program, const eval::ConstantValues& constants,
                         eval::EvalOptions options) {
  if (program::HasEffects(*program)) return;
  constexpr std::size_t kSetMax = 10'000;  // a try that needs a larger one is left out
  options.limits.set_size_max = std::min(options.limits.set_size_max, kSetMax);
  options.counts_truths = false;  // those are of what was taken
  finder_ = std::make_unique<eval::Evaluator>(program, constants, options);
  facts_ = std::make_unique<program::ExprFacts>(finder_->program());
  AllowAllArguments(*program);
  evaluator_ = std::make_unique<eval::Evaluator>(tried_, constants, std::move(options));
}

// Next as `\/ \E n, a \in Any : Claim(n, a) \/ ...`: what is refused is refused for a conjunct of the action then,
// never because Next has no such arguments, which mostly says the same once more.
void FalseGuards::AllowAllArguments(const program::Program& program) {
  const std::map<std::uint32_t, ExprId> sets = SetsOfBinders(program, *facts_);
  program::ExprEditor editor(program);
  Expr next{.kind = ExprKind::kOr, .level = Level::kAction};
  std::map<DefinitionId, std::vector<ExprId>> ways;  // from Next to each action
  for (const program::ActionOperator& named : program.actions) {
    const resolve::Definition& definition = program.spec->definition(named.definition);
    const auto is_operator = [](const resolve::Parameter& parameter) { return parameter.arity > 0; };
    if (std::any_of(definition.parameters.begin(), definition.parameters.end(), is_operator)) continue;
    Action& action = actions_[named.definition];
    action.is_tried = named.is_leaf;
    action.paths = program::FindClaimPaths(program, named.definition);  // whose names in the body stay
    action.domains.resize(definition.parameters.size());
    for (const auto& [binder, parameter] : std::exchange(action.paths.parameter_of_binder, {})) {
      if (const auto set = sets.find(binder); set != sets.end()) action.domains[parameter] = set->second;
    }
    Expr application{.kind = ExprKind::kApply, .level = Level::kAction, .span = definition.name_span};
    application.definition = named.definition;
    Expr exists{.kind = ExprKind::kExists, .level = Level::kAction, .span = definition.name_span};
    for (const resolve::Parameter& parameter : definition.parameters) {
      const resolve::LocalId local = editor.AddLocal(parameter.name);
      action.paths.parameter_of_binder.emplace(local.index, exists.bounds.size());
      application.operands.push_back(editor.Add({.kind = ExprKind::kLocal, .local = local}));
      const ExprId any = editor.Add({.kind = ExprKind::kBuiltin, .builtin = resolve::Builtin::kAny});
      exists.bounds.push_back({.locals = {local}, .is_tuple = false, .set = any, .span = definition.name_span});
    }
    std::vector<ExprId>& way = ways[named.definition];
    way.push_back(editor.Add(std::move(application)));
    if (!exists.bounds.empty()) {
      exists.operands = {way.back()};
      way.push_back(editor.Add(std::move(exists)));
    }
    next.operands.push_back(way.back());
  }
  tried_ = editor.program();
  editor.program()->next = editor.Add(std::move(next));
  for (auto& [definition, action] : actions_) {
    action.paths.reaches.assign(tried_->spec->exprs.size(), false);
    action.paths.reaches[tried_->next.index] = true;
    for (const ExprId id : ways[definition]) action.paths.reaches[id.index] = true;
  }
}

std::optional<FalseGuards::Arguments> FalseGuards::Find(DefinitionId action, const observe::ObservedStep& step,
                                                        const State& before, const State& after) {
  const std::vector<std::optional<Value>> pinned(after.begin(), after.end());
  const eval::SuccessorRequest request{.claim = step.action ? &*step.action : nullptr, .pinned = &pinned};
  Arguments found;
  const auto status = finder_->Successors(before, request, [&](const eval::Successor& successor) {
    if (successor.definition != action) return true;
    for (auto& [name, value] : successor.action().arguments) found.parameters.emplace_back(std::move(value));
    return false;
  });
  const std::size_t count = finder_->program().spec->definition(action).parameters.size();
  return !status && found.parameters.size() == count ? std::optional(std::move(found)) : std::nullopt;
}

void FalseGuards::Know(const std::string& parameter, const Value& value) {
  present_.emplace(parameter, value);
  Latest<Value>& known = values_[parameter];
  const auto is_same = [&](const Value& other) { return eval::Same(other, value); };
  if (std::none_of(known.items.begin(), known.items.end(), is_same)) KeepLatest(known, value);
}

namespace {

constexpr std::uint64_t kGuardTryWorkMax = 1'000'000;

bool HasAllArguments(const observe::ObservedStep& step) {
  const auto is_given = [](const std::optional<Value>& value) { return value.has_value(); };
  return step.action && std::all_of(step.action->parameters.begin(), step.action->parameters.end(), is_given);
}

}  // namespace

bool FalseGuards::Schedule::IsDue(DefinitionId action, const observe::ObservedStep& step) {
  constexpr std::uint64_t kSpread = 4;
  Turn& turn = turns_[HasAllArguments(step) ? step.action->paths->definition : action];
  if (++turn.steps < turn.next) return false;
  turn.next = turn.steps + 1 + turn.steps / kSpread;
  return true;
}

void FalseGuards::TryAround(DefinitionId taken, const observe::ObservedStep& step, const State& before,
                            const State& after) {
  if (!finder_) return;
  const bool is_told = HasAllArguments(step);
  const auto entry = actions_.find(is_told ? step.action->paths->definition : taken);
  if (entry == actions_.end()) return;
  auto& [definition, action] = *entry;
  const eval::WorkLimit limit(kGuardTryWorkMax);
  const std::optional<Arguments> arguments =
      is_told ? Arguments{step.action->parameters, step.action->bound} : Find(taken, step, before, after);
  if (!arguments) return;
  const auto& parameters = finder_->program().spec->definition(definition).parameters;
  present_.clear();
  for (std::size_t i = 0; i < parameters.size(); ++i) Know(parameters[i].name, *arguments->parameters[i]);
  KeepLatest(action.known, *arguments);
  action.is_tried = true;
  Try(action, *arguments, before);  // all guards that it has are true there
  Try(action, {arguments->parameters, {}}, after);
  for (const auto& [id, other] : actions_) {
    if (other.is_tried) TryAny(other, before);
  }
}

std::optional<Value> FalseGuards::Draw(const Action& action, std::size_t parameter, const State& state) {
  const auto& parameters = finder_->program().spec->definition(action.paths.definition).parameters;
  const std::vector<Value>& met = values_[parameters[parameter].name].items;
  if (action.domains[parameter].is_valid() && (met.empty() || chance_.Below(2) == 0)) {
    const eval::Result<Value> domain = finder_->Evaluate(action.domains[parameter], &state);
    if (domain.ok() && domain.value().is_set() && domain.value().size() > 0)
      return domain.value().item(chance_.Below(domain.value().size()));
  }
  return met.empty() ? std::nullopt : std::optional(met[chance_.Below(met.size())]);
}

void FalseGuards::TryAny(const Action& action, const State& state) {
  const auto& parameters = finder_->program().spec->definition(action.paths.definition).parameters;
  const std::vector<Arguments>& known = action.known.items;
  Arguments arguments{std::vector<std::optional<Value>>(parameters.size()), {}};
  if (!known.empty()) arguments = known[chance_.Below(known.size())];
  const std::size_t exchanged = chance_.Below(2 * parameters.size() + 1);
  const bool is_about_present = chance_.Below(2) == 0;
  for (std::size_t i = 0; i < parameters.size(); ++i) {
    const auto present = present_.find(parameters[i].name);
    if (is_about_present && present != present_.end()) {
      arguments.parameters[i] = present->second;
    } else if (known.empty() || i == exchanged) {
      arguments.parameters[i] = Draw(action, i, state);
    }
    if (!arguments.parameters[i]) return;
  }
  if (chance_.Below(2) == 0) arguments.bound.clear();
  Try(action, arguments, state);
}

// Every variable keeps its value, so that effects are compared, not listed, and the first one that differs ends the way
// behind all guards that hold.
void FalseGuards::Try(const Action& action, const Arguments& arguments, const State& state) {
  const eval::WorkLimit limit(kGuardTryWorkMax);
  const eval::ClaimedAction claim{&action.paths, arguments.parameters, arguments.bound};
  const std::vector<std::optional<Value>> pinned(state.begin(), state.end());
  eval::NearestMiss nearest;
  const eval::SuccessorRequest request{.claim = &claim, .pinned = &pinned, .nearest = &nearest};
  eval::Status error;
  if (evaluator_->HasSuccessor(state, request, &error) || error) return;
  using Truth = eval::ConjunctValue::Truth;
  for (const eval::ConjunctValue& conjunct : nearest.conjuncts) {
    const bool has_value = conjunct.truth == Truth::kTrue || conjunct.truth == Truth::kFalse;
    const bool is_of_text = conjunct.expr.index < finder_->program().spec->exprs.size();
    if (!has_value || !is_of_text || facts_->Of(conjunct.expr).reads_next || facts_->IsFixed(conjunct.expr)) continue;
    GuardCount& count = counts_[{action.paths.definition, conjunct.expr}];
    ++count.evaluated_count;
    if (conjunct.truth == Truth::kFalse) ++count.false_count;
  }
}

std::vector<GuardCount> FalseGuards::Counts() const {
  std::vector<GuardCount> counts;
  for (const auto& [guard, count] : counts_) {
    counts.push_back(count);
    counts.back().action = finder_->program().spec->definition(guard.first).name;
    counts.back().expr = guard.second;
  }
  return counts;
}

}  // namespace kelpie::refine
