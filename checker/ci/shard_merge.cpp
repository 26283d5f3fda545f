#include "checker/ci/shard_merge.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <system_error>

#include "checker/ci/glob.h"
#include "checker/ci/input_file.h"
#include "checker/ci/json_fields.h"
#include "checker/ci/model.h"
#include "checker/report/coverage_json.h"
#include "checker/report/json.h"
#include "checker/report/phrases.h"
#include "checker/report/required_coverage.h"

namespace kelpie::ci {

namespace {

constexpr const char* kResultHint = "expected what `kelpie check --json` prints, or what --save-json writes";
constexpr const char* kSameCheckHint = "run every shard with the same command on the same revision";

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

Expected<Json> ReadResult(const std::string& file) {
  constexpr std::uint64_t kSizeMibMax = 1024;
  const Expected<std::string> text = ReadInputFile(file, kSizeMibMax);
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
  if (format != "kelpie.check/1") {
    return InputError(
        file, format.is_null() ? "there is no field `format`" : "the format is " + report::Shorten(format.dump(), 80),
        kResultHint);
  }
  if (!json.contains("shard"))
    return InputError(file, "an older Kelpie wrote this result, without the explanations", "run the check again");
  if (const Expected<Model> model = ReadModel(*text, SourceRoot("")); !model)
    return InputError(file, "the result is damaged: " + model.error(), kResultHint);
  return json;
}

// `required`: the names of the checks that require coverage. Throws as json_fields.h.
Json WithUncovered(Json checks, bool is_always_required, const std::set<std::string>& required) {
  std::vector<report::TraceCoverage> traces;
  for (const Json& check : checks) {
    if (!is_always_required && !required.contains(TextField(check, "name"))) continue;
    report::TraceCoverage& trace =
        traces.emplace_back(report::TraceCoverage{.name = TextField(check, "name"),
                                                  .spec = TextField(check, "spec"),
                                                  .spec_file = TextField(check, "spec_file"),
                                                  .conforms = check.at("verdict") == "conforms"});
    check.at("coverage").get_to(trace.step_counts);
    check.at("vacuity").at("trivial_invariants").get_to(trace.trivial_invariants);
  }
  const Json gaps = Json::parse(report::CheckJson(report::FindUncovered(traces)));
  for (const Json& gap : ListField(gaps, "checks")) checks.push_back(gap);
  return checks;
}

// NOLINTNEXTLINE(bugprone-exception-escape): clang-tidy takes the default constructor of Json for one that throws
class ShardMerger {
 public:
  // Throws as json_fields.h.
  [[nodiscard]] Expected<void> Add(const std::string& file, const Json& result) {
    const Json& shard = result.at("shard");
    if (shard.is_null()) {
      return InputError(file, "this is the result of a whole check, which cannot be merged with another file",
                        "give it alone, or run each part with --shard I/N");
    }
    if (first_.is_null()) {
      first_ = shard;
      first_file_ = file;
    }
    if (const std::string difference = FindDifference(file, shard); !difference.empty())
      return InputError(file, "the shards come from different checks: " + difference, kSameCheckHint);
    const std::uint64_t index = CountField(shard, "index");
    if (const auto [known, is_new] = file_by_index_.try_emplace(index, file); !is_new) {
      return InputError(file, "the shards overlap: " + known->second + " is shard " + Fraction(index) + " too",
                        "give each shard once");
    }
    if (shard.at("covered") == true && CountField(shard, "count") > 1)
      return InputError(file, "every shard would add the counts of --covered again",
                        "run the shards without --covered");
    AddChecks(result);
    coverage_.Add(result);
    return {};
  }

  [[nodiscard]] Expected<std::string> Finish(bool requires_coverage) {
    if (const std::string missing = MissingShards(); !missing.empty())
      return InputError("kelpie report", missing,
                        "give the result of every shard; a job that failed may have left none");
    Json checks = Json::array();
    Json unseen = Json::array();
    for (const auto& [position, check] : checks_) checks.push_back(check);
    for (const auto& [position, entry] : unseen_) unseen.push_back(entry);
    checks = WithUncovered(std::move(checks), requires_coverage, first_.value("required", std::set<std::string>()));
    return report::CheckDocument(checks, std::move(unseen), coverage_.Finish(), nullptr);
  }

 private:
  [[nodiscard]] std::string Fraction(std::uint64_t index) const {
    return std::to_string(index) + "/" + first_.at("count").dump();
  }

  [[nodiscard]] std::string OptionsDifference(const Json::array_t& own, const Json::array_t& other) const {
    const auto [left, right] = std::ranges::mismatch(own, other);
    const auto text = [](const Json::array_t& all, auto at) { return at == all.end() ? "nothing more" : at->dump(); };
    return "this one ran " + text(own, left) + ", and " + first_file_ + " ran " + text(other, right);
  }

