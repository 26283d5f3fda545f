// Writes XML 1.0 that every parser accepts, whatever bytes are put into it. pugixml writes the markup.
//
//   XmlWriter xml;
//   xml.Open("testcase").Attribute("name", name).Text(explanation).Close();
//   out << xml.text();
//
// Characters that XML cannot hold, escaped or not (most control characters, U+FFFE, U+FFFF), and
// bytes that are no UTF-8 are written out as \x1b or \uFFFE: a reader sees what was there.
#pragma once

#include <memory>
#include <string>
#include <string_view>

namespace kelpie::report {

class XmlWriter {
 public:
  XmlWriter();
  XmlWriter(XmlWriter&& other) noexcept;
  ~XmlWriter();

  XmlWriter& Open(std::string_view element);
  // These two require an open element.
  XmlWriter& Attribute(std::string_view name, std::string_view value);
  XmlWriter& Close();
  XmlWriter& Text(std::string_view text);

  // A whole document, indented.
  [[nodiscard]] std::string text() const;
  // For HTML: no declaration, no added white space, and an end tag for every element.
  [[nodiscard]] std::string fragment() const;

 private:
  struct Tree;
  std::unique_ptr<Tree> tree_;
};

}  // namespace kelpie::report
