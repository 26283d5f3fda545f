#include "trace/file/states/tla_text.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace {

constexpr std::int64_t kPrintedIntervalMax = 1000;  // elements; a longer interval is not read as a value

class TlaValueParser {
 public:
  explicit TlaValueParser(std::string_view text) : rest_(text) {}

  std::optional<Value> ParseAll(int depth_max) {
    Value value;
    if (!Parse(value, depth_max) || !rest_.empty()) return std::nullopt;
    return value;
  }

 private:
  void SkipSpaces() { rest_.remove_prefix(std::min(rest_.find_first_not_of(" \n"), rest_.size())); }

  bool Accept(std::string_view token) {
    SkipSpaces();
    if (!rest_.starts_with(token)) return false;
    rest_.remove_prefix(token.size());
    return true;
  }

  std::string TakeWord() {
    SkipSpaces();
    std::string word(rest_.begin(), std::ranges::find_if_not(rest_, IsNameCharacter));
    rest_.remove_prefix(word.size());
    return word;
  }

  bool Parse(Value& out, int depth) {
    if (depth <= 0) return false;
    if (Accept("\"")) return ParseString(out);
    if (Accept("[")) return ParseRecord(out, depth - 1);
    if (Accept("(")) return ParseFunction(out, depth - 1);
    const bool is_set = Accept("{");
    if (!is_set && !Accept("<<")) return ParseScalar(out) && (!Accept("..") || ParseInterval(out));
    std::vector<Value> elements;
    for (const std::string_view end = is_set ? "}" : ">>"; !Accept(end);) {
      if ((!elements.empty() && !Accept(",")) || !Parse(elements.emplace_back(), depth - 1)) return false;
    }
    out = is_set ? Value::Set(std::move(elements)) : Value::Sequence(std::move(elements));
    return true;
  }

  bool ParseScalar(Value& out) {
    const bool is_negative = Accept("-");
    const std::string word = TakeWord();
    if (word.empty()) return false;
    if (word.find_first_not_of("0123456789") == std::string::npos) {
      out = Value::BigInt(is_negative ? "-" + word : word);
      return word == "0" || word[0] != '0';
    }
    out = word == "TRUE" || word == "FALSE" ? Value::Bool(word == "TRUE") : Value::Model(word);
    return !is_negative;
  }

  // `value` is the lower bound.
  bool ParseInterval(Value& value) {
    Value high;
    if (!ParseScalar(high) || value.kind() != ValueKind::kInt || high.kind() != ValueKind::kInt) return false;
    std::vector<Value> elements;
    for (std::int64_t i = value.as_int(); i <= high.as_int(); ++i) {
      if (std::ssize(elements) == kPrintedIntervalMax || i == INT64_MAX) return false;
      elements.push_back(Value::Int(i));
    }
    value = Value::Set(std::move(elements));
    return true;
  }

  bool ParseString(Value& out) {
    constexpr std::string_view kEscapes = "ntrf";
    std::string text;
    for (std::size_t i = 0; i < rest_.size(); ++i) {
      if (rest_[i] == '"') {
        rest_.remove_prefix(i + 1);
        out = Value::String(std::move(text));
        return true;
      }
      const bool is_escaped = rest_[i] == '\\' && i + 1 < rest_.size();
      const char c = rest_[is_escaped ? ++i : i];
      text += is_escaped && kEscapes.find(c) != std::string_view::npos ? "\n\t\r\f"[kEscapes.find(c)] : c;
    }
    return false;
  }

  bool ParseRecord(Value& out, int depth) {
    std::vector<Value::Field> fields;
    std::set<std::string> names;
    do {
      Value::Field& field = fields.emplace_back(TakeWord(), Value());
      if (!names.insert(field.first).second || !Accept("|->") || !Parse(field.second, depth)) return false;
    } while (Accept(","));
    out = Value::Record(std::move(fields));
    return Accept("]");
  }

  bool ParseFunction(Value& out, int depth) {
    std::vector<Value::Entry> entries;
    do {
      Value::Entry& entry = entries.emplace_back();
      if (!Parse(entry.first, depth) || !Accept(":>") || !Parse(entry.second, depth)) return false;
    } while (Accept("@@"));
    out = Value::Map(std::move(entries));
    return Accept(")");
  }

  std::string_view rest_;
};

}  // namespace

std::optional<Value> ParseTlaValue(std::string_view text, int depth_max) {
  return TlaValueParser(text).ParseAll(depth_max);
}

}  // namespace kelpie::trace::file
