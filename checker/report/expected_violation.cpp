#include "checker/report/expected_violation.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

#include "checker/report/text.h"

namespace kelpie::report {

namespace {

bool IsViolation(const CheckCase& c) { return c.result.verdict == refine::Verdict::kViolates; }
bool HasVerdict(const CheckCase& c) { return IsViolation(c) || c.result.verdict == refine::Verdict::kConforms; }

CheckCase ExpectationOf(std::span<const CheckCase> verdicts, const std::string& text) {
  const auto is_expected = [&](const CheckCase& c) {
    return IsViolation(c) && CheckSummary(c).find(text) != std::string::npos;
  };
  auto shown = std::ranges::find_if(verdicts, is_expected);
  const bool is_met = shown != verdicts.end();
  if (!is_met) shown = std::ranges::find_if(verdicts, IsViolation);
  const CheckCase& c = shown != verdicts.end() ? *shown : verdicts.front();
  CheckCase test{.trace = c.trace, .spec_file = c.spec_file, .replay = c.replay, .sources = c.sources};
  test.run = c.run;
  test.name = c.name;
  test.position = c.position;
  test.seconds = c.seconds;
  test.inputs = c.inputs;
  test.result.spec = c.result.spec;
  test.result.event_count = c.result.event_count;
  test.result.verdict = is_met ? refine::Verdict::kConforms : refine::Verdict::kViolates;
  test.expectation = is_met           ? "as expected, " + CheckSummary(c)
                     : IsViolation(c) ? "a violation with `" + text + "` was expected, but " + CheckSummary(c)
                                      : "a violation was expected, but the trace " + CheckSummary(c);
  return test;
}

}  // namespace

std::vector<CheckCase> WithExpectedViolation(std::vector<CheckCase> cases, const std::string& text) {
  std::vector<CheckCase> results;
  for (auto first = cases.begin(); first != cases.end();) {
    const auto last =
        std::find_if(first, cases.end(), [&](const CheckCase& c) { return c.position != first->position; });
    const auto undecided = std::stable_partition(first, last, HasVerdict);
    if (undecided == last || std::any_of(first, undecided, IsViolation))
      results.push_back(ExpectationOf(std::span(first, undecided), text));
    std::move(undecided, last, std::back_inserter(results));
    first = last;
  }
  return results;
}

}  // namespace kelpie::report
