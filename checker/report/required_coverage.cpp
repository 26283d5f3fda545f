#include "checker/report/required_coverage.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "checker/report/phrases.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::report {

namespace {

struct JointCoverage {
  TraceCoverage sum;
  std::uint64_t trace_count = 1;

  void Add(const TraceCoverage& trace) {
    ++trace_count;
    sum.conforms = sum.conforms && trace.conforms;
    for (const auto& [action, count] : trace.step_counts) sum.step_counts[action] += count;
    std::erase_if(sum.trivial_invariants,
                  [&](const std::string& name) { return std::ranges::count(trace.trivial_invariants, name) == 0; });
    std::erase_if(sum.unused_rules,
                  [&](const std::string& rule) { return std::ranges::count(trace.unused_rules, rule) == 0; });
  }
};

refine::LimitReached CoverageLimit(std::uint64_t trace_count, const std::string& option) {
  return {.name = "coverage", .value = trace_count, .option = "without " + option, .required_by = option};
}

}  // namespace

TraceCoverage TraceCoverage::Of(const CheckCase& c) {
  std::vector<std::string> unused_rules;
  for (const trace::Doubt& doubt : c.result.doubts) {
    if (trace::FindDoubtKind(doubt.code) == trace::DoubtKind::kRuleUnusedHere) unused_rules.push_back(doubt.message);
  }
  std::map<std::string, std::uint64_t> step_counts = c.result.coverage;
  for (const std::string& action : c.result.vacuity.unlogged) step_counts.erase(action);
  return {.name = c.name,
          .spec = c.result.spec,
          .spec_file = c.spec_file,
          .conforms = c.result.verdict == refine::Verdict::kConforms,
          .step_counts = std::move(step_counts),
          .trivial_invariants = c.result.vacuity.trivial_invariants,
          .unused_rules = std::move(unused_rules)};
}

std::vector<CheckCase> FindUncovered(const std::vector<TraceCoverage>& traces) {
  // Each run may have its own copy of a specification beside it, so the module's name identifies it, not its file.
  std::vector<JointCoverage> specs;
  for (const TraceCoverage& trace : traces) {
    const auto known = std::ranges::find_if(
        specs, [&](const JointCoverage& one) { return one.sum.name == trace.name && one.sum.spec == trace.spec; });
    if (known == specs.end()) {
      specs.push_back({trace});
    } else {
      known->Add(trace);
    }
  }
  std::vector<CheckCase> gaps;
  for (const auto& [sum, trace_count] : specs) {
    refine::Vacuity vacuity{.unread_fields = sum.unused_rules, .trivial_invariants = sum.trivial_invariants};
    for (const auto& [action, count] : sum.step_counts) {
      if (count == 0) vacuity.never_taken.push_back(action);
    }
    if (!sum.conforms ||
        (vacuity.never_taken.empty() && vacuity.trivial_invariants.empty() && sum.unused_rules.empty()))
      continue;
    CheckCase& gap = gaps.emplace_back();
    gap.trace = "coverage of " + Counted(trace_count, "trace");
    gap.name = sum.name;
    gap.spec_file = sum.spec_file;
    gap.sources = std::make_shared<tla::SourceMap>();
    gap.result.spec = sum.spec;
    gap.result.verdict = refine::Verdict::kInconclusive;
    gap.result.limit = CoverageLimit(trace_count, "--require-coverage");
    gap.result.vacuity = std::move(vacuity);
  }
  return gaps;
}

std::optional<std::vector<CheckCase>> FindLostCoverage(std::vector<TraceCoverage> traces,
                                                       const std::vector<TraceCoverage>& base) {
  std::map<std::pair<std::string, std::string>, std::map<std::string, std::uint64_t>> taken;
  for (const TraceCoverage& trace : base) {
    auto& counts = taken[{trace.name, trace.spec}];
    for (const auto& [action, count] : trace.step_counts) counts[action] += count;
  }
  const bool has_pass = std::ranges::any_of(traces, &TraceCoverage::conforms);
  if (has_pass && std::ranges::none_of(traces, [&](const TraceCoverage& one) {
        return taken.contains({one.name, one.spec});
      }))
    return std::nullopt;
  for (TraceCoverage& trace : traces) {
    auto& counts = taken[{trace.name, trace.spec}];
    std::erase_if(trace.step_counts, [&](const auto& action) { return counts[action.first] == 0; });
    trace.trivial_invariants.clear();
    trace.unused_rules.clear();
  }
  std::vector<CheckCase> gaps = FindUncovered(traces);
  for (CheckCase& gap : gaps) {
    if (gap.result.limit) gap.result.limit = CoverageLimit(gap.result.limit->value, "--base-coverage");
  }
  return gaps;
}

void DeferUnusedRules(refine::CheckResult& result) {
  trace::Doubts doubts = result.doubts;
  for (trace::Doubt& doubt : doubts) {
    if (trace::FindDoubtKind(doubt.code) == trace::DoubtKind::kUnusedRule && !doubt.is_accepted)
      doubt = trace::Doubt(trace::DoubtKind::kRuleUnusedHere, doubt.message).WithKey(doubt.key, doubt.count);
  }
  result.SetDoubts(std::move(doubts));
}

}  // namespace kelpie::report
