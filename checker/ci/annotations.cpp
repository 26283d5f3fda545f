#include <algorithm>

#include "checker/ci/formats.h"
#include "checker/ci/markdown_text.h"
#include "checker/report/phrases.h"
#include "trace/value/text.h"

namespace kelpie::ci {

namespace {

std::string EscapeForCommand(std::string_view text, bool is_property) {
  std::string out;
  for (const char c : text) {
    const bool is_special = c == '%' || c == '\n' || (is_property && (c == ':' || c == ','));
    out += is_special ? trace::PercentEncoded({&c, 1}, "") : std::string{c};
  }
  return out;
}

std::string Annotation(const char* level, const Location& location, const std::string& title, std::string_view text) {
  std::string out = std::string("::") + level + " file=" + EscapeForCommand(trace::PrintableLine(location.file), true);
  if (location.line > 0) out += ",line=" + std::to_string(location.line);
  if (location.end_line > location.line) out += ",endLine=" + std::to_string(location.end_line);
  // GitHub takes columns only within one line, and its last column is inclusive.
  if (location.end_line == location.line && location.end_column > location.column)
    out += ",col=" + std::to_string(location.column) + ",endColumn=" + std::to_string(location.end_column - 1);
  if (text.ends_with('\n')) text.remove_suffix(1);
  return out + ",title=" + EscapeForCommand(report::ShortenLines(title, 250), true) +
         "::" + EscapeForCommand(text, false) + "\n";
}

std::string GroupAnnotations(const FindingGroup& group) {
  constexpr std::size_t kExplanationBytesMax = 3500;
  const Finding& finding = *group.finding;
  const Check& check = *group.checks.front();
  const std::string others =
      group.checks.size() == 1 ? "" : "The same in " + report::Counted(group.checks.size() - 1, "other trace") + ".";
  if (finding.rule->is_warning()) {
    return Annotation(
        finding.rule->is_note() ? "notice" : "warning", finding.locations.front(),
        "Kelpie: " + SpecLabel(check.name, check.spec),
        check.trace + ": " + finding.message + "\n" + FirstLines(finding.remedy, kExplanationBytesMax) + others);
  }
  std::string out = Annotation("error", finding.locations.front(), finding.message,
                               FirstLines(check.TextOf(finding), kExplanationBytesMax) + others);
  const auto event = std::ranges::find(finding.locations, Location::Kind::kLog, &Location::kind);
  if (event != finding.locations.end() && event != finding.locations.begin() && event->line > 0)
    out += Annotation("notice", *event, "Kelpie: " + event->label, finding.message);
  return out;
}

// One notice for all passes, since GitHub shows few and the failures need theirs. No single line is its subject.
std::string PassAnnotation(const Model& model) {
  constexpr std::size_t kBytesMax = 3500;
  std::string text;
  for (const std::vector<const Check*>& checks : GroupPasses(model)) {
    const Check& first = *checks.front();
    text += SpecLabel(first.name, first.spec) + ", " + first.trace +
            (checks.size() > 1 ? " and " + report::Counted(checks.size() - 1, "other trace") : "") + "\n";
    for (const std::string& line : first.basis) text += "  " + report::ShortenLines(line, 600) + "\n";
  }
  if (text.empty()) return "";
  text = FirstLines(text, kBytesMax);
  if (text.ends_with('\n')) text.pop_back();
  return "::notice title=Kelpie%3A what the passes rest on::" + EscapeForCommand(text, false) + "\n";
}

}  // namespace

std::string Annotations(const Model& model) {
  constexpr std::size_t kShownMax = 10;  // GitHub drops further annotations of one level
  std::string out;
  std::size_t error_count = 0;
  std::size_t warning_count = 0;
  for (const FindingGroup& group : GroupFindings(model)) {
    std::size_t& count = group.finding->rule->is_warning() ? warning_count : error_count;
    if (++count <= kShownMax) out += GroupAnnotations(group);
  }
  out += PassAnnotation(model);
  const std::size_t omitted_count =
      error_count - std::min(error_count, kShownMax) + warning_count - std::min(warning_count, kShownMax);
  if (omitted_count == 0) return out;
  return "::notice title=Kelpie::The log has " + report::Counted(omitted_count, "more finding") + ".\n" + out;
}

std::string WithoutWorkflowCommands(const std::string& text) {
  // The text is complete, so a token that it lacks is as safe as a random one. The runner ignores the case of letters.
  const std::string token = "kelpie-" + FenceFor(text, '0', 8);
  return "::stop-commands::" + token + "\n" + text + "::" + token + "::\n";
}

}  // namespace kelpie::ci
