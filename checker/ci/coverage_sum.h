// Adds up the field `exercised` of several shards. Private to this library, because it includes nlohmann.
//
//   CoverageSum sum;
//   for (const Json& result : results) sum.Add(result);
//   const Json exercised = sum.Finish();     // what one call with all traces gives
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/ci/json_fields.h"
#include "checker/report/merged_coverage.h"

namespace kelpie::ci {

// clang-tidy takes the default constructor of Json for one that throws.
// NOLINTBEGIN(bugprone-exception-escape)

// The coverage of one specification and model file in one check.
class SpecCoverageSum {
 public:
  // An element of `exercised`, and the element of `shard.coverage` that belongs to it.
  void Add(const Json& coverage, const Json& details);
  [[nodiscard]] Json Finish() const;

 private:
  struct Counts {
    Json json;  // as in the result, with the sums
    tla::Span span;
  };
  struct UntrueDetails {
    std::string text;
    Json actions;
    tla::Span parent;
    tla::Span body;
  };

  [[nodiscard]] tla::Span SpanAt(const Json& place);
  void AddCounts(const Json& one, const char* outcome, Counts& sum);
  void AddGuards(const Json& coverage, const Json& details);
  void AddPairs(const Json& coverage);
  void FinishConditions(Json& coverage) const;
  void FinishGuards(Json& coverage) const;
  void FinishPairs(Json& coverage) const;

  Json first_;  // has the fields that all shards share
  std::uint64_t trace_count_ = 0;
  std::map<std::string, std::uint32_t> file_indexes_;
  std::map<std::string, std::uint64_t> actions_;
  std::map<report::ActionPair, std::uint64_t> pairs_;
  std::optional<std::set<report::ActionPair>> unseen_pairs_;  // in some shard
  std::map<std::uint32_t, Counts> conditions_;                // by expression
  std::map<std::uint32_t, UntrueDetails> untrue_;             // in some shard
  std::vector<Counts> guards_;
  std::map<std::pair<std::string, std::uint32_t>, std::size_t> guard_indexes_;  // by action and expression
  std::map<std::string, std::string> guard_texts_;                              // by place
};

class CoverageSum {
 public:
  // Takes a whole result of a shard. Throws as json_fields.h.
  void Add(const Json& result);
  // Null if no shard measured coverage.
  [[nodiscard]] Json Finish() const;

 private:
  struct Entry {
    std::pair<std::uint64_t, std::size_t> rank{UINT64_MAX, 0};  // its first trace, and its place in that trace's shard
    SpecCoverageSum sum;
  };

  bool is_measured_ = false;
  std::map<std::string, Entry> entries_;
};

// NOLINTEND(bugprone-exception-escape)

}  // namespace kelpie::ci
