#include <algorithm>

#include "checker/ci/formats.h"
#include "checker/ci/json_fields.h"
#include "checker/ci/markdown_text.h"
#include "trace/value/text.h"

namespace kelpie::ci {

namespace {

// In every message of SARIF, a single brace belongs to a placeholder.
std::string WithDoubledBraces(std::string_view text) {
  std::string out;
  for (const char c : text) out.append(c == '{' || c == '}' ? 2 : 1, c);
  return out;
}

// "[text](target)" is a link even in a plain message. TLA+ is full of brackets, so they are escaped only in a text that
// could hold a link.
std::string PlainMessage(std::string_view text) {
  const bool may_link = text.find("](") != std::string_view::npos;
  std::string out;
  for (const char c : text) {
    if (may_link && (c == '[' || c == ']' || c == '\\')) out += '\\';
    out += c;
  }
  return WithDoubledBraces(out);
}

Json ArtifactLocation(const Location& location) {
  const std::string uri = trace::PercentEncoded(location.file, "/-._~");
  return location.is_in_root() ? Json{{"uri", uri}, {"uriBaseId", "%SRCROOT%"}} : Json{{"uri", "file://" + uri}};
}

Json SarifLocation(const Location& location) {
  Json region = Json::object();
  if (location.offset) {
    region["byteOffset"] = *location.offset;
  } else {
    region["startLine"] = std::max<std::uint64_t>(location.line, 1);  // GitHub needs a line
  }
  if (location.column > 0) {
    region["startColumn"] = location.column;
    region["endLine"] = location.end_line;
    region["endColumn"] = location.end_column;
  }
  Json json{{"physicalLocation", {{"artifactLocation", ArtifactLocation(location)}, {"region", std::move(region)}}}};
  if (!location.label.empty()) json["message"] = {{"text", PlainMessage(location.label)}};
  return json;
}

const char* LevelOf(const Rule& rule) { return rule.is_note() ? "note" : rule.is_warning() ? "warning" : "error"; }

Json SarifResult(const Finding& finding, const Check& check) {
  constexpr std::size_t kExplanationBytesMax = 8000;
  const std::string headline = check.trace + ": " + finding.message;
  const std::string remedy = FirstLines(finding.remedy, kExplanationBytesMax);
  Json message{{"text", PlainMessage(remedy.empty() ? headline : headline + "\n" + remedy)}};
  if (!finding.rule->is_warning()) {
    const std::string explanation = FirstLines(check.TextOf(finding), kExplanationBytesMax);
    message = {{"text", PlainMessage(headline + ".\n\n" + explanation)},
               {"markdown", WithDoubledBraces(CodeSpan(headline) + "\n\n" + CodeBlock(explanation))}};
  }
  Json related = Json::array();
  for (std::size_t i = 1; i < finding.locations.size(); ++i) {
    related.push_back(SarifLocation(finding.locations[i]));
    related.back()["id"] = i;
  }
  Json properties = {{"check", check.name}, {"trace", check.trace}, {"spec", check.spec}};
  if (!finding.cause.empty()) properties["cause"] = finding.cause;
  // The text of a cause lacks what is about the whole run. Its doubts are results of their own.
  if (!finding.text.empty()) {
    properties["caveats"] = FirstLines(check.pending_text + check.hidden_text, kExplanationBytesMax);
    properties["accepted"] = check.accepted_causes;
  }
  if (finding.entity_count > 0) properties["entities"] = finding.entity_count;
  return {{"ruleId", finding.rule->id},
          {"ruleIndex", finding.rule - AllRules().data()},
          {"level", LevelOf(*finding.rule)},
          {"message", std::move(message)},
          {"locations", Json::array({SarifLocation(finding.locations.front())})},
          {"relatedLocations", std::move(related)},
          {"properties", std::move(properties)}};
}

Json SarifPass(const Check& check) {
  return {{"check", check.name},
          {"trace", check.trace},
          {"spec", check.spec},
          {"basis", check.basis},
          {"summary", report::PassLine(check)},
          {"caveats", report::CaveatLines(check)},
          {"accepted", check.accepted_causes}};
}

Json SarifRule(const Rule& rule) {
  return {{"id", rule.id},
          {"shortDescription", {{"text", rule.title}}},
          {"fullDescription", {{"text", rule.help}}},
          {"help", {{"text", std::string(rule.help) + " The command after `replay:` repeats the check."}}},
          {"defaultConfiguration", {{"level", LevelOf(rule)}}}};
}

// GitHub can refuse the upload of an unsuccessful run. That keeps the earlier alerts open, which is right if a verdict
// is missing, but it must not lose the alert of a violation.
bool IsSuccessfulExecution(const Model& model) {
  const auto count = [&model](refine::Verdict verdict) {
    return std::ranges::count(model.checks, verdict, &Check::verdict);
  };
  return count(refine::Verdict::kViolates) > 0 || count(refine::Verdict::kConforms) == std::ssize(model.checks);
}

}  // namespace

std::string Sarif(const Model& model) {
  constexpr std::size_t kResultsMax = 25'000;  // GitHub refuses a run with more
  Json rules = Json::array();
  for (const Rule& rule : AllRules()) rules.push_back(SarifRule(rule));
  Json results = Json::array();
  std::size_t finding_count = 0;
  for (const bool are_warnings : {false, true}) {
    for (const Check& check : model.checks) {
      for (const Finding& finding : check.findings) {
        if (finding.rule->is_warning() == are_warnings && ++finding_count <= kResultsMax)
          results.push_back(SarifResult(finding, check));
      }
    }
  }
  Json invocation{{"executionSuccessful", IsSuccessfulExecution(model)}, {"exitCode", model.exit()}};
  if (finding_count > kResultsMax) {
    const std::string text = std::to_string(finding_count - kResultsMax) + " further results are left out.";
    invocation["toolExecutionNotifications"].push_back({{"level", "warning"}, {"message", {{"text", text}}}});
  }
  Json passes = Json::array();
  for (const Check& check : model.checks) {
    if (check.verdict == refine::Verdict::kConforms && passes.size() < kResultsMax) passes.push_back(SarifPass(check));
  }
  const Json run{{"tool", {{"driver", {{"name", "Kelpie"}, {"rules", std::move(rules)}}}}},
                 {"invocations", Json::array({std::move(invocation)})},
                 {"columnKind", "unicodeCodePoints"},
                 {"results", std::move(results)},
                 {"properties", {{"passes", std::move(passes)}}}};
  const Json log{
      {"$schema", "https://json.schemastore.org/sarif-2.1.0.json"}, {"version", "2.1.0"}, {"runs", Json::array({run})}};
  return log.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace kelpie::ci
