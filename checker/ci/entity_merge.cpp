#include "checker/ci/entity_merge.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <memory>
#include <set>
#include <tuple>
#include <utility>

#include "checker/ci/entity_doubts.h"
#include "checker/liveness/progress.h"
#include "checker/refine/open_obligations.h"
#include "checker/refine/verdict_builder.h"
#include "checker/report/basis.h"
#include "checker/report/doubted_violation.h"
#include "checker/report/json/entity_json.h"
#include "checker/report/other_lines_refusal.h"
#include "checker/report/required_coverage.h"
#include "trace/value/accepted_doubts.h"

namespace kelpie::ci {

namespace {

using refine::Verdict;
using report::EntityCause;
using report::EntityFailure;
using report::EntityReport;
using report::EntityShard;

void CopyFields(const Json& from, std::initializer_list<const char*> names, Json& to) {
  for (const char* name : names) to[name] = from.at(name);
}

Verdict VerdictOfCheck(const Json& check) {
  return report::VerdictNamed(TextField(check, "verdict")).value_or(Verdict::kBadInput);
}

// An error leaves the whole log without a verdict. One call would have met the earliest.
const Json* FindFirstError(const std::vector<ResultFile>& parts) {
  const auto place_of = [](const Json& check) {
    const Json& event = check.at("event");
    return event.is_null() ? std::tuple(true, std::string(), std::uint64_t{0})
                           : std::tuple(false, TextField(event, "file"), CountField(event, "offset"));
  };
  const Json* first = nullptr;
  for (const ResultFile& part : parts) {
    if (!part.json.at("entities").is_null()) continue;
    if (VerdictOfCheck(part.json) == Verdict::kConforms) throw MalformedResult("a shard of a log has no `entities`");
    if (first == nullptr || place_of(part.json) < place_of(*first)) first = &part.json;
  }
  return first;
}

liveness::LivenessStatus ReadLivenessStatus(const Json& property) {
  using enum liveness::LivenessStatus;
  for (const liveness::LivenessStatus status : {kSatisfied, kPending, kViolated}) {
    if (TextField(property, "result") == liveness::NameOf(status)) return status;
  }
  return kUndecided;
}

// NOLINTNEXTLINE(bugprone-exception-escape): clang-tidy takes the default constructor of Json for one that throws
class EntityMerger {
 public:
  EntityMerger(const std::vector<ResultFile>& parts, bool has_base_coverage)
      : parts_(parts), has_base_coverage_(has_base_coverage) {}

  void Add(const Json& check) {
    EntityReport part = report::ReadEntities(check.at("entities"));
    if (!part.shard || part.shard->index != shards_.size() + 1 || part.shard->count != parts_.size())
      throw MalformedResult("`entities` is of another shard");
    AddEntities(part, check);
    AddCounts(check);
    AddIgnored(check);
    if (!check.at("basis").is_null()) AddBasis(check.at("basis"), *part.shard);
    shards_.push_back(std::move(*part.shard));
  }

  // A shard that a limit has stopped has read less, and keeps the log from passing.
  [[nodiscard]] Expected<void> Verify() const {
    constexpr const char* kHint = "give every shard the same finished log, and run them again";
    const auto first = std::ranges::find_if(shards_, [](const EntityShard& one) { return !one.limit; });
    std::uint64_t own_pairs = 0;
    for (const EntityShard& shard : shards_) {
      own_pairs += shard.own_pairs;
      if (shard.limit || (shard.log_digest == first->log_digest &&
                          shard.own_pairs + shard.foreign_pairs == first->own_pairs + first->foreign_pairs))
        continue;
      return InputError(parts_[shard.index - 1].path,
                        "the shards come from different logs: " + TraceName() + " had other lines than for " +
                            parts_[first->index - 1].path,
                        kHint);
    }
    if (FindShard(&EntityShard::limit) != nullptr || own_pairs == first->own_pairs + first->foreign_pairs) return {};
    return InputError("kelpie report",
                      "the shards do not cover " + TraceName() + ": they checked " + std::to_string(own_pairs) +
                          " pairs of a line and a key, and it has " +
                          std::to_string(first->own_pairs + first->foreign_pairs),
                      kHint);
  }

