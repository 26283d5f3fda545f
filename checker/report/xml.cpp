#include "checker/report/xml.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <new>
#include <pugixml.hpp>
#include <utility>

#include "checker/base/assert.h"
#include "trace/value/inert_text.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

// XML 1.0, production 2 (Char), without the control characters that it allows.
bool IsXmlCharacter(std::uint32_t code) {
  if (trace::IsControl(code)) return code == '\t' || code == '\n' || code == '\r';
  return code != 0xfffe && code != 0xffff && !trace::IsLayoutControl(code);
}

// pugixml would copy a byte that is no UTF-8, and write &#27; for a control character. Parsers reject both.
std::string InXmlCharacters(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const trace::CodePoint one = trace::FirstCodePoint(text);
    if (one.size_bytes > 0 && IsXmlCharacter(one.value)) {
      out += text.substr(0, one.size_bytes);
    } else if (one.size_bytes > 1) {
      out += fmt::format("\\u{:04X}", one.value);
    } else {
      out += fmt::format("\\x{:02x}", static_cast<unsigned char>(text.front()));
    }
    text.remove_prefix(std::max<std::size_t>(one.size_bytes, 1));
  }
  return out;
}

// pugixml reports a lack of memory only by its results, and a report must not silently lose a part.
void RequireAllocated(bool is_allocated) {
  if (!is_allocated) throw std::bad_alloc();
}

struct XmlOutput : pugi::xml_writer {
  void write(const void* data, std::size_t size) override {
    for (const char c : std::string_view(static_cast<const char*>(data), size)) {
      // pugixml leaves a carriage return between tags as it is, which a parser would read as a line feed.
      if (c == '\r') {
        text += "&#13;";
      } else {
        text += c;
      }
    }
  }

  std::string text;
};

std::string Markup(const pugi::xml_document& document, unsigned format) {
  XmlOutput output;
  document.print(output, "  ", format, pugi::encoding_utf8);
  return std::move(output.text);
}

}  // namespace

struct XmlWriter::Tree {
  pugi::xml_document document;
  pugi::xml_node open = document.root();
};

XmlWriter::XmlWriter() : tree_(std::make_unique<Tree>()) {}
XmlWriter::XmlWriter(XmlWriter&& other) noexcept = default;
XmlWriter::~XmlWriter() = default;

XmlWriter& XmlWriter::Open(std::string_view element) {
  tree_->open = tree_->open.append_child();
  RequireAllocated(tree_->open.set_name(std::string(element).c_str()));
  return *this;
}

XmlWriter& XmlWriter::Attribute(std::string_view name, std::string_view value) {
  KELPIE_ASSERT(tree_->open.type() == pugi::node_element, "an element is open");
  RequireAllocated(tree_->open.append_attribute(std::string(name).c_str()).set_value(InXmlCharacters(value).c_str()));
  return *this;
}

XmlWriter& XmlWriter::Close() {
  KELPIE_ASSERT(tree_->open.type() == pugi::node_element, "an element is open");
  tree_->open = tree_->open.parent();
  return *this;
}

XmlWriter& XmlWriter::Text(std::string_view text) {
  RequireAllocated(tree_->open.append_child(pugi::node_pcdata).set_value(InXmlCharacters(text).c_str()));
  return *this;
}

std::string XmlWriter::text() const {
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + Markup(tree_->document, pugi::format_indent);
}

std::string XmlWriter::fragment() const {
  return Markup(tree_->document, pugi::format_raw | pugi::format_no_empty_element_tags);
}

}  // namespace kelpie::report
