#include "trace/file/log/loose_json.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "trace/file/json_cursor.h"
#include "trace/file/json_read.h"
#include "trace/file/json_value.h"
#include "trace/file/json_write.h"
#include "trace/file/log/log_text.h"

namespace kelpie::trace::file {

namespace {

// The code unit of an escape \uXXXX at the beginning of the text.
std::optional<unsigned> EscapedUnit(std::string_view text) {
  unsigned unit = 0;
  if (text.size() < 6 || !text.starts_with("\\u")) return std::nullopt;
  const char* const end = text.data() + 6;
  return std::from_chars(text.data() + 2, end, unit, 16).ptr == end ? std::optional(unit) : std::nullopt;
}

bool IsTaggedValue(const FieldList& members) {
  constexpr std::array<std::string_view, 6> kTags = {"#set", "#tup", "#map", "#bigint", "#model", "#unknown"};
  return members.size() == 1 && std::ranges::count(kTags, members[0].key) > 0;
}

bool ReadStrictly(JsonCursor& cursor, int depth_max, Value& value) {
  if (cursor.Peek() != JsonCursor::Kind::kString) {
    JsonValueReader reader(cursor, depth_max);
    reader.set_foreign(true);
    return reader.Read(value);
  }
  std::string_view text;
  if (!cursor.ReadString(text)) return false;
  value.AssignText(ValueKind::kString, text);
  return true;
}

}  // namespace

bool LooseJson::IsAtEnd() {
  if (at_ < text_.size() && text_[at_] > ' ') return false;
  at_ = std::min(text_.find_first_not_of(" \t\r\n", at_), text_.size());
  return at_ == text_.size();
}

bool LooseJson::Take(char c) {
  if (IsAtEnd() || text_[at_] != c) return false;
  ++at_;
  return true;
}

bool LooseJson::Any(std::string& out) {
  if (IsAtEnd() || depth_left_ < 0) return false;
  if (text_[at_] == '"') return String(out);
  if (text_[at_] != '{' && text_[at_] != '[') return Scalar(out);
  --depth_left_;
  const bool is_read = text_[at_] == '{' ? Object(out) : Array(out);
  ++depth_left_;
  return is_read;
}

bool LooseJson::Read(LogField& field) {
  if (IsAtEnd()) return false;
  // Scalar knows whether a literal is complete.
  if (text_[at_] == '"' || text_[at_] == '{' || text_[at_] == '[') {
    JsonCursor cursor(text_, depth_left_, at_);
    if (ReadStrictly(cursor, depth_max_, field.value.emplace())) {
      if (IsEventField(field.key)) field.json = text_.substr(at_, cursor.position() - at_);
      at_ = cursor.position();
      return true;
    }
  }
  if (!Any(field.json)) return false;
  JsonCursor cursor(field.json, depth_left_);
  if (!ReadStrictly(cursor, depth_max_, field.value.emplace())) field.value.reset();
  return true;
}

bool LooseJson::Key(std::string& key) {
  JsonCursor cursor(text_, 1, at_);
  if (std::string_view text; cursor.Peek() == JsonCursor::Kind::kString && cursor.ReadString(text)) {
    key.append(text);
    at_ = cursor.position();
  } else if (std::string json; String(json)) {
    key = StringOfJson(json).value_or("");
  } else {
    return false;
  }
  DropColourCodes(key);
  return true;
}

template <typename ReadValue>
bool LooseJson::ReadMembers(FieldList& out, const ReadValue& read_value) {
  if (!Take('{')) return false;
  if (Take('}')) return true;
  do {
    LogField& member = out.emplace_back();
    if (!Key(member.key) || !Take(':') || !read_value(member)) {
      out.pop_back();
      return false;
    }
  } while (Take(','));
  return Take('}');
}

bool LooseJson::Members(FieldList& out) {
  constexpr std::size_t kUsualMembers = 7;
  out.reserve(kUsualMembers);
  return ReadMembers(out, [this](LogField& member) { return Read(member); });
}

bool LooseJson::Object(std::string& out) {
  FieldList members;
  if (!ReadMembers(members, [this](LogField& member) { return Any(member.json); })) return false;
  // The strict parser takes an object whose first key begins with `#` for a tagged value.
  const auto is_plain = [](const LogField& member) { return !member.key.starts_with('#'); };
  if (const auto plain = std::ranges::find_if(members, is_plain); plain != members.end())
    std::rotate(members.begin(), plain, plain + 1);
  if (members.empty() || is_plain(members[0]) || IsTaggedValue(members)) {
    out += JoinFields(members, ambiguous_);
    return true;
  }
  out += "{\"#map\":[";
  for (const LogField& member : members)
    out.append(out.ends_with('[') ? "[" : ",[").append(JsonString(member.key)).append(",").append(member.json) += ']';
  out += "]}";
  return true;
}

bool LooseJson::Array(std::string& out) {
  out += text_[at_++];
  for (bool is_first = true; !Take(']'); is_first = false) {
    if (!is_first && !Take(',')) return false;
    if (!is_first) out += ',';
    if (!Any(out)) return false;
  }
  out += ']';
  return true;
}

bool LooseJson::Scalar(std::string& out) {
  constexpr std::array<std::string_view, 10> kNoNumbers = {"NaN", "Infinity", "-Infinity", "nan",  "-nan",
                                                           "inf", "-inf",     "Inf",       "+Inf", "-Inf"};
  const std::size_t end = std::min(text_.find_first_of(" \t\r\n,]}", at_), text_.size());
  const std::string_view word = text_.substr(at_, end - at_);
  if (end == text_.size()) {
    // A number may have lost digits.
    if (word.find_first_not_of("0123456789+-.eEtrufalsnNIiy") == std::string_view::npos) at_ = end;
    return false;
  }
  if (word == "true" || word == "false" || word == "null" || IsJsonNumber(word)) {
    out += word;
  } else if (std::ranges::count(kNoNumbers, word) > 0) {
    AppendJsonString(word, out);
  } else {
    return false;
  }
  at_ = end;
  return true;
}

bool LooseJson::String(std::string& out) {
  if (!Take('"')) return false;
  out += '"';
  const auto is_special = [](char c) { return c == '"' || c == '\\' || static_cast<unsigned char>(c) < ' '; };
  while (true) {
    const std::string_view rest = text_.substr(at_);
    const std::string_view plain(rest.begin(), std::ranges::find_if(rest, is_special));
    AppendAsUtf8(plain, out);
    at_ += plain.size();
    if (at_ == text_.size() || text_[at_] == '\0' || text_[at_] == '\n') return false;
    if (text_[at_] == '"') break;
    if (text_[at_] != '\\') {
      const std::string quoted = JsonString(text_.substr(at_++, 1));
      out.append(quoted, 1, quoted.size() - 2);
    } else if (!Escape(out)) {
      return false;
    }
  }
  out += text_[at_++];
  return true;
}

bool LooseJson::Escape(std::string& out) {
  const std::string_view rest = text_.substr(at_);
  std::size_t size = 2;
  bool is_half = false;
  if (const std::optional<unsigned> unit = EscapedUnit(rest)) {
    const bool is_pair = (*unit & 0xFC00U) == 0xD800U && (EscapedUnit(rest.substr(6)).value_or(0) & 0xFC00U) == 0xDC00U;
    size = is_pair ? 12 : 6;
    is_half = !is_pair && (*unit & 0xF800U) == 0xD800U;
  } else if (rest.size() < 2 || std::string_view("\"\\/bfnrt").find(rest[1]) == std::string_view::npos) {
    if (rest.find_first_not_of("u0123456789abcdefABCDEF", 1) == std::string_view::npos) at_ = text_.size();
    return false;
  }
  out += is_half ? "\\ufffd" : rest.substr(0, size);
  at_ += size;
  return true;
}

std::optional<std::string> StringOfJson(std::string_view json) {
  JsonCursor cursor(json, 1);
  std::string_view text;
  if (cursor.Peek() != JsonCursor::Kind::kString || !cursor.ReadString(text) || !cursor.ExpectEnd())
    return std::nullopt;
  return std::string(text);
}

}  // namespace kelpie::trace::file
