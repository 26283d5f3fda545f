#include "checker/driver/spec_side.h"

#include <algorithm>
#include <chrono>
#include <filesystem>

#include "checker/driver/constants/instance_assumptions.h"
#include "checker/driver/input/search_history.h"
#include "checker/driver/log/log_lines.h"
#include "checker/driver/log/mapped_lines.h"
#include "checker/driver/log/unlogged_actions.h"
#include "checker/driver/model/formula_doubts.h"
#include "checker/driver/model/missing_keys.h"
#include "checker/eval/formula_costs.h"
#include "checker/load/spec_choice.h"
#include "checker/observe/audit/saved_audit.h"
#include "checker/observe/audit/unknown_kinds.h"
#include "checker/observe/mapping/mapping_declarations.h"
#include "checker/os/shell_quote.h"
#include "checker/refine/coverage/alteration.h"
#include "checker/refine/verdict_builder.h"
#include "checker/report/phrases.h"
#include "trace/file/json_write.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

std::string DigestOf(const std::vector<std::string>& files, const std::string& more = "") {
  Digest digest;
  for (const std::string& file : files) digest.Add(load::ReadBytes(file).value_or(""));
  digest.Add(more);
  return digest.Text();
}

void ReportOtherModel(const load::OtherModel& other, const std::string& config_file, refine::CheckResult& result) {
  for (const std::string& name : other.left_out) result.config_ignored.push_back(name + " of " + other.file);
  const std::string cure = "; to check without it, give --config " + os::QuotePathForShell(config_file);
  for (refine::Explanation& explanation : result.explanations) {
    if (std::ranges::find(other.added, explanation.name) == other.added.end()) continue;
    explanation.remark += (explanation.remark.empty() ? "" : "; ") + other.file + " lists " + explanation.name + cure;
  }
}

}  // namespace

SpecSide SpecSide::Load(const std::string& target, const std::string& trace_path, const trace::Header& header,
                        const CheckOptions& options, const load::MappingFiles& mappings, tla::SourceMap& sources,
                        bool is_one_of_several, SharedLog* shared, SearchHistory* history,
                        const std::vector<std::string>& later_parts) {
  SpecSide side;
  side.search = SearchSettingsOf(options);
  side.search.eval.outside = std::make_shared<MissingKeys>(options.evaluation.outside);
  if (history != nullptr) history->Attach(target, side.search.budget);
  side.search.eval.costs = std::make_shared<eval::FormulaCosts>(
      [] { return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count(); });
  tla::Diagnostics diagnostics;
  const auto [file, instance] = load::SplitTarget(target);
  resolve::ModelOptions model = load::ModelOptionsOf(header);
  model.given = options.constants;
  model.is_one_of_several = is_one_of_several;
  side.loaded =
      mappings.LoadProgram(file, options.config, model, sources, diagnostics, options.library);
  if (side.loaded.program && !instance.empty()) {
    auto program = std::make_shared<program::Program>(*side.loaded.program);
    program->instance = instance;
    side.loaded.program = std::move(program);
  }
  side.c.trace = trace_path;
  side.c.spec_file = file;
  side.c.config_file = side.loaded.config_file;
  side.c.is_config_of_mapping = !side.c.config_file.empty() && side.c.config_file == side.loaded.mapping_config;
  side.c.diagnostics = diagnostics.list();
  if (!side.loaded.program) {
    side.Fail({"bad-spec", "the specification cannot be read", "", "", "see the diagnostics"});
  } else {
    if (const resolve::ResolvedSpec* module = mappings.Find(side.loaded.program->spec->name))
      side.loaded.program = WithLogLines(side.loaded.program, *module, trace_path, header, options, shared, later_parts);
    side.c.program = side.loaded.program;
    side.StartChecker(header, options, mappings, sources);
  }
  return side;
}

void SpecSide::Fail(observe::BadInput bad) {
  refine::VerdictBuilder::RejectInput(c.result, std::move(bad), std::nullopt);
  if (loaded.program) c.result.spec = loaded.program->spec->name;
}

