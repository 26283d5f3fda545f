#include "checker/report/part_name.h"

#include <utility>

#include "checker/refine/explain/differences.h"
#include "checker/report/value_phrases.h"

namespace kelpie::report {

std::string WithPrime(std::string text, const eval::ConjunctValue::Part& part) {
  if (!part.is_primed || text.find('\'') != std::string::npos) return text;
  int depth = 0;
  for (const char c : text) {
    depth += c == '(' || c == '[' || c == '{' ? 1 : c == ')' || c == ']' || c == '}' ? -1 : 0;
    if (depth == 0 && std::string_view(" +-*%").find(c) != std::string_view::npos) return "(" + text + ")'";
  }
  return text + '\'';
}

std::string PartName(const eval::ConjunctValue::Part& part, const CheckCase& c) {
  if (part.is_indirect) return observe::PathText(part.variable + (part.is_primed ? "'" : ""), part.path);
  return WithPrime(OneLine(c.sources->TextOf(part.span)), part);
}

std::string PlaceName(const eval::ConjunctValue::Part& part, const CheckCase& c) {
  if (part.variable.empty() || PartName(part, c).find_first_of("[(") == std::string::npos) return "";
  std::string name = observe::PathText(part.variable + (part.is_primed ? "'" : ""), part.path);
  return name == PartName(part, c) ? "" : name;
}

std::string CauseLead(const eval::ConjunctValue::Cause& cause) {
  using Role = eval::ConjunctValue::Cause::Role;
  switch (cause.role) {
    case Role::kIf: return cause.is_true ? "IF takes THEN:" : "IF takes ELSE:";
    case Role::kCase: return cause.is_true ? "CASE takes the arm" : "CASE skips the arm";
    case Role::kPremise: return "under the premise";
    case Role::kBinding: return "every other element also fails in";
    default: return "because";
  }
}

std::vector<SideDifference> SideDifferences(const observe::FalseFormula& formula, const CheckCase& c) {
  constexpr std::size_t kPlainLengthMax = 40;
  constexpr std::size_t kPlacesMax = 5;
  if (!formula.sides) return {};
  const auto& [computed, logged] = *formula.sides;
  if (std::max(eval::ToString(computed.value).size(), eval::ToString(logged.value).size()) <= kPlainLengthMax)
    return {};
  const observe::Mismatch whole{.found_value = logged.value, .expected = computed.value};
  std::vector<SideDifference> differences;
  for (const observe::Mismatch& place : refine::PlacesOf(whole, kPlacesMax)) {
    if (place.path.steps.empty() && place.remark.empty()) continue;
    SideDifference one{observe::PathText("", place.path.steps), place.expected.value_or(eval::Value()),
                       place.found_value.value_or(eval::Value()), ""};
    one.text = Shorten(PartName(computed, c), 40) + one.path + " ";
    one.text += place.remark.empty()
                    ? "is " + ShownText(one.computed, 80) + ", but " + Shorten(PartName(logged, c), 40) + one.path +
                          " is " + ShownText(one.logged, 80)
                    : place.remark;
    differences.push_back(std::move(one));
  }
  return differences;
}

}  // namespace kelpie::report
