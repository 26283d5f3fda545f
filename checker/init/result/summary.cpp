#include "checker/init/result/summary.h"

#include <algorithm>

#include "checker/init/proposal/names.h"
#include "checker/init/trial/module_text.h"
#include "checker/report/phrases.h"
#include "trace/file/json_builder.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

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
    count_width = std::max(count_width, trace::Counted(kind.line_count, "line").size());
  }
  std::string text;
  for (const FirstMapping::Kind& kind : kinds) {
    text.append("  ").append(report::Pad(LabelText(mapping, kind), label_width + 2));
    text.append(report::Pad(trace::Counted(kind.line_count, "line"), count_width + 2));
    text += kind.action.empty() ? "no step; its rule is a comment" : trace::PrintableLine(Shortened(kind.action, 120));
    text += kind.is_by_replay ? "   (guessed by replay)\n" : "\n";
  }
  return omitted == 0 ? text : text + "  and " + std::to_string(omitted) + " more kinds without a step\n";
}

std::string Printable(const std::string& text) { return trace::PrintableLine(Shortened(text, 200)); }

std::string BindingsText(const FirstMapping& mapping) {
  std::vector<std::string> bindings;
  for (const FirstMapping::Kind& kind : mapping.kinds) {
    for (const std::string& binding : kind.bindings) {
      if (std::ranges::count(bindings, binding) == 0) bindings.push_back(binding);
    }
  }
  std::string text = bindings.empty() ? "no field is compared with the state\n" : "";
  for (const std::string& binding : bindings) text += "compares " + Printable(binding) + "\n";
  return text;
}

std::string RefutedText(const FirstMapping::Refuted& one) {
  std::string text = (one.is_suspect ? "possible bug: " : "not confirmed: ") + Printable(one.binding) +
                     "\n  holds on " + std::to_string(one.held_count) + " of " +
                     trace::Counted(one.line_count, "line") + " and fails at " +
                     Printable(one.place + (one.reason.empty() ? "" : ": " + one.reason)) + "\n";
  if (one.is_kept) return text + "  The mapping has it, so the check reports this line.\n";
  return one.is_suspect ? text + "  The mapping does not enforce it there. Remove its comment sign to see the report.\n"
                        : text;
}

std::string ReplayText(const FirstMapping& mapping) {
  using enum FirstMapping::Verdict;
  const FirstMapping::Replay& replay = mapping.replay;
  if (replay.verdict == kNotRun) return "";
  const std::string ignored = " (" + std::to_string(replay.ignored_count) + " ignored)";
  if (replay.verdict == kConforms) {
    const auto is_left_out = [](const FirstMapping::Refuted& one) { return one.is_suspect && !one.is_kept; };
    const std::string proviso =
        std::ranges::any_of(mapping.refuted, is_left_out) ? ", apart from the possible bugs: " : ": ";
    return (mapping.is_log_read_whole ? "The log conforms" : "The lines that were read conform") + proviso +
           trace::Counted(mapping.lines_read, "line") + ignored + ".\n";
  }
  std::string text = "The log conforms for " + std::to_string(replay.explained_count) + " of " +
                     trace::Counted(mapping.lines_read, "line") + ". The check then ";
  if (replay.ignored_count == replay.explained_count) {
    std::uint64_t count = 0;
    for (const FirstMapping::Kind& kind : mapping.kinds) count += kind.action.empty() ? kind.line_count : 0;
    const std::string without_rule =
        count == 0 ? "" : ", and " + trace::Counted(count, "line") + (count == 1 ? " has" : " have") + " no rule";
    text = "No step is accepted" + without_rule + ". The check ";
  }
  text += replay.verdict == kViolates ? "finds a violation"
          : replay.verdict == kError  ? "stops with an error"
                                      : "is inconclusive";
  return text +
         Printable((replay.place.empty() ? "" : " at " + replay.place) +
                   (replay.reason.empty() ? "" : ": " + replay.reason)) +
         ".\n";
}

