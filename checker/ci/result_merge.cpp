#include "checker/ci/result_merge.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <system_error>

#include "checker/ci/glob.h"
#include "checker/ci/input_file.h"
#include "checker/ci/model.h"
#include "checker/ci/saved_doubts.h"
#include "checker/ci/shard_merge.h"
#include "checker/report/json.h"
#include "checker/report/json/check_report_json.h"
#include "checker/report/phrases.h"
#include "checker/stored/saved_result.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::ci {

namespace {

constexpr const char* kCheckFormat = "kelpie.check/1";
constexpr const char* kResultHint = "expected what `kelpie check --json` prints, or what --save-json writes";

// Null for a format that is no result.
const char* VerbOf(const Json& format) {
  if (format == kCheckFormat) return "check";
  if (format == "kelpie.bench_comparison/1") return "bench";
  const auto diffs = {"kelpie.diffs/1", "kelpie.diff.sets/1", "kelpie.diff.runs/1", "kelpie.diff.revisions/1"};
  return std::ranges::any_of(diffs, [&](const char* one) { return format == one; }) ? "diff" : nullptr;
}

// Trees are copied and written recursively, so their depth is tested before they are built.
bool IsNestedTooDeeply(std::string_view json) {
  constexpr std::size_t kDepthMax = 10'000;
  std::size_t depth = 0;
  bool is_in_string = false;
  for (std::size_t i = 0; i < json.size() && depth <= kDepthMax; ++i) {
    const char c = json[i];
    if (c == '"') is_in_string = !is_in_string;
    if (c == '\\') ++i;
    if (is_in_string) continue;
    if (c == '[' || c == '{') ++depth;
    if ((c == ']' || c == '}') && depth > 0) --depth;
  }
  return depth > kDepthMax;
}

// Throws as json_fields.h.
Expected<Json> ReadResult(const std::string& file) {
  constexpr std::uint64_t kSizeMibMax = 1024;
  Expected<std::string> text = ReadInputFile(file, kSizeMibMax);
  if (!text) return tl::make_unexpected(text.error());
  if (text->find_first_not_of(" \t\r\n") == std::string::npos)
    return InputError(file, "the file is empty", "the check that should have written it failed; see its messages");
  if (IsNestedTooDeeply(*text)) return InputError(file, "the values are nested too deeply", kResultHint);
  Json json;
  try {
    json = Json::parse(*text);
  } catch (const Json::exception& error) {
    return InputError(file, "this is not one JSON object: " + report::Shorten(ProblemText(error), 200), kResultHint);
  }
  const Json format = json.is_object() ? json.value("format", Json()) : Json();
  if (format == "kelpie.error/1")
    return InputError(file, "this is no result: the call that wrote it failed", "see its messages, and run it again");
  if (VerbOf(format) != nullptr && format != kCheckFormat) {
    if (format == "kelpie.diffs/1" || json.contains("text")) return json;
    return InputError(file, "this result has no text: the comparison failed, or an older Kelpie wrote it",
                      "run it again");
  }
  if (format != kCheckFormat) {
    return InputError(
        file, format.is_null() ? "there is no field `format`" : "the format is " + report::Shorten(format.dump(), 80),
        kResultHint);
  }
  if (!json.contains("shard"))
    return InputError(file, "an older Kelpie wrote this result, without the explanations", "run the check again");
  if (stored::UpgradeResult(json)) *text = json.dump();
  if (const Expected<Model> model = ReadModel(*text, SourceRoot("")); !model)
    return InputError(file, "the result is damaged: " + model.error(), kResultHint);
  return json;
}

// This and the following throw as json_fields.h.
report::TraceCoverage TraceCoverageOf(const Json& check) {
  report::TraceCoverage trace{.name = TextField(check, "name"),
                              .spec = TextField(check, "spec"),
                              .spec_file = TextField(check, "spec_file"),
                              .conforms = check.at("verdict") == "conforms"};
  check.at("coverage").get_to(trace.step_counts);
  for (const Json& action : check.at("vacuity").value("unlogged", Json::array()))
    trace.step_counts.erase(action.get<std::string>());
  check.at("vacuity").at("trivial_invariants").get_to(trace.trivial_invariants);
  for (const Json& doubt : check.value("doubts", Json::array())) {
    if (doubt.at("code") == "rule-unused-here") trace.unused_rules.push_back(TextField(doubt, "message"));
  }
  return trace;
}

ResultOrigin OriginOf(const std::string& file, const std::string& verb, const Json& result, std::size_t index) {
  ResultOrigin origin{file, verb, result.contains("name") ? TextField(result, "name") : "", std::nullopt, index};
  if (const Json inputs = result.value("inputs", Json()); !inputs.is_null()) {
    origin.inputs = {TextField(inputs, "entry"), inputs.at("files").get<std::map<std::string, std::string>>(),
                     inputs.value("absent", std::set<std::string>())};
  }
  return origin;
}

std::string MergedDocument(const Json& checks, const Json& unseen, const Json& exercised, const Json& comparisons) {
  Json root = report::JoinChecks(checks, unseen, exercised, nullptr);
  if (comparisons.empty()) return report::JsonDocument(root);
  std::vector<int> exits = {checks.empty() ? 0 : root.at("exit").get<int>()};
  for (const Json& one : comparisons) exits.push_back(report::ExitOf(VerdictOfExit(CountField(one, "exit"))));
  const int exit = report::WorstExit(exits);
  if (root.at("exit") != exit) root["verdict"] = refine::NameOf(VerdictOfExit(static_cast<std::uint64_t>(exit)));
  root["exit"] = exit;
  root["comparisons"] = comparisons;
  return report::JsonDocument(root);
}

// The doubts of a log that is split by entity are weighed when its shards are joined.
void AcceptInSplitLogs(const std::vector<std::string>& codes, Json& shard) {
  for (Json& check : shard.at("checks")) {
    const Json::json_pointer accepted("/entities/shard/accepted_doubts");
    if (!check.contains(accepted)) continue;
    for (const std::string& code : codes) check.at(accepted).push_back(code);
  }
}

// NOLINTNEXTLINE(bugprone-exception-escape): clang-tidy takes the default constructor of Json for one that throws
class ResultMerger {
 public:
  [[nodiscard]] Expected<MergedResults> Merge(const std::vector<std::string>& files, const MergeRequest& request) {
    std::vector<ResultFile> shards;
    std::vector<ResultFile> others;
    for (const std::string& file : files) {
      current_file = file;
      Expected<Json> result = ReadResult(file);
      if (!result) return tl::make_unexpected(result.error());
      const bool is_shard = !result->value("shard", Json()).is_null();
      if (is_shard) AcceptInSplitLogs(request.accepted_doubts, *result);
      (is_shard ? shards : others).push_back({file, std::move(*result)});
    }
    const auto is_check = [](const ResultFile& one) { return one.json.at("format") == kCheckFormat; };
    for (const ResultFile& other : others) {
      current_file = other.path;
      const bool is_alone = shards.empty() && std::ranges::count_if(others, is_check) == 1;
      if (is_check(other) && !is_alone && !other.json.contains("drives") &&
          std::ranges::any_of(ListField(other.json, "checks"),
                              [](const Json& one) { return one.at("name").is_null(); })) {
        return InputError(other.path, "this is the result of a whole check, which cannot be merged with another file",
                          "give it alone, or run each part with --shard I/N");
      }
    }
    if (!shards.empty()) {
      Expected<Json> whole = MergeShards(shards, !request.base_coverage.empty(), current_file);
      if (!whole) return tl::make_unexpected(whole.error());
      whole->at("required").get_to(required_);
      (*whole)["format"] = kCheckFormat;
      others.insert(others.begin(), {shards.front().path, std::move(*whole)});
    }
    for (const ResultFile& other : others) {
      current_file = other.path;
      if (const Expected<void> added = Add(other); !added) return tl::make_unexpected(added.error());
    }
    return AddGaps(request).map([&] {
      return MergedResults{MergedDocument(checks_, unseen_, exercised_, comparisons_), std::move(origins_),
                           failing_doubts_};
    });
  }

