#include "checker/report/doubt_merge.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "checker/report/entity_report.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::report {

namespace {

struct DoubtGroup {
  trace::Doubt first;
  std::uint64_t count = 0;
  std::set<std::size_t> parts = {};
};

// A stored shard may have a code that this version lacks.
trace::DoubtMerge MergeOfDoubt(const trace::Doubt& doubt) {
  const std::optional<trace::DoubtKind> kind = trace::FindDoubtKind(doubt.code);
  return kind ? trace::MergeOf(*kind) : trace::DoubtMerge::kEach;
}

// A doubt that stands for no line gives way to one that does.
auto RankOfDoubt(const trace::Doubt& doubt) {
  return std::tuple_cat(std::tuple(doubt.count == 0), std::tie(doubt.place.file, doubt.place.line, doubt.message));
}

}  // namespace

trace::Doubts MergeDoubts(const std::vector<trace::Doubts>& parts) {
  trace::Doubts merged;
  std::map<std::pair<std::string, std::string>, DoubtGroup> groups;
  for (std::size_t part = 0; part < parts.size(); ++part) {
    for (const trace::Doubt& doubt : parts[part]) {
      if (MergeOfDoubt(doubt) == trace::DoubtMerge::kEach) {
        trace::AddOnce(doubt, merged);
        continue;
      }
      DoubtGroup& group = groups.try_emplace({doubt.code, doubt.key}, DoubtGroup{doubt}).first->second;
      if (RankOfDoubt(doubt) < RankOfDoubt(group.first)) group.first = doubt;
      group.count += doubt.count;
      group.parts.insert(part);
    }
  }
  for (auto& [identity, group] : groups) {
    const trace::DoubtMerge merge = MergeOfDoubt(group.first);
    if (merge == trace::DoubtMerge::kSum) group.first.count = group.count;
    if (merge != trace::DoubtMerge::kAll || group.parts.size() == parts.size()) merged.push_back(group.first);
  }
  SortDoubts(merged);
  return merged;
}

}  // namespace kelpie::report
