#include "checker/observe/audit/line_pattern.h"

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "checker/eval/modules/text_pattern.h"
#include "checker/observe/audit/field_reads.h"
#include "trace/value/line_template.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::observe {

namespace {

struct PatternPiece {
  enum class Kind : std::uint8_t { kWord, kMark, kBlank, kValue, kTime, kBare, kEnclosed };
  Kind kind = Kind::kWord;
  std::string text;  // of a value that has several parts: empty

  [[nodiscard]] bool is_value() const { return kind == Kind::kValue || kind == Kind::kTime; }
};
using PatternPieces = std::vector<PatternPiece>;
using PieceKind = PatternPiece::Kind;

std::size_t PlaceInNames(std::string_view names, std::string_view name) {
  return names.find(" " + PlainName(name) + " ");
}

// An address such as 127.0.0.1:80 is one value.
void AddValuePiece(PieceKind kind, std::string_view text, PatternPieces& pieces) {
  const auto last = std::ranges::find_if(pieces.rbegin(), pieces.rend(), [](const PatternPiece& piece) {
    return piece.kind != PieceKind::kMark || piece.text.size() > 1;
  });
  if (last == pieces.rend() || !last->is_value()) return pieces.push_back({kind, std::string(text)});
  pieces.erase(last.base(), pieces.end());
  pieces.back() = {std::max(pieces.back().kind, kind), ""};
}

void AddTextPieces(std::string_view text, const std::set<std::string>& label_keys, const std::set<std::string>& names,
                   bool is_inner, PatternPieces& pieces) {
  using Token = trace::LineToken::Kind;
  std::string key;
  for (const trace::LineToken& token : trace::TokensOf(text, names)) {
    if (token.kind == Token::kKey) key = token.text;
    if (token.kind == Token::kBare || token.kind == Token::kEnclosed) {
      const bool has_words =
          label_keys.contains(key) || IsLevelField(key) || IsLoggerField(key) || RankAsMessageField(key) != SIZE_MAX;
      if (has_words && !is_inner) {
        AddTextPieces(token.text, label_keys, names, true, pieces);
      } else {
        pieces.push_back(
            {token.kind == Token::kBare ? PieceKind::kBare : PieceKind::kEnclosed, std::string(token.text)});
      }
    } else if (token.is_value()) {
      AddValuePiece(token.kind == Token::kTime ? PieceKind::kTime : PieceKind::kValue, token.text, pieces);
    } else if (token.text.find_first_not_of(" \t\r") != std::string_view::npos) {
      pieces.push_back({token.kind == Token::kMark ? PieceKind::kMark : PieceKind::kWord, std::string(token.text)});
    } else if (!pieces.empty() && pieces.back().kind == PieceKind::kBlank) {
      pieces.back().text += token.text;
    } else {
      pieces.push_back({PieceKind::kBlank, std::string(token.text)});
    }
  }
}

// `value`: the pattern of one.
std::string PatternOfPieces(std::span<const PatternPiece> pieces, const std::string& value = R"(\S+)") {
  std::string pattern = "^";
  for (std::size_t i = 0; i < pieces.size(); ++i) {
    std::size_t end = i;
    while (end + 1 < pieces.size() && pieces[end].is_value() && pieces[end + 1].kind == PieceKind::kBlank) end += 2;
    // The blanks in a date depend on the day.
    if (const std::size_t count = (end - i) / 2; count > (pieces[i].kind == PieceKind::kTime ? 1U : 2U)) {
      pattern += "(" + value + R"(\s+){)" + std::to_string(count) + "}";
      i = end - 1;
      continue;
    }
    switch (pieces[i].kind) {
      case PieceKind::kBlank: pattern += pieces[i].text == " " ? " " : R"(\s+)"; break;
      case PieceKind::kValue:
      case PieceKind::kTime: pattern += value; break;
      case PieceKind::kBare: pattern += R"(\S*)"; break;
      case PieceKind::kEnclosed: pattern += ".*"; break;
      default: pattern += QuotedPattern(pieces[i].text);
    }
  }
  return pattern;
}

// The size of `pieces` if the line has no level. Redis writes a mark after the time.
std::size_t FindLevelPiece(const PatternPieces& pieces) {
  constexpr std::size_t kWordsBeforeMax = 3;
  std::size_t word_count = 0;
  for (std::size_t i = 0; i + 1 < pieces.size() && word_count <= kWordsBeforeMax; ++i) {
    const std::string& text = pieces[i].text;
    const std::string before = i > 0 && pieces[i - 1].kind < PieceKind::kValue ? pieces[i - 1].text : "";
    const bool stands_out = std::ranges::none_of(text, trace::IsLower) || before == "[" || before == "=";
    if (pieces[i].kind == PieceKind::kWord && stands_out && IsLevelWord(text)) return i;
    const bool is_after_time = i > 1 && before == " " && pieces[i - 2].kind == PieceKind::kTime;
    if (is_after_time && (text == "#" || text == "*" || text == "." || text == "-") && pieces[i + 1].text == " ")
      return i;
    word_count += pieces[i].kind == PieceKind::kWord ? 1 : 0;
  }
  return pieces.size();
}

// A name with dots soon after the level, or else a first word before a colon or in brackets.
std::size_t FindLoggerPiece(const PatternPieces& pieces, std::size_t level) {
  std::vector<std::size_t> words;
  for (std::size_t i = level + 1; i + 1 < pieces.size() && words.size() < 2; ++i) {
    if (pieces[i].kind == PieceKind::kWord) words.push_back(i);
  }
  if (words.empty()) return pieces.size();
  const std::string& behind = pieces[words.front() + 1].text;
  if (behind == "]" && pieces[words.back()].text.find('.') != std::string::npos) return words.back();
  const bool has_dots = pieces[words.front()].text.find('.') != std::string::npos;
  return has_dots || behind == ":" || behind == "]" ? words.front() : pieces.size();
}

// A long message ends in data, and so does one with a printed record.
std::size_t CountConstantPieces(const PatternPieces& pieces) {
  constexpr std::size_t kWordsMax = 16;
  constexpr std::size_t kPiecesMax = 120;
  constexpr std::size_t kWordsBeforeRecordMin = 3;
  std::size_t word_count = 0;
  for (std::size_t i = 0; i < pieces.size(); ++i) {
    word_count += pieces[i].kind == PieceKind::kWord ? 1 : 0;
    if (word_count > kWordsMax || i == kPiecesMax) return i;
    if (pieces[i].text == "{" && word_count >= kWordsBeforeRecordMin) return i + 1;
  }
  return pieces.size();
}

// Up to a line break, or a byte that no pattern can name.
std::string_view ReadablePrefix(std::string_view text) {
  constexpr std::size_t kBytesMax = 2'000;
  std::size_t size = 0;
  while (size < std::min(text.size(), kBytesMax) && text[size] != '\n' && text[size] != '\f') {
    const std::size_t step = trace::FirstCodePoint(text.substr(size)).size_bytes;
    if (step == 0) break;
    size += step;
  }
  return text.substr(0, size);
}

PatternPieces PiecesOfText(std::string_view text, const std::set<std::string>& label_keys,
                           const std::set<std::string>& names) {
  PatternPieces pieces;
  AddTextPieces(ReadablePrefix(text), label_keys, names, false, pieces);
  return pieces;
}

// The place after the level. A line without one has only values and marks before its message.
std::size_t FindMessagePiece(const PatternPieces& pieces) {
  if (const std::size_t level = FindLevelPiece(pieces); level < pieces.size()) return level + 1;
  const auto is_in_message = [](const PatternPiece& piece) {
    return piece.kind == PieceKind::kWord ||
           (piece.kind == PieceKind::kValue && !piece.text.empty() && trace::IsLetter(piece.text.front()));
  };
  return std::ranges::find_if(pieces, is_in_message) - pieces.begin();
}

// Requires: it is a value. A number is no code beside other values, as in a date, nor if it counts or identifies.
bool IsCodePiece(const PatternPieces& pieces, std::size_t at, KeptCodes kept) {
  constexpr std::size_t kWordBytesMax = 24;
  constexpr std::size_t kDigitsMax = 3;
  const std::string& text = pieces[at].text;
  if (text.empty() || text.size() > kWordBytesMax || pieces[at].kind == PieceKind::kTime) return false;
  const auto is_of_word = [](char c) { return trace::IsLetter(c) || c == '_' || c == '-'; };
  if (std::ranges::all_of(text, is_of_word)) return kept != KeptCodes::kNone;
  if (kept != KeptCodes::kAll || text.size() > kDigitsMax || !std::ranges::all_of(text, trace::IsDigit)) return false;
  if (at < 2 || pieces[at - 1].text == "[") return false;
  const std::size_t next = at + (at + 1 < pieces.size() && pieces[at + 1].kind == PieceKind::kBlank ? 2 : 1);
  const std::string behind = next < pieces.size() ? pieces[next].text : "";
  const bool is_beside_value = (pieces[at - 1].kind == PieceKind::kBlank && pieces[at - 2].is_value()) ||
                               (next < pieces.size() && pieces[next].is_value());
  constexpr std::string_view kIdentifiers = " pid port tid thread id fd term epoch index n ";
  constexpr std::string_view kUnits = " ms us ns s sec seconds b kb mb bytes ";
  return !is_beside_value && behind != "%" && PlaceInNames(kUnits, behind) == std::string_view::npos &&
         PlaceInNames(kIdentifiers, pieces[at - 2].text) == std::string_view::npos;
}

// `text`: that of the pieces.
TextPatterns PatternsOfPieces(const PatternPieces& pieces, std::string_view text, bool may_want_digits) {
  const std::span<const PatternPiece> kept = std::span(pieces).first(CountConstantPieces(pieces));
  const bool is_whole = ReadablePrefix(text).size() == text.size() && kept.size() == pieces.size();
  TextPatterns patterns{PatternOfPieces(kept)};
  // With hardly a word of its own, a line of numbers would stand for any short line.
  if (may_want_digits && std::ranges::count(kept, PieceKind::kWord, &PatternPiece::kind) < 2) {
    const std::string with_digits = PatternOfPieces(kept, R"(\S*\d\S*)") + (is_whole ? "$" : "");
    const eval::TextPattern& compiled = eval::TextPattern::Of(with_digits);
    if (compiled.error().empty() && compiled.OccursIn(text)) patterns.whole = PatternOfPieces(kept, R"(\S*\d\S*)");
  }
  patterns.whole += is_whole ? "$" : "";
  patterns.has_values =
      !is_whole || std::ranges::any_of(kept, [](const PatternPiece& one) { return one.kind >= PieceKind::kValue; });
  const auto head = [&](std::size_t last) {
    return last + 1 < pieces.size() ? PatternOfPieces(std::span(pieces).first(last + 2)) : "";
  };
  const std::size_t level = FindLevelPiece(pieces);
  patterns.is_of_trouble = level < pieces.size() && IsLevelOfTrouble(pieces[level].text);
  patterns.of_level = patterns.is_of_trouble ? "" : head(level);
  patterns.of_logger = head(FindLoggerPiece(pieces, level));
  return patterns;
}

constexpr const char* kNameInForm = "<name>";
constexpr const char* kCodeInForm = "<code>";  // its word follows

bool IsWordInForm(const std::string& part) { return trace::IsLetter(part.front()) || part.starts_with(kCodeInForm); }

}  // namespace

