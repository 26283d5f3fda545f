#include "checker/diff/log_line.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <span>
#include <string_view>
#include <utility>

#include "trace/file/log/inner_lines.h"
#include "trace/value/digest.h"
#include "trace/value/line_template.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::diff {

namespace {

using trace::LowerCase;
using LineForm = LineValue::Form;
using TokenKind = trace::LineToken::Kind;

// Each list begins and ends with a blank.
constexpr std::string_view kLevelKeys = " level lvl loglevel levelname severity severitytext priority ";
constexpr std::string_view kLabelKeys = " msg message body log text event eventname op action type kind f logger ";
constexpr std::string_view kStampWords = " ts timestamp date datetime asctime at created epoch ";
constexpr std::string_view kElapsedWords = " took elapsed duration dur latency rt time t delay wait lag uptime ";
constexpr std::string_view kAgingWords = " cache entry message msg queue oldest lock lease conn connection ";
constexpr std::string_view kCountWords = " count size length len slots position limit ";
constexpr std::string_view kBacklogWords = " depth backlog ";
constexpr std::string_view kMeasuredWords = " took elapsed duration dur latency rt in after ";
constexpr std::string_view kSettingWords = " ttl timeout interval period deadline expiry expires limit max every ";
constexpr std::string_view kRouteWords = " path route url uri endpoint method rpc handler ";
constexpr std::string_view kStatusWords = " status statuscode code result outcome ";
constexpr std::string_view kIdWords = " id ids uuid guid seq ";
constexpr std::string_view kHostWords = " host hostname pod ";
constexpr std::string_view kVolatileWords =
    " pid ppid tid thread process goroutine fd port ip addr peer remote container instance version commit revision sha "
    "build caller source file filename line lineno seed ";
constexpr std::string_view kMissingWords = " none null nil <nil> (null) undefined nan unknown n/a - ";
constexpr std::string_view kNilUuid = "00000000-0000-0000-0000-000000000000";

bool IsListed(std::string_view list, std::string_view word) {
  const std::size_t at = list.find(" " + std::string(word) + " ");
  return at != std::string_view::npos && word.find(' ') == std::string_view::npos;
}

bool HasDigit(std::string_view text) { return std::ranges::any_of(text, trace::IsDigit); }

// "http.tookMs" has the words http, took and ms. There is at least one, which may be empty.
std::vector<std::string> WordsOfKey(std::string_view key) {
  std::vector<std::string> words(1);
  for (std::size_t i = 0; i < key.size(); ++i) {
    const bool is_mark = std::string_view("_.-@[]() ").find(key[i]) != std::string_view::npos;
    if ((is_mark || (i > 0 && trace::IsUpper(key[i]) && !trace::IsUpper(key[i - 1]))) && !words.back().empty())
      words.emplace_back();
    if (!is_mark) words.back() += trace::ToLower(key[i]);
  }
  if (words.size() > 1 && words.back().empty()) words.pop_back();
  return words;
}

struct LineUnit {
  std::string_view names;
  double factor = 1;
  LineForm form = LineForm::kNumber;
};

const LineUnit* FindUnit(std::string_view name) {
  static constexpr std::array<LineUnit, 8> kUnits = {{
      {" ns nanos ", 1, LineForm::kDuration},
      {" us \xC2\xB5s micros ", 1e3, LineForm::kDuration},
      {" ms msec millis milliseconds ", 1e6, LineForm::kDuration},
      {" s sec secs seconds ", 1e9, LineForm::kDuration},
      {" B % ", 1},
      {" kB KB KiB ", 1e3},
      {" MB MiB ", 1e6},
      {" GB GiB ", 1e9},
  }};
  const auto* const unit = std::ranges::find_if(kUnits, [&](const LineUnit& one) { return IsListed(one.names, name); });
  return unit == kUnits.end() ? nullptr : unit;
}

void ApplyUnit(const LineUnit& unit, LineValue& value) {
  value.number *= unit.factor;
  value.form = unit.form;
}

// Sets the form and the number. Hexadecimal ids such as 12e4 are no numbers.
void ReadText(LineValue& value) {
  const std::string& text = value.text;
  value.form = text.empty() || IsListed(kMissingWords, LowerCase(text)) || text == kNilUuid ? LineForm::kMissing
               : HasDigit(text)                                                             ? LineForm::kName
                                                                                            : LineForm::kWord;
  if (value.form != LineForm::kName) return;
  const auto format =
      text.find_first_of(".-+") == std::string::npos ? std::chars_format::fixed : std::chars_format::general;
  const char* const last = text.data() + text.size();
  const auto [end, error] = std::from_chars(text.data(), last, value.number, format);
  if (error != std::errc() || !HasDigit(std::string_view(text.data(), end))) return;
  if (end == last) {
    value.form = LineForm::kNumber;
  } else if (const LineUnit* const unit = FindUnit(std::string_view(end, last))) {
    ApplyUnit(*unit, value);
  }
}

bool IsStampText(std::string_view text) {
  const std::vector<trace::LineToken> tokens = trace::TokensOf(trace::Utf8Prefix(text, trace::kTemplateBytesMax));
  return std::ranges::count(tokens, TokenKind::kTime, &trace::LineToken::kind) > 0 && text.size() < 40;
}

// Go writes a duration in the unit that suits it, and the sign for micro is no letter of a word.
std::string KindOfText(std::string_view text) {
  std::string kind = trace::TemplateOf(text.substr(0, text.find('\n')));
  constexpr std::string_view kMicro = "*\xC2\xB5s";
  for (std::size_t at = kind.find(kMicro); at != std::string::npos; at = kind.find(kMicro))
    kind.replace(at, kMicro.size(), "*");
  return kind;
}

// The words beyond the limit of a template are a value of their own. A longer kind would not match stored baselines.
void AddEndOfText(const std::string& name, std::string_view text, const std::string& kind, LogLine& line) {
  std::string end = kind.ends_with("...") ? trace::EndOfTemplate(text.substr(0, text.find('\n'))) : "";
  if (end.size() > trace::kTemplateBytesMax) {
    end = "(" + trace::DigestOf(end) + ") ..." +
          end.substr(trace::Utf8Prefix(end, end.size() - trace::kTemplateBytesMax).size());
  }
  if (!end.empty()) line.values.push_back({.name = name + " (end)", .has_key = false, .text = std::move(end)});
}

// One value without a word, such as the id in msg=83DB1C. It labels nothing, whatever its key.
bool IsLoneValue(const std::string& text) {
  if (text.find_first_of(" \t\n") != std::string::npos) return false;
  const std::vector<trace::LineToken> tokens = trace::TokensOf(trace::Utf8Prefix(text, trace::kTemplateBytesMax));
  return HasDigit(text) && std::ranges::none_of(tokens, [](const auto& one) { return one.kind <= TokenKind::kKey; });
}

// A clock that counts whole units can give one small number again and again, so that alone makes no setting.
bool MayBeSetting(const LineValue& value, const std::vector<std::string>& words) {
  if (value.form != LineForm::kDuration && value.form != LineForm::kElapsed) return false;
  if (std::ranges::any_of(words, [](const std::string& word) { return IsListed(kSettingWords, word); })) return true;
  return !IsListed(kMeasuredWords, words.front()) && value.text.size() > 1 && trace::IsDigit(value.text[1]);
}

// An access log has its times in seconds, as decimals without a key after the request and its last quoted field.
bool IsRequestTime(std::span<const trace::LineToken> tokens, std::size_t at) {
  const auto is_protocol = [](const trace::LineToken& token) { return token.text.starts_with("HTTP"); };
  return tokens[at].text.find('.') != std::string_view::npos &&
         std::ranges::count(tokens.subspan(at), "\"", &trace::LineToken::text) == 0 &&
         std::ranges::count(tokens.first(at), "\"", &trace::LineToken::text) > 0 &&
         std::ranges::any_of(tokens.first(at), is_protocol);
}

// Its status follows the request: "GET /a HTTP/1.1" 200
bool IsRequestStatus(std::span<const trace::LineToken> tokens, std::size_t at) {
  constexpr std::size_t kProtocolDistance = 5;  // HTTP, the slash, the version, the quote and the blank
  return at >= kProtocolDistance && tokens[at - kProtocolDistance].text == "HTTP" && tokens[at - 2].text == "\"" &&
         tokens[at].text.size() == 3;
}

class LineDescriber {
 public:
  LineDescriber(std::span<const trace::Value::Field> fields, const DiffOptions& options, LogLine& line)
      : fields_(fields), options_(options), line_(line) {}

