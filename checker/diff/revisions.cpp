#include "checker/diff/revisions.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "checker/base/assert.h"
#include "checker/diff/rejection.h"
#include "checker/diff/run_input.h"
#include "checker/driver/trace_check.h"
#include "checker/os/worker_pool.h"
#include "checker/refine/verdict_builder.h"
#include "checker/report/phrases.h"
#include "trace/file/run.h"
#include "trace/value/accepted_doubts.h"

namespace kelpie::diff {

namespace {

Result<CheckOptions> OptionsOfRevision(const std::string& spec_file, CheckOptions options) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path spec(spec_file);
  if (!fs::is_regular_file(spec, error)) return Fail("cannot-open", spec_file, "there is no such file", "");
  options.specs = {spec_file};
  options.budget.repairs_max = 0;
  for (std::string& map : options.maps) {
    const fs::path own = spec.parent_path() / fs::path(map).filename();
    if (fs::is_regular_file(own, error)) map = own.string();
    // A module is looked for beside the one that extends it first, so the mapping would extend the other revision.
    const fs::path extended = fs::path(map).parent_path() / spec.filename();
    if (fs::exists(extended, error) && !fs::equivalent(extended, spec, error)) {
      return Fail("other-revision", map, "this mapping extends " + extended.string() + ", not " + spec_file,
                  "copy the mapping to " + own.string());
    }
  }
  return options;
}

struct CheckedTrace {
  TraceVerdicts verdicts;
  trace::Doubts doubts;
};

Result<CheckedTrace> CheckWithBoth(const std::string& trace, std::array<CheckOptions, 2> options,
                                   refine::SearchProgress* progress) {
  using Change = TraceVerdicts::Change;
  using refine::Verdict;
  if (trace::file::IsReadOnce(trace))
    return Fail("not-a-file", trace, "each revision reads the trace anew", "save the stream in a file");
  CheckedTrace checked{.verdicts = {.trace = trace}};
  std::array<RevisionVerdict, 2>& sides = checked.verdicts.sides;
  for (std::size_t i = 0; i < 2; ++i) {
    options[i].budget.progress = progress;
    report::CheckCase c = std::move(driver::CheckTrace(trace, options[i]).front());
    refine::CheckResult& result = c.result;
    if (result.verdict == Verdict::kBadInput || result.verdict == Verdict::kEvaluation) {
      tl::unexpected<Failure> failure = Fail(c);
      failure.value().text += "  revision: " + options[i].specs.front() + "\n";
      return failure;
    }
    if (result.verdict == Verdict::kConforms && result.event_count == 0) {
      return Fail("no-steps", trace, "the trace has no event for " + options[i].specs.front(),
                  "both revisions need the module name that the events give");
    }
    trace::AcceptDoubts(options[i].accepted_doubts, result.doubts);
    result.SetDoubts(result.doubts);
    refine::VerdictBuilder::WeighDoubts(result, options[i].is_strict, false);
    sides[i] = {.verdict = result.verdict, .event_count = result.event_count + result.ignored_count};
    if (result.verdict == Verdict::kInconclusive) sides[i].limit = report::LimitText(result);
    if (result.verdict == Verdict::kViolates) {
      sides[i].event = result.failed_at;
      sides[i].rejection = RejectionOf(c);
    }
    for (trace::Doubt& doubt : result.doubts) {
      if (doubt.place.file.empty()) doubt.place.file = trace;
      checked.doubts.push_back(std::move(doubt));
    }
  }
  if (progress != nullptr) progress->set_phase(refine::SearchProgress::Phase::kDone);
  const auto reason = [](const RevisionVerdict& side) {
    return std::tuple(side.event ? side.event->index : 0, side.rejection->kind, side.rejection->conjunct);
  };
  Change& change = checked.verdicts.change;
  if (sides[0].verdict == Verdict::kInconclusive || sides[1].verdict == Verdict::kInconclusive) {
    change = Change::kUnknown;
  } else if (sides[0].verdict != sides[1].verdict) {
    change = sides[1].rejection ? Change::kNewlyRejected : Change::kNewlyAccepted;
  } else if (sides[0].rejection && reason(sides[0]) != reason(sides[1])) {
    change = Change::kOtherReason;
  }
  return checked;
}

}  // namespace

std::size_t RevisionComparison::CountOf(TraceVerdicts::Change change) const {
  return static_cast<std::size_t>(std::ranges::count(traces, change, &TraceVerdicts::change));
}

std::size_t RevisionComparison::changed_count() const {
  return traces.size() - CountOf(TraceVerdicts::Change::kNone) - CountOf(TraceVerdicts::Change::kUnknown);
}

int RevisionComparison::exit_code() const {
  if (changed_count() > 0) return 1;
  return CountOf(TraceVerdicts::Change::kUnknown) == 0 ? 0 : 2;
}

Result<RevisionComparison> CompareRevisions(const std::array<std::string, 2>& spec_files,
                                            const std::vector<std::string>& traces, const CheckOptions& options) {
  KELPIE_ASSERT(!traces.empty(), "there is a trace to check");
  RevisionComparison comparison{.spec_files = spec_files, .is_strict = options.is_strict};
  std::array<CheckOptions, 2> revisions;
  for (std::size_t i = 0; i < 2; ++i) {
    Result<CheckOptions> own = OptionsOfRevision(spec_files[i], options);
    if (!own) return tl::unexpected<Failure>(own.error());
    revisions[i] = std::move(*own);
  }
  if (options.config.empty() && load::DefaultConfig(spec_files[0], true).empty())
    revisions[0].config = load::DefaultConfig(spec_files[1], true);
  std::vector<Result<CheckedTrace>> results(traces.size());
  const std::size_t jobs = std::clamp<std::size_t>(options.jobs, 1, traces.size());
  os::WorkerPool(jobs).ForEach(traces.size(), [&](std::size_t i) {
    results[i] = CheckWithBoth(traces[i], revisions, i < options.progress.size() ? &options.progress[i] : nullptr);
  });
  std::set<std::string> warned;
  for (Result<CheckedTrace>& checked : results) {
    if (!checked) return tl::unexpected<Failure>(checked.error());
    comparison.traces.push_back(std::move(checked->verdicts));
    for (trace::Doubt& doubt : checked->doubts) {
      if (!warned.insert(doubt.Text()).second) continue;
      if (doubt.is_note) {
        comparison.notes.push_back(doubt.Text());
      } else {
        comparison.warnings.push_back(std::move(doubt));
      }
    }
  }
  std::ranges::stable_sort(comparison.traces, {}, &TraceVerdicts::change);
  return comparison;
}

}  // namespace kelpie::diff