std::string QuotedPattern(std::string_view text) {
  std::string pattern;
  while (!text.empty()) {
    const trace::CodePoint point = trace::FirstCodePoint(text);
    const std::string_view one = text.substr(0, std::max<std::size_t>(point.size_bytes, 1));
    if (point.size_bytes == 0) {
      pattern += R"(\C)";
    } else if ((point.value < ' ' || point.value > '~') && trace::PrintableLine(one) != one) {
      const std::string digits = trace::HexText(point.value, 6);
      pattern += R"(\x{)" + digits.substr(std::min<std::size_t>(digits.find_first_not_of('0'), 4)) + "}";
    } else {
      pattern.append(one.find_first_of(R"(\.+*?()|[]{}^$)") == 0 ? "\\" : "").append(one);
    }
    text.remove_prefix(one.size());
  }
  return pattern;
}

TextPatterns PatternOfText(std::string_view text, const std::set<std::string>& label_keys) {
  return PatternsOfPieces(PiecesOfText(text, label_keys, {}), text, true);
}

std::string PatternOfWholeText(std::string_view text, const std::set<std::string>& names) {
  return PatternOfPieces(PiecesOfText(text, {}, names)) + (ReadablePrefix(text).size() == text.size() ? "$" : "");
}

void AddLabelKeys(const std::string& pattern, std::set<std::string>& keys) {
  for (std::size_t at = pattern.find('='); at != std::string::npos; at = pattern.find('=', at + 1)) {
    const std::size_t value = pattern.find_first_not_of("\"(?:", at + 1);
    std::size_t begin = at;
    while (begin > 0 && trace::IsNameCharacter(pattern[begin - 1]) && (begin < 2 || pattern[begin - 2] != '\\'))
      --begin;
    if (value != std::string::npos && trace::IsLetter(pattern[value])) keys.insert(pattern.substr(begin, at - begin));
  }
}

