#include "checker/init/module_text.h"

#include <algorithm>
#include <functional>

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
  std::vector<trace::Value::Field> fields = sample.fields.fields();
  const auto is_phase = [](const trace::Value::Field& field) {
    return (field.first == "call" || field.first == "return") && field.second.kind() == trace::ValueKind::kRecord;
  };
  if (std::ranges::any_of(fields, is_phase)) std::erase_if(fields, std::not_fn(is_phase));
  std::string json;
  trace::file::AppendJson(trace::Value::Record(std::move(fields)), json);
  const std::string count = kind.lines.size() == 1 ? "1 line, " : std::to_string(kind.lines.size()) + " lines like ";
  return Comment("  ", count + sample.place + ": " + Shortened(json, kSampleBytesMax));
}

std::string RuleText(const Rule& rule, const ModuleParts& parts) {
  std::string text = SampleComment(*rule.kind, parts.lines);
  if (rule.kind->condition.empty()) return text + Comment("  ", "No rule takes lines that lack the field above.");
  const std::string formula =
      "\\/ " + rule.kind->condition + " /\\ " + (rule.action != nullptr ? ActionText(rule, parts.spec) : "...");
  if (!rule.is_active()) return text + Comment("  ", formula);
  if (rule.evidence == Rule::Evidence::kReplay)
    text += Comment("  ", "The names differ. The first lines of the log conform only with this action.");
  if (const std::vector<std::string> unread = UnreadFields(rule); !unread.empty())
    text += Comment("  ", "Not checked: " + Shortened(Listed(unread), kSampleBytesMax));
  return text + "  " + formula + "\n";
}

std::string LogFieldsText(const EnvelopeProposal::Keys& keys, const std::string& separator) {
  std::string text;
  for (const auto& [key, expression] : keys)
    text.append(text.empty() ? "" : separator).append(key).append(" |-> ").append(expression);
  return "LogFields == " + (keys.empty() ? "<<>>" : "[" + text + "]");
}

std::string MappingText(const ModuleParts& parts) {
  std::string text = "Mapping ==\n";
  std::vector<const Rule*> commented;
  for (const Rule& rule : parts.rules) {
    if (rule.is_active()) {
      text += RuleText(rule, parts);
    } else {
      commented.push_back(&rule);
    }
  }
  if (commented.size() == parts.rules.size()) text += "  \\/ FALSE\n";
  if (commented.empty()) return text;
  text += "\n" + Comment("  ", "These lines are ignored. Complete the rules of those that are steps.");
  std::ranges::stable_sort(commented, std::greater<>(), [](const Rule* rule) { return rule->kind->lines.size(); });
  for (std::size_t i = 0; i < std::min(commented.size(), kCommentedKindsMax); ++i)
    text += RuleText(*commented[i], parts);
  if (commented.size() > kCommentedKindsMax)
    text += Comment("  ", "The log has " + std::to_string(commented.size() - kCommentedKindsMax) + " rarer kinds.");
  return text;
}

}  // namespace

std::string Listed(const std::vector<std::string>& items) {
  std::string text;
  for (const std::string& item : items) text.append(text.empty() ? "" : ", ").append(item);
  return text;
}

std::string Shortened(std::string_view text, std::size_t bytes_max) {
  return std::string(trace::Utf8Prefix(text, bytes_max)) + (text.size() > bytes_max ? " ..." : "");
}

std::string ActionText(const Rule& rule, const resolve::ResolvedSpec& spec) {
  std::vector<std::string> open;
  std::vector<std::string> arguments;
  std::string known_parts;
  for (std::size_t i = 0; i < rule.arguments.size(); ++i) {
    if (rule.arguments[i].whole != nullptr) {
      arguments.push_back(rule.arguments[i].whole->expression);
      continue;
    }
    std::string name = rule.action->parameters[i].name;
    while (name == "event" || spec.FindDefinition(name) || spec.FindVariable(name) || spec.FindConstant(name))
      name += '_';
    open.push_back(name);
    arguments.push_back(name);
    for (const auto& [field, column] : rule.arguments[i].parts)
      known_parts.append(" /\\ ").append(name).append(".").append(field).append(" = ").append(column->expression);
  }
  return (open.empty() ? "" : "\\E " + Listed(open) + " : ") + rule.action->name +
         (arguments.empty() ? "" : "(" + Listed(arguments) + ")") + known_parts;
}

std::vector<std::string> UnreadFields(const Rule& rule) {
  std::vector<std::string> unread;
  for (const Column& column : rule.kind->columns) {
    const bool is_read = std::ranges::any_of(rule.arguments, [&](const Argument& argument) {
      return argument.whole == &column ||
             std::ranges::any_of(argument.parts, [&](const auto& part) { return part.second == &column; });
    });
    if (!is_read && column.expression.starts_with("event") && !column.DistinctScalars().empty())
      unread.push_back(column.expression);
  }
  return unread;
}

std::vector<std::string> UnpairedActions(const std::vector<Action>& actions, const std::vector<Rule>& rules) {
  std::vector<std::string> names;
  for (const Action& action : actions) {
    const auto names_it = [&](const Rule& rule) { return rule.is_active() && rule.action == &action; };
    if (action.is_leaf && std::ranges::none_of(rules, names_it)) names.push_back(action.name);
  }
  return names;
}

std::string ModuleText(const ModuleParts& parts) {
  std::string text = "---- MODULE " + parts.name + " ----\n";
  text += Comment("", "What the lines of a log mean for " + parts.spec.name + ". `kelpie init` guessed these rules:");
  text += Comment("", "compare each with its sample line, since a wrong rule can hide a bug or invent one.");
  text += "EXTENDS " + parts.spec.name + (parts.uses_patterns ? ", Kelpie, IOUtils" : "") + "\nVARIABLE event\n\n";
  text += Comment("", parts.envelope.reason) + LogFieldsText(parts.envelope.keys, ",\n              ") + "\n";
  if (!parts.envelope.alternative.empty()) {
    text += Comment("", parts.envelope.alternative_reason);
    text += Comment("", LogFieldsText(parts.envelope.alternative, ", "));
  }
  text += "\n" + MappingText(parts);
  if (std::vector<std::string> hidden = UnpairedActions(parts.actions, parts.rules); !hidden.empty()) {
    text +=
        "\n" +
        Comment("", "No rule names these actions. If they happen without a line, bound their steps between two lines:");
    for (std::string& name : hidden) name += " |-> 1";
    text += Comment("", "Hidden == [" + Listed(hidden) + "]");
  }
  return text + "====\n";
}

}  // namespace kelpie::init