  [[nodiscard]] Json Finish() {
    SortEntities();
    acceptance_doubts_ = MergeAcceptances(shards_, entities_.causes);
    const EntityCause* const cause = entities_.FindDecidingCause();
    const bool is_pass = cause == nullptr && FindShard(&EntityShard::limit) == nullptr;
    const auto lacks_lines = [](const ResultFile& part) { return !ShardField(part.json, "unused_mapping").is_null(); };
    Json json = cause != nullptr ? DecideByCause(*cause) : DecideWithoutCause();
    if (std::ranges::all_of(parts_, lacks_lines)) {
      Json error = ShardField(json, "unused_mapping");
      CopyFields(json, {"name", "inputs", "replay"}, error);
      return error;
    }
    if (cause == nullptr && result_.verdict == Verdict::kBadInput) {
      json["entities"]["shard"] = nullptr;
      return json;
    }
    WeighDoubts(is_pass);
    Render(cause == nullptr, json);
    return json;
  }

  // The same if some shards have refused unknown lines. `refusal` is the one with the first of those.
  [[nodiscard]] Json FinishOrRefuse(Json refusal) {
    Json merged = Finish();
    const Json lines = refusal.at("refused_shard");
    const refine::EventReference first{
        .index = CountField(lines, "index"), .file = TextField(lines, "file"), .line = CountField(lines, "line")};
    if (VerdictOfCheck(merged) >= Verdict::kEvaluation || ViolatesBefore(first.index)) return merged;
    const Json of_whole = report::CheckToJson(report::RefusalOfOtherLines(whole_, CountField(lines, "count"), first));
    refusal.erase("refused_shard");
    CopyFields(of_whole, {"doubts", "vacuity", "summary", "text", "report"}, refusal);
    Json& diagnostics = refusal["diagnostics"];
    std::erase_if(diagnostics.get_ref<Json::array_t&>(),
                  [](const Json& one) { return one.at("code") == "warning" || one.at("severity") == "error"; });
    for (const Json& diagnostic : ListField(of_whole, "diagnostics")) diagnostics.push_back(diagnostic);
    return refusal;
  }

 private:
  // Any line may do the work that a liveness property waits for, so only a rejected line counts.
  [[nodiscard]] bool ViolatesBefore(std::uint64_t index) const {
    return result_.verdict == Verdict::kViolates &&
           std::ranges::any_of(entities_.causes, [&](const EntityCause& cause) {
             return cause.verdict == Verdict::kViolates && !cause.is_accepted && cause.first.index < index &&
                    !examples_.at(cause.title)->at("check").at("explanations").empty();
           });
  }

  static const Json& ShardField(const Json& check, const char* name) {
    return check.at("entities").at("shard").at(name);
  }

  [[nodiscard]] std::string TraceName() const { return trace::PrintableLine(TextField(parts_.front().json, "trace")); }

  // The limit of the first shard that has one.
  [[nodiscard]] const refine::LimitReached* FindShard(std::optional<refine::LimitReached> EntityShard::*field) const {
    for (const EntityShard& shard : shards_) {
      if (const auto& limit = shard.*field) return &*limit;
    }
    return nullptr;
  }

  void AddEntities(EntityReport& part, const Json& check) {
    entities_.counts += part.counts;
    entities_.extent.Include(part.extent);
    entities_.has_start = part.has_start;
    entities_.has_done = part.has_done;
    std::ranges::move(part.failures, std::back_inserter(entities_.failures));
    std::ranges::move(part.pending, std::back_inserter(entities_.pending));
    for (std::size_t i = 0; i < part.causes.size(); ++i) {
      const EntityCause& added = part.causes[i];
      const Json& example = check.at("entities").at("causes").at(i).at("example");
      const auto known = std::ranges::find(entities_.causes, added.title, &EntityCause::title);
      const bool is_new = known == entities_.causes.end();
      if (is_new || added.example.Precedes(known->example)) examples_[added.title] = &example;
      if (is_new || added.first.Precedes(known->first)) first_checks_[added.title] = &check;
      report::AddCause(added, entities_.causes);
    }
  }

