#include "trace/file/log/line_pairs.h"

#include <algorithm>
#include <array>
#include <set>
#include <span>
#include <utility>

#include "trace/file/log/log_text.h"
#include "trace/file/log/loose_json.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace {

constexpr bool IsWordEnd(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }
constexpr bool IsOpeningBracket(char c) { return c == '(' || c == '[' || c == '{'; }
constexpr bool IsClosingBracket(char c) { return c == ')' || c == ']' || c == '}'; }
constexpr bool IsPrefixEnd(char c) { return c == ':' || c == ']' || c == '|'; }

constexpr auto kIsWordMark = [] {
  std::array<bool, 256> marks{};
  for (std::size_t byte = 0; byte < marks.size(); ++byte) {
    const auto c = static_cast<char>(byte);
    marks[byte] = IsWordEnd(c) || IsOpeningBracket(c) || IsClosingBracket(c) || IsPrefixEnd(c);
  }
  return marks;
}();

std::size_t LogKeySize(std::string_view text) {
  const auto begins = [](char c) { return IsLetter(c) || c == '_' || c == '@'; };
  const auto continues = [&](char c) { return begins(c) || IsDigit(c) || c == '.' || c == '-' || c == '/'; };
  if (text.empty() || !begins(text[0])) return 0;
  return static_cast<std::size_t>(std::ranges::find_if_not(text, continues) - text.begin());
}

// The key of the pair with which the text begins; empty if there is none.
std::string_view PairKey(std::string_view text) {
  const std::size_t size = LogKeySize(text);
  return text.substr(0, text.substr(size).starts_with('=') ? size : 0);
}

// The size of a value in brackets, such as [1, 2] or <<a, b>>; 0 if it is not closed before the next pair.
std::size_t BracketedSize(std::string_view text) {
  if (text.empty() || (!IsOpeningBracket(text[0]) && !text.starts_with("<<"))) return 0;
  int depth = 0;
  for (std::size_t at = 0; at < text.size() && text[at] != '='; ++at) {
    const bool is_angle = text.substr(at).starts_with("<<") || text.substr(at).starts_with(">>");
    if (is_angle) ++at;
    if (IsOpeningBracket(text[at]) || (is_angle && text[at] == '<')) ++depth;
    if ((IsClosingBracket(text[at]) || (is_angle && text[at] == '>')) && --depth == 0) return at + 1;
  }
  return 0;
}

// The size of a value in single quotes; 0 if none begins the text. A quote inside a word is an apostrophe.
std::size_t SingleQuotedSize(std::string_view text) {
  for (std::size_t at = 1; text.starts_with('\'') && at < text.size() && text[at] != '\n'; ++at) {
    if (text[at] == '\\') {
      ++at;
    } else if (text[at] == '\'') {
      const char next = at + 1 < text.size() ? text[at + 1] : ' ';
      if (IsWordEnd(next) || IsClosingBracket(next) || next == ',' || next == ';') return at + 1;
      if (text[at - 1] == '=') break;
    }
  }
  return 0;
}

bool IsJsonLiteral(std::string_view value) {
  return value == "true" || value == "false" || value == "null" || IsJsonNumber(value);
}

bool IsSingleQuoted(std::string_view value) { return !value.empty() && SingleQuotedSize(value) == value.size(); }

void ReadPairValue(const LinePairs::Word& word, int depth_max, std::vector<std::string>& ambiguous, LogField& field) {
  const std::string_view value = word.value;
  if (IsJsonLiteral(value)) return AssignLogLiteral(value, field);
  if (IsSingleQuoted(value)) return AssignLogText(value.substr(1, value.size() - 2), field);
  const bool has_quotes = value.size() > 1 && value.starts_with('"') && value.ends_with('"');
  if (has_quotes || word.has_object) {
    LooseJson loose(value, depth_max, ambiguous);
    if (loose.Read(field) && loose.IsAtEnd()) return;
  }
  AssignLogText(has_quotes ? value.substr(1, value.size() - 2) : value, field);
}

// Of the pairs that end a line of text, the last one with each key outranks the others.
void RankLastPairs(std::span<LogField> pairs) {
  const bool has_repeated_key = HasRepeatedKey(pairs);
  std::set<std::string_view> keys;
  for (std::size_t i = pairs.size(); i-- > 0;) {
    LogField& pair = pairs[i];
    const bool is_last = !has_repeated_key || keys.insert(pair.key).second;
    if (is_last && pair.rank == LogField::Rank::kInText) pair.rank = LogField::Rank::kPlain;
  }
}

}  // namespace

bool IsLogfmt(std::string_view line) { return !PairKey(TrimBlanks(line)).empty(); }

LinePairs::LinePairs(std::string_view line, std::vector<ObjectSpan> objects)
    : line_(line), objects_(std::move(objects)), is_logfmt_(IsLogfmt(line)) {
  constexpr std::size_t kUsualWords = 16;
  words_.reserve(kUsualWords);
  while (at_ < line_.size()) {
    if (IsWordEnd(line_[at_])) {
      ++at_;
    } else {
      words_.push_back(ReadWord());
    }
  }
  if (is_logfmt_) DropSeparators();
}

