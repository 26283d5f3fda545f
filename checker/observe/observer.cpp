#include "checker/observe/observer.h"

#include <algorithm>
#include <span>

#include "checker/eval/scoped_value.h"
#include "checker/observe/exchange.h"
#include "checker/observe/mapping/word_rewriting.h"
#include "checker/observe/types/claim_conversion.h"
#include "checker/observe/types/signatures.h"
#include "checker/observe/types/variants.h"
#include "checker/program/claim_arguments.h"
#include "checker/program/formula_parts.h"
#include "checker/value/value_order.h"
#include "trace/value/refill.h"
#include "trace/value/reserved_names.h"
#include "trace/value/text.h"

namespace kelpie::observe {

using eval::Value;

namespace {

void CollectModelValues(const trace::Value& value, std::vector<std::string>& names) {
  if (value.kind() == trace::ValueKind::kModelValue) names.push_back(value.text());
  for (const auto& element : value.elements()) CollectModelValues(element, names);
  for (const auto& [name, field] : value.fields()) CollectModelValues(field, names);
  for (const auto& [key, item] : value.entries()) {
    CollectModelValues(key, names);
    CollectModelValues(item, names);
  }
}

std::string NearestName(const std::string& name, const std::vector<std::string>& known) {
  // A name that differs only in case or by a short prefix is what people mistype.
  for (const std::string& candidate : known) {
    if (trace::EqualsIgnoringCase(candidate, name)) return "did you mean " + candidate + "?";
  }
  for (const std::string& candidate : known) {
    if (trace::LowerCase(candidate).starts_with(trace::LowerCase(name.substr(0, 4))))
      return "did you mean " + candidate + "?";
  }
  return "known: " + trace::Joined(known);
}

// An event that was kept in memory, as by --minimize, lies in many places that have left the caches. Asked for at once,
// they are fetched beside one another, where reading would wait for each in turn (check_bench).
// always_inline: g++ takes a function that only fetches for one without effect, and drops its calls.
template <typename Item>
[[gnu::always_inline]] inline void Fetch(const std::vector<Item>& items) {
  constexpr std::size_t kLineBytes = 64;
  constexpr std::size_t kBytesMax = 16 * kLineBytes;  // the processor follows what is longer by itself
  const std::span<const std::byte> bytes = std::as_bytes(std::span(items));
  for (std::size_t at = 0; at < std::min(bytes.size(), kBytesMax); at += kLineBytes) __builtin_prefetch(&bytes[at]);
}

[[gnu::always_inline]] inline void FetchParts(const trace::Claim& claim) {
  Fetch(claim.args.named);
  Fetch(claim.updates);
  for (const auto& [name, value] : claim.args.named) {
    if (value.kind() == trace::ValueKind::kRecord) Fetch(value.fields());
  }
  for (const trace::Update& update : claim.updates) {
    Fetch(update.location.path);
    if (update.value.kind() == trace::ValueKind::kRecord) Fetch(update.value.fields());
  }
}

// `drive --export` writes the last two. A specification may also declare them, for the same test drivers.
bool IsNoteOfTestTool(std::string_view variable) {
  return trace::IsToolNote(variable) || variable == "action_taken" || variable == "nondet_picks";
}

bool HasTextKey(const trace::Value& value, const program::LogWords& words) {
  const auto has = [&](const trace::Value& part) { return HasTextKey(part, words); };
  const auto is_or_has = [&](const trace::Value::Field& field) {
    return MayBeIntegerKey(field.first) || words.IsShared(field.first) || has(field.second);
  };
  return std::ranges::any_of(value.elements(), has) || std::ranges::any_of(value.fields(), is_or_has) ||
         std::ranges::any_of(value.entries(), [&](const auto& entry) { return has(entry.second); });
}

// Whether a string or the name of a field in it is also the name of a model value.
bool HasModelValueName(const trace::Value& value, const program::LogWords& words) {
  const auto has = [&](const trace::Value& part) { return HasModelValueName(part, words); };
  return (value.kind() == trace::ValueKind::kString && words.model_values.contains(value.text())) ||
         std::ranges::any_of(value.elements(), has) ||
         std::ranges::any_of(value.fields(),
                             [&](const auto& f) { return words.model_values.contains(f.first) || has(f.second); }) ||
         std::ranges::any_of(value.entries(), [&](const auto& e) { return has(e.first) || has(e.second); });
}

// Whether `name` is another instance of the specification `own`, which no check would then see.
bool IsUnlistedInstance(std::string_view name, std::string_view own, const trace::Header& header) {
  return name.substr(0, name.find('@')) == own.substr(0, own.find('@')) &&
         std::ranges::none_of(header.specs, [&](const auto& spec) { return spec.name == name; });
}

bool ClaimHas(const trace::Claim& claim, bool (*test)(const trace::Value&, const program::LogWords&),
              const program::LogWords& words) {
  const auto has = [&](const trace::Value& value) { return test(value, words); };
  const auto fact_has = [&](const auto& fact) {
    return has(fact.value) || std::ranges::any_of(fact.location.path, has);
  };
  return std::ranges::any_of(claim.args.positional, has) ||
         std::ranges::any_of(claim.args.named, [&](const auto& named) { return has(named.second); }) ||
         std::ranges::any_of(claim.reads, fact_has) || std::ranges::any_of(claim.updates, fact_has);
}

}  // namespace

program::LogWords ModelValueNames(const program::Program& program, const trace::Header& header) {
  program::LogWords words =
      program.log_words ? *program.log_words : FindLogWords(*program.spec, *program.model, nullptr);
  std::vector<std::string> names;
  for (const auto& [name, value] : header.constants) CollectModelValues(value, names);
  AddLogWords(*program.spec, names, words);
  return words;
}

// Constants with keys that may be numbers are read last, because the others say what those keys are.
Result<eval::ConstantValues> ReadConstants(const program::Program& program, const trace::Header& header) {
  const ValueReader reader(ModelValueNames(program, header), nullptr, VariantTags::Of(*program.spec));
  eval::ConstantValues constants;
  for (const bool has_keys : {false, true}) {
    const eval::ConstantValues known = constants;
    std::optional<TypeInference> types;
    for (const auto& [name, value] : header.constants) {
      const auto id = program.spec->FindConstant(name);
      if (!id) continue;  // of another spec of the same run; the caller knows whether nobody has it
      if (program.model->given.contains(name)) continue;
      if (HasTextKey(value, reader.words()) != has_keys) continue;
      Result<Value> read = reader.ReadExact(value, "the constant ", name);
      if (!read.ok()) return read.error();
      if (has_keys || MayNeedConversion(value)) {
        if (!types) types.emplace(program, nullptr, TypeInference::Context{reader.words(), known});
        read = Conversion({.reader = has_keys ? &reader : nullptr}).Apply(read.value(), types->OfConstant(*id));
      }
      constants.emplace(id->index, std::move(read.value()));
    }
  }
  return constants;
}

std::string ClaimedSpec(const program::Program& program, const trace::Header& header) {
  const std::string suffix = program.instance.empty() ? "" : "@" + program.instance;
  const auto is_named = [&](const std::string& name) {
    return std::ranges::any_of(header.specs, [&](const auto& spec) { return spec.name == name + suffix; });
  };
  const std::vector<std::string> modules = program.spec->ImportClosure(program.spec->name);
  const auto named = std::ranges::find_if(modules, is_named);
  return (named != modules.end() ? *named : program.spec->name) + suffix;
}

Observer::Observer(std::shared_ptr<const program::Program> program, const trace::Header& header,
                   eval::Evaluator* evaluator)
    : program_(std::move(program)),
      claimed_spec_(ClaimedSpec(*program_, header)),
      values_(ModelValueNames(*program_, header), evaluator, VariantTags::Of(*program_->spec)),
      evaluator_(evaluator),
      header_{.specs = header.specs, .constants = header.constants},
      may_have_word_as_text_(!values_.words().model_values.empty() && HasAnyText(*program_->spec)) {
  for (const auto& variable : program_->spec->variables) {
    const auto named = program_->spec->FindVariable(variable.name);
    if (named && slots_.Find(variable.name) == nullptr) slots_.Add(variable.name, named->index);
  }
}

Observer::Observer(Observer&& other) noexcept = default;
Observer::~Observer() = default;

void Observer::Convert(const trace::Claim& claim, ObservedStep& step) {
  const program::LogWords& words = values_.words();
  const bool is_needed = needs_conversion_ || (words.has_shared() && ClaimHas(claim, HasSharedWord, words));
  if (!is_needed && !may_have_word_as_text_) return;
  if (!conversion_) {
    Result<eval::ConstantValues> constants = ReadConstants(*program_, header_);
    conversion_ = std::make_unique<ClaimConversion>(
        *program_, evaluator_, values_, constants.ok() ? std::move(constants.value()) : eval::ConstantValues());
  }
  // What a trace writes as a model value is one. A mapping's claims write every word in that way.
  const bool reads_words = may_have_word_as_text_ && conversion_->MayHaveWordAsText(step) &&
                           (is_mapped_ || ClaimHas(claim, HasModelValueName, words));
  if (is_needed || reads_words) conversion_->Apply(step, reads_words);
}

bool Observer::Refuse(BadInput bad) {
  bad_ = std::move(bad);
  return false;
}

[[gnu::always_inline]] inline bool Observer::ReadExact(const trace::Value& given, const char* what,
                                                       std::string_view name, Value& value) {
  value = values_.TryExact(given);
  if (!value.is_scalar()) needs_conversion_ = needs_conversion_ || MayNeedConversion(given);
  return !value.is_unset() || Refuse(values_.ReadExact(given, what, name).error());
}

const std::uint32_t* Observer::SlotOf(const std::string& variable) {
  if (const std::uint32_t* slot = slots_.Find(variable)) [[likely]]
    return slot;
  std::vector<std::string> known;
  for (const auto& v : program_->spec->variables) known.push_back(v.name);
  Refuse({"unknown-variable", "the spec " + program_->spec->name + " has no variable " + variable, variable,
          "a declared variable", NearestName(variable, known)});
  return nullptr;
}

bool Observer::CheckContradictions(const std::vector<Fact>& facts) {
  const auto is_told = [](const Fact& fact) { return fact.op == trace::UpdateOp::kSet && fact.pattern.is_exact(); };
  for (auto one = facts.begin(); one != facts.end(); ++one) {
    if (!is_told(*one)) continue;
    for (auto other = one + 1; other != facts.end(); ++other) {
      if (one->path.slot != other->path.slot || !is_told(*other)) continue;
      const bool is_outer = one->path.steps.size() <= other->path.steps.size();
      const Fact& outer = is_outer ? *one : *other;
      const Fact& inner = is_outer ? *other : *one;
      // From the end, where paths into one variable mostly differ.
      std::size_t k = outer.path.steps.size();
      while (k > 0 && eval::Same(outer.path.steps[k - 1], inner.path.steps[k - 1])) --k;
      if (k > 0) continue;
      const Value* at = &outer.pattern.value();
      for (k = outer.path.steps.size(); k < inner.path.steps.size() && at != nullptr; ++k)
        at = at->is_function() ? at->Apply(inner.path.steps[k]) : nullptr;
      if (at != nullptr && eval::Same(*at, inner.pattern.value())) continue;
      return Refuse({"contradiction",
                     "two facts of one claim contradict each other about " + PathText(*program_, inner.path),
                     inner.pattern.ToString(), at != nullptr ? eval::ToString(*at) : "nothing there", ""});
    }
  }
  return true;
}

bool Observer::ReadPartly(const std::string& variable, const trace::Value& value, Fact& fact) {
  Result<Pattern> pattern = values_.Read(value);
  if (!pattern.ok()) return Refuse(pattern.error());
  fact.pattern = std::move(pattern.value());
  const bool is_key = fact.op == trace::UpdateOp::kRemove && fact.pattern.is_unknown();
  if (is_key && fact.path.steps.empty()) {
    return Refuse({"bad-update", "`remove` names neither an element nor a key of " + variable, "",
                   "a value, or a path that ends in the key", ""});
  }
  const bool needs_value = fact.op == trace::UpdateOp::kAdd || (fact.op == trace::UpdateOp::kRemove && !is_key);
  return !needs_value ||
         Refuse({"unknown-part", "an element that is added or removed must be known completely", "", "", ""});
}

bool Observer::ReadFact(const trace::Location& location, trace::UpdateOp op, const trace::Value& value, Fact& fact) {
  const std::uint32_t* const slot = SlotOf(location.variable);
  if (slot == nullptr) return false;
  fact.op = op;
  fact.path.slot = *slot;
  fact.path.steps.clear();
  for (const trace::Value& step : location.path) {
    if (!ReadExact(step, "a step of a path", {}, fact.path.steps.emplace_back())) return false;
    if (MayBeIntegerKey(step.text())) needs_conversion_ = true;
  }
  fact.pattern.AssignExact(values_.TryExact(value));
  if (fact.pattern.value().is_scalar()) return true;
  needs_conversion_ = needs_conversion_ || MayNeedConversion(value);
  return !fact.pattern.value().is_unset() || ReadPartly(location.variable, value, fact);
}

void Observer::Resize(std::vector<Fact>& facts, std::size_t count) {
  for (; facts.size() > count; facts.pop_back()) spare_paths_.push_back(std::move(facts.back().path.steps));
  for (; facts.size() < count && !spare_paths_.empty(); spare_paths_.pop_back())
    facts.emplace_back().path.steps.swap(spare_paths_.back());
  facts.resize(count);
}

bool Observer::ReadFacts(const trace::Claim& claim, ObservedStep& step) {
  if (step.reads.size() != claim.reads.size()) Resize(step.reads, claim.reads.size());
  if (step.updates.size() != claim.updates.size()) Resize(step.updates, claim.updates.size());
  Fact* fact = step.reads.data();
  for (const trace::Read& read : claim.reads) {
    if (!ReadFact(read.location, trace::UpdateOp::kSet, read.value, *fact++)) return false;
  }
  fact = step.updates.data();
  for (const trace::Update& update : claim.updates) {
    if (IsNoteOfTestTool(update.location.variable) && slots_.Find(update.location.variable) == nullptr) continue;
    if (!ReadFact(update.location, update.op, update.value, *fact++)) return false;
  }
  if (fact != step.updates.data() + step.updates.size()) Resize(step.updates, fact - step.updates.data());
  step.closed_slots.clear();
  for (const auto& [variable, is_closed] : claim.frame_closed) {
    const std::uint32_t* const slot = SlotOf(variable);
    if (slot == nullptr) return false;
    if (is_closed) step.closed_slots.push_back(*slot);
  }
  if (needs_conversion_ || may_have_word_as_text_ || values_.words().has_shared()) Convert(claim, step);
  return is_mapped_ || (CheckContradictions(step.reads) && CheckContradictions(step.updates));
}

bool Observer::ReadArguments(const trace::Claim& claim, const ClaimedOperator& claimed, eval::ClaimedAction& action) {
  const auto& parameters = program_->spec->definition(claimed.paths.definition).parameters;
  action.parameters.resize(parameters.size());
  if (claim.args.positional.size() > parameters.size()) {
    return Refuse({"wrong-arity", claim.action + " takes " + std::to_string(parameters.size()) + " arguments",
                   std::to_string(claim.args.positional.size()), std::to_string(parameters.size()), ""});
  }
  for (std::size_t i = 0; i < claim.args.positional.size(); ++i) {
    const trace::Value& given = claim.args.positional[i];
    if (!given.is_unknown() && !ReadExact(given, "an argument of ", claim.action, action.parameters[i].emplace()))
      return false;
  }
  for (const auto& [name, given] : claim.args.named) {
    const std::size_t* const parameter = claimed.arguments.Find(name);
    if (parameter == nullptr) {
      std::set<std::string> known;
      for (const auto& p : parameters) known.insert(p.name);
      for (const auto& [local, bound_name] : claimed.paths.bound_names) known.insert(bound_name);
      return Refuse({"surplus-argument", claim.action + " has no parameter and no bound variable " + name, name, "",
                     NearestName(name, {known.begin(), known.end()})});
    }
    if (given.is_unknown()) continue;
    if (*parameter != program::kBoundArgument && action.parameters[*parameter]) {
      return Refuse({"surplus-argument", claim.action + " is given its parameter " + name + " twice", name,
                     "one value for each parameter", "give it by position or by name"});
    }
    if (action.bound.size() == eval::ClaimedAction::kBoundMax) {
      return Refuse({"surplus-argument", "a claim names more bound variables than the limit", name,
                     "at most " + std::to_string(eval::ClaimedAction::kBoundMax), "leave some of them out"});
    }
    Value& value = *parameter == program::kBoundArgument ? action.bound.emplace_back(name, Value()).second
                                                         : action.parameters[*parameter].emplace();
    if (!ReadExact(given, "the argument ", name, value)) return false;
  }
  return true;
}

const Observer::ClaimedOperator* Observer::AddOperator(const std::string& name) {
  const program::ActionOperator* const claimable = program_->FindClaimable(name);
  const auto named = claimable != nullptr ? claimable->definition : program_->spec->FindDefinition(name);
  std::vector<std::string> names;
  for (const auto& action : program_->actions) names.push_back(action.name);
  if (!named) {
    Refuse({"unknown-action", "the spec " + program_->spec->name + " has no operator " + name, name,
            "an operator of the spec", NearestName(name, names)});
    return nullptr;
  }
  const bool is_action = program_->spec->definition(program_->Effective(*named)).level >= resolve::Level::kAction;
  if (claimable == nullptr && is_action && program::MayApply(*program_, program_->next, *named)) {
    Refuse({"unclaimable-action",
            "Next uses " + name + " only as a value, a condition or a part of \\cdot, so no step is a step of it", name,
            "an operator that Next applies as an action", "claim the action around it, or no action"});
    return nullptr;
  }
  ClaimedOperator made{claimable != nullptr, program::FindClaimPaths(*program_, program_->Effective(*named))};
  const auto add = [&](const std::string& argument) {
    if (made.arguments.Find(argument) == nullptr)
      made.arguments.Add(argument, *program::FindArgument(*program_, made.paths, argument));
  };
  for (const auto& parameter : program_->spec->definition(made.paths.definition).parameters) add(parameter.name);
  for (const auto& [local, bound_name] : made.paths.bound_names) add(bound_name);
  operators_.Add(name, std::make_unique<ClaimedOperator>(std::move(made)));
  return operators_.Find(name)->get();
}

bool Observer::ReadClaim(const trace::Claim& claim, ObservedStep& step) {
  if (const auto inner = trace::WithoutStutter(claim.action)) [[unlikely]] {
    trace::Claim plain = claim;
    plain.action = *inner;
    return step.may_stutter = ReadClaim(plain, step);
  }
  step.may_stutter = false;
  FetchParts(claim);
  trace::RefillText(step.action_name, claim.action);
  step.terms.reset();
  step.formulas.reset();
  step.guess.reset();
  needs_conversion_ = false;
  if (claim.action.empty()) {
    step.is_disjunct = true;
    step.action.reset();
    if (!claim.args.empty())
      return Refuse({"surplus-argument", "arguments are given without an action", "args", "an action's name", ""});
    return ReadFacts(claim, step);
  }
  const auto* const known = operators_.Find(claim.action);
  const ClaimedOperator* const claimed = known != nullptr ? known->get() : AddOperator(claim.action);
  if (claimed == nullptr) return false;
  step.is_disjunct = claimed->is_disjunct;
  eval::ClaimedAction& action = step.action ? *step.action : step.action.emplace();
  action.paths = &claimed->paths;
  action.parameters.clear();
  action.bound.clear();
  action.hints.clear();
  // Of what is no disjunct check 2 says so; its arguments do not matter then.
  return (!step.is_disjunct || ReadArguments(claim, *claimed, action)) && ReadFacts(claim, step);
}

bool Observer::ReadEvent(const trace::Event& event, Observation& observation) {
  const bool is_exchange = event.has_input() || event.outcome == trace::Outcome::kRefused;
  return is_exchange ? ReadExchange(event, observation) : ReadClaims(event, observation);
}

bool Observer::ReadExchange(const trace::Event& event, Observation& observation) {
  if (std::optional<BadInput> bad = FindExchangeError(event)) return Refuse(std::move(*bad));
  if (IsInputRejected(event)) {
    if (!allows_rejected_inputs_) {
      return Refuse({"rejected-input", "an input that the system refused or did not survive cannot be checked here", "",
                     "a trace with one order of events, and the verb check", ""});
    }
    if (!ReadClaim(RequestedClaim(event.input), rejected_input_)) return false;
  }
  const std::optional<trace::Event> plain = AsPlainEvent(event);
  return ReadClaims(plain ? *plain : event, observation);
}

bool Observer::ReadClaims(const trace::Event& event, Observation& observation) {
  observation.kind = event.kind;
  observation.is_seen = false;
  const trace::Claim* mine = nullptr;
  for (const trace::Claim& claim : event.claims) {
    if (!claim.spec.empty() && claim.spec != claimed_spec_) {
      if (!IsUnlistedInstance(claim.spec, claimed_spec_, header_)) continue;
      return Refuse({"unlisted-instance", "the event is of an instance that the header does not list", claim.spec,
                     "one of the header's `specs`", "list every instance there"});
    }
    if (mine != nullptr) {
      return Refuse({"two-claims", "one event claims twice for " + program_->spec->name, "", "one claim a spec",
                     "join several actions as `steps` of one claim"});
    }
    mine = &claim;
  }
  if (mine == nullptr) return true;
  trace::EventKind kind = event.kind;
  // `steps` are taken at the event itself, though it is one end of an operation.
  if ((kind == trace::EventKind::kCall || kind == trace::EventKind::kReturn) && !mine->steps.empty())
    observation.kind = kind = trace::EventKind::kStep;
  if (kind == trace::EventKind::kCall || kind == trace::EventKind::kReturn || kind == trace::EventKind::kMark ||
      kind == trace::EventKind::kEnd || kind == trace::EventKind::kLost) {
    return Refuse({"claim-without-step", "an event of this kind cannot claim anything", "", "",
                   "give a call and its return the same `operation`, or use kind `step`"});
  }
  if (!event.group.empty()) {
    return Refuse({"group", "events joined by `group` are not read by this version", event.group, "",
                   "write the whole action into its last event"});
  }
  observation.is_seen = true;
  if (kind != trace::EventKind::kStep && (!mine->action.empty() || !mine->steps.empty())) {
    return Refuse({"action-without-step", "only a step can claim an action", mine->action, "", "use kind `step`"});
  }
  if (mine->steps.empty()) {
    observation.steps.resize(1);
    return ReadClaim(*mine, observation.steps.front());
  }
  if (!mine->action.empty() || !mine->updates.empty() || !mine->reads.empty() || !mine->args.empty() ||
      !mine->frame_closed.empty()) {
    return Refuse({"mixed-steps", "a claim with `steps` says everything inside them", "", "", ""});
  }
  trace::Refill<ObservedStep> steps(observation.steps);
  for (const trace::Claim& part : mine->steps) {
    if (!part.steps.empty()) return Refuse({"nested-steps", "`steps` cannot be nested", "", "", ""});
    if (!ReadClaim(part, steps.Add())) return false;
  }
  return true;
}

std::optional<BadInput> Observer::Observe(const trace::Event& event, Observation& out) {
  if (ReadEvent(event, out)) return std::nullopt;
  return std::move(bad_);
}

std::optional<BadInput> Observer::Observe(const trace::Event& event, const EventTerms& terms, Observation& out) {
  const eval::ScopedValue is_mapped(is_mapped_, terms.is_mapped);
  if (!ReadEvent(event, out)) return std::move(bad_);
  for (std::size_t i = 0; i < terms.steps.size(); ++i) out.steps[i].terms = terms.steps[i];
  for (ObservedStep& step : out.steps) step.rule = terms.rule;
  out.hidden = terms.hidden;
  out.variants = terms.variants;
  for (std::size_t i = 0; terms.guess && i < out.steps.size(); ++i) out.steps[i].guess = terms.guess;
  return std::nullopt;
}

std::optional<BadInput> Observer::ObserveMapped(const trace::Claim& claim, ObservedStep& out) {
  const eval::ScopedValue is_mapped(is_mapped_, true);
  if (ReadClaim(claim, out)) return std::nullopt;
  return std::move(bad_);
}

Result<Observation> Observer::Observe(const trace::Event& event) {
  Observation observation;
  if (!ReadEvent(event, observation)) return std::move(bad_);
  return observation;
}

}  // namespace kelpie::observe
