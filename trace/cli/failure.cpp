#include <ostream>

#include "trace/cli/commands.h"

namespace kelpie::trace::cli {

namespace {

std::string NumberOrNull(std::uint64_t value) { return value == 0 ? "null" : std::to_string(value); }

std::string TextOrNull(const std::string& text) { return text.empty() ? "null" : file::JsonString(text); }

}  // namespace

int ExitOf(const Error& error) {
  switch (ClassOf(error.kind)) {
    case ErrorClass::kDamage:
    case ErrorClass::kOrder: return kExitDiffers;
    case ErrorClass::kWorld:
    case ErrorClass::kInput:
    case ErrorClass::kLimit: break;
  }
  return kExitBadInput;
}

void AppendError(const Error* error, file::JsonBuilder& json) {
  if (error == nullptr) {
    json.Null();
    return;
  }
  json.Object().Key("code").Text(CodeOf(error->kind)).Key("severity").Text("error").Key("place");
  json.Object();
  json.Key("file").Raw(TextOrNull(error->place.file));
  json.Key("line").Raw(NumberOrNull(error->place.line));
  json.Key("column").Raw(NumberOrNull(error->place.column));
  json.Key("end_line").Null().Key("end_column").Null().Key("offset").Number(error->place.offset).End();
  json.Key("message").Text(error->message);
  json.Key("found").Raw(TextOrNull(error->found));
  json.Key("expected").Raw(TextOrNull(error->expected));
  json.Key("hint").Raw(TextOrNull(error->hint));
  json.End();
}

void AppendDamage(const std::vector<file::Damage>& all, file::JsonBuilder& json) {
  json.Array();
  for (const file::Damage& damage : all) {
    json.Object().Key("file").Text(damage.error.place.file).Key("begin").Number(damage.begin);
    json.Key("end").Number(damage.end).Key("dropped_bytes").Number(damage.end - damage.begin);
    json.Key("code").Text(CodeOf(damage.error.kind)).End();
  }
  json.End();
}

int FailVerb(std::string_view format, const Error& error, bool json, std::ostream& out, std::ostream& err) {
  err << error.Render();
  if (json) {
    file::JsonBuilder object;
    object.Object().Key("format").Text(format).Key("result").Text("bad_input").Key("exit").Number(kExitBadInput);
    object.Key("error");
    AppendError(&error, object);
    object.End();
    out << object.text() << "\n";
  }
  return kExitBadInput;
}

}  // namespace kelpie::trace::cli
