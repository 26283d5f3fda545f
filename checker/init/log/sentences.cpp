#include "checker/init/log/sentences.h"

#include <algorithm>
#include <map>
#include <sstream>

#include "checker/init/proposal/names.h"
#include "trace/value/line_template.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kSentencesMax = 200;
constexpr std::size_t kSentenceWordsMax = 40;

using TokenKind = trace::LineToken::Kind;

std::string PatternOf(const trace::LineToken& token) {
  switch (token.kind) {
    case TokenKind::kTime: return "[-.,:\\w]+";
    case TokenKind::kName: return "([-.:\\w]+)";
    case TokenKind::kBare: return "(\\S*)";
    case TokenKind::kEnclosed: return "(.*?)";
    default: break;
  }
  std::string pattern;
  for (const char c : token.text) {
    if (std::string_view("\\^$.|?*+()[]{}").find(c) != std::string_view::npos) pattern += '\\';
    pattern += c;
  }
  return pattern;
}

bool IsFiller(const std::string& word) {
  const bool is_logger = word.find('.') != std::string::npos || word.starts_with("__");
  return is_logger || IsOneOf(word, {"info", "debug", "warn", "warning", "trace", "root", "a", "an", "the", "at", "in",
                                     "of", "for", "by", "to"});
}

// Whether these words, which replace each other, may name different steps. "scanner-a" and "scanner-b" both resemble
// Scan, and so they do not.
bool MayNameSteps(const std::set<std::string>& words, const std::vector<Action>& actions) {
  return std::ranges::any_of(words, [&](const std::string& word) {
    const auto distinguishes = [&](const Action& action) {
      return Similarity(word, action.name) != Similarity(*words.begin(), action.name);
    };
    return (word.size() > 4 && (word.ends_with("ed") || word.ends_with("ing"))) ||
           std::ranges::any_of(actions, distinguishes);
  });
}

}  // namespace

Sentence SentenceOf(std::string_view text, const std::set<std::string>& names) {
  Sentence sentence;
  std::string previous;
  std::string keys;
  const std::vector<trace::LineToken> tokens = trace::TokensOf(text, names);
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const trace::LineToken& token = tokens[i];
    const std::string word(token.text);
    // A date may pad its day with a blank.
    const bool is_padding =
        word == " " && i > 0 && tokens[i - 1].kind == TokenKind::kTime && tokens[i - 1].text[0] > '9';
    if (word != " " || !sentence.pattern.ends_with(" +")) sentence.pattern += is_padding ? " +" : PatternOf(token);
    if (token.is_value()) {
      if (token.kind != TokenKind::kTime) sentence.captures.push_back({word, previous});
      sentence.varies = true;
      previous.clear();
      continue;
    }
    if (token.kind == TokenKind::kMark || IsOneOf(word, {"is", "was", "now"})) continue;
    const bool is_after_word = i > 1 && tokens[i - 1].text == " " && tokens[i - 2].kind != TokenKind::kMark;
    if (previous.empty() && !sentence.captures.empty() && is_after_word) sentence.captures.back().after = word;
    previous = word;
    std::string& list = token.kind == TokenKind::kKey ? keys : sentence.label;
    if (!IsFiller(word)) list.append(list.empty() ? "" : " ").append(word);
  }
  if (sentence.label.empty()) sentence.label = keys;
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
  for (const auto& [gap, words] : fillings) {
    if (words.size() < 2 || gap.second.empty() || std::ranges::includes(names, words) || MayNameSteps(words, actions) ||
        std::ranges::none_of(words, is_frequent))
      continue;
    for (const auto& [other_gap, others] : fillings) {
      if (std::ranges::find_first_of(others, words) != others.end() && !MayNameSteps(others, actions))
        names.insert(others.begin(), others.end());
    }
    return WithVaryingWords(std::move(names), texts, actions);
  }
  return names;
}

}  // namespace kelpie::init
