// Uses the installed headers as programs did that were written against earlier releases.
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "api_expect.h"
#include "checker/diff/output/frame.h"
#include "checker/diff/output/output.h"
#include "checker/drive/output.h"
#include "checker/drive/protocol.h"
#include "checker/driver/events_around.h"
#include "checker/driver/read_warnings.h"
#include "checker/explore/constraints.h"
#include "checker/kelpie.h"
#include "checker/load/spec_loading.h"
#include "checker/minimize/refusal.h"
#include "checker/report/html.h"
#include "checker/report/json_value.h"
#include "tla/pluscal/stale_translation.h"
#include "tla/pluscal/words.h"
#include "trace/file/log/log_text.h"
#include "trace/file/log/record.h"
#include "trace/value/doubt_kind.h"

// The linters read the source tree, where these wrappers are not part of the released headers.
#if __has_include("checker/compat/diff_frame.h")
#include "checker/compat/diff_frame.h"
#include "checker/compat/drives_json.h"
#include "checker/compat/load_program.h"
#include "checker/compat/log_string.h"
#include "checker/compat/mapping_warning.h"
#include "checker/compat/plain_title.h"
#endif

namespace kelpie::api_test {
namespace {

void CallReadWarnings() {
  using trace::DoubtKind;
  using trace::file::ReadWarning;
  trace::file::ReadWarnings warnings;
  warnings.push_back({.code = "own", .message = "a line is odd", .is_note = true});
  EXPECT(!trace::PreventsPass(warnings, true));
  warnings.push_back({DoubtKind::kCutOff, {.file = "log", .line = 7}, "it ends early"});
  EXPECT(trace::PreventsPass(warnings, true) && !warnings.back().cure.empty());
  const std::vector<ReadWarning> copies = warnings;
  EXPECT(trace::file::RenderWarnings(copies) ==
         "warning: a line is odd [own]\nwarning: log:7: it ends early [cut-off]\n");
  EXPECT(ReadWarning{DoubtKind::kCutOff, "no place"} == trace::Doubt(DoubtKind::kCutOff, "no place"));
  std::vector<trace::Doubt> plain;
  trace::Doubts& doubts = plain;
  trace::file::ReadWarnings& same = doubts;
  same.push_back(warnings.back());
  EXPECT(plain.size() == 1);
  const observe::MappingWarning of_mapping = warnings.back();
  EXPECT(of_mapping.code == "cut-off" && of_mapping.line == 7);
}

void CallPages() {
  TraceResult crash = CheckTraces({"crash.jsonl"}, {.specs = {"Lift.tla"}}).value().at(0);
  EXPECT(!Has(report::CheckHtml({crash}, ""), "<svg"));
  crash.around = driver::EventsAround(crash.trace, 5, *crash.reading);
  EXPECT(Has(report::CheckHtml({crash}, ""), "<svg"));
  EXPECT(minimize::RefusalOf(crash, crash.result).action == "Down");

  const diff::RunComparison runs = DiffRuns("ride.jsonl", "short.jsonl", {.check = {.specs = {"Lift.tla"}}}).value();
  const std::function<std::string(const diff::RunComparison&)> wrapped = diff::RunsHtml;
  std::string (*const of_one)(const diff::RunComparison&) = &diff::RunsHtml;
  std::string (*const of_two)(const diff::RunComparison&, const diff::ExploredRuns&) = diff::RunsHtml;
  EXPECT(wrapped(runs) == of_one(runs) && of_two(runs, {}) == diff::RunsHtml(runs, {}));

  report::HtmlWriter html = diff::BeginPage("A headline", false, "");
  EXPECT(Has(diff::EndPage({"a note"}, {}, html), "<li>a note</li></ul></main>"));
  EXPECT(diff::PlainTitle("time (tail)") == "time");
}

void CallJson() {
  EXPECT(trace::file::LogString("a\n") == R"("a\n")");
  EXPECT(trace::file::Translation().inner_json.empty());
  DriveResult result;
  result.cases = CheckTraces({"ride.jsonl"}, {.specs = {"Lift.tla"}}).value();
  const std::string of_check = report::CheckJson(result.cases);
  EXPECT(drive::WithDrivesJson(of_check, {result}) == drive::DriveJson({result}, false));
  const report::Json tree = report::CheckTree(result.cases);
  EXPECT(report::CheckDocument(tree["checks"], tree["unseen"], nullptr, nullptr) == of_check);
  trace::file::JsonBuilder json = diff::BeginJson("f", "equal", 0);
  EXPECT(diff::EndJson({}, {}, json).ends_with("\"error\":null}\n"));
  EXPECT(drive::InitLine({}) == drive::InitLine({}, {}) && drive::InitRequest({}) == drive::InitRequest({}, {}));
}

void CallLoading() {
  tla::SourceMap sources;
  tla::Diagnostics diagnostics;
  EXPECT(load::LoadProgram("Lift.tla", "", false, std::set<std::string>(), sources, diagnostics).program != nullptr);
  const tla::FileId file = sources.Add("Old.tla", R"(---- MODULE Old ----
(* --algorithm Old { variable x = 0; { A: x := 1 } } *)
\* BEGIN TRANSLATION
VARIABLE y
\* END TRANSLATION
====
)");
  pluscal::WarnIfStale(file, sources, diagnostics);
  EXPECT(!diagnostics.list().empty() && diagnostics.list().back().kind == tla::DiagnosticKind::kStaleTranslation);
  EXPECT(pluscal::SplitWords("x := 10 \\* why").size() == 3 && pluscal::IsAlphanumeric("x"));
  static_assert(std::is_same_v<explore::Constraints, eval::Constraints>);
}

}  // namespace

void CallReleasedForms() {
  CallReadWarnings();
  CallPages();
  CallJson();
  CallLoading();
}

}  // namespace kelpie::api_test
