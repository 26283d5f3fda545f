#include "checker/report/json.h"

#include <algorithm>

#include "checker/liveness/progress.h"
#include "checker/refine/explain/repairs.h"
#include "checker/refine/explain/shown_formulas.h"
#include "checker/report/basis.h"
#include "checker/report/coverage.h"
#include "checker/report/json/check_report_json.h"
#include "checker/report/json/coverage_json.h"
#include "checker/report/json/entity_json.h"
#include "checker/report/json/json_value.h"
#include "checker/report/merged_coverage.h"
#include "checker/report/part_name.h"
#include "checker/report/phrases.h"
#include "checker/report/shard.h"
#include "checker/report/stuck.h"
#include "checker/report/text.h"
#include "checker/report/unknown_lines.h"
#include "checker/value/environment_text.h"
#include "tla/resolve/expr_parts.h"
#include "trace/file/json_builder.h"
#include "trace/value/event_names.h"

namespace kelpie::report {

using eval::Value;
using eval::ValueKind;

int ExitOf(refine::Verdict verdict) {
  switch (verdict) {
    case refine::Verdict::kConforms: return 0;
    case refine::Verdict::kViolates: return 1;
    case refine::Verdict::kInconclusive: return 2;
    default: return 3;
  }
}

int ExitOf(explore::Outcome outcome) {
  switch (outcome) {
    case explore::Outcome::kOk: return 0;
    case explore::Outcome::kLimit: return 2;
    case explore::Outcome::kEvaluation: return 3;
    default: return 1;
  }
}

int ExitOf(symbolic::InductionResult::Kind kind) {
  switch (kind) {
    case symbolic::InductionResult::Kind::kInductive: return 0;
    case symbolic::InductionResult::Kind::kInconclusive: return 2;
    case symbolic::InductionResult::Kind::kError: return 3;
    default: return 1;
  }
}

int ExitOf(WitnessVerdict::Outcome outcome) {
  switch (outcome) {
    case WitnessVerdict::Outcome::kHolds: return 0;
    case WitnessVerdict::Outcome::kRejected: return 1;
    case WitnessVerdict::Outcome::kInconclusive: return 2;
    default: return 3;
  }
}

std::optional<refine::Verdict> VerdictNamed(std::string_view name) {
  using enum refine::Verdict;
  for (const refine::Verdict verdict : {kConforms, kViolates, kInconclusive, kEvaluation, kBadInput}) {
    if (name == refine::NameOf(verdict)) return verdict;
  }
  return std::nullopt;
}

int WorstExit(const std::vector<int>& exits) {
  for (const int exit : {70, 1, 3, 2}) {
    if (std::find(exits.begin(), exits.end(), exit) != exits.end()) return exit;
  }
  return 0;
}

Json ToItf(const Value& value) {
  switch (value.kind()) {
    case ValueKind::kBool: return value.as_bool();
    case ValueKind::kInt: return value.as_int();
    case ValueKind::kBigInt: return Json{{"#bigint", value.symbol().text()}};
    case ValueKind::kString: return value.symbol().text();
    case ValueKind::kModelValue: return Json{{"#model", value.symbol().text()}};
    case ValueKind::kSet: return Json{{"#set", ListOf(value.items(), ToItf)}};
    case ValueKind::kSequence: return ListOf(value.items(), ToItf);
    case ValueKind::kFunction: break;
    case ValueKind::kLazy:
    case ValueKind::kUnset: return nullptr;  // never part of a state
  }
  bool is_object = value.is_record();
  for (std::size_t i = 0; i < value.size() && is_object; ++i) {
    is_object = value.Key(i).symbol().text().rfind('#', 0) != 0;  // would read as a tag
  }
  if (is_object) {
    Json object = Json::object();
    for (std::size_t i = 0; i < value.size(); ++i) object[value.Key(i).symbol().text()] = ToItf(value.items()[i]);
    return object;
  }
  Json entries = Json::array();
  for (std::size_t i = 0; i < value.size(); ++i) {
    entries.push_back(Json::array({ToItf(value.Key(i)), ToItf(value.items()[i])}));
  }
  return Json{{"#map", std::move(entries)}};
}

namespace {

bool ContainsEnvironment(const Value& value) {
  return (value.is_set() || value.is_function()) &&
         (eval::HoldsEnvironment(value) || std::ranges::any_of(value.items(), ContainsEnvironment));
}

// For reports. A witness or a checkpoint needs the whole value.
Json ShownItf(const Value& value) {
  return ContainsEnvironment(value) ? Json{{"#unserializable", eval::ToString(value)}} : ToItf(value);
}

}  // namespace

Json StateToJson(const eval::State& state, const program::Program& program) {
  Json json = Json::object();
  for (std::size_t slot = 0; slot < state.size(); ++slot)
    json[program.spec->variables[slot].name] = ShownItf(state[slot]);
  return json;
}

Json PlaceToJson(const tla::Place& place) {
  if (place.line == 0) return nullptr;
  return Json{{"file", place.file},
              {"line", place.line},
              {"column", place.column},
              {"end_line", place.end_line},
              {"end_column", place.end_column}};
}

Json PlaceOrNull(const tla::SourceMap& sources, const tla::Span& span) {
  if (!span.is_known()) return nullptr;
  return PlaceToJson(sources.PlaceOf(span));
}

tla::Place ReadPlace(const Json& json) {
  tla::Place place;
  if (json.is_null()) return place;
  json.at("file").get_to(place.file);
  json.at("line").get_to(place.line);
  json.at("column").get_to(place.column);
  json.at("end_line").get_to(place.end_line);
  json.at("end_column").get_to(place.end_column);
  return place;
}

std::string JsonDocument(const Json& json) { return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n"; }

std::string JsonDocument(const Json& object, const std::string& last_key, const std::string& last_value) {
  constexpr std::string_view kPlaceholder = "null";
  Json whole = object;
  whole[last_key] = nullptr;
  std::string text = JsonDocument(whole);
  return text.replace(text.rfind(kPlaceholder), kPlaceholder.size(), last_value);
}

namespace {

Json TextOrNull(const std::string& text) { return text.empty() ? Json(nullptr) : Json(text); }

Json DiagnosticObject(std::string_view code, const char* severity, Json place, const std::string& message,
                      const std::string& found = "", const std::string& expected = "", const std::string& hint = "") {
  return {{"code", code},
          {"severity", severity},
          {"place", std::move(place)},
          {"message", message},
          {"found", TextOrNull(found)},
          {"expected", TextOrNull(expected)},
          {"hint", TextOrNull(hint)}};
}

Json ErrorDiagnostic(const eval::EvalError& error, const tla::SourceMap& sources) {
  Json json = DiagnosticObject(std::string("evaluation-") + eval::NameOf(error.kind), "error",
                               PlaceOrNull(sources, error.span), error.message, "", "", error.hint);
  Json& frames = json["frames"] = Json::array();
  for (const auto& frame : error.frames) {
    frames.push_back({{"operator", frame.operator_name},
                      {"arguments", ListOf(frame.arguments, TextOrNull)},
                      {"place", PlaceOrNull(sources, frame.span)}});
  }
  return json;
}

Json DiagnosticToJson(const tla::Diagnostic& diagnostic, const tla::SourceMap& sources) {
  const char* const severity = diagnostic.severity == tla::Severity::kError ? "error" : "warning";
  return DiagnosticObject(tla::CodeOf(diagnostic.kind), severity, PlaceOrNull(sources, diagnostic.span),
                          diagnostic.message, diagnostic.found, diagnostic.expected, diagnostic.hint);
}

// --- check

// "n1/1/7", as `trace cat --from` takes it; null where events have no node.
Json IdToJson(const trace::EventId& id) { return id.node.empty() ? Json() : Json(trace::ToText(id)); }

Json HiddenUseToJson(const refine::HiddenUse& use) {
  return {{"before", use.before},
          {"before_id", IdToJson(use.before_id)},
          {"action", use.action},
          {"args", ArgumentsToJson(use.arguments)},
          {"count", use.count}};
}

Json RepairToJson(const refine::Repair& repair) {
  return {{"kind", NameOf(repair.kind)},
          {"tried", true},
          {"helps", repair.helps},
          {"text", repair.text},
          {"event", repair.event},
          {"event_id", IdToJson(repair.event_id)},
          {"refused_then", repair.refused_then == 0 ? Json() : Json(repair.refused_then)},
          {"refused_then_id", IdToJson(repair.refused_then_id)},
          {"tried_only_on_next", repair.is_partly_tried ? Json(repair.behind) : Json()}};
}

Json OpenArgumentToJson(const refine::OpenArgument& open) {
  return {{"event", open.event},
          {"event_id", IdToJson(open.event_id)},
          {"action", open.action},
          {"name", open.name},
          {"values", ListOf(open.values, ShownItf)}};
}

Json SensitivityToJson(const refine::SensitivityCount& c) {
  return {
      {"place", c.place}, {"tried", c.tried}, {"rejected", c.rejected}, {"late", c.late}, {"undecided", c.undecided}};
}

Json LivenessToJson(const liveness::PropertyProgress& property, const CheckCase& c) {
  Json owed = Json::array();
  for (const liveness::Obligation& one : property.owed) {
    const auto event = std::ranges::find(c.owed_since, one.since, &refine::EventReference::index);
    owed.push_back({{"text", one.span.is_known() ? Json(c.sources->TextOf(one.span)) : Json(nullptr)},
                    {"place", PlaceOrNull(*c.sources, one.span)},
                    {"bound", ArgumentsToJson(one.bound)},
                    {"since", one.since},
                    {"since_id", event == c.owed_since.end() ? Json(nullptr) : IdToJson(event->id)},
                    {"since_event", event == c.owed_since.end() ? Json(nullptr) : Json(EventName(*event))}});
  }
  return {{"name", property.name},
          {"result", liveness::NameOf(property.status)},
          {"settled_at", property.at > 0 ? Json(property.at) : Json(nullptr)},
          {"owed", std::move(owed)},
          {"reason", property.reason.empty() ? Json(nullptr) : Json(property.reason)}};
}

Json BadInputDiagnostic(const CheckCase& c) {
  const observe::BadInput& bad = *c.result.bad_input;
  Json place = nullptr;
  if (const auto& at = c.result.failed_at; at && !at->file.empty())
    place = Json{{"file", at->file}, {"line", at->line}, {"column", 1}, {"end_line", at->line}, {"end_column", 1}};
  return DiagnosticObject(bad.code, "error", std::move(place), bad.message, bad.found, bad.expected, bad.hint);
}

Json EventToJson(const std::optional<refine::EventReference>& event) {
  if (!event || event->id.seq == 0) return nullptr;
  return Json{{"node", event->id.node},
              {"incarnation", event->id.incarnation},
              {"seq", event->id.seq},
              {"file", event->file},
              {"offset", event->offset},
              {"line", event->line > 0 ? Json(event->line) : Json(nullptr)}};
}

Json BindingsToJson(const std::vector<eval::ConjunctValue::Part>& parts, const CheckCase& c) {
  Json bindings = Json::object();
  for (const auto& part : parts)
    bindings[part.is_indirect ? PartName(part, c) : WithPrime(std::string(c.sources->TextOf(part.span)), part)] = ShownItf(part.value);
  return bindings;
}

// `causes` is the chain from the formula inwards, and `other_causes` has the rest.
Json FalseFormulaToJson(const tla::Span& span, const std::vector<eval::ConjunctValue::Part>& parts,
                        const std::vector<eval::ConjunctValue::Cause>& causes, const CheckCase& c) {
  constexpr std::array kRoles = {"reason", "operand", "if", "case", "premise", "binding"};
  Json formula{{"text", c.sources->TextOf(span)},
               {"place", PlaceOrNull(*c.sources, span)},
               {"value", false},
               {"core", nullptr},
               {"bindings", BindingsToJson(parts, c)}};
  formula["causes"] = Json::array();
  formula["other_causes"] = Json::array();
  for (const eval::ConjunctValue::Cause& cause : causes) {
    const bool is_in_chain = cause.role == eval::ConjunctValue::Cause::Role::kReason && cause.depth == 0;
    Json& all = formula[is_in_chain ? "causes" : "other_causes"];
    Json bindings = BindingsToJson(cause.parts, c);
    for (const auto& part : cause.parts) {
      const std::string place = cause.expr.is_valid() ? "" : PlaceName(part, c);
      if (!place.empty()) bindings[place] = ShownItf(part.value);
    }
    all.push_back({{"text", c.sources->TextOf(cause.span)},
                   {"place", PlaceOrNull(*c.sources, cause.span)},
                   {"bindings", std::move(bindings)},
                   {"value", cause.is_true},
                   {"role", kRoles.at(static_cast<std::size_t>(cause.role))},
                   {"depth", cause.depth}});
  }
  return formula;
}

Json ConjunctToJson(const eval::ConjunctValue& conjunct, const refine::Explanation& explanation, const CheckCase& c) {
  using Truth = eval::ConjunctValue::Truth;
  Json result = FalseFormulaToJson(c.program->expr(conjunct.expr).span, conjunct.parts, conjunct.causes, c);
  if (conjunct.truth == Truth::kTrue) result["value"] = true;
  if (conjunct.truth == Truth::kError) result["value"] = "error";
  if (conjunct.truth == Truth::kUnknown) result["value"] = "unknown";
  // Whether it is one of those that cannot hold together. It stays null when the solver was not asked.
  if (explanation.has_core) result["core"] = std::ranges::count(explanation.core, conjunct.expr) > 0;
  return result;
}

Json CandidatesToJson(const refine::Explanation& explanation, const CheckCase& c) {
  if (!explanation.formula || explanation.formula->candidates.nearest.empty()) return nullptr;
  Json nearest = Json::array();
  for (const observe::Candidates::Candidate& candidate : explanation.formula->candidates.nearest) {
    Json differences = Json::array();
    for (const observe::Candidates::Difference& one : candidate.differences) {
      differences.push_back({{"text", one.span.is_known() ? std::string(c.sources->TextOf(one.span)) : one.name},
                             {"has", one.has ? ShownItf(*one.has) : Json(nullptr)},
                             {"wanted", one.has && !one.wanted.is_unset() ? ShownItf(one.wanted) : Json(nullptr)}});
    }
    nearest.push_back({{"value", ShownItf(candidate.value)}, {"differences", std::move(differences)}});
  }
  return Json{{"count", explanation.formula->candidates.count}, {"nearest", std::move(nearest)}};
}

Json EarlierStepToJson(const refine::EventReference& step) {
  Json event = EventToJson(step);
  if (event.is_null()) return event;
  event["index"] = step.index;
  event["action"] = TextOrNull(step.action);
  if (step.part > 0) event["step"] = step.part;
  return event;
}

Json ElementToJson(const refine::BlamedElement& element) {
  constexpr std::array kKinds = {"member", "key", "item"};
  constexpr std::array kOrigins = {"event", "initial", "unknown"};
  const bool has_event = element.origin == refine::BlamedElement::Origin::kEvent;
  return {{"path", element.location},
          {"kind", kKinds.at(static_cast<std::size_t>(element.kind))},
          {"value", ShownItf(element.value)},
          {"position", element.position > 0 ? Json(element.position) : Json()},
          {"entry", element.entry ? ShownItf(*element.entry) : Json()},
          {"one_of_many", element.is_one_of_many},
          {"present", element.is_present},
          {"origin", kOrigins.at(static_cast<std::size_t>(element.origin))},
          {"event", has_event ? EarlierStepToJson(element.event) : Json()}};
}

Json EntityToJson(const std::optional<refine::EntityHistory>& entity) {
  if (!entity) return nullptr;
  return Json{{"name", entity->name},
              {"value", ShownItf(entity->value)},
              {"events", ListOf(entity->events, EarlierStepToJson)},
              {"all", entity->is_whole}};
}

Json ChangeToJson(const refine::ForbiddenChange& change) {
  return {{"path", change.location},
          {"element", change.is_element},
          {"before", change.before ? ShownItf(*change.before) : Json()},
          {"after", change.after ? ShownItf(*change.after) : Json()}};
}

Json LastHeldToJson(const std::optional<refine::LastHeld>& held, const CheckCase& c) {
  constexpr std::array kKinds = {"until_event", "never", "unknown"};
  if (!held) return nullptr;
  return Json{{"kind", kKinds.at(static_cast<std::size_t>(held->kind))},
              {"text", c.sources->TextOf(held->formula)},
              {"value", held->needed_truth},
              {"event", held->kind == refine::LastHeld::Kind::kUntilEvent ? EarlierStepToJson(held->event) : Json()},
              {"changes", ListOf(held->changes, ChangeToJson)}};
}

Json BlockedToJson(const refine::BlockedAction& blocked, const CheckCase& c) {
  return {{"action", blocked.action},
          {"args", ArgumentsToJson(blocked.arguments)},
          {"conjuncts", ListOf(blocked.conjuncts, ConjunctToJson, refine::Explanation(), c)}};
}

Json ExplanationToJson(const refine::Explanation& explanation, const CheckCase& c) {
  Json conjuncts = ListOf(explanation.conjuncts, ConjunctToJson, explanation, c);
  // An effect that disagrees is a conjunct that is false of the observed step.
  if (explanation.clause.is_known() && explanation.conjuncts.empty())
    conjuncts.push_back(FalseFormulaToJson(explanation.clause, explanation.clause_parts, explanation.clause_causes, c));
  if (const auto& formula = explanation.formula) {
    conjuncts.push_back(FalseFormulaToJson(formula->span, formula->parts, formula->causes, c));
    for (const SideDifference& one : SideDifferences(*explanation.formula, c)) {
      conjuncts.back()["differences"].push_back(
          {{"path", one.path}, {"expected", ShownItf(one.computed)}, {"found", ShownItf(one.logged)}});
    }
  }
  Json expected = Json::object();
  Json found = Json::object();
  for (const observe::Mismatch& mismatch : refine::MismatchesOf(explanation)) {
    const std::string path = observe::PathText(*c.program, mismatch.path);
    expected[path] = mismatch.expected ? ShownItf(*mismatch.expected) : Json(nullptr);
    found[path] = mismatch.found_value ? ShownItf(*mismatch.found_value) : Json(mismatch.found);
  }
  Json writers = Json::object();
  for (const auto& writer : explanation.written_by) {
    Json event = EarlierStepToJson(writer.event);
    if (!event.is_null()) {
      if (!writer.container.empty()) event["container"] = writer.container;
      if (writer.is_of_element) event["of_element"] = true;
      if (!writer.former_location.empty()) event["former_path"] = writer.former_location;
    }
    writers[writer.location] = std::move(event);
  }
  Json core = nullptr;
  if (explanation.has_core) core = Json::array();
  for (const auto expr : explanation.core) {
    const auto& span = c.program->expr(expr).span;
    core.push_back({{"text", c.sources->TextOf(span)}, {"place", PlaceOrNull(*c.sources, span)}});
  }
  return Json{{"action", TextOrNull(explanation.action)},
              {"core", std::move(core)},
              {"core_has_observation", explanation.has_core ? Json(explanation.core_has_observation) : Json(nullptr)},
              {"args", ArgumentsToJson(explanation.arguments)},
              {"place", PlaceOrNull(*c.sources, explanation.span)},
              {"check", static_cast<int>(explanation.check)},
              {"name", TextOrNull(explanation.name)},
              {"conjuncts", std::move(conjuncts)},
              {"expected", std::move(expected)},
              {"found", std::move(found)},
              {"written_by", std::move(writers)},
              {"proved", c.result.verdict == refine::Verdict::kViolates},
              {"repairs",
               &explanation == &c.result.explanations.front() ? ListOf(c.result.repairs, RepairToJson) : Json::array()},
              {"alike", explanation.alike_count},
              {"rule", PlaceOrNull(*c.sources, explanation.rule)},
              {"nearest_action", TextOrNull(explanation.nearest_action)},
              {"candidates", CandidatesToJson(explanation, c)},
              {"remark", TextOrNull(explanation.remark)},
              {"elements", ListOf(explanation.elements, ElementToJson)},
              {"entity", EntityToJson(explanation.entity)},
              {"changes", ListOf(explanation.changes, ChangeToJson)},
              {"last_held", LastHeldToJson(explanation.last_held, c)},
              {"blocked", ListOf(explanation.blocked, BlockedToJson, c)}};
}

Json StuckToJson(const Stuck* stuck) {
  if (stuck == nullptr || stuck->kind == Stuck::Kind::kUnknown) return nullptr;
  Json explanations = Json::array();
  for (const refine::Explanation& one : stuck->explanations()) {
    explanations.push_back(ExplanationToJson(one, stuck->explained));
    explanations.back()["proved"] = stuck->is_proved();
  }
  Json place;
  if (const auto found = stuck->places.find(stuck->position); found != stuck->places.end())
    place = {{"file", found->second.file}, {"line", found->second.line}};
  return Json{{"kind", NameOf(stuck->kind)},
              {"place", std::move(place)},
              {"position", stuck->has_position() ? Json(stuck->position) : Json(nullptr)},
              {"length", stuck->has_position() ? Json(stuck->length) : Json(nullptr)},
              {"line", stuck->line ? ShownItf(*stuck->line) : Json(nullptr)},
              {"cursor", stuck->has_position() ? Json(stuck->cursor) : Json(nullptr)},
              {"proved", stuck->is_proved()},
              {"remark", TextOrNull(stuck->remark)},
              {"state_count", stuck->state_count},
              {"states", ListOf(stuck->states, StateToJson, *stuck->explained.program)},
              {"explanations", std::move(explanations)}};
}

Json BasisOfModelToJson(const CheckCase& c) {
  if (!c.program) return nullptr;
  const auto name_of = [&](resolve::DefinitionId id) { return c.program->spec->definition(id).name; };
  return Json{{"file", TextOrNull(c.config_file)},
              {"invariants", ListOf(c.program->model->invariants, name_of)},
              {"properties", ListOf(c.program->model->properties, name_of)},
              {"logged_sets", c.basis ? Json(c.basis->logged_sets) : Json::object()},
              {"logged_values", c.basis ? Json(c.basis->logged_values) : Json::object()}};
}

// The ignored events that IgnoredLines describes. An operation has two.
std::uint64_t CountDeclaredEvents(const CheckCase& c) {
  std::uint64_t count = 0;
  for (const observe::IgnoredLines& lines : c.ignored) count += lines.declared_count * (lines.is_operation ? 2 : 1);
  return std::min(count, c.result.ignored_count);
}

Json BasisOfLinesToJson(const CheckCase& c) {
  const std::uint64_t declared_count = CountDeclaredEvents(c);
  return Json{{"checked", c.result.event_count},
              {"declared_noise", declared_count},
              {"others", c.result.ignored_count - declared_count}};
}

Json BasisOfOrderToJson(const Basis* basis) {
  if (basis == nullptr) return nullptr;
  return Json{{"by", NameOf(basis->order)},
              {"files", basis->file_count},
              {"stamped_files", basis->stamped_file_count},
              {"clock_error_ns", basis->clock_error_ns ? Json(*basis->clock_error_ns) : Json(nullptr)}};
}

Json BasisToJson(const CheckCase& c) {
  const std::vector<std::string> lines = BasisLines(c);
  if (lines.empty()) return nullptr;
  const observe::Basis& basis = c.result.basis;
  return Json{{"variables", basis.variables},
              {"uncompared_variables", UncomparedVariables(c)},
              {"arguments", basis.arguments},
              {"unread_fields", basis.unread_fields},
              {"text", lines},
              {"model", BasisOfModelToJson(c)},
              {"lines", BasisOfLinesToJson(c)},
              {"order", BasisOfOrderToJson(c.basis.get())}};
}

Json InputToJson(const CheckCase& c) {
  if (!c.input) return nullptr;
  const refine::CheckResult& r = c.result;
  const std::uint64_t declared = CountDeclaredEvents(c);
  return Json{{"bytes", c.input->bytes},
              {"record_bytes", c.input->record_bytes},
              {"blank_bytes", c.input->blank_bytes},
              {"framing_bytes", c.input->framing_bytes},
              {"skipped_bytes", c.input->skipped_bytes},
              {"records", c.input->records},
              {"events", r.event_count + r.ignored_count},
              {"checked", r.event_count},
              {"ignored_by_declaration", declared},
              {"ignored_otherwise", r.ignored_count - declared}};
}

// --- shards

Json ShardToJson(const Shard& shard, const std::vector<CheckCase>& cases, const std::vector<MergedCoverage>* coverage) {
  return Json{{"index", shard.index},
              {"count", shard.count},
              {"traces", shard.trace_count},
              {"traces_digest", shard.traces_digest},
              {"options", shard.options},
              {"files", shard.file_digests},
              {"covered", shard.has_earlier_coverage},
              {"positions", ListOf(cases, [](const CheckCase& c) { return c.position; })},
              {"coverage", coverage != nullptr ? ListOf(*coverage, ShardCoverageToJson) : Json::array()},
              {"required", shard.required},
              {"split", shard.split}};
}

// --- explore

Json TraceToJson(const std::vector<explore::TraceState>& states, const program::Program& program,
                 const tla::SourceMap& sources) {
  Json trace = Json::array();
  for (std::size_t i = 0; i < states.size(); ++i) {
    const auto& entry = states[i];
    Json action = nullptr;
    if (entry.action && entry.action->definition.is_valid()) {
      action = Json{{"name", program.spec->definition(entry.action->definition).name},
                    {"args", ArgumentsToJson(entry.action->arguments)},
                    {"place", PlaceOrNull(sources, entry.action->span)}};
    }
    trace.push_back({{"index", i + 1},
                     {"action", std::move(action)},
                     {"state", StateToJson(entry.state, program)},
                     {"alias", entry.alias ? ShownItf(*entry.alias) : Json(nullptr)}});
  }
  return trace;
}

const char* InductionName(symbolic::InductionResult::Kind kind) {
  using Kind = symbolic::InductionResult::Kind;
  switch (kind) {
    case Kind::kInductive: return "inductive";
    case Kind::kInitial: return "initial";
    case Kind::kStep: return "step";
    case Kind::kInconclusive: return "inconclusive";
    case Kind::kError: return "evaluation";
  }
  return "?";
}

// A size of 0 stands for the solver, and 1 for a whole action or property (formula_costs.h).
Json SlowFormulaToJson(const CheckCase& c) {
  if (!c.slow_formula || !c.sources) return {};
  const SlowFormula& slow = *c.slow_formula;
  const tla::Place place = c.sources->PlaceOf(slow.span);
  return {{"file", place.file},         {"line", place.line},
          {"text", OneLine(c.sources->TextOf(slow.span))}, {"share", slow.share},
          {"evaluations", slow.evaluation_count}, {"in_solver", slow.size_max == 0},
          {"elements", slow.size_max > 1 ? Json(slow.size_max) : Json()}};
}

}  // namespace

Json CheckToJson(const CheckCase& c) {
  const refine::CheckResult& r = c.result;
  const CheckReport shown = ReportOf(c);
  Json limit = nullptr;
  if (r.limit) limit = Json{{"name", r.limit->name}, {"value", r.limit->value}, {"option", r.limit->option}};
  if (r.limit && !r.limit->cause.empty()) limit["cause"] = r.limit->cause;
  Json diagnostics = ListOf(c.diagnostics, DiagnosticToJson, *c.sources);
  if (r.error) diagnostics.push_back(ErrorDiagnostic(*r.error, *c.sources));
  if (r.bad_input) diagnostics.push_back(BadInputDiagnostic(c));
  for (const trace::Doubt& doubt : r.doubts) {
    // Scripts look for the code in the warning about a file, and compare the other warnings as a whole.
    diagnostics.push_back(
        DiagnosticObject("warning", "warning", nullptr, doubt.place.file.empty() ? doubt.message : doubt.Text()));
  }
  Json ignored = Json::array();
  for (const observe::IgnoredLines& lines : c.ignored) {
    ignored.push_back({{"kind", lines.kind},
                       {"count", lines.count},
                       {"declared_count", lines.declared_count},
                       {"file", TextOrNull(lines.file)},
                       {"line", lines.line > 0 ? Json(lines.line) : Json(nullptr)},
                       {"condition", PlaceOrNull(*c.sources, lines.condition)}});
  }
  Json stuck = Json::array();
  for (const StuckEvent& next : c.stuck) {
    stuck.push_back(
        {{"index", next.event.index}, {"event", EventToJson(next.event)}, {"line_text", TextOrNull(next.line_text)}});
  }
  Json json{
      {"trace", c.trace},
      {"spec", r.spec},
      {"instance", TextOrNull(c.program ? c.program->instance : "")},
      {"verdict", refine::NameOf(r.verdict)},
      {"complete", r.is_complete},
      {"start", r.assumed_start ? "assumed" : "init"},
      {"start_predicate", r.assumed_start ? Json(*r.assumed_start) : Json(nullptr)},
      {"events", r.event_count},
      {"ignored", r.ignored_count},
      {"ignored_kinds", std::move(ignored)},
      {"failed_at", r.failed_at && r.failed_at->index > 0 ? Json(r.failed_at->index) : Json(nullptr)},
      {"event", EventToJson(r.failed_at)},
      {"line_text", TextOrNull(c.line_text)},
      {"cut", r.cut},
      {"check", r.check ? Json(static_cast<int>(*r.check)) : Json(nullptr)},
      {"limit", std::move(limit)},
      {"explanations", ListOf(r.explanations, ExplanationToJson, c)},
      {"open_arguments", ListOf(r.open_arguments, OpenArgumentToJson)},
      {"vacuity", Json{{"unread_fields", r.vacuity.unread_fields},
                       {"never_taken", r.vacuity.never_taken},
                       {"trivial_invariants", r.vacuity.trivial_invariants},
                       {"unlogged", r.vacuity.unlogged}}},
      {"basis", BasisToJson(c)},
      {"coverage", r.coverage},
      {"frontier_max", r.frontier_max},
      {"hidden_steps", shown.hidden_count},
      {"hidden", ListOf(r.hidden, HiddenUseToJson)},
      {"hidden_unlisted", r.hidden_unlisted},
      {"liveness", ListOf(c.result.liveness, LivenessToJson, c)},
      {"sensitivity", r.sensitivity ? ListOf(*r.sensitivity, SensitivityToJson) : Json()},
      {"cuts", r.orders ? Json(r.orders->cuts) : Json(nullptr)},
      {"solver", Json{{"queries", r.solver.queries}, {"unknown", r.solver.unknown}, {"ms", r.solver.ms}}},
      {"config_ignored", r.config_ignored},
      {"digest_match", r.digest_match ? Json(*r.digest_match) : Json(nullptr)},
      {"seconds", c.seconds},
      {"diagnostics", std::move(diagnostics)},
      {"input", InputToJson(c)},
      {"doubts", ListOf(r.doubts, DoubtToJson)},
      {"stuck", std::move(stuck)},
      {"name", TextOrNull(c.name)},
      {"inputs", c.inputs ? Json{{"entry", c.inputs->entry}, {"files", c.inputs->files}, {"absent", c.inputs->absent}} : Json()},
      {"expects_violation", !c.expectation.empty()},
      {"spec_file", TextOrNull(c.spec_file)},
      {"summary", CheckSummary(c)},
      {"text", shown.text},
      {"report", CheckReportToJson(shown)},
      {"replay", TextOrNull(c.replay)},
      {"events_reached", ReachedCount(c.result)},
      {"failed_step", c.result.failed_at && c.result.failed_at->part > 0 ? Json(c.result.failed_at->part) : Json()},
      {"entities", EntitiesToJson(c)},
      {"slow_formula", SlowFormulaToJson(c)},
      {"divergences", DivergencesToJson(c)}};
  if (c.refused_shard && c.unknown && r.failed_at) {
    json["refused_shard"] = {{"count", c.unknown->kinds.count},
                             {"index", r.failed_at->index},
                             {"file", r.failed_at->file},
                             {"line", r.failed_at->line},
                             {"check", CheckToJson(*c.refused_shard)}};
  }
  return json;
}

std::string CheckJson(const std::vector<CheckCase>& cases, const std::vector<MergedCoverage>* coverage,
                      const Shard* shard) {
  return JsonDocument(CheckTree(cases, coverage, shard));
}

Json CheckTree(const std::vector<CheckCase>& cases, const std::vector<MergedCoverage>* coverage, const Shard* shard) {
  Json exercised = coverage != nullptr ? ListOf(*coverage, CoverageToJson) : Json();
  Json checks = Json::array();
  Json unseen = Json::array();
  for (const CheckCase& c : cases) {
    checks.push_back(CheckToJson(c));
    if (!c.unseen_specs.empty()) unseen.push_back({{"trace", c.trace}, {"specs", c.unseen_specs}});
  }
  return JoinChecks(checks, std::move(unseen), std::move(exercised),
                    shard != nullptr ? ShardToJson(*shard, cases, coverage) : Json());
}

Json JoinChecks(const Json& checks, Json unseen, Json exercised, Json shard) {
  std::vector<int> exits;
  for (const Json& check : checks) exits.push_back(ExitOf(VerdictNamed(check.at("verdict").get<std::string>()).value()));
  const int exit = checks.empty() ? 3 : WorstExit(exits);
  const auto worst = static_cast<std::size_t>(std::find(exits.begin(), exits.end(), exit) - exits.begin());
  Json root{{"format", "kelpie.check/1"},
            {"verdict", checks.empty() ? Json("bad_input") : checks[worst]["verdict"]},
            {"exit", exit},
            {"checks", checks},
            {"unseen", std::move(unseen)},
            {"exercised", std::move(exercised)},
            {"shard", std::move(shard)}};
  if (checks.size() == 1) {
    for (const auto& [key, value] : checks[0].items()) {
      if (key != "verdict") root[key] = value;
    }
  }
  return root;
}

std::string StatesAtJson(const std::vector<StatesAt>& checks, int exit) {
  Json all = Json::array();
  for (const StatesAt& at : checks) {
    const CheckCase& c = *at.check;
    Json items = Json::array();
    for (std::size_t i = 0; i < c.frontier.size(); ++i)
      items.push_back(at.values ? ShownItf((*at.values)[i]) : StateToJson(c.frontier[i], *c.program));
    Json disabled = at.disabled.empty() ? Json(nullptr) : Json::array();
    for (const auto& stuck : at.disabled) disabled.push_back(stuck ? StuckToJson(stuck.get())["explanations"] : Json());
    all.push_back({{"trace", c.trace},
                   {"spec", c.result.spec},
                   {"event", at.event_index()},
                   {"refused", at.is_rejected()},
                   {"complete", c.result.is_complete},
                   {"order", c.result.orders ? Json(OrderTaken(c.result)) : Json(nullptr)},
                   {"states", at.values ? Json(nullptr) : items},
                   {"values", at.values ? items : Json(nullptr)},
                   {"explanations", std::move(disabled)}});
  }
  return JsonDocument({{"format", "kelpie.at/1"}, {"exit", exit}, {"checks", std::move(all)}});
}

std::string RecheckJson(const WitnessVerdict& verdict) {
  static constexpr const char* kResultOfExit[] = {"holds", "refused", "inconclusive", "bad_input"};
  const int exit = ExitOf(verdict.outcome);
  trace::file::JsonBuilder warnings;
  trace::file::AppendWarnings(verdict.warnings, warnings);
  return JsonDocument({{"format", "kelpie.recheck/1"},
                       {"result", kResultOfExit[exit]},
                       {"exit", exit},
                       {"steps", verdict.step_count},
                       {"warnings", Json::parse(warnings.text(), nullptr, false)},
                       {"unjudged", verdict.undecided_count},
                       {"line", verdict.has_message() ? Json(verdict.line) : Json(nullptr)},
                       {"message", verdict.has_message() ? Json(verdict.message) : Json(nullptr)}});
}

std::string ExploreJson(const Exploration& explored, const program::Program& program, const tla::SourceMap& sources,
                        const std::vector<tla::Diagnostic>& diagnostics) {
  const explore::ExploreResult& result = explored.result;
  Json violations = Json::array();
  for (const explore::Violation& violation : result.violations) {
    violations.push_back({{"result", explore::NameOf(violation.outcome)},
                          {"violated", TextOrNull(violation.violated)},
                          {"count", violation.count},
                          {"trace", TraceToJson(violation.trace, program, sources)}});
  }
  Json remarks = ListOf(diagnostics, DiagnosticToJson, sources);
  if (result.error) remarks.push_back(ErrorDiagnostic(*result.error, sources));
  for (const Warning& warning : WarningsOf(explored))
    remarks.push_back(DiagnosticObject(warning.code, "warning", nullptr, warning.text));
  Json evaluated = Json::array();
  for (const ShownValue& shown : explored.values) {
    evaluated.push_back({{"expression", shown.expression},
                         {"state", shown.level},
                         {"value", shown.value ? ShownItf(*shown.value) : Json(nullptr)},
                         {"error", TextOrNull(shown.error)}});
  }
  Json actions = Json::array();
  for (const explore::ActionCount& action : result.actions) {
    actions.push_back(
        {{"name", action.name}, {"generated", action.generated_count}, {"distinct", action.distinct_count}});
  }
  Json conditions = Json::array();
  for (const eval::TruthCount& truth : result.truths) {
    conditions.push_back({{"place", PlaceOrNull(sources, program.expr(truth.expr).span)},
                          {"evaluated", truth.evaluated_count},
                          {"true", truth.held_count}});
  }
  Json limit = nullptr;
  if (!result.limit_name.empty()) {
    limit = Json{{"name", result.limit_name.substr(2)}, {"value", result.limit_value}, {"option", result.limit_name}};
  }
  Json undecided = Json::array();
  for (const std::string& name : result.unmet_at_first) undecided.push_back("the initial predicate of " + name);
  for (const std::string& name : result.undecided) undecided.push_back(name);
  Json checked;
  if (const auto& held = explored.checked) {
    checked = {{"invariants", held->invariants},
               {"properties", held->properties},
               {"postconditions", held->postconditions},
               {"deadlock", held->has_deadlock_check}};
  }
  const Json root{
      {"format", "kelpie.explore/1"},
      {"spec", program.spec->name},
      {"result", explore::NameOf(result.outcome)},
      {"violated", TextOrNull(result.violated)},
      {"states_generated", result.generated_count},
      {"states_distinct", result.distinct_count},
      {"memory_bytes", result.memory_bytes},
      {"spilled_bytes", result.spilled_bytes},
      {"values",
       {{"count", result.value_count},
        {"bytes", result.value_bytes},
        {"collected", result.collected_count},
        {"collections", result.collection_count}}},
      {"depth", result.depth},
      {"seconds", explored.seconds},
      {"trace", TraceToJson(result.trace, program, sources)},
      {"loop_to", result.loop_to ? Json(*result.loop_to + 1) : Json(nullptr)},
      {"counts_partial", (result.outcome != explore::Outcome::kOk || result.is_stopped) && !result.is_complete},
      {"stopped", result.is_stopped},
      {"limit", std::move(limit)},
      {"violations", std::move(violations)},
      {"steps_left_out", result.left_out_count},
      {"behaviors", result.behavior_count},
      {"seed", result.seed ? Json(*result.seed) : Json(nullptr)},
      {"actions", std::move(actions)},
      {"conditions", std::move(conditions)},
      {"pairs", PairsToJson(result.pairs)},
      {"properties_undecided", std::move(undecided)},
      {"config_ignored", Json::array()},
      {"stuck", StuckToJson(explored.stuck.get())},
      {"evaluated", std::move(evaluated)},
      {"checked", std::move(checked)},
      {"doubts", ListOf(explored.doubts, DoubtToJson)},
      {"diagnostics", std::move(remarks)}};
  return JsonDocument(root);
}

std::string BadSpecJson(const std::vector<tla::Diagnostic>& diagnostics, const tla::SourceMap& sources) {
  return JsonDocument({{"format", "kelpie.explore/1"},
                       {"result", "bad_input"},
                       {"violated", nullptr},
                       {"states_generated", 0},
                       {"states_distinct", 0},
                       {"depth", 0},
                       {"seconds", 0},
                       {"trace", Json::array()},
                       {"loop_to", nullptr},
                       {"counts_partial", true},
                       {"diagnostics", ListOf(diagnostics, DiagnosticToJson, sources)}});
}

std::string InductionJson(const Induction& induction, const program::Program& program, const tla::SourceMap& sources) {
  const symbolic::InductionResult& result = induction.result;
  const bool is_step = result.kind == symbolic::InductionResult::Kind::kStep;
  return JsonDocument(
      {{"format", "kelpie.inductive/1"},
       {"result", InductionName(result.kind)},
       {"predicate", induction.predicate},
       {"states", ListOf(result.states, StateToJson, program)},
       {"action", is_step ? Json(InductionStepText(result.action, program)) : Json(nullptr)},
       {"broken", result.broken ? Json(sources.TextOf(program.expr(*result.broken).span)) : Json(nullptr)},
       {"reason", result.incomplete ? Json(result.incomplete->reason)
                                    : (result.error ? Json(result.error->message) : Json(nullptr))},
       {"queries", induction.query_count},
       {"doubts", ListOf(induction.doubts, DoubtToJson)}});
}

std::string ParseJson(const std::vector<ParsedModule>& modules, const tla::SourceMap& sources, int exit) {
  Json all = Json::array();
  for (const ParsedModule& module : modules) {
    all.push_back({{"file", module.file},
                   {"ok", module.is_ok},
                   {"dump", module.dump ? Json(*module.dump) : Json(nullptr)},
                   {"diagnostics", ListOf(module.diagnostics, DiagnosticToJson, sources)}});
  }
  return JsonDocument({{"format", "kelpie.parse/1"}, {"exit", exit}, {"modules", std::move(all)}});
}

std::string AddExploredPairs(const std::string& text, OtherCoverage& other) {
  constexpr const char* kProblem = "is no result of an exploration";
  try {
    const Json result = Json::parse(text);
    if (result.at("format") != "kelpie.explore/1") return kProblem;
    const std::string spec = result.at("spec");
    if (result.at("pairs").empty()) return "has no pairs of actions";
    for (const Json& pair : result.at("pairs"))
      other.explored[spec].emplace(pair.value("first", ""), pair.value("second", ""));
    return "";
  } catch (const Json::exception&) {
    return kProblem;
  }
}

std::string AddCovered(const std::string& text, OtherCoverage& other) {
  constexpr const char* kProblem = "is no result with coverage";
  try {
    const Json result = Json::parse(text);
    if (result.at("format") != "kelpie.check/1" || !result.at("exercised").is_array()) return kProblem;
    for (const Json& of_spec : result.at("exercised")) other.earlier.push_back(ReadEarlierCoverage(of_spec));
    return "";
  } catch (const Json::exception&) {
    return kProblem;
  }
}

}  // namespace kelpie::report