  void AddText(std::string_view text) {
    line_.kind = KindOfMessage("text", text);
    AddTokens(text);
  }

  std::string KindOfMessage(const std::string& name, std::string_view text) {
    std::string kind = KindOfText(text);
    if (!options_.ignored.Has("args", name)) AddEndOfText(name, text, kind, line_);
    return kind;
  }

  void AddLabel(const std::string& key, const std::string& label) {
    // The template of a text has the pair already.
    const std::size_t pair = line_.is_text ? line_.kind.find(key + "=") : std::string::npos;
    const std::size_t star = line_.kind.find('*', pair);
    if (star != std::string::npos) {
      line_.kind.replace(star, 1, label);
    } else {
      line_.kind.append(line_.kind.empty() ? "" : " ").append(key).append("=").append(label);
    }
    has_label_ = true;
  }

  void AddFields() {
    // A logger may write the keys of a record in any order.
    std::vector<const trace::Value::Field*> sorted;
    sorted.reserve(fields_.size());
    for (const trace::Value::Field& field : fields_) sorted.push_back(&field);
    std::ranges::stable_sort(sorted, {}, &trace::Value::Field::first);
    for (const trace::Value::Field* const field : sorted) {
      const auto& [key, value] = *field;
      if ((line_.is_text && key == "text") || options_.ignored.Has("args", key)) continue;
      std::string plain;
      for (const std::string& word : WordsOfKey(key)) plain += word;
      const bool is_level = IsListed(kLevelKeys, plain);
      if (value.kind() == trace::ValueKind::kString && (is_level || (IsLabel(plain) && !IsLoneValue(value.text())))) {
        AddLabel(key, KindOfMessage(key, value.text()));
        AddTokens(value.text());
      } else if (is_level && value.kind() == trace::ValueKind::kInt && value.as_int() % 10 == 0 && !line_.is_text) {
        AddLabel(key, std::to_string(value.as_int()));
      } else {
        AddValue(key, value, 1);
      }
    }
    if (has_label_ || line_.is_text) return;
    std::string keys;
    for (const trace::Value::Field* const field : sorted) keys.append(" ").append(field->first).append("=0");
    line_.kind += KindOfText(std::string_view(keys).substr(line_.kind.empty() && !keys.empty() ? 1 : 0));
  }

