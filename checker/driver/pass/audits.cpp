#include "checker/driver/pass/audits.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string>
#include <vector>

#include "checker/base/assert.h"
#include "checker/driver/constants/header_overrides.h"
#include "checker/driver/constants/misspelt_names.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/log/mapped_lines.h"
#include "checker/refine/verdict_builder.h"
#include "checker/report/doubted_violation.h"
#include "checker/report/phrases.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

bool IsWholePass(const Audited& a) {
  return a.c.result.verdict == refine::Verdict::kConforms && a.input.options().at == 0;
}

void AuditUnfinished(Audited& a) {
  if (!a.unfinished_count) return;
  a.c.result.AddDoubt({trace::DoubtKind::kUnfinishedTrace,
                       "the trace goes on: this is about its first " + report::Counted(*a.unfinished_count, "event")});
}

void AuditModelFile(Audited& a) { a.side.ListIgnored(); }

void AuditHeader(Audited& a) {
  const SpecSide& side = a.side;
  const trace::Header& header = a.input.header();
  std::vector<const resolve::ResolvedSpec*> specs;
  for (const SpecSide& one : a.sides) {
    if (one.loaded.program) specs.push_back(one.loaded.program->spec.get());
  }
  for (const trace::Doubts& doubts : {FindHeaderOverrides(side.loaded, header, side.constants, side.search.eval,
                                                          *a.c.sources, !a.input.options().config.empty()),
                                      FindMissingDigests(side.loaded, header, *a.c.sources),
                                      FindMisspeltConstants(side.loaded, header, a.input.path(), specs)}) {
    for (const trace::Doubt& doubt : doubts) a.c.result.AddDoubt(doubt);
  }
  for (const auto& [asked, file] : a.input.replaced_specs()) {
    if (file != a.c.spec_file) continue;
    a.c.result.AddDoubt({trace::DoubtKind::kReplacedSpec, "the trace has no events of " + asked +
                                                              ", so neither it nor its model file was checked; " +
                                                              a.c.result.spec + " was, which REPLACES it"});
  }
  ListUnreadDigest(a.events.merged().header(), a.c.result);
}

void AuditClocks(Audited& a) {
  refine::CheckResult& result = a.c.result;
  const bool is_total = a.events.merged().is_total();
  if (a.order->has_unused_clock() && (result.orders || !is_total) && !result.bad_input)
    WarnOfUnusedClock(a.input.has_log_fields(), result);
  if (const auto& place = a.order->untimed_event(); place && !a.order->has_logged_order() && !is_total)
    result.AddDoubt({trace::DoubtKind::kUntimedNode, *place,
                     "clocks order this run, and this event has no hybrid_ns, so it was tried at any time"});
}

void AuditLines(Audited& a) {
  AddReadWarnings(a.of_lines, a.c.result);
  WarnOfExcludedLines(a.c, *a.c.sources);
}

// A folder stands for all specifications of the run, so one that is neither there nor anywhere else was not left out
// on purpose. Empty if there is none.
std::string FindSpecWithoutFile(const TraceInput& input, const std::vector<std::string>& checked_specs) {
  const std::vector<std::string>& given = input.options().specs;
  std::error_code ignored;
  if (std::ranges::none_of(given, [&](const std::string& one) { return std::filesystem::is_directory(one, ignored); }))
    return "";
  for (const trace::SpecReference& spec : input.header().specs) {
    std::string name = spec.name.substr(0, spec.name.find('@'));
    const auto has_it = [&](const std::string& folder) {
      return std::filesystem::exists(std::filesystem::path(folder) / (name + ".tla"), ignored);
    };
    if (std::ranges::count(checked_specs, spec.name) == 0 && std::ranges::none_of(given, has_it) &&
        std::ranges::none_of(input.options().library, has_it) && load::FindSpecFile(name, input.path()).empty())
      return name;
  }
  return "";
}

// A mapping gets the claims for any specification, and the report lists those that it ignores.
void AuditClaims(Audited& a) {
  if (!IsWholePass(a) || std::ranges::any_of(a.sides, [](const SpecSide& one) { return one.mapping != nullptr; }))
    return;
  std::vector<std::string> checked_specs;
  for (const SpecSide& one : a.sides) {
    if (one.loaded.program) checked_specs.push_back(observe::ClaimedSpec(*one.loaded.program, a.input.header()));
  }
  WarnOfUncheckedClaims(a.events, checked_specs, a.c.result);
  if (const std::string lost_spec = FindSpecWithoutFile(a.input, checked_specs); !lost_spec.empty()) {
    a.c.result.AddDoubt({trace::DoubtKind::kUncheckedClaim,
                         {.file = a.input.path()},
                         "the header lists the specification " + trace::QuotedString(lost_spec) +
                             ", which the folder of --spec does not have, so nothing checks its claims"});
  }
}

void AuditNodes(Audited& a) {
  if (!IsWholePass(a) || !a.has_seen_all) return;
  WarnOfSilentNodes(a.events, a.c.result);
  if (a.input.options().follow) WarnOfUnknownEnd(a.input.path(), a.events, a.c.result);
}

