#include <algorithm>
#include <iterator>
#include <sstream>

#include "checker/ci/json_fields.h"
#include "checker/ci/model.h"
#include "checker/report/json.h"
#include "checker/report/json/check_report_json.h"
#include "checker/report/phrases.h"
#include "checker/report/text/entity_text.h"
#include "trace/value/doubt_text.h"
#include "trace/value/text.h"

namespace kelpie::ci {

namespace {

std::string LineField(const Json& object, const char* name) { return trace::PrintableLine(TextField(object, name)); }

std::string SourceField(const Json& object) { return report::Shorten(report::OneLine(TextField(object, "text")), 80); }

const Rule& RuleOfFailure(const report::CheckReport& check, bool has_explanation) {
  constexpr int kCheckCount = static_cast<int>(refine::Check::kActionProperty);
  if (check.verdict == refine::Verdict::kInconclusive) return RuleNamed("inconclusive");
  if (check.verdict == refine::Verdict::kEvaluation) return RuleNamed("evaluation-error");
  if (check.verdict == refine::Verdict::kBadInput) return RuleNamed("bad-input");
  if (check.failed_check == static_cast<int>(refine::Check::kInput)) return RuleNamed("violation/input");
  if (!has_explanation || check.failed_check < 1 || check.failed_check > kCheckCount)
    return RuleNamed("violation/property");
  return AllRules()[check.failed_check - 1];
}

class ModelReader {
 public:
  explicit ModelReader(const SourceRoot& root) : root_(root) {}

  [[nodiscard]] Model Read(const Json& json) const {
    Model model;
    for (const Json& check : ListField(json, "checks")) model.checks.push_back(ReadCheck(check));
    for (const Json& one : json.value("comparisons", Json::array())) model.checks.push_back(ReadComparison(one));
    if (model.checks.empty()) throw MalformedResult("it has no check");
    for (const Json& unseen : ListField(json, "unseen")) {
      const std::string specs =
          trace::Joined(ListField(unseen, "specs"), ", ", [](const Json& spec) { return spec.get<std::string>(); });
      model.unseen.push_back(trace::PrintableLine(TextField(unseen, "trace") + ": no event for " + specs));
    }
    if (!json.at("exercised").is_null()) {
      model.coverage.emplace();
      for (const Json& of_spec : ListField(json, "exercised")) model.coverage->push_back(ReadCoverage(of_spec));
    }
    if (const Json& shard = json.at("shard"); !shard.is_null()) {
      model.shard =
          "shard " + std::to_string(CountField(shard, "index")) + " of " + std::to_string(CountField(shard, "count"));
    }
    return model;
  }

 private:
  using Locations = std::vector<Location>;

  [[nodiscard]] std::optional<Location> ReadLocation(const Json& json, const std::string& label = "") const {
    const tla::Place place = report::ReadPlace(json);
    // The modules that are built in have no file.
    if (place.line == 0 || place.file.starts_with("built-in ")) return std::nullopt;
    return Location{.file = root_.Locate(place.file),
                    .line = place.line,
                    .column = place.column,
                    .end_line = place.end_line,
                    .end_column = place.end_column,
                    .label = label};
  }

  void AddPlace(const Json& place, const std::string& label, Locations& locations) const {
    if (auto location = ReadLocation(place, label)) locations.push_back(std::move(*location));
  }

  void AddEvent(const Json& event, const std::string& label, Locations& locations) const {
    if (event.is_null() || TextField(event, "file").empty() || event.at("file") == "-") return;
    const std::uint64_t line = CountField(event, "line");
    locations.push_back({.kind = Location::Kind::kLog,
                         .file = root_.Locate(TextField(event, "file")),
                         .line = line,
                         .offset = line == 0 ? std::optional(CountField(event, "offset")) : std::nullopt,
                         .label = label});
  }