 private:
  // Beside the field that names a record, one for free text holds data, such as what a user wrote.
  [[nodiscard]] bool IsLabel(const std::string& key) const {
    const std::string_view names = key == "message"                ? " msg "
                                   : key == "text"                 ? " msg message event "
                                   : key == "body" || key == "log" ? " msg message "
                                                                   : "";
    const auto names_it = [&](const trace::Value::Field& field) {
      return field.second.kind() == trace::ValueKind::kString && !field.second.text().empty() &&
             IsListed(names, LowerCase(field.first)) && !IsLoneValue(field.second.text());
    };
    return IsListed(kLabelKeys, key) && (names.empty() || std::ranges::none_of(fields_, names_it));
  }

  void AddValue(const std::string& key, const trace::Value& value, std::size_t depth) {
    using Kind = trace::ValueKind;
    switch (value.kind()) {
      case Kind::kBool: return AddPair(key, value.as_bool() ? "true" : "false");
      case Kind::kInt: return AddPair(key, std::to_string(value.as_int()));
      case Kind::kUnknown: return AddPair(key, "null");
      case Kind::kBigInt:
      case Kind::kString:
      case Kind::kModelValue: return AddPair(key, value.text());
      case Kind::kSequence:
      case Kind::kSet: AddPair(key + " (size)", std::to_string(value.elements().size())); break;
      case Kind::kRecord:
      case Kind::kMap: break;
    }
    if (depth == LogLine::kDepthMax) {
      if (!value.elements().empty() || !value.fields().empty()) line_.deep_field = key;
      return;
    }
    if (value.elements().size() > LogLine::kElementsMax) line_.long_field = key;
    for (std::size_t i = 0; i < std::min(value.elements().size(), LogLine::kElementsMax); ++i)
      AddValue(key + "[_]", value.elements()[i], depth + 1);
    for (const auto& [name, part] : value.fields()) {
      const bool is_id = std::ranges::count_if(name, trace::IsDigit) > 3;  // and no name such as sha256
      AddValue(key + (is_id ? std::string("[_]") : std::string(".").append(name)), part, depth + 1);
    }
  }