std::vector<std::string> WordsAndValuesOf(std::string_view text) {
  using Token = trace::LineToken::Kind;
  std::vector<std::string> words;
  for (const trace::LineToken& token : trace::TokensOf(ReadablePrefix(text))) {
    if (token.kind == Token::kTime || token.kind == Token::kKey || token.kind == Token::kMark) continue;
    for (std::size_t begin = 0, end = 0; begin < token.text.size(); begin = end + 1) {
      end = std::min(token.text.find_first_of(":/, ", begin), token.text.size());
      if (end > begin) words.emplace_back(token.text.substr(begin, end - begin));
    }
  }
  return words;
}

std::vector<std::string> CodesOfText(std::string_view text) {
  const PatternPieces pieces = PiecesOfText(text, {}, {});
  std::vector<std::string> codes;
  for (std::size_t i = 0; i < pieces.size(); ++i) {
    if (pieces[i].kind >= PieceKind::kValue)
      codes.push_back(IsCodePiece(pieces, i, KeptCodes::kAll) ? pieces[i].text : "");
  }
  return codes;
}

TextPatterns PatternOfTexts(std::span<const std::string_view> texts, const std::set<std::string>& label_keys,
                            const std::set<std::string>& names, KeptCodes kept) {
  const PatternPieces first = PiecesOfText(texts.front(), label_keys, names);
  PatternPieces pieces = first;
  for (std::size_t i = FindMessagePiece(first); i < first.size(); ++i) {
    if (first[i].kind >= PieceKind::kValue && IsCodePiece(first, i, kept) && !names.contains(first[i].text))
      pieces[i].kind = PieceKind::kMark;
  }
  for (const std::string_view text : texts.subspan(1)) {
    const PatternPieces other = PiecesOfText(text, label_keys, names);
    for (std::size_t i = 0; i < first.size(); ++i) {
      if (i >= other.size() || other[i].text != first[i].text) pieces[i] = first[i];
    }
  }
  // Some of the names may have digits, and others none.
  const auto is_name = [&](const PatternPiece& piece) {
    return piece.kind == PieceKind::kValue && (piece.text.empty() || names.contains(piece.text));
  };
  return PatternsOfPieces(pieces, texts.front(), std::ranges::none_of(first, is_name));
}

