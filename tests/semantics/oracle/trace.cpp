#include "tests/semantics/oracle/trace.h"

#include <algorithm>
#include <array>
#include <regex>

namespace kelpie::oracle {

namespace {

std::string FactToJson(const Fact& fact) {
  constexpr std::array kOps = {"", R"("op":"add",)", R"("op":"remove",)", R"("op":"append",)"};
  std::string path = JsonString(fact.variable);
  for (const Value& key : fact.path) path += "," + key.json();
  return R"({"path":[)" + path + "]," + kOps.at(static_cast<std::size_t>(fact.op)) + R"("value":)" + fact.value.json() +
         "}";
}

std::string FactsToJson(const std::vector<Fact>& facts) {
  const bool is_short = std::all_of(facts.begin(), facts.end(),
                                    [](const Fact& fact) { return fact.path.empty() && fact.op == Fact::Op::kSet; });
  std::vector<std::string> parts;
  parts.reserve(facts.size());
  for (const Fact& fact : facts) {
    parts.push_back(is_short ? JsonString(fact.variable) + ":" + fact.value.json() : FactToJson(fact));
  }
  return is_short ? "{" + Join(parts, ",") + "}" : "[" + Join(parts, ",") + "]";
}

std::string ArgumentsToJson(const Claim& claim) {
  std::vector<std::string> parts;
  parts.reserve(claim.positional.size() + claim.named.size());
  for (const auto& value : claim.positional) parts.push_back(value ? value->json() : R"({"#unknown":true})");
  for (const auto& [name, value] : claim.named) parts.push_back(JsonString(name) + ":" + value.json());
  return claim.named.empty() ? "[" + Join(parts, ",") + "]" : "{" + Join(parts, ",") + "}";
}

}  // namespace

std::string ToJsonLines(const Trace& trace, const TraceStyle& style) {
  std::string lines;
  for (const Event& event : trace) {
    const Claim& claim = event.claim;
    std::vector<std::string> fields;
    if (event.kind == Event::Kind::kInit) fields.emplace_back(R"("kind":"init")");
    if (event.kind == Event::Kind::kObserve) fields.emplace_back(R"("kind":"observe")");
    if (!claim.action.empty()) fields.push_back(R"("action":)" + JsonString(claim.action));
    if (!claim.positional.empty() || !claim.named.empty()) fields.push_back(R"("args":)" + ArgumentsToJson(claim));
    if (!event.reads.empty()) fields.push_back(R"("reads":)" + FactsToJson(event.reads));
    // A line without any field of a claim would be no step of the specification.
    if (!event.updates.empty() || claim.action.empty()) fields.push_back(R"("updates":)" + FactsToJson(event.updates));
    lines += "{" + Join(fields, ",") + "}\n";
  }
  static const std::regex kModelValue(R"(\{"#model":("\w+")\})");
  return style.header + (style.has_bare_names ? std::regex_replace(lines, kModelValue, "$1") : lines);
}

}  // namespace kelpie::oracle
