#include "checker/driver/page/result_fields.h"

#include <algorithm>
#include <vector>

#include "checker/driver/page/operation_text.h"
#include "checker/report/phrases.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

// Writes ranges of lines, and then the files that they are in.
class CitedFiles {
 public:
  explicit CitedFiles(const tla::SourceMap& sources) : sources_(sources) {}

  void WriteRange(const tla::Span& span, trace::file::JsonBuilder& json) {
    if (std::ranges::find(files_, span.file) == files_.end()) files_.push_back(span.file);
    const tla::Place place = sources_.PlaceOf(span);
    json.Array().Number(static_cast<std::uint64_t>(std::ranges::find(files_, span.file) - files_.begin()));
    json.Number(place.line).Number(place.end_line).End();
  }

  // The lines are those of the user's file, without an inserted translation of PlusCal.
  void WriteFiles(trace::file::JsonBuilder& json) const {
    json.Key("sources").Array();
    for (const tla::FileId file : files_) {
      const std::string& name = sources_.name(file);
      json.Object().Key("name").Text(name.substr(name.rfind('/') + 1)).Key("lines").Array();
      const auto line_count = std::ranges::count(sources_.text(file), '\n') + 1;
      for (std::uint32_t line = 1; sources_.origins().LineAsRead(file, line) <= line_count; ++line)
        json.Text(sources_.Line(file, sources_.origins().LineAsRead(file, line)));
      json.End().End();
    }
    json.End();
  }

 private:
  const tla::SourceMap& sources_;
  std::vector<tla::FileId> files_;
};

std::vector<tla::Span> FalseSpansOf(const report::CheckCase& c) {
  if (c.result.explanations.empty()) return {};
  const refine::Explanation& explanation = c.result.explanations.front();
  std::vector<tla::Span> spans;
  for (const eval::ConjunctValue& conjunct : explanation.conjuncts) {
    if (conjunct.truth == eval::ConjunctValue::Truth::kFalse) spans.push_back(c.program->expr(conjunct.expr).span);
  }
  if (explanation.formula) spans.push_back(explanation.formula->span);
  if (spans.empty()) spans.push_back(explanation.clause);
  std::erase_if(spans, [](const tla::Span& span) { return !span.is_known(); });
  return spans;
}

// Null if the writer is that of a whole value.
const refine::BlamedElement* ElementOfWriter(const refine::Writer& writer, const refine::Explanation& explanation) {
  const auto element = std::ranges::find(explanation.elements, writer.location, &refine::BlamedElement::location);
  return writer.is_of_element && element != explanation.elements.end() ? &*element : nullptr;
}

const char* DeedOf(const refine::BlamedElement* element) {
  if (element == nullptr || element->kind == refine::BlamedElement::Kind::kItem || element->is_changed) return "wrote";
  return element->is_present ? "added" : "removed";
}

void WriteBlamedElement(const refine::BlamedElement& element, trace::file::JsonBuilder& json) {
  using Element = refine::BlamedElement;
  json.Object().Key("path").Array().Text(std::to_string(element.path.slot));
  for (const eval::Value& key : element.path.steps) json.Text(trace::PrintableLine(eval::ToString(key)));
  json.Text(element.kind == Element::Kind::kItem ? std::to_string(element.position)
                                                 : trace::PrintableLine(eval::ToString(element.value)));
  json.End().Key("isItem").Boolean(element.kind == Element::Kind::kItem).Key("isPresent").Boolean(element.is_present);
  json.Key("isInitial").Boolean(element.origin == Element::Origin::kInitial).End();
}

void WriteBlameFields(const refine::Explanation& explanation, trace::file::JsonBuilder& json) {
  constexpr std::size_t kBytesMax = 200;
  json.Key("writers").Array();
  std::vector<refine::Writer> writers = explanation.written_by;
  if (const auto& held = explanation.last_held; held && !held->changes.empty()) {
    std::erase_if(writers, [](const refine::Writer& one) { return one.container == one.location; });
    if (std::ranges::none_of(writers, [&](const refine::Writer& one) { return one.event.index == held->event.index; }))
      writers.insert(writers.begin(), {held->changes.front().location, held->event});
  }
  for (const refine::Writer& writer : writers) {
    const refine::BlamedElement* const element = ElementOfWriter(writer, explanation);
    std::string place = report::Shorten(writer.container.empty() ? writer.location : writer.container, kBytesMax);
    if (element != nullptr && element->kind == refine::BlamedElement::Kind::kItem)
      place.insert(0, "item " + std::to_string(element->position) + " of ");
    json.Object().Key("place").Text(place);
    json.Key("event").Number(writer.event.index).Key("action").Text(writer.event.action);
    json.Key("isHidden").Boolean(writer.event.is_hidden_step).Key("deed").Text(DeedOf(element)).End();
  }
  json.End().Key("elements").Array();
  for (const refine::BlamedElement& element : explanation.elements) WriteBlamedElement(element, json);
  json.End();
  if (!explanation.entity) return;
  json.Key("entity").Object().Key("text");
  json.Text(explanation.entity->name + " = " + report::Shorten(eval::ToString(explanation.entity->value), kBytesMax));
  json.Key("events").Array();
  for (const refine::EventReference& event : explanation.entity->events) {
    if (!event.is_hidden_step) json.Number(event.index);
  }
  json.End().End();
}

void WriteStopFields(const report::CheckCase& c, const refine::EventReference& event, CitedFiles& files,
                     trace::file::JsonBuilder& json) {
  const std::vector<refine::Explanation>& explanations = c.result.explanations;
  json.Key("stop").Object().Key("event").Number(event.index).Key("isRejected").Boolean(!explanations.empty());
  json.Key("action").Text(event.action.empty() ? "" : WholeEventName(event)).Key("falseLines").Array();
  for (const tla::Span& span : FalseSpansOf(c)) files.WriteRange(span, json);
  json.End();
  const refine::Explanation none;
  WriteBlameFields(explanations.empty() ? none : explanations.front(), json);
  json.End();
}

}  // namespace

void WriteResultFields(const report::CheckCase& c, std::map<std::string, tla::Span> actions,
                       trace::file::JsonBuilder& json) {
  const refine::CheckResult& result = c.result;
  const resolve::ResolvedSpec& spec = *c.program->spec;
  CitedFiles files(*c.sources);
  json.Key("verdict").Text(refine::NameOf(result.verdict));
  json.Key("isReordered").Boolean(result.orders && !result.orders->is_canonical).Key("variables").Array();
  for (const resolve::Variable& variable : spec.variables) json.Text(variable.name);
  json.End();
  if (result.failed_at && result.failed_at->index > 0) {
    WriteStopFields(c, *result.failed_at, files, json);
    if (const auto action = spec.FindDefinition(result.failed_at->action))
      actions.try_emplace(result.failed_at->action, spec.definition(*action).span);
  }
  json.Key("actions").Array();
  for (const auto& [name, span] : actions) {
    if (!span.is_known()) continue;
    files.WriteRange(span, json.Array().Text(name));
    json.End();
  }
  files.WriteFiles(json.End());
}

}  // namespace kelpie::driver
