#include "trace/file/json_cursor.h"

#include <algorithm>
#include <array>
#include <utility>

#include "trace/value/event_names.h"
#include "trace/value/text.h"
#include "trace/value/value.h"

namespace kelpie::trace::file {

namespace {

constexpr auto kJsonKindByInitial = [] {
  using Kind = JsonCursor::Kind;
  std::array<Kind, 256> kinds{};
  kinds.fill(Kind::kOther);
  for (const char c : std::string_view("-0123456789")) kinds[static_cast<unsigned char>(c)] = Kind::kNumber;
  kinds['{'] = Kind::kObject;
  kinds['['] = Kind::kArray;
  kinds['"'] = Kind::kString;
  kinds['t'] = Kind::kTrue;
  kinds['f'] = Kind::kFalse;
  kinds['n'] = Kind::kNull;
  return kinds;
}();

}  // namespace

JsonCursor::Kind JsonCursor::Peek() {
  SkipSpace();
  token_ = at_;
  if (failed() || at_ >= text_.size()) return Kind::kOther;
  return kJsonKindByInitial[static_cast<unsigned char>(text_[at_])];
}

bool JsonCursor::Fail(JsonFailure failure) {
  if (!failure_) failure_ = std::make_unique<JsonFailure>(std::move(failure));
  return false;
}

bool JsonCursor::Syntax(std::string_view message, std::string_view expected) {
  if (failed()) return false;
  const bool at_end = at_ >= text_.size();
  const std::string_view rest = text_.substr(std::min(at_, text_.size()));
  const char* hint = at_end ? "one event is one line of JSON, without line breaks inside" : "";
  if (rest.starts_with("NaN") || rest.starts_with("Infinity") || rest.starts_with("-Infinity"))
    hint = "JSON has no NaN or Infinity; write such a number as a string or as null";
  return Fail({.kind = ErrorKind::kJsonSyntax,
               .position = std::min(at_, text_.size()),
               .at_end = at_end,
               .message = at_end ? "the line ends inside its JSON text" : std::string(message),
               .found = at_end ? "end of line" : Excerpt(),
               .expected = std::string(expected),
               .hint = hint});
}

bool JsonCursor::FailType(std::string_view expected) {
  const Kind kind = Peek();
  if (failed()) return false;
  if (kind == Kind::kOther) return Syntax("no JSON value here", expected);
  JsonFailure failure{.kind = ErrorKind::kWrongType,
                      .position = token_,
                      .message = "a value of another type than the field has",
                      .found = Excerpt(),
                      .expected = std::string(expected)};
  if (kind == Kind::kNull) {
    // Read it, so that a cut "nul" is a torn line and "nulx" is bad syntax.
    if (!Literal("null")) return false;
    failure.kind = ErrorKind::kNullValue;
    failure.message = "null is no value of TLA+";
    failure.hint = "leave the field out, or write {\"#unknown\":true} for a value that was not observed";
  }
  return Fail(std::move(failure));
}

std::string JsonCursor::Excerpt() const {
  const std::size_t from = std::min(at_, text_.size());
  constexpr std::size_t kExcerptBytesMax = 24;
  std::string_view piece = text_.substr(from, kExcerptBytesMax);
  const std::size_t valid = ValidUtf8Prefix(piece);
  if (valid == 0) return "byte " + std::to_string(static_cast<unsigned char>(text_[from]));
  return "`" + std::string(piece.substr(0, valid)) + (from + valid < text_.size() ? "...`" : "`");
}

bool JsonCursor::FailDepth() {
  return Fail({.kind = ErrorKind::kTooDeep,
               .position = at_,
               .message = "nesting is deeper than " + std::to_string(depth_max_) + ", the limit depth_max"});
}

bool JsonCursor::Enter() {
  if (++depth_ > depth_max_) return FailDepth();
  ++at_;
  first_ = true;
  return true;
}

bool JsonCursor::EnterObject() { return Peek() == Kind::kObject ? Enter() : FailType("an object"); }

bool JsonCursor::EnterArray() { return Peek() == Kind::kArray ? Enter() : FailType("an array"); }

bool JsonCursor::Close(char bracket) {
  if (!IsAt(at_, bracket)) return false;
  ++at_;
  --depth_;
  first_ = false;
  return true;
}

bool JsonCursor::NextKey(std::string_view& key) {
  if (failed() || Close('}')) return false;
  if (!first_ && !IsAt(at_, ',')) return NextAnyKey(key);
  const std::size_t quote = first_ ? at_ : at_ + (IsAt(at_ + 1, ' ') ? 2 : 1);
  const std::size_t end = EndOfPlainString(quote);
  if (end == 0 || !IsAt(end, ':')) return NextAnyKey(key);
  first_ = false;
  token_ = quote;
  at_ = end + 1;
  key = {text_.data() + quote + 1, end - quote - 2};
  return true;
}

bool JsonCursor::NextAnyKey(std::string_view& key) {
  SkipSpace();
  if (Close('}')) return false;
  if (!first_) {
    if (!IsAt(at_, ',')) return Syntax("an object is not closed here", "`,` or `}`");
    ++at_;
    SkipSpace();
  }
  first_ = false;
  token_ = at_;
  if (!IsAt(at_, '"')) return Syntax("no key of an object here", "a key in double quotes");
  if (!ReadString(key)) return false;
  const std::size_t start = token_;
  SkipSpace();
  if (!IsAt(at_, ':')) return Syntax("a key without a value", "`:`");
  ++at_;
  token_ = start;
  return true;
}

bool JsonCursor::NextElement() {
  if (failed()) return false;
  SkipSpace();
  if (Close(']')) return false;
  if (!first_) {
    if (!IsAt(at_, ',')) return Syntax("an array is not closed here", "`,` or `]`");
    ++at_;
  }
  first_ = false;
  return true;
}

bool JsonCursor::Literal(std::string_view word) {
  const std::string_view here = text_.substr(at_, word.size());
  if (here == word) {
    at_ += word.size();
    return true;
  }
  if (word.starts_with(here) && at_ + here.size() == text_.size()) at_ = text_.size();
  return Syntax("no JSON value here", word);
}

bool JsonCursor::ReadBool(bool& out) {
  const Kind kind = Peek();
  if (kind != Kind::kTrue && kind != Kind::kFalse) return FailType("true or false");
  out = kind == Kind::kTrue;
  return Literal(out ? "true" : "false");
}

bool JsonCursor::ReadInteger(std::string_view& digits, bool allows_whole) {
  if (Peek() != Kind::kNumber) return FailType("an integer");
  std::size_t end = at_;
  if (text_[end] == '-') ++end;
  const std::size_t first = end;
  while (end < text_.size() && IsDigit(text_[end])) ++end;
  if (end == first || (text_[first] == '0' && end > first + 1)) {
    at_ = end == first ? end : first;
    return Syntax("no number of JSON", "an integer without leading zeros");
  }
  if (end < text_.size() && (text_[end] == '.' || text_[end] == 'e' || text_[end] == 'E')) {
    const std::size_t begin = at_;
    if (allows_whole && !ReadNumber(digits)) return false;
    if (allows_whole && !WholeNumber(digits).is_unknown()) return true;
    at_ = begin;
    return Fail({.kind = ErrorKind::kFloatValue,
                 .position = at_,
                 .message = "a number with a fraction or an exponent is no value of TLA+",
                 .found = Excerpt(),
                 .expected = "an integer",
                 .hint = "scale it, as milliseconds for seconds, or write it as a string"});
  }
  digits = text_.substr(at_, end - at_);
  at_ = end;
  return true;
}

bool JsonCursor::ReadNumber(std::string_view& text) {
  if (Peek() != Kind::kNumber) return FailType("a number");
  std::size_t end = at_;
  const auto pass_digits = [&] {
    const std::size_t first = end;
    while (end < text_.size() && IsDigit(text_[end])) ++end;
    return end > first;
  };
  const auto pass = [&](std::string_view one_of) {
    const bool is_there = end < text_.size() && std::ranges::count(one_of, text_[end]) > 0;
    end += is_there ? 1 : 0;
    return is_there;
  };
  pass("-");
  bool is_right = pass("0") || pass_digits();
  if (is_right && pass(".")) is_right = pass_digits();
  if (is_right && pass("eE")) {
    pass("+-");
    is_right = pass_digits();
  }
  if (!is_right || (end < text_.size() && IsDigit(text_[end]))) {
    at_ = end;
    return Syntax("no number of JSON", "digits");
  }
  text = text_.substr(at_, end - at_);
  at_ = end;
  return true;
}

bool JsonCursor::ExpectEnd() {
  if (failed()) return false;
  SkipSpace();
  token_ = at_;
  if (at_ == text_.size()) return true;
  return Syntax("something follows the JSON text of the line", "end of line");
}

bool JsonCursor::SkipValue(bool is_any) {
  std::string_view ignored;
  bool flag = false;
  switch (Peek()) {
    case Kind::kObject:
      for (EnterObject(); NextKey(ignored);) SkipValue(is_any);
      return !failed();
    case Kind::kArray:
      for (EnterArray(); NextElement();) SkipValue(is_any);
      return !failed();
    case Kind::kString: return ReadString(ignored);
    case Kind::kNumber:
      if (!is_any) return ReadInteger(ignored, true);
      while (at_ < text_.size() && (IsDigit(text_[at_]) || std::string_view("+-.eE").find(text_[at_]) < 5)) ++at_;
      return true;
    case Kind::kTrue:
    case Kind::kFalse: return ReadBool(flag);
    case Kind::kNull: return is_any ? Literal("null") : FailType("a value");
    case Kind::kOther: break;
  }
  return FailType("a value");
}

std::uint64_t ColumnOf(std::string_view line, std::size_t position) {
  std::uint64_t column = 1;
  for (std::size_t i = 0; i < std::min(position, line.size()); ++i) {
    if ((static_cast<unsigned char>(line[i]) & 0xC0U) != 0x80U) ++column;
  }
  return column;
}

}  // namespace kelpie::trace::file
