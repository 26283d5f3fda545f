#include "checker/init/trial/module_text.h"

#include <algorithm>
#include <functional>
#include <sstream>

#include "checker/init/proposal/logged_constants.h"
#include "checker/init/proposal/names.h"
#include "trace/file/json_write.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kCommentedKindsMax = 50;
constexpr std::size_t kSampleBytesMax = 240;

std::string SampleComment(const Kind& kind, const std::vector<Line>& lines) {
  const auto complete = std::ranges::find_if(kind.lines, [&](std::size_t line) { return lines[line].is_complete; });
  const Line& sample = lines[complete != kind.lines.end() ? *complete : kind.lines.front()];
  std::string json;
  trace::file::AppendJson(sample.fields, json);
  const std::string count = kind.lines.size() == 1 ? "1 line, " : std::to_string(kind.lines.size()) + " lines like ";
  return Comment("  ", count + sample.place + ": " + Shortened(json, kSampleBytesMax));
}

std::string RuleText(const Rule& rule, const Inputs& inputs) {
  std::string text = SampleComment(*rule.kind, inputs.envelope.events);
  if (rule.kind->is_aborted) return text + Comment("  ", "No rule takes them, since an aborted attempt has no effect.");
  const bool has_step = rule.action != nullptr || rule.is_active();
  std::string formula =
      rule.kind->condition + rule.extra_condition + " /\\ " + (has_step ? ActionText(rule, inputs.program()) : "...");
  if (formula.starts_with("TRUE /\\ ")) formula.erase(0, std::string_view("TRUE /\\ ").size());
  if (!rule.is_active()) return text + Comment("  ", "\\/ " + formula);
  if (rule.evidence == Rule::Evidence::kReplay)
    text += Comment("  ", "The names differ. A replay of the log chose this step.");
  if (const std::vector<std::string> unread = UnreadFields(rule); !unread.empty())
    text += Comment("  ", "Not checked: " + Shortened(trace::Joined(unread), kSampleBytesMax));
  text += "  \\/ " + formula + "\n";
  std::map<std::string, std::vector<std::string>> by_binder;
  for (const Binding& binding : rule.bindings) by_binder[binding.binder].push_back(binding.formula);
  for (const auto& [binder, formulas] : by_binder) {
    text += "       /\\ " +
            (binder.empty() ? trace::Joined(formulas, "\n       /\\ ")
                            : "(" + binder + trace::Joined(formulas, "\n             /\\ ") + ")") +
            "\n";
  }
  for (const auto& [binding, note] : rule.unconfirmed)
    text += Comment("       ", note) +
            Comment("       ",
                    "/\\ " + (binding.binder.empty() ? binding.formula : "(" + binding.binder + binding.formula + ")"));
  return text;
}

// Those of the comments too, so that a binding works once its comment sign is removed.
std::string DefinitionsText(const Inputs& inputs, const Draft& draft, const std::string& uses) {
  std::set<std::string> definitions = {inputs.envelope.definitions};
  const auto add = [&](const Binding& binding) {
    definitions.insert(binding.definitions.begin(), binding.definitions.end());
  };
  for (const Rule& rule : draft.rules) {
    const std::string& words = rule.kind->definition;
    if (uses.find(words.substr(0, words.find('(') + 1)) != std::string::npos) definitions.insert(words);
    std::ranges::for_each(rule.bindings, add);
    std::ranges::for_each(rule.unconfirmed, add, &Unconfirmed::binding);
  }
  std::string text;
  for (const std::string& definition : definitions) text += definition.empty() ? "" : definition + "\n";
  return text;
}

std::string StartAndConstantsText(const Inputs& inputs, const Draft& draft) {
  std::string text;
  if (!draft.start.empty())
    text += "\n" + Comment("", "The logged state fits only if the run begins here, and not in Init.") + "LogInit ==\n";
  for (const auto& [slot, value] : draft.start) text += "  /\\ " + StartText(inputs, slot, value) + "\n";
  if (draft.logged_constants.empty()) return text;
  for (const ConstantProposal& constant : ConstantsOf(inputs, draft)) {
    if (constant.definition.empty()) continue;
    text += "\n" + Comment("", "The model file takes " + constant.name +
                                   " from the log that is checked, which is then held in memory.");
    text += LoggedConstantText(inputs, constant);
  }
  return text;
}

