// Coverage in the JSON of `check`: the field `exercised`, what a shard adds to it, and the sum of several shards.
//
//   ShardCoverageSum sum;
//   for (const Json& result : results) sum.Add(result);
//   const Json exercised = sum.Finish();     // what one call with all traces gives
//
// This header includes nlohmann. The readers throw Json::exception if a field is missing or has another type.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "checker/report/json/json_value.h"
#include "checker/report/merged_coverage.h"

namespace kelpie::report {

[[nodiscard]] Json PairsToJson(const std::set<ActionPair>& pairs);
// An element of `exercised`, and its reader.
[[nodiscard]] Json CoverageToJson(const MergedCoverage& coverage);
[[nodiscard]] EarlierCoverage ReadEarlierCoverage(const Json& json);
// An element of `shard.coverage`: what ShardCoverageSum needs to know of the specification.
[[nodiscard]] Json ShardCoverageToJson(const MergedCoverage& coverage);

class ShardCoverageSum {
 public:
  // Takes the whole result of a shard.
  void Add(const Json& result);
  // Null if no shard measured coverage.
  [[nodiscard]] Json Finish();

 private:
  struct OfSpec;

  bool is_measured_ = false;
  std::map<std::string, std::shared_ptr<OfSpec>> specs_;  // by the check's name, specification and model file
};

}  // namespace kelpie::report
