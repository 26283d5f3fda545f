#include "trace/file/read_warning.h"

#include "trace/file/json_builder.h"

namespace kelpie::trace::file {

std::string RenderWarnings(const ReadWarnings& warnings) {
  std::string text;
  for (const ReadWarning& warning : warnings) text.append("warning: ").append(warning.Text()).append("\n");
  return text;
}

void AppendWarnings(const ReadWarnings& warnings, JsonBuilder& json) {
  json.Array();
  for (const ReadWarning& warning : warnings) {
    const Place& place = warning.place;
    json.Object().Key("code").Text(warning.code).Key("severity").Text("warning");
    json.Key("place").Object().Key("file").Text(place.file);
    json.Key("line").Raw(place.line == 0 ? "null" : std::to_string(place.line));
    json.Key("column").Null().Key("end_line").Null().Key("end_column").Null().Key("offset").Number(place.offset).End();
    json.Key("message")
        .Text(warning.CauseText())
        .Key("found")
        .Null()
        .Key("expected")
        .Null()
        .Key("hint")
        .Text(warning.cure);
    json.Key("count").Number(warning.count).Key("key");
    warning.key.empty() ? json.Null() : json.Text(warning.key);
    json.Key("class").Text(NameOf(warning.doubt_class())).Key("fails_strict").Boolean(warning.prevents_pass(true));
    json.Key("accepted").Boolean(warning.is_accepted).End();
  }
  json.End();
}

int ExitWithWarnings(int exit, const ReadWarnings& warnings, bool is_strict) {
  constexpr int kExitInconclusive = 2;
  return exit == 0 && PreventsPass(warnings, is_strict) ? kExitInconclusive : exit;
}

}  // namespace kelpie::trace::file