  // Empty if the shard belongs to the same check as the earlier ones.
  std::string FindDifference(const std::string& file, const Json& shard) {
    const auto differs = [&](const char* field) { return shard.at(field) != first_.at(field); };
    const auto both = [&](const char* field, const char* noun) {
      return "this one is from " + report::Counted(CountField(shard, field), noun) + ", and " + first_file_ + " from " +
             std::to_string(CountField(first_, field));
    };
    if (differs("count")) return both("count", "shard");
    if (differs("options")) return OptionsDifference(ListField(shard, "options"), ListField(first_, "options"));
    if (differs("traces")) return both("traces", "trace");
    if (differs("traces_digest")) return "the traces have other names, or another order, than for " + first_file_;
    for (const auto& [path, digest] : shard.at("files").items()) {
      const auto& [known, witness] = digests_.try_emplace(path, digest.get<std::string>(), file).first->second;
      if (known != digest) return std::string(path).append(" has another text than for ").append(witness);
    }
    return "";
  }

  // The positions must be exactly those that --shard selects, or a trace would be lost or counted twice.
  void AddChecks(const Json& result) {
    const Json& shard = result.at("shard");
    const Json::array_t& checks = ListField(result, "checks");
    const std::uint64_t count = CountField(shard, "count");
    const std::uint64_t trace_count = CountField(shard, "traces");
    std::uint64_t next = CountField(shard, "index");
    if (next < 1 || next > count || count > trace_count) throw MalformedResult("`shard` is out of range");
    if (ListField(shard, "positions").size() != checks.size())
      throw MalformedResult("`positions` does not fit `checks`");
    std::map<std::string, std::uint64_t> position_by_trace;
    for (std::size_t i = 0; i < checks.size(); ++i) {
      const auto position = shard.at("positions").at(i).get<std::uint64_t>();
      if (position == next && next <= trace_count) {
        next += count;
      } else if (i == 0 || position != next - count) {
        throw MalformedResult("trace " + std::to_string(position) + " is out of place in this shard");
      }
      checks_.emplace(position, checks[i]);
      position_by_trace.try_emplace(TextField(checks[i], "trace"), position);
    }
    if (next <= trace_count) throw MalformedResult("trace " + std::to_string(next) + " has no check");
    for (const Json& entry : ListField(result, "unseen"))
      unseen_.emplace(position_by_trace[TextField(entry, "trace")], entry);
  }

  [[nodiscard]] std::string MissingShards() const {
    constexpr std::uint64_t kNamedMax = 20;
    const std::uint64_t missing_count = CountField(first_, "count") - file_by_index_.size();
    std::string list;
    for (std::uint64_t index = 1, named = 0; named < std::min(missing_count, kNamedMax); ++index) {
      if (!file_by_index_.contains(index)) list += (named++ > 0 ? ", " : "") + Fraction(index);
    }
    if (missing_count > kNamedMax) list += " and " + std::to_string(missing_count - kNamedMax) + " more";
    if (missing_count == 0) return "";
    return missing_count == 1 ? "shard " + list + " is missing" : "shards " + list + " are missing";
  }

  Json first_;  // the field `shard` of the first result
  std::string first_file_;
  std::map<std::uint64_t, std::string> file_by_index_;
  std::map<std::string, std::pair<std::string, std::string>> digests_;  // by path: the digest, and a result that has it
  std::multimap<std::uint64_t, Json> checks_;                           // by position
  std::multimap<std::uint64_t, Json> unseen_;
  report::ShardCoverageSum coverage_;
};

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

Expected<std::string> MergeResults(const std::vector<std::string>& files, bool requires_coverage) {
  ShardMerger merger;
  std::string current;
  try {
    for (const std::string& file : files) {
      current = file;
      const Expected<Json> result = ReadResult(file);
      if (!result) return tl::make_unexpected(result.error());
      if (files.size() == 1 && result->at("shard").is_null()) {
        return report::CheckDocument(WithUncovered(result->at("checks"), requires_coverage, {}), result->at("unseen"),
                                     result->at("exercised"), nullptr);
      }
      if (const Expected<void> added = merger.Add(file, *result); !added) return tl::make_unexpected(added.error());
    }
    return merger.Finish(requires_coverage);
  } catch (const Json::exception& error) {
    return InputError(current, "the result is damaged: " + ProblemText(error), kResultHint);
  } catch (const MalformedResult& error) {
    return InputError(current, "the result is damaged: " + ProblemText(error), kResultHint);
  }
}

}  // namespace kelpie::ci
