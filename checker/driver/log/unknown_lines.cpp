#include "checker/driver/log/unknown_lines.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "checker/driver/entity_options.h"
#include "checker/driver/log/line_listing.h"
#include "checker/driver/repeat/repeated_check.h"
#include "checker/driver/settings.h"
#include "checker/observe/audit/other_line.h"
#include "checker/report/entity_report.h"
#include "checker/report/other_lines_refusal.h"
#include "checker/report/text.h"
#include "checker/report/unknown_lines.h"
#include "trace/file/run.h"

namespace kelpie::driver {

namespace {

refine::EventReference FirstUnknownLine(const observe::UnknownKinds& kinds) {
  const auto first = std::ranges::min_element(kinds.first_lines, {}, [](const auto& one) { return one.second.index; });
  return {.index = first->second.index, .file = first->first, .line = first->second.line};
}

// `is_ordered`: the lines of other logs cannot come earlier than their numbers say.
bool PrecedesUnknownLines(const refine::EventReference& failed, bool is_ordered, const observe::UnknownKinds& kinds) {
  return std::ranges::all_of(kinds.first_lines, [&](const auto& entry) {
    const auto& [file, first] = entry;
    if (first.index == 0) return file == failed.file && first.line > failed.line;
    return first.index > failed.index && (is_ordered || file == failed.file);
  });
}

// Any line may do the work that a liveness property waits for, so only a rejected line counts.
bool ViolatesBeforeUnknownLines(const report::CheckCase& c) {
  const observe::UnknownKinds& kinds = c.unknown->kinds;
  if (!Violates(c.result)) return false;
  if (c.entities) {
    return std::ranges::any_of(c.entities->causes, [&](const report::EntityCause& cause) {
      const report::EntityFailure& first = cause.first;
      return cause.verdict == refine::Verdict::kViolates && !cause.is_accepted &&
             !cause.example.check.result.explanations.empty() &&
             PrecedesUnknownLines({.index = first.index, .file = first.file, .line = first.line}, true, kinds);
    });
  }
  const auto* const stamps = c.reading ? c.reading->lanes.reader.stamp_order.get() : nullptr;
  const bool is_ordered = !c.result.orders || (stamps != nullptr && stamps->is_declared);
  return c.result.failed_at && !c.result.explanations.empty() &&
         PrecedesUnknownLines(*c.result.failed_at, is_ordered, kinds);
}

}  // namespace

bool ListsLinesAtOnce(const std::string& path, const CheckOptions& options) {
  return options.follow || trace::file::IsReadOnce(path) || !options.checkpoint.resume.empty() ||
         AllowsSideEffects(options);
}

void GoOnPastUnknownLines(SpecSide& side, const std::string& path, const CheckOptions& options) {
  using Use = observe::Mapping::UnknownLineUse;
  if (side.mapping) side.mapping->UseUnknownLines(ListsLinesAtOnce(path, options) ? Use::kDescribe : Use::kCount);
}

bool HasUnknownLines(const SpecSide& side) { return side.mapping && !side.mapping->unknown_kinds().empty(); }

void KeepUnknownLines(const observe::UnknownKinds& kinds, const SpecSide& side, report::CheckCase& c) {
  // If no rule takes any line, the rules are at fault, and no declaration helps.
  if (kinds.empty() || (c.result.bad_input && c.result.bad_input->code == "unused-mapping")) return;
  c.unknown =
      std::make_shared<report::UnknownLines>(report::UnknownLines{kinds, side.mapping->module(), side.c.sources});
}

bool TellOfUnknownLine(const observe::UnknownKinds& kinds, const CheckOptions& options) {
  if (kinds.empty() || !options.entities || !options.entities->on_failure) return !kinds.empty();
  const refine::EventReference first = FirstUnknownLine(kinds);
  const char* const effect = options.checkpoint.file.empty() ? "" : ", and it writes no further checkpoint";
  const std::string cause = std::string(observe::kOtherLineMessage) + "; the check will end with a refusal" + effect;
  options.entities->on_failure({"", refine::Verdict::kBadInput, cause, first.file, first.line, first.index});
  return true;
}

void ListUnknownLines(Attempt& attempt) {
  const TraceInput& first = *attempt.input;
  if (ListsLinesAtOnce(first.path(), first.options())) return;
  for (std::size_t i = 0; i < attempt.cases.size(); ++i) {
    if (!attempt.cases[i].unknown) continue;
    TraceInput input(first.corrected_reading(), ForVerdictOnly(first.options()), {.is_corrected = true});
    TraceInput::Opened events = input.Open();
    if (!events || i >= input.spec_files().size()) continue;
    SpecSide side = input.LoadSide(input.spec_files()[i]);
    if (!side.mapper) continue;
    DescribeUnknownLines(*events, side);
    KeepUnknownLines(side.mapping->unknown_kinds(), side, attempt.cases[i]);
  }
}

void RefuseUnknownLines(report::CheckCase& c) {
  const bool is_error =
      c.result.verdict == refine::Verdict::kBadInput || c.result.verdict == refine::Verdict::kEvaluation;
  if (!c.unknown || is_error || ViolatesBeforeUnknownLines(c)) return;
  auto unknown = std::make_shared<report::UnknownLines>(*std::exchange(c.unknown, nullptr));
  c.ignored.clear();
  if (report::HasMoreThanDoubts(c.result)) unknown->without = std::make_shared<const report::CheckCase>(c);
  report::CheckCase refused = report::RefusalOfOtherLines(c, unknown->kinds.count, FirstUnknownLine(unknown->kinds));
  refused.unknown = std::move(unknown);
  c = std::move(refused);
}

std::string RefusalOfUnknownLines(const SpecSide& side) {
  if (!HasUnknownLines(side)) return "";
  report::CheckCase c = side.c;
  c.result = {.spec = side.loaded.program->spec->name};
  KeepUnknownLines(side.mapping->unknown_kinds(), side, c);
  RefuseUnknownLines(c);
  return report::StoredCheckText(c) + report::UnknownLinesText({&c, 1});
}

}  // namespace kelpie::driver