  void AddPair(const std::string& key, std::string_view text) {
    LineValue value{.name = key, .text = std::string(text)};
    ReadText(value);
    if (value.form == LineForm::kName && IsStampText(text)) return;
    const std::vector<std::string> words = WordsOfKey(key);
    const auto has_word = [&](std::string_view list) {
      return std::ranges::any_of(words, [&](const std::string& word) { return IsListed(list, word); });
    };
    const bool has_digit = value.form == LineForm::kName || value.form == LineForm::kNumber;
    const LineUnit* const unit = words.size() > 1 && !has_word(" per ") ? FindUnit(words.back()) : nullptr;
    if (has_digit && IsListed(kStampWords, words.back())) return;
    const bool is_of_machine =
        has_digit ? IsListed(kVolatileWords, words.back()) || has_word(" pid thread ") || has_word(kHostWords)
                  : value.form == LineForm::kWord && IsListed(kHostWords, words.back());
    if (value.form == LineForm::kNumber && unit != nullptr) {
      ApplyUnit(*unit, value);
    } else if (is_of_machine && !options_.id_names.contains(key)) {
      value.form = LineForm::kVolatile;
    } else if (has_digit && (options_.id_names.contains(key) || IsListed(kIdWords, words.back()))) {
      value.form = LineForm::kName;
    } else if (value.form == LineForm::kNumber && !IsListed(kCountWords, words.back()) &&
               (has_word(kElapsedWords) || (has_word(" age ") && has_word(kAgingWords)))) {
      value.form = LineForm::kElapsed;
    }
    if (MayBeSetting(value, words)) {
      value.role = LineValue::Role::kSetting;
    } else if (IsListed(kStatusWords, words.back())) {
      value.role = LineValue::Role::kStatus;
    } else if (IsListed(kRouteWords, words.back()) || text.starts_with('/')) {
      value.role = LineValue::Role::kRoute;
    } else if (IsListed(kBacklogWords, words.back()) || (has_word(" queue ") && IsListed(kCountWords, words.back()))) {
      value.role = LineValue::Role::kBacklog;
    }
    Keep(std::move(value));
  }

  // The values of a text, apart from the pairs that the reader has made fields of.
  void AddTokens(std::string_view text) {
    const std::vector<trace::LineToken> tokens = trace::TokensOf(text.substr(0, text.find('\n')));
    const auto is_word = [](const trace::LineToken& token) { return token.kind <= TokenKind::kKey; };
    for (auto token = tokens.begin(); token != tokens.end();) {
      const auto end = std::find_if(token + 1, tokens.end(), is_word);
      // The numbers beside a time are its day, its year or its zone.
      const bool has_time = std::ranges::count(token, end, TokenKind::kTime, &trace::LineToken::kind) > 0;
      std::string key(token->kind == TokenKind::kKey ? token->text : "");
      for (; token != end; ++token) {
        if (!token->is_value()) continue;
        if (key.empty() && !has_time) AddPositional(tokens, static_cast<std::size_t>(token - tokens.begin()));
        const bool is_field = std::ranges::count(fields_, key, &trace::Value::Field::first) > 0;
        if (!key.empty() && !is_field && !options_.ignored.Has("args", key)) AddPair(key, token->text);
        key.clear();
      }
    }
  }

