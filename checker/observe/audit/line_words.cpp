#include "checker/observe/audit/line_words.h"

#include <algorithm>
#include <utility>

#include "trace/value/text.h"

namespace kelpie::observe {

namespace {

bool IsWordByte(char c) { return trace::IsLetter(c) || static_cast<unsigned char>(c) >= 0x80; }

std::string_view WithoutEnding(std::string_view word) {
  constexpr std::size_t kStemLengthMin = 3;
  for (const std::string_view ending : {"ing", "ed", "es", "s", "e"}) {
    if (word.size() >= kStemLengthMin + ending.size() && word.ends_with(ending))
      return word.substr(0, word.size() - ending.size());
  }
  return word;
}

// The literal text of each alternative of a regular expression, with a blank for all else.
class PatternTexts {
 public:
  explicit PatternTexts(std::string_view pattern) : rest_(pattern) {}

  // Reads up to the end of the pattern or of the group.
  std::vector<std::string> Read(std::size_t depth = 0) {
    std::vector<std::string> done;
    std::vector<std::string> open = {""};
    while (!rest_.empty() && !Take(")")) {
      if (Take("|")) {
        done.insert(done.end(), open.begin(), open.end());
        open = {""};
        continue;
      }
      std::vector<std::string> part = depth < kDepthMax && Take("(") ? ReadGroup(depth) : std::vector{ReadAtom()};
      if (Take("?") || Take("*")) part = {" "};
      std::vector<std::string> longer;
      for (const std::string& before : open) {
        for (const std::string& next : part) longer.push_back(before + next);
      }
      longer.resize(std::min(longer.size(), kAlternativesMax));
      open = std::move(longer);
    }
    done.insert(done.end(), open.begin(), open.end());
    done.resize(std::min(done.size(), kAlternativesMax));
    return done;
  }

 private:
  static constexpr std::size_t kAlternativesMax = 32;
  static constexpr std::size_t kDepthMax = 16;

  bool Take(std::string_view text) {
    const bool is_next = rest_.starts_with(text);
    if (is_next) rest_.remove_prefix(text.size());
    return is_next;
  }

  void SkipTo(std::string_view ends) {
    while (!rest_.empty() && ends.find(rest_.front()) == std::string_view::npos)
      rest_.remove_prefix(rest_.size() > 1 && rest_.front() == '\\' ? 2 : 1);
  }

  std::vector<std::string> ReadGroup(std::size_t depth) {
    if (Take("?")) {
      SkipTo(":>)");
      if (!Take(":")) Take(">");
    }
    return Read(depth + 1);
  }

  std::string ReadAtom() {
    const char first = rest_.front();
    rest_.remove_prefix(first == '\\' && rest_.size() > 1 ? 2 : 1);
    if (first == '[' || first == '{') {
      SkipTo(first == '[' ? "]" : "}");
      Take(first == '[' ? "]" : "}");
    }
    return {IsWordByte(first) ? first : ' '};
  }

  std::string_view rest_;
};

}  // namespace

Words WordsOf(std::string_view text) {
  Words words;
  char before = ' ';
  for (const char c : text) {
    if (IsWordByte(c) && (!IsWordByte(before) || (trace::IsUpper(c) && trace::IsLower(before)))) words.emplace_back();
    if (IsWordByte(c)) words.back() += trace::ToLower(c);
    before = c;
  }
  return words;
}

std::vector<Words> WordsOfPattern(std::string_view pattern) {
  std::vector<Words> all;
  for (const std::string& text : PatternTexts(pattern).Read()) {
    Words words = WordsOf(text);
    std::erase_if(words, [](const std::string& word) { return word.size() == 1; });
    if (!words.empty()) all.push_back(std::move(words));
  }
  return all;
}

bool AreSimilarWords(std::string_view a, std::string_view b) {
  constexpr std::size_t kLengthMin = 5;
  if (a.size() < b.size()) std::swap(a, b);
  if (a == b || a.size() < kLengthMin || a.size() > b.size() + 1) return a == b && !a.empty();
  const auto at = static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
  if (a.size() > b.size()) return a.substr(at + 1) == b.substr(at);
  return a.substr(at + 1) == b.substr(at + 1) ||
         (a[at] == b[at + 1] && a[at + 1] == b[at] && a.substr(at + 2) == b.substr(at + 2));
}

bool HasWords(const Words& words, const Words& wanted) {
  constexpr std::size_t kManyWords = 4;
  const auto is_lacked = [&](const std::string& one) {
    return std::ranges::none_of(words, [&](const std::string& word) {
      return AreSimilarWords(word, one) || WithoutEnding(word) == WithoutEnding(one);
    });
  };
  return !wanted.empty() && std::ranges::count_if(wanted, is_lacked) <= (wanted.size() < kManyWords ? 0 : 1);
}

}  // namespace kelpie::observe
