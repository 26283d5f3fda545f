#include "checker/init/result/outline.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/init/proposal/names.h"
#include "checker/init/trial/module_text.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kOutlinedKindsMax = 500;

std::string ActionsComment(const Inputs& inputs) {
  constexpr std::size_t kLineBytesMax = 110;
  std::string text;
  std::string line = "The actions:";
  for (const Action& action : inputs.actions) {
    if (action.leaves.empty()) continue;
    const std::string names = trace::Joined(action.parameters, ", ", &Parameter::name);
    const std::string call = action.name + (names.empty() ? "" : "(" + names + ")");
    if (line.size() + call.size() > kLineBytesMax) text += Comment("", std::exchange(line, " "));
    line += " " + call;
  }
  return text + Comment("", line);
}

std::string HoleText(const Inputs& inputs, const Kind& kind, const std::string& groups) {
  constexpr std::size_t kValueBytesMax = 24;
  constexpr std::size_t kFieldsBytesMax = 300;
  const auto with_groups = [&](std::string text) {
    const std::size_t at = kind.captures.empty() ? std::string::npos : text.find(kind.captures);
    return at == std::string::npos ? text : text.replace(at, kind.captures.size(), groups);
  };
  std::vector<std::string> fields;
  for (const auto* const columns : {&kind.columns, &kind.optional}) {
    for (const Column& column : *columns) {
      const auto value = column.values.empty() ? std::nullopt : LiteralOf(column.values.begin()->second);
      if (value) fields.push_back(with_groups(column.expression) + " = " + Shortened(*value, kValueBytesMax));
    }
  }
  const std::string count = kind.lines.size() == 1 ? "1 line, " : std::to_string(kind.lines.size()) + " lines like ";
  const std::string let = kind.captures.empty() ? "" : "LET " + groups + " == " + kind.captures_inline + " IN ";
  return Comment("  ", count + inputs.envelope.events[kind.lines.front()].place +
                           (fields.empty() ? "" : ": " + Shortened(trace::Joined(fields), kFieldsBytesMax))) +
         Comment("  ", "\\/ " + let + with_groups(kind.condition) + " /\\ HOLE");
}

}  // namespace

Draft OutlineDraft(const Inputs& inputs) {
  // A finer division rests on a guess, and its second field is among the fields of the coarser one.
  const auto size = [](const Kinds& kinds) { return kinds.all.size(); };
  Draft draft{&*std::ranges::min_element(inputs.divisions, {}, size), {}};
  for (const Kind& kind : draft.kinds->all) draft.rules.push_back({&kind, nullptr, {}});
  draft.is_outline = true;
  draft.notes.emplace_back(
      "no draft accepts the log, so the mapping only lists the kinds of line; replace HOLE in those that are steps");
  return draft;
}

std::string OutlineText(const Inputs& inputs, const Draft& draft) {
  std::string text = "---- MODULE " + inputs.options.module + " ----\n";
  text += Comment("", "`kelpie init` found no rules under which the log conforms to " + inputs.spec().name + ".");
  text += Comment("", "For each kind of line that is a step, remove the comment sign and replace HOLE by the step.");
  text += ActionsComment(inputs);
  text +=
      "EXTENDS " + inputs.spec().name + ", Kelpie" + (inputs.spec().FindDefinition("atoi") ? "" : ", IOUtils") + "\n";
  text += "VARIABLE event\n\n" + (inputs.envelope.definitions.empty() ? "" : inputs.envelope.definitions + "\n");
  text += OrderText(inputs, draft) + "\nMapping ==\n  \\/ FALSE\n";
  const std::string groups = FreshName(inputs.spec(), "w");
  const std::vector<Kind>& kinds = draft.kinds->all;
  for (std::size_t i = 0; i < std::min(kinds.size(), kOutlinedKindsMax); ++i)
    text += HoleText(inputs, kinds[i], groups);
  if (kinds.size() > kOutlinedKindsMax)
    text += Comment("  ", "The log has " + std::to_string(kinds.size() - kOutlinedKindsMax) + " more kinds.");
  return text + "====\n";
}

}  // namespace kelpie::init
