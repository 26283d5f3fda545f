#include "trace/value/printable.h"

#include <algorithm>

#include "trace/value/inert_text.h"
#include "trace/value/text.h"

namespace kelpie::trace {

namespace {

bool IsTrailByte(char c) { return (static_cast<unsigned char>(c) & 0xc0U) == 0x80; }

// The size of the character that `lead` begins; 0 if it begins none.
std::size_t SizeAfterLead(char lead) {
  const auto byte = static_cast<unsigned char>(lead);
  if (byte < 0x80) return 1;
  if (byte < 0xc2 || byte > 0xf4) return 0;
  return byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2;
}

void AppendControlEscape(std::uint32_t code_point, std::string& out) {
  switch (code_point) {
    case '\n': out += "\\n"; break;
    case '\t': out += "\\t"; break;
    case '\r': out += "\\r"; break;
    default: out += code_point < 0x20 ? "\\x" + HexText(code_point, 2) : "\\u" + HexText(code_point, 4);
  }
}

void AppendPrintableLine(std::string_view text, bool is_quoted, std::string& out) {
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; };
  if (std::ranges::all_of(text, is_plain)) return (void)out.append(text);
  while (!text.empty()) {
    const CodePoint next = FirstCodePoint(text);
    if (next.size_bytes == 0) {
      out.append("\\x").append(HexText(static_cast<unsigned char>(text.front()), 2));
    } else if (IsControl(next.value) || IsLayoutControl(next.value)) {
      AppendControlEscape(next.value, out);
    } else {
      if (is_quoted && (next.value == '"' || next.value == '\\')) out += '\\';
      out += text.substr(0, next.size_bytes);
    }
    text.remove_prefix(std::max<std::size_t>(next.size_bytes, 1));
  }
}

bool NeedsDecoding(char c) { return static_cast<unsigned char>(c - ' ') > '~' - ' '; }

// The number of printable ASCII characters at the start of `text`.
std::size_t PrintableAsciiSize(std::string_view text) {
  // All output of `trace cat` passes here. The inner loop has no branch, so the compiler vectorizes it.
  constexpr std::size_t kBlockSize = 16;
  std::size_t size = 0;
  for (; size + kBlockSize <= text.size(); size += kBlockSize) {
    unsigned char count = 0;
    for (std::size_t i = 0; i < kBlockSize; ++i) count |= static_cast<unsigned char>(NeedsDecoding(text[size + i]));
    if (count != 0) break;
  }
  while (size < text.size() && !NeedsDecoding(text[size])) ++size;
  return size;
}

}  // namespace

CodePoint FirstCodePoint(std::string_view text) {
  const std::size_t size = SizeAfterLead(text.front());
  if (size == 0 || size > text.size()) return {};
  const auto lead = static_cast<unsigned char>(text.front());
  if (size == 1) return {lead, 1};
  std::uint32_t value = lead & (0xffU >> (size + 1));
  for (const char c : text.substr(1, size - 1)) {
    if (!IsTrailByte(c)) return {};
    value = value << 6U | (static_cast<unsigned char>(c) & 0x3fU);
  }
  const bool is_overlong = (size == 3 && value < 0x800) || (size == 4 && value < 0x10000);
  if (is_overlong || value > 0x10ffff || (value >= 0xd800 && value <= 0xdfff)) return {};
  return {value, size};
}

std::string_view Utf8Prefix(std::string_view text, std::size_t size_bytes_max) {
  if (text.size() <= size_bytes_max) return text;
  std::size_t size = size_bytes_max;
  while (size > 0 && size_bytes_max - size < 3 && IsTrailByte(text[size])) --size;
  return text.substr(0, size);
}

std::string PrintableLine(std::string_view text) {
  std::string out;
  AppendPrintableLine(text, false, out);
  return out;
}

std::string QuotedString(std::string_view text) {
  std::string out = "\"";
  AppendPrintableLine(text, true, out);
  out += '"';
  return out;
}

std::size_t AppendForTerminal(std::string_view text, bool may_continue, std::string& out) {
  std::string_view rest = text;
  while (true) {
    const std::size_t ascii_size = PrintableAsciiSize(rest);
    out += rest.substr(0, ascii_size);
    rest.remove_prefix(ascii_size);
    if (rest.empty()) break;
    const CodePoint next = FirstCodePoint(rest);
    if (next.size_bytes == 0) {
      const bool is_unfinished =
          SizeAfterLead(rest.front()) > rest.size() && std::all_of(rest.begin() + 1, rest.end(), IsTrailByte);
      if (may_continue && is_unfinished) break;
      out += "\xEF\xBF\xBD";
    } else if ((IsControl(next.value) && next.value != '\n' && next.value != '\t') || IsLayoutControl(next.value)) {
      AppendControlEscape(next.value, out);
    } else {
      out += rest.substr(0, next.size_bytes);
    }
    rest.remove_prefix(std::max<std::size_t>(next.size_bytes, 1));
  }
  return text.size() - rest.size();
}

}  // namespace kelpie::trace
