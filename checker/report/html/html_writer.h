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
#include <vector>

#include "checker/report/xml.h"

namespace kelpie::report {

class HtmlWriter {
 public:
  using Attributes = std::initializer_list<std::pair<std::string_view, std::string>>;

  HtmlWriter& Open(std::string_view element, std::string_view classes = {}, Attributes attributes = {}) {
    text_ += '<';
    text_ += element;
    if (!classes.empty()) AppendAttribute("class", classes, text_);
    for (const auto& [name, value] : attributes) AppendAttribute(name, value, text_);
    text_ += '>';
    open_.emplace_back(element);
    return *this;
  }
  HtmlWriter& OpenDetails(std::string_view classes, bool is_unfolded) {
    return is_unfolded ? Open("details", classes, {{"open", ""}}) : Open("details", classes);
  }
  HtmlWriter& Text(std::string_view text) {
    AppendEscaped(text, false, text_);
    return *this;
  }
  HtmlWriter& Close() {
    text_ += "</" + open_.back() + '>';
    open_.pop_back();
    return *this;
  }
  // An element with nothing but text in it.
  HtmlWriter& Put(std::string_view element, std::string_view classes, std::string_view text,
                  Attributes attributes = {}) {
    return Open(element, classes, attributes).Text(text).Close();
  }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string text_;
  std::vector<std::string> open_;
};

}  // namespace kelpie::report
