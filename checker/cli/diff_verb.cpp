#include <algorithm>
#include <optional>
#include <ostream>

#include "checker/cli/diff_arguments.h"
#include "checker/cli/verbs.h"
#include "checker/diff/number_text.h"
#include "checker/diff/output/output.h"
#include "checker/diff/sets/baseline.h"
#include "checker/os/stack.h"
#include "checker/value/symbol.h"
#include "trace/io/output_file.h"

namespace kelpie::cli {

namespace {

// What a comparison prints and writes.
struct DiffOutput {
  int exit = 0;
  std::string printed;
  std::string html;
  std::string baseline;
};

int ExitOfDiff(bool is_equal, const trace::file::ReadWarnings& warnings, const DiffArguments& arguments) {
  return trace::file::ExitWithWarnings(is_equal ? 0 : 1, warnings, arguments.literal.options().lanes.is_strict);
}

diff::Result<DiffOutput> DiffRuns(const DiffArguments& arguments) {
  return diff::CompareRuns(arguments.traces[0], arguments.traces[1], arguments.profile.read, arguments.pair)
      .map([&](const diff::RunComparison& comparison) {
        const int exit = ExitOfDiff(comparison.is_equal(), comparison.warnings, arguments);
        return DiffOutput{exit,
                          arguments.literal.is_json() ? diff::RunsJson(comparison, exit) : diff::RunsText(comparison),
                          arguments.html.empty() ? "" : diff::RunsHtml(comparison), ""};
      });
}

diff::Result<DiffOutput> DiffRevisions(const DiffArguments& arguments) {
  return diff::CompareRevisions(arguments.revisions, arguments.traces, arguments.profile.read.check,
                                arguments.profile.jobs)
      .map([&](const diff::RevisionComparison& comparison) {
        const bool is_known = comparison.CountOf(diff::TraceVerdicts::Change::kUnknown) == 0;
        const int exit = comparison.changed_count() > 0 ? 1 : is_known ? 0 : 2;
        return DiffOutput{
            exit, arguments.literal.is_json() ? diff::RevisionsJson(comparison, exit) : diff::RevisionsText(comparison),
            arguments.html.empty() ? "" : diff::RevisionsHtml(comparison), ""};
      });
}

diff::Result<diff::RunSet> ReadBase(const DiffArguments& arguments) {
  if (!arguments.baseline.empty()) return diff::ReadBaseline(arguments.baseline);
  const std::size_t head_count = (arguments.head.empty() ? arguments.base : arguments.head).size();
  diff::Result<diff::RunSet> base =
      diff::CheckRunCounts(arguments.base.size(), head_count, arguments.sets.false_alarm_rate).and_then([&] {
        return diff::ReadRunSet(arguments.base, arguments.profile);
      });
  if (!base) return base;
  diff::ForgetNoise(*base);
  for (const diff::NamedLatency& latency : arguments.profile.latencies) {
    const auto is_it = [title = latency.Title()](const auto& measure) { return measure.first.title == title; };
    if (std::ranges::any_of(base->measures, is_it)) continue;
    return diff::Fail("no-latency", "", "no base run has a " + latency.Title(),
                      "check the names; the events need true_ns, hybrid_ns or wall_ns, or a time in LogFields");
  }
  return base;
}

diff::Result<DiffOutput> DiffSets(const DiffArguments& arguments) {
  const diff::Result<diff::RunSet> base = ReadBase(arguments);
  if (!base) return tl::unexpected<diff::Failure>(base.error());
  const std::string baseline = arguments.saved_baseline.empty() ? "" : diff::BaselineText(*base);
  const bool is_json = arguments.literal.is_json();
  if (arguments.head.empty()) {
    const std::string text = arguments.saved_baseline + ": the baseline of " + diff::CountText(base->run_count, "run") +
                             "\n" + trace::file::RenderWarnings(base->warnings);
    const int exit = ExitOfDiff(true, base->warnings, arguments);
    return DiffOutput{exit, is_json ? diff::SavedJson(*base, exit) : text, "", baseline};
  }
  return diff::CheckRunCounts(base->run_count, arguments.head.size(), arguments.sets.false_alarm_rate)
      .and_then([&] { return diff::ReadRunSet(arguments.head, arguments.profile); })
      .and_then([&](const diff::RunSet& head) { return diff::CompareSets(*base, head, arguments.sets); })
      .map([&](const diff::SetComparison& comparison) {
        const int exit = ExitOfDiff(comparison.findings.empty(), comparison.warnings, arguments);
        return DiffOutput{exit, is_json ? diff::SetsJson(comparison, exit) : diff::SetsText(comparison, arguments.top),
                          arguments.html.empty() ? "" : diff::SetsHtml(comparison), baseline};
      });
}

// Also replaces each folder of runs by its runs. Modules and model files are recognized by their content.
diff::Result<void> PlanDiffFiles(DiffArguments& arguments) {
  trace::io::OutputPlan& plan = *arguments.plan;
  for (std::vector<std::string>* const paths : {&arguments.base, &arguments.head, &arguments.traces}) {
    if (arguments.mode != DiffArguments::Mode::kRuns) {
      diff::Result<std::vector<std::string>> runs = diff::ListRuns(*paths);
      if (!runs) return tl::unexpected<diff::Failure>(runs.error());
      *paths = std::move(*runs);
    }
    for (const std::string& run : *paths) plan.AddTraceInput(run);
  }
  plan.AddInput(arguments.baseline);
  plan.AddInput(arguments.profile.read.check.config);
  plan.AddOutput({.option = "--html", .path = arguments.html});
  plan.AddOutput({.option = "--save-baseline", .path = arguments.saved_baseline});
  if (const trace::Status safe = plan.Check(); !safe.ok()) return diff::Fail(safe.error());
  return {};
}

diff::Result<DiffOutput> DiffAndWrite(DiffArguments& arguments) {
  if (diff::Result<void> planned = PlanDiffFiles(arguments); !planned)
    return tl::unexpected<diff::Failure>(planned.error());
  trace::io::OutputFile html(arguments.html);
  trace::io::OutputFile baseline(arguments.saved_baseline);
  for (trace::io::OutputFile* const file : {&html, &baseline}) {
    const trace::Status prepared = file->path().empty() ? trace::Status() : file->Prepare();
    if (!prepared.ok()) return diff::Fail(prepared.error());
  }
  std::optional<eval::CountedStrings> strings;  // frees the ids of a long run after use
  if (arguments.profile.jobs == 1) strings.emplace();
  diff::Result<DiffOutput> output = arguments.mode == DiffArguments::Mode::kRuns   ? DiffRuns(arguments)
                                    : arguments.mode == DiffArguments::Mode::kSets ? DiffSets(arguments)
                                                                                   : DiffRevisions(arguments);
  if (!output) return output;
  trace::Status written = arguments.plan->Check();
  if (written.ok() && !html.path().empty()) written = html.Write(output->html);
  if (written.ok() && !baseline.path().empty()) written = baseline.Write(output->baseline);
  if (!written.ok()) return diff::Fail(written.error());
  return output;
}

}  // namespace

int RunDiff(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  using Mode = DiffArguments::Mode;
  os::ExitOnStackOverflow();
  DiffArguments arguments;
  if (const auto exit = arguments.Parse(argc, argv, out, err)) return *exit;
  if (arguments.mode == Mode::kLiteral)
    return arguments.literal.Run(arguments.traces[0], arguments.traces[1], out, err);
  diff::Result<DiffOutput> output;
  os::RunOnLargeStack([&] { output = DiffAndWrite(arguments); });
  if (output) {
    out << output->printed;
    return output->exit;
  }
  err << output.error().text;
  const char* const format = arguments.mode == Mode::kRuns   ? diff::kRunsFormat
                             : arguments.mode == Mode::kSets ? diff::kSetsFormat
                                                             : diff::kRevisionsFormat;
  if (arguments.literal.is_json()) out << diff::FailureJson(format, output.error());
  return 3;
}

}  // namespace kelpie::cli