  void AddDiagnostic(const Json& diagnostic, Locations& locations) const {
    std::optional<Location> location = ReadLocation(diagnostic.at("place"), LineField(diagnostic, "message"));
    if (!location) return;
    // A place in a log is a line, and has no width.
    if (location->line == location->end_line && location->column == 1 && location->end_column == 1)
      location = Location{Location::Kind::kLog, location->file, location->line, 0, 0, 0, std::nullopt, location->label};
    locations.push_back(std::move(*location));
  }

  void AddFalseParts(const Json& explanation, Locations& locations) const {
    for (const Json& conjunct : ListField(explanation, "conjuncts")) {
      if (conjunct.at("value") == false) AddPlace(conjunct.at("place"), SourceField(conjunct) + " is false", locations);
    }
    const std::string name = LineField(explanation, explanation.at("name").is_null() ? "action" : "name");
    AddPlace(explanation.at("place"), name.empty() ? "the step that was tried" : "the definition of " + name,
             locations);
    AddPlace(explanation.at("rule"), "the rule of the mapping that took the event", locations);
  }

  [[nodiscard]] Locations LocateFailure(const Json& check) const {
    Locations locations;
    const Json::array_t& explanations = ListField(check, "explanations");
    if (!explanations.empty()) AddFalseParts(explanations.front(), locations);
    for (const Json& property : ListField(check, "liveness")) {
      if (property.at("result") != "violated") continue;
      for (const Json& obligation : ListField(property, "owed"))
        AddPlace(obligation.at("place"), "the part of " + LineField(property, "name") + " that is not met", locations);
    }
    for (const Json& diagnostic : ListField(check, "diagnostics")) {
      if (diagnostic.at("severity") == "error") AddDiagnostic(diagnostic, locations);
    }
    const std::string event = "event " + std::to_string(CountField(check, "failed_at"));
    const bool is_rejected = !explanations.empty() && check.at("verdict") == "violates";
    AddEvent(check.at("event"), event + (is_rejected ? ", which is rejected" : ", where the check ended"), locations);
    if (explanations.empty()) return locations;
    for (const Json& next : ListField(check, "stuck")) {
      AddEvent(next.at("event"), "event " + std::to_string(CountField(next, "index")) + ", where another node stops",
               locations);
    }
    // Results of earlier releases lack the field.
    const Json held = explanations.front().value("last_held", Json());
    const Json flip = held.is_object() ? held.at("event") : Json();
    if (!flip.is_null() && flip.at("index") != check.at("failed_at"))
      AddEvent(flip, "event " + std::to_string(CountField(flip, "index")) + " made the formula false", locations);
    for (const auto& [path, writer] : explanations.front().at("written_by").items()) {
      if (writer.is_null() || writer.at("index") == check.at("failed_at")) continue;
      if (!flip.is_null() && (writer.contains("container") || writer.at("index") == flip.at("index"))) continue;
      AddEvent(writer, "event " + std::to_string(CountField(writer, "index")) + " set " + report::Shorten(path, 80),
               locations);
    }
    return locations;
  }

  // Moves the first place that a review can show to the front. A whole file stands in if there is no such place.
  [[nodiscard]] Locations WithPrimary(Locations locations, const Json& check) const {
    constexpr std::size_t kLocationsMax = 50;
    const auto is_shown = [](const Location& location) { return location.is_in_root() && !location.offset; };
    for (const char* field : {"spec_file", "trace"}) {
      if (std::ranges::any_of(locations, is_shown) || TextField(check, field).empty()) continue;
      Location file{.kind = Location::Kind::kWholeFile, .file = root_.Locate(TextField(check, field))};
      if (file.is_in_root() || locations.empty()) locations.push_back(std::move(file));
    }
    if (locations.empty()) throw MalformedResult("a check has no trace");
    const auto primary = std::ranges::find_if(locations, is_shown);
    if (primary != locations.end()) std::rotate(locations.begin(), primary, std::next(primary));
    locations.resize(std::min(locations.size(), kLocationsMax));
    return locations;
  }

