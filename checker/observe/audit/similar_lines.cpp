#include "checker/observe/audit/similar_lines.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "checker/observe/audit/unread_fields.h"
#include "trace/value/printable.h"

namespace kelpie::observe {

using eval::Value;

namespace {

const std::string* WordOfValue(const Value* value) {
  const bool is_word =
      value != nullptr && (value->kind() == eval::ValueKind::kString || value->kind() == eval::ValueKind::kModelValue);
  return is_word ? &value->symbol().text() : nullptr;
}

// Equal, or for longer words: one letter is missing or wrong, or two are swapped.
bool AreSimilarWords(std::string_view a, std::string_view b) {
  constexpr std::size_t kLengthMin = 5;
  if (a.size() < b.size()) std::swap(a, b);
  if (a == b || a.size() < kLengthMin || a.size() > b.size() + 1) return a == b && !a.empty();
  const auto at = static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
  if (a.size() > b.size()) return a.substr(at + 1) == b.substr(at);
  return a.substr(at + 1) == b.substr(at + 1) ||
         (a[at] == b[at + 1] && a[at + 1] == b[at] && a.substr(at + 2) == b.substr(at + 2));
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

std::string RuleTakesText(const std::string& name, const std::string& word) {
  return "a rule takes " + name + " = " + trace::QuotedString(word);
}

}  // namespace

SimilarLines::SimilarLines(const MappingFormula& formula, MappedStates& states,
                           const std::vector<std::string>& actions) {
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

bool SimilarLines::IsOfKnownKind(const Value& event) const {
  const auto holds = [&](const Label& label) {
    const std::string* const word = WordOfValue(label.field->In(event));
    return word != nullptr && std::ranges::find(label.words, *word) != label.words.end();
  };
  return std::ranges::any_of(outer_labels_, [&](const auto& labels) { return std::ranges::all_of(labels, holds); });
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
        if (HasPair(value.text(), last_name, wanted)) return RuleTakesText(name, wanted);
      }
    }
  }
  return "";
}

void SimilarLines::NoteIgnored(const Ignored& ignored) {
  if (tables_.misspelled.contains(ignored.kind) || IsOfKnownKind(ignored.event)) return;
  std::string reason = tables_.misspelled.size() < kEntriesMax ? FindMisspelling(ignored) : "";
  const std::uint64_t shape = ShapeOfLine(ignored.claim);
  const bool is_new_shape = tables_.ignored.size() < kEntriesMax && !tables_.ignored.contains(shape);
  if (reason.empty() && !is_new_shape) return;
  Line line{std::string(ignored.place.path), ignored.place.line, ignored.kind, std::move(reason)};
  if (line.reason.empty()) {
    tables_.ignored.emplace(shape, std::move(line));
  } else {
    tables_.misspelled.emplace(ignored.kind, std::move(line));
  }
}

std::vector<SimilarLines::Line> SimilarLines::Found() const {
  std::vector<Line> found;
  for (const auto& [kind, line] : tables_.misspelled) found.push_back(line);
  for (const auto& [shape, line] : tables_.ignored) {
    const auto taken = tables_.taken.find(shape);
    if (taken == tables_.taken.end() || tables_.misspelled.contains(line.kind)) continue;
    const std::string& file = taken->second.file;
    const std::string place = file.substr(file.rfind('/') + 1) + ":" + std::to_string(taken->second.line);
    found.push_back(line);
    found.back().reason = "it has the same fields as " + place + ", which a rule takes";
  }
  std::ranges::sort(found, {}, [](const Line& one) { return std::tie(one.file, one.line, one.kind); });
  return found;
}

}  // namespace kelpie::observe
