#include "checker/observe/mapping.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "checker/observe/audit/unknown_line_audit.h"
#include "checker/observe/mapping/log_init.h"
#include "checker/observe/mapping/mapped_entities.h"
#include "checker/observe/mapping/mapping_declarations.h"
#include "checker/observe/mapping/selection_cache.h"
#include "checker/observe/types/captured_groups.h"
#include "trace/value/event_names.h"
#include "trace/value/printable.h"
#include "trace/value/reserved_names.h"

namespace kelpie::observe {

using eval::Value;
using resolve::Expr;
using resolve::ExprKind;
using tla::DiagnosticKind;

// `Mapping` or `HiddenStep`.
struct Mapping::Action {
  Action(MappingFormula expanded, MappedStates& states, EventConversion& conversion)
      : formula(std::move(expanded)), selector(formula, states, conversion), cache(formula, states) {}

  MappingFormula formula;
  BranchSelector selector;
  SelectionCache cache;
  const SelectionCache::Branches* branches = &selector.branches();  // of the last line
  struct Planned {
    std::shared_ptr<const BranchPlan> plan;
    std::optional<bool> is_data_read = {};  // as MappingAudit::ReadsData says; nothing: it has taken no line yet
    std::shared_ptr<BranchComparisons> comparisons = {};  // null: it has taken no line yet, or has shown all it can
  };
  std::map<Branch, Planned> plans;
  std::vector<Planned*> selected;  // for the last line
  bool is_fixed = false;           // it does not read the line
};

namespace {

std::string_view KindWithoutText(const tla::Span& excluded_by) {
  return excluded_by.is_known() ? "a false inner condition" : "no rule";
}

bool IsNullField(const std::vector<trace::Value::Field>& fields, std::string_view path) {
  return std::ranges::any_of(fields, [&](const trace::Value::Field& field) {
    if (!path.starts_with(field.first)) return false;
    const std::string_view rest = path.substr(field.first.size());
    if (rest.empty()) return field.second.is_unknown();
    return rest.front() == '.' && (field.second.is_unknown() || IsNullField(field.second.fields(), rest.substr(1)));
  });
}

// Adds to "the line has no field x" the fields that it has.
eval::EvalError WithFieldsOf(const trace::Event& event, eval::EvalError error) {
  constexpr std::size_t kNamesMax = 12;
  if (error.cause != eval::ErrorCause::kAbsentField || event.claims.size() != 1) return error;
  const auto& fields = event.claims.front().args.named;
  const std::string& path = error.subject;
  if (IsNullField(fields, path) || (event.log && IsNullField(event.log->parts, path))) {
    error.message = "the field " + path + " is null in this line";
    error.hint = "test for it: with EXTENDS Kelpie, write event." + path + " = LogNull";
    return error;
  }
  for (std::size_t i = 0; i < std::min(fields.size(), kNamesMax); ++i)
    error.message += (i == 0 ? "; it has " : ", ") + trace::PrintableLine(fields[i].first);
  if (fields.size() > kNamesMax) error.message += ", ...";
  return error;
}

bool MayStutter(const trace::Event& event) {
  return std::ranges::any_of(event.claims,
                             [](const auto& own) { return trace::WithoutStutter(own.action).has_value(); });
}

// The claims are the line's own fields, and most of the cost of a copy. Requires: `copy` is new.
void CopyWithoutClaims(const trace::Event& event, trace::Event& copy) {
  const auto& [id, kind, claims, operation, outcome, lost_count, causes, vclock, versions, hybrid_ns, wall_ns, true_ns,
               group, log, input, uncertainty_ns] = event;
  std::tie(copy.id, copy.kind, copy.outcome, copy.lost_count) = std::tie(id, kind, outcome, lost_count);
  std::tie(copy.hybrid_ns, copy.wall_ns, copy.true_ns, copy.log) = std::tie(hybrid_ns, wall_ns, true_ns, log);
  copy.uncertainty_ns = uncertainty_ns;
  if (operation.empty() && causes.empty() && vclock.empty() && versions.empty() && group.empty() && !event.has_input())
    return;
  std::tie(copy.operation, copy.causes, copy.vclock) = std::tie(operation, causes, vclock);
  std::tie(copy.versions, copy.group, copy.input) = std::tie(versions, group, input);
}

trace::Event WithoutClaims(const trace::Event& event) {
  trace::Event copy;
  CopyWithoutClaims(event, copy);
  return copy;
}

// `out = ToTrace(value)`, in the memory that `out` has.
void AssignFromEvaluated(const Value& value, trace::Value& out) {
  switch (value.kind()) {
    case eval::ValueKind::kInt: return out.AssignInt(value.as_int());
    case eval::ValueKind::kString: return out.AssignText(trace::ValueKind::kString, value.symbol().text());
    case eval::ValueKind::kModelValue: return out.AssignText(trace::ValueKind::kModelValue, value.symbol().text());
    default: out = ToTrace(value);
  }
}

void AddLeaves(const MappingFormula& formula, std::vector<ExprId>& leaves) {
  for (const MappingFormula::Node& node : formula.nodes) {
    if (node.uses != nullptr) leaves.push_back(node.expr);
  }
}

// Whether each branch of the node applies this action.
bool AlwaysApplies(const Program& module, const MappingFormula& formula, MappingFormula::Index index,
                   const std::string& action) {
  const MappingFormula::Node& node = formula.nodes[index];
  if (node.kind == MappingFormula::Kind::kAction)
    return module.spec->definition(module.expr(node.expr).definition).name == action;
  const auto applies = [&](MappingFormula::Index child) { return AlwaysApplies(module, formula, child, action); };
  if (node.kind != MappingFormula::Kind::kAny) return node.has_action && std::ranges::any_of(node.children, applies);
  return !node.children.empty() && std::ranges::all_of(node.children, applies);
}

// Those of the specification have been checked before.
void CheckOwnAssumptions(const Program& spec, MappedStates& states, tla::Diagnostics& diagnostics) {
  const std::vector<resolve::Assumption>& all = states.module().spec->assumptions;
  if (all.size() == spec.spec->assumptions.size()) return;
  for (const resolve::Assumption& assumption : all) {
    const eval::Result<bool> holds = states.evaluator().Holds(assumption.body);
    if (holds.ok() && holds.value()) continue;
    diagnostics.Add(DiagnosticKind::kModelConflict, states.module().expr(assumption.body).span,
                    {.found = holds.ok() ? "this assumption of the mapping is false"
                                         : "this assumption of the mapping has no value: " + holds.error().message,
                     .expected = "give the constants values for which every ASSUME holds"});
  }
}

}  // namespace

std::unique_ptr<Mapping> Mapping::Make(std::shared_ptr<const Program> spec, std::shared_ptr<const Program> module,
                                       const trace::Header& header, const eval::EvalOptions& options,
                                       tla::Diagnostics& diagnostics) {
  const auto event = module->spec->FindVariable("event");
  if (!event) {
    diagnostics.Add(DiagnosticKind::kUndefinedName, {},
                    {.found = "event", .hint = "a mapping module declares VARIABLE event: the event at hand"});
    return nullptr;
  }
  if (!module->spec->FindDefinition("Mapping")) {
    diagnostics.Add(DiagnosticKind::kUndefinedName, module->spec->variables[event->index].span,
                    {.found = "Mapping", .hint = "its disjuncts say which action each event is"});
    return nullptr;
  }
  auto constants = ReadConstants(*module, header);
  std::unique_ptr<Mapping> mapping(new Mapping(std::move(spec), std::move(module), header));
  mapping->Compile(constants.ok() ? std::move(constants.value()) : eval::ConstantValues(), options, diagnostics);
  return diagnostics.has_errors() ? nullptr : std::move(mapping);
}

Mapping::Mapping(std::shared_ptr<const Program> spec, std::shared_ptr<const Program> module,
                 const trace::Header& header)
    : spec_(std::move(spec)),
      module_(std::move(module)),
      observer_(spec_, header),
      names_(ModelValueNames(*spec_, header)) {
  FindUsedFields();
}

Mapping::~Mapping() = default;

void Mapping::Compile(eval::ConstantValues constants, const eval::EvalOptions& options, tla::Diagnostics& diagnostics) {
  const auto fail = [&](const tla::Span& span, std::string found, std::string rule) {
    diagnostics.Add(DiagnosticKind::kLevel, span, {.found = std::move(found), .expected = std::move(rule)});
  };
  const resolve::Definition& mapping = module_->spec->definition(*module_->spec->FindDefinition("Mapping"));
  const resolve::Definition* const hidden_step = OptionalDefinition(*module_, "HiddenStep");
  const resolve::Definition* const log_init = OptionalDefinition(*module_, "LogInit");
  for (const resolve::Definition* definition : {&mapping, hidden_step, log_init}) {
    if (definition == nullptr || definition->parameters.empty()) continue;
    return fail(definition->name_span, definition->name + " has parameters", "it reads the line from `event`");
  }
  span_ = mapping.name_span;
  program::ExprEditor editor(*module_);
  UseFinder uses(*spec_, *editor.program());
  MappingFormula rules = ExpandMapping(*spec_, editor, uses, mapping.body, diagnostics);
  std::optional<MappingFormula> hidden;
  if (hidden_step != nullptr) hidden = ExpandMapping(*spec_, editor, uses, hidden_step->body, diagnostics);
  if (!diagnostics.has_errors() && uses.Of(mapping.body).state.empty()) {
    fail(module_->expr(mapping.body).span, "this rule says nothing of " + spec_->spec->name,
         "a rule claims an action or shows variables; IgnoredLines describes the lines that are no steps");
  }
  if (log_init != nullptr && log_init->level > resolve::Level::kState)
    fail(log_init->name_span, "LogInit is no predicate about one state", "write it without primes, as Init is");
  if (diagnostics.has_errors()) return;
  constants_ = constants;
  std::vector<ExprId> leaves;
  AddLeaves(rules, leaves);
  if (hidden) AddLeaves(*hidden, leaves);
  if (log_init != nullptr) leaves.push_back(log_init->body);
  ConvertCapturedGroups(editor, uses, constants_, leaves);
  const std::uint32_t result_slot = editor.AddVariable("(result)", span_);
  states_ =
      std::make_shared<MappedStates>(editor.program(), std::move(uses), result_slot, std::move(rules.existentials),
                                     std::move(rules.unfolded), std::move(constants), options);
  CheckOwnAssumptions(*spec_, *states_, diagnostics);
  taken_.assign(rules.rules.size(), 0);
  conversion_.emplace(*states_, constants_);
  rules_ = std::make_unique<Action>(std::move(rules), *states_, *conversion_);
  hidden_ = ReadHidden(*spec_, *states_, diagnostics);
  unlogged_ = ReadUnlogged(*spec_, *states_, diagnostics);
  MappingAudit::Declarations declarations = ReadDeclarations(*states_, diagnostics);
  other_lines_ = declarations.other_lines;
  for (const auto& [name, times] : hidden_) declarations.hidden.push_back(name);
  for (const std::string& field : declarations.order_reads) {
    if (!CoversField(declarations.rule_reads, field)) order_fields_.insert(field);
  }
  unknown_ = std::make_unique<UnknownLineAudit>(rules_->formula, *states_, *conversion_, *spec_, declarations.hidden);
  audit_.emplace(*spec_, rules_->formula, *states_, *conversion_, std::move(declarations));
  if (log_init != nullptr) {
    log_init_ = log_init->body;
    conversion_->AddFormula(log_init_);
    start_ = std::make_shared<LogStart>();
  }
  frame_ = states_->Frame(Value::Sequence({}));
  line_variables_.Set({}, {}, frame_);
  line_stamp_.Set({}, frame_);
  if (DeclaresEntities(*module_->spec))
    entities_ = std::make_unique<MappedEntities>(*states_, *conversion_, constants_, frame_, diagnostics);
  if (!hidden) return;
  hidden_step_ = std::make_unique<Action>(std::move(*hidden), *states_, *conversion_);
  hidden_step_->is_fixed = !states_->uses().Of(hidden_step->body).reads_event;
  auto last = SayHiddenStep(nullptr);
  if (!last.ok()) return fail(last.error().span, last.error().message, last.error().hint);
  last_hidden_step_ = std::move(last.value());
}

void Mapping::FindUsedFields() {
  const resolve::ResolvedSpec& module = *module_->spec;
  const auto is_event = [&](const Expr& e) {
    return e.kind == ExprKind::kVariable && module.variables[e.variable.index].name == "event";
  };
  std::set<std::string> used;
  std::ptrdiff_t others = std::count_if(module.exprs.begin(), module.exprs.end(), is_event);
  for (const Expr& e : module.exprs) {
    if (e.kind != ExprKind::kField || !is_event(module.expr(e.operands[0]))) continue;
    --others;
    used.insert(e.text);
  }
  events_.emplace(others == 0 ? std::optional(std::move(used)) : std::nullopt, names_);
}

eval::Status Mapping::ReadLine(const trace::Event& event, LinePlace place) {
  Result<Value> value = events_->Make(event, observer_.claimed_spec());
  if (!value.ok())
    return UnsupportedForm("the event has no value: " + value.error().message, span_, value.error().hint);
  conversion_->SetLine(value.value(), *events_);
  if (events_->has_seen_null()) states_->ExpectNulls();
  states_->SetEvent(frame_, std::move(value.value()), event.log.get());
  line_variables_.Set(event, place, frame_);
  line_stamp_.Set(event, frame_);
  if (entities_) entities_->SetThisEntity();
  if (!start_ || !start_->states.empty()) return std::nullopt;
  conversion_->SetEventFor({log_init_}, frame_);
  return FindLogStart(*states_, constants_, log_init_, frame_, *start_);
}

void Mapping::ReadAs(const LineChoices& choices) {
  if (choices.preferred_rival) rules_->selector.PreferRival(*choices.preferred_rival);
  rules_->cache.Clear();
  respelled_ = choices.respelled;
}

eval::Status Mapping::ReadKeys(const trace::Event& event, LinePlace place, LineKeys& keys) {
  if (!respelled_.empty()) [[unlikely]] {
    if (const std::optional<trace::Event> other = Respell(event, respelled_)) return ReadKeys(*other, place, keys);
  }
  audit_->NoteSpellings(event, place);  // the rules get only the lines of this shard
  if (entities_->ReadPlainKeys(event, keys)) return std::nullopt;
  keys.Clear();
  eval::Status error = ReadLine(event, place);
  if (!error) error = entities_->EvaluateKeys(keys);
  return error ? eval::Status(WithFieldsOf(event, std::move(*error))) : std::nullopt;
}

std::optional<std::int64_t> Mapping::ReadTime(const trace::Event& event, LinePlace place) {
  if (!respelled_.empty()) [[unlikely]] {
    if (const std::optional<trace::Event> other = Respell(event, respelled_)) return ReadTime(*other, place);
  }
  if (ReadLine(event, place)) return std::nullopt;
  if (entities_->tick()->kind != EntityTick::Kind::kDeclared && Select(*rules_, event.log.get())) return std::nullopt;
  const MappedEntities::Time time = entities_->EvaluateTime(plans_);
  return time.ok() ? time.value() : std::nullopt;
}

SaidEvent Mapping::SayTick(const trace::Event& event, std::int64_t time) const {
  const EntityTick& tick = *entities_->tick();
  SaidEvent said{.event = {.id = event.id}};
  said.event.claims.push_back({.spec = observer_.claimed_spec(),
                               .action = tick.action,
                               .args = {.named = {{tick.parameter, trace::Value::Int(time)}}}});
  said.terms = {.is_mapped = true, .hidden = last_hidden_step_, .rule = module_->expr(tick.body).span};
  return said;
}

eval::Status Mapping::Select(Action& action, const trace::LogLine* log) {
  constexpr std::size_t kPlansMax = 2 * BranchSelector::kBranchesMax;  // memory stays flat whatever lines come
  plans_.clear();
  action.selected.clear();
  // The comparisons of an altered line are not noted, so it must not stand for a later one.
  const bool is_cached = !alterer_ && action.cache.Applies(frame_, *states_, *conversion_);
  action.branches = is_cached ? action.cache.Find(states_->EventOf(frame_), log) : nullptr;
  if (action.branches == nullptr) {
    action.branches = &action.selector.branches();
    if (eval::Status error = action.selector.Select(frame_, log)) return error;
    if (is_cached) action.cache.Add(states_->EventOf(frame_), log, *action.branches);
  }
  if (action.plans.size() > kPlansMax) action.plans.clear();
  for (const BranchSelector::Selected& selected : *action.branches) {
    const Branch& branch = selected.branch;
    auto known = action.plans.find(branch);
    if (known == action.plans.end()) {
      eval::Result<BranchPlan> plan = PlanBranch(*spec_, *states_, action.formula, branch, &action != rules_.get());
      if (!plan.ok()) return plan.error();
      known = action.plans.emplace(branch, Action::Planned{std::make_shared<const BranchPlan>(std::move(plan.value()))})
                  .first;
    }
    plans_.push_back(known->second.plan);
    action.selected.push_back(&known->second);
  }
  return std::nullopt;
}

// Overwrites the action, arguments and facts. Leaves out what has no value, and returns the first such failure.
std::optional<StateTerms::Failure> Mapping::Claim(const PlannedStep& step, trace::Claim& claim) {
  std::optional<StateTerms::Failure> failure;
  bool is_whole = true;
  const auto evaluate = [&](ExprId expr, trace::Value& out) {
    const eval::Result<Value> value = states_->Evaluate(expr, frame_, frame_);
    if (value.ok() && !value.value().is_unset()) return AssignFromEvaluated(value.value(), out);
    is_whole = false;
    if (!value.ok() && !failure) failure = {value.error(), expr};
    out.AssignUnknown();
  };
  const auto add_fact = [&](const RuleFact& fact, auto& facts, std::size_t& count) {
    auto& out = count < facts.size() ? facts[count] : facts.emplace_back();
    is_whole = true;
    trace::RefillText(out.location.variable, module_->spec->variables[fact.path.slot].name);
    trace::Refill<trace::Value> path(out.location.path);
    for (const RulePath::Step& index : fact.path.steps) {
      if (index.expr.is_valid()) {
        evaluate(index.expr, path.Add());
      } else {
        path.Add().AssignText(trace::ValueKind::kString, index.field);
      }
    }
    evaluate(fact.value, out.value);
    if (is_whole) ++count;
  };
  trace::RefillText(claim.action, step.action);
  claim.args.named.reserve(step.arguments.size());
  trace::Refill<trace::Value::Field> arguments(claim.args.named);
  for (const auto& [parameter, argument] : step.arguments) {
    auto& [name, value] = arguments.Add();
    trace::RefillText(name, parameter);
    evaluate(argument, value);
  }
  std::size_t update_count = 0;
  std::size_t read_count = 0;
  for (const RuleFact& fact : step.facts) {
    if (fact.path.is_after) {
      add_fact(fact, claim.updates, update_count);
    } else {
      add_fact(fact, claim.reads, read_count);
    }
  }
  claim.updates.resize(update_count);
  claim.reads.resize(read_count);
  return failure;
}

void Mapping::Recycle(SaidEvent&& mapped) {
  std::vector<trace::Claim>& claims = mapped.event.claims;
  if (mapped.terms.is_mapped && claims.size() == 1 && claims.front().steps.empty()) spare_claims_.swap(claims);
}

eval::Status Mapping::SayClaim(const std::shared_ptr<const BranchPlan>& plan, bool may_stutter, SaidEvent& said) {
  trace::Claim& claim = said.event.claims.front();
  const bool is_one = plan->steps.size() == 1;
  const std::shared_ptr<BranchComparisons>& comparisons = rules_->selected.front()->comparisons;
  conversion_->SetEventFor(plan->leaves, frame_);
  for (std::size_t i = 0; i < plan->steps.size(); ++i) {
    const PlannedStep& step = plan->steps[i];
    std::optional<StateTerms::Failure> failure = Claim(step, is_one ? claim : claim.steps.emplace_back());
    if (failure && !states_->IsEmptyChoice(failure->error)) return std::move(failure->error);
    if (!failure && !step.is_computed()) continue;
    said.terms.steps.resize(plan->steps.size());
    said.terms.steps[i] =
        std::make_shared<const StateTerms>(states_, std::shared_ptr<const PlannedStep>(plan, &step), frame_,
                                           std::move(failure), is_one ? comparisons : nullptr);
  }
  if (comparisons && (!is_one || said.terms.steps.empty())) comparisons->Count(frame_, nullptr, nullptr);
  if (plan->steps.front().is_observation) {
    if (said.event.kind != trace::EventKind::kInit) said.event.kind = trace::EventKind::kObserve;
  } else if (is_one && may_stutter) {
    claim.action = trace::WithStutter(claim.action);
  }
  return std::nullopt;
}

eval::Result<std::shared_ptr<const StateTerms>> Mapping::SayBranches(const Action& action, bool may_stutter,
                                                                     bool is_counted) {
  StateTerms::Branches branches;
  for (const std::shared_ptr<const BranchPlan>& plan : plans_) {
    std::vector<ObservedStep>& steps = branches.emplace_back();
    conversion_->SetEventFor(plan->leaves, frame_);
    for (const PlannedStep& planned : plan->steps) {
      trace::Claim claim;
      std::optional<StateTerms::Failure> failure = Claim(planned, claim);
      ObservedStep& step = steps.emplace_back();
      if (const std::optional<BadInput> bad = observer_.ObserveMapped(claim, step))
        return UnsupportedForm(bad->message, span_, bad->hint);
      step.rule = (*action.branches)[branches.size() - 1].span;
      step.may_stutter = may_stutter && plan->steps.size() == 1;
      const bool counts = is_counted && &planned == &plan->steps.back();
      step.terms = std::make_shared<const StateTerms>(
          states_, std::shared_ptr<const PlannedStep>(plan, &planned), frame_, std::move(failure),
          counts ? action.selected[branches.size() - 1]->comparisons : nullptr);
    }
  }
  return std::make_shared<const StateTerms>(std::move(branches));
}

eval::Result<std::shared_ptr<const ObservedStep>> Mapping::SayHiddenStep(const trace::LogLine* log) {
  if (hidden_step_->is_fixed && last_hidden_step_) return last_hidden_step_;
  if (eval::Status error = Select(*hidden_step_, log)) return std::move(*error);
  if (std::ranges::any_of(plans_, [](const auto& plan) { return plan->steps.size() > 1 || plan->assigns; })) {
    return UnsupportedForm("HiddenStep uses \\cdot, or primes a variable of the mapping",
                           module_->spec->definition(*module_->spec->FindDefinition("HiddenStep")).name_span,
                           "it says which single steps of Next may go unreported");
  }
  auto terms = SayBranches(*hidden_step_, false);
  if (!terms.ok()) return terms.error();
  return std::make_shared<const ObservedStep>(ObservedStep{.terms = std::move(terms.value())});
}

eval::Result<SaidEvent> Mapping::Translate(const trace::Event& event, LinePlace place) {
  using Kind = trace::EventKind;
  const bool has_ticks = entities_ && entities_->tick() != nullptr;
  if (has_ticks) [[unlikely]] {
    const std::optional<std::int64_t> time = TimeOfTick(event);
    entities_->set_is_at_tick(time.has_value());
    eval::Status error = time && start_ && start_->states.empty() ? ReadLine(event, place) : std::nullopt;
    if (error) return WithFieldsOf(event, std::move(*error));
    if (time) return SayTick(event, *time);
  }
  if (!respelled_.empty()) [[unlikely]] {
    if (const std::optional<trace::Event> other = Respell(event, respelled_)) return Translate(*other, place);
  }
  const bool is_read = event.kind == Kind::kStep || event.kind == Kind::kObserve || event.kind == Kind::kInit;
  SaidEvent said;
  plans_.clear();
  if (event.has_input() && (event.claims.empty() || event.outcome.value_or(trace::Outcome::kOk) != trace::Outcome::kOk))
    return SayRequest(event, place);
  eval::Status error;
  if (is_read || (start_ && start_->states.empty())) error = ReadLine(event, place);
  if (is_read && !error) error = Select(*rules_, event.log.get());
  if (entities_ && !error && plans_.size() > 1) error = entities_->CheckSeveralBranches(rules_->branches->back().span);
  if (error) return WithFieldsOf(event, std::move(*error));
  const bool is_taken = !plans_.empty();
  // What LogFields lacks in a line is the better message.
  if (is_taken && has_ticks && (!event.log || event.log->lack.empty())) [[unlikely]] {
    const MappedEntities::Time time = entities_->EvaluateTime(plans_);
    if (!time.ok()) return WithFieldsOf(event, time.error());
  }
  if (is_taken) {
    NoteTaken(event, place);
    error = SayTaken(event, said);
  } else {
    error = SayIgnored(event, place, said);
  }
  if (error) return WithFieldsOf(event, std::move(*error));
  if (is_read && hidden_step_ && !said.event.claims.empty()) {
    auto hidden = SayHiddenStep(event.log.get());
    if (!hidden.ok()) return WithFieldsOf(event, hidden.error());
    said.terms.hidden = std::move(hidden.value());
  }
  if (states_->has_comparisons()) audit_->NoteComparisons();
  if (is_taken && alterer_ && event.kind != Kind::kInit) said.terms.variants = SayVariants(event, place);
  return said;
}

eval::Result<SaidEvent> Mapping::TranslateContinuation(const trace::Event& event, LinePlace place) {
  eval::Status error = ReadLine(event, place);
  if (error) return WithFieldsOf(event, std::move(*error));
  SaidEvent said{.event = WithoutClaims(event), .ignored_kind = "text that continues a record"};
  said.is_declared = audit_->IsDeclaredIgnored(frame_);
  return said;
}

// An answer that reports no step leaves only the request, which is in the words of the specification.
eval::Result<SaidEvent> Mapping::SayRequest(const trace::Event& event, LinePlace place) {
  eval::Status error = start_ && start_->states.empty() ? ReadLine(event, place) : std::nullopt;
  if (error) return WithFieldsOf(event, std::move(*error));
  return SaidEvent{.event = WithoutClaims(event)};
}

eval::Status Mapping::SayIgnored(const trace::Event& event, LinePlace place, SaidEvent& said) {
  using Kind = trace::EventKind;
  const std::string& name = observer_.claimed_spec();
  const bool is_read = event.kind == Kind::kStep || event.kind == Kind::kObserve || event.kind == Kind::kInit;
  // An operation is read when it is whole: until then nobody knows which rule takes it.
  const bool is_part = event.kind == Kind::kCall || event.kind == Kind::kReturn;
  said.event = event;
  std::erase_if(said.event.claims, [&](const trace::Claim& claim) {
    return claim.spec != name && !(is_part && claim.spec.empty() && claim.steps.empty());
  });
  for (trace::Claim& claim : said.event.claims) {
    if (claim.spec == name) ReplaceWholeFloats(claim);
  }
  if (is_part || !said.event.claims.empty()) return std::nullopt;
  if (!is_read) return CheckWithheld(event, place, said);
  said.ignored_kind = rules_->selector.KindOfLine();
  said.is_declared = audit_->IsDeclaredIgnored(frame_);
  if (said.is_declared) return std::nullopt;
  if (refuses_other_lines()) return SayUnknown(event, place, "", said);
  said.excluded_by = rules_->selector.ExcludingCondition();
  const trace::Claim& claim = ClaimOfLine(event, name);
  if (!said.excluded_by.is_known() && claim.spec.empty()) audit_->NoteIgnored(frame_, claim, said.ignored_kind, place);
  return std::nullopt;
}

// A mark, an end or a loss of the trace format has no fields of its own. One that has some is a line of a log.
eval::Status Mapping::CheckWithheld(const trace::Event& event, LinePlace place, SaidEvent& said) {
  if (!refuses_other_lines() || event.claims.empty()) return std::nullopt;
  // Only the mapping can make a line an end then, so it has described the line.
  if (event.kind == trace::EventKind::kEnd && OptionalDefinition(*module_, "LogFields") != nullptr) return std::nullopt;
  if (eval::Status error = ReadLine(event, place)) return error;
  if (audit_->IsDeclaredIgnored(frame_)) return std::nullopt;
  const std::string kind = trace::QuotedString(trace::NameOf(event.kind));
  return SayUnknown(event, place, "its `kind` is " + kind + ", which keeps it from the rules; define LogFields", said);
}

eval::Status Mapping::SayUnknown(const trace::Event& event, LinePlace place, std::string suspicion, SaidEvent& said) {
  if (unknown_use_ == UnknownLineUse::kRefuse) {
    other_line_ = {OtherLineError(), std::string(place.path), place.line};
    return other_line_.AsError(other_lines_);
  }
  said.is_unknown = true;
  if (unknown_use_ >= UnknownLineUse::kDescribe)
    unknown_->Describe({event, ClaimOfLine(event, observer_.claimed_spec()), frame_, place}, std::move(suspicion));
  return std::nullopt;
}

void Mapping::SuspectUnknownLine(std::string reason) { unknown_->Suspect(std::move(reason)); }

UnknownKinds& Mapping::unknown_kinds() { return unknown_->found(); }

void Mapping::NoteTaken(const trace::Event& event, LinePlace place) {
  const std::vector<BranchSelector::Selected>& selected = *rules_->branches;
  bool is_data_read = false;
  for (std::size_t i = 0; i < selected.size(); ++i) {
    if (i == 0 || selected[i].rule != selected[i - 1].rule) ++taken_[selected[i].rule];
    Action::Planned& planned = *rules_->selected[i];
    if (!planned.is_data_read) {
      planned.is_data_read = audit_->ReadsData(*planned.plan);
      planned.comparisons = std::make_shared<BranchComparisons>(audit_->counter(), planned.plan);
    }
    if (selected.front().rule != selected.back().rule) [[unlikely]]
      audit_->NoteSharedLine(selected[i].rule, planned.plan, planned.comparisons);
    if (planned.comparisons && planned.comparisons->is_complete()) planned.comparisons.reset();
    is_data_read = is_data_read || *planned.is_data_read;
  }
  if (selected.front().rule == selected.back().rule) audit_->counter()->NoteHeld(selected.front().rule);
  audit_->NoteTaken(event, ClaimOfLine(event, observer_.claimed_spec()), place, is_data_read);
  if (!entities_) audit_->NoteSpellings(event, place);
  if (selected.size() > 1) {
    for (const std::vector<std::uint32_t>& rivals : rules_->selector.rivals()) audit_->NoteRivals(rivals);
  }
  if (!refuses_other_lines() && taken_[selected.front().rule] <= SimilarLines::kLinesOfRuleMax)
    audit_->NoteTemplate(frame_, place);
  if (unknown_use_ < UnknownLineUse::kDescribe || !refuses_other_lines()) return;
  const std::size_t rule = selected.front().rule;
  if (unknown_use_ == UnknownLineUse::kDescribeAll || UnknownLineAudit::IsSampled(taken_[rule]))
    unknown_->NoteStep({event, ClaimOfLine(event, observer_.claimed_spec()), frame_, place}, rule);
}

eval::Status Mapping::SayTaken(const trace::Event& event, SaidEvent& said) {
  CopyWithoutClaims(event, said.event);
  said.terms.rule = rules_->branches->front().span;
  if (event.kind == trace::EventKind::kInit) {
    const auto is_shown = [](const auto& plan) {
      return plan->steps.size() == 1 && plan->steps.front().is_observation && !plan->assigns;
    };
    if (!std::ranges::all_of(plans_, is_shown))
      return UnsupportedForm("an event of kind init is taken for a step", span_,
                             "it shows the initial state: x = event...");
  } else {
    said.event.kind = trace::EventKind::kStep;
  }
  said.terms.is_mapped = true;
  const bool is_claim = plans_.size() == 1 && plans_.front()->is_claim && !keeps_branches_;
  if (is_claim && plans_.front()->steps.size() == 1) said.event.claims.swap(spare_claims_);
  if (said.event.claims.empty()) said.event.claims.emplace_back().spec = observer_.claimed_spec();
  if (is_claim) {
    if (eval::Status error = SayClaim(plans_.front(), MayStutter(event), said)) return error;
  } else {
    auto branches = SayBranches(*rules_, MayStutter(event), true);
    if (!branches.ok()) return branches.error();
    said.terms.steps.push_back(std::move(branches.value()));
  }
  NoteGuess(said);
  return std::nullopt;
}

std::shared_ptr<const std::vector<LineVariant>> Mapping::SayVariants(const trace::Event& event, LinePlace place) {
  const trace::Claim* const claim = &ClaimOfLine(event, observer_.claimed_spec());
  const auto at = std::ranges::find_if(event.claims, [&](const trace::Claim& one) { return &one == claim; });
  if (at == event.claims.end()) return nullptr;
  const MappedStates::Unnoted unnoted(*states_);
  std::vector<LineVariant> variants;
  alterer_->ForEachAltered(event, at - event.claims.begin(), [&](const std::string& field, const trace::Event& line) {
    LineVariant& variant = variants.emplace_back(LineVariant{field, std::nullopt});
    variant.is_error = ReadLine(line, place) || Select(*rules_, line.log.get());
    if (variant.is_error || plans_.empty()) return;
    auto branches = SayBranches(*rules_, MayStutter(event));
    variant.is_error = !branches.ok();
    if (branches.ok()) variant.step = ObservedStep{.terms = std::move(branches.value())};
  });
  return variants.empty() ? nullptr : std::make_shared<const std::vector<LineVariant>>(std::move(variants));
}

// The collections of a plain claim are converted once more when it is read by name, where both readings can be tried.
void Mapping::NoteGuess(SaidEvent& said) const {
  const std::optional<Ambiguity>& found = conversion_->ambiguity();
  const auto is_computed = [](const auto& plan) { return std::ranges::any_of(plan->steps, &PlannedStep::is_computed); };
  if (!found || (!found->written.is_scalar() && std::ranges::none_of(plans_, is_computed))) return;
  const char* const hint =
      found->written.is_scalar()
          ? "have the writer give it one form, or compare it with a literal in the rule"
          : "in the rule, write {v[i] : i \\in DOMAIN v} for the set or [i \\in DOMAIN v |-> v[i]] for the sequence";
  said.terms.guess = std::make_shared<const Guess>(
      Guess{AmbiguousValue(PathText("event", found->path), found->Readings(), hint), std::nullopt});
}

void Mapping::NoteIgnored(const SaidEvent& said, const std::string& file, std::uint64_t line, bool is_operation,
                          std::uint64_t index) {
  constexpr std::size_t kKindsMax = 500;
  if (said.is_unknown) unknown_->Count({file, line}, index);
  if (said.ignored_kind.empty()) return;
  const auto find = [&](std::string_view kind) {
    return std::ranges::find_if(ignored_, [&](const IgnoredLines& lines) {
      return lines.kind == kind && lines.is_operation == is_operation &&
             lines.condition.is_known() == said.excluded_by.is_known();
    });
  };
  std::string_view kind = keeps_ignored_text_ ? std::string_view(said.ignored_kind) : KindWithoutText(said.excluded_by);
  auto known = find(kind);
  if (known == ignored_.end() && ignored_.size() >= kKindsMax) known = find(kind = "other values");
  if (known == ignored_.end())
    known = ignored_.insert(known, {std::string(kind), 0, file, line, is_operation, said.excluded_by});
  ++known->count;
  known->declared_count += said.is_declared ? 1 : 0;
  // The threads of a check by entity name the same line, however they share the keys.
  if (entities_ && !keeps_ignored_text_ && std::tie(file, line) < std::tie(known->file, known->line))
    std::tie(known->file, known->line, known->condition) = std::tie(file, line, said.excluded_by);
}

// A checkpoint may have brought kinds with text.
std::vector<IgnoredLines>& Mapping::ignored() {
  if (keeps_ignored_text_) return ignored_;
  for (IgnoredLines& lines : std::exchange(ignored_, {})) {
    lines.kind = KindWithoutText(lines.condition);
    const auto known = std::ranges::find_if(ignored_, [&](const IgnoredLines& one) {
      return one.kind == lines.kind && one.is_operation == lines.is_operation;
    });
    if (known == ignored_.end()) {
      ignored_.push_back(std::move(lines));
      continue;
    }
    known->count += lines.count;
    known->declared_count += lines.declared_count;
  }
  return ignored_;
}

std::vector<std::string> Mapping::LoggedActions() const {
  std::vector<std::string> logged;
  const MappingFormula& formula = rules_->formula;
  for (const program::ActionOperator& action : spec_->actions) {
    bool is_logged = false;
    for (std::size_t i = 0; i < taken_.size() && !is_logged; ++i)
      is_logged = taken_[i] > 0 && AlwaysApplies(states_->module(), formula, formula.rules[i].node, action.name);
    if (is_logged) logged.push_back(action.name);
  }
  return logged;
}

std::vector<tla::Span> Mapping::UnusedRules() const {
  std::vector<tla::Span> unused;
  for (std::size_t i = 0; i < taken_.size(); ++i) {
    if (taken_[i] == 0) unused.push_back(rules_->formula.rules[i].span);
  }
  return unused;
}

}  // namespace kelpie::observe
