#include "checker/init/module_text.h"

#include <algorithm>
#include <functional>
#include <sstream>

#include "checker/init/names.h"
#include "trace/file/json_write.h"
#include "trace/value/printable.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kCommentedKindsMax = 50;
constexpr std::size_t kSampleBytesMax = 240;

// No text can end the comment early, since line breaks become escapes.
std::string Comment(std::string_view indent, std::string_view text) {
  return std::string(indent) + "\\* " + trace::PrintableLine(text) + "\n";
}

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
    text += Comment("  ", "The names differ. The log conforms only with this action.");
  if (const std::vector<std::string> unread = UnreadFields(rule); !unread.empty())
    text += Comment("  ", "Not checked: " + Shortened(Listed(unread), kSampleBytesMax));
  text += "  \\/ " + formula + "\n";
  for (const Binding& binding : rule.bindings) text += "       /\\ " + binding.formula + "\n";
  for (const auto& [binding, note] : rule.unconfirmed)
    text += Comment("       ", note) + Comment("       ", "/\\ " + binding.formula);
  return text;
}

// Those of the comments too, so that a binding works once its comment sign is removed.
std::string DefinitionsText(const Inputs& inputs, const Draft& draft) {
  std::set<std::string> definitions = {inputs.envelope.definitions};
  for (const Rule& rule : draft.rules) {
    for (const Binding& binding : rule.bindings) definitions.insert(binding.definition);
    for (const Unconfirmed& one : rule.unconfirmed) definitions.insert(one.binding.definition);
  }
  std::string text;
  for (const std::string& definition : definitions) text += definition.empty() ? "" : definition + "\n";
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
  return "EXTENDS " + Listed(modules) + "\n";
}

std::string HiddenText(std::vector<std::string> actions) {
  for (std::string& name : actions) name += " |-> 1";
  return "Hidden == [" + Listed(actions) + "]";
}

std::string LogFieldsText(const Order::Keys& keys, const std::string& separator) {
  std::string text;
  for (const auto& [key, expression] : keys)
    text.append(text.empty() ? "" : separator).append(key).append(" |-> ").append(expression);
  return "LogFields == " + (keys.empty() ? "<<>>" : "[" + text + "]");
}

std::string MappingText(const Inputs& inputs, const Draft& draft) {
  std::string text = "Mapping ==\n";
  std::vector<const Rule*> commented;
  for (const Rule& rule : draft.rules) {
    if (rule.is_active()) {
      text += RuleText(rule, inputs);
    } else {
      commented.push_back(&rule);
    }
  }
  if (commented.size() == draft.rules.size()) text += "  \\/ FALSE\n";
  if (commented.empty()) return text;
  text += "\n" + Comment("  ", "These lines are ignored. Complete the rules of those that are steps.");
  std::ranges::stable_sort(commented, std::greater<>(), [](const Rule* rule) { return rule->kind->lines.size(); });
  for (std::size_t i = 0; i < std::min(commented.size(), kCommentedKindsMax); ++i)
    text += RuleText(*commented[i], inputs);
  if (commented.size() > kCommentedKindsMax)
    text += Comment("  ", "The log has " + std::to_string(commented.size() - kCommentedKindsMax) + " rarer kinds.");
  return text;
}

std::string OtherLinesText(const std::vector<std::string>& ignored) {
  std::string text = Comment("", "A line that no rule takes is an error, unless IgnoredLines describes it.");
  text += "OtherLines == \"error\"\n";
  if (ignored.empty()) return text;
  text += "\n" + Comment("", "These lines are not checked. Remove a kind from here when you give it a rule.");
  return text + "IgnoredLines ==\n  \\/ " + Listed(ignored, "\n  \\/ ") + "\n";
}

}  // namespace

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
  return (open.empty() ? "" : "\\E " + Listed(open) + " : ") + rule.action->name +
         (arguments.empty() ? "" : "(" + Listed(arguments) + ")");
}

std::vector<std::string> UnreadFields(const Rule& rule) {
  std::vector<std::string> unread;
  for (const auto* const columns : {&rule.kind->columns, &rule.kind->optional}) {
    for (const Column& column : *columns) {
      const bool is_bound = std::ranges::any_of(rule.bindings, [&](const Binding& binding) {
        const std::size_t at = binding.formula.find(column.expression);
        return IsPartOf(column.expression, binding.field) ||
               (at != std::string::npos && IsPartOf(binding.formula.substr(at), column.expression));
      });
      if (!is_bound && !rule.IsArgument(column) && !column.path.empty() && !column.DistinctScalars().empty())
        unread.push_back(column.expression);
    }
  }
  return unread;
}

std::vector<std::string> UnpairedActions(const Inputs& inputs, const Draft& draft, const std::set<std::string>& taken) {
  std::vector<std::string> names;
  for (const Action& action : inputs.actions) {
    const auto names_it = [&](const Rule& rule) { return rule.is_active() && rule.action == &action; };
    if (action.is_leaf && std::ranges::none_of(draft.rules, names_it) && !taken.contains(action.name) &&
        std::ranges::count(draft.hidden, action.name) == 0)
      names.push_back(action.name);
  }
  return names;
}

std::string ModuleText(const Inputs& inputs, const Draft& draft, const std::vector<std::string>& unpaired) {
  const Order& order = OrderOf(inputs, draft);
  std::string body = "VARIABLE event\n\n" + DefinitionsText(inputs, draft);
  body += Comment("", order.reason) + LogFieldsText(order.keys, ",\n              ") + "\n";
  if (!order.alternative.empty())
    body += Comment("", order.alternative_reason) + Comment("", LogFieldsText(order.alternative, ", "));
  body += "\n" + MappingText(inputs, draft);
  if (draft.ignored) body += "\n" + OtherLinesText(*draft.ignored);
  if (!draft.hidden.empty()) {
    body += "\n" + Comment("", "The log conforms only if these actions may happen without a line.");
    body += HiddenText(draft.hidden) + "\n";
  } else if (!unpaired.empty()) {
    body += "\n" + Comment("",
                           "No rule names these actions. If they happen without a line, bound their steps between "
                           "two lines:");
    body += Comment("", HiddenText(unpaired));
  }
  std::string text = "---- MODULE " + inputs.options.module + " ----\n";
  text +=
      Comment("", "What the lines of a log mean for " + inputs.spec().name + ". `kelpie init` guessed these rules:");
  text += Comment("", "compare each with its sample line, since a wrong rule can hide a bug or invent one.");
  return text + ExtendsText(inputs.spec(), body) + body + "====\n";
}

std::vector<ConstantProposal> ConstantsOf(const Inputs& inputs, const Draft& draft) {
  std::vector<ConstantProposal> constants =
      ProposeConstants(inputs.program(), inputs.envelope.columns, draft.rules, draft.names_model_values);
  std::erase_if(constants, [&](const ConstantProposal& one) { return draft.kept_constants.contains(one.name); });
  return constants;
}

}  // namespace kelpie::init
