#include "checker/report/json/entity_json.h"

#include <algorithm>
#include <utility>

#include "checker/report/divergences.h"
#include "checker/report/text/entity_text.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

template <typename Read>
auto ReadEach(const Json& list, const Read& read) {
  std::vector<decltype(read(list))> items;
  for (const Json& item : list.get_ref<const Json::array_t&>()) items.push_back(read(item));
  return items;
}

std::string StringAt(const Json& object, const char* name) { return object.at(name).get<std::string>(); }

std::uint64_t NumberAt(const Json& object, const char* name) {
  return object.at(name).get_ref<const Json::number_unsigned_t&>();
}

refine::Verdict VerdictAt(const Json& object) {
  return VerdictNamed(StringAt(object, "verdict")).value_or(refine::Verdict::kBadInput);
}

Json FailureToJson(const EntityFailure& failure) {
  return {{"entity", failure.key},  {"verdict", refine::NameOf(failure.verdict)},
          {"cause", failure.cause}, {"file", failure.file},
          {"line", failure.line},   {"index", failure.index}};
}

EntityFailure ReadFailure(const Json& json) {
  return {StringAt(json, "entity"), VerdictAt(json),        StringAt(json, "cause"),
          StringAt(json, "file"),   NumberAt(json, "line"), NumberAt(json, "index")};
}

Json QuotedLineToJson(const QuotedLine& line) {
  return {{"event", line.event}, {"file", line.file}, {"line", line.line}, {"text", line.text}};
}

QuotedLine ReadQuotedLine(const Json& json) {
  return {NumberAt(json, "event"), StringAt(json, "file"), NumberAt(json, "line"), StringAt(json, "text")};
}

Json ExampleToJson(const EntityExample& example) {
  Json check = example.saved_text.empty() ? CheckToJson(example.check) : Json();
  if (!check.is_null()) check["text"] = ExampleText(example);
  return {{"entity", example.key},
          {"assumed", example.is_assumed},
          {"lacks_first_lines", example.lacks_first_lines},
          {"line_count", example.line_count},
          {"index", example.index},
          {"lines", ListOf(example.lines, QuotedLineToJson)},
          {"hint", example.hint.empty() ? Json() : Json(example.hint)},
          {"check", std::move(check)}};
}

EntityExample ReadExample(const Json& json) {
  EntityExample example{.key = StringAt(json, "entity"),
                        .lines = ReadEach(json.at("lines"), ReadQuotedLine),
                        .is_assumed = json.at("assumed").get<bool>(),
                        .lacks_first_lines = json.at("lacks_first_lines").get<bool>(),
                        .line_count = NumberAt(json, "line_count"),
                        .index = NumberAt(json, "index"),
                        .hint = json.at("hint").is_null() ? "" : StringAt(json, "hint")};
  trace::AppendForTerminal(StringAt(json.at("check"), "text"), false, example.saved_text);
  if (!example.saved_text.ends_with('\n')) example.saved_text += '\n';
  if (const Json& number = json.at("check").at("check"); !number.is_null())
    example.check.result.check = static_cast<refine::Check>(number.get<std::uint8_t>());
  example.check.result.limit = ReadLimit(json.at("check").at("limit"));
  return example;
}

Json HistogramToJson(const Histogram& histogram) { return {{"width", histogram.width()}, {"bins", histogram.bins()}}; }

[[noreturn]] void RejectTimeline(const Json& json) {
  constexpr int kOtherError = 501;
  throw Json::other_error::create(kOtherError, "`timeline` or `extent` has a number that no check writes", &json);
}

Histogram ReadHistogram(Histogram::Unit unit, const Json& json) {
  Histogram::Bins bins;
  for (const Json& bin : json.at("bins").get_ref<const Json::array_t&>())
    bins[bin.at(0).get<std::int64_t>()] += bin.at(1).get_ref<const Json::number_unsigned_t&>();
  std::optional<Histogram> histogram = Histogram::Restore(unit, json.at("width").get<std::int64_t>(), bins);
  if (!histogram) RejectTimeline(json);
  return std::move(*histogram);
}

void ReadTimelines(const Json& json, EntityReport& report) {
  for (std::size_t i = 0; i < report.causes.size(); ++i) {
    const Json& timeline = json.at("causes").at(i).at("timeline");
    report.causes[i].timeline = {ReadHistogram(Histogram::Unit::kEvents, timeline.at("by_index")),
                                 ReadHistogram(Histogram::Unit::kMilliseconds, timeline.at("by_time_ms"))};
  }
  const Json& extent = json.at("extent");
  report.extent.index = NumberAt(extent, "index");
  if (!extent.at("time_ms").is_null()) report.extent.time_ms = extent.at("time_ms").get<std::int64_t>();
  const std::int64_t time_ms = report.extent.time_ms.value_or(0);
  if (std::cmp_greater(report.extent.index, Histogram::kPositionMax) || time_ms > Histogram::kPositionMax ||
      time_ms < -Histogram::kPositionMax)
    RejectTimeline(extent);
}

