// The module Kelpie, for mappings of logs. A mapping replaces LinePrefix, LineFile, LineNumber and Repeat before
// anything is evaluated, so here they are errors.
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/eval/log_source.h"
#include "checker/eval/modules/library.h"
#include "checker/eval/modules/text_pattern.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

namespace {

// Nothing for a value without a text, which no pattern matches: a field may be a text in one line and a record in the
// next.
std::optional<std::string_view> SearchedText(const Value& value, std::string& storage) {
  if (value.is_name()) return value.symbol().text();
  if (value.is_set() || value.is_function()) return std::nullopt;
  return storage = value.is_bool() ? (value.as_bool() ? "true" : "false") : ToString(value);
}

const TextPattern& PatternOperand(Operands& o) {
  const Value text = o.Any(1);
  if (text.kind() != ValueKind::kString) o.Expected(1, "a string", text);
  const TextPattern& pattern = TextPattern::Of(text.symbol().text());
  if (!pattern.error().empty()) {
    o.Fail(ErrorKind::kUnsupported, "the pattern " + ShortText(text) + " does not compile: " + pattern.error(),
           TextPattern::kHint);
  }
  return pattern;
}

Value MatchesPattern(Operands& o) {
  const Value searched = o.Any(0);
  std::string storage;
  const std::optional<std::string_view> text = SearchedText(searched, storage);
  const TextPattern& pattern = PatternOperand(o);
  return Value::Bool(text && pattern.OccursIn(*text));
}

// Like a string in a field, a word stands for the model value of its name (program/log_words.h).
Value WordOfLog(Operands& o, std::string_view word) {
  const std::shared_ptr<const program::LogWords>& words = o.program().log_words;
  return words && words->model_values.contains(word) ? Value::ModelValue(word) : Value::String(word);
}

// Converts every string in a value. A key that the specification also has as a field name or a string stays a string.
Value WithWords(Operands& o, const Value& value) {
  if (value.kind() == ValueKind::kString) return WordOfLog(o, value.symbol().text());
  const std::shared_ptr<const program::LogWords>& words = o.program().log_words;
  if (!words || (!value.is_set() && !value.is_function())) return value;
  std::vector<Value> items;
  for (const Value& item : value.items()) items.push_back(WithWords(o, item));
  if (value.is_set()) return MakeSet(std::move(items)).value_or(value);
  if (value.is_sequence()) return Value::Sequence(std::move(items));
  std::map<Value, Value, ValueLess> entries;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const Value key = value.Key(i);
    const bool is_word = key.kind() == ValueKind::kString && words->IsOnlyModelValue(key.symbol().text());
    entries.emplace(is_word ? WordOfLog(o, key.symbol().text()) : key, items[i]);
  }
  std::vector<Value> keys;
  items.clear();
  for (const auto& [key, item] : entries) {
    keys.push_back(key);
    items.push_back(item);
  }
  const std::optional<Value> domain = MakeSet(std::move(keys));
  return domain ? Value::Function(*domain, std::move(items)) : value;
}

Value WordOfText(Operands& o) { return WithWords(o, o.Any(0)); }

Value TextOfWord(Operands& o) {
  const Value word = o.Any(0);
  return word.kind() == ValueKind::kModelValue ? Value::String(word.symbol().text()) : word;
}

Value NullOfLog(Operands& /*o*/) { return Value::ModelValue(program::kLogNull); }

Value CapturesOfPattern(Operands& o) {
  const Value searched = o.Any(0);
  std::string storage;
  const std::optional<std::string_view> text = SearchedText(searched, storage);
  const TextPattern& pattern = PatternOperand(o);
  std::vector<Value> groups;
  if (text) {
    for (const std::string_view group : pattern.Captures(*text)) groups.push_back(WordOfLog(o, group));
  }
  return Value::Sequence(std::move(groups));
}

Value LinesOfLog(Operands& o) {
  if (!o.program().log) {
    o.Fail(ErrorKind::kUnsupported, "LogLines has no value, because no log is being checked through a mapping",
           "use it in a mapping module, with kelpie check LOG --map MODULE");
  }
  const Result<Value> lines = o.program().log->Lines(o.options().limits.set_size_max);
  if (!lines.ok()) o.Fail(lines.error().kind, lines.error().message, lines.error().hint);
  return lines.value();
}

Value OutsideOfLine(Operands& o) {
  o.Fail(ErrorKind::kUnsupported, std::string(o.name()) + " has no value here, because there is no current line",
         "it may stand wherever `event` may: in Mapping, LogFields, LogInit and HiddenStep");
}

Value OutsideOfRule(Operands& o) {
  o.Fail(ErrorKind::kUnsupported, "Repeat cannot be evaluated here",
         R"(it may stand in the action Mapping, wherever \cdot may)");
}

}  // namespace

void AddKelpie(LibraryTable& table) {
  table.Set(Builtin::kMatches, MatchesPattern);
  table.Set(Builtin::kCaptures, CapturesOfPattern);
  table.Set(Builtin::kLogLines, LinesOfLog);
  table.Set(Builtin::kLogNull, NullOfLog);
  table.Set(Builtin::kLogWord, WordOfText);
  table.Set(Builtin::kLogText, TextOfWord);
  for (const Builtin of_line : {Builtin::kLinePrefix, Builtin::kLineFile, Builtin::kLineNumber})
    table.Set(of_line, OutsideOfLine);
  table.Set(Builtin::kRepeat, OutsideOfRule);
}

}  // namespace kelpie::eval
