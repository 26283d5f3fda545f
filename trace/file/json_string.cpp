// Strings of JsonCursor: their encoding is checked, and escapes are written out.
#include <charconv>

#include "trace/file/json_cursor.h"
#include "trace/file/log/log_text.h"
#include "trace/file/log/utf16.h"
#include "trace/value/event_names.h"

namespace kelpie::trace::file {

bool JsonCursor::ReadAnyString(std::string_view& out) {
  if (Peek() != Kind::kString) return FailType("a string");
  const std::size_t start = at_ + 1;
  at_ = SkipPlain(start);
  bool is_ascii = true;
  for (; at_ < text_.size(); ++at_) {
    const auto c = static_cast<unsigned char>(text_[at_]);
    if (c == '"') {
      out = text_.substr(start, at_ - start);
      const std::size_t valid = is_ascii ? out.size() : ValidUtf8Prefix(out);
      if (valid != out.size()) {
        at_ = start + valid;
        return Fail({.kind = ErrorKind::kInvalidText,
                     .position = at_,
                     .message = "a string is not UTF-8",
                     .found = Excerpt(),
                     .expected = "UTF-8"});
      }
      ++at_;
      return true;
    }
    if (c == '\\') return ReadEscapedString(start, out);
    if (c < 0x20) return Syntax("a control character in a string", "an escape, as \\n");
    is_ascii = is_ascii && c < 0x80;
  }
  return Syntax("a string is not closed", "`\"`");
}

bool JsonCursor::ReadEscapedString(std::size_t start, std::string_view& out) {
  unescaped_.assign(text_.substr(start, at_ - start));
  while (at_ < text_.size()) {
    const char c = text_[at_];
    if (c == '"') {
      if (ValidUtf8Prefix(unescaped_) != unescaped_.size()) {
        return Fail({.kind = ErrorKind::kInvalidText,
                     .position = token_,
                     .message = "a string is not UTF-8",
                     .expected = "UTF-8"});
      }
      ++at_;
      if (drops_colours_) DropColourCodes(unescaped_);
      out = unescaped_;
      return true;
    }
    if (static_cast<unsigned char>(c) < 0x20) return Syntax("a control character in a string", "an escape, as \\n");
    ++at_;
    if (c != '\\') {
      unescaped_ += c;
    } else if (!ReadEscape()) {
      return false;
    }
  }
  return Syntax("a string is not closed", "`\"`");
}

bool JsonCursor::ReadEscape() {
  constexpr std::string_view kLetters = "\"\\/bfnrt";
  constexpr std::string_view kMeanings = "\"\\/\b\f\n\r\t";
  if (at_ >= text_.size()) return Syntax("", "an escape");
  const std::size_t index = kLetters.find(text_[at_]);
  if (index != std::string_view::npos) {
    unescaped_ += kMeanings[index];
    ++at_;
    return true;
  }
  if (text_[at_] != 'u') return Syntax("no escape of JSON", "one of \\\" \\\\ \\/ \\b \\f \\n \\r \\t \\uXXXX");
  const std::size_t start = at_ - 1;
  ++at_;
  std::uint32_t unit = 0;
  if (!ReadHex4(unit)) return false;
  if (unit >= 0xD800 && unit < 0xDC00) {
    // The low half must follow at once.
    for (const char expected : {'\\', 'u'}) {
      if (at_ >= text_.size()) return Syntax("", "the second half of a surrogate pair");
      if (text_[at_] != expected) break;
      ++at_;
    }
    std::uint32_t low = 0;
    if (text_[at_ - 1] == 'u' && text_[at_ - 2] == '\\' && !ReadHex4(low)) return false;
    if (low >= 0xDC00 && low < 0xE000) {
      AppendCodePoint(0x10000 + ((unit - 0xD800) << 10U) + (low - 0xDC00), unescaped_);
      return true;
    }
  } else if (unit < 0xDC00 || unit > 0xDFFF) {
    AppendCodePoint(unit, unescaped_);
    return true;
  }
  at_ = start;
  return Fail({.kind = ErrorKind::kInvalidText,
               .position = start,
               .message = "half of a surrogate pair is no character",
               .found = Excerpt(),
               .expected = "a pair \\uD8xx\\uDCxx"});
}

bool JsonCursor::ReadHex4(std::uint32_t& unit) {
  const std::string_view digits = text_.substr(at_, 4);
  const auto count = std::from_chars(digits.data(), digits.data() + digits.size(), unit, 16).ptr - digits.data();
  at_ += static_cast<std::size_t>(count);
  return count == 4 || Syntax("no hexadecimal digit in an escape", "four hexadecimal digits");
}

}  // namespace kelpie::trace::file
