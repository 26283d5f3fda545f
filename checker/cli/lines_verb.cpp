#include <algorithm>
#include <ostream>
#include <string>

#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/driver/log/line_listing.h"
#include "checker/os/stack.h"
#include "trace/cli/strict.h"
#include "trace/file/json_builder.h"
#include "trace/io/program.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::cli {

namespace {

std::string FieldName(const std::string& name) {
  return !name.empty() && std::ranges::all_of(name, trace::IsNameCharacter) ? name : trace::QuotedString(name);
}

// As TLA+ writes it, except for null and for field names that need quotes.
std::string LoggedValueText(const trace::Value& value) {
  using Kind = trace::ValueKind;
  std::string parts;
  const auto add = [&](const char* separator, const std::string& part) {
    parts.append(parts.empty() ? "" : separator).append(part);
  };
  for (const trace::Value& element : value.elements()) add(", ", LoggedValueText(element));
  for (const auto& [name, field] : value.fields()) add(", ", FieldName(name) + " |-> " + LoggedValueText(field));
  for (const auto& [key, item] : value.entries()) add(" @@ ", LoggedValueText(key) + " :> " + LoggedValueText(item));
  switch (value.kind()) {
    case Kind::kBool: return value.as_bool() ? "TRUE" : "FALSE";
    case Kind::kInt: return std::to_string(value.as_int());
    case Kind::kBigInt:
    case Kind::kModelValue: return trace::PrintableLine(value.text());
    case Kind::kString: return value.is_whole_float() ? value.text() : trace::QuotedString(value.text());
    case Kind::kSequence: return "<<" + parts + ">>";
    case Kind::kSet: return "{" + parts + "}";
    case Kind::kRecord: return parts.empty() ? "<<>>" : "[" + parts + "]";
    case Kind::kMap: return parts.empty() ? "<<>>" : "(" + parts + ")";
    case Kind::kUnknown: break;
  }
  return "null";
}

std::string ListedText(const driver::ListedLine& line) {
  std::string text = trace::PrintableLine(line.file) +
                     (line.line > 0 ? ":" + std::to_string(line.line) : " offset " + std::to_string(line.offset)) +
                     ": " + LoggedValueText(line.event) + "\n";
  if (!line.prefix.empty()) text += "  LinePrefix: " + trace::QuotedString(line.prefix) + "\n";
  for (const auto& [key, value] : line.order)
    text.append("  ").append(key).append(": ") += LoggedValueText(value) + "\n";
  if (!line.rules.empty()) text += "  rules: " + trace::PrintableLine(line.rules) + "\n";
  return text;
}

std::string ListedJson(const driver::ListedLine& line) {
  trace::file::JsonBuilder json;
  json.Object().Key("format").Text("kelpie.lines/1").Key("file").Text(line.file);
  json.Key("line").Raw(line.line > 0 ? std::to_string(line.line) : "null").Key("offset").Number(line.offset);
  json.Key("event").Json(line.event).Key("prefix").Text(line.prefix);
  json.Key("order").Json(trace::Value::Record(line.order));
  json.Key("rules").Raw(line.rules.empty() ? "null" : trace::file::JsonString(line.rules));
  return json.End().text() + "\n";
}

}  // namespace

int RunLines(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  os::ExitOnStackOverflow();
  trace::options::Command command(
      "kelpie lines",
      "Prints each line of a log as the record `event` of a mapping. With --map it applies LogFields and says what the "
      "rules make of the line. Exit code: 0 read, 2 the reading is in doubt, 3 bad input.");
  std::string path;
  std::string order;
  bool is_json = false;
  CheckOptions options;
  command.Add("LOG", path, "a log, a folder of logs, or - for standard input").ValueName("PATH").Required();
  command.Add("--map", options.maps, "the mapping").ValueName("FILE");
  command.Add("--spec", options.specs, "the specification (default: the one that the mapping extends)")
      .ValueName("FILE");
  command.Add("--config", options.config, "the model file (default: the one that `check` uses)").ValueName("FILE");
  AddConstantOption(command, options.constants);
  AddLibraryOption(command, options.library);
  command.Add("--order", order, "the order of the lines, as for `check`")
      .OneOf({"file", "causal"})
      .ValueName("file|causal");
  command.AddFlag("--skip-text", options.skip_text, "skip lines of text that have no fields");
  command.AddFlag("--salvage", options.salvage, "read on after damaged data");
  command.Add("--unpacked-bytes-max", options.unpacked_bytes_max, "maximum content of a gzip or zstd file")
      .ShowDefault();
  command.AddFlag("--strict", options.is_strict, "exit with 2 also for advice; a doubt does so without this option");
  trace::cli::AddAcceptDoubtOption(command, options.accepted_doubts);
  command.AddFlag("--json", is_json, "print one JSON object for each line");
  command.SetExamples({
      {"kelpie lines app.log", "Show the fields that a mapping can read."},
      {"kelpie lines app.log --map Map.tla", "Show also which action each line is."},
  });
  if (const auto exit = command.Parse(argc, argv, out, err)) return *exit;
  if (!order.empty()) options.order = order == "file" ? driver::LineOrder::kFile : driver::LineOrder::kCausal;

  trace::io::SetOutputKind(trace::io::OutputKind::kLines);
  driver::Listing listing = driver::ListLines(path, options, [&](const driver::ListedLine& line) {
    return static_cast<bool>(out << (is_json ? ListedJson(line) : ListedText(line)));
  });
  out.flush();
  const auto [exit, text] = trace::cli::WeighWarnings(listing.error.empty() ? 0 : 3, listing.warnings,
                                                      options.is_strict, options.accepted_doubts);
  err << text << listing.error;
  return exit;
}

}  // namespace kelpie::cli