void SpecSide::StartChecker(const trace::Header& header, const CheckOptions& options,
                            const load::MappingFiles& mappings, tla::SourceMap& sources) {
  const program::Program& program = *loaded.program;
  auto given = observe::ReadConstants(program, header);
  if (!given.ok()) return Fail(given.error());
  constants = std::move(given.value());
  eval::Evaluator probe(loaded.program, constants, search.eval);
  for (const auto& assumption : program.spec->assumptions) {
    const auto holds = probe.Holds(assumption.body);
    if (holds.ok() && holds.value()) continue;
    const tla::Place place = sources.PlaceOf(program.expr(assumption.body).span);
    const std::string where = place.file + ":" + std::to_string(place.line);
    if (!holds.ok()) {
      return Fail(
          {"assumption-error", "an assumption of the spec cannot be evaluated: " + holds.error().message, where,
           "an ASSUME that evaluates to TRUE or FALSE",
           "correct the ASSUME or its constants; if it ranges over an infinite set such as Nat, override that set "
           "by a finite one in the model file, or remove the ASSUME"});
    }
    return Fail({"assumption-false", "the constants of this trace break an assumption of the spec", where,
                 "constants for which every ASSUME holds", "see the trace's header and " + loaded.config_file});
  }
  tla::Diagnostics diagnostics;
  mapping = mappings.Bind(loaded, header, search.eval, sources, diagnostics);
  if (diagnostics.has_errors()) {
    c.diagnostics = diagnostics.list();
    return Fail({"bad-mapping", "the mapping cannot be used", "", "", "see the diagnostics"});
  }
  auto [broken, unchecked] = CheckInstanceAssumptions(*this, sources);
  unchecked_assumptions = std::move(unchecked);
  if (!broken.empty()) {
    return Fail({"assumption-false", "the constants of this trace break an assumption of an instantiated module",
                 broken, "constants for which every ASSUME holds",
                 "see the INSTANCE, the trace's header and " + loaded.config_file});
  }
  const auto bind = [spec = loaded, header, eval = search.eval, &mappings, &sources] {
    tla::Diagnostics reported_before;
    return mappings.Bind(spec, header, eval, sources, reported_before);
  };
  if (mapping) mapper = std::make_unique<EventMapper>(*mapping, bind, observe::ClaimedSpec(program, header));
  if (mapper) mapper_handle = {mapper.get(), [](EventMapper*) {}};
  refine::Budget& budget = search.budget;
  budget.holds_unknown = !options.checkpoint.is_wanted();
  if (budget.is_sensitivity_wanted) budget.alterations = std::make_shared<refine::Alterations>();
  // An action of another one of the run's specifications; that one has it is seen to where all are known.
  std::erase_if(budget.hidden.actions,
                [&](const refine::HiddenAction& hidden) { return program.FindClaimable(hidden.name) == nullptr; });
  if (mapping) {
    static_assert(observe::kAnyTimes == refine::HiddenAction::kAny);
    for (const auto& [name, times] : mapping->hidden()) budget.hidden.Allow({name, times});
    budget.hidden.last_rule = mapping->last_hidden_step();
    budget.log_start = mapping->start();
    if (budget.is_sensitivity_wanted) mapping->AlterLines();
  }
  if (budget.hidden.last_rule && budget.hidden.actions.empty()) {
    return Fail({"bad-mapping", "the mapping defines HiddenStep, but no action may be hidden", "",
                 "a bound for each hidden action", "define Hidden == [Action |-> 1], or use --hidden"});
  }
  if (budget.start && (budget.log_start || program.carried_count > 0)) {
    return Fail({"bad-start", "--start cannot be used with a mapping that has LogInit or variables of its own", "", "",
                 "describe the first state in LogInit"});
  }
  for (const refine::HiddenAction& hidden : budget.hidden.actions) {
    if (!options.is_hidden_limited)
      budget.hidden.steps_max = std::max<std::uint64_t>(budget.hidden.steps_max, hidden.times_max);
  }
  checker = std::make_unique<refine::Checker>(loaded.program, header, constants, budget, search.eval, search.guards);
}

void SpecSide::Feed(const trace::Event& event, const refine::EventReference& where) {
  const bool was_final = checker->is_final();  // then the event only serves to say more of a refused one
  const auto keep_event = [&] {
    c.rejected = std::make_shared<const report::RejectedEvent>(report::RejectedEvent{event, where});
  };
  if (!mapping) {
    (void)checker->Feed(event, where);
    if (!was_final && checker->is_final()) keep_event();
    return;
  }
  eval::Result<observe::SaidEvent> said = mapper->MapLine(event, where);
  const bool is_listed = said.ok() && said.value().is_unknown && !mapping->unknown_kinds().empty();
  if (is_listed || (said.ok() && !was_final)) mapping->NoteIgnored(said.value(), where.file, where.line, false, where.index);
  if (said.ok()) {
    (void)checker->Feed(said.value().event, where, said.value().terms);
    mapping->Recycle(std::move(said.value()));
  }
  if (was_final || (said.ok() && !checker->is_final())) return;
  c.line_text = FieldsText(event);
  if (said.ok()) return keep_event();
  mapping_error = said.error();
  erred_at = where;
}

