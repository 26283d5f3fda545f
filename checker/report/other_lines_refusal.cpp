#include "checker/report/other_lines_refusal.h"

#include <algorithm>
#include <utility>

#include "checker/observe/audit/other_line.h"
#include "checker/refine/verdict_builder.h"
#include "checker/report/text.h"
#include "trace/value/text.h"

namespace kelpie::report {

bool HasMoreThanDoubts(const refine::CheckResult& result) {
  const bool is_doubted_pass = result.limit && result.limit->is(refine::LimitKind::kDoubt) && !result.failed_at;
  return result.verdict != refine::Verdict::kConforms && !is_doubted_pass;
}

CheckCase RefusalOfOtherLines(const CheckCase& c, std::uint64_t count, refine::EventReference first) {
  observe::BadInput bad = observe::OtherLineError();
  bad.found = trace::Counted(std::max<std::uint64_t>(count, 1), "such line");
  if (HasMoreThanDoubts(c.result)) bad.found += "; if none is a step: " + CheckSummary(c);
  CheckCase refused{.trace = c.trace,
                    .spec_file = c.spec_file,
                    .config_file = c.config_file,
                    .sources = c.sources,
                    .program = c.program,
                    .result = {.spec = c.result.spec},
                    .seconds = c.seconds,
                    .diagnostics = c.diagnostics,
                    .reading = c.reading,
                    .unseen_specs = c.unseen_specs,
                    .is_config_of_mapping = c.is_config_of_mapping,
                    .at = c.at,
                    .position = c.position};
  refused.result.SetDoubts(c.result.doubts);
  refine::VerdictBuilder::RejectInput(refused.result, std::move(bad), std::move(first));
  return refused;
}

}  // namespace kelpie::report
