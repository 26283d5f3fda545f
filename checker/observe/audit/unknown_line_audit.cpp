#include "checker/observe/audit/unknown_line_audit.h"

#include <algorithm>
#include <utility>

#include "checker/observe/mapping/mapped_entities.h"
#include "checker/observe/mapping/mapping_declarations.h"
#include "trace/value/printable.h"

namespace kelpie::observe {

namespace {

std::string SampleOfLine(const LineFields& fields) {
  if (const LineField* const text = fields.Find("event.text")) return text->text;
  std::string sample;
  for (const LineField& field : fields.all) {
    sample += (sample.empty() ? "" : " ") + field.name + "=";
    const bool has_parts = field.expression.starts_with('(');
    sample += has_parts                                   ? "..."
              : field.text.find(' ') != std::string::npos ? trace::QuotedString(field.text)
                                                          : field.text;
  }
  return sample.empty() ? "a line without fields" : sample;
}

}  // namespace

RuleLabels& UnknownLineAudit::Labels() {
  if (labels_) return *labels_;
  RuleLabels::Vocabulary vocabulary{.order_fields = ReadsOfDefinitions(states_.module(), {"LogFields"}).names()};
  if (DeclaresEntities(*states_.module().spec))
    vocabulary.key_fields = ReadsOfDefinitions(states_.module(), {"Entities"}).names();
  for (const program::ActionOperator& action : spec_.actions) {
    if (std::ranges::count(hidden_, action.name) == 0) vocabulary.actions.push_back(action.name);
  }
  return labels_.emplace(formula_, states_, conversion_, std::move(vocabulary));
}

LineKind UnknownLineAudit::KindOf(const Line& line) {
  RuleLabels& labels = Labels();
  LineFields fields = FieldsOfLine(line.event, line.claim);
  labels.AddTestedFields(line.frame, fields);
  const std::vector<std::string> selecting = labels.SelectingFields(line.frame, fields);
  LineKind kind = KindOfLine(std::move(fields), selecting, labels.label_keys());
  kind.file = line.place.path;
  kind.line = line.place.line;
  return kind;
}

void UnknownLineAudit::NoteStep(const Line& line, std::size_t rule) {
  if (found_.steps.size() >= UnknownKinds::kKindsMax) return;
  LineKind kind = KindOf(line);
  kind.rule = rule;
  const auto [known, is_new] = found_.steps.try_emplace(kind.Key());
  if (is_new) known->second = std::make_shared<const LineKind>(std::move(kind));
}

template <typename Complete>
void UnknownLineAudit::Remember(LineKind kind, const Complete& complete) {
  std::string key = kind.Key();
  const auto known = described_.find(key);
  last_ = known != described_.end() ? known->second : nullptr;
  // The last places are kept for probable steps.
  const std::size_t size_max = UnknownKinds::kKindsMax * (kind.resemblance.reason.empty() ? 9 : 10) / 10;
  if (last_ || described_.size() >= size_max) return;
  complete(kind);
  last_ = std::make_shared<const LineKind>(std::move(kind));
  described_.emplace(std::move(key), last_);
}

void UnknownLineAudit::Describe(const Line& line, std::string suspicion) {
  LineKind kind = KindOf(line);
  RuleLabels& labels = Labels();
  kind.resemblance = suspicion.empty() ? labels.Resemble(line.frame, kind.fields) : Resemblance{std::move(suspicion)};
  Remember(std::move(kind), [&](LineKind& first) {
    first.sample = SampleOfLine(first.fields);
    first.misses = labels.Misses(line.frame);
  });
}

void UnknownLineAudit::Suspect(std::string suspicion) {
  if (!last_ || !last_->resemblance.reason.empty()) return;
  LineKind kind = *last_;
  kind.resemblance.reason = std::move(suspicion);
  Remember(std::move(kind), [](LineKind&) {});
}

}  // namespace kelpie::observe
