#include "trace/file/log/line_split.h"

#include <algorithm>
#include <optional>
#include <set>

#include "trace/file/log/log_text.h"
#include "trace/file/log/time_stamp.h"

namespace kelpie::trace::file {

namespace {

using SplitCause = InnerLines::Cause;

// A digit, a capital and a small letter each stand for their kind.
char KindOfCharacter(char c) {
  if (c >= '0' && c <= '9') return '0';
  if (c >= 'A' && c <= 'Z') return 'A';
  return c >= 'a' && c <= 'z' ? 'a' : c;
}

// Where a stamp of the line's own shape recurs, and is followed as the first one is.
std::vector<std::size_t> FindSecondStamps(std::string_view line) {
  constexpr std::size_t kFollowingBytes = 2;
  std::vector<std::size_t> cuts;
  constexpr std::size_t kColonsMin = 4;  // of two times of day
  for (std::size_t count = 0, at = 0; count < kColonsMin; ++count, ++at) {
    at = line.find(':', at);
    if (at == std::string_view::npos) return cuts;
  }
  const std::optional<LeadingStamp> leading = FindLeadingStamp(line);
  if (!leading || leading->end + kFollowingBytes > line.size()) return cuts;
  const std::string_view shape = line.substr(leading->begin, leading->end + kFollowingBytes - leading->begin);
  const std::size_t colon = shape.find(':');
  for (std::size_t at = line.find(':', leading->end + colon); at != std::string_view::npos;
       at = line.find(':', at + 1)) {
    const std::size_t begin = at - colon;
    const bool is_value = line[begin - 1] == '=' || line[begin - 1] == '"' || line[begin - 1] == '\'';
    if (is_value || !std::ranges::equal(line.substr(begin, shape.size()), shape, {}, KindOfCharacter, KindOfCharacter))
      continue;
    const bool has_prefix = begin >= (cuts.empty() ? leading->end : cuts.back()) + leading->begin;
    cuts.push_back(has_prefix ? begin - leading->begin : begin);
    at = begin + shape.size() + colon - 1;
  }
  return cuts;
}

// Cuts before the text that leads up to a key which the pairs since the last cut have too. One key that is repeated
// among other pairs is no such place, because a logger may append a field that the message has mentioned.
LineSplit SplitAtRepeatedKeys(std::string_view line, const LinePairs& pairs) {
  constexpr std::size_t kKeysMax = 16;  // so many are faster without a set, and count as near to a repeated one
  std::vector<std::string_view> keys;
  keys.reserve(kKeysMax);
  std::set<std::string_view> further_keys;
  const auto is_known = [&](std::string_view key) {
    return std::ranges::count(keys, key) > 0 || further_keys.contains(key);
  };
  std::vector<std::size_t> cuts;
  std::size_t pair_end = 0;
  bool is_after_text = false;
  const std::vector<LinePairs::Word>& words = pairs.words();
  for (auto word = words.begin(); word != words.end(); ++word) {
    if (word->key.empty()) {
      is_after_text = true;
      continue;
    }
    if (is_known(word->key)) {
      const auto is_other_known = [&](const LinePairs::Word& later) {
        return later.key != word->key && is_known(later.key);
      };
      const auto last = word + std::min<std::ptrdiff_t>(words.end() - word, kKeysMax);
      if (is_after_text || word->key == words[0].key || std::any_of(word, last, is_other_known)) {
        cuts.push_back(pair_end);
        keys.clear();
        further_keys.clear();
      }
    }
    if (keys.size() == kKeysMax) further_keys.insert(word->key);
    if (keys.size() < kKeysMax) keys.push_back(word->key);
    pair_end = word->end;
    is_after_text = false;
  }
  LineSplit split{SplitCause::kRepeatedKeys, CutLineAt(line, cuts)};
  if (!cuts.empty() && BeginAlike(split.texts[0], split.texts[1])) split.cause = SplitCause::kSecondBeginning;
  return split;
}

}  // namespace

std::vector<std::string_view> CutLineAt(std::string_view line, const std::vector<std::size_t>& cuts) {
  std::vector<std::string_view> texts;
  for (std::size_t i = 0, begin = 0; !cuts.empty() && i <= cuts.size(); ++i) {
    const std::size_t end = i < cuts.size() ? cuts[i] : line.size();
    texts.push_back(TrimBlanks(line.substr(begin, end - begin)));
    begin = end;
  }
  return texts;
}

std::vector<std::string_view> SplitAtLineEnds(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (!TrimBlanks(line).empty()) lines.push_back(line);
  }
  return lines;
}

bool BeginAlike(std::string_view first, std::string_view second) {
  const std::size_t end = first.find_first_of(" =\t");
  const auto without_digits = [](char c) { return c >= '0' && c <= '9' ? '0' : c; };
  return end != std::string_view::npos && end > 0 &&
         std::ranges::equal(first.substr(0, end + 1), second.substr(0, end + 1), {}, without_digits, without_digits);
}

LineSplit SplitLine(std::string_view line, const LinePairs& pairs) {
  if (line.find('\n') != std::string_view::npos) {
    std::vector<std::string_view> lines = SplitAtLineEnds(line);
    if (lines.size() > 1) return {SplitCause::kLineEnds, std::move(lines)};
  }
  if (const std::size_t notice = line.find("message repeated "); notice != std::string_view::npos) {
    constexpr std::string_view kOpening = " times: [";
    if (const std::size_t opening = line.find(kOpening, notice); opening != std::string_view::npos) {
      const std::size_t begin = opening + kOpening.size();
      const std::string_view text = TrimBlanks(line.substr(begin, line.rfind(']') - begin));
      return {SplitCause::kRepetition, {text, text}};
    }
  }
  if (const std::vector<std::size_t> cuts = FindSecondStamps(line); !cuts.empty())
    return {SplitCause::kSecondBeginning, CutLineAt(line, cuts)};
  return SplitAtRepeatedKeys(line, pairs);
}

}  // namespace kelpie::trace::file