void SpecSide::ListIgnored() {
  const resolve::Model& model = *loaded.program->model;
  std::vector<std::string>& ignored = c.result.config_ignored;
  if (!model.constraints.empty()) ignored.emplace_back("CONSTRAINT");
  if (!model.action_constraints.empty()) ignored.emplace_back("ACTION_CONSTRAINT");
  if (model.symmetry) ignored.emplace_back("SYMMETRY");
  if (model.view) ignored.emplace_back("VIEW");
  if (model.alias) ignored.emplace_back("ALIAS");
  if (model.check_deadlock) ignored.emplace_back("CHECK_DEADLOCK");
  if (!model.postconditions.empty()) ignored.emplace_back("POSTCONDITION");
  if (!model.possible.empty()) ignored.emplace_back("_POSSIBLE");
  if (model.periodic) ignored.emplace_back("_PERIODIC");
  for (const std::string& place : unchecked_assumptions) ignored.push_back("ASSUME at " + place);
  for (const trace::Doubt& doubt : FindFormulaDoubts(*loaded.program, c.diagnostics, *c.sources))
    c.result.AddDoubt(doubt);
  if (auto* const missing = dynamic_cast<MissingKeys*>(search.eval.outside.get())) {
    for (const trace::Doubt& doubt : missing->Doubts(*loaded.program, *c.sources, true)) c.result.AddDoubt(doubt);
  }
  if (!loaded.program->fairness.empty()) ignored.emplace_back("fairness");
  if (loaded.other_model) ReportOtherModel(*loaded.other_model, loaded.config_file, c.result);
}

bool SpecSide::CloseMapping(bool is_read_whole) {
  if (!mapping) return false;
  const tla::SourceMap& sources = *c.sources;
  refine::CheckResult& r = c.result;
  if (mapping_error) {
    r = refine::CheckResult();
    r.spec = loaded.program->spec->name;
    if (const observe::OtherLine* const other = mapping->OtherLineOf(*mapping_error)) {
      // An operation is read at its return or at the end of the trace, and reported at its call.
      const bool is_here = other->file == erred_at.file && other->line == erred_at.line;
      const refine::EventReference call{.file = other->file, .line = other->line};
      refine::VerdictBuilder::RejectInput(r, other->bad, is_here || other->line == 0 ? erred_at : call);
    } else {
      refine::VerdictBuilder::Fail(r, *mapping_error, erred_at);
    }
    return true;
  }
  c.ignored = mapping->ignored();
  const std::vector<tla::Span> unused = mapping->UnusedRules();
  const bool is_stopped = r.verdict == refine::Verdict::kViolates || (r.limit && report::IsLimitOfSize(*r.limit));
  const bool has_events = is_read_whole && !is_stopped;
  if (unused.size() == mapping->rule_count() && has_events) {
    const tla::Place place = sources.PlaceOf(mapping->span());
    Fail({"unused-mapping", "no rule of the mapping takes any event of the trace", "", "",
          "compare the conditions about `event` with the fields of the lines: kelpie lines " +
              os::QuotePathForShell(c.trace)});
    r.failed_at = refine::EventReference{.file = place.file, .line = place.line};
    return true;
  }
  AddAudit(mapping->audit(), sources, r);
  ExemptUnloggedActions(*loaded.program, constants, *mapping, r);
  NoteLoggedActions(*loaded.program, *mapping, search.budget.hidden, r);
  if (r.verdict != refine::Verdict::kConforms) return false;  // what the rest of the trace would have met is not known
  for (const tla::Span& rule : unused) r.AddDoubt(observe::UnusedRuleWarning(sources.PlaceOf(rule), false));
  return false;
}

CheckedBy SpecSide::JudgedBy(const trace::Header& header, const load::MappingFiles& mappings) const {
  const resolve::ResolvedSpec& spec = *loaded.program->spec;
  std::string given;
  for (const auto& [name, value] : header.constants) {
    given += name + " ";
    trace::file::AppendJson(value, given);
  }
  for (const auto& [name, text] : loaded.program->model->given) given += " " + text;
  if (loaded.other_model) {
    for (const std::string& name : loaded.other_model->added) given += " " + name;
  }
  CheckedBy by{spec.name, DigestOf(spec.module_files), DigestOf({loaded.config_file}, given), ""};
  if (mapping) by.present_mapping = MappingDigest(*mappings.Find(spec.name), *c.sources);
  by.mapping = by.present_mapping.Text();
  return by;
}

}  // namespace kelpie::driver