// In `a=1, b=2` every pair but the last ends with the same mark, which is then no part of the values.
void LinePairs::DropSeparators() {
  if (words_.size() < 2 || words_.back().key.empty()) return;
  const std::span<Word> leading(words_.data(), words_.size() - 1);
  const char mark = line_[words_[0].end - 1];
  const auto has_mark = [mark](const Word& word) { return !word.key.empty() && word.value.ends_with(mark); };
  if ((mark != ',' && mark != ';') || !std::ranges::all_of(leading, has_mark)) return;
  for (Word& word : has_mark(words_.back()) ? std::span(words_) : leading) word.value.remove_suffix(1);
}

void LinePairs::Step(Word& word) {
  const bool is_object = next_object_ < objects_.size() && objects_[next_object_].begin <= at_;
  word.has_object = word.has_object || is_object;
  at_ = is_object ? std::max(objects_[next_object_++].end, at_ + 1) : std::min(at_ + 1, line_.size());
}

bool LinePairs::SkipOrdinary() {
  const std::size_t end = next_object_ < objects_.size() ? objects_[next_object_].begin : line_.size();
  std::size_t at = at_;
  while (at < end && !kIsWordMark[static_cast<unsigned char>(line_[at])]) ++at;
  at_ = at;
  return at < line_.size() && !IsWordEnd(line_[at]);
}

LinePairs::Word LinePairs::ReadWord() {
  Word word{.begin = at_, .key = PairKey(line_.substr(at_))};
  if (!word.key.empty()) {
    at_ += word.key.size() + 1;
    ReadValue(word);
  } else {
    // In text a pair may follow a bracket, as in lock{who=a}, or a prefix, as in INFO:root:who=a.
    for (bool is_done = false; !is_done && SkipOrdinary();) {
      const std::size_t before = at_;
      Step(word);
      if (is_logfmt_ || at_ != before + 1) continue;
      if (IsClosingBracket(line_[before]) && open_brackets_ > 0) --open_brackets_;
      is_done = IsOpeningBracket(line_[before]);
      open_brackets_ += is_done ? 1 : 0;
      is_done = is_done || (IsPrefixEnd(line_[before]) && !PairKey(line_.substr(at_)).empty());
    }
    word.value = line_.substr(word.begin, at_ - word.begin);
  }
  word.end = at_;
  return word;
}

void LinePairs::ReadValue(Word& word) {
  const std::size_t begin = at_;
  if (line_.substr(at_).starts_with('"')) {
    for (++at_; at_ < line_.size() && line_[at_] != '"'; Step(word)) at_ += line_[at_] == '\\' ? 1 : 0;
    word.is_closed = at_ < line_.size();
    if (!word.is_closed && !is_logfmt_) {
      // A stray quote in text must not hide the pairs after it.
      word = {.begin = word.begin};
      at_ = begin + 1;
      return;
    }
  }
  const std::size_t bracketed =
      begin + std::max(BracketedSize(line_.substr(begin)), SingleQuotedSize(line_.substr(begin)));
  while (at_ < bracketed) Step(word);
  for (std::size_t depth = 0; SkipOrdinary();) {
    const std::size_t before = at_;
    if (IsClosingBracket(line_[at_]) && depth == 0 && open_brackets_ > 0) break;
    Step(word);
    if (at_ != before + 1) continue;
    if (IsOpeningBracket(line_[before])) ++depth;
    if (IsClosingBracket(line_[before]) && depth > 0) --depth;
  }
  word.value = line_.substr(begin, at_ - begin);
  const bool has_punctuation = word.value.size() > 1 && (word.value.ends_with(',') || word.value.ends_with(';'));
  if (!is_logfmt_ && has_punctuation && at_ < line_.size()) word.value.remove_suffix(1);
}

const LinePairs::Word* LinePairs::PairAt(std::size_t position) const {
  const auto word = std::ranges::upper_bound(words_, position, {}, &Word::end);
  return word != words_.end() && word->begin <= position && !word->key.empty() ? &*word : nullptr;
}

void LinePairs::AddTo(FieldList& fields, int depth_max, std::vector<std::string>& ambiguous) const {
  using Rank = LogField::Rank;
  std::size_t last_count = 0;  // of the pairs after the last other word
  for (const Word& word : words_) {
    last_count = word.key.empty() ? 0 : last_count + 1;
    if (!word.key.empty()) {
      LogField& field = fields.emplace_back();
      field.key.append(word.key);
      field.rank = word.is_closed ? Rank::kInText : Rank::kDamaged;
      ReadPairValue(word, depth_max, ambiguous, field);
    } else if (is_logfmt_ && LogKeySize(word.value) == word.value.size()) {
      fields.push_back(LiteralField(word.value, "true", Rank::kCopy));
    }
  }
  if (!is_logfmt_ && objects_.empty()) RankLastPairs(std::span(fields).last(last_count));
}

}  // namespace kelpie::trace::file
