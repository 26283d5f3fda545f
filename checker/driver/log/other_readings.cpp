#include "checker/driver/log/other_readings.h"

#include <algorithm>
#include <memory>
#include <string_view>
#include <vector>

#include "trace/value/lookup.h"

namespace kelpie::driver {

namespace {

using InnerCause = trace::file::InnerLines::Cause;
using ReadingFields = std::vector<trace::Value::Field>;

// A step in the place of `line`, with these fields.
trace::Event EventWithFields(const trace::Event& line, ReadingFields fields) {
  trace::Event reading{.id = line.id};
  if (line.log && !line.log->IsOwn("node") && trace::FieldNamed(fields, "node") == nullptr)
    fields.emplace_back("node", trace::Value::String(line.id.node));
  reading.claims.emplace_back().args.named = std::move(fields);
  reading.log = std::make_shared<const trace::LogLine>(
      trace::LogLine{.is_verbatim = true, .prefix = line.log ? line.log->prefix : ""});
  return reading;
}

// Adds the pairs `key: value`, `key = value`, `'key': 'value'` and `key=value,` whose key the mapping selects.
void AddLoosePairs(std::string_view text, const LineUse& use, ReadingFields& fields, std::string& example) {
  constexpr std::string_view kWord = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";
  const auto skip = [text](std::size_t at, std::string_view characters) {
    return std::min(text.find_first_not_of(characters, at), text.size());
  };
  for (std::size_t at = text.find_first_of(kWord); at != std::string_view::npos;) {
    const std::size_t end = skip(at, kWord);
    const std::string_view key = text.substr(at, end - at);
    const std::size_t sign = skip(end, "\\\"' ");
    if (sign < text.size() && (text[sign] == ':' || text[sign] == '=') && use.Selects(key)) {
      const std::size_t begin = skip(sign + 1, ">\\\"' :");
      const std::string value(text.substr(begin, text.find_first_of(" \t\r\n,;|&\\\"')]}", begin) - begin));
      const bool is_number = !value.empty() && value.find_first_not_of("0123456789") == std::string::npos;
      if (example.empty()) example = text.substr(at, begin + value.size() + 1 - at);
      std::erase_if(fields, [key](const trace::Value::Field& field) { return field.first == key; });
      fields.emplace_back(key, is_number ? trace::Value::BigInt(value) : trace::Value::String(value));
    }
    at = text.find_first_of(kWord, end);
  }
}

}  // namespace

bool OtherReadings::IsTaken(const trace::Event& line) const {
  const std::optional<observe::SaidEvent> said = trial_(line);
  if (!said) return false;
  const std::optional<observe::SaidEvent> empty = trial_(EventWithFields(line, {{"text", trace::Value::String("")}}));
  return !empty || empty->terms.rule != said->terms.rule || empty->event.claims != said->event.claims;
}

// Texts that contain the inner line differ from it anyway.
bool OtherReadings::Differ(const trace::Event& inner, const trace::Event& other) const {
  const ReadingFields& fields = inner.claims[0].args.named;
  const trace::Value* const text = trace::FieldNamed(fields, "text");
  return std::ranges::any_of(fields, [&](const trace::Value::Field& field) {
    const trace::Value* const value = trace::FieldNamed(other.claims[0].args.named, field.first);
    return value != nullptr && *value != field.second && use_.MayRead(field.first) &&
           (text == nullptr || field.second != *text) && value->text().find('\n') == std::string::npos;
  });
}

// The rules see only whole operations, so the fields that they read must stand in for them.
bool OtherReadings::HasSeveralOperations(const trace::file::InnerLines& inner) const {
  const auto is_read = [this](const trace::Value::Field& field) {
    return field.first != "text" && use_.MayRead(field.first);
  };
  const auto has_fields = [&](const trace::Value& line) { return std::ranges::count_if(line.fields(), is_read) > 1; };
  const bool are_copies =
      inner.cause == InnerCause::kRepeatedKeys && inner.lines.size() == 2 &&
      !Differ(EventWithFields({}, inner.lines[0].fields()), EventWithFields({}, inner.lines[1].fields()));
  return !are_copies && std::ranges::count_if(inner.lines, has_fields) > 1;
}

// An event that only has the fields of its span is no further step.
bool OtherReadings::HasTakenEvent(const trace::Event& span, const trace::file::InnerLines& events) const {
  if (span.claims.size() != 1 || use_.MayRead("events") || use_.Selects("resourceSpans")) return false;
  const auto adds_to_span = [&](const trace::Value::Field& field) {
    const trace::Value* const value = trace::FieldNamed(span.claims[0].args.named, field.first);
    return use_.MayRead(field.first) && (value == nullptr || *value != field.second);
  };
  return std::ranges::any_of(events.lines, [&](const trace::Value& event) {
    return std::ranges::any_of(event.fields(), adds_to_span) && IsTaken(EventWithFields(span, event.fields()));
  });
}

bool OtherReadings::IsMisread(const trace::Event& line, const trace::file::InnerLines& inner) const {
  if (inner.cause == InnerCause::kSpanEvents) return HasTakenEvent(line, inner);
  if (line.kind == trace::EventKind::kCall || line.kind == trace::EventKind::kReturn)
    return HasSeveralOperations(inner);
  if (line.claims.size() != 1) return false;
  // The other causes may well have cut one line in two, so what the rules read must show the difference.
  const bool is_likely = inner.cause != InnerCause::kRepeatedKeys && inner.cause != InnerCause::kPieces;
  std::optional<trace::Event> taken;
  for (const trace::Value& fields : inner.lines) {
    trace::Event reading = EventWithFields(line, fields.fields());
    if (!IsTaken(reading)) continue;
    if (taken && (inner.cause != InnerCause::kRepeatedKeys || Differ(reading, *taken))) return true;
    taken = std::move(reading);
  }
  if (!taken) return inner.cause == InnerCause::kRepetition && IsTaken(line);
  const bool differs = Differ(*taken, line);
  return IsTaken(line) ? is_likely && differs : is_likely || differs;
}

bool OtherReadings::TakesException(const trace::Event& line) const {
  if (line.claims.size() != 1 || !IsTaken(line)) return false;
  ReadingFields fields = line.claims[0].args.named;
  for (auto& [name, value] : fields) {
    if (const std::size_t colon = value.text().find(": "); colon != std::string::npos)
      value = trace::Value::String(value.text().substr(colon + 2));
  }
  return !IsTaken(EventWithFields(line, std::move(fields)));
}

bool OtherReadings::TakesOneOf(const trace::Event& line, const trace::file::InnerLines& inner) const {
  return std::ranges::any_of(inner.lines,
                             [&](const trace::Value& one) { return IsTaken(EventWithFields(line, one.fields())); });
}

std::optional<std::string> OtherReadings::FindOtherNotation(const trace::Event& line) const {
  if (line.claims.size() != 1) return std::nullopt;
  const ReadingFields& written = line.claims[0].args.named;
  ReadingFields fields = written;
  std::string example;
  for (const auto& [name, value] : written) AddLoosePairs(value.text(), use_, fields, example);
  if (const trace::Value* const text = line.log ? trace::FieldNamed(line.log->parts, "text") : nullptr)
    AddLoosePairs(text->text(), use_, fields, example);
  if (example.empty() || fields == written || !IsTaken(EventWithFields(line, std::move(fields)))) return std::nullopt;
  return example;
}

const char* DescribeInnerLines(InnerCause cause) {
  switch (cause) {
    case InnerCause::kSecondBeginning: return "a second line seems to begin inside this one";
    case InnerCause::kRepeatedKeys: return "this line has two sets of the same fields";
    case InnerCause::kLineEnds: return "this record has several lines in one message or quoted cell";
    case InnerCause::kPieces: return "records without a line feed were joined into this line";
    case InnerCause::kRepetition: return "syslog has written this line for several equal ones";
    case InnerCause::kIndentedObject: return "the JSON object that begins here was read as lines of text";
    case InnerCause::kSpanEvents: return "the events of this span are no lines";
    case InnerCause::kContinuation: return "this line seems to continue the record before it";
  }
  return "";
}

}  // namespace kelpie::driver
