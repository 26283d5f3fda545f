#include "tla/resolve/counting_assignments.h"

#include <map>
#include <set>
#include <string>

namespace kelpie::resolve {

using syntax::ModelAssignment;
using syntax::ModelValue;

namespace {

// Equal values have equal texts: {1, 2} is {2, 1}.
std::string TextOfValue(const ModelValue& value) {
  switch (value.kind) {
    case ModelValue::Kind::kInt: return value.text.empty() ? std::to_string(value.integer) : value.text;
    case ModelValue::Kind::kBool: return value.integer != 0 ? "TRUE" : "FALSE";
    case ModelValue::Kind::kString: return "\"" + value.text + "\"";
    case ModelValue::Kind::kName: return value.text;
    case ModelValue::Kind::kSet: break;
  }
  std::set<std::string> elements;
  for (const ModelValue& element : value.elements) elements.insert(TextOfValue(element));
  std::string text;
  for (const std::string& element : elements) text += (text.empty() ? "" : ", ") + element;
  return "{" + text + "}";
}

// What the assignment is about: a name, or its value for these arguments.
std::string SubjectOf(const ModelAssignment& one) {
  std::string arguments;
  for (const ModelValue& argument : one.arguments) arguments += (arguments.empty() ? "" : ", ") + TextOfValue(argument);
  return one.name.text + (arguments.empty() ? "" : "(" + arguments + ")");
}

std::string KeyOfAssignment(const ModelAssignment& one) {
  return one.module ? one.module->text + "!" + one.name.text : one.name.text;
}

}  // namespace

std::vector<const ModelAssignment*> CountingAssignments(const std::vector<ModelAssignment>& all,
                                                        tla::Diagnostics& diagnostics) {
  std::map<std::string, const ModelAssignment*> counting;
  for (const ModelAssignment& one : all) {
    const ModelAssignment*& known = counting[KeyOfAssignment(one)];
    if (known == nullptr || one.replacement || !known->replacement) known = &one;
  }
  std::vector<const ModelAssignment*> kept;
  std::set<std::string> met;
  std::set<std::string> rows;
  for (const ModelAssignment& one : all) {
    const ModelAssignment& best = *counting.at(KeyOfAssignment(one));
    // Values for single arguments stand beside one another; whether beside one for all of them, model.cpp judges.
    const bool is_repeated = best.replacement || (one.arguments.empty() && best.arguments.empty());
    if (!is_repeated && !one.arguments.empty() && !rows.insert(KeyOfAssignment(one) + SubjectOf(one)).second) {
      diagnostics.Add(tla::DiagnosticKind::kRepeatedDefinition, one.name.span,
                      {.found = SubjectOf(one), .expected = "the first value for these arguments counts"});
      continue;
    }
    if (&one == &best || !is_repeated) kept.push_back(&one);
    if (met.insert(KeyOfAssignment(one)).second || !is_repeated) continue;
    diagnostics.Add(tla::DiagnosticKind::kRepeatedDefinition, one.name.span,
                    {.found = one.name.text,
                     .expected = best.replacement ? "what replaces it by `<-` counts" : "the last value counts"});
  }
  return kept;
}

}  // namespace kelpie::resolve
