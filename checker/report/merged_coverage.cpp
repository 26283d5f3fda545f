#include "checker/report/merged_coverage.h"

#include <algorithm>
#include <array>

#include "checker/report/coverage.h"
#include "checker/report/phrases.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/text.h"

namespace kelpie::report {

namespace {

// `outcomes` is the count that each has beside `evaluated_count`.
template <typename Count, typename KeyOf>
void AddCounts(std::vector<Count>& all, const std::vector<Count>& more, std::uint64_t Count::*outcomes, KeyOf key_of) {
  std::map<decltype(key_of(all.front())), std::size_t> known;
  for (std::size_t i = 0; i < all.size(); ++i) known.emplace(key_of(all[i]), i);
  for (const Count& one : more) {
    const auto [at, is_new] = known.emplace(key_of(one), all.size());
    if (is_new) {
      all.push_back(one);
      continue;
    }
    all[at->second].evaluated_count += one.evaluated_count;
    all[at->second].*outcomes += one.*outcomes;
  }
}

// The file name, and the line and column of the beginning and of the end.
using PlaceKey = std::pair<std::string, std::array<std::uint64_t, 4>>;

PlaceKey KeyOfPlace(const tla::Place& at) {
  return {at.file.substr(at.file.rfind('/') + 1), {at.line, at.column, at.end_line, at.end_column}};
}

// By file name and place: the conditions that the specification has.
std::map<PlaceKey, std::uint32_t> ConditionsByPlace(const MergedCoverage& coverage) {
  std::map<PlaceKey, std::uint32_t> found;
  const auto add = [&](std::uint32_t index) {
    const tla::Span& span = coverage.program->spec->exprs[index].span;
    if (span.is_known()) found.try_emplace(KeyOfPlace(coverage.sources->PlaceAsRead(span)), index);
  };
  for (const eval::TruthCount& truth : coverage.truths) add(truth.expr.index);  // before others at the same place
  for (std::uint32_t index = 0; index < coverage.program->spec->exprs.size(); ++index) add(index);
  return found;
}

void AddEarlier(EarlierCoverage earlier, MergedCoverage& all) {
  const auto conditions = ConditionsByPlace(all);
  const auto locate = [&conditions](auto& counts, const std::vector<tla::Place>& places) {
    for (std::size_t i = 0; i < counts.size(); ++i) {
      const auto known = conditions.find(KeyOfPlace(places[i]));
      if (known != conditions.end()) counts[i].expr = resolve::ExprId{known->second};
    }
    std::erase_if(counts, [](const auto& count) { return !count.expr.is_valid(); });
  };
  locate(earlier.truths, earlier.truth_places);
  locate(earlier.guards, earlier.guard_places);
  all.Add(earlier);
}

}  // namespace

void CoverageCounts::Add(const CoverageCounts& more) {
  trace_count += more.trace_count;
  for (const auto& [action, count] : more.actions) actions[action] += count;
  for (const auto& [pair, count] : more.pairs) pairs[pair] += count;
  AddCounts(truths, more.truths, &eval::TruthCount::held_count, [](const auto& truth) { return truth.expr; });
  AddCounts(guards, more.guards, &refine::GuardCount::false_count,
            [](const auto& guard) { return std::pair(guard.action, guard.expr); });
}

std::vector<MergedCoverage> MergeCoverage(const std::vector<CheckCase>& cases, const OtherCoverage& other) {
  std::vector<MergedCoverage> merged;
  for (const CheckCase& c : cases) {
    if (!c.program || c.result.verdict == refine::Verdict::kBadInput) continue;
    auto same = std::find_if(merged.begin(), merged.end(), [&](const MergedCoverage& one) {
      return one.spec_file == c.spec_file && one.config_file == c.config_file;
    });
    if (same == merged.end()) {
      same = merged.emplace(merged.end());
      same->spec = c.result.spec;
      same->spec_file = c.spec_file;
      same->config_file = c.config_file;
      same->name = c.name;
      same->position = c.position;
      same->program = c.program;
      same->sources = c.sources;
    }
    same->Add({1, c.result.coverage, c.result.pairs, c.result.truths, c.result.guards});
    same->possible_pairs.insert(c.result.possible_pairs.begin(), c.result.possible_pairs.end());
  }
  for (MergedCoverage& one : merged) {
    for (const EarlierCoverage& earlier : other.earlier) {
      if (earlier.spec == one.spec) AddEarlier(earlier, one);
    }
    SortByText(one.truths, *one.program);
    SortByText(one.guards, *one.program);
    const auto known = other.explored.find(one.spec);
    if (known == other.explored.end()) continue;
    one.unseen_pairs.emplace();
    for (const ActionPair& pair : known->second) {
      if (one.possible_pairs.contains(pair) && !one.pairs.contains(pair)) one.unseen_pairs->insert(pair);
    }
  }
  return merged;
}

namespace {

// By the first of the two: which ones never met what it wrote.
std::string UnseenPairsText(const MergedCoverage& coverage) {
  if (!coverage.unseen_pairs) return "";
  std::map<std::string, std::vector<std::string>> by_first;
  for (const auto& [first, second] : *coverage.unseen_pairs) by_first[first].push_back(second);
  std::string out;
  for (const auto& [first, later] : by_first)
    out += "  never met what " + first + " wrote: " + trace::Joined(later) + "\n";
  return out;
}

std::string FalseGuardsText(const MergedCoverage& coverage) {
  std::string out;
  std::size_t false_count = 0;
  for (const refine::GuardCount& guard : coverage.guards) {
    if (guard.false_count > 0) ++false_count;
    if (guard.false_count > 0) continue;
    const tla::Span& span = coverage.program->expr(guard.expr).span;
    out += "  never false:   " + Pad(PlaceText(*coverage.sources, span), 32) + "  " +
           Shorten(OneLine(coverage.sources->TextOf(span)), 64) + "  (" + guard.action + ")\n";
  }
  return out + "  " + std::to_string(false_count) + " of " + std::to_string(coverage.guards.size()) +
         " guards were false at least once\n";
}

}  // namespace

std::string MergedCoverageText(const MergedCoverage& coverage) {
  std::string out = coverage.spec + " over " + Counted(coverage.trace_count, "trace") + "\n";
  for (const auto& [action, count] : coverage.actions) {
    if (count == 0) out += "  never taken:   " + action + "\n";
  }
  return out + UnseenPairsText(coverage) + DeadPlacesText(coverage.truths, *coverage.program, *coverage.sources) +
         FalseGuardsText(coverage);
}

}  // namespace kelpie::report