  void AddCounts(const Json& check) {
    result_.event_count += CountField(check, "events");
    result_.ignored_count += CountField(check, "ignored");
    result_.hidden_unlisted += CountField(check, "hidden_steps");
    result_.frontier_max = std::max(result_.frontier_max, CountField(check, "frontier_max"));
    whole_.seconds = std::max(whole_.seconds, check.at("seconds").get<double>());
    for (const auto& [action, count] : check.at("coverage").items())
      result_.coverage[action] += count.get<std::uint64_t>();
    for (const Json& name : check.at("vacuity").value("unlogged", Json::array())) ++unlogged_[name.get<std::string>()];
    const auto trivial = check.at("vacuity").at("trivial_invariants").get<std::vector<std::string>>();
    if (shards_.empty()) result_.vacuity.trivial_invariants = trivial;
    std::erase_if(result_.vacuity.trivial_invariants,
                  [&](const std::string& name) { return std::ranges::count(trivial, name) == 0; });
    for (const Json& property : ListField(check, "liveness")) {
      const std::string name = TextField(property, "name");
      auto known = std::ranges::find(result_.liveness, name, &liveness::PropertyProgress::name);
      if (known == result_.liveness.end())
        known = result_.liveness.insert(known, {name, liveness::LivenessStatus::kSatisfied});
      known->status = std::max(known->status, ReadLivenessStatus(property));
    }
  }

  void AddIgnored(const Json& check) {
    for (const Json& kind : ListField(check, "ignored_kinds")) {
      const auto [known, is_new] =
          ignored_.try_emplace({TextField(kind, "kind"), kind.at("condition").is_null()}, kind);
      if (is_new) continue;
      const std::uint64_t count = CountField(known->second, "count") + CountField(kind, "count");
      const std::uint64_t declared_count = DeclaredCountOf(known->second) + DeclaredCountOf(kind);
      if (FirstLineOf(kind) < FirstLineOf(known->second)) known->second = kind;
      known->second["count"] = count;
      if (declared_count > 0) known->second["declared_count"] = declared_count;
    }
  }

  static std::uint64_t DeclaredCountOf(const Json& kind) {
    return kind.contains("declared_count") ? CountField(kind, "declared_count") : 0;
  }

  static std::pair<std::string, std::uint64_t> FirstLineOf(const Json& kind) {
    return {TextField(kind, "file"), CountField(kind, "line")};
  }

  void AddBasis(const Json& json, const EntityShard& shard) {
    observe::Basis& basis = result_.basis;
    basis.variables.merge(json.at("variables").get<std::set<std::string>>());
    for (const auto& [action, names] : json.at("arguments").items())
      basis.arguments[action].merge(names.get<std::set<std::string>>());
    const auto unread = json.at("unread_fields").get<std::set<std::string>>();
    basis.unread_fields.insert(unread.begin(), unread.end());
    for (const std::vector<std::string>& row : shard.audit) {
      if (row.size() > 1 && row[0] == "unread" && !unread.contains(row[1])) captured_fields_.push_back(row[1]);
    }
    declared_count_ += CountField(json.at("lines"), "declared_noise");
  }

  void SortEntities() {
    std::ranges::sort(entities_.causes, &EntityFailure::Precedes, &EntityCause::first);
    std::ranges::sort(entities_.failures, &EntityFailure::Precedes);
    entities_.failures.resize(std::min(entities_.failures.size(), EntityReport::kFailuresMax));
    std::ranges::sort(entities_.pending, {}, [](const auto& one) { return std::tie(one.index, one.key); });
    entities_.pending.resize(std::min(entities_.pending.size(), EntityReport::kPendingMax));
  }

  static bool WasAccepted(const Json& check, const std::string& title) {
    return std::ranges::any_of(check.at("entities").at("causes"), [&](const Json& cause) {
      return TextField(cause, "title") == title && cause.at("accepted").get<bool>();
    });
  }

  // Each shard has weighed its own violations against the others, and knows the order of the log's parts.
  [[nodiscard]] trace::Doubts DoubtsOfSomeShards() const {
    trace::Doubts doubts;
    for (const EntityShard& shard : shards_) {
      std::ranges::copy_if(shard.doubts, std::back_inserter(doubts), [&](const trace::Doubt& doubt) {
        return std::ranges::any_of(shards_,
                                   [&](const auto& one) { return std::ranges::count(one.doubts, doubt) == 0; });
      });
    }
    return doubts;
  }

