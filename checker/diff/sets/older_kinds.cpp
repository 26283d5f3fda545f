#include "checker/diff/sets/older_kinds.h"

#include <algorithm>
#include <sstream>

#include "trace/value/doubt_kind.h"

namespace kelpie::diff {

namespace {

constexpr const char* kContinuationKind = "text that continues a record";

// The words that both namings keep, each followed by a blank.
std::string ConstantWordsOf(std::string kind) {
  std::ranges::replace(kind, '"', ' ');
  std::istringstream words(kind);
  std::string kept;
  for (std::string word; words >> word;) {
    const bool is_constant = word.find_first_of("0123456789=*\\'") == std::string::npos && !word.ends_with("...");
    if (is_constant && word != "like") kept += word + " ";
  }
  return kept;
}

void MergeKind(Measure& measure, const std::string& from, const std::string& to) {
  auto merged = measure.outcomes.extract(from);
  const auto [into, is_new] = measure.outcomes.try_emplace(to, merged.mapped());
  for (std::size_t run = 0; !is_new && run < into->second.values.size(); ++run)
    into->second.values[run] += merged.mapped().values[run];
}

std::vector<std::string> KindsOnlyOf(const Measure& one, const Measure& other) {
  std::vector<std::string> kinds;
  for (const auto& [kind, series] : one.outcomes) {
    if (!other.outcomes.contains(kind) && kind.find('"') != std::string::npos) kinds.push_back(kind);
  }
  return kinds;
}

// Returns whether a name changed.
bool MatchKinds(Measure& base, Measure& head) {
  std::map<std::string, std::string> by_words;  // one kind of the base for those that have the same words
  for (const std::string& kind : KindsOnlyOf(base, head))
    MergeKind(base, kind, by_words.try_emplace(ConstantWordsOf(kind), kind).first->second);
  bool has_changed = false;
  for (const std::string& kind : KindsOnlyOf(head, base)) {
    const std::string words = ConstantWordsOf(kind);
    const auto begins_it = [&](const auto& older) {
      return older.second.find("...") != std::string::npos ? words.starts_with(older.first) : words == older.first;
    };
    const auto longest = std::find_if(by_words.rbegin(), by_words.rend(), begins_it);
    if (longest == by_words.rend()) continue;
    MergeKind(head, kind, longest->second);
    has_changed = true;
  }
  if (!head.outcomes.contains(kContinuationKind)) return has_changed;
  // The base has each line of a stack trace as a kind, or among the lines that lack a field.
  const auto lacking =
      std::ranges::find_if(base.outcomes, [](const auto& one) { return one.first.starts_with("no "); });
  if (lacking != base.outcomes.end()) {
    MergeKind(head, kContinuationKind, lacking->first);
  } else {
    for (const std::string& kind : KindsOnlyOf(base, head)) MergeKind(base, kind, kContinuationKind);
  }
  return true;
}

}  // namespace

void MatchOlderKinds(RunSet& base, RunSet& head) {
  bool has_changed = false;
  for (auto& [key, measure] : head.measures) {
    const auto of_base = base.measures.find(key);
    if (key.kind == MeasureKind::kIgnored && of_base != base.measures.end())
      has_changed = MatchKinds(of_base->second, measure) || has_changed;
  }
  if (!has_changed) return;
  trace::Doubt& note = head.warnings.emplace_back(trace::DoubtKind::kIncompleteReport,
                                                  "the baseline knows ignored lines only by their first two words");
  note.cure = "save the baseline again";
}

}  // namespace kelpie::diff
