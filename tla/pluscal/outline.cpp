#include "tla/pluscal/outline.h"

#include <algorithm>

#include "tla/pluscal/scanner.h"

namespace kelpie::pluscal {

namespace {

constexpr std::size_t kNowhere = std::string_view::npos;

std::size_t SkipAll(std::string_view text, std::size_t at, std::string_view characters = " \t\r\n") {
  return std::min(text.find_first_not_of(characters, at), text.size());
}

std::size_t NextLine(std::string_view text, std::size_t line_break) {
  return std::min(line_break + (text.substr(line_break, 2) == "\r\n" ? 2 : 1), text.size());
}

// The next word, or else the next character.
std::string_view TakeWord(std::string_view text, std::size_t& at) {
  for (at = SkipAll(text, at); SkipComment(text, at) > at;) at = SkipAll(text, SkipComment(text, at));
  const std::size_t begin = at;
  while (at < text.size() && IsWordCharacter(text[at])) ++at;
  if (at == begin && at < text.size()) ++at;
  return text.substr(begin, at - begin);
}

// The offset of the word MODULE in the next header.
std::size_t FindHeader(std::string_view text, std::size_t at) {
  while ((at = text.find("----", at)) != kNowhere) {
    at = SkipAll(text, SkipAll(text, at, "-"));
    if (text.substr(at).starts_with("MODULE")) return at;
  }
  return text.size();
}

bool IsMarker(std::string_view comment, std::string_view word) {
  std::size_t at = SkipAll(comment, 1, "* \t");
  return TakeWord(comment, at) == word && TakeWord(comment, at) == "TRANSLATION";
}

Range FindOptions(std::string_view text) {
  for (std::size_t at = 0; (at = text.find("PlusCal", at)) != kNowhere;) {
    TakeWord(text, at);
    at = SkipAll(text, at, " \t");
    if (!text.substr(at).starts_with("options")) continue;
    TakeWord(text, at);
    at = SkipAll(text, at, " \t");
    if (text.substr(at, 1) == "(") return {at + 1, std::min(text.find(')', at), text.size())};
  }
  return {};
}

class OutlineFinder {
 public:
  explicit OutlineFinder(std::string_view text) : text_(text) {}

  std::optional<Outline> Find() {
    const std::size_t header = FindHeader(text_, 0);
    const std::size_t end = WalkModule(header);
    const std::size_t next_header = FindHeader(text_, end);
    if (Search({0, header}) || Search({end, next_header}) || outline_.begin_marker || outline_.end_marker)
      outline_.translation.reset();
    if (outline_.algorithm.end == 0) return std::nullopt;
    if (outline_.begin_marker && outline_.end_marker)
      outline_.translation = {NextLine(text_, outline_.begin_marker->end),
                              text_.find_last_of("\r\n", outline_.end_marker->begin) + 1};
    outline_.options = FindOptions(text_.substr(0, next_header));
    return outline_;
  }

 private:
  // Returns the offset of the module's end.
  std::size_t WalkModule(std::size_t at) {
    bool awaits_line = false;
    for (std::size_t depth = 1; at < text_.size() && depth > 0;) {
      const char c = text_[at];
      if (const std::size_t end = SkipComment(text_, at); end > at) {
        if (c == '\\') NoteMarker({at, end});
        if (c == '(' && Search({at, end - 2})) awaits_line = true;
        at = end;
      } else if (c == '\n' || c == '\r') {
        at = NextLine(text_, at);
        if (awaits_line) outline_.translation = {at, at};
        awaits_line = false;
      } else if (text_.substr(at, 4) == "====") {
        at = SkipAll(text_, at, "=");
        --depth;
      } else if (text_.substr(at, 4) == "----") {
        at = SkipAll(text_, at, "-");
        if (text_.substr(SkipAll(text_, at)).starts_with("MODULE")) ++depth;
      } else {
        if (IsWordCharacter(c) && outline_.begin_marker && !outline_.end_marker) outline_.is_translated = true;
        at = std::max(SkipString(text_, at), at + 1);
      }
    }
    return at;
  }

  void NoteMarker(Range comment) {
    if (outline_.end_marker) return;
    if (!outline_.begin_marker && IsMarker(comment.In(text_), "BEGIN")) outline_.begin_marker = comment;
    if (IsMarker(comment.In(text_), "END")) outline_.end_marker = comment;
  }

  // True if the range has the first evident algorithm, or the first mention of one.
  bool Search(Range range) {
    const std::string_view text = text_.substr(0, range.end);
    bool is_found = false;
    for (std::size_t at = range.begin; !outline_.is_evident && (at = text.find("--", at)) != kNowhere;) {
      at = SkipAll(text, at, "-");
      const std::size_t begin = at - 2;
      if (at == text.size() || !IsWordCharacter(text[at])) continue;
      std::string_view word = TakeWord(text, at);
      if (word == "fair") word = TakeWord(text, at);
      if (word != "algorithm") continue;
      TakeWord(text, at);
      word = TakeWord(text, at);
      for (const std::string_view opening :
           {"{", "variable", "variables", "define", "macro", "procedure", "fair", "process", "begin"})
        outline_.is_evident = outline_.is_evident || word == opening;
      if (!outline_.is_evident && outline_.algorithm.end > 0) continue;
      outline_.algorithm = {begin, range.end};
      is_found = true;
    }
    return is_found;
  }

  std::string_view text_;
  Outline outline_;
};

}  // namespace

std::optional<Outline> FindAlgorithm(std::string_view text) {
  if (text.find("--algorithm") == kNowhere && text.find("--fair") == kNowhere) return std::nullopt;
  return OutlineFinder(text).Find();
}

}  // namespace kelpie::pluscal