  // `locate` adds the place of a doubt that has no line.
  void AddDoubts(const auto& locate, Check& check) const {
    for (trace::Doubt doubt : check.doubts) {
      Locations locations;
      if (doubt.place.line > 0 && doubt.place.file != "-") {
        locations.push_back({.kind = Location::Kind::kLog,
                             .file = root_.Locate(doubt.place.file),
                             .line = doubt.place.line,
                             .label = trace::PrintableLine(doubt.cure)});
      }
      doubt.message = report::ShortenLines(doubt.message, 1000);
      check.findings.push_back({.rule = &RuleNamed(doubt.is_note ? "note" : "warning"),
                                .message = trace::PrintableLine(doubt.Text()),
                                .locations = locate(std::move(locations)),
                                .remedy = trace::RemedyLines({&doubt, 1})});
    }
  }

  void AddCauses(const Json& json, Check& check) const {
    for (std::size_t i = 0; i < check.entities->causes.size(); ++i) {
      const report::EntityCause& cause = check.entities->causes[i];
      if (cause.is_accepted) continue;
      const Json& example = json.at("entities").at("causes").at(i).at("example").at("check");
      const report::CheckReport failure{.verdict = report::VerdictOfCause(cause, check.verdict),
                                        .failed_check = static_cast<int>(CountField(example, "check"))};
      check.findings.push_back({&RuleOfFailure(failure, !ListField(example, "explanations").empty()),
                                report::CauseSummary(cause), WithPrimary(LocateFailure(example), json),
                                trace::PrintableLine(cause.title), cause.count, report::CauseText(cause)});
    }
  }

  // The first cause is the check's own finding.
  void AddDivergences(const Json& json, Check& check) const {
    if (!json.contains("divergences") || json.at("divergences").is_null()) return;
    const Json::array_t& causes = ListField(json.at("divergences"), "causes");
    for (const Json& cause : causes) {
      if (cause.at("proved") == true || cause.at("accepted") == true) continue;
      const Json& example = cause.at("example");
      const refine::Verdict own = report::VerdictNamed(TextField(cause, "verdict")).value_or(check.verdict);
      const report::CheckReport failure{.verdict = report::VerdictOfCause({.verdict = own}, check.verdict),
                                        .failed_check = static_cast<int>(CountField(example, "check"))};
      Finding finding{&RuleOfFailure(failure, true), "", WithPrimary(LocateFailure(example), json)};
      finding.message = LineField(cause, "summary") + "; found after the first failure, and not proved";
      finding.cause = LineField(cause, "title");
      trace::AppendForTerminal(TextField(cause, "text"), false, finding.text);
      check.findings.push_back(std::move(finding));
    }
    if (check.findings.size() > 1 && causes.at(0).at("accepted") == true) check.findings.erase(check.findings.begin());
  }

  [[nodiscard]] Check ReadCheck(const Json& json) const {
    if (!report::VerdictNamed(TextField(json, "verdict")))
      throw MalformedResult("`" + TextField(json, "verdict") + "` is not a verdict");
    Check check{report::ReadCheckReport(json)};
    check.event_count = CountField(json, "events");
    if (check.verdict != refine::Verdict::kConforms) {
      if (!json.at("replay").is_null()) check.text += "  replay: " + LineField(json, "replay") + "\n";
      const Rule& rule = check.expects_violation && check.verdict == refine::Verdict::kViolates
                             ? RuleNamed("violation/expected")
                             : RuleOfFailure(check, !ListField(json, "explanations").empty());
      if (!check.do_causes_decide)
        check.findings.push_back({&rule, LineField(json, "summary"), WithPrimary(LocateFailure(json), json)});
      if (check.entities) AddCauses(json, check);
      AddDivergences(json, check);
    }
    for (const Json& diagnostic : ListField(json, "diagnostics")) {
      // A result of an earlier release has its doubts only here, under this code.
      if (diagnostic.at("severity") != "warning" || (diagnostic.at("code") == "warning" && json.contains("doubts")))
        continue;
      Locations locations;
      AddDiagnostic(diagnostic, locations);
      check.findings.push_back({&RuleNamed("warning"), report::Shorten(TextField(diagnostic, "message"), 1000),
                                WithPrimary(std::move(locations), json)});
    }
    AddDoubts([&](Locations locations) { return WithPrimary(std::move(locations), json); }, check);
    return check;
  }

