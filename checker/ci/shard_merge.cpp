#include "checker/ci/shard_merge.h"

#include <algorithm>
#include <map>
#include <set>

#include "checker/ci/entity_merge.h"
#include "checker/ci/json_fields.h"
#include "checker/report/json/coverage_json.h"
#include "checker/report/phrases.h"

namespace kelpie::ci {

namespace {

constexpr const char* kSameCheckHint = "run every shard with the same command on the same revision";

// NOLINTNEXTLINE(bugprone-exception-escape): clang-tidy takes the default constructor of Json for one that throws
class ShardMerger {
 public:
  // Throws as json_fields.h.
  [[nodiscard]] Expected<void> Add(const std::string& file, const Json& result) {
    const Json& shard = result.at("shard");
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
    AddChecks(file, result);
    coverage_.Add(result);
    return {};
  }

  [[nodiscard]] Expected<Json> Finish(bool has_base_coverage, std::string& current_file) {
    if (const std::string missing = MissingShards(); !missing.empty())
      return InputError("kelpie report", missing,
                        "give the result of every shard; a job that failed may have left none");
    for (auto& [position, by_index] : parts_) {
      std::vector<ResultFile> parts;
      for (auto& [index, part] : by_index) parts.push_back(std::move(part));
      Expected<Json> whole = MergeEntityChecks(parts, has_base_coverage, current_file);
      if (!whole) return whole;
      checks_.emplace(position, std::move(*whole));
    }
    Json checks = Json::array();
    Json unseen = Json::array();
    for (const auto& [position, check] : checks_) checks.push_back(check);
    for (const auto& [position, entry] : unseen_) unseen.push_back(entry);
    return Json{{"checks", std::move(checks)},
                {"unseen", std::move(unseen)},
                {"exercised", coverage_.Finish()},
                {"required", first_.value("required", std::set<std::string>())}};
  }

 private:
  static std::set<std::uint64_t> SplitOf(const Json& shard) { return shard.value("split", std::set<std::uint64_t>()); }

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
    if (SplitOf(shard) != SplitOf(first_)) return "a mapping defines Entities for only one of this and " + first_file_;
    for (const auto& [path, digest] : shard.at("files").items()) {
      const auto& [known, witness] = digests_.try_emplace(path, digest.get<std::string>(), file).first->second;
      if (digest != known) return std::string(path).append(" has another text than for ").append(witness);
    }
    return "";
  }

  // The positions must be exactly those that --shard selects, or a trace would be lost or counted twice.
  void AddChecks(const std::string& file, const Json& result) {
    const Json& shard = result.at("shard");
    const Json::array_t& checks = ListField(result, "checks");
    const std::uint64_t count = CountField(shard, "count");
    const std::uint64_t index = CountField(shard, "index");
    const std::set<std::uint64_t> split = SplitOf(shard);
    // These two leave out the logs that all shards have.
    const std::uint64_t trace_count = CountField(shard, "traces") - split.size();
    std::uint64_t next = index;
    if (index < 1 || index > count || split.size() > CountField(shard, "traces") ||
        (count > trace_count && split.empty()))
      throw MalformedResult("`shard` is out of range");
    if (ListField(shard, "positions").size() != checks.size())
      throw MalformedResult("`positions` does not fit `checks`");
    std::map<std::string, std::uint64_t> position_by_trace;
    for (std::size_t i = 0; i < checks.size(); ++i) {
      const auto position = shard.at("positions").at(i).get<std::uint64_t>();
      if (split.contains(position) && parts_[position].try_emplace(index, ResultFile{file, checks[i]}).second) continue;
      const std::uint64_t number = position - std::distance(split.begin(), split.lower_bound(position));
      if (number == next && next <= trace_count && !split.contains(position)) {
        next += count;
      } else if (next == index || number != next - count || split.contains(position)) {
        throw MalformedResult("trace " + std::to_string(position) + " is out of place in this shard");
      }
      checks_.emplace(position, checks[i]);
      position_by_trace.try_emplace(TextField(checks[i], "trace"), position);
    }
    if (next <= trace_count) throw MalformedResult("trace " + std::to_string(next) + " has no check");
    for (const std::uint64_t position : split) {
      if (!parts_[position].contains(index))
        throw MalformedResult("trace " + std::to_string(position) + " has no check");
    }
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
  std::map<std::uint64_t, std::map<std::uint64_t, ResultFile>> parts_;  // of split logs, by position and shard
  report::ShardCoverageSum coverage_;
};

}  // namespace

Expected<Json> MergeShards(const std::vector<ResultFile>& shards, bool has_base_coverage, std::string& current_file) {
  ShardMerger merger;
  for (const ResultFile& shard : shards) {
    current_file = shard.path;
    if (const Expected<void> added = merger.Add(shard.path, shard.json); !added)
      return tl::make_unexpected(added.error());
  }
  return merger.Finish(has_base_coverage, current_file);
}

}  // namespace kelpie::ci
