#include "trace/file/text_line.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "trace/file/edn.h"
#include "trace/file/json_write.h"
#include "trace/value/event_names.h"
#include "trace/value/printable.h"

namespace kelpie::trace::file {

namespace {

constexpr std::string_view kLineSpace = " \t";
constexpr std::size_t kNowhere = std::string_view::npos;

// The first `{"key":`, or as much of it as fits before the line ends.
std::size_t FindJsonObject(std::string_view line) {
  for (std::size_t at = line.find('{'); at != kNowhere; at = line.find('{', at + 1)) {
    const std::size_t open = line.find_first_not_of(kLineSpace, at + 1);
    if (open == kNowhere || line[open] != '"') continue;
    const std::size_t close = line.find('"', open + 1);
    const std::size_t colon = close == kNowhere ? close : line.find_first_not_of(kLineSpace, close + 1);
    if (colon == kNowhere || line[colon] == ':') return at;
  }
  return kNowhere;
}

// Bytes that are not UTF-8 become U+FFFD.
void AppendLogText(std::string_view text, std::string& out) {
  std::string valid;
  while (true) {
    const std::size_t size = ValidUtf8Prefix(text);
    valid += text.substr(0, size);
    if (size == text.size()) break;
    valid += "\xEF\xBF\xBD";
    text.remove_prefix(size + 1);
  }
  AppendJsonString(valid, out);
}

// A word of a line, which may be key=value or key="a value".
struct LogWord {
  std::size_t position = 0;
  std::string_view key;  // empty: the word is no pair
  std::string_view value;
  bool is_closed = true;  // false: the closing quote is missing

  [[nodiscard]] bool is_quoted() const { return !key.empty() && value.starts_with('"'); }
};

std::size_t LogKeySize(std::string_view text) {
  const auto begins = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '@'; };
  const auto continues = [&](char c) {
    return begins(c) || (c >= '0' && c <= '9') || c == '.' || c == '-' || c == '/';
  };
  if (text.empty() || !begins(text[0])) return 0;
  return static_cast<std::size_t>(std::find_if_not(text.begin(), text.end(), continues) - text.begin());
}

std::vector<LogWord> LogWordsOf(std::string_view line) {
  std::vector<LogWord> words;
  for (std::size_t at = line.find_first_not_of(kLineSpace); at != kNowhere;) {
    LogWord& word = words.emplace_back(LogWord{.position = at});
    const std::size_t size = LogKeySize(line.substr(at));
    if (size > 0 && line.substr(at + size).starts_with('=')) {
      word.key = line.substr(at, size);
      at += size + 1;
    }
    std::size_t end = at;
    if (!word.key.empty() && line.substr(at).starts_with('"')) {
      for (++end; end < line.size() && line[end] != '"';) end += line[end] == '\\' ? 2 : 1;
      word.is_closed = end < line.size();
    }
    end = std::min(line.find_first_of(kLineSpace, end), line.size());
    word.value = line.substr(at, end - at);
    at = line.find_first_not_of(kLineSpace, end);
  }
  return words;
}

void AppendLogValue(const LogWord& word, std::string& out) {
  JsonCursor cursor(word.value, 1);
  std::string_view read;
  const JsonCursor::Kind kind = cursor.Peek();
  const bool is_json = word.value == "true" || word.value == "false" || word.value == "null" ||
                       (kind == JsonCursor::Kind::kNumber && cursor.ReadNumber(read) && cursor.ExpectEnd()) ||
                       (kind == JsonCursor::Kind::kString && cursor.ReadString(read) && cursor.ExpectEnd());
  if (is_json) {
    out += word.value;
    return;
  }
  const bool has_quotes = word.is_quoted() && word.value.size() > 1 && word.value.ends_with('"');
  AppendLogText(has_quotes ? word.value.substr(1, word.value.size() - 2) : word.value, out);
}

void AppendLogKey(std::string_view key, std::string& out) {
  if (out.size() > 1) out += ',';
  AppendJsonString(key, out);
  out += ':';
}

bool TranslateLogfmt(const std::vector<LogWord>& words, std::string& json, JsonFailure& failure) {
  std::set<std::string_view> keys;
  for (const LogWord& word : words) keys.insert(word.key);
  json = "{";
  for (const LogWord& word : words) {
    if (!word.is_closed) {
      failure = {.kind = ErrorKind::kInvalidText,
                 .position = word.position,
                 .at_end = true,
                 .message = "the line ends inside the value of the field " + std::string(word.key),
                 .expected = "a closing quote"};
      return false;
    }
    if (!word.key.empty()) {
      AppendLogKey(word.key, json);
      AppendLogValue(word, json);
    } else if (LogKeySize(word.value) == word.value.size() && keys.insert(word.value).second) {
      AppendLogKey(word.value, json);
      json += "true";
    }
  }
  json += '}';
  return true;
}

// Returns whether the line ends with pairs.
bool TranslatePlainText(std::string_view line, const std::vector<LogWord>& words, std::string& json) {
  json = "{\"text\":";
  AppendLogText(line, json);
  std::set<std::string_view> keys = {"text"};
  for (auto word = words.rbegin(); word != words.rend() && !word->key.empty() && word->is_closed; ++word) {
    if (!keys.insert(word->key).second) continue;
    AppendLogKey(word->key, json);
    AppendLogValue(*word, json);
  }
  json += '}';
  return keys.size() > 1;
}

bool FailRemnant(std::size_t position, std::string_view line, std::string message, JsonFailure& failure) {
  failure = {.position = position,
             .message = std::move(message),
             .found = QuotedString(Utf8Prefix(line.substr(position), 60)),
             .expected = "one whole event on a line",
             .hint = "two writers may have shared the file; repair or remove the line"};
  return false;
}

// Whether the text is the end of a JSON object whose beginning is missing.
bool IsJsonRemnant(std::string_view text) {
  return text.ends_with('}') && text.find("\":") != kNowhere &&
         std::count(text.begin(), text.end(), '}') > std::count(text.begin(), text.end(), '{');
}

bool ReadPrefixedJson(std::string_view line, std::size_t brace, int depth_max, Record& record, JsonFailure& failure) {
  record.prefix = line.substr(0, brace);
  record.json = line.substr(brace);
  if (line.ends_with('}') && line.find('{', brace + 1) == kNowhere) return true;  // the usual line is parsed only once
  JsonCursor cursor(line, 5 * depth_max + 16, brace);
  if (!cursor.SkipAny()) return true;  // the parser of events reports it
  record.json = line.substr(brace, cursor.position() - brace);
  if (FindJsonObject(line.substr(cursor.position())) == kNowhere) return true;
  return FailRemnant(cursor.position(), line, "the line has a second JSON object", failure);
}

}  // namespace

