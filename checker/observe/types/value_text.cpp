#include "checker/observe/types/value_text.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/types/value_type.h"

namespace kelpie::observe {

namespace {

bool IsPlainInteger(std::string_view text) {
  const std::string_view digits = text.substr(text.starts_with('-') ? 1 : 0);
  return !digits.empty() && std::ranges::all_of(digits, [](char c) { return c >= '0' && c <= '9'; }) &&
         (digits.front() != '0' || text == "0");
}

// After a failure each function returns at once, with a value that means nothing.
class ValueTextParser {
 public:
  explicit ValueTextParser(std::string_view text) : rest_(text) {}

  std::optional<trace::Value> Run() {
    trace::Value value = Function(0);
    SkipBlanks();
    return is_failed_ || !rest_.empty() ? std::nullopt : std::optional(std::move(value));
  }

 private:
  void SkipBlanks() { rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\r\n"), rest_.size())); }
  bool Take(std::string_view token) {
    SkipBlanks();
    if (is_failed_ || !rest_.starts_with(token)) return false;
    rest_.remove_prefix(token.size());
    return true;
  }
  void Expect(std::string_view token) { is_failed_ = !Take(token); }
  trace::Value Fail() {
    is_failed_ = true;
    return {};
  }

  // a :> 1 @@ b :> 2, or a single term. Each operand of @@ may be a function in parentheses.
  trace::Value Function(int depth) {
    std::vector<trace::Value::Entry> entries;
    do {
      trace::Value first = Term(depth);
      if (Take(":>")) {
        entries.emplace_back(std::move(first), Term(depth));
      } else if (first.kind() == trace::ValueKind::kMap) {
        entries.insert(entries.end(), first.entries().begin(), first.entries().end());
      } else {
        return entries.empty() ? first : Fail();
      }
    } while (Take("@@"));
    return trace::Value::Map(std::move(entries));
  }

  trace::Value Term(int depth) {
    if (depth > kValueTextDepthMax) return Fail();
    if (Take("{")) return trace::Value::Set(List("}", depth + 1));
    if (Take("<<")) return trace::Value::Sequence(List(">>", depth + 1));
    if (Take("[")) return Record(depth + 1);
    if (Take("\"")) return Quoted();
    if (Take("(")) {
      trace::Value inner = Function(depth + 1);
      Expect(")");
      return inner;
    }
    const std::string word = Word();
    if (word == "TRUE" || word == "FALSE") return trace::Value::Bool(word == "TRUE");
    if (!IsPlainInteger(word)) return word.starts_with('-') ? Fail() : trace::Value::String(word);
    return Take("..") ? Interval(trace::Value::BigInt(word)) : trace::Value::BigInt(word);
  }

  std::string Word() {
    constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";
    SkipBlanks();
    const std::string_view word = rest_.substr(0, rest_.find_first_not_of(kLetters, rest_.starts_with('-') ? 1 : 0));
    rest_.remove_prefix(word.size());
    is_failed_ = is_failed_ || word.empty();
    return std::string(word);
  }

  trace::Value Interval(const trace::Value& low) {
    constexpr std::size_t kDigitsMax = 18;  // so that the difference fits
    const std::string word = Word();
    if (!IsPlainInteger(word) || word.size() > kDigitsMax || low.kind() != trace::ValueKind::kInt) return Fail();
    std::vector<trace::Value> elements;
    for (std::int64_t i = low.as_int(), high = trace::Value::BigInt(word).as_int(); i <= high; ++i) {
      if (++interval_count_ > kValueTextIntervalMax) return Fail();
      elements.push_back(trace::Value::Int(i));
    }
    return trace::Value::Set(std::move(elements));
  }

  std::vector<trace::Value> List(std::string_view end, int depth) {
    std::vector<trace::Value> items;
    if (Take(end)) return items;
    do items.push_back(Function(depth));
    while (Take(","));
    Expect(end);
    return items;
  }

  trace::Value Record(int depth) {
    std::vector<trace::Value::Field> fields;
    std::set<std::string> names;
    do {
      std::string name = Word();
      Expect("|->");
      if (is_failed_ || !names.insert(name).second) return Fail();
      fields.emplace_back(std::move(name), Function(depth));
    } while (Take(","));
    Expect("]");
    return trace::Value::Record(std::move(fields));
  }

  trace::Value Quoted() {
    constexpr std::string_view kEscapes = "\"\\ntrf";
    constexpr std::string_view kEscaped = "\"\\\n\t\r\f";
    std::string text;
    for (std::size_t i = 0; i < rest_.size(); ++i) {
      if (rest_[i] == '"') {
        rest_.remove_prefix(i + 1);
        return trace::Value::String(std::move(text));
      }
      if (rest_[i] != '\\') {
        text += rest_[i];
        continue;
      }
      const std::size_t escape = ++i < rest_.size() ? kEscapes.find(rest_[i]) : std::string_view::npos;
      if (escape == std::string_view::npos) break;
      text += kEscaped[escape];
    }
    return Fail();
  }

  std::string_view rest_;
  std::int64_t interval_count_ = 0;
  bool is_failed_ = false;
};

}  // namespace

unsigned KindsOfValueText(std::string_view text) {
  if (text.empty()) return 0;
  switch (text.front()) {
    case '{': return text.back() == '}' ? ValueType::kSet : 0;
    case '<': return text.ends_with(">>") ? ValueType::kFunction : 0;
    case '[': return text.back() == ']' ? ValueType::kFunction | ValueType::kRecord : 0;
    case '(': return text.find(":>") != std::string_view::npos ? ValueType::kFunction | ValueType::kRecord : 0;
    case '"': return text.size() > 1 && text.back() == '"' ? ValueType::kString : 0;
    case 'T':
    case 'F': return text == "TRUE" || text == "FALSE" ? ValueType::kBoolean : 0;
    default: break;
  }
  if (text.front() < '-' || text.front() > '9') return 0;
  const std::size_t dots = text.find("..");
  if (!IsPlainInteger(text.substr(0, dots))) return 0;
  return dots == std::string_view::npos ? ValueType::kInteger : ValueType::kSet;
}

std::string_view BooleanText(bool truth, unsigned spelling) {
  if (spelling == ValueType::kLowerBoolean) return truth ? "true" : "false";
  if (spelling == ValueType::kTitleBoolean) return truth ? "True" : "False";
  return truth ? "TRUE" : "FALSE";
}

unsigned SpellingOfBoolean(std::string_view text) {
  const bool is_true = text.size() == 4;
  if ((!is_true && text.size() != 5) || (text.back() != 'e' && text.back() != 'E')) return 0;
  for (const unsigned spelling : {ValueType::kLowerBoolean, ValueType::kTitleBoolean, ValueType::kUpperBoolean}) {
    if (text == BooleanText(is_true, spelling)) return spelling;
  }
  return 0;
}

std::optional<trace::Value> ParseValueText(std::string_view text) {
  return KindsOfValueText(text) != 0 ? ValueTextParser(text).Run() : std::nullopt;
}

}  // namespace kelpie::observe
