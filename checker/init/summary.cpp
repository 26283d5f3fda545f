#include "checker/init/summary.h"

#include <algorithm>

#include "checker/init/module_text.h"
#include "trace/file/json_builder.h"
#include "trace/value/printable.h"

namespace kelpie::init {

namespace {

std::string LinesText(std::uint64_t count) { return std::to_string(count) + (count == 1 ? " line" : " lines"); }

std::string LabelText(const FirstMapping& mapping, const FirstMapping::Kind& kind) {
  if (kind.label.empty()) return mapping.kind_field.empty() ? "(all)" : "(other)";
  return trace::PrintableLine(Shortened(kind.label, 40));
}

std::string KindTable(const FirstMapping& mapping) {
  constexpr std::size_t kIgnoredShownMax = 10;
  std::vector<FirstMapping::Kind> kinds = mapping.kinds;
  const auto is_paired = [](const FirstMapping::Kind& kind) { return !kind.action.empty(); };
  const auto ignored =
      static_cast<std::size_t>(kinds.end() - std::stable_partition(kinds.begin(), kinds.end(), is_paired));
  const std::size_t omitted = ignored - std::min(ignored, kIgnoredShownMax);
  kinds.resize(kinds.size() - omitted);
  std::size_t label_width = 0;
  std::size_t count_width = 0;
  for (const FirstMapping::Kind& kind : kinds) {
    label_width = std::max(label_width, LabelText(mapping, kind).size());
    count_width = std::max(count_width, LinesText(kind.line_count).size());
  }
  std::string text;
  for (const FirstMapping::Kind& kind : kinds) {
    std::string label = LabelText(mapping, kind);
    std::string count = LinesText(kind.line_count);
    label.resize(label_width, ' ');
    count.resize(count_width, ' ');
    text.append("  ").append(label).append("  ").append(count).append("  ");
    text += kind.action.empty() ? "ignored; its rule is a comment" : trace::PrintableLine(Shortened(kind.action, 120));
    text += kind.is_by_replay ? "   (guessed from the order of the lines)\n" : "\n";
  }
  return omitted == 0 ? text : text + "  and " + std::to_string(omitted) + " more ignored kinds\n";
}

void AddTextOrNull(trace::file::JsonBuilder& json, std::string_view key, const std::string& text) {
  json.Key(key);
  text.empty() ? json.Null() : json.Text(text);
}

void AddTexts(trace::file::JsonBuilder& json, std::string_view key, const std::vector<std::string>& texts) {
  json.Key(key).Array();
  for (const std::string& text : texts) json.Text(text);
  json.End();
}

}  // namespace

std::string SummaryText(const FirstMapping& mapping, const WrittenFiles& files) {
  std::string text = "wrote " + files.module + (files.model.empty() ? "" : " and " + files.model) + " from ";
  text += mapping.is_log_read_whole ? LinesText(mapping.lines_read)
                                    : "the first " + LinesText(mapping.lines_read) + " (--max-lines reads more)";
  text += mapping.kind_field.empty() ? "; no field distinguishes kinds of lines\n"
                                     : "; " + trace::PrintableLine(mapping.kind_field) + " gives the kind of a line\n";
  text += KindTable(mapping) + "order: " + mapping.order + "\n";
  for (const FirstMapping::Constant& constant : mapping.constants) {
    text += "constant " + constant.name;
    text += constant.value.empty() ? " needs a value in " + files.model : " = " + Shortened(constant.value, 80);
    text += ": " + trace::PrintableLine(constant.reason) + "\n";
  }
  if (!mapping.unpaired_actions.empty()) text += "no rule names " + Listed(mapping.unpaired_actions) + "\n";
  text += mapping.CanRun() ? "\nThe rules are guesses. Read them, then run:\n"
                           : "\nThe mapping cannot run yet. Give it a rule and every constant a value, then run:\n";
  return text + "  " + files.check_command + "\n";
}

std::string SummaryJson(const FirstMapping& mapping, const WrittenFiles& files) {
  trace::file::JsonBuilder json;
  json.Object().Key("format").Text("kelpie.init/1").Key("exit").Number(mapping.CanRun() ? 0 : 2);
  json.Key("mapping").Text(files.module);
  AddTextOrNull(json, "config", files.model);
  json.Key("command").Text(files.check_command);
  json.Key("lines_read").Number(mapping.lines_read).Key("read_whole").Boolean(mapping.is_log_read_whole);
  AddTextOrNull(json, "kind_field", mapping.kind_field);
  json.Key("kinds").Array();
  for (const FirstMapping::Kind& kind : mapping.kinds) {
    json.Object().Key("label").Text(kind.label).Key("lines").Number(kind.line_count);
    AddTextOrNull(json, "action", kind.action);
    json.Key("by_replay").Boolean(kind.is_by_replay);
    AddTexts(json, "unread_fields", kind.unread_fields);
    json.End();
  }
  json.End().Key("constants").Array();
  for (const FirstMapping::Constant& constant : mapping.constants) {
    json.Object().Key("name").Text(constant.name);
    AddTextOrNull(json, "value", constant.value);
    json.Key("reason").Text(constant.reason).End();
  }
  json.End();
  AddTexts(json, "unpaired_actions", mapping.unpaired_actions);
  return json.End().text() + "\n";
}

}  // namespace kelpie::init
