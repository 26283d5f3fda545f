#include "checker/observe/audit/similar_lines.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "checker/observe/audit/line_words.h"
#include "checker/observe/audit/saved_audit.h"
#include "checker/observe/audit/unread_fields.h"
#include "trace/value/digest.h"
#include "trace/value/line_template.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::observe {

using eval::Value;

namespace {

const std::string* WordOfValue(const Value* value) {
  return value != nullptr && value->is_name() ? &value->symbol().text() : nullptr;
}

// Whether the text has `name`, and right behind it `word`, with only punctuation between them.
bool HasPair(std::string_view text, std::string_view name, std::string_view word) {
  for (std::size_t at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1)) {
    const std::size_t value = text.find_first_not_of("\\\"':= ", at + name.size());
    if (value != std::string_view::npos && value > at + name.size() && text.substr(value).starts_with(word))
      return true;
  }
  return false;
}

std::string WithoutCaseAndMargins(std::string sentence) {
  if (sentence.ends_with(' ')) sentence.pop_back();
  if (sentence.starts_with(' ')) sentence.erase(0, 1);
  return trace::LowerCase(sentence);
}

std::string RuleTakesText(const std::string& name, const std::string& word) {
  return "a rule takes " + name + " = " + trace::QuotedString(word);
}

std::string TakenLineText(const SimilarLines::Line& line) {
  return line.file.substr(line.file.rfind('/') + 1) + ":" + std::to_string(line.line) + ", which a rule takes";
}

// The message or the stack trace of an error may quote a step that was only attempted.
bool DescribesError(const trace::Value::Field& field) {
  const std::string name = PlainName(field.first);
  return name.starts_with("exc") || name.starts_with("err") || name.starts_with("stack") || name.ends_with("error") ||
         name.ends_with("exception") || name == "traceback" || field.second.text().find("\n\t") != std::string::npos ||
         field.second.text().find("\n  ") != std::string::npos;
}

}  // namespace

SimilarLines::SimilarLines(const MappingFormula& formula, MappedStates& states, const std::vector<std::string>& actions,
                           const std::vector<std::string>& names)
    : names_(names.begin(), names.end()) {
  const auto label_of = [&](const MappingFormula::Node& node) {
    Label label;
    const auto test = node.kind == MappingFormula::Kind::kCondition ? states.FieldTestOf(node.expr) : std::nullopt;
    if (!test || test->is_negated != node.is_negated) return label;
    label.field = test->field;
    for (const Value& value : test->values) {
      if (const std::string* const word = WordOfValue(&value)) label.words.push_back(*word);
    }
    return label;
  };
  for (const MappingFormula::Node& node : formula.nodes) {
    const Label label = label_of(node);
    if (node.kind == MappingFormula::Kind::kCondition) {
      for (const FieldPath& field : node.uses->fields) tested_fields_.emplace(field.Text(), &field);
      has_tests_ = has_tests_ || (label.words.empty() && !node.uses->fields.empty());
      tests_keys_ = tests_keys_ || node.uses->reads_whole_event;
    }
    for (const std::string& word : label.words) {
      LabelField& known = fields_[label.field->Text()];
      known.field = label.field;
      known.words.emplace(word, PlainName(word));
    }
  }
  for (const MappingFormula::Rule& rule : formula.rules) {
    std::vector<Label> labels;
    for (const MappingFormula::Index index : rule.outer_conditions) {
      if (Label label = label_of(formula.nodes[index]); !label.words.empty()) labels.push_back(std::move(label));
    }
    if (!labels.empty()) outer_labels_.push_back(std::move(labels));
  }
  for (const std::string& action : actions) actions_.emplace(PlainName(action), action);
}

// Single words and Booleans are constant, as labels and flags are. Numbers and collections are values.
// The result is a digest, because a checkpoint keeps it.
std::string SimilarLines::TemplateOfLine(const Value& event) const {
  std::string text;
  for (const auto& [name, field] : tested_fields_) {
    const Value* const value = field->In(event);
    const std::string* const word = WordOfValue(value);
    if (word == nullptr) {
      text += value == nullptr ? "-" : !value->is_bool() ? "*" : value->as_bool() ? "TRUE" : "FALSE";
    } else if (fields_.contains(name)) {
      text += trace::Utf8Prefix(*word, trace::kTemplateBytesMax);
    } else {
      text += word->find(' ') == std::string::npos ? trace::TemplateOf(*word)
                                                   : WithoutCaseAndMargins(trace::TemplateOf(*word, names_));
    }
    text += '\t';
  }
  if (!tests_keys_ || !event.is_function()) return trace::DigestOf(text);
  std::uint64_t keys = 0;
  for (std::size_t i = 0; i < event.size(); ++i) {
    const Value key = event.Key(i);
    if (const std::string* const name = WordOfValue(&key)) keys += HashOfFieldName(*name);
  }
  return trace::DigestOf(text + std::to_string(keys));
}

void SimilarLines::NoteTemplate(const Value& event, LinePlace place) {
  if (has_tests_) tables_.taken_templates.try_emplace(TemplateOfLine(event), Line{std::string(place.path), place.line});
}

