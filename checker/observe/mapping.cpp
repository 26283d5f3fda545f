#include "checker/observe/mapping.h"

#include <algorithm>
#include <set>

#include "checker/observe/observer.h"
#include "trace/value/reserved_names.h"

namespace kelpie::observe {

using eval::Value;
using resolve::Expr;
using resolve::ExprKind;
using tla::DiagnosticKind;

namespace {

eval::EvalError Refuse(std::string message, const tla::Span& span, std::string hint = {}) {
  return {eval::ErrorKind::kUnsupported, std::move(message), span, std::move(hint), {}};
}

}  // namespace

std::unique_ptr<Mapping> Mapping::Make(std::shared_ptr<const Program> spec, std::shared_ptr<const Program> module,
                                       const trace::Header& header, const eval::EvalOptions& options,
                                       tla::Diagnostics& diagnostics) {
  auto constants = ReadConstants(*module, header);
  std::unique_ptr<Mapping> mapping(new Mapping(std::move(spec), std::move(module), header,
                                               constants.ok() ? std::move(constants.value()) : eval::ConstantValues(),
                                               options));
  if (!mapping->CheckModule(diagnostics)) return nullptr;
  mapping->rules_ =
      std::make_shared<const std::vector<Rule>>(ReadRules(*mapping->spec_, *mapping->module_, diagnostics));
  mapping->taken_.assign(mapping->rules_->size(), 0);
  mapping->ReadHidden(diagnostics);
  mapping->FindUsedFields();
  return diagnostics.has_errors() ? nullptr : std::move(mapping);
}

Mapping::Mapping(std::shared_ptr<const Program> spec, std::shared_ptr<const Program> module,
                 const trace::Header& header, eval::ConstantValues constants, const eval::EvalOptions& options)
    : spec_(std::move(spec)),
      claimed_spec_(ClaimedSpec(*spec_, header)),
      module_(std::move(module)),
      states_(std::make_shared<MappedStates>(*spec_, module_, std::move(constants), options)),
      evaluator_(states_->evaluator()),
      names_(ModelValueNames(*spec_, header)) {
  state_.resize(module_->spec->variables.size());
}

bool Mapping::CheckModule(tla::Diagnostics& diagnostics) {
  const resolve::ResolvedSpec& module = *module_->spec;
  const auto event = module.FindVariable("event");
  if (!event) {
    diagnostics.Add(DiagnosticKind::kUndefinedName, {},
                    {.found = "event", .hint = "a mapping module declares VARIABLE event: the event at hand"});
    return false;
  }
  event_slot_ = event->index;
  for (std::uint32_t slot = 0; slot < module.variables.size(); ++slot) {
    if (slot == event_slot_ || spec_->spec->FindVariable(module.variables[slot].name)) continue;
    diagnostics.Add(DiagnosticKind::kLevel, module.variables[slot].span,
                    {.found = module.variables[slot].name + " is a variable of the mapping module alone",
                     .expected = "a mapping has no state of its own; its one variable more is `event`"});
  }
  const auto mapping = module.FindDefinition("Mapping");
  if (mapping) {
    span_ = module.definition(*mapping).name_span;
  } else {
    diagnostics.Add(DiagnosticKind::kUndefinedName, module.variables[event_slot_].span,
                    {.found = "Mapping", .hint = "its disjuncts say which action each event is"});
  }
  return !diagnostics.has_errors();
}

// Hidden == [Renew |-> 3, Tick |-> 1]
void Mapping::ReadHidden(tla::Diagnostics& diagnostics) {
  const auto id = module_->spec->FindDefinition("Hidden");
  if (!id || module_->spec->definition(*id).module != module_->spec->name) return;
  const auto& definition = module_->spec->definition(*id);
  const auto fail = [&](const tla::Span& span, std::string found, std::string rule) {
    diagnostics.Add(DiagnosticKind::kLevel, span, {.found = std::move(found), .expected = std::move(rule)});
  };
  const Expr& e = module_->expr(definition.body);
  if (e.kind != ExprKind::kRecord) {
    return fail(e.span, "Hidden is no record",
                "it names actions and how often each may happen unreported between two events: [Renew |-> 3]");
  }
  for (std::size_t i = 0; i < e.fields.size(); ++i) {
    const tla::Span& span = module_->expr(e.operands[i]).span;
    if (spec_->FindClaimable(e.fields[i]) == nullptr) {
      fail(span, e.fields[i] + " is no disjunct of Next", "only an action of " + spec_->spec->name + " can be hidden");
      continue;
    }
    constexpr std::int64_t kTimesMax = 1000;
    const auto times = evaluator_.Evaluate(e.operands[i]);
    const bool is_number =
        times.ok() && times.value().is_int() && times.value().as_int() > 0 && times.value().as_int() <= kTimesMax;
    if (!is_number) {
      fail(span, "the bound of " + e.fields[i] + " is no number from 1 to 1000",
           "it says how often the action may happen between two events");
      continue;
    }
    hidden_.emplace_back(e.fields[i], static_cast<std::uint32_t>(times.value().as_int()));
  }
}

void Mapping::FindUsedFields() {
  const resolve::ResolvedSpec& module = *module_->spec;
  const auto is_event = [&](const Expr& e) { return e.kind == ExprKind::kVariable && e.variable.index == event_slot_; };
  std::set<std::string> used;
  std::ptrdiff_t others = std::count_if(module.exprs.begin(), module.exprs.end(), is_event);
  for (const Expr& e : module.exprs) {
    if (e.kind != ExprKind::kField || !is_event(module.expr(e.operands[0]))) continue;
    --others;
    used.insert(e.text);
  }
  events_.emplace(others == 0 ? std::optional(std::move(used)) : std::nullopt, names_);
}

eval::Result<const Rule*> Mapping::FindRule() {
  const Rule* found = nullptr;
  for (std::size_t i = 0; i < rules_->size(); ++i) {
    const Rule& rule = (*rules_)[i];
    bool is_taken = true;
    for (std::size_t c = 0; c < rule.event_conditions.size() && is_taken; ++c) {
      const eval::Result<bool> holds = evaluator_.Holds(rule.event_conditions[c], &state_, &state_);
      if (!holds.ok()) return holds.error();
      is_taken = holds.value();
    }
    if (!is_taken) continue;
    if (found != nullptr) {
      return Refuse("two rules take this event: this one and that of line " + std::to_string(found->span.line),
                    rule.span, "make their conditions about `event` exclude each other");
    }
    found = &rule;
    ++taken_[i];
  }
  return found;
}

eval::Result<trace::Value> Mapping::Evaluate(ExprId expr) {
  const eval::Result<Value> value = evaluator_.Evaluate(expr, &state_, &state_);
  return value.ok() ? eval::Result<trace::Value>(ToTrace(value.value())) : value.error();
}

eval::Status Mapping::Say(const RuleStep& rule, trace::Claim& claim) {
  claim.action = rule.action;
  for (const auto& [parameter, argument] : rule.arguments) {
    eval::Result<trace::Value> value = Evaluate(argument);
    if (!value.ok()) return value.error();
    claim.args.named.emplace_back(parameter, std::move(value.value()));
  }
  for (const RuleFact& fact : rule.facts) {
    trace::Location place{fact.path.variable, {}};
    for (const RulePath::Step& step : fact.path.steps) {
      eval::Result<trace::Value> at = step.expr.is_valid() ? Evaluate(step.expr) : trace::Value::String(step.field);
      if (!at.ok()) return at.error();
      place.path.push_back(std::move(at.value()));
    }
    eval::Result<trace::Value> value = Evaluate(fact.value);
    if (!value.ok()) return value.error();
    if (fact.path.is_after) {
      claim.updates.push_back({std::move(place), trace::UpdateOp::kSet, std::move(value.value())});
    } else {
      claim.reads.push_back({std::move(place), std::move(value.value())});
    }
  }
  return std::nullopt;
}

eval::Result<SaidEvent> Mapping::Translate(const trace::Event& event) {
  using Kind = trace::EventKind;
  const std::string& name = claimed_spec_;
  const Rule* rule = nullptr;
  if (event.kind == Kind::kStep || event.kind == Kind::kObserve || event.kind == Kind::kInit) {
    Result<Value> value = events_->Make(event, name);
    if (!value.ok()) return Refuse("the event has no value: " + value.error().message, span_, value.error().hint);
    state_[event_slot_] = std::move(value.value());
    const eval::Result<const Rule*> found = FindRule();
    if (!found.ok()) return found.error();
    rule = found.value();
  }
  SaidEvent result{event, {}};
  trace::Event& said = result.event;
  if (rule == nullptr) {
    // An operation is read when it is whole: until then nobody knows which rule takes it.
    const bool is_part = event.kind == Kind::kCall || event.kind == Kind::kReturn;
    std::erase_if(said.claims, [&](const trace::Claim& claim) {
      return claim.spec != name && !(is_part && claim.spec.empty() && claim.steps.empty());
    });
    return result;
  }
  if (event.kind == Kind::kInit && !rule->is_observation) {
    return Refuse("an event of kind init is taken for a step", rule->span, "it shows the initial state: x = event...");
  }
  if (event.kind != Kind::kInit) said.kind = rule->is_observation ? Kind::kObserve : Kind::kStep;
  said.claims.assign(1, trace::Claim{});
  trace::Claim& claim = said.claims.front();
  claim.spec = name;
  const bool is_one = rule->steps.size() == 1;
  for (std::size_t i = 0; i < rule->steps.size(); ++i) {
    const RuleStep& step = rule->steps[i];
    if (const eval::Status status = Say(step, is_one ? claim : claim.steps.emplace_back())) return *status;
    if (step.terms.empty()) continue;
    result.terms.resize(rule->steps.size());
    const std::shared_ptr<const RuleTerms> terms(rules_, &step.terms);
    result.terms[i] = std::make_shared<const StateTerms>(states_, terms, state_[event_slot_]);
  }
  const auto allows_stutter = [](const trace::Claim& own) { return trace::WithoutStutter(own.action).has_value(); };
  if (is_one && said.kind == Kind::kStep &&
      (rule->may_stutter || std::any_of(event.claims.begin(), event.claims.end(), allows_stutter))) {
    claim.action = trace::WithStutter(claim.action);
  }
  return result;
}

std::vector<tla::Span> Mapping::UnusedRules() const {
  std::vector<tla::Span> unused;
  for (std::size_t i = 0; i < taken_.size(); ++i) {
    if (taken_[i] == 0) unused.push_back((*rules_)[i].span);
  }
  return unused;
}

}  // namespace kelpie::observe
