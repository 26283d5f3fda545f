#include "trace/file/log/edn.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "trace/file/json_write.h"
#include "trace/file/log/log_text.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace {

constexpr std::string_view kEdnSpace = " \t\r\n,";
constexpr std::string_view kEdnTokenEnds = " \t\r\n,()[]{}\";";

constexpr ByteSet kIsEdnSpace = ByteSetOf(kEdnSpace);
constexpr ByteSet kIsEdnTokenEnd = ByteSetOf(kEdnTokenEnds);

class EdnTranslator {
 public:
  EdnTranslator(std::string_view text, int depth_max, JsonFailure& failure)
      : text_(text), depth_max_(depth_max), failure_(failure) {}

  [[nodiscard]] std::size_t position() const { return at_; }

  bool Value(int depth, std::string& out) {
    if (!SkipSpace(depth)) return false;
    if (at_ == text_.size()) return Fail("", "a value");
    const std::string_view rest = text_.substr(at_);
    if (rest[0] == '{') return Map(depth, out);
    if (rest[0] == '[' || rest[0] == '(') return List(rest[0] == '[' ? ']' : ')', depth, out);
    if (rest[0] == '"') return String(out);
    if (rest[0] != '#' || rest.starts_with("##")) return Atom(out);
    if (rest.starts_with("#{")) {
      ++at_;
      out += "{\"#set\":";
      if (!List('}', depth, out)) return false;
      out += '}';
      return true;
    }
    if (rest.starts_with("#:")) {
      const std::string_view space = Token().substr(2);
      if (!SkipSpace(depth)) return false;
      return text_.substr(at_).starts_with('{') ? Map(depth, out, space) : Fail("a namespace has no map", "`{`");
    }
    if (rest.size() > 1 && !IsLetter(rest[1])) return Fail("this form of EDN is not supported", "a set or a tag");
    (void)Token();  // the tag says how a program would use the value
    return Value(depth + 1, out);
  }

 private:
  bool Fail(std::string message, std::string expected) {
    const bool at_end = at_ >= text_.size();
    failure_ = {.kind = ErrorKind::kEdnSyntax,
                .position = std::min(at_, text_.size()),
                .at_end = at_end,
                .message = at_end ? "the text ends inside an EDN value" : std::move(message),
                .found = at_end ? "" : QuotedString(Utf8Prefix(text_.substr(at_), 24)),
                .expected = std::move(expected)};
    return false;
  }

  [[gnu::cold]] bool FailAsTooDeep() {
    failure_ = {.kind = ErrorKind::kTooDeep,
                .position = at_,
                .message = "a value is deeper than " + std::to_string(depth_max_) + ", the limit depth_max"};
    return false;
  }

  template <typename IsSkipped>
  void SkipWhile(const IsSkipped& is_skipped) {
    std::size_t at = at_;
    while (at < text_.size() && is_skipped(static_cast<unsigned char>(text_[at]))) ++at;
    at_ = at;
  }

  // Skips comments and discarded values too.
  bool SkipSpace(int depth) {
    if (depth > depth_max_) return FailAsTooDeep();
    while (true) {
      SkipWhile([](unsigned char c) { return kIsEdnSpace[c]; });
      if (at_ == text_.size() || (text_[at_] != ';' && text_[at_] != '#')) return true;
      if (text_[at_] == ';') {
        at_ = std::min(text_.find('\n', at_), text_.size());
      } else if (text_.substr(at_).starts_with("#_")) {
        at_ += 2;
        std::string discarded;
        if (!Value(depth + 1, discarded)) return false;
      } else {
        return true;
      }
    }
  }

  std::string_view Token() {
    const std::size_t begin = at_;
    if (text_[at_] == '\\') at_ = std::min(at_ + 2, text_.size());  // a character may be a bracket
    SkipWhile([](unsigned char c) { return !kIsEdnTokenEnd[c]; });
    return text_.substr(begin, at_ - begin);
  }

  bool Atom(std::string& out) {
    std::string_view token = Token();
    if (token.empty()) return Fail("a bracket closes that is not open", "a value");
    if (token == "nil" || token == "true" || token == "false") {
      out += token == "nil" ? "null" : token;
      return true;
    }
    if (token.size() > 1 && (token[0] == ':' || token[0] == '\\')) {
      AppendJsonString(token.substr(1), out);
      return true;
    }
    std::string_view number = token.substr(token.starts_with('+') ? 1 : 0);
    if (number.ends_with('N') || number.ends_with('M')) number.remove_suffix(1);
    JsonCursor cursor(number, 1);
    if (cursor.Peek() == JsonCursor::Kind::kNumber && cursor.ReadNumber(number) && cursor.ExpectEnd()) {
      out += number;
    } else {
      AppendJsonString(token, out);
    }
    return true;
  }

