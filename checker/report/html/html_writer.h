// HTML that XML parsers read, too: every element is closed, every text escaped.
//
//   HtmlWriter html;
//   html.Open("p", "reason").Text("the guard ").Put("code", "", "x < 3").Close();
//
// Adds no white space of its own, so that text stays as it was given. Void elements (br, meta) are not written.
// Requires of the caller: as many Close() as Open().
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "checker/report/xml.h"

namespace kelpie::report {

class HtmlWriter {
 public:
  using Attributes = std::initializer_list<std::pair<std::string_view, std::string>>;

  HtmlWriter& Open(std::string_view element, std::string_view classes = {}, Attributes attributes = {}) {
    xml_.Open(element);
    if (!classes.empty()) xml_.Attribute("class", classes);
    for (const auto& [name, value] : attributes) xml_.Attribute(name, value);
    return *this;
  }
  HtmlWriter& OpenDetails(std::string_view classes, bool is_unfolded) {
    return is_unfolded ? Open("details", classes, {{"open", ""}}) : Open("details", classes);
  }
  HtmlWriter& Text(std::string_view text) {
    xml_.Text(text);
    return *this;
  }
  HtmlWriter& Close() {
    xml_.Close();
    return *this;
  }
  // An element with nothing but text in it.
  HtmlWriter& Put(std::string_view element, std::string_view classes, std::string_view text,
                  Attributes attributes = {}) {
    return Open(element, classes, attributes).Text(text).Close();
  }
  [[nodiscard]] std::string text() const { return xml_.fragment(); }

 private:
  XmlWriter xml_;
};

}  // namespace kelpie::report