Json CauseToJson(const EntityCause& cause) {
  return {{"title", cause.title},
          {"verdict", refine::NameOf(cause.verdict)},
          {"accepted", cause.is_accepted},
          {"count", cause.count},
          {"first", FailureToJson(cause.first)},
          {"last", FailureToJson(cause.last)},
          {"timeline", TimelineToJson(cause.timeline)},
          {"example", ExampleToJson(cause.example)},
          {"former_titles", cause.former_titles}};
}

EntityCause ReadCause(const Json& json) {
  return {StringAt(json, "title"),
          VerdictAt(json),
          json.at("accepted").get<bool>(),
          NumberAt(json, "count"),
          ReadFailure(json.at("first")),
          ReadFailure(json.at("last")),
          ReadExample(json.at("example")),
          {},
          json.value("former_titles", std::set<std::string>())};
}

Json PendingToJson(const PendingEntity& entity) {
  return {{"entity", entity.key},
          {"property", entity.property},
          {"file", entity.file},
          {"line", entity.line},
          {"index", entity.index}};
}

PendingEntity ReadPending(const Json& json) {
  return {StringAt(json, "entity"), StringAt(json, "property"), StringAt(json, "file"), NumberAt(json, "line"),
          NumberAt(json, "index")};
}

Json ShardLimitToJson(const std::optional<refine::LimitReached>& limit) {
  if (!limit) return nullptr;
  return {{"name", limit->name}, {"value", limit->value}, {"option", limit->option}, {"cause", limit->cause}};
}

Json EntityShardToJson(const EntityShard& shard, const CheckCase& c) {
  return {{"index", shard.index},
          {"count", shard.count},
          {"log_digest", shard.log_digest},
          {"own_pairs", shard.own_pairs},
          {"foreign_pairs", shard.foreign_pairs},
          {"strict", shard.is_strict},
          {"require_coverage", shard.is_coverage_joint},
          {"accepted_doubts", shard.accepted_doubts},
          {"limit", ShardLimitToJson(shard.limit)},
          {"withdrawal", ShardLimitToJson(shard.withdrawal)},
          {"doubts", ListOf(shard.doubts, ShardDoubtToJson)},
          {"audit", shard.audit},
          {"unused_rules", ListOf(shard.unused_rules, PlaceToJson)},
          {"unused_mapping", shard.unused_mapping ? CheckToJson(*shard.unused_mapping) : Json()},
          {"switches", c.program ? Json(c.program->model->switches) : Json::array()},
          {"checks_deadlock", c.program && c.program->check_deadlock()},
          {"config_of_mapping", c.is_config_of_mapping ? c.config_file : ""}};
}

EntityShard ReadEntityShard(const Json& json) {
  EntityShard shard{NumberAt(json, "index"), NumberAt(json, "count"), StringAt(json, "log_digest"),
                    NumberAt(json, "own_pairs"), NumberAt(json, "foreign_pairs")};
  json.at("strict").get_to(shard.is_strict);
  json.at("require_coverage").get_to(shard.is_coverage_joint);
  json.at("accepted_doubts").get_to(shard.accepted_doubts);
  shard.limit = ReadLimit(json.at("limit"));
  shard.withdrawal = ReadLimit(json.at("withdrawal"));
  shard.doubts = ReadEach(json.at("doubts"), ReadShardDoubt);
  json.at("audit").get_to(shard.audit);
  shard.unused_rules = ReadEach(json.at("unused_rules"), ReadPlace);
  return shard;
}

}  // namespace

Json TimelineToJson(const FailureTimeline& timeline) {
  return {{"by_index", HistogramToJson(timeline.by_index)}, {"by_time_ms", HistogramToJson(timeline.by_time)}};
}

Json ShardDoubtToJson(const trace::Doubt& doubt) {
  return {{"code", doubt.code},       {"file", doubt.place.file},
          {"line", doubt.place.line}, {"offset", doubt.place.offset},
          {"message", doubt.message}, {"subject", doubt.subject},
          {"note", doubt.is_note},    {"count", doubt.count},
          {"key", doubt.key},         {"hint", doubt.cure}};
}

