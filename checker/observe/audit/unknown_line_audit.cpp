#include "checker/observe/audit/unknown_line_audit.h"

#include <algorithm>
#include <string_view>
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

// The codes at the end of a LineKind::Key.
std::vector<std::string_view> CodesOfKey(std::string_view key) {
  std::vector<std::string_view> codes;
  for (std::size_t begin = key.rfind('\0') + 1; begin < key.size(); begin += codes.back().size() + 1)
    codes.push_back(key.substr(begin, key.find(',', begin) - begin));
  return codes;
}

// A line of that kind, unless this one is the first to show that one of its codes varies. May be null.
std::shared_ptr<const LineKind> FindEqualKind(const std::map<std::string, std::shared_ptr<const LineKind>>& described,
                                              const std::string& key) {
  if (const auto known = described.find(key); known != described.end()) return known->second;
  const std::string prefix = key.substr(0, key.rfind('\0') + 1);
  const auto first = described.lower_bound(prefix);
  if (first == described.end() || !first->first.starts_with(prefix)) return nullptr;
  std::vector<std::string_view> constant = CodesOfKey(first->first);
  for (auto other = first; other != described.end() && other->first.starts_with(prefix); ++other) {
    const std::vector<std::string_view> codes = CodesOfKey(other->first);
    for (std::size_t i = 0; i < constant.size(); ++i)
      constant[i] = i < codes.size() && codes[i] == constant[i] ? codes[i] : "";
  }
  const auto is_kept = [](std::string_view code, std::string_view own) { return code.empty() || code == own; };
  return std::ranges::equal(constant, CodesOfKey(key), is_kept) ? first->second : nullptr;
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
  LineKind kind = KindOf(line);
  if (found_.values.size() < UnknownKinds::kValuesMax) found_.values.merge(Labels().ValuesRead(kind.fields, rule));
  if (found_.steps.size() >= UnknownKinds::kKindsMax) return;
  kind.rule = rule;
  std::string key = kind.Key();
  key.resize(key.rfind('\0'));
  const auto [known, is_new] = found_.steps.try_emplace(std::move(key));
  if (is_new) known->second = std::make_shared<const LineKind>(std::move(kind));
}

template <typename Complete>
void UnknownLineAudit::Remember(LineKind kind, const Complete& complete) {
  std::string key = kind.Key();
  last_ = FindEqualKind(described_, key);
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
