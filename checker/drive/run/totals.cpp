#include "checker/drive/run/totals.h"

#include <algorithm>

#include "checker/base/assert.h"
#include "checker/drive/driven_spec.h"
#include "checker/refine/verdict_builder.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::drive {

namespace {

// A rule is unused only if it is so for every adapter.
void ShareRuleCounts(std::deque<Runner>& runners) {
  if (!runners.front().side().mapping) return;
  std::vector<std::uint64_t> taken(runners.front().side().mapping->rule_count());
  for (Runner& runner : runners) {
    for (std::size_t rule = 0; rule < taken.size(); ++rule) taken[rule] += runner.side().mapping->taken()[rule];
  }
  for (Runner& runner : runners) runner.side().mapping->GoOnFrom(taken);
}

}  // namespace

report::CheckCase AddUpRuns(std::deque<Runner>& runners, const Tally& tally, const DriveOptions& options,
                            DriveResult& result) {
  ShareRuleCounts(runners);
  std::vector<report::CheckCase> cases;
  for (Runner& runner : runners) {
    if (!runner.is_used()) continue;
    driver::SpecSide& side = runner.side();
    side.c.result = runner.checker().Totals();
    side.mapping_error.reset();  // the result of the run that had it reports it
    if (!side.CloseMapping(true)) side.ListIgnored();
    cases.emplace_back(side.c).trace = kAllRunsName;
  }
  KELPIE_ASSERT(!cases.empty(), "a run has begun");
  // An adapter that had only a few runs may have shown nothing.
  const auto conforms = [](const report::CheckCase& c) { return c.result.verdict == refine::Verdict::kConforms; };
  std::stable_partition(cases.begin(), cases.end(), conforms);
  report::CheckCase all = cases.front();
  for (std::size_t i = 1; i < cases.size(); ++i) AddResult(cases[i].result, all.result);
  all.result.cut.clear();
  all.result.hidden.clear();
  all.result.hidden_unlisted = 0;
  // What the last run still owed says nothing about the others.
  for (liveness::PropertyProgress& property : all.result.liveness) property.owed.clear();
  tally.Report(result, all.result);
  result.steps = all.result.coverage;
  for (const InputCounts& counts : result.inputs) {
    if (counts.taken > 0) continue;
    const bool is_output = result.steps.contains(counts.action) && result.steps.at(counts.action) > 0;
    std::vector<std::string>& never_taken = all.result.vacuity.never_taken;
    if (!is_output && std::ranges::count(never_taken, counts.action) == 0) never_taken.push_back(counts.action);
    if (counts.sent > counts.probes) {
      all.result.AddDoubt(UnusedInputDoubt(counts));
      continue;
    }
    const std::string input = "the input " + counts.action;
    all.result.AddDoubt({trace::DoubtKind::kUnsentInput,
                         {},
                         input + (counts.sent == 0 ? " was never sent" : " was sent only as a probe") +
                             (is_output ? "; the system took that action only by itself" : ""),
                         input});
  }
  const auto is_unsent = [](const InputCounts& counts) { return counts.sent == 0; };
  const auto is_untaken = [](const auto& step) { return step.second == 0; };
  if (std::ranges::all_of(result.inputs, is_unsent) && std::ranges::all_of(result.steps, is_untaken)) {
    refine::VerdictBuilder::RejectInput(all.result,
                                        {"nothing-observed", "no input was ever enabled, and the system took no step",
                                         "", "an input that every initial state enables",
                                         "list further inputs, or show the initial state in the answer to `init`"},
                                        std::nullopt);
  }
  if (!options.check.with_coverage) return all;
  const report::OtherCoverage none;
  result.coverage = report::MergeCoverage(cases, options.other_coverage != nullptr ? *options.other_coverage : none);
  for (report::MergedCoverage& coverage : result.coverage) {
    coverage.trace_count += result.run_count + result.replays.size();
    coverage.trace_count -= std::ranges::count_if(
        cases, [](const report::CheckCase& c) { return c.result.verdict != refine::Verdict::kBadInput; });
  }
  return all;
}

}  // namespace kelpie::drive