  void AddPositional(const std::vector<trace::LineToken>& tokens, std::size_t at) {
    const auto text_at = [&](std::size_t i) { return i < tokens.size() ? tokens[i].text : std::string_view(); };
    position_ = std::min(position_ + 1, LogLine::kElementsMax);
    LineValue value{.name = "value" + std::to_string(position_), .has_key = false, .text = std::string(text_at(at))};
    if (IsRequestStatus(tokens, at)) value.name = "status";
    if (options_.ignored.Has("args", value.name)) return;
    ReadText(value);
    const std::size_t next = at + (text_at(at + 1) == " " ? 2 : 1);
    const LineUnit* const unit = FindUnit(text_at(next) == "\xC2\xB5" ? "us" : text_at(next));
    const std::string before = LowerCase(text_at(at - 2));  // at the beginning the index wraps, and the text is empty
    const bool is_place = text_at(at - 1) == ":" && before != " ";  // main.go:42, localhost:8080
    // [4711], [exec-3], (Thread-3), 4711 --- [main]
    const bool is_numbered =
        value.text.size() - value.text.rfind('-') <= 4 && value.text.find('-') != std::string::npos;
    const bool is_thread = (text_at(at + 1) == "]" && (value.form == LineForm::kNumber || is_numbered)) ||
                           (text_at(at + 2) == "-" && text_at(at + 3) == "-") ||
                           LowerCase(value.text).find("thread") != std::string::npos;
    if (value.form == LineForm::kNumber && unit != nullptr) {
      ApplyUnit(*unit, value);
    } else if (value.form == LineForm::kNumber && IsRequestTime(tokens, at)) {
      ApplyUnit(*FindUnit("s"), value);
    } else if (value.form == LineForm::kNumber && IsListed(kElapsedWords, before)) {
      value.form = LineForm::kElapsed;
    } else if (HasDigit(value.text) && (is_place || is_thread || IsListed(kVolatileWords, before))) {
      value.form = LineForm::kVolatile;
    } else if (value.form == LineForm::kNumber && (text_at(at - 1) == "#" || options_.id_names.contains(value.name))) {
      value.form = LineForm::kName;
    }
    if (MayBeSetting(value, {before})) value.role = LineValue::Role::kSetting;
    Keep(std::move(value));
  }

  void Keep(LineValue value) {
    const bool is_time = value.form == LineForm::kDuration || value.form == LineForm::kElapsed;
    if (is_time && options_.ignored.Has("time")) return;
    if (value.form == LineForm::kName && value.text == "0") value.form = LineForm::kMissing;
    if (value.form <= LineForm::kName && value.text.find_first_of(" /\n") != std::string::npos) {
      value.text = KindOfMessage(value.name, value.text);
      value.form = LineForm::kWord;
    }
    value.text.resize(trace::Utf8Prefix(value.text, trace::kTemplateBytesMax).size());
    line_.values.push_back(std::move(value));
  }

  std::span<const trace::Value::Field> fields_;
  const DiffOptions& options_;
  LogLine& line_;
  std::size_t position_ = 0;
  bool has_label_ = false;
};

}  // namespace

std::optional<LogLine> DescribeLine(const trace::Event& event, const DiffOptions& options) {
  if (event.claims.empty()) return std::nullopt;
  const trace::Claim& claim = event.claims.front();
  const auto text = std::ranges::find(claim.args.named, "text", &trace::Value::Field::first);
  const trace::file::Continuation continuation = trace::file::ContinuationOf(event);
  LogLine line{.is_text = event.log && event.log->is_text && text != claim.args.named.end(),
               .is_record = continuation.is_record()};
  LineDescriber describer(claim.args.named, options, line);
  if (!line.is_record) {
    if (continuation.is_indented || continuation.role == trace::file::Continuation::Role::kFrame) return std::nullopt;
    if (text != claim.args.named.end()) line.kind = describer.KindOfMessage("text", text->second.text());
  } else {
    if (line.is_text) describer.AddText(text->second.text());
    if (!line.is_text && event.log) describer.AddText(event.log->prefix);
    if (line.kind.ends_with(' ')) line.kind.pop_back();
    if (!claim.action.empty()) describer.AddLabel("action", claim.action);
    describer.AddFields();
  }
  return line.kind.empty() ? std::nullopt : std::optional(std::move(line));
}

LineValue::Form FormOfText(const std::string& text) {
  LineValue value{.text = text};
  ReadText(value);
  return value.form;
}

bool IsErrorKind(const std::string& kind) {
  const std::string lower = LowerCase(kind);
  return std::ranges::any_of(std::array{"error", "warn", "fatal", "critical", "severe", "exception", "panic", "fail"},
                             [&](const char* word) { return lower.find(word) != std::string::npos; });
}

}  // namespace kelpie::diff