  // The escapes are those of JSON, which checks them.
  bool String(std::string& out) {
    out += '"';
    for (++at_; at_ < text_.size(); ++at_) {
      const std::size_t plain = at_;
      SkipWhile([](unsigned char c) { return c >= 0x20 && c != '"' && c != '\\'; });
      out += text_.substr(plain, at_ - plain);
      if (at_ == text_.size()) break;
      const char c = text_[at_];
      if (static_cast<unsigned char>(c) < 0x20) {
        const std::string quoted = JsonString({&c, 1});
        out.append(quoted, 1, quoted.size() - 2);
        continue;
      }
      out += c;
      if (c == '"') {
        ++at_;
        return true;
      }
      if (c == '\\' && at_ + 1 < text_.size()) out += text_[++at_];
    }
    return Fail("", "a closing quote");
  }

  // Appends `[` and the elements, with commas between them. `note` gets the position in `out` at which each begins.
  template <typename Note>
  bool Elements(char closer, int depth, std::string& out, const Note& note) {
    ++at_;
    out += '[';
    for (bool is_first = true; SkipSpace(depth); is_first = false) {
      if (at_ < text_.size() && text_[at_] == closer) return true;
      if (!is_first) out += ',';
      note(out.size());
      if (!Value(depth + 1, out)) return false;
    }
    return false;
  }

  bool List(char closer, int depth, std::string& out) {
    if (!Elements(closer, depth, out, [](std::size_t) {})) return false;
    ++at_;
    out += ']';
    return true;
  }

  // `space` is the namespace of the keys that have none.
  bool Map(int depth, std::string& out, std::string_view space = "") {
    constexpr std::size_t kUsualSize = 32;
    const std::size_t begin = out.size();
    std::vector<std::size_t> starts;
    starts.reserve(kUsualSize);
    if (!Elements('}', depth, out, [&](std::size_t start) { starts.push_back(start); })) return false;
    if (starts.size() % 2 != 0) return Fail("a key of an EDN map has no value", "a value");
    ++at_;
    if (!space.empty()) QualifyKeys(space, starts, out);
    bool is_record = true;
    for (std::size_t i = 0; i < starts.size(); i += 2)
      is_record = is_record && out[starts[i]] == '"' && out[starts[i] + 1] != '#';
    if (is_record) {
      out[begin] = '{';
      for (std::size_t i = 1; i < starts.size(); i += 2) out[starts[i] - 1] = ':';
      out += '}';
      return true;
    }
    std::string pairs = "{\"#map\":[";
    starts.push_back(out.size() + 1);
    for (std::size_t i = 0; i + 2 < starts.size(); i += 2)
      pairs.append(i == 0 ? "[" : ",[").append(out, starts[i], starts[i + 2] - 1 - starts[i]).append("]");
    out.resize(begin);
    out.append(pairs).append("]}");
    return true;
  }

  // `starts`: of the keys and values at the end of `out`.
  static void QualifyKeys(std::string_view space, std::vector<std::size_t>& starts, std::string& out) {
    if (starts.empty()) return;
    std::string opening = JsonString(space);
    opening.back() = '/';
    const std::size_t begin = starts.front();
    const std::string elements = out.substr(begin);
    out.resize(begin);
    for (std::size_t i = 0; i < starts.size(); ++i) {
      const std::size_t end = i + 1 < starts.size() ? starts[i + 1] - begin : elements.size();
      const std::string_view element = std::string_view(elements).substr(0, end).substr(starts[i] - begin);
      const bool is_plain_key = i % 2 == 0 && element.starts_with('"') && element.find('/') == std::string_view::npos;
      starts[i] = out.size();
      out.append(is_plain_key ? opening : "").append(element.substr(is_plain_key ? 1 : 0));
    }
  }

  std::string_view text_;
  std::size_t at_ = 0;
  int depth_max_;
  JsonFailure& failure_;
};

}  // namespace

bool BeginsEdnMap(std::string_view text) {
  while (text.starts_with("#_")) text.remove_prefix(std::min(text.find_first_not_of(kEdnSpace, 2), text.size()));
  if (text.size() > 1 && text[0] == '#' && (IsLetter(text[1]) || text[1] == ':')) {
    text.remove_prefix(std::min(text.find_first_of(kEdnTokenEnds), text.size()));
    if (text.starts_with(' ')) text.remove_prefix(1);
  }
  const std::size_t key = text.find_first_not_of(kEdnSpace, 1);
  return text.starts_with('{') && key != std::string_view::npos && text[key] == ':';
}

bool TranslateEdn(std::string_view text, int depth_max, std::string& json, std::size_t& end, JsonFailure& failure) {
  json.clear();
  EdnTranslator translator(text, depth_max, failure);
  if (!translator.Value(1, json)) return false;
  end = translator.position();
  return true;
}

}  // namespace kelpie::trace::file
