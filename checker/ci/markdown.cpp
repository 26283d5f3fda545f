#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "checker/ci/formats.h"
#include "checker/ci/markdown_text.h"
#include "checker/report/phrases.h"
#include "trace/value/text.h"

namespace kelpie::ci {

namespace {

// The parts of a page add up to less than the 65,536 characters of a comment on GitHub.
constexpr std::size_t kTableBytesMax = 6000;
constexpr std::size_t kFailureBytesMax = 28'000;
constexpr std::size_t kListBytesMax = 6000;
constexpr std::size_t kBasisBytesMax = 4000;

std::string ShortCode(const std::string& line, std::size_t size_bytes_max = 200) {
  return CodeSpan(report::ShortenLines(line, size_bytes_max));
}

// A bar ends a cell even in a code span.
std::string CellCode(const std::string& line) {
  std::string cell;
  for (const char c : ShortCode(line)) cell.append(c == '|' ? "\\" : "").push_back(c);
  return cell;
}

// The first parts that fit, and a paragraph that counts the others.
std::string PartsThatFit(const std::vector<std::string>& parts, std::size_t size_bytes_max, const char* noun) {
  std::string out;
  std::size_t shown = 0;
  for (; shown < parts.size() && out.size() + parts[shown].size() <= size_bytes_max; ++shown) out += parts[shown];
  if (shown == parts.size()) return out;
  return out + "\nNot shown: " + report::Counted(parts.size() - shown, noun) + ". The JSON result has all.\n";
}

std::string VerdictTable(const Model& model) {
  std::map<std::string, std::vector<const Check*>> by_spec;
  for (const Check& check : model.checks) by_spec[SpecLabel(check.name, check.spec)].push_back(&check);
  std::vector<std::string> rows;
  std::size_t failing_count = 0;
  for (const auto& [label, checks] : by_spec) {
    std::map<refine::Verdict, std::uint64_t> counts;
    std::uint64_t event_count = 0;
    for (const Check* check : checks) {
      ++counts[check->verdict];
      event_count += check->event_count;
    }
    using enum refine::Verdict;
    const bool passes = counts[kConforms] == checks.size();
    std::string row = (passes ? "| ✅ " : "| ❌ ") + CellCode(label);
    for (const std::uint64_t count : {counts[kConforms], counts[kViolates], counts[kInconclusive],
                                      counts[kEvaluation] + counts[kBadInput], event_count})
      row += " | " + std::to_string(count);
    rows.insert(passes ? rows.end() : rows.begin() + static_cast<std::ptrdiff_t>(failing_count++), row + " |\n");
  }
  return "\n| Specification | Pass | Violate | Inconclusive | Errors | Events |\n"
         "| --- | ---: | ---: | ---: | ---: | ---: |\n" +
         PartsThatFit(rows, kTableBytesMax, "row");
}

std::string OtherTraces(const FindingGroup& group) {
  constexpr std::size_t kNamedMax = 5;
  const auto name_of = [](const Check* check) { return ShortCode(check->trace); };
  return trace::JoinedAtMost(std::span(group.checks).subspan(1), kNamedMax, name_of);
}

std::string FailureSection(const FindingGroup& group, bool is_folded) {
  constexpr std::size_t kExplanationBytesMax = 4000;
  constexpr std::size_t kLocationsMax = 6;
  const Finding& finding = *group.finding;
  const Check& check = *group.checks.front();
  std::string out = "\n### " + std::string(finding.rule->title) + "\n\n" + ShortCode(finding.message, 600) + "\n\nIn " +
                    ShortCode(check.trace) +
                    (group.checks.size() > 1 ? ", and likewise in " + OtherTraces(group) : "") + ".\n\n" +
                    (is_folded ? "<details><summary>Explanation</summary>\n\n" : "") +
                    CodeBlock(FirstLines(check.TextOf(finding), kExplanationBytesMax)) + "\n";
  for (std::size_t i = 0; i < std::min(finding.locations.size(), kLocationsMax); ++i) {
    const Location& location = finding.locations[i];
    if (!location.label.empty())
      out += "- " + ShortCode(LocationText(location)) + ": " + ShortCode(location.label) + "\n";
  }
  return is_folded ? out + "\n</details>\n" : out;
}

std::string WarningItem(const FindingGroup& group) {
  return "- " + ShortCode(group.checks.front()->trace) + (group.finding->rule->is_note() ? ", note: " : ": ") +
         ShortCode(group.finding->message, 1200) + (group.checks.size() > 1 ? "; also in " + OtherTraces(group) : "") +
         "\n";
}

std::string RemedySection(const Model& model) {
  std::vector<std::string> blocks;
  std::set<std::string> known;
  for (const Check& check : model.checks) {
    for (const Finding& finding : check.findings) {
      if (!finding.remedy.empty() && known.insert(finding.remedy).second)
        blocks.push_back(CodeBlock(FirstLines(finding.remedy, kBasisBytesMax / 2)));
    }
  }
  return blocks.empty() ? "" : "\nThe remedies:\n\n" + PartsThatFit(blocks, kBasisBytesMax, "remedy text");
}

// The caveats other than doubts, which have the sections above.
std::string CaveatSection(const Model& model) {
  std::vector<std::string> blocks;
  for (const Check& check : model.checks) {
    if (check.pending_properties.empty() && check.hidden_count == 0 && check.accepted_causes.empty()) continue;
    std::string text = report::PassLine(check) + "\n";
    for (const std::string& title : check.accepted_causes) text += "  accepted: " + title + "\n";
    blocks.push_back(CodeBlock(FirstLines(text + check.pending_text + check.hidden_text, kBasisBytesMax / 2)));
  }
  if (blocks.empty()) return "";
  return "\n### Pending properties, hidden steps and accepted causes\n\n" +
         PartsThatFit(blocks, kBasisBytesMax, "check");
}

std::string BasisSection(const Model& model) {
  std::vector<std::string> items;
  for (const std::vector<const Check*>& checks : GroupPasses(model)) {
    const Check& first = *checks.front();
    std::string item = "- " + ShortCode(SpecLabel(first.name, first.spec)) + ", " + ShortCode(first.trace) +
                       (checks.size() > 1 ? " and " + report::Counted(checks.size() - 1, "other trace") : "");
    for (const std::string& line : first.basis)
      item += (&line == &first.basis.front() ? ": " : "; ") + ShortCode(line, 600);
    items.push_back(item + "\n");
  }
  return items.empty() ? "" : "\nWhat the passes rest on:\n\n" + PartsThatFit(items, kBasisBytesMax, "item");
}

std::string CoverageSection(const std::vector<Coverage>& coverage) {
  std::vector<std::string> rows;
  std::vector<std::string> gaps;
  for (const Coverage& one : coverage) {
    rows.push_back("| " + CellCode(SpecLabel(one.name, one.spec)) + " | " + CoveredText(one.actions) + " | " +
                   CoveredText(one.conditions) + " | " + CoveredText(one.guards) + " |\n");
    for (const Coverage::Gap& gap : one.gaps) {
      gaps.push_back("- " + (one.name.empty() ? "" : ShortCode(one.name) + ", ") + gap.kind + ": " +
                     ShortCode(gap.text) + " in " + ShortCode(gap.location ? LocationText(*gap.location) : one.spec) +
                     "\n");
    }
  }
  std::string out =
      "\n### Coverage\n\n| Specification | Actions taken | Conditions true | Guards false |\n"
      "| --- | ---: | ---: | ---: |\n" +
      PartsThatFit(rows, kTableBytesMax / 2, "row");
  if (gaps.empty()) return out;
  return out + "\n<details><summary>What no trace exercised</summary>\n\n" + PartsThatFit(gaps, kListBytesMax, "gap") +
         "\n</details>\n";
}

}  // namespace

std::string Markdown(const Model& model) {
  std::vector<std::string> failures;
  std::vector<std::string> warnings;
  for (const FindingGroup& group : GroupFindings(model)) {
    if (group.finding->rule->is_warning()) {
      warnings.push_back(WarningItem(group));
    } else {
      failures.push_back(FailureSection(group, !failures.empty()));  // only the first explanation is open
    }
  }
  // The comment marks the file as a report that a later one may replace.
  std::string out = std::string("<!-- kelpie report -->\n## ") + (model.exit() == 0 ? "✅" : "❌") + " Kelpie, " +
                    TallyText(model) + "\n" + VerdictTable(model) + PartsThatFit(failures, kFailureBytesMax, "cause");
  if (!warnings.empty()) out += "\n### Warnings\n\n" + PartsThatFit(warnings, kListBytesMax, "warning");
  out += RemedySection(model) + CaveatSection(model) + BasisSection(model);
  if (model.coverage && !model.coverage->empty()) out += CoverageSection(*model.coverage);
  return out;
}

}  // namespace kelpie::ci
