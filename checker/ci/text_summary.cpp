#include <algorithm>

#include "checker/ci/formats.h"
#include "checker/report/junit.h"
#include "checker/report/phrases.h"
#include "trace/value/doubt_text.h"

namespace kelpie::ci {

namespace {

std::string CoverageLines(const Coverage& coverage) {
  std::string out = SpecLabel(coverage.name, coverage.spec) + " over " +
                    report::Counted(coverage.trace_count, "trace") + ": " + CoveredText(coverage.actions) +
                    " actions taken, " + CoveredText(coverage.conditions) + " conditions true, " +
                    CoveredText(coverage.guards) + " guards false\n";
  for (const Coverage::Gap& gap : coverage.gaps) {
    out += "  " + report::Pad(gap.kind + ":", 15) +
           (gap.location ? report::Pad(LocationText(*gap.location), 32) + "  " : "") + gap.text + "\n";
  }
  return out;
}

// The oldest saved results have warnings without a code, which one line could not name.
bool FitsOneLine(const Check& check) {
  const auto is_of_input = [](const Finding& one) {
    return one.locations.front().kind != Location::Kind::kSpecification;
  };
  return !check.name.empty() && !check.is_comparison &&
         (!check.doubts.empty() || std::ranges::none_of(check.findings, is_of_input));
}

std::string CauseLines(const FindingGroup& group) {
  const Check& check = *group.checks.front();
  const std::size_t other_count = group.checks.size() - 1;
  return "  " + LocationText(group.finding->locations.front()) + ": " + group.finding->message + "\n    in " +
         check.trace + (other_count > 0 ? " and " + report::Counted(other_count, "other trace") : "") +
         (check.name.empty() ? "" : " (" + check.name + ")") + "\n";
}

}  // namespace

std::string TextSummary(const Model& model) {
  std::string out;
  std::string failures;
  trace::Doubts advice;  // the checks of a project often have the same
  for (const Check& check : model.checks) {
    if (!check.is_pass()) {
      failures += "\n" + check.text;
    } else if (!FitsOneLine(check)) {
      out += check.text;
    } else {
      out += report::PassLine(check) + "\n";
      for (const trace::Doubt& doubt : check.doubts) {
        if (doubt.prevents_pass(true)) trace::AddOnce(doubt, advice);
      }
    }
  }
  out += trace::DoubtLines(advice);
  for (const std::string& line : model.unseen) out += line + "\n";
  if (model.coverage) {
    for (const Coverage& coverage : *model.coverage) out += CoverageLines(coverage);
  }
  out += failures + "\n" + TallyText(model) + "\n";
  for (const FindingGroup& group : GroupFindings(model)) {
    if (!group.finding->rule->is_warning()) out += CauseLines(group);
  }
  return out.starts_with('\n') ? out.substr(1) : out;
}

std::string JUnit(const Model& model) {
  return report::CheckJUnit(std::vector<report::CheckReport>(model.checks.begin(), model.checks.end()));
}

}  // namespace kelpie::ci