  // This and the next return the check whose other fields are kept.
  Json DecideByCause(const EntityCause& cause) {
    Json json = *first_checks_.at(cause.title);
    const Json& example = examples_.at(cause.title)->at("check");
    result_.verdict = VerdictOfCheck(json);
    result_.limit = report::ReadLimit((cause.verdict == Verdict::kInconclusive ? example : json).at("limit"));
    // The shard has accepted the cause by a title that covers another one elsewhere.
    if (cause.verdict == Verdict::kViolates && WasAccepted(json, cause.title)) {
      result_.verdict = Verdict::kViolates;
      result_.limit.reset();
    }
    if (cause.verdict >= Verdict::kEvaluation) json["diagnostics"] = example.at("diagnostics");
    CopyFields(example,
               {"complete", "start", "start_predicate", "failed_at", "event", "line_text", "cut", "check",
                "explanations", "open_arguments", "liveness", "stuck", "failed_step"},
               json);
    const refine::LimitReached* const limit = result_.verdict == Verdict::kViolates
                                                  ? FindShard(&EntityShard::withdrawal)
                                              : cause.verdict == Verdict::kInconclusive ? FindShard(&EntityShard::limit)
                                                                                        : nullptr;
    if (limit != nullptr) refine::VerdictBuilder::HitLimit(result_, *limit, std::nullopt);
    if (auto of_doubts =
            report::FindExplainingDoubts(result_, &entities_, DoubtsOfSomeShards(), shards_.front().accepted_doubts))
      refine::VerdictBuilder::HitLimit(result_, std::move(*of_doubts), std::nullopt);
    if (cause.verdict != Verdict::kViolates || result_.verdict == Verdict::kViolates) return json;
    json.update({{"complete", false}, {"check", nullptr}, {"open_arguments", Json::array()}});
    for (Json& explanation : json["explanations"]) explanation.update({{"proved", false}, {"repairs", Json::array()}});
    return json;
  }

  // --strict is decided again, for the whole log.
  Json DecideWithoutCause() {
    const auto severity = [&](const ResultFile& part) {
      const auto limit = report::ReadLimit(part.json.at("limit"));
      if (!ShardField(part.json, "limit").is_null()) return 3;
      if (!limit) return VerdictOfCheck(part.json) == Verdict::kConforms ? 0 : 2;
      return limit->withholds_pass() ? 0 : 1;
    };
    const ResultFile& worst = *std::ranges::max_element(parts_, {}, severity);
    if (severity(worst) > 0) {
      result_.verdict = VerdictOfCheck(worst.json);
      result_.limit = report::ReadLimit(worst.json.at("limit"));
    }
    return worst.json;
  }

  void WeighDoubts(bool is_pass) {
    const EntityShard& options = shards_.front();
    for (const auto& [action, count] : result_.coverage) {
      if (count > 0) continue;
      (unlogged_.contains(action) ? result_.vacuity.unlogged : result_.vacuity.never_taken).push_back(action);
    }
    for (const auto& [name, count] : unlogged_) {
      if (count == shards_.size() && !result_.coverage.contains(name)) result_.vacuity.unlogged.push_back(name);
    }
    for (const std::string& name : captured_fields_) result_.basis.unread_fields.erase(name);
    trace::Doubts doubts = MergeEntityDoubts(shards_, entities_, is_pass, captured_fields_);
    std::ranges::copy(acceptance_doubts_, std::back_inserter(doubts));
    report::SortDoubts(doubts);
    result_.SetDoubts(std::move(doubts));
    refine::DoubtOpenObligations(result_, entities_.counts.pending);
    trace::AcceptDoubts(options.accepted_doubts, result_.doubts);
    result_.SetDoubts(result_.doubts);
    if (options.is_strict && options.is_coverage_joint) report::DeferUnusedRules(result_);
    const bool is_left_to_base = has_base_coverage_ && result_.vacuity.trivial_invariants.empty();
    refine::VerdictBuilder::WeighDoubts(result_, options.is_strict, !options.is_coverage_joint && !is_left_to_base);
  }

  // What the text of one call takes from the specification and from the reader.
  void DescribeModel(const Json& check) {
    whole_.trace = TextField(check, "trace");
    whole_.sources = std::make_shared<tla::SourceMap>();
    whole_.config_file = ShardField(check, "config_of_mapping").get<std::string>();
    whole_.is_config_of_mapping = !whole_.config_file.empty();
    result_.spec = TextField(check, "spec");
    check.at("config_ignored").get_to(result_.config_ignored);
    if (ShardField(check, "checks_deadlock") == false) std::erase(result_.config_ignored, "CHECK_DEADLOCK");
    ShardField(check, "switches").get_to(entities_.merged_switches);
    const Json& basis = check.at("basis");
    if (basis.is_null()) return;
    basis.at("uncompared_variables").get_to(entities_.merged_uncompared);
    std::erase_if(entities_.merged_uncompared,
                  [&](const std::string& name) { return result_.basis.variables.contains(name); });
    const Json& order = basis.at("order");
    for (const auto by : {report::Basis::Order::kTimes, report::Basis::Order::kStamps}) {
      if (order.is_null() || TextField(order, "by") != NameOf(by)) continue;
      whole_.basis = std::make_shared<report::Basis>(
          report::Basis{by, CountField(order, "files"), CountField(order, "stamped_files"),
                        static_cast<std::int64_t>(CountField(order, "clock_error_ns"))});
    }
  }