MessageForm FormOfMessage(std::string_view text, const std::set<std::string>& names) {
  const PatternPieces pieces = PiecesOfText(text, {}, names);
  MessageForm form;
  for (const PatternPiece& piece : std::span(pieces).subspan(FindMessagePiece(pieces))) {
    if (piece.kind == PieceKind::kBlank) continue;
    const bool is_value = piece.kind >= PieceKind::kValue;
    const bool has_digit = piece.text.empty() || std::ranges::any_of(piece.text, trace::IsDigit);
    if (is_value && names.contains(piece.text)) {
      form.emplace_back(kNameInForm);
    } else if (is_value && has_digit) {
      form.emplace_back(std::ranges::any_of(piece.text, trace::IsLetter) ? "<value>" : "<number>");
    } else {
      form.push_back((is_value ? kCodeInForm : "") + trace::LowerCase(piece.text));
    }
  }
  return form;
}

bool HasFormOfStep(const MessageForm& line, const MessageForm& step) {
  constexpr std::size_t kOtherWordsMax = 2;
  constexpr std::size_t kPartsPerOtherWord = 4;
  const auto name = static_cast<std::size_t>(std::ranges::find(step, kNameInForm) - step.begin());
  if (name == step.size() || name >= line.size() || line[name] != kNameInForm) return false;
  // More than any limit if they differ in anything but words. A name with several parts looks like any value.
  const auto count_other_words = [&](std::size_t size) {
    std::size_t count = 0;
    for (std::size_t i = 0; i < size; ++i) {
      const bool are_values =
          line[i].starts_with('<') && step[i].starts_with('<') &&
          (line[i] == kNameInForm || step[i] == kNameInForm || IsWordInForm(line[i]) != IsWordInForm(step[i]));
      if (line[i] != step[i] && !are_values)
        count += IsWordInForm(line[i]) && IsWordInForm(step[i]) ? 1 : kOtherWordsMax + 1;
    }
    return count;
  };
  // "Client ann left" begins like "Client bob came", and "stopped: web" like "exited: web".
  const auto word_count = std::ranges::count_if(std::span(step).first(name), IsWordInForm);
  const bool has_verb_and_mark = word_count == 1 && name > 1;
  if (word_count > 0 && count_other_words(name) <= (has_verb_and_mark ? 1U : 0U)) return true;
  const std::size_t other_count = line.size() == step.size() ? count_other_words(step.size()) : SIZE_MAX;
  return other_count <= kOtherWordsMax && other_count * kPartsPerOtherWord <= step.size() - 1;
}

bool IsLevelField(std::string_view name) {
  return PlaceInNames(" level lvl severity severitytext levelname loglevel ", name) != std::string_view::npos;
}

bool IsLoggerField(std::string_view name) {
  return PlaceInNames(" logger loggername component module subsystem caller sourcecontext ", name) !=
         std::string_view::npos;
}

bool IsLevelWord(std::string_view word) {
  constexpr std::string_view kLevels =
      " trace debug info notice note log warn warning error severe critical crit fatal panic fine finer finest trc dbg "
      "inf wrn err ";
  return PlaceInNames(kLevels, word) != std::string_view::npos;
}

bool IsLevelOfTrouble(std::string_view level) {
  constexpr std::string_view kLevels = " w warn warning wrn e err error severe critical crit f fatal panic ";
  return level == "#" || PlaceInNames(kLevels, level) != std::string_view::npos;
}

std::size_t RankAsMessageField(std::string_view name) {
  return PlaceInNames(" msg message mt m body event op action operation type f ", name);
}

}  // namespace kelpie::observe