  [[nodiscard]] Check ReadComparison(const Json& json) const {
    constexpr std::size_t kBasisLinesMax = 12;
    Check check{{.name = LineField(json, "name"),
                 .trace = LineField(json, "file"),
                 .spec = LineField(json, "verb"),
                 .verdict = VerdictOfExit(CountField(json, "exit")),
                 .headline = LineField(json, "summary"),
                 .doubts = report::ReadDoubts(json)}};
    check.is_comparison = true;
    const Locations whole_file = {{.kind = Location::Kind::kWholeFile, .file = root_.Locate(TextField(json, "file"))}};
    trace::AppendForTerminal(TextField(json, "text"), false, check.text);
    if (!check.text.ends_with('\n')) check.text += '\n';
    if (check.verdict != refine::Verdict::kConforms) {
      const bool is_regression = check.verdict == refine::Verdict::kViolates;
      check.findings.push_back(
          {is_regression ? &RuleNamed("regression") : &RuleOfFailure(check, false), check.headline, whole_file});
    }
    AddDoubts([&](const Locations& locations) { return locations.empty() ? whole_file : locations; }, check);
    std::istringstream lines(check.text);
    for (std::string line; check.basis.size() < kBasisLinesMax && std::getline(lines >> std::ws, line);)
      check.basis.push_back(report::OneLine(line));
    return check;
  }

  [[nodiscard]] std::vector<Coverage::Outcome> ReadOutcomes(const Json::array_t& list, const char* count) const {
    std::vector<Coverage::Outcome> outcomes;
    for (const Json& one : list) {
      if (auto location = ReadLocation(one.at("place")))
        outcomes.push_back({std::move(*location), CountField(one, "evaluated"), CountField(one, count)});
    }
    return outcomes;
  }

  [[nodiscard]] Coverage ReadCoverage(const Json& json) const {
    Coverage coverage{.name = LineField(json, "name"),
                      .spec = LineField(json, "spec"),
                      .trace_count = CountField(json, "traces"),
                      .conditions = ReadOutcomes(ListField(json, "conditions"), "true"),
                      .guards = ReadOutcomes(ListField(json, "guards"), "false")};
    for (const auto& [name, count] : json.at("actions").items()) {
      const Coverage::Action& action = coverage.actions.emplace_back(
          Coverage::Action{trace::PrintableLine(name), ReadLocation(json.at("definitions").value(name, Json())),
                           count.get<std::uint64_t>()});
      if (action.step_count == 0) coverage.gaps.push_back({"never taken", action.location, action.name});
    }
    for (const Json& one : ListField(json, "never_true")) {
      coverage.gaps.push_back({one.at("reached") == true ? "never true" : "never reached",
                               ReadLocation(one.at("place")), SourceField(one)});
    }
    for (const Json& one : ListField(json, "never_false")) {
      coverage.gaps.push_back(
          {"never false", ReadLocation(one.at("place")), SourceField(one) + "  (" + LineField(one, "action") + ")"});
    }
    for (const Json& pair : json.at("unseen_pairs")) {
      coverage.gaps.push_back(
          {"never met", std::nullopt, LineField(pair, "second") + " after " + LineField(pair, "first")});
    }
    return coverage;
  }

  const SourceRoot& root_;
};

}  // namespace

Expected<Model> ReadModel(const std::string& json, const SourceRoot& root) {
  try {
    return ModelReader(root).Read(Json::parse(json));
  } catch (const Json::exception& error) {
    return tl::make_unexpected(ProblemText(error));
  } catch (const MalformedResult& error) {
    return tl::make_unexpected(ProblemText(error));
  }
}

}  // namespace kelpie::ci
