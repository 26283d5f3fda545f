#include "checker/report/xml.h"

#include <cstdint>
#include <cstdio>

#include "trace/value/inert_text.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

// XML 1.0, production 2 (Char), without the control characters that it allows.
bool IsXmlCharacter(std::uint32_t code) {
  if (trace::IsControl(code)) return code == '\t' || code == '\n' || code == '\r';
  return code != 0xfffe && code != 0xffff && !trace::IsLayoutControl(code);
}

}  // namespace

void AppendEscaped(std::string_view text, bool is_attribute, std::string& out) {
  char buffer[16];
  while (!text.empty()) {
    const trace::CodePoint one = trace::FirstCodePoint(text);
    const std::size_t length = one.size_bytes == 0 ? 1 : one.size_bytes;
    if (one.size_bytes == 0 || !IsXmlCharacter(one.value)) {
      const bool is_byte = one.size_bytes <= 1;
      const unsigned shown = is_byte ? static_cast<unsigned char>(text[0]) : one.value;
      std::snprintf(buffer, sizeof buffer, is_byte ? "\\x%02x" : "\\u%04X", shown);
      out += buffer;
    } else if (one.value == '&') {
      out += "&amp;";
    } else if (one.value == '<') {
      out += "&lt;";
    } else if (one.value == '>') {
      out += "&gt;";
    } else if (one.value == '"' && is_attribute) {
      out += "&quot;";
    } else if (one.value == '\r' || (is_attribute && (one.value == '\n' || one.value == '\t'))) {
      // A parser would make them spaces in attributes, and line feeds of carriage returns.
      out += "&#" + std::to_string(one.value) + ";";
    } else {
      out += text.substr(0, length);
    }
    text.remove_prefix(length);
  }
}

void AppendAttribute(std::string_view name, std::string_view value, std::string& out) {
  out.append(" ").append(name).append("=\"");
  AppendEscaped(value, true, out);
  out += '"';
}

XmlWriter::XmlWriter() : text_("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n") {}

XmlWriter& XmlWriter::Open(std::string_view element) {
  EndTag();
  if (text_.back() != '\n') text_ += '\n';
  text_.append(open_.size() * 2, ' ');
  text_ += '<';
  text_ += element;
  open_.emplace_back(element);
  is_in_tag_ = true;
  has_text_ = false;
  return *this;
}

XmlWriter& XmlWriter::Attribute(std::string_view name, std::string_view value) {
  AppendAttribute(name, value, text_);
  return *this;
}

XmlWriter& XmlWriter::Text(std::string_view text) {
  EndTag();
  AppendEscaped(text, false, text_);
  has_text_ = true;
  return *this;
}

XmlWriter& XmlWriter::Close() {
  if (is_in_tag_) {
    text_ += "/>\n";
    is_in_tag_ = false;
  } else {
    if (!has_text_) {
      if (text_.back() != '\n') text_ += '\n';
      text_.append((open_.size() - 1) * 2, ' ');
    }
    text_ += "</" + open_.back() + ">\n";
  }
  has_text_ = false;
  open_.pop_back();
  return *this;
}

void XmlWriter::EndTag() {
  if (is_in_tag_) text_ += '>';
  is_in_tag_ = false;
}

}  // namespace kelpie::report