bool ReadTextLine(std::string_view line, int depth_max, Record& record, std::string& translated, JsonFailure& failure) {
  record = {};
  if (line.ends_with('\r')) line.remove_suffix(1);
  if (const std::size_t zero = line.find('\0'); zero != kNowhere)
    return FailRemnant(zero, line, "the line has a zero byte", failure);
  if (IsJsonRemnant(line) && line.find("\":") < line.find('{'))
    return FailRemnant(0, line, "the line is the end of a JSON object without its beginning", failure);
  const std::size_t brace = FindJsonObject(line);
  const std::size_t map = line.find("{:");
  if (brace < map) return ReadPrefixedJson(line, brace, depth_max, record, failure);
  const std::vector<LogWord> words = LogWordsOf(line);
  const bool is_logfmt = !words.empty() && !words[0].key.empty();
  if (map != kNowhere && !is_logfmt) {
    std::size_t size = 0;
    if (TranslateEdn(line.substr(map), depth_max, translated, size, failure)) {
      record = {.form = Record::Form::kEdn, .json = translated, .prefix = line.substr(0, map)};
      const std::size_t end = map + size;
      return line.find("{:", end) == kNowhere || FailRemnant(end, line, "the line has a second EDN map", failure);
    }
    failure.position += map;
    if (map == words[0].position) return false;  // after other text, a map may be printed over several lines
  }
  if (is_logfmt && !TranslateLogfmt(words, translated, failure)) return false;
  if (!is_logfmt) record.has_pairs = TranslatePlainText(line, words, translated);
  record.form = is_logfmt ? Record::Form::kLogfmt : Record::Form::kText;
  record.json = translated;
  return true;
}

}  // namespace kelpie::trace::file
