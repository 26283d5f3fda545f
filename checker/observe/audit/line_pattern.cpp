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
  std::string text;

  [[nodiscard]] bool is_value() const { return kind == Kind::kValue || kind == Kind::kTime; }
};
using PatternPieces = std::vector<PatternPiece>;
using PieceKind = PatternPiece::Kind;

std::size_t PlaceInNames(std::string_view names, std::string_view name) {
  return names.find(" " + PlainName(name) + " ");
}

// An address such as 127.0.0.1:80 is one value.
void AddValuePiece(PieceKind kind, PatternPieces& pieces) {
  const auto last = std::ranges::find_if(pieces.rbegin(), pieces.rend(), [](const PatternPiece& piece) {
    return piece.kind != PieceKind::kMark || piece.text.size() > 1;
  });
  if (last == pieces.rend() || !last->is_value()) return pieces.push_back({kind, ""});
  pieces.erase(last.base(), pieces.end());
  pieces.back().kind = std::max(pieces.back().kind, kind);
}

void AddTextPieces(std::string_view text, const std::set<std::string>& label_keys, bool is_inner,
                   PatternPieces& pieces) {
  using Token = trace::LineToken::Kind;
  std::string key;
  for (const trace::LineToken& token : trace::TokensOf(text)) {
    if (token.kind == Token::kKey) key = token.text;
    if (token.kind == Token::kBare || token.kind == Token::kEnclosed) {
      const bool has_words =
          label_keys.contains(key) || IsLevelField(key) || IsLoggerField(key) || RankAsMessageField(key) != SIZE_MAX;
      if (has_words && !is_inner) {
        AddTextPieces(token.text, label_keys, true, pieces);
      } else {
        pieces.push_back({token.kind == Token::kBare ? PieceKind::kBare : PieceKind::kEnclosed, ""});
      }
    } else if (token.is_value()) {
      AddValuePiece(token.kind == Token::kTime ? PieceKind::kTime : PieceKind::kValue, pieces);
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
    const std::string before = i > 0 ? pieces[i - 1].text : "";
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
  const std::string_view read = ReadablePrefix(text);
  PatternPieces pieces;
  AddTextPieces(read, label_keys, false, pieces);
  const std::span<const PatternPiece> kept = std::span(pieces).first(CountConstantPieces(pieces));
  const bool is_whole = read.size() == text.size() && kept.size() == pieces.size();
  TextPatterns patterns{PatternOfPieces(kept)};
  // With hardly a word of its own, a line of numbers would stand for any short line.
  if (std::ranges::count(kept, PieceKind::kWord, &PatternPiece::kind) < 2) {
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
  patterns.of_level = head(level);
  patterns.of_logger = head(FindLoggerPiece(pieces, level));
  return patterns;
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

std::size_t RankAsMessageField(std::string_view name) {
  return PlaceInNames(" msg message mt m body event op action operation type f ", name);
}

}  // namespace kelpie::observe
