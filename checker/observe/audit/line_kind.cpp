#include "checker/observe/audit/line_kind.h"

#include <algorithm>
#include <utility>

#include "checker/eval/modules/text_pattern.h"
#include "checker/observe/audit/line_pattern.h"
#include "trace/value/lookup.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::observe {

namespace {

constexpr std::string_view kTextOfLine = "event.text";

// TLA+ has these words for itself.
bool IsReservedWord(const std::string& name) { return name.size() > 1 && std::ranges::none_of(name, trace::IsLower); }

void AddLineFields(const std::string& owner, const std::vector<trace::Value::Field>& fields, std::size_t depth,
                   std::vector<LineField>& all) {
  constexpr std::size_t kFieldsMax = 64;
  constexpr std::size_t kDepthMax = 3;
  constexpr std::size_t kBytesMax = 4'000;
  for (const auto& [name, value] : fields) {
    if (all.size() >= kFieldsMax || trace::PrintableLine(name) != name) continue;
    const trace::ValueKind kind = value.kind();
    if (kind == trace::ValueKind::kString || kind == trace::ValueKind::kModelValue) {
      all.push_back({FieldExpression(owner, name), name, std::string(trace::Utf8Prefix(value.text(), kBytesMax))});
    } else if (kind == trace::ValueKind::kInt) {
      all.push_back({FieldExpression(owner, name), name, std::to_string(value.as_int()), false});
    } else if (kind == trace::ValueKind::kBool) {
      all.push_back({FieldExpression(owner, name), name, value.as_bool() ? "true" : "false", false});
    } else if (kind == trace::ValueKind::kRecord && depth < kDepthMax) {
      AddLineFields(FieldExpression(owner, name), value.fields(), depth + 1, all);
    } else if (!value.is_unknown()) {
      // Only its presence can tell the kind.
      all.push_back({"(" + trace::QuotedString(name) + " \\in DOMAIN " + owner + ")", name, "true", false});
    }
  }
}

LineTest TestOfValue(const LineField& field) {
  LineTest test{field.expression, "^" + QuotedPattern(field.text) + "$"};
  if (!field.is_string) {
    test.literal = field.text == "true" ? "TRUE" : field.text == "false" ? "FALSE" : field.text;
    if (test.literal.starts_with('-')) test.literal.clear();  // it would need the module Integers
  } else if (trace::PrintableLine(field.text) == field.text && field.text.find("##") == std::string::npos) {
    // The terminal would get any other text with escapes.
    test.literal = trace::QuotedString(field.text);
  }
  return test;
}

// A single word by which rules select is a label, even if it has digits.
LineTest TestOfField(const LineField& field, bool is_selecting, const std::set<std::string>& label_keys) {
  constexpr std::size_t kLabelBytesMax = 60;
  const bool is_label = is_selecting && field.expression != kTextOfLine && field.text.size() <= kLabelBytesMax &&
                        field.text.find_first_of(" /") == std::string::npos;
  if (!field.is_string || is_label) return TestOfValue(field);
  TextPatterns patterns = PatternOfText(field.text, label_keys);
  if (!patterns.has_values) return TestOfValue(field);
  return {field.expression, std::move(patterns.whole)};
}

// A word that is no level, time or number. May be null.
const LineField* FindTellingField(const LineFields& fields) {
  const auto is_word = [](const LineField& field) {
    return field.is_string && !field.text.empty() && field.expression != kTextOfLine && !IsLevelField(field.name) &&
           std::ranges::none_of(field.text, trace::IsDigit);
  };
  if (const auto word = std::ranges::find_if(fields.all, is_word); word != fields.all.end()) return &*word;
  const LineField* const text = fields.Find(kTextOfLine);
  return text != nullptr || fields.all.empty() ? text : &fields.all.front();
}

void AddLoggerTests(const LineField& field, std::vector<LineTest>& sources) {
  const std::size_t colon = field.text.rfind(':');
  const bool is_place = colon != std::string::npos && colon + 1 < field.text.size() &&
                        std::ranges::all_of(field.text.substr(colon + 1), trace::IsDigit);
  if (!is_place) return sources.push_back(TestOfValue(field));
  for (const std::size_t end : {field.text.rfind('/', colon), colon}) {
    if (end != std::string::npos)
      sources.push_back({field.expression, "^" + QuotedPattern(field.text.substr(0, end + 1))});
  }
}

// Some loggers have names for these fields that also occur as names of data.
std::vector<LineTest> SourcesOfLine(const LineFields& fields, const std::set<std::string>& label_keys) {
  std::vector<LineTest> sources;
  bool has_level = false;
  for (const LineField& field : fields.all) {
    const bool is_letter = field.name == "s" && field.text.size() == 1 && trace::IsUpper(field.text.front());
    if (!IsLevelField(field.name) && !is_letter) continue;
    has_level = true;
    if (!IsLevelOfTrouble(field.text)) sources.push_back(TestOfValue(field));
  }
  for (const LineField& field : fields.all) {
    const bool may_be_logger = has_level && (field.expression == "event.target" || field.expression == "event.c");
    if (field.is_string && (IsLoggerField(field.name) || may_be_logger)) AddLoggerTests(field, sources);
  }
  const LineField* const text = fields.Find(kTextOfLine);
  if (has_level || text == nullptr || text->text.starts_with('{')) return sources;
  const TextPatterns patterns = PatternOfText(text->text, label_keys);
  if (!patterns.of_level.empty()) sources.insert(sources.begin(), {text->expression, patterns.of_level});
  if (!patterns.of_logger.empty()) sources.push_back({text->expression, patterns.of_logger});
  return sources;
}

}  // namespace

