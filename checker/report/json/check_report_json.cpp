#include "checker/report/json/check_report_json.h"

#include <set>

#include "checker/report/json/entity_json.h"
#include "checker/report/text/entity_text.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

// Empty for a field that is null or absent.
std::string SavedString(const Json& object, const char* name) {
  const auto field = object.find(name);
  return field == object.end() || field->is_null() ? "" : field->get<std::string>();
}

std::string SavedLine(const Json& object, const char* name) { return trace::PrintableLine(SavedString(object, name)); }

std::string SavedLines(const Json& text) {
  std::string out;
  trace::AppendForTerminal(text.get_ref<const std::string&>(), false, out);
  return out.empty() || out.ends_with('\n') ? out : out + "\n";
}

void ReadSavedEntities(const Json& check, CheckReport& shown) {
  const auto entities = check.find("entities");
  if (entities == check.end() || entities->is_null() || !entities->at("selected").is_null()) return;
  shown.entities = std::make_shared<const EntityReport>(ReadEntities(*entities));
  shown.do_causes_decide =
      !shown.is_pass() && DoCausesDecide(*shown.entities, shown.verdict, SavedString(check.at("limit"), "name"));
}

void ReadSavedCaveats(const Json& check, CheckReport& shown) {
  shown.doubts = ReadDoubts(check);
  for (const char* name : {"entities", "divergences"}) {
    const auto part = check.find(name);
    if (part == check.end() || part->is_null()) continue;
    for (const Json& cause : part->at("causes")) {
      if (cause.at("accepted") == true) shown.accepted_causes.push_back(SavedLine(cause, "title"));
    }
  }
  std::set<std::string> pending;
  if (!shown.entities || CausesToExplain(*shown.entities).empty()) {
    for (const Json& property : check.at("liveness")) {
      if (property.at("result") != "satisfied" && property.at("result") != "violated")
        pending.insert(SavedLine(property, "name"));
    }
  }
  if (shown.entities) {
    for (const PendingEntity& entity : shown.entities->pending) pending.insert(trace::PrintableLine(entity.property));
  }
  shown.pending_properties.assign(pending.begin(), pending.end());
  std::set<std::string> actions;
  for (const Json& use : check.at("hidden")) actions.insert(SavedLine(use, "action"));
  shown.hidden_actions.assign(actions.begin(), actions.end());
  check.at("hidden_steps").get_to(shown.hidden_count);
}

trace::Doubt ReadSavedDoubt(const Json& json) {
  // The warnings of `diff` have the form of diagnostics.
  const Json& place = json.contains("place") ? json.at("place") : json;
  trace::Doubt doubt;
  doubt.code = SavedString(json, "code");
  doubt.place.file = SavedString(place, "file");
  if (place.contains("line") && !place.at("line").is_null()) place.at("line").get_to(doubt.place.line);
  doubt.message = SavedString(json, "message");
  doubt.key = SavedString(json, "key");
  doubt.cure = SavedString(json, "hint");
  doubt.is_accepted = json.value("accepted", false);
  doubt.is_note = json.contains("class") ? json.at("class") == NameOf(trace::DoubtClass::kNote)
                                         : !doubt.is_accepted && !json.value("fails_strict", true);
  return doubt;
}

}  // namespace

Json CheckReportToJson(const CheckReport& shown) {
  return {{"headline", shown.headline},
          {"pending", shown.pending_text},
          {"hidden", shown.hidden_text},
          {"whole_log", shown.whole_log_text}};
}

CheckReport ReadCheckReport(const Json& check) {
  const std::string instance = SavedLine(check, "instance");
  CheckReport shown{.name = SavedLine(check, "name"),
                    .trace = SavedLine(check, "trace"),
                    .spec = SavedLine(check, "spec"),
                    .verdict = VerdictNamed(SavedString(check, "verdict")).value_or(refine::Verdict::kBadInput),
                    .failed_check = check.at("check").is_null() ? 0 : check.at("check").get<int>(),
                    .text = SavedLines(check.at("text")),
                    .seconds = check.at("seconds").get<double>(),
                    .instance = instance.empty() ? "" : "@" + instance,
                    .headline = SavedLine(check, "summary"),
                    .expects_violation = check.value("expects_violation", false),
                    .event_count = check.at("events").get<std::uint64_t>()};
  if (const Json basis = check.value("basis", Json()); !basis.is_null()) {
    for (const Json& line : basis.at("text")) shown.basis.push_back(trace::PrintableLine(line.get<std::string>()));
  }
  ReadSavedEntities(check, shown);
  ReadSavedCaveats(check, shown);
  if (shown.entities) shown.whole_log_text = shown.text;
  if (const auto parts = check.find("report"); parts != check.end()) {
    shown.headline = SavedLine(*parts, "headline");
    shown.pending_text = SavedLines(parts->at("pending"));
    shown.hidden_text = SavedLines(parts->at("hidden"));
    shown.whole_log_text = SavedLines(parts->at("whole_log"));
  }
  return shown;
}

Json DoubtToJson(const trace::Doubt& doubt) {
  return {{"code", doubt.code},
          {"file", doubt.place.file.empty() ? Json() : Json(doubt.place.file)},
          {"line", doubt.place.line > 0 ? Json(doubt.place.line) : Json()},
          {"message", doubt.CauseText()},
          {"count", doubt.count},
          {"key", doubt.key.empty() ? Json() : Json(doubt.key)},
          {"class", trace::NameOf(doubt.doubt_class())},
          {"hint", doubt.cure},
          {"fails_strict", doubt.prevents_pass(true)},
          {"accepted", doubt.is_accepted}};
}

trace::Doubts ReadDoubts(const Json& result) {
  trace::Doubts doubts;
  for (const Json& one : result.value("doubts", result.value("warnings", Json::array()))) {
    if (one.is_object()) doubts.push_back(ReadSavedDoubt(one));
  }
  return doubts;
}

}  // namespace kelpie::report