trace::Doubt ReadShardDoubt(const Json& json) {
  const std::optional<trace::DoubtKind> kind = trace::FindDoubtKind(StringAt(json, "code"));
  trace::Doubt doubt = kind ? trace::Doubt(*kind, "") : trace::Doubt();
  doubt.code = StringAt(json, "code");
  doubt.place.file = StringAt(json, "file");
  doubt.place.line = NumberAt(json, "line");
  doubt.place.offset = NumberAt(json, "offset");
  doubt.message = StringAt(json, "message");
  doubt.subject = StringAt(json, "subject");
  json.at("note").get_to(doubt.is_note);
  doubt.cure = json.value("hint", doubt.cure);
  return std::move(doubt).WithKey(StringAt(json, "key"), NumberAt(json, "count"));
}

Json EntitiesToJson(const CheckCase& c) {
  using enum refine::Verdict;
  if (!c.entities) return nullptr;
  const EntityReport& report = *c.entities;
  const Json counts = {{"all", report.counts.all},
                       {"violating", report.CountOf(kViolates)},
                       {"accepted", report.CountAccepted()},
                       {"inconclusive", report.CountOf(kInconclusive)},
                       {"errors", report.CountOf(kEvaluation) + report.CountOf(kBadInput)},
                       {"assumed", report.counts.assumed},
                       {"open", report.counts.open},
                       {"pending", report.counts.pending},
                       {"forgotten", report.counts.forgotten}};
  const std::optional<std::int64_t>& time_ms = report.extent.time_ms;
  const Json extent = {{"index", report.extent.index}, {"time_ms", time_ms ? Json(*time_ms) : Json()}};
  return {{"counts", counts},
          {"has_start", report.has_start},
          {"has_done", report.has_done},
          {"causes", ListOf(report.causes, CauseToJson)},
          {"failures", ListOf(report.failures, FailureToJson)},
          {"extent", extent},
          {"pending", ListOf(report.pending, PendingToJson)},
          {"selected", report.selected ? ExampleToJson(*report.selected) : Json()},
          {"shard", report.shard ? EntityShardToJson(*report.shard, c) : Json()}};
}

EntityReport ReadEntities(const Json& json) {
  const Json& counts = json.at("counts");
  EntityReport report{.counts = {NumberAt(counts, "all"), NumberAt(counts, "assumed"), NumberAt(counts, "open"),
                                 NumberAt(counts, "pending"), NumberAt(counts, "forgotten")},
                      .has_start = json.at("has_start").get<bool>(),
                      .has_done = json.at("has_done").get<bool>(),
                      .causes = ReadEach(json.at("causes"), ReadCause),
                      .failures = ReadEach(json.at("failures"), ReadFailure),
                      .pending = ReadEach(json.at("pending"), ReadPending)};
  ReadTimelines(json, report);
  if (!json.at("selected").is_null()) report.selected = ReadExample(json.at("selected"));
  if (!json.at("shard").is_null()) report.shard = ReadEntityShard(json.at("shard"));
  return report;
}

std::optional<refine::LimitReached> ReadLimit(const Json& json) {
  if (json.is_null()) return std::nullopt;
  return refine::LimitReached{StringAt(json, "name"), NumberAt(json, "value"), StringAt(json, "option"),
                              json.value("cause", "")};
}

Json DivergencesToJson(const CheckCase& c) {
  const Divergences* const all = DivergencesOf(c);
  if (all == nullptr) return nullptr;
  const auto place = [](const auto& at) { return Json{{"file", at.file}, {"line", at.line}, {"index", at.index}}; };
  Json causes = Json::array();
  for (const EntityCause& cause : all->causes) {
    causes.push_back({{"title", cause.title},
                      {"verdict", refine::NameOf(cause.verdict)},
                      {"proved", causes.empty()},
                      {"accepted", cause.is_accepted},
                      {"count", cause.count},
                      {"first", place(cause.first)},
                      {"last", place(cause.last)},
                      {"summary", DivergenceSummary(cause)},
                      {"text", DivergenceText(cause)},
                      {"example", CheckToJson(cause.example.check)}});
  }
  Json findings = Json::array();
  for (const EntityFailure& finding : all->findings) findings.emplace_back(place(finding))["cause"] = finding.cause;
  Json actions = Json::object();
  for (const auto& [action, events] : all->counts.actions)
    actions[action] = {{"explained", events.explained}, {"rejected", events.rejected}};
  Json stopped;
  if (const auto& stop = all->stop)
    stopped = {
        {"code", stop->name()}, {"reason", stop->reason}, {"at", stop->where.index > 0 ? place(stop->where) : Json()}};
  return {{"causes", causes},
          {"findings", findings},
          {"actions", actions},
          {"false_invariants", all->counts.suspended},
          {"dropped_guesses", all->counts.dropped_guesses},
          {"stopped", stopped}};
}

}  // namespace kelpie::report
