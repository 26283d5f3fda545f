// Why a trace is refused, as HTML: in one sentence, and conjunct by conjunct.
#include <algorithm>

#include "checker/refine/explain/clause.h"
#include "checker/refine/explain/shown_formulas.h"
#include "checker/report/html/html_parts.h"
#include "checker/report/part_name.h"
#include "checker/report/phrases.h"
#include "checker/report/shown_repairs.h"
#include "checker/report/value_phrases.h"
#include "checker/value/value_order.h"

namespace kelpie::report {

using Truth = eval::ConjunctValue::Truth;
using Part = eval::ConjunctValue::Part;

namespace {

const refine::Writer* WriterOf(const Part& part, const refine::Explanation& explanation) {
  if (part.variable.empty() || part.is_primed) return nullptr;
  const std::string location = observe::PathText(part.variable, part.path);
  const auto writer = std::ranges::find(explanation.written_by, location, &refine::Writer::location);
  return writer == explanation.written_by.end() ? nullptr : &*writer;
}

std::string ByEvent(const refine::Writer& writer) {
  return EventText(writer.event) + (writer.event.action.empty() ? "" : ", " + writer.event.action) +
         (writer.event.part_count > 1 ? ", step " + std::to_string(writer.event.part) : "") +
         (writer.container.empty() ? "" : ", the last change of " + writer.container) +
         (writer.former_location.empty() ? "" : ", as " + Shorten(writer.former_location, 80));
}

// The first element in question of the set, table or sequence that the part reads.
const refine::BlamedElement* ElementOf(const Part& part, const refine::Explanation& explanation) {
  if (part.variable.empty()) return nullptr;
  const auto element = std::ranges::find(explanation.elements, observe::PathText(part.variable, part.path),
                                         &refine::BlamedElement::location);
  return element == explanation.elements.end() ? nullptr : &*element;
}

// "charged has "o1" (added by event 22, Charge)"
void WriteElementClause(const refine::BlamedElement& element, HtmlWriter& html) {
  using Origin = refine::BlamedElement::Origin;
  const bool is_key = element.kind == refine::BlamedElement::Kind::kKey;
  html.Put("code", "", Shorten(element.location, 80)).Text(element.is_present ? " has " : " lacks ");
  html.Text(is_key ? "the key " : "").Put("code", "", ShownText(element.value, 120));
  const bool is_item = element.kind == refine::BlamedElement::Kind::kItem;
  if (is_item) html.Text(" at " + std::to_string(element.position));
  if (element.origin == Origin::kInitial) html.Text(element.is_present ? " (since the start)" : " (never added)");
  if (element.entry) html.Text(" with ").Put("code", "", ShownText(*element.entry, 120));
  const char* const deed = is_item || element.is_changed ? " (written by " : element.is_present ? " (added by " : " (removed by ";
  if (element.origin == Origin::kEvent) html.Text(deed + ByEvent({"", element.event}) + ")");
}

void WriteElementRow(const refine::BlamedElement& element, HtmlWriter& html) {
  WriteElementClause(element, html.Open("tr").Put("td", "", "").Open("td", "from", {{"colspan", "2"}}));
  html.Close().Close();
}

// A long set begins with the element in question, and ends after a few others.
void WritePartValue(const eval::Value& value, const refine::BlamedElement* element, HtmlWriter& html) {
  constexpr std::size_t kWholeMax = 200;
  const std::string whole = eval::ToString(value);
  if (!value.is_set() || whole.size() <= kWholeMax || value.size() < 2) {
    html.Put("td", "value", ShownText(value, 2'000));
    return;
  }
  const bool is_marked = element != nullptr && value.Contains(element->value);
  html.Open("td", "value").Text("{");
  if (is_marked) html.Put("mark", "", ShownText(element->value, 2'000));
  std::size_t count = is_marked ? 1 : 0;
  for (std::size_t i = 0, length = 0; i < value.size() && length < kWholeMax; ++i) {
    if (is_marked && eval::Same(value.items()[i], element->value)) continue;
    const std::string item = (count++ > 0 ? ", " : "") + ShownText(value.items()[i], 2'000);
    html.Text(item);
    length += item.size();
  }
  html.Text(count < value.size() ? ", and " + std::to_string(value.size() - count) + " more}" : "}").Close();
}

// ", but n is 13 and stock[item] is 12 (event 3630, Sell)": what is short and not a part of another.
// False: there is none.
bool WriteDecidingValues(const std::vector<Part>& parts, const tla::Span& whole, const refine::Explanation& explanation,
                         const CheckCase& c, HtmlWriter& html) {
  constexpr std::size_t kShownMax = 3;
  constexpr std::size_t kLengthMax = 40;
  std::vector<std::string> shown;
  // The element in question says more than its name and its container.
  std::vector<const refine::BlamedElement*> elements;
  for (const Part& part : parts) {
    const refine::BlamedElement* const element = ElementOf(part, explanation);
    if (element == nullptr || element->kind == refine::BlamedElement::Kind::kItem || shown.size() == kShownMax ||
        std::ranges::count(elements, element) > 0)
      continue;
    WriteElementClause(*element, html.Text(shown.empty() ? ", but " : " and "));
    elements.push_back(element);
    shown.push_back(PartName(part, c));
  }
  for (const Part& part : parts) {
    const bool is_detail =
        std::ranges::any_of(elements, [&](const auto* one) { return eval::Same(one->value, part.value); }) ||
        (part.is_indirect && shown.size() > 1) || std::any_of(parts.begin(), parts.end(), [&](const Part& other) {
          return part.span != other.span && refine::IsWithin(part.span, other.span);
        });
    const std::string text = PartName(part, c);
    const std::string value = eval::ToString(part.value);
    if (is_detail || part.span == whole || value == text || value.size() > kLengthMax || shown.size() == kShownMax ||
        std::find(shown.begin(), shown.end(), text) != shown.end()) {
      continue;
    }
    html.Text(shown.empty() ? ", but " : " and ").Put("code", "", text).Text(" is ").Put("code", "", value);
    if (const refine::Writer* writer = WriterOf(part, explanation)) html.Text(" (by " + ByEvent(*writer) + ")");
    shown.push_back(text);
  }
  return !shown.empty();
}

void WriteBroken(const std::string& who, const refine::Explanation& explanation, HtmlWriter& html) {
  const bool is_invariant = explanation.check == refine::Check::kInvariant;
  html.Text(who + (is_invariant ? " leads to a state that breaks the invariant " : " breaks the property "));
  html.Put("code", "", explanation.name);
}

void WriteMismatchSentence(const refine::Explanation& explanation, const CheckCase& c, HtmlWriter& html) {
  const observe::Mismatch& m = *explanation.mismatch;
  const bool is_before = explanation.check == refine::Check::kGuard;
  html.Text(is_before ? "Before the step the event read " : "The event shows ");
  html.Put("code", "", observe::PathText(*c.program, m.path) + " = " + Shorten(m.found, 80));
  if (!m.remark.empty()) html.Text(", which " + m.remark);
  if (!m.expected) {
    html.Text("; the specification has no such place.");
    return;
  }
  html.Text("; the specification has ").Put("code", "", ShownText(*m.expected, 80)).Text(".");
}

const char* TruthName(Truth truth) {
  switch (truth) {
    case Truth::kTrue: return "TRUE";
    case Truth::kFalse: return "FALSE";
    case Truth::kError: return "error";
    case Truth::kUnknown: return "not reached";
  }
  return "";
}

void WriteValues(const std::vector<Part>& parts, const tla::Span& whole, const refine::Explanation& explanation,
                 const CheckCase& c, HtmlWriter& html, bool names_places = false) {
  std::vector<std::string> shown;
  for (const Part& part : parts) {
    std::string text = PartName(part, c);
    if (const std::string place = names_places ? PlaceName(part, c) : ""; !place.empty()) text += ", that is " + place;
    if (part.span == whole || std::find(shown.begin(), shown.end(), text) != shown.end()) continue;
    if (shown.empty()) html.Open("table", "values").Open("tbody");
    shown.push_back(text);
    const refine::BlamedElement* const element = ElementOf(part, explanation);
    WritePartValue(part.value, element, html.Open("tr").Put("td", "name", text));
    const refine::Writer* writer = WriterOf(part, explanation);
    html.Put("td", "from", writer != nullptr && !writer->is_of_element ? "written by " + ByEvent(*writer) : "").Close();
    for (const refine::BlamedElement& one : explanation.elements) {
      if (c.program->spec->variables[one.path.slot].name == part.variable &&
          refine::IsPathWithin(one.path, {one.path.slot, part.path}))
        WriteElementRow(one, html);
    }
  }
  if (!shown.empty()) html.Close().Close();
  if (!explanation.last_held || explanation.last_held->formula != whole) return;
  for (const std::string& line : LastHeldLines(explanation, c)) html.Put("div", "cause", line);
}

void AddCauses(const std::vector<eval::ConjunctValue::Cause>& causes, const refine::Explanation& explanation,
               const CheckCase& c, HtmlWriter& html) {
  std::size_t open_count = 0;
  for (const eval::ConjunctValue::Cause& cause : causes) {
    for (; open_count > cause.depth; --open_count) html.Close();
    ++open_count;
    html.Open("div", "cause").Text(CauseLead(cause) + " ");
    html.Put("code", cause.is_true ? "" : "bad", OneLine(c.sources->TextOf(cause.span)));
    html.Text(cause.is_true ? " is TRUE " : " is FALSE ").Put("span", "place", PlaceText(*c.sources, cause.span));
    WriteValues(cause.parts, cause.span, explanation, c, html, !cause.expr.is_valid());
  }
  for (; open_count > 0; --open_count) html.Close();
}

// The caller closes three elements.
void OpenConjunct(const tla::Span& span, Truth truth, const CheckCase& c, HtmlWriter& html) {
  const std::string kind = truth == Truth::kFalse ? "false" : truth == Truth::kTrue ? "true" : "other";
  html.Open("li", "conjunct " + kind).OpenDetails("", truth == Truth::kFalse);
  html.Open("summary").Put("span", "truth", TruthName(truth)).Put("code", "", OneLine(c.sources->TextOf(span)));
  html.Put("span", "place", PlaceText(*c.sources, span)).Close().Open("div", "inside");
}

void AddConjunct(const eval::ConjunctValue& conjunct, const refine::Explanation& explanation, const CheckCase& c,
                 HtmlWriter& html) {
  const tla::Span& span = c.program->expr(conjunct.expr).span;
  OpenConjunct(span, conjunct.truth, c, html);
  WriteValues(conjunct.parts, span, explanation, c, html);
  AddCauses(conjunct.causes, explanation, c, html);
  if (conjunct.expected && explanation.changes.empty()) {
    html.Open("p").Text("the specification says ").Put("code", "", ShownText(*conjunct.expected, 2'000));
    html.Close();
  }
  html.Close().Close().Close();
}

void AddCandidates(const observe::Candidates& candidates, const CheckCase& c, HtmlWriter& html) {
  if (candidates.nearest.empty()) return;
  html.Put("p", "", CandidatesText(candidates, *c.sources) + ":").Open("ul", "plain candidates");
  for (const observe::Candidates::Candidate& candidate : candidates.nearest) {
    html.Open("li").Put("code", "", ShownText(candidate.value, 2'000));
    for (const observe::Candidates::Difference& difference : candidate.differences)
      html.Put("div", "cause", DifferenceText(difference, *c.sources));
    html.Close();
  }
  html.Close();
}

void AddFormula(const refine::Explanation& explanation, const CheckCase& c, HtmlWriter& html) {
  const tla::Span& span = explanation.formula->span;
  OpenConjunct(span, Truth::kFalse, c, html.Open("ol", "conjuncts"));
  WriteValues(explanation.formula->parts, span, explanation, c, html);
  AddCauses(explanation.formula->causes, explanation, c, html);
  for (const SideDifference& difference : SideDifferences(*explanation.formula, c))
    html.Put("div", "cause", difference.text);
  AddCandidates(explanation.formula->candidates, c, html);
  html.Close().Close().Close().Close();
}

void WriteClause(const refine::Explanation& explanation, const CheckCase& c, HtmlWriter& html) {
  if (!explanation.clause.is_known() || !explanation.conjuncts.empty()) return;
  OpenConjunct(explanation.clause, Truth::kFalse, c, html.Open("ol", "conjuncts"));
  html.Text("of the step that was observed");
  WriteValues(explanation.clause_parts, explanation.clause, explanation, c, html);
  AddCauses(explanation.clause_causes, explanation, c, html);
  html.Close().Close().Close().Close();
}

void WriteMismatch(const observe::Mismatch& m, const refine::Explanation& explanation, const CheckCase& c,
                   HtmlWriter& html) {
  const std::string path = observe::PathText(*c.program, m.path);
  html.Open("table", "values mismatch").Open("tbody");
  html.Open("tr").Put("td", "name", path).Put("td", "from", m.remark).Close();
  html.Open("tr").Put("td", "from", "the event says").Put("td", "found", Shorten(m.found, 2'000)).Close();
  html.Open("tr").Put("td", "from", "the specification has");
  html.Put("td", "expected", m.expected ? ShownText(*m.expected, 2'000) : "no such place").Close();
  for (const refine::Writer& writer : explanation.written_by) {
    if (writer.location != path || writer.is_of_element) continue;
    html.Open("tr").Put("td", "from", "written by").Put("td", "from", ByEvent(writer)).Close();
  }
  for (const refine::BlamedElement& element : explanation.elements) {
    if (element.location == path) WriteElementRow(element, html);
  }
  html.Close().Close();
}

void AddCore(const refine::Explanation& explanation, const CheckCase& c, HtmlWriter& html) {
  if (!explanation.has_core) return;
  html.Put("p", "",
           std::string("Cannot hold together") +
               (explanation.core_has_observation ? ", with the places that were observed:" : ":"));
  html.Open("ul", "plain core");
  for (const auto expr : explanation.core) {
    html.Open("li").Put("code", "", OneLine(c.sources->TextOf(c.program->expr(expr).span))).Close();
  }
  html.Close();
}

void AddOpenArguments(const CheckCase& c, HtmlWriter& html) {
  const refine::CheckResult& r = c.result;
  if (r.open_arguments.empty()) return;
  html.Put("h3", "", "What earlier events do not say was tried, and does not help").Open("ul", "plain open");
  for (const refine::OpenArgument& open : r.open_arguments) {
    html.Open("li").Text(EventText(open.where) + ", " + open.action + ": " + open.name);
    for (std::size_t i = 0; i < open.values.size(); ++i) {
      html.Text(i == 0 ? " = " : i + 1 == open.values.size() ? " or " : ", ");
      html.Put("code", "", ShownText(open.values[i], 40));
    }
    html.Close();
  }
  html.Close();
}

void AddRepairs(const CheckCase& c, HtmlWriter& html) {
  const refine::CheckResult& r = c.result;
  const std::vector<const refine::Repair*> shown = ChooseRepairs(r.repairs);
  const bool is_any_helpful = !shown.empty();
  if (!is_any_helpful && std::ranges::all_of(r.repairs, &refine::Repair::helps)) return;
  html.Put("h3", "", is_any_helpful ? "What would make it acceptable" : "What does not make it acceptable");
  html.Open("ul", "plain repairs");
  for (const refine::Repair* repair : shown)
    html.Open("li", "helps").Put("b", "", "accepted if ").Text(RepairText(*repair)).Close();
  for (const refine::Repair& repair : r.repairs) {
    if (!repair.helps) html.Put("li", "soft", (is_any_helpful ? "does not help: " : "") + repair.text);
  }
  html.Close();
}

}  // namespace

void WriteReason(const CheckCase& c, HtmlWriter& html) {
  for (const liveness::PropertyProgress& property : c.result.liveness) {
    if (property.status != liveness::LivenessStatus::kViolated) continue;
    html.Open("p", "reason").Text("The run is over and has not kept the property ").Put("code", "", property.name);
    for (const liveness::Obligation& owed : property.owed) {
      html.Text("; since " + SinceText(owed, c.owed_since) + " it owes ");
      html.Put("code", "", OneLine(c.sources->TextOf(owed.span))).Text(BoundText(owed));
    }
    html.Text(".").Close();
  }
  if (c.result.explanations.empty()) return;
  const refine::Explanation& explanation = c.result.explanations.front();
  html.Open("p", "reason");
  const eval::ConjunctValue* const conjunct = eval::FirstFalseOf(explanation.conjuncts);
  std::string who = explanation.action.empty() ? explanation.nearest_action : explanation.action;
  if (who.empty()) who = "The step";
  if (explanation.mismatch) {
    WriteMismatchSentence(explanation, c, html);
  } else if (conjunct != nullptr) {
    const auto* const cause = eval::DecidingCause(conjunct->causes);
    const tla::Span& span = cause != nullptr ? cause->span : c.program->expr(conjunct->expr).span;
    if (explanation.name.empty()) {
      html.Text(who + " needs ");
    } else {
      WriteBroken(who, explanation, html);
      html.Text(", which needs ");
    }
    html.Put("code", "", Shorten(OneLine(c.sources->TextOf(span)), 160));
    if (explanation.changes.empty()) {
      WriteDecidingValues(cause != nullptr ? cause->parts : conjunct->parts, span, explanation, c, html);
    } else {
      html.Text(", but " + ChangeText(explanation.changes.front()));
    }
    html.Text(".");
  } else if (explanation.formula) {
    const observe::FalseFormula& formula = *explanation.formula;
    const auto* const cause = eval::DecidingCause(formula.causes);
    const tla::Span& span = cause != nullptr ? cause->span : formula.span;
    html.Text(who + " needs ").Put("code", "", Shorten(OneLine(c.sources->TextOf(span)), 160));
    const bool has_values =
        WriteDecidingValues(cause != nullptr ? cause->parts : formula.parts, span, explanation, c, html);
    html.Text(has_values ? "." : ", which is false.");
  } else if (!explanation.name.empty()) {
    WriteBroken(who, explanation, html);
    html.Text(".");
  } else {
    html.Text(explanation.remark.empty() ? FailureOf(explanation.check) : explanation.remark).Text(".");
  }
  html.Close();
}

void WriteConjuncts(const refine::Explanation& explanation, const CheckCase& c, HtmlWriter& html) {
  if (!explanation.remark.empty()) html.Put("p", "soft", explanation.remark);
  if (!explanation.conjuncts.empty()) {
    html.Open("ol", "conjuncts");
    for (const auto& conjunct : explanation.conjuncts) AddConjunct(conjunct, explanation, c, html);
    html.Close();
  }
  for (const refine::ForbiddenChange& change : explanation.changes)
    html.Put("p", "", "But " + ChangeText(change));
}

void WriteExplanations(const CheckCase& c, HtmlWriter& html) {
  bool is_first = true;
  for (const refine::Explanation& explanation : c.result.explanations) {
    html.Open("section", "explanation")
        .Put("h3", "", is_first ? "Why it was rejected" : "Another state that explained the events before");
    if (is_first && !c.line_text.empty()) html.Put("pre", "line", c.line_text);
    if (is_first && explanation.rule.is_known()) {
      html.Open("p", "rule").Text("The rule ").Put("code", "", OneLine(c.sources->TextOf(explanation.rule)));
      html.Text(" ").Put("span", "place", PlaceText(*c.sources, explanation.rule)).Close();
    }
    is_first = false;
    html.Open("p", "question").Text(FailureOf(explanation.check));
    if (!explanation.name.empty()) html.Text(": ").Put("code", "", explanation.name);
    if (!explanation.action.empty()) html.Text(" in ").Put("code", "", explanation.action);
    if (!explanation.nearest_action.empty()) html.Text(" in ").Put("code", "", NearestActionText(explanation));
    html.Text(" ").Put("span", "place", PlaceText(*c.sources, explanation.span)).Close();
    WriteConjuncts(explanation, c, html);
    if (explanation.formula) AddFormula(explanation, c, html);
    AddCore(explanation, c, html);
  if (explanation.is_blame_cut_short) html.Put("p", "", kBlameLimitText);
    WriteClause(explanation, c, html);
    for (const observe::Mismatch& m : refine::MismatchesOf(explanation)) WriteMismatch(m, explanation, c, html);
    if (explanation.alike_count > 0)
      html.Put("p", "soft", std::to_string(explanation.alike_count) + " more that explained them died in the same way");
    for (const refine::BlockedAction& blocked : explanation.blocked) {
      html.Open("p", "blocked").Text("The hidden action ");
      html.Put("code", "", NearestActionText({.arguments = blocked.arguments, .nearest_action = blocked.action}));
      html.Text(explanation.blocked.size() > 1 ? " comes near" : " comes nearest");
      html.Text(" to explaining this, but could not happen").Close().Open("ol", "conjuncts");
      for (const auto& conjunct : blocked.conjuncts) AddConjunct(conjunct, {}, c, html);
      html.Close();
    }
    html.Close();
  }
  AddOpenArguments(c, html);
  AddRepairs(c, html);
}

}  // namespace kelpie::report
