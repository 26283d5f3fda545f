#include "checker/report/merged_coverage.h"

#include <algorithm>
#include <array>

#include "checker/report/coverage.h"
#include "checker/report/phrases.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::report {

namespace {

void AddCounts(std::vector<eval::TruthCount>& all, const std::vector<eval::TruthCount>& more) {
  std::map<std::uint32_t, std::size_t> known;
  for (std::size_t i = 0; i < all.size(); ++i) known.emplace(all[i].expr.index, i);
  for (const eval::TruthCount& one : more) {
    const auto [at, is_new] = known.emplace(one.expr.index, all.size());
    if (is_new) {
      all.push_back(one);
      continue;
    }
    all[at->second].evaluated_count += one.evaluated_count;
    all[at->second].held_count += one.held_count;
  }
}

void AddCounts(std::vector<refine::GuardCount>& all, const std::vector<refine::GuardCount>& more) {
  std::map<std::pair<std::string, resolve::ExprId>, std::size_t> known;
  for (std::size_t i = 0; i < all.size(); ++i) known.emplace(std::pair(all[i].action, all[i].expr), i);
  for (const refine::GuardCount& one : more) {
    const auto [at, is_new] = known.emplace(std::pair(one.action, one.expr), all.size());
    if (is_new) {
      all.push_back(one);
      continue;
    }
    all[at->second].evaluated_count += one.evaluated_count;
    all[at->second].false_count += one.false_count;
  }
}

std::string FileNameIn(const std::string& path) { return path.substr(path.rfind('/') + 1); }

using PlaceKey = std::array<std::uint64_t, 4>;  // line and column, of the beginning and of the end

// By file name and place: the conditions that the specification has.
std::map<std::pair<std::string, PlaceKey>, std::uint32_t> ConditionsByPlace(const MergedCoverage& coverage) {
  std::map<std::pair<std::string, PlaceKey>, std::uint32_t> found;
  const auto add = [&](std::uint32_t index) {
    const tla::Span& span = coverage.program->spec->exprs[index].span;
    if (!span.is_known()) return;
    const tla::Place place = coverage.sources->PlaceAsRead(span);
    found.try_emplace({FileNameIn(place.file), PlaceKey{place.line, place.column, place.end_line, place.end_column}},
                      index);
  };
  for (const eval::TruthCount& truth : coverage.truths) add(truth.expr.index);  // before others at the same place
  for (std::uint32_t index = 0; index < coverage.program->spec->exprs.size(); ++index) add(index);
  return found;
}

void AddEarlier(EarlierCoverage earlier, MergedCoverage& all) {
  const auto conditions = ConditionsByPlace(all);
  const auto locate = [&conditions](auto& counts, const std::vector<tla::Place>& places) {
    for (std::size_t i = 0; i < counts.size(); ++i) {
      const tla::Place& at = places[i];
      const PlaceKey key{at.line, at.column, at.end_line, at.end_column};
      const auto known = conditions.find({FileNameIn(at.file), key});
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
  AddCounts(truths, more.truths);
  AddCounts(guards, more.guards);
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
  std::map<std::string, std::string> by_first;
  for (const auto& [first, second] : *coverage.unseen_pairs) {
    std::string& line = by_first[first];
    line += (line.empty() ? "" : ", ") + second;
  }
  std::string out;
  for (const auto& [first, line] : by_first) out += "  never met what " + first + " wrote: " + line + "\n";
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
  std::string out = coverage.spec + " over " + std::to_string(coverage.trace_count) +
                    (coverage.trace_count == 1 ? " trace\n" : " traces\n");
  for (const auto& [action, count] : coverage.actions) {
    if (count == 0) out += "  never taken:   " + action + "\n";
  }
  return out + UnseenPairsText(coverage) + DeadPlacesText(coverage.truths, *coverage.program, *coverage.sources) +
         FalseGuardsText(coverage);
}

}  // namespace kelpie::report