  std::string current_file;

 private:
  [[nodiscard]] Expected<void> Add(const ResultFile& result) {
    const Json& json = result.json;
    const std::string verb = json.contains("drives") ? "drive" : VerbOf(json.at("format"));
    const std::size_t known_count = origins_.size();
    if (json.at("format") == kCheckFormat) {
      AddChecks(result, verb);
    } else {
      for (const Json& one : json.value("diffs", Json::array({json}))) AddComparison(result.path, verb, one);
    }
    for (std::size_t i = known_count; i < origins_.size(); ++i) {
      const ResultOrigin& origin = origins_[i];
      const std::size_t first = first_origins_.try_emplace({origin.verb, origin.name}, i).first->second;
      if (first >= known_count || origin.name.empty()) continue;
      return InputError(
          result.path,
          "the results overlap: " + origins_[first].file + " has the " + origin.verb + " " + origin.name + " too",
          "give each result once");
    }
    return {};
  }

  void AddFailingDoubts(const Json& result) {
    for (const trace::Doubt& doubt : report::ReadDoubts(result)) {
      if (doubt.prevents_pass(true)) failing_doubts_.insert(doubt.code);
    }
  }

  void AddChecks(const ResultFile& result, const std::string& verb) {
    for (const Json& check : ListField(result.json, "checks")) {
      origins_.push_back(OriginOf(result.path, verb, check, checks_.size()));
      checks_.push_back(check);
      if (check.at("verdict") == "inconclusive") AddFailingDoubts(check);
    }
    for (const Json& entry : ListField(result.json, "unseen")) unseen_.push_back(entry);
    if (const Json& exercised = result.json.at("exercised"); !exercised.is_null()) {
      if (exercised_.is_null()) exercised_ = Json::array();
      for (const Json& of_spec : exercised) exercised_.push_back(of_spec);
    }
    for (const Json& one : result.json.value("comparisons", Json::array()))
      AddComparison(TextField(one, "file"), TextField(one, "verb"), one);
  }