  Json ListIgnored() {
    Json kinds = Json::array();
    std::multimap<std::pair<std::string, std::uint64_t>, const Json*> by_line;
    for (const auto& [key, kind] : ignored_) by_line.emplace(FirstLineOf(kind), &kind);
    std::uint64_t unassigned_count = declared_count_;  // results of earlier releases have only the sum over all kinds
    for (const auto& [place, kind] : by_line) {
      kinds.push_back(*kind);
      whole_.ignored.push_back({TextField(*kind, "kind"), CountField(*kind, "count"), place.first, place.second});
      whole_.ignored.back().declared_count = DeclaredCountOf(*kind);
      unassigned_count -= std::min(unassigned_count, DeclaredCountOf(*kind));
    }
    if (!whole_.ignored.empty()) whole_.ignored.front().declared_count += unassigned_count;
    return kinds;
  }

  void Render(bool with_liveness, Json& json) {
    DescribeModel(json);
    json["ignored_kinds"] = ListIgnored();
    whole_.entities = std::make_shared<const EntityReport>(entities_);
    Json merged = report::CheckToJson(whole_);
    for (Json& cause : merged["entities"]["causes"]) cause["example"] = *examples_.at(TextField(cause, "title"));
    if (Json& basis = merged["basis"]; !basis.is_null()) CopyFields(json.at("basis"), {"model", "order"}, basis);
    Json& diagnostics = json["diagnostics"];
    std::erase_if(diagnostics.get_ref<Json::array_t&>(), [](const Json& one) { return one.at("code") == "warning"; });
    for (const Json& warning : ListField(merged, "diagnostics")) diagnostics.push_back(warning);
    CopyFields(merged,
               {"verdict", "events", "ignored", "limit", "vacuity", "basis", "coverage", "frontier_max", "hidden_steps",
                "hidden_unlisted", "seconds", "doubts", "summary", "text", "report", "events_reached", "entities"},
               json);
    if (with_liveness) json["liveness"] = merged.at("liveness");
  }

  const std::vector<ResultFile>& parts_;
  bool has_base_coverage_;
  std::map<std::string, std::size_t> unlogged_;  // actions and invariants, with the number of shards that list them
  std::vector<EntityShard> shards_;
  EntityReport entities_;
  trace::Doubts acceptance_doubts_;
  std::map<std::string, const Json*> examples_;      // by title
  std::map<std::string, const Json*> first_checks_;  // by title: of the shard with the first failure
  std::map<std::pair<std::string, bool>, Json> ignored_;
  std::uint64_t declared_count_ = 0;
  std::vector<std::string> captured_fields_;
  report::CheckCase whole_;
  refine::CheckResult& result_ = whole_.result;
};

}  // namespace

Expected<Json> MergeEntityChecks(const std::vector<ResultFile>& parts, bool has_base_coverage,
                                 std::string& current_file) {
  const Json* const error = FindFirstError(parts);
  // A shard refuses an unknown line without knowing that another one has a violation before it.
  std::vector<ResultFile> unrefused = error != nullptr ? parts : std::vector<ResultFile>();
  const Json* refusal = nullptr;
  const auto index_of = [](const Json& check) { return CountField(check.at("refused_shard"), "index"); };
  for (std::size_t i = 0; i < unrefused.size(); ++i) {
    const Json& check = parts[i].json;
    if (!check.at("entities").is_null()) continue;
    if (!check.contains("refused_shard")) return *error;
    current_file = parts[i].path;
    if (refusal == nullptr || index_of(check) < index_of(*refusal)) refusal = &check;
    unrefused[i].json = check.at("refused_shard").at("check");
    CopyFields(check, {"name", "inputs", "replay"}, unrefused[i].json);
  }
  const std::vector<ResultFile>& checks = error != nullptr ? unrefused : parts;
  EntityMerger merger(checks, has_base_coverage);
  for (const ResultFile& part : checks) {
    current_file = part.path;
    merger.Add(part.json);
  }
  return merger.Verify().map([&] { return refusal != nullptr ? merger.FinishOrRefuse(*refusal) : merger.Finish(); });
}

}  // namespace kelpie::ci
