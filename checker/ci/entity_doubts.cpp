#include "checker/ci/entity_doubts.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <tuple>

#include "checker/observe/audit/saved_audit.h"
#include "checker/report/phrases.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::ci {

namespace {

using report::EntityShard;
using trace::DoubtKind;

// A message that may count lines, as in "... (3 such lines) ...".
struct CountingMessage {
  explicit CountingMessage(const std::string& message) : before(message) {
    constexpr std::string_view kNoun = " such line";
    const std::size_t end = message.rfind(kNoun);
    const std::size_t open = end == std::string::npos ? end : message.rfind('(', end);
    if (open == std::string::npos) return;
    count = std::strtoull(message.c_str() + open + 1, nullptr, 10);
    before = message.substr(0, open + 1);
    after = message.substr(end + kNoun.size());
    if (after.starts_with('s')) after.erase(0, 1);
  }

  [[nodiscard]] std::string TextWith(std::uint64_t sum) const {
    return count == 0 ? before : before + report::Counted(sum, "such line") + after;
  }

  std::string before;
  std::uint64_t count = 0;
  std::string after;
};

bool IsInEveryShard(const std::vector<EntityShard>& shards, const trace::Doubt& doubt) {
  return std::ranges::all_of(shards, [&](const EntityShard& one) { return std::ranges::count(one.doubts, doubt) > 0; });
}

// Two rules may begin in one line, and a doubt names only the line.
bool IsUnusedInEveryShard(const std::vector<EntityShard>& shards, const trace::Doubt& doubt) {
  const auto names_rule = [&](const EntityShard& one) {
    return std::ranges::count(one.doubts, doubt.subject, &trace::Doubt::subject) > 0;
  };
  if (!doubt.message.starts_with("no event met")) return std::ranges::all_of(shards, names_rule);
  const auto position = [](const tla::Place& place) { return std::tie(place.file, place.line, place.column); };
  return std::ranges::any_of(shards.front().unused_rules, [&](const tla::Place& rule) {
    return doubt.subject.ends_with(":" + std::to_string(rule.line)) &&
           std::ranges::all_of(shards, [&](const EntityShard& one) {
             return std::ranges::count(one.unused_rules, position(rule), position) > 0;
           });
  });
}

// Each shard reports the first of its own lines of a kind.
class FirstLineDoubts {
 public:
  void Add(const trace::Doubt& doubt) {
    const CountingMessage message(doubt.message);
    const bool is_one_kind = trace::FindDoubtKind(doubt.code) == DoubtKind::kExcludedLine;
    auto& [first, count] =
        kinds_.try_emplace(doubt.code + (is_one_kind ? "" : " " + message.before), doubt, 0).first->second;
    count += std::max<std::uint64_t>(message.count, 1);
    if (std::tie(doubt.place.file, doubt.place.line) < std::tie(first.place.file, first.place.line)) first = doubt;
  }

  void AppendTo(trace::Doubts& doubts) const {
    for (const auto& [kind, known] : kinds_)
      doubts.emplace_back(known.first).message = CountingMessage(known.first.message).TextWith(known.second);
  }

 private:
  std::map<std::string, std::pair<trace::Doubt, std::uint64_t>> kinds_;
};

}  // namespace

trace::Doubts MergeEntityDoubts(const std::vector<EntityShard>& shards, const report::EntityReport& whole, bool is_pass,
                                const std::vector<std::string>& captured_fields) {
  const auto is_captured = [&](const trace::Doubt& doubt) {
    return std::ranges::any_of(captured_fields, [&](const std::string& name) {
      return doubt.message.find("`" + name + "`") != std::string::npos;
    });
  };
  trace::Doubts doubts;
  FirstLineDoubts of_lines;
  std::vector<std::vector<std::string>> audit;
  for (const EntityShard& shard : shards) {
    audit.insert(audit.end(), shard.audit.begin(), shard.audit.end());
    for (const trace::Doubt& doubt : shard.doubts) {
      const std::optional<DoubtKind> kind = trace::FindDoubtKind(doubt.code);
      if (kind == DoubtKind::kAssumedEntity || (kind == DoubtKind::kUnreadField && (!is_pass || is_captured(doubt))))
        continue;
      if (kind == DoubtKind::kUnusedRule) {
        if (is_pass && IsUnusedInEveryShard(shards, doubt)) doubts.push_back(doubt);
      } else if (kind == DoubtKind::kAcceptedCause || kind == DoubtKind::kNeverEqual || IsInEveryShard(shards, doubt)) {
        doubts.push_back(doubt);
      } else if (kind != DoubtKind::kUnusedAcceptance) {
        of_lines.Add(doubt);
      }
    }
  }
  of_lines.AppendTo(doubts);
  observe::ReviseWarnings(audit, doubts);
  if (whole.counts.assumed > 0) doubts.push_back(report::AssumedEntitiesDoubt(whole.counts.assumed));
  report::SortDoubts(doubts);
  return doubts;
}

}  // namespace kelpie::ci
