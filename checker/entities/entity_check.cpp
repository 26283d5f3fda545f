#include "checker/entities/entity_check.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

#include "checker/driver/log/log_fields.h"
#include "checker/driver/log/unknown_lines.h"
#include "checker/driver/pass/canonical_pass.h"
#include "checker/driver/reading/settle.h"
#include "checker/driver/repeat/repeated_check.h"
#include "checker/entities/entity_pass.h"
#include "checker/entities/result/entity_result.h"
#include "checker/entities/result/late_entities.h"
#include "checker/observe/mapping/mapping_declarations.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/verdict_builder.h"
#include "checker/slice/proof.h"
#include "trace/file/log/log_folder.h"

namespace kelpie::entities {

namespace {

bool DeclaresAny(const load::MappingFiles& mappings) {
  return std::ranges::any_of(mappings.All(), [](const auto* module) { return observe::DeclaresEntities(*module); });
}

report::CheckCase RejectOptions(const std::string& trace, std::string message, std::string hint) {
  report::CheckCase c;
  c.trace = trace;
  c.sources = std::make_shared<tla::SourceMap>();
  refine::VerdictBuilder::RejectInput(c.result, {"entities", std::move(message), "", "", std::move(hint)},
                                      std::nullopt);
  return c;
}

std::optional<report::CheckCase> FindUnusableOption(const std::string& trace, const CheckOptions& options) {
  const auto reject = [&](const std::string& option, std::string hint) {
    return RejectOptions(trace, option + " cannot be used with a mapping that defines Entities", std::move(hint));
  };
  const std::string one = "--entity KEY --html FILE shows the states of one entity";
  if (options.budget.start) return reject("--start", "define EntityStart in the mapping");
  if (options.at > 0) return reject("--at", one);
  if (options.budget.is_witness_wanted) return reject("--witness", one);
  if (options.budget.is_sensitivity_wanted) return reject("--sensitivity", "use it on the lines of one entity");
  if (options.is_depth_first) return reject("--depth-first", "raise --max-frontier");
  const bool has_key = options.entities && options.entities->key;
  if (options.checkpoint.is_wanted() && (options.with_coverage || has_key))
    return RejectOptions(trace, "a checkpoint does not hold all that --coverage or --entity needs", "leave one out");
  return std::nullopt;
}

LineOrder OrderOf(const driver::TraceInput& input, const trace::order::MergedTrace& trace) {
  if (input.options().assume_order) return {};
  if (const std::optional<std::int64_t> error_ns = ClockErrorOfPart(input.options()))
    return {.are_nodes_concurrent = true, .has_clock = true, .clock_error_ns = *error_ns, .lateness_ns = *error_ns};
  const bool is_one_log = trace.files().size() == 1 && !trace.header().clock_error_ns;
  const trace::order::LaneOptions& lanes = input.reading().lanes;
  const bool has_unsorted_times = driver::MaySortByTime(lanes.reader);
  if (!has_unsorted_times && (trace.is_as_written() || (is_one_log && input.is_order_guessed())))
    return {.is_guessed = input.is_order_guessed(), .lateness_ns = kLatenessNsMax};
  const std::optional<std::int64_t>& error_ns = trace.header().clock_error_ns;
  const bool names_node = lanes.reader.envelope && lanes.reader.envelope->names_node;
  return {.are_nodes_concurrent = true,
          .has_unsorted_times = has_unsorted_times,
          .has_file_order = error_ns && names_node && lanes.is_file_order && !has_unsorted_times,
          .has_clock = error_ns || has_unsorted_times,
          .clock_error_ns = error_ns.value_or(0),
          .uncertainty_ns_max = driver::UncertaintyMaxOf(lanes.reader)};
}

bool DoesStartCountLines(const observe::Mapping& mapping) {
  const program::Program& module = *mapping.module();
  const resolve::Definition* const start = observe::OptionalDefinition(module, "EntityStart");
  const std::optional<resolve::VariableId> number = module.spec->FindVariable("Kelpie!LineNumber");
  return start != nullptr && number && program::VariablesRead(module, start->body)[number->index];
}

std::map<std::string, std::string> OldestPartsOf(const driver::TraceInput& input) {
  std::map<std::string, std::string> oldest;
  const trace::Result<trace::file::Logs> logs = trace::file::ListLogs(input.path(), input.reading().lanes.reader);
  if (!logs.ok()) return oldest;
  for (const trace::file::Log& log : logs->all) {
    oldest[log.path] = log.path;
    for (const std::string& part : log.options.log.later_parts) oldest[part] = log.path;
  }
  return oldest;
}

Setup SetupOf(const driver::TraceInput& input, const trace::order::MergedTrace& trace,
              const observe::Mapping& mapping) {
  const CheckOptions& options = input.options();
  Setup setup{input.path(),
              input.spec_files().front(),
              input.header(),
              options,
              options.entities ? *options.entities : driver::EntityOptions(),
              OrderOf(input, trace)};
  driver::Reading reading = input.corrected_reading();
  setup.line_choices = std::move(reading.line_choices);
  setup.later_parts = std::move(reading.later_parts);
  setup.does_start_count_lines = DoesStartCountLines(mapping);
  if (setup.does_start_count_lines && trace.files().size() > 1) setup.oldest_parts = OldestPartsOf(input);
  driver::EntityOptions& entities = setup.entities;
  const bool needs_one_thread = entities.key || options.with_coverage || driver::AllowsSideEffects(options);
  entities.jobs = needs_one_thread ? 1 : std::clamp<std::size_t>(entities.jobs, 1, kPartitionCount);
  if (entities.key) entities.kept_lines = PageOptions::kEventsMax / 2;
  return setup;
}

// With ThisEntity for a set of ids. The rest of the proof is part of loading the mapping.
bool RejectHiddenStepsOfAll(driver::SpecSide& side) {
  const program::Program& spec = *side.loaded.program;
  if (side.search.budget.hidden.actions.empty() || !slice::IsSliced(spec)) return false;
  const slice::SpecProof proof = slice::ProveSpecification(spec);
  tla::Diagnostics diagnostics;
  for (const refine::HiddenAction& hidden : side.search.budget.hidden.actions) {
    if (const auto refusal = slice::ProveHidden(spec, proof, hidden.name))
      refusal->Report(*side.c.sources, diagnostics);
  }
  if (!diagnostics.has_errors()) return false;
  side.c.diagnostics = diagnostics.list();
  side.Fail({"bad-mapping", "the mapping cannot be used", "", "", "see the diagnostics"});
  return true;
}

report::CheckCase CheckEntities(driver::TraceInput& input, driver::EventStream& events, driver::Following* following,
                                driver::Attempt& attempt) {
  std::vector<driver::SpecSide> sides;
  for (const std::string& file : input.spec_files()) sides.push_back(input.LoadSide(file));
  driver::SpecSide& side = sides.front();
  if (!side.checker) return std::move(side.c);
  if (sides.size() > 1 || !side.mapping || side.mapping->entities() == nullptr) {
    return input.BadCase({"entities", "a mapping that defines Entities is checked against one specification",
                          std::to_string(sides.size()) + " specifications", "the one that the mapping extends",
                          "check the log against each in a call of its own"});
  }
  if (std::optional<observe::BadInput> bad = driver::FindStrayNames(input, sides))
    return input.BadCase(std::move(*bad));
  if (RejectHiddenStepsOfAll(side)) return std::move(side.c);
  side.mapping->SkipLogInit();
  if (input.options().requires_end || !side.loaded.program->liveness.empty())
    events.TrackEnd(driver::StepTestOf(sides));
  Setup setup = SetupOf(input, events.merged(), *side.mapping);
  if (!setup.entities.partition_file.empty()) return WriteRoutes(setup, input, events, *side.mapping);
  const std::shared_ptr<const tla::SourceMap> sources = side.c.sources;
  EntityPass pass(setup, input, events, side, following);
  const PassResult result = pass.Run();
  input.KeepRotatedParts();
  const FinishedPass finished{setup, input, events, pass.findings(), result};
  report::CheckCase c = MakeResult(finished, side);
  DoubtLateEntities(finished, input, c);
  side.c.sources = sources;  // the result has taken them
  driver::KeepUnknownLines(result.tally.unknown, side, c);
  attempt.open_choices = side.mapping->audit().open_choices();
  return c;
}

driver::Attempt CheckOnce(driver::TraceInput& input, driver::Following* following) {
  driver::TraceInput::Opened events = input.Open();
  driver::Attempt attempt;
  attempt.cases.push_back(events ? CheckEntities(input, *events, following, attempt) : std::move(events.error()));
  attempt.has_header = events && std::ranges::any_of(events->merged().files(), &trace::order::FileFacts::has_header);
  attempt.is_start_assumed = attempt.cases[0].entities && attempt.cases[0].entities->has_start;
  return attempt;
}

}  // namespace

bool IsDeclared(const std::string& trace, const CheckOptions& options) {
  tla::SourceMap sources;
  return !options.maps.empty() && DeclaresAny(LoadMappings(trace, options, sources));
}

std::optional<report::CheckCase> CheckIfDeclared(const std::string& trace, const CheckOptions& options) {
  if (options.order != driver::LineOrder::kFile && ClockErrorOfPart(options)) {
    CheckOptions of_part = options;
    of_part.order = driver::LineOrder::kFile;
    return CheckIfDeclared(trace, of_part);
  }
  const auto begin = std::chrono::steady_clock::now();
  tla::SourceMap sources;
  const load::MappingFiles mappings = LoadMappings(trace, options, sources);
  if (!DeclaresAny(mappings)) {
    const driver::EntityOptions* const given = options.entities.get();
    const bool is_needed = given != nullptr && (given->key || !given->failures_file.empty());
    if (!is_needed || mappings.All().size() < options.maps.size()) return std::nullopt;
    return RejectOptions(trace, "--entity and --write-failures need a mapping that defines Entities",
                         "add Entities == {event.FIELD} to it; no other definition may use that name");
  }
  if (std::optional<report::CheckCase> rejected = FindUnusableOption(trace, options)) return rejected;
  std::optional<driver::Following> following;
  driver::Following* const waiting = options.follow ? &following.emplace() : nullptr;
  const auto check = [waiting](driver::TraceInput& input) {
    return CheckOnce(input, input.options().follow ? waiting : nullptr);
  };
  const driver::Engine engine{driver::Engine::Kind::kByEntity, check, mappings.Defines("LogFields")};
  driver::Attempt attempt = driver::Settle(engine, trace, options, waiting);
  driver::ListUnknownLines(attempt);
  report::CheckCase c = std::move(attempt.cases.front());
  if (c.entities) ListDoubts(c);
  c.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
  return c;
}

}  // namespace kelpie::entities