std::string EditsText(const FirstMapping& mapping) {
  const FirstMapping::Edits& edits = mapping.edits;
  if (edits.count == 0) return mapping.replay.explained_count == 0 ? "" : "No seeded edit could be tried.\n";
  std::string text = "The mapping notices " + std::to_string(edits.noticed_count) + " of " +
                     trace::Counted(edits.count, "seeded edit");
  if (!edits.unnoticed_fields.empty()) text += ", and none in " + Printable(trace::Joined(edits.unnoticed_fields));
  return text + ".\n";
}

std::string NameOfVerdict(FirstMapping::Verdict verdict) {
  switch (verdict) {
    case FirstMapping::Verdict::kConforms: return "conforms";
    case FirstMapping::Verdict::kViolates: return "violates";
    case FirstMapping::Verdict::kInconclusive: return "inconclusive";
    case FirstMapping::Verdict::kError: return "error";
    case FirstMapping::Verdict::kNotRun: break;
  }
  return "";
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

void AddTrialResults(trace::file::JsonBuilder& json, const FirstMapping& mapping) {
  AddTexts(json, "notes", mapping.notes);
  json.Key("refuted").Array();
  for (const FirstMapping::Refuted& one : mapping.refuted) {
    json.Object().Key("binding").Text(one.binding).Key("held").Number(one.held_count);
    json.Key("lines").Number(one.line_count).Key("place").Text(one.place);
    AddTextOrNull(json, "reason", one.reason);
    json.Key("suspect").Boolean(one.is_suspect).Key("kept").Boolean(one.is_kept).End();
  }
  json.End().Key("replay").Object();
  AddTextOrNull(json, "verdict", NameOfVerdict(mapping.replay.verdict));
  json.Key("explained").Number(mapping.replay.explained_count).Key("ignored").Number(mapping.replay.ignored_count);
  AddTextOrNull(json, "place", mapping.replay.place);
  AddTextOrNull(json, "reason", mapping.replay.reason);
  json.End().Key("edits").Object();
  json.Key("made").Number(mapping.edits.count).Key("noticed").Number(mapping.edits.noticed_count);
  AddTexts(json, "unnoticed_fields", mapping.edits.unnoticed_fields);
  json.End();
}

}  // namespace

std::string SummaryText(const FirstMapping& mapping, const WrittenFiles& files) {
  std::string text = "wrote " + files.module + (files.model.empty() ? "" : " and " + files.model) + " from ";
  text += mapping.is_log_read_whole
              ? trace::Counted(mapping.lines_read, "line")
              : "the first " + trace::Counted(mapping.lines_read, "line") + " (--max-lines reads more)";
  text += mapping.kind_field.empty() ? "; no field distinguishes kinds of lines\n"
                                     : "; " + trace::PrintableLine(mapping.kind_field) + " gives the kind of a line\n";
  text += KindTable(mapping) + BindingsText(mapping) + "order: " + mapping.order + "\n";
  for (const FirstMapping::Constant& constant : mapping.constants) {
    text += "constant " + constant.name;
    text += constant.value.empty() ? " needs a value in " + files.model : " = " + Shortened(constant.value, 80);
    text += ": " + trace::PrintableLine(constant.reason) + "\n";
  }
  if (!mapping.unpaired_actions.empty()) text += "no rule names " + trace::Joined(mapping.unpaired_actions) + "\n";
  for (const std::string& note : mapping.notes) text += "warning: " + Printable(note) + "\n";
  for (const FirstMapping::Refuted& one : mapping.refuted) text += RefutedText(one);
  const std::string result = ReplayText(mapping) + EditsText(mapping);
  text += mapping.CanRun()  ? "\nThe rules are guesses. Read them, then run:\n"
          : !result.empty() ? "\nThe mapping cannot run yet. Correct the error below, then run:\n"
                            : "\nThe mapping cannot run yet. Give it a rule and every constant a value, then run:\n";
  return text + "  " + files.check_command + "\n" + (result.empty() ? "" : "\n" + result);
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
    AddTexts(json, "bindings", kind.bindings);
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
  AddTrialResults(json, mapping);
  return json.End().text() + "\n";
}

}  // namespace kelpie::init
