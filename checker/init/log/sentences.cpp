#include "checker/init/log/sentences.h"

#include <algorithm>
#include <map>
#include <sstream>

#include "checker/init/proposal/names.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kSentencesMax = 200;
constexpr std::size_t kSentenceWordsMax = 40;

bool IsDigitAt(std::string_view text, std::size_t at) { return at < text.size() && text[at] >= '0' && text[at] <= '9'; }

// A word may contain single dots and hyphens, as host names do, and the punctuation of a time.
std::size_t EndOfWord(std::string_view text, std::size_t begin) {
  const bool has_sign = text[begin] == '-' && IsDigitAt(text, begin + 1);
  std::size_t end = begin + (has_sign ? 1 : 0);
  for (bool is_time = false; end < text.size() && IsWordCharacter(text[end]);) {
    if (++end + 1 >= text.size() || !IsWordCharacter(text[end + 1])) continue;
    const bool joins_time =
        IsDigitAt(text, end - 1) && IsDigitAt(text, end + 1) && (text[end] == ':' || (is_time && text[end] == ','));
    is_time = is_time || joins_time;
    if (joins_time || text[end] == '.' || text[end] == '-') ++end;
  }
  return std::max(end, begin + 1);
}

bool IsTimeStamp(const std::string& word) {
  const bool is_date = word.size() >= 10 && word[4] == '-' && word[7] == '-';
  return IsDigitAt(word, 0) && (is_date || word.find(':') == 2 || word.find(',') != std::string::npos);
}

bool IsMarkedAsValue(std::string_view text, std::size_t begin, std::size_t end) {
  if (begin == 0 || !IsWordCharacter(text[begin])) return false;
  const char mark = text[begin - 1];
  return mark == '=' || ((mark == '\'' || mark == '"') && end < text.size() && text[end] == mark);
}

bool MayNameStep(const std::string& word, const std::vector<Action>& actions) {
  return (word.size() > 4 && (word.ends_with("ed") || word.ends_with("ing"))) ||
         std::ranges::any_of(actions, [&](const Action& action) { return Similarity(word, action.name) > 0; });
}

}  // namespace

Sentence SentenceOf(std::string_view text, const std::set<std::string>& names) {
  Sentence sentence;
  std::string previous;
  for (std::size_t at = 0, end = 0; at < text.size(); at = end) {
    end = EndOfWord(text, at);
    const std::string word(text.substr(at, end - at));
    if (word.find_first_of("0123456789") != std::string::npos || names.contains(word) ||
        IsMarkedAsValue(text, at, end)) {
      sentence.pattern += IsTimeStamp(word) ? "[-.,:\\w]+" : "([-.:\\w]+)";
      if (!IsTimeStamp(word)) sentence.captures.push_back({word, previous});
      sentence.varies = true;
      previous.clear();
      continue;
    }
    for (const char c : word) {
      if (std::string_view("\\^$.|?*+()[]{}").find(c) != std::string_view::npos) sentence.pattern += '\\';
      sentence.pattern += c;
    }
    if (!IsWordCharacter(word.front()) || IsOneOf(word, {"is", "was", "now"})) continue;
    if (previous.empty() && !sentence.captures.empty() && text[at - 1] == ' ' && IsWordCharacter(text[at - 2]))
      sentence.captures.back().after = word;
    previous = word;
    if (word.find('.') != std::string::npos || word.starts_with("__")) continue;  // the name of a logger
    if (!IsOneOf(word, {"info", "debug", "warn", "warning", "trace", "root", "a", "an", "the", "at", "in", "of", "for",
                        "by", "to"}))
      sentence.label.append(sentence.label.empty() ? "" : " ").append(word);
  }
  sentence.pattern = "^" + sentence.pattern + "$";
  return sentence;
}

std::set<std::string> WithVaryingWords(std::set<std::string> names, const Column& texts,
                                       const std::vector<Action>& actions) {
  std::set<std::string> labels;
  for (const auto& [line, text] : texts.values) {
    if (text.text().find(' ') != std::string::npos) labels.insert(SentenceOf(text.text(), names).label);
    if (labels.size() > kSentencesMax) return names;
  }
  std::map<std::pair<std::size_t, std::string>, std::set<std::string>> fillings;  // by position and the other words
  for (const std::string& label : labels) {
    std::istringstream words(label);
    std::size_t at = 0;
    std::string word;
    for (std::size_t position = 0; position < kSentenceWordsMax && words >> word; ++position, at += word.size() + 1)
      fillings[{position, std::string(label).erase(at, word.size())}].insert(word);
  }
  // A name occurs in several kinds of sentence. So does a verb, once for each name, but the subject comes first.
  const auto is_frequent = [&](const std::string& word) {
    return std::ranges::count_if(fillings, [&](const auto& one) { return one.second.contains(word); }) > 1;
  };
  const auto is_verb = [&](const std::string& word) { return MayNameStep(word, actions); };
  for (const auto& [gap, words] : fillings) {
    if (words.size() < 2 || gap.second.empty() || std::ranges::includes(names, words) ||
        std::ranges::any_of(words, is_verb) || std::ranges::none_of(words, is_frequent))
      continue;
    for (const auto& [other_gap, others] : fillings) {
      if (std::ranges::find_first_of(others, words) != others.end() && std::ranges::none_of(others, is_verb))
        names.insert(others.begin(), others.end());
    }
    return WithVaryingWords(std::move(names), texts, actions);
  }
  return names;
}

}  // namespace kelpie::init