bool SimilarLines::IsOfKnownKind(const Value& event) const {
  const auto holds = [&](const Label& label) {
    const std::string* const word = WordOfValue(label.field->In(event));
    return word != nullptr && std::ranges::find(label.words, *word) != label.words.end();
  };
  return std::ranges::any_of(outer_labels_, [&](const auto& labels) { return std::ranges::all_of(labels, holds); });
}

// A shape has only the outermost fields, which some loggers give to every line.
bool SimilarLines::LacksInnerLabels(const Value& event) const {
  return !fields_.empty() && std::ranges::all_of(fields_, [&](const auto& entry) {
    const LabelField& label = entry.second;
    if (label.field->names.size() < 2 || label.field->In(event) != nullptr) return false;
    FieldPath outer = *label.field;
    outer.names.pop_back();
    const Value* const record = outer.In(event);
    return record == nullptr || !record->is_function() || std::ranges::none_of(record->items(), [&](const Value& one) {
             const std::string* const word = WordOfValue(&one);
             return word != nullptr && label.words.contains(*word);
           });
  });
}

std::string SimilarLines::FindSimilarWord(const std::string& name, const LabelField& label,
                                          const std::string& word) const {
  if (label.words.contains(word)) return "";
  const std::string plain = PlainName(word);
  for (const auto& [wanted, plain_wanted] : label.words) {
    if (AreSimilarWords(plain, plain_wanted)) return RuleTakesText(name, wanted);
  }
  const auto action = actions_.find(plain);
  return action != actions_.end() ? "it names the action " + action->second : "";
}

std::string SimilarLines::FindMisspelling(const Ignored& ignored) const {
  for (const auto& [name, label] : fields_) {
    if (const std::string* const word = WordOfValue(label.field->In(ignored.event))) {
      if (std::string reason = FindSimilarWord(name, label, *word); !reason.empty()) return reason;
      continue;
    }
    // The label may stand under another name, or in text that was not read as fields.
    const std::string& last_name = label.field->names.back().symbol().text();
    for (const auto& [key, value] : ignored.claim.args.named) {
      if (value.kind() != trace::ValueKind::kString) continue;
      if (label.words.contains(value.text()) && !fields_.contains(key)) return RuleTakesText(name, value.text());
      if (value.text().find(last_name) == std::string::npos) continue;
      for (const auto& [wanted, plain_wanted] : label.words) {
        const auto quotes_it = [&, &word = wanted](const trace::Value::Field& field) {
          return DescribesError(field) && HasPair(field.second.text(), last_name, word);
        };
        if (HasPair(value.text(), last_name, wanted) && std::ranges::none_of(ignored.claim.args.named, quotes_it))
          return RuleTakesText(name, wanted);
      }
    }
  }
  return "";
}

void SimilarLines::NoteIgnored(const Ignored& ignored) {
  if (has_tests_) {
    std::string key = TemplateOfLine(ignored.event);
    if (!kTemplatesCap.IsReached(tables_.ignored_templates.size()) || tables_.taken_templates.contains(key)) {
      tables_.ignored_templates.try_emplace(std::move(key),
                                            Line{std::string(ignored.place.path), ignored.place.line, ignored.kind});
    }
  }
  if (tables_.misspelled.contains(ignored.kind) || IsOfKnownKind(ignored.event)) return;
  std::string reason = tables_.misspelled.size() < kEntriesMax ? FindMisspelling(ignored) : "";
  const std::uint64_t shape = ShapeOfLine(ignored.claim);
  const bool is_new_shape =
      tables_.ignored.size() < kEntriesMax && !tables_.ignored.contains(shape) && !LacksInnerLabels(ignored.event);
  if (reason.empty() && !is_new_shape) return;
  Line line{std::string(ignored.place.path), ignored.place.line, ignored.kind, std::move(reason)};
  if (line.reason.empty()) {
    tables_.ignored.emplace(shape, std::move(line));
  } else {
    tables_.misspelled.emplace(ignored.kind, std::move(line));
  }
}

std::vector<SimilarLines::Line> SimilarLines::Found() const { return FindSimilarLines(tables_); }

std::vector<SimilarLines::Line> FindSimilarLines(const SimilarLines::Tables& tables) {
  using Line = SimilarLines::Line;
  std::vector<Line> found;
  for (const auto& [kind, line] : tables.misspelled) found.push_back(line);
  for (const auto& [shape, line] : tables.ignored) {
    const auto taken = tables.taken.find(shape);
    if (taken == tables.taken.end() || tables.misspelled.contains(line.kind)) continue;
    found.push_back({line.file, line.line, line.kind, "it has the same fields as " + TakenLineText(taken->second)});
  }
  for (const auto& [key, line] : tables.ignored_templates) {
    const auto taken = tables.taken_templates.find(key);
    if (taken == tables.taken_templates.end() || std::ranges::count(found, line.kind, &Line::kind) > 0) continue;
    found.push_back({line.file, line.line, line.kind, "only its values differ from " + TakenLineText(taken->second)});
  }
  std::ranges::sort(found, {}, [](const Line& one) { return std::tie(one.file, one.line, one.kind); });
  return found;
}

}  // namespace kelpie::observe
