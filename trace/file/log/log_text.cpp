#include "trace/file/log/log_text.h"

#include <algorithm>

#include "trace/file/json_cursor.h"
#include "trace/file/json_value.h"
#include "trace/file/log/utf16.h"
#include "trace/value/event_names.h"

namespace kelpie::trace::file {

namespace {

// The size of the control sequence or choice of a character set with which the text begins; 0 if there is none.
std::size_t ColourCodeSize(std::string_view text) {
  if (text.starts_with("\x1B(B")) return 3;
  if (!text.starts_with("\x1B[")) return 0;
  const std::size_t last = text.find_first_not_of("0123456789;:?", 2);
  return last != std::string_view::npos && text[last] >= '@' && text[last] <= '~' ? last + 1 : 0;
}

}  // namespace

void DropColourCodes(std::string& text) {
  std::size_t kept = text.find('\x1B');
  if (kept == std::string::npos) return;
  for (std::size_t at = kept; at < text.size();) {
    const std::size_t size = ColourCodeSize(std::string_view(text).substr(at));
    if (size == 0) text[kept++] = text[at++];
    at += size;
  }
  text.resize(kept);
}

void AppendAsUtf8(std::string_view text, std::string& out) {
  constexpr std::u16string_view kFrom0x80 = u"€\uFFFD‚ƒ„…†‡ˆ‰Š‹Œ\uFFFDŽ\uFFFD\uFFFD‘’“”•–—˜™š›œ\uFFFDžŸ";
  static_assert(kFrom0x80.size() == 0x20);
  while (true) {
    const std::size_t size = ValidUtf8Prefix(text);
    out += text.substr(0, size);
    if (size == text.size()) return;
    const unsigned byte = static_cast<unsigned char>(text[size]);
    AppendCodePoint(byte < 0xA0U ? kFrom0x80[byte - 0x80U] : byte, out);
    text.remove_prefix(size + 1);
  }
}

bool IsJsonNumber(std::string_view text) {
  if (text.empty() || (text[0] != '-' && (text[0] < '0' || text[0] > '9')) || text.back() <= ' ') return false;
  if (text[0] != '0' && std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; })) return true;
  // The cursor would describe why an id or a date is no number.
  const auto is_foreign = [](char a, char b) {
    return b == '-' ? a != 'e' && a != 'E' : b > '9' && b != 'e' && b != 'E';
  };
  if (std::ranges::adjacent_find(text, is_foreign) != text.end()) return false;
  JsonCursor cursor(text, 1);
  return cursor.Peek() == JsonCursor::Kind::kNumber && cursor.ReadNumber(text) && cursor.ExpectEnd();
}

bool ReadJsonLiteral(std::string_view text, Value& value) {
  JsonCursor cursor(text, 1);
  JsonValueReader reader(cursor, 1);
  reader.set_foreign(true);
  return reader.Read(value);
}

std::string_view TrimBlanks(std::string_view text) {
  const auto is_blank = [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; };
  while (!text.empty() && is_blank(text.front())) text.remove_prefix(1);
  while (!text.empty() && is_blank(text.back())) text.remove_suffix(1);
  return text;
}

}  // namespace kelpie::trace::file
