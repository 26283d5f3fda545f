#include "checker/diff/sets/older_kinds.h"

#include "checker/stored/ignored_kinds.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::diff {

namespace {

void MergeKind(Measure& measure, const std::string& from, const std::string& to) {
  auto merged = measure.outcomes.extract(from);
  const auto [into, is_new] = measure.outcomes.try_emplace(to, merged.mapped());
  for (std::size_t run = 0; !is_new && run < into->second.values.size(); ++run)
    into->second.values[run] += merged.mapped().values[run];
}

std::set<std::string> KindNamesOf(const Measure& measure) {
  std::set<std::string> names;
  for (const auto& [name, series] : measure.outcomes) names.insert(name);
  return names;
}

}  // namespace

void MatchOlderKinds(RunSet& base, RunSet& head) {
  bool has_changed = false;
  for (auto& [key, measure] : head.measures) {
    const auto of_base = base.measures.find(key);
    if (key.kind != MeasureKind::kIgnored || of_base == base.measures.end()) continue;
    const stored::KindMatch match = stored::MatchIgnoredKinds(KindNamesOf(of_base->second), KindNamesOf(measure));
    for (const auto& [from, to] : match.base) MergeKind(of_base->second, from, to);
    for (const auto& [from, to] : match.head) MergeKind(measure, from, to);
    has_changed = has_changed || match.loses_detail;
  }
  if (!has_changed) return;
  trace::Doubt& note = head.warnings.emplace_back(trace::DoubtKind::kIncompleteReport,
                                                  "the baseline knows ignored lines only by their first two words");
  note.cure = "save the baseline again";
}

}  // namespace kelpie::diff