// The specification, and the standard modules whose operators the formulas apply, also those in comments.
std::string ExtendsText(const resolve::ResolvedSpec& spec, const std::string& body) {
  std::string text;
  std::istringstream lines(body);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("  \\* ") || line.starts_with("  \\* \\/")) text += line;
  }
  static const std::vector<std::pair<std::string_view, std::string_view>> kModuleOf = {
      {"Matches", "Kelpie"}, {"Captures", "Kelpie"},  {"atoi", "IOUtils"},  {"ToString", "TLC"},          {"@@", "TLC"},
      {"Len", "Sequences"},  {"Append", "Sequences"}, {"\\o", "Sequences"}, {"Cardinality", "FiniteSets"}};
  std::vector<std::string> modules = {spec.name};
  for (const auto& [name, module] : kModuleOf) {
    const std::string use = IsWordCharacter(name.front()) ? std::string(name) + "(" : " " + std::string(name);
    if (text.find(use) != std::string::npos && !spec.FindDefinition(name) && std::ranges::count(modules, module) == 0)
      modules.emplace_back(module);
  }
  const bool reads_lines =
      text.find("LogLines[") != std::string::npos || text.find("|-> LineFile") != std::string::npos;
  if (reads_lines && std::ranges::count(modules, "Kelpie") == 0) modules.emplace_back("Kelpie");
  return "EXTENDS " + trace::Joined(modules) + "\n";
}

std::string HiddenText(const std::map<std::string, int>& bounds) {
  const auto field_text = [](const auto& bound) { return bound.first + " |-> " + std::to_string(bound.second); };
  return "Hidden == [" + trace::Joined(bounds, ", ", field_text) + "]";
}

std::string LogFieldsText(const Order::Keys& keys, const std::string& separator) {
  const auto field_text = [](const auto& key) { return key.first + " |-> " + key.second; };
  return "LogFields == " + (keys.empty() ? "<<>>" : "[" + trace::Joined(keys, separator, field_text) + "]");
}

std::string MappingText(const Inputs& inputs, const Draft& draft, std::size_t lines_max) {
  std::string text = "Mapping ==\n";
  std::vector<const Rule*> commented;
  for (const Rule& rule : draft.rules) {
    if (FirstLineOf(inputs, *rule.kind) >= lines_max) continue;
    if (rule.is_active()) {
      text += RuleText(rule, inputs);
    } else if (lines_max == SIZE_MAX) {
      commented.push_back(&rule);
    }
  }
  if (text == "Mapping ==\n") text += "  \\/ FALSE\n";
  std::ranges::stable_sort(commented, std::greater<>(),
                           [](const Rule* rule) { return std::pair(rule->may_be_step, rule->kind->lines.size()); });
  for (std::size_t i = 0; i < std::min(commented.size(), kCommentedKindsMax); ++i) {
    if (i == 0 || commented[i]->may_be_step != commented[i - 1]->may_be_step) {
      text +=
          "\n" + Comment("  ", commented[i]->may_be_step
                                   ? "These lines may be steps. Complete each rule, or add its kind to IgnoredLines."
                                   : "These lines are ignored. Complete the rules of those that are steps.");
    }
    text += RuleText(*commented[i], inputs);
  }
  if (commented.size() > kCommentedKindsMax)
    text += Comment("  ", "The log has " + std::to_string(commented.size() - kCommentedKindsMax) + " rarer kinds.");
  return text;
}

std::string OtherLinesText(const std::vector<std::string>& ignored, const std::vector<Rule>& rules) {
  std::string text = Comment("", "A line that no rule takes is an error, unless IgnoredLines describes it.");
  text += "OtherLines == \"error\"\n";
  std::string undecided;
  for (const Rule& rule : rules) undecided += rule.may_be_step ? Comment("  ", "\\/ " + rule.kind->condition) : "";
  if (ignored.empty() && undecided.empty()) return text;
  text += "\n" + Comment("", "These lines are not checked. Remove a kind from here when you give it a rule.");
  text += "IgnoredLines ==\n  \\/ " + (ignored.empty() ? "FALSE" : trace::Joined(ignored, "\n  \\/ ")) + "\n";
  return undecided.empty() ? text : text + Comment("  ", "Add those of these kinds that are no steps:") + undecided;
}

}  // namespace

std::string Comment(std::string_view indent, std::string_view text) {
  return std::string(indent) + "\\* " + trace::PrintableLine(text) + "\n";
}

std::string Shortened(std::string_view text, std::size_t bytes_max) {
  return std::string(trace::Utf8Prefix(text, bytes_max)) + (text.size() > bytes_max ? " ..." : "");
}

std::string ActionText(const Rule& rule, const program::Program& program) {
  if (rule.evidence == Rule::Evidence::kObservation) return "UNCHANGED " + VariablesText(program);
  if (rule.action == nullptr) return "[" + NextText(program) + "]_" + VariablesText(program);
  std::vector<std::string> open;
  std::vector<std::string> arguments;
  for (std::size_t i = 0; i < rule.arguments.size(); ++i) {
    arguments.push_back(rule.ArgumentText(i));
    if (rule.arguments[i].is_open()) open.push_back(arguments.back());
  }
  std::string text = (open.empty() ? "" : "\\E " + trace::Joined(open) + " : ") + rule.action->name +
                     (arguments.empty() ? "" : "(" + trace::Joined(arguments) + ")");
  if (rule.others.empty()) return text;
  std::vector<std::string> steps = {text};
  for (const Rule& other : rule.others) steps.push_back(ActionText(other, program));
  for (std::string& step : steps) {
    if (step.starts_with("\\E")) step.insert(0, "(").append(")");
  }
  return "(" + trace::Joined(steps, " \\/ ") + ")";
}