const LineField* LineFields::Find(std::string_view expression) const {
  const auto found = std::ranges::find(all, expression, &LineField::expression);
  return found != all.end() ? &*found : nullptr;
}

const LineField* LineFields::FindMessage() const {
  if (const LineField* const text = is_text ? Find(kTextOfLine) : nullptr) return text;
  const auto rank = [](const LineField& field) {
    return field.is_string && !field.text.empty() ? RankAsMessageField(field.name) : SIZE_MAX;
  };
  const auto best = std::ranges::min_element(all, {}, rank);
  return best != all.end() && rank(*best) != SIZE_MAX ? &*best : nullptr;
}

bool LineTest::Holds(const LineFields& line) const {
  const LineField* const value = line.Find(field);
  if (value == nullptr) return false;
  const eval::TextPattern& compiled = eval::TextPattern::Of(pattern);
  return compiled.error().empty() && compiled.OccursIn(value->text);
}

std::string LineTest::Text(std::string_view matches) const {
  if (!literal.empty()) return field + " = " + literal;
  return std::string(matches) + "(" + field + ", " + trace::QuotedString(pattern) + ")";
}

std::string LineKind::Key() const {
  std::string key = resemblance.reason + "\n" + std::to_string(rule);
  for (const std::vector<LineTest>* const list : {&tests, &sources}) {
    for (const LineTest& test : *list) key.append("\n").append(test.field).append("\n").append(test.pattern);
  }
  // A pattern does not show whether the codes of its lines vary, so lines with other codes get other keys.
  key += '\0';
  const LineField* const text = tests.size() == 1 && tests[0].literal.empty() ? fields.Find(tests[0].field) : nullptr;
  for (const std::string& code : text != nullptr ? CodesOfText(text->text) : std::vector<std::string>())
    key += code + ",";
  return key;
}

std::string FieldExpression(const std::string& owner, const std::string& name) {
  const bool is_name = !name.empty() && trace::IsLetter(name.front()) && !IsReservedWord(name) &&
                       std::ranges::all_of(name, trace::IsNameCharacter) && !name.starts_with("WF_") &&
                       !name.starts_with("SF_");
  return owner + (is_name ? "." + name : "[" + trace::QuotedString(name) + "]");
}

LineFields FieldsOfLine(const trace::Event& event, const trace::Claim& claim) {
  LineFields fields{.is_text = event.log && event.log->is_text};
  if (!claim.action.empty()) fields.all.push_back({"event.action", "action", claim.action});
  if (const trace::Value* const text = event.log ? trace::FieldNamed(event.log->parts, "text") : nullptr)
    AddLineFields("event", {{"text", *text}}, 1, fields.all);
  AddLineFields("event", claim.args.named, 1, fields.all);
  return fields;
}

LineKind KindOfLine(LineFields fields, std::span<const std::string> selecting,
                    const std::set<std::string>& label_keys) {
  LineKind kind{.sources = SourcesOfLine(fields, label_keys)};
  for (const std::string& expression : selecting) {
    // The words of a record are values in its text.
    const bool is_of_record = expression == kTextOfLine && !fields.is_text;
    if (const LineField* const field = is_of_record ? nullptr : fields.Find(expression))
      kind.tests.push_back(TestOfField(*field, true, label_keys));
  }
  if (kind.tests.empty()) {
    const LineField* const message = fields.FindMessage();
    if (const LineField* const field = message != nullptr ? message : FindTellingField(fields))
      kind.tests.push_back(TestOfField(*field, false, label_keys));
  }
  kind.fields = std::move(fields);
  return kind;
}

}  // namespace kelpie::observe