void AuditReader(Audited& a) {
  const CheckOptions& options = a.input.options();
  AddReadWarnings(a.of_reader, a.c.result);
  if (a.side.mapping && a.side.mapping->refuses_other_lines() && !options.skip_text) RejectSkippedText(a.c.result);
  if (!a.c.result.bad_input) WarnOfUnrecordedEvents(a.events, options.budget.start.has_value(), a.c.result);
}

// The merge has compared its events with the readers' records, and each reader its records with the bytes of its file.
void AuditSums(Audited& a) {
  if (!IsWholePass(a) || a.input.options().follow || !a.input.options().windows.is_audited) return;
  if (const std::optional<StreamError>& error = a.events.error())
    return refine::VerdictBuilder::RejectInput(a.c.result, error->bad, error->where);
  KELPIE_ASSERT(a.c.result.event_count + a.c.result.ignored_count == a.events.merged().event_count(),
                "each event of a trace that conforms was checked or ignored");
  trace::file::InputCounts& counts = a.c.input.emplace();
  for (const trace::order::FileFacts& file : a.events.merged().files()) {
    KELPIE_ASSERT(file.is_read_to_end, "a trace that conforms was read to its end");
    counts += file.counts;
  }
}

void AuditRequiredEnd(Audited& a) {
  const std::optional<refine::RunEnd>& end = a.events.end();
  if (!end || !a.input.options().requires_end || !IsWholePass(a)) return;
  refine::CheckResult& result = a.c.result;
  const std::optional<refine::RunEnd::OpenNode> open = end->FindOpenNode();
  const auto pending =
      std::ranges::find(result.liveness, liveness::LivenessStatus::kPending, &liveness::PropertyProgress::status);
  if (!open && pending == result.liveness.end()) return;
  const std::string cause =
      open ? end->Describe() : "the property " + pending->name + " is pending in the order that explains the trace";
  refine::VerdictBuilder::LeaveUndecided(
      result,
      refine::LimitReached{NameOf(refine::LimitKind::kEnd), 0, "without --require-end", trace::PrintableLine(cause)});
}

void AuditAssumedEnd(Audited& a) {
  if (!a.input.options().budget.assumes_end || a.input.options().at > 0) return;
  if (!HasCutOffLine(a.of_reader, a.input.options())) return;
  // A check by entity has not assumed the end then, so its violations have other causes.
  const bool is_by_entity = a.side.mapping && a.side.mapping->entities() != nullptr;
  if (!(is_by_entity ? IsWholePass(a) && a.has_pending_entity : report::IsViolatedOnlyByEnd(a.c.result))) return;
  a.c.result.failed_at.reset();
  refine::VerdictBuilder::LeaveUndecided(
      a.c.result, refine::LimitReached{NameOf(refine::LimitKind::kEnd), 0, "--accept-doubt cut-off"});
}

struct AuditRow {
  AuditStage stage;
  void (*run)(Audited&);
  std::optional<Engine::Kind> skipped_by = {};
};

// A whole log lists its doubts in this order.
constexpr std::array kAuditRows = {
    AuditRow{AuditStage::kModel, AuditUnfinished},
    AuditRow{AuditStage::kModel, AuditModelFile},
    AuditRow{AuditStage::kModel, AuditHeader},
    AuditRow{AuditStage::kModel, AuditClocks, Engine::Kind::kByEntity},  // it rejects lines that nothing orders
    AuditRow{AuditStage::kInput, AuditLines},
    AuditRow{AuditStage::kInput, AuditClaims},
    AuditRow{AuditStage::kInput, AuditNodes},
    AuditRow{AuditStage::kInput, AuditReader},
    AuditRow{AuditStage::kInput, AuditSums, Engine::Kind::kByEntity},  // it counts a line once for each of its keys
    AuditRow{AuditStage::kInput, AuditRequiredEnd},
    AuditRow{AuditStage::kInput, AuditAssumedEnd},
};

}  // namespace

bool HasCutOffLine(const trace::Doubts& of_reader, const CheckOptions& options) {
  return std::ranges::any_of(of_reader, [&](const trace::Doubt& doubt) {
    return doubt.is(trace::DoubtKind::kCutOff) && !trace::IsAccepted(options.accepted_doubts, doubt.code);
  });
}

void RunAudits(Engine::Kind engine, AuditStage stage, Audited& audited) {
  for (const AuditRow& row : kAuditRows) {
    if (row.stage == stage && row.skipped_by != engine) row.run(audited);
  }
}

void AuditInputOfWholeLog(Audited& audited) {
  audited.of_reader = audited.events.merged().Warnings();
  if (const std::unique_ptr<EventMapper>& mapper = audited.side.mapper) {
    audited.of_reader = mapper->line_doubts().WithoutDeclared(audited.of_reader);
    audited.of_lines = mapper->Doubts();
  }
  RunAudits(Engine::Kind::kWholeLog, AuditStage::kInput, audited);
}

}  // namespace kelpie::driver