std::string SourceText(const Inputs& inputs, resolve::ExprId id) {
  std::string text(inputs.model.sources->TextOf(inputs.spec().expr(id).span));
  std::ranges::replace_if(
      text, [](char c) { return c == '\n' || c == '\r'; }, ' ');
  return text;
}

std::string StartText(const Inputs& inputs, std::uint32_t slot, const StartValue& value) {
  const Variable& variable = inputs.variables[slot];
  const auto key_name = [&](std::size_t i) {
    return FreshName(inputs.spec(), "key" + (i == 0 ? "" : std::to_string(i + 1)));
  };
  std::string text = variable.name + " = ";
  for (std::size_t i = 0; i < variable.keys.size(); ++i)
    text += "[" + key_name(i) + " \\in " + SourceText(inputs, variable.keys[i].set) + " |-> ";
  for (const auto& [key, at_key] : value.by_key)
    text += trace::Joined({"IF", key_name(0), "=", key, "THEN", at_key, "ELSE "}, " ");
  return text + value.common + std::string(variable.keys.size(), ']');
}

std::vector<std::string> UnreadFields(const Rule& rule) {
  std::vector<std::string> unread;
  for (const auto* const columns : {&rule.kind->columns, &rule.kind->optional}) {
    for (const Column& column : *columns) {
      const bool is_bound = std::ranges::any_of(rule.bindings, [&](const Binding& binding) {
        const std::string formula = binding.binder + binding.formula;
        const std::size_t at = formula.find(column.expression);
        return IsPartOf(column.expression, binding.field) ||
               (at != std::string::npos && IsPartOf(formula.substr(at), column.expression));
      });
      if (!is_bound && !rule.IsArgument(column) && !column.path.empty() && !column.DistinctScalars().empty())
        unread.push_back(column.expression);
    }
  }
  return unread;
}

std::vector<std::string> UnpairedActions(const Inputs& inputs, const Draft& draft, const std::set<std::string>& taken) {
  std::vector<std::string> names;
  const std::set<std::string> named = NamedLeaves(draft);
  const std::map<std::string, int> hidden = HiddenActionsOf(inputs, draft);
  for (const Action& action : inputs.actions) {
    if (action.is_leaf && !action.written.empty() && !named.contains(action.name) && !taken.contains(action.name) &&
        !hidden.contains(action.name))
      names.push_back(action.name);
  }
  return names;
}

std::string OrderText(const Inputs& inputs, const Draft& draft) {
  const Order& order = OrderOf(inputs, draft);
  std::string text = Comment("", order.reason) + LogFieldsText(order.keys, ",\n              ") + "\n";
  if (!order.alternative.empty())
    text += Comment("", order.alternative_reason) + Comment("", LogFieldsText(order.alternative, ", "));
  if (!draft.end_condition.empty()) {
    Order::Keys keys = order.keys;
    keys.emplace_back("kind", "IF " + draft.end_condition + R"( THEN "end" ELSE "step")");
    text += Comment("", "If the last lines mean that a process has finished, this decides the liveness properties:");
    text += Comment("", LogFieldsText(keys, ", "));
  }
  return text;
}

std::string ModuleText(const Inputs& inputs, const Draft& draft, const std::vector<std::string>& unpaired,
                       std::size_t lines_max) {
  std::string body = OrderText(inputs, draft);
  body += "\n" + MappingText(inputs, draft, lines_max);
  body += "\n" + (draft.ignored ? OtherLinesText(*draft.ignored, draft.rules) : "OtherLines == \"ignored\"\n");
  if (const std::map<std::string, int> hidden = HiddenActionsOf(inputs, draft); !hidden.empty()) {
    body += "\n" + Comment("", "The log needs steps that no line reports.");
    body += HiddenText(hidden) + "\n";
  } else if (!unpaired.empty()) {
    body += "\n" + Comment("",
                           "No rule names these actions. If they happen without a line, bound their steps between "
                           "two lines:");
    std::map<std::string, int> bounds;
    for (const std::string& name : unpaired) bounds.emplace(name, 1);
    body += Comment("", HiddenText(bounds));
  }
  body += StartAndConstantsText(inputs, draft);
  body = "VARIABLE event\n\n" + DefinitionsText(inputs, draft, body) + body;
  std::string text = "---- MODULE " + inputs.options.module + " ----\n";
  text +=
      Comment("", "What the lines of a log mean for " + inputs.spec().name + ". `kelpie init` guessed these rules:");
  text += Comment("", "compare each with its sample line, since a wrong rule can hide a bug or invent one.");
  return text + ExtendsText(inputs.spec(), body) + body + "====\n";
}

}  // namespace kelpie::init