  void AddComparison(const std::string& file, const std::string& verb, const Json& result) {
    origins_.push_back(OriginOf(file, verb, result, comparisons_.size()));
    if (result.at("exit") == 2) AddFailingDoubts(result);
    comparisons_.push_back({{"verb", verb},
                            {"name", result.value("name", Json())},
                            {"file", file},
                            {"inputs", result.value("inputs", Json())},
                            {"exit", CountField(result, "exit")},
                            {"summary", TextField(result, "summary")},
                            {"text", TextField(result, "text")},
                            {"doubts", report::ListOf(report::ReadDoubts(result), report::DoubtToJson)}});
  }

  [[nodiscard]] Expected<void> AddGaps(const MergeRequest& request) {
    std::vector<report::TraceCoverage> all;
    std::vector<report::TraceCoverage> required;
    for (const Json& check : checks_) {
      all.push_back(TraceCoverageOf(check));
      if (request.requires_coverage || required_.contains(all.back().name)) required.push_back(all.back());
    }
    std::vector<report::CheckCase> gaps = report::FindUncovered(required);
    if (!request.base_coverage.empty()) {
      const auto lost = report::FindLostCoverage(std::move(all), request.base_coverage);
      if (!lost) return tl::make_unexpected(std::string(kOtherBaseError));
      gaps.insert(gaps.end(), lost->begin(), lost->end());
    }
    const Json results = report::CheckTree(gaps);
    for (const Json& gap : ListField(results, "checks")) checks_.push_back(gap);
    return {};
  }

  Json checks_ = Json::array();
  Json unseen_ = Json::array();
  Json exercised_;
  Json comparisons_ = Json::array();
  std::set<std::string> required_;
  std::set<std::string> failing_doubts_;
  std::vector<ResultOrigin> origins_;
  std::map<std::pair<std::string, std::string>, std::size_t> first_origins_;  // by verb and name
};

// Turns what json_fields.h throws into an error about `file`.
template <typename Read>
auto Guarded(const std::string& file, const Read& read) -> decltype(read()) {
  try {
    return read();
  } catch (const Json::exception& error) {
    return InputError(file, "the result is damaged: " + ProblemText(error), kResultHint);
  } catch (const MalformedResult& error) {
    return InputError(file, "the result is damaged: " + ProblemText(error), kResultHint);
  }
}

}  // namespace

Expected<std::vector<std::string>> FindResultFiles(const std::vector<std::string>& paths) {
  std::vector<std::string> files;
  for (const std::string& path : paths) {
    std::error_code ignored;
    if (!std::filesystem::is_directory(path, ignored)) {
      files.push_back(path);
      continue;
    }
    const Expected<std::vector<std::string>> matches = ExpandGlob(path, "**/*.json");
    if (!matches) return InputError(path, matches.error());
    if (matches->empty()) return InputError(path, "the folder has no file *.json", kResultHint);
    files.insert(files.end(), matches->begin(), matches->end());
  }
  return files;
}

Expected<MergedResults> MergeResults(const std::vector<std::string>& files, const MergeRequest& request) {
  ResultMerger merger;
  return Guarded(merger.current_file, [&] { return merger.Merge(files, request); });
}

std::string WithWeighedDoubts(const std::string& json, const std::vector<StaleResult>& stale,
                              const std::vector<std::string>& accepted_codes) {
  std::map<std::pair<bool, std::size_t>, trace::Doubts> found;  // by whether it is a comparison, and its index
  for (const auto& [origin, message] : stale) {
    found[{origin.verb == "diff" || origin.verb == "bench", origin.index}].push_back(
        trace::Doubt(trace::DoubtKind::kOtherSources, message).WithCure("run `kelpie " + origin.verb + "` again"));
  }
  Json root = Json::parse(json);
  Json comparisons = root.value("comparisons", Json::array());
  Json& checks = root.at("checks");
  for (std::size_t i = 0; i < checks.size(); ++i) WeighSavedCheck(found[{false, i}], accepted_codes, checks[i]);
  for (std::size_t i = 0; i < comparisons.size(); ++i)
    WeighSavedComparison(found[{true, i}], accepted_codes, comparisons[i]);
  return MergedDocument(checks, root.at("unseen"), root.at("exercised"), comparisons);
}

Expected<std::vector<report::TraceCoverage>> ReadTraceCoverage(const std::string& file) {
  return Guarded(file, [&]() -> Expected<std::vector<report::TraceCoverage>> {
    const Expected<Json> result = ReadResult(file);
    if (!result) return tl::make_unexpected(result.error());
    if (result->value("checks", Json::array()).empty() || !result->at("shard").is_null())
      return InputError(file, "this is not the result of a whole check",
                        "for shards, give what `kelpie report --json` prints");
    std::vector<report::TraceCoverage> traces;
    for (const Json& check : ListField(*result, "checks")) traces.push_back(TraceCoverageOf(check));
    return traces;
  });
}

}  // namespace kelpie::ci
