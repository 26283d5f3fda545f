#include "checker/init/proposal/names.h"

#include <algorithm>
#include <array>
#include <unordered_map>

#include "trace/value/text.h"

namespace kelpie::init {

namespace {

bool IsVowel(char c) { return std::string_view("aeiou").find(c) != std::string_view::npos; }

// Each row lists words that logs and specifications use for the same thing.
constexpr std::array kSynonyms = {
    " acquire lock grant obtain take took ",
    " release unlock free ",
    " write wrote put set store update ",
    " read get load fetch lookup ",
    " delete remove del erase ",
    " add insert ",
    " send sent emit transmit ",
    " receive recv rcv deliver handle take took ",
    " enqueue push produce ",
    " dequeue pop consume ",
    " start begin open ",
    " stop end finish close done complete ",
    " abort rollback cancel ",
    " reserve hold book ",
    " pay paid ",
    " cas swap ",
    " become became ",
    " reply response respond answer ",
    " from src source sender snd ",
    " to dst dest destination target receiver rcv recipient ",
    " node server host replica nid member ",
    " client process proc pid thread self user ",
    " amount count quantity qty ",
    " role state status ",
};

std::string StemOf(std::string word) {
  for (const std::string_view ending : {"ing", "ed", "s", "e"}) {
    if (word.size() >= ending.size() + 3 && word.ends_with(ending)) word.resize(word.size() - ending.size());
  }
  if (word.size() > 3 && word.back() == word[word.size() - 2]) word.pop_back();
  return word;
}

bool AreSynonyms(const std::string& one_stem, const std::string& other_stem) {
  static const std::vector<std::vector<std::string>> rows = [] {
    std::vector<std::vector<std::string>> stems;
    for (const std::string_view row : kSynonyms) {
      stems.push_back(WordsOf(row));
      for (std::string& word : stems.back()) word = StemOf(word);
    }
    return stems;
  }();
  return std::ranges::any_of(rows, [&](const std::vector<std::string>& row) {
    return std::ranges::count(row, one_stem) > 0 && std::ranges::count(row, other_stem) > 0;
  });
}

// As "msg" abbreviates "message": the same first letter, and then some of its consonants in order.
bool Abbreviates(std::string_view abbreviation, std::string_view word) {
  if (abbreviation.size() < 3 || abbreviation.front() != word.front()) return false;
  std::size_t at = 0;
  for (const char c : abbreviation.substr(1)) {
    at = word.find(c, at + 1);
    if (IsVowel(c) || at == std::string_view::npos) return false;
  }
  return true;
}

int WordSimilarity(const std::string& one, const std::string& other) {
  std::string shorter = StemOf(one);
  std::string longer = StemOf(other);
  if (shorter.size() > longer.size()) std::swap(shorter, longer);
  if (shorter == longer || (shorter == "id" && longer == "ids")) return kSameName;
  if (shorter.size() >= 3 && longer.starts_with(shorter)) return 80;
  return AreSynonyms(shorter, longer) || Abbreviates(shorter, longer) ? 70 : 0;
}

bool IsAcronym(const std::vector<std::string>& one, const std::vector<std::string>& other) {
  return one.size() == 1 && other.size() >= 3 &&
         std::ranges::equal(one.front(), other, [](char c, const std::string& word) { return c == word.front(); });
}

int ComputeSimilarity(std::string_view one, std::string_view other) {
  const std::vector<std::string> words = WordsOf(one);
  std::vector<std::string> unmatched = WordsOf(other);
  if (words.empty() || unmatched.empty()) return 0;
  if (StemOf(trace::Joined(words, "")) == StemOf(trace::Joined(unmatched, ""))) return kSameName;
  if (IsAcronym(words, unmatched) || IsAcronym(unmatched, words)) return 80;
  // The Dice coefficient of the two lists of words.
  const int word_count = static_cast<int>(words.size() + unmatched.size());
  int sum = 0;
  for (const std::string& word : words) {
    const auto similarity = [&](const std::string& candidate) { return WordSimilarity(word, candidate); };
    const auto best = std::ranges::max_element(unmatched, {}, similarity);
    if (best == unmatched.end() || similarity(*best) == 0) continue;
    sum += similarity(*best);
    unmatched.erase(best);
  }
  return std::min(2 * sum / word_count, kSameName - 1);
}

}  // namespace

bool IsWordCharacter(char c) { return trace::IsNameCharacter(c); }

std::vector<std::string> WordsOf(std::string_view name) {
  std::vector<std::string> words;
  bool is_in_word = false;
  for (std::size_t i = 0; i < name.size(); ++i) {
    const char c = name[i];
    if (!IsWordCharacter(c) || c == '_') {
      is_in_word = false;
      continue;
    }
    const bool is_before_lower = i + 1 < name.size() && trace::IsLower(name[i + 1]);
    if (!is_in_word || (trace::IsUpper(c) && (!trace::IsUpper(name[i - 1]) || is_before_lower))) words.emplace_back();
    words.back() += trace::ToLower(c);
    is_in_word = true;
  }
  return words;
}

// Every field of every kind is compared with the same names once for each action.
int Similarity(std::string_view one, std::string_view other) {
  constexpr std::size_t kCachedMax = 50'000;
  thread_local std::unordered_map<std::string, int> cache;
  if (cache.size() == kCachedMax) cache.clear();
  const auto [entry, is_new] = cache.try_emplace(std::to_string(one.size()).append(" ").append(one).append(other));
  if (is_new) entry->second = ComputeSimilarity(one, other);
  return entry->second;
}

bool IsOneOf(std::string_view name, std::initializer_list<std::string_view> list) {
  return std::ranges::count(list, trace::Joined(WordsOf(name), "")) > 0;
}

bool HasWord(std::string_view name, std::initializer_list<std::string_view> list) {
  return std::ranges::any_of(WordsOf(name),
                             [&](const std::string& word) { return std::ranges::count(list, word) > 0; });
}

bool IsNameOfNothing(std::string_view name) {
  return IsOneOf(name, {"nil", "null", "none", "noval", "novalue", "nothing", "missing", "absent", "undefined",
                        "notfound", "bottom"});
}

}  // namespace kelpie::init
