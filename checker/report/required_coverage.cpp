#include "checker/report/required_coverage.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "checker/report/phrases.h"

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
  }
};

}  // namespace

TraceCoverage TraceCoverage::Of(const CheckCase& c) {
  return {.name = c.name,
          .spec = c.result.spec,
          .spec_file = c.spec_file,
          .conforms = c.result.verdict == refine::Verdict::kConforms,
          .step_counts = {c.result.coverage.begin(), c.result.coverage.end()},
          .trivial_invariants = c.result.vacuity.trivial_invariants};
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
    refine::Vacuity vacuity{.trivial_invariants = sum.trivial_invariants};
    for (const auto& [action, count] : sum.step_counts) {
      if (count == 0) vacuity.never_taken.push_back(action);
    }
    if (!sum.conforms || (vacuity.never_taken.empty() && vacuity.trivial_invariants.empty())) continue;
    CheckCase& gap = gaps.emplace_back();
    gap.trace = "coverage of " + Counted(trace_count, "trace");
    gap.name = sum.name;
    gap.spec_file = sum.spec_file;
    gap.sources = std::make_shared<tla::SourceMap>();
    gap.result.spec = sum.spec;
    gap.result.verdict = refine::Verdict::kInconclusive;
    gap.result.limit = refine::LimitReached{"coverage", trace_count, "without --require-coverage"};
    gap.result.vacuity = std::move(vacuity);
  }
  return gaps;
}

}  // namespace kelpie::report
