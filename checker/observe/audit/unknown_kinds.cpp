#include "checker/observe/audit/unknown_kinds.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "checker/observe/audit/field_reads.h"
#include "checker/observe/audit/line_pattern.h"
#include "trace/value/text.h"

namespace kelpie::observe {

namespace {

using KindEntry = KindList::Entry;
using LineTests = std::vector<LineTest>;

bool IsEarlierKind(const LineKind& a, const LineKind& b) { return std::tie(a.file, a.line) < std::tie(b.file, b.line); }

bool IsEarlierEntry(const KindEntry& a, const KindEntry& b) {
  return a.run != b.run ? a.run < b.run : IsEarlierKind(*a.first, *b.first);
}

// Null: the tests hold for none of them.
const LineKind* FindCovered(const LineTests& tests, const std::vector<const LineKind*>& kinds) {
  const auto found = std::ranges::find_if(kinds, [&](const LineKind* kind) {
    return std::ranges::all_of(tests, [&](const LineTest& test) { return test.Holds(kind->fields); });
  });
  return found != kinds.end() && !tests.empty() ? *found : nullptr;
}

std::string PlaceOfKind(const LineKind& kind) {
  return kind.file.substr(kind.file.rfind('/') + 1) + ":" + std::to_string(kind.line);
}

// Sorts the entries by their first lines, and joins those that are listed alike.
std::vector<KindEntry> JoinEntries(std::vector<KindEntry> entries) {
  std::ranges::stable_sort(entries, IsEarlierEntry);
  std::vector<KindEntry> joined;
  std::map<std::pair<LineTests, std::string>, std::size_t> places;
  for (KindEntry& entry : entries) {
    const auto [place, is_new] =
        places.try_emplace({entry.tests.empty() ? entry.first->tests : entry.tests,
                            entry.resemblance.is_weak && !entry.tests.empty() ? "" : entry.resemblance.reason},
                           joined.size());
    if (is_new) {
      joined.push_back(std::move(entry));
    } else {
      joined[place->second].count += entry.count;
    }
  }
  return joined;
}

// How many kinds must differ only in this word to show that it is a name. It may also be what happened.
std::size_t CountOfNamesMin(const std::string& word, const std::string& before) {
  constexpr std::size_t kForPath = 2;
  constexpr std::size_t kAfterIntroduction = 5;
  constexpr std::size_t kElsewhere = 25;
  constexpr std::string_view kIntroductions = " for by from to of as at in on named user host client table key file ";
  const bool is_introduced = kIntroductions.find(" " + PlainName(before) + " ") != std::string_view::npos;
  if (std::ranges::count(word, '/') > 2) return kForPath;
  return is_introduced ? kAfterIntroduction : kElsewhere;
}

// The test with one word as a value, for each word that has enough others around it; each with its CountOfNamesMin.
std::vector<std::pair<LineTest, std::size_t>> WiderTests(const LineTest& test) {
  constexpr std::ptrdiff_t kWordsMin = 3;
  const std::string& pattern = test.pattern;
  std::vector<std::pair<std::size_t, std::size_t>> words;  // the begin and the size of each
  for (std::size_t begin = 1; begin < pattern.size();) {
    const std::size_t end = std::min(pattern.find(' ', begin), pattern.size() - (pattern.ends_with('$') ? 1 : 0));
    const std::string word = pattern.substr(begin, std::max(begin, end) - begin);
    if (word.find(R"(\s)") == std::string::npos && word.find(".*") == std::string::npos && word != R"(\S+)" &&
        std::ranges::any_of(word, trace::IsLetter))
      words.emplace_back(begin, word.size());
    begin = std::max(begin, end) + 1;
  }
  std::vector<std::pair<LineTest, std::size_t>> wider;
  std::string before;
  for (std::size_t i = 0; std::ssize(words) >= kWordsMin && i < words.size(); ++i) {
    const auto [begin, size] = words[i];
    const bool follows_word = i > 0 && words[i - 1].first + words[i - 1].second + 1 == begin;
    std::string word = pattern.substr(begin, size);
    wider.emplace_back(LineTest{test.field, std::string(pattern).replace(begin, size, R"(\S+)")},
                       CountOfNamesMin(word, follows_word ? before : ""));
    before = std::move(word);
  }
  return wider;
}

// A name without digits looks like a word, until many kinds differ in nothing else. Returns whether it changed one.
bool WidenNames(std::vector<KindEntry>& entries, const std::vector<const LineKind*>& kept) {
  std::map<std::pair<LineTest, std::size_t>, std::set<LineTest>> narrower;
  for (const KindEntry& entry : entries) {
    if (entry.tests.size() != 1) continue;
    for (auto& wider : WiderTests(entry.tests.front())) narrower[std::move(wider)].insert(entry.tests.front());
  }
  std::map<LineTest, LineTest> replaced;
  for (const auto& [wider, tests] : narrower) {
    if (tests.size() < wider.second || FindCovered({wider.first}, kept) != nullptr) continue;
    for (const LineTest& test : tests) replaced.emplace(test, wider.first);
  }
  for (KindEntry& entry : entries) {
    const auto wider = entry.tests.size() == 1 ? replaced.find(entry.tests.front()) : replaced.end();
    if (wider != replaced.end()) entry.tests = {wider->second};
  }
  return !replaced.empty();
}

std::set<std::string> NamesAmong(std::set<std::string> values) {
  std::erase_if(values,
                [](const std::string& one) { return one.size() < 2 || std::ranges::none_of(one, trace::IsLetter); });
  return values;
}

// The longest of the values that the first line of the kind has. Empty if it has none.
std::string FindReadValue(const LineKind& kind, const std::set<std::string>& values) {
  std::string longest;
  for (const LineField& field : kind.fields.all) {
    for (std::string& word : WordsAndValuesOf(field.text)) {
      if (word.size() > longest.size() && values.contains(word)) longest = std::move(word);
    }
  }
  return longest;
}

bool IsOfTrouble(const LineKind& kind) {
  return std::ranges::any_of(kind.fields.all, [&](const LineField& field) {
    if (IsLevelField(field.name)) return IsLevelOfTrouble(field.text);
    return kind.fields.is_text && field.name == "text" && PatternOfText(field.text, {}).is_of_trouble;
  });
}

void SuspectNewKinds(const std::set<std::string>& values, std::vector<KindEntry>& entries) {
  for (KindEntry& entry : entries) {
    if (!entry.resemblance.reason.empty()) continue;
    if (const std::string value = FindReadValue(*entry.first, values); !value.empty()) {
      entry.resemblance = {.reason = "it is new, and rules have read its value " + value, .is_weak = true};
    } else if (IsOfTrouble(*entry.first)) {
      entry.resemblance = {.reason = "it is a new warning or error", .is_weak = true};
    }
  }
}

// The sentence that tells the kind. Null: a label does, or several fields.
const LineField* SentenceOfKind(const LineKind& kind) {
  const LineField* const field = kind.tests.size() == 1 ? kind.fields.Find(kind.tests.front().field) : nullptr;
  return field != nullptr && field->text.find_first_of(" \t") != std::string::npos ? field : nullptr;
}

// The test of entries that differ only in names and codes. Empty if it would not hold for all of them.
LineTests TestOfSentences(const std::vector<KindEntry*>& entries, const std::set<std::string>& names, KeptCodes kept) {
  const LineKind& first = *entries.front()->first;
  std::set<std::string> label_keys;
  AddLabelKeys(first.tests.front().pattern, label_keys);
  std::vector<std::string_view> texts;
  texts.reserve(entries.size());
  for (const KindEntry* const entry : entries) texts.emplace_back(SentenceOfKind(*entry->first)->text);
  TextPatterns patterns = PatternOfTexts(texts, label_keys, names, kept);
  const bool is_literal = !patterns.has_values && !first.tests.front().literal.empty();
  const LineTest test =
      is_literal ? first.tests.front() : LineTest{first.tests.front().field, std::move(patterns.whole)};
  const auto holds = [&](const KindEntry* entry) { return test.Holds(entry->first->fields); };
  return std::ranges::all_of(entries, holds) ? LineTests{test} : LineTests();
}

// Makes values of the names that rules have read. Returns the entries with a sentence, by their new tests.
std::map<LineTests, std::vector<KindEntry*>> GroupSentences(const std::set<std::string>& names,
                                                            std::vector<KindEntry>& entries) {
  std::map<LineTests, std::vector<KindEntry*>> groups;
  for (KindEntry& entry : entries) {
    LineTests tests =
        SentenceOfKind(*entry.first) != nullptr ? TestOfSentences({&entry}, names, KeptCodes::kNone) : LineTests();
    if (tests.empty()) continue;
    entry.tests = tests;
    groups[std::move(tests)].push_back(&entry);
  }
  return groups;
}

// A code that has never varied stays in the pattern, so that a run with another one is refused.
void KeepConstantCodes(const std::vector<KindEntry*>& group, const std::set<std::string>& names,
                       const std::vector<const LineKind*>& steps) {
  constexpr std::uint64_t kLinesOfNumberMin = 5;  // in fewer, it may be the same by chance
  std::uint64_t count = 0;
  for (const KindEntry* const entry : group) count += entry->count;
  const LineTests tests =
      TestOfSentences(group, names, count >= kLinesOfNumberMin ? KeptCodes::kAll : KeptCodes::kWords);
  if (tests.empty() || FindCovered(tests, steps) != nullptr) return;
  for (KindEntry* const entry : group) entry->tests = tests;
}

void SuspectFormsOfSteps(const std::vector<const LineKind*>& steps, const std::set<std::string>& names,
                         std::vector<KindEntry>& entries) {
  std::map<MessageForm, const LineKind*> forms;
  for (const LineKind* const step : steps) {
    if (const LineField* const sentence = SentenceOfKind(*step))
      forms.emplace(FormOfMessage(sentence->text, names), step);
  }
  for (KindEntry& entry : entries) {
    const LineField* const sentence = SentenceOfKind(*entry.first);
    if (sentence == nullptr || !entry.resemblance.reason.empty()) continue;
    const MessageForm form = FormOfMessage(sentence->text, names);
    const auto alike = std::ranges::find_if(forms, [&](const auto& one) { return HasFormOfStep(form, one.first); });
    if (alike == forms.end()) continue;
    const LineKind& step = *alike->second;
    entry.resemblance = step.rule < entry.first->misses.size() ? entry.first->misses[step.rule] : Resemblance();
    entry.resemblance.reason = "it has a name that rules read, and the form of the step at " + PlaceOfKind(step);
    entry.resemblance.is_weak = true;
  }
}

bool IsForDebugging(const LineTest& source) {
  const std::string text = trace::LowerCase(source.pattern);
  return text.find("debug") != std::string::npos || text.find("trace") != std::string::npos;
}

// A level or logger that has several kinds of line probably has more, which only other runs show. If it writes about
// what the rules read, one of those may be a step.
std::vector<KindList::Condition> ChooseConditions(const std::vector<KindEntry>& entries,
                                                  std::vector<const LineKind*> kept,
                                                  const std::set<std::string>& values) {
  constexpr std::size_t kDigitsByChanceMax = 2;
  std::map<LineTest, std::set<LineTests>> sources;
  for (const KindEntry& entry : entries) {
    const std::string value = FindReadValue(*entry.first, values);
    if (value.size() > kDigitsByChanceMax || std::ranges::any_of(value, trace::IsLetter)) kept.push_back(entry.first);
    for (const LineTest& source : entry.first->sources) sources[source].insert(entry.tests);
  }
  std::erase_if(sources, [&](const auto& source) {
    return (source.second.size() < 2 && !IsForDebugging(source.first)) || FindCovered({source.first}, kept) != nullptr;
  });
  std::vector<KindList::Condition> conditions;
  std::set<LineTests> chosen;
  for (const KindEntry& entry : entries) {
    const LineTests& own = entry.first->sources;
    const auto source = std::ranges::find_if(own, [&](const LineTest& one) { return sources.contains(one); });
    LineTests tests = source != own.end() ? LineTests{*source} : entry.tests;
    if (!tests.empty() && chosen.insert(tests).second) conditions.push_back({std::move(tests), source != own.end()});
  }
  std::ranges::stable_sort(conditions, std::greater<>(), &KindList::Condition::is_of_source);
  return conditions;
}

// A test that also has the end of the sentence, such as a printed record. Empty if even that holds for a step.
LineTests NarrowerTests(const LineKind& kind, const std::set<std::string>& names,
                        const std::vector<const LineKind*>& steps) {
  const LineField* const sentence = SentenceOfKind(kind);
  if (sentence == nullptr) return {};
  const LineTests tests = {{sentence->expression, PatternOfWholeText(sentence->text, names)}};
  return tests.front().Holds(kind.fields) && FindCovered(tests, steps) == nullptr ? tests : LineTests();
}

// Gives a reason to each entry whose condition would hide a step, or a line that resembles one.
void SuspectCoveringEntries(const std::vector<const LineKind*>& steps, const std::set<std::string>& names,
                            std::vector<KindEntry>& entries) {
  std::vector<const LineKind*> resembling;
  for (const KindEntry& entry : entries) {
    if (!entry.resemblance.reason.empty()) resembling.push_back(entry.first);
  }
  for (KindEntry& entry : entries) {
    const bool has_good_reason = !entry.resemblance.reason.empty() && !entry.resemblance.is_weak;
    if (const LineKind* const step = FindCovered(entry.tests, steps)) {
      entry.tests = NarrowerTests(*entry.first, names, steps);
      if (has_good_reason) continue;
      const std::vector<Resemblance>& misses = entry.first->misses;
      entry.resemblance = step->rule < misses.size() ? misses[step->rule] : Resemblance();
      entry.resemblance.reason = "a rule takes " + PlaceOfKind(*step) + ", which is of the same kind";
    } else if (const LineKind* const near =
                   entry.resemblance.reason.empty() ? FindCovered(entry.tests, resembling) : nullptr) {
      entry.resemblance = {.reason = "it is of the same kind as " + PlaceOfKind(*near), .is_weak = true};
    }
  }
}

}  // namespace

void UnknownKinds::Add(const std::shared_ptr<const LineKind>& kind, LinePlace place, std::uint64_t index) {
  ++count;
  auto first = first_lines.find(place.path);
  if (first == first_lines.end()) first = first_lines.emplace(place.path, First{place.line, index}).first;
  first->second = {std::min(first->second.line, place.line), std::min(first->second.index, index)};
  if (kind) ++kinds.try_emplace(kind->Key(), Counted{kind}).first->second.count;
}

void UnknownKinds::operator+=(const UnknownKinds& other) {
  count += other.count;
  for (const auto& [file, added] : other.first_lines) {
    First& first = first_lines.try_emplace(file, added).first->second;
    first = {std::min(first.line, added.line), std::min(first.index, added.index)};
  }
  for (const auto& [key, added] : other.kinds) {
    Counted& known = kinds.try_emplace(key, Counted{added.kind}).first->second;
    if (IsEarlierKind(*added.kind, *known.kind)) known.kind = added.kind;
    known.count += added.count;
  }
  for (const auto& [key, added] : other.steps) {
    std::shared_ptr<const LineKind>& known = steps.try_emplace(key, added).first->second;
    if (IsEarlierKind(*added, *known)) known = added;
  }
  values.insert(other.values.begin(), other.values.end());
}

void UnknownKinds::ResetCounts() {
  count = 0;
  for (auto& [key, known] : kinds) known.count = 0;
}

KindList ListKinds(std::span<const UnknownKinds* const> runs, bool is_addition) {
  KindList list;
  std::vector<KindEntry> entries;
  std::map<std::string, const LineKind*> steps;
  std::set<std::string> values;
  for (std::size_t run = 0; run < runs.size(); ++run) {
    values.insert(runs[run]->values.begin(), runs[run]->values.end());
    std::uint64_t listed_count = 0;
    for (const auto& [key, known] : runs[run]->kinds) {
      entries.push_back(
          {known.kind->tests, known.kind.get(), run, std::max<std::uint64_t>(known.count, 1), known.kind->resemblance});
      listed_count += known.count;
    }
    list.unlisted_count += runs[run]->count - listed_count;
    for (const auto& [key, step] : runs[run]->steps) steps.emplace(key, step.get());
  }
  std::vector<const LineKind*> kept;
  kept.reserve(steps.size());
  for (const auto& [key, step] : steps) kept.push_back(step);
  std::ranges::stable_sort(kept, [](const LineKind* a, const LineKind* b) { return IsEarlierKind(*a, *b); });
  std::ranges::stable_sort(entries, IsEarlierEntry);
  const std::set<std::string> names = NamesAmong(values);
  const std::map<LineTests, std::vector<KindEntry*>> groups = GroupSentences(names, entries);
  SuspectFormsOfSteps(kept, names, entries);
  if (is_addition) SuspectNewKinds(values, entries);
  SuspectCoveringEntries(kept, names, entries);
  for (const auto& [tests, group] : groups) KeepConstantCodes(group, names, kept);
  for (KindEntry& entry : entries) {
    if (!entry.resemblance.reason.empty()) kept.push_back(entry.first);
    (entry.resemblance.reason.empty() ? list.others : list.probable).push_back(std::move(entry));
  }
  while (WidenNames(list.others, kept)) {
  }
  list.conditions = ChooseConditions(list.others, kept, values);
  list.others = JoinEntries(std::move(list.others));
  list.probable = JoinEntries(std::move(list.probable));
  std::ranges::stable_sort(list.probable, {}, [](const KindEntry& entry) { return entry.resemblance.is_weak; });
  return list;
}

}  // namespace kelpie::observe
