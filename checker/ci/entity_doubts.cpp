#include "checker/ci/entity_doubts.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "checker/observe/audit/saved_audit.h"
#include "checker/report/doubt_merge.h"
#include "checker/report/entity_causes.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::ci {

namespace {

using report::EntityShard;
using trace::DoubtKind;

// Two rules may begin in one line, and a key names only the line.
bool IsUnmetInEveryShard(const std::vector<EntityShard>& shards, const std::string& key) {
  const auto position = [](const tla::Place& place) { return std::tie(place.file, place.line, place.column); };
  return std::ranges::any_of(shards.front().unused_rules, [&](const tla::Place& rule) {
    return observe::KeyOfRule(rule) == key && std::ranges::all_of(shards, [&](const EntityShard& one) {
             return std::ranges::count(one.unused_rules, position(rule), position) > 0;
           });
  });
}

}  // namespace

trace::Doubts MergeAcceptances(std::vector<EntityShard>& shards, std::vector<report::EntityCause>& causes) {
  std::map<std::string, trace::Doubt> listed;  // by the place in the file of --accept
  trace::Doubts unchecked;
  for (EntityShard& shard : shards) {
    // In a stored shard the note may have the code of the advice. One without a key stays as it is.
    std::erase_if(shard.doubts, [&](const trace::Doubt& doubt) {
      const bool is_of_acceptance = doubt.is(DoubtKind::kListedCause) || doubt.is(DoubtKind::kAcceptedCause);
      if (!is_of_acceptance || (doubt.is_note && doubt.key.empty())) return false;
      (doubt.is_note ? listed[doubt.PlaceText()] : unchecked.emplace_back()) = doubt;
      return true;
    });
  }
  for (report::EntityCause& cause : causes) {
    for (const auto& [place, note] : listed) {
      if (report::CoversTitle(note.key, report::TitlesOf(cause))) cause.is_accepted = false;
    }
  }
  trace::Doubts doubts;
  for (const auto& [place, note] : listed) doubts.push_back(report::AcceptCauses(note.key, note.place, causes));
  if (unchecked.empty()) return doubts;
  report::SortDoubts(unchecked);
  std::uint64_t count = 0;
  for (const trace::Doubt& doubt : unchecked) count += doubt.count;
  doubts.push_back(report::UncheckedLinesDoubt(unchecked.front().place, count));
  return doubts;
}

trace::Doubts MergeEntityDoubts(const std::vector<EntityShard>& shards, const report::EntityReport& whole, bool is_pass,
                                const std::vector<std::string>& captured_fields) {
  trace::Doubts doubts;  // every shard reads the whole log, so each has these
  std::vector<trace::Doubts> of_own_lines;
  std::vector<std::vector<std::string>> audit;
  for (const EntityShard& shard : shards) {
    audit.insert(audit.end(), shard.audit.begin(), shard.audit.end());
    trace::Doubts& own = of_own_lines.emplace_back();
    for (const trace::Doubt& doubt : shard.doubts) {
      const auto has_it = [&](const EntityShard& one) { return std::ranges::count(one.doubts, doubt) > 0; };
      (!doubt.is(DoubtKind::kUnusedRule) && std::ranges::all_of(shards, has_it) ? doubts : own).push_back(doubt);
    }
  }
  for (trace::Doubt& doubt : report::MergeDoubts(of_own_lines)) doubts.push_back(std::move(doubt));
  std::erase_if(doubts, [&](const trace::Doubt& doubt) {
    if (doubt.is(DoubtKind::kUnreadField)) return !is_pass || std::ranges::count(captured_fields, doubt.key) > 0;
    if (doubt.is(DoubtKind::kUnusedRule))
      return !is_pass || (doubt.count == 0 && !IsUnmetInEveryShard(shards, doubt.key));
    return doubt.is(DoubtKind::kAssumedEntity);
  });
  observe::ReviseWarnings(audit, doubts);
  if (whole.counts.assumed > 0) doubts.push_back(report::AssumedEntitiesDoubt(whole.counts.assumed));
  report::SortDoubts(doubts);
  return doubts;
}

}  // namespace kelpie::ci
