#include "checker/report/entity_causes.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <utility>

#include "checker/base/assert.h"
#include "checker/refine/explain/clause.h"
#include "checker/refine/explain/differences.h"
#include "checker/refine/explain/shown_formulas.h"
#include "checker/report/phrases.h"
#include "checker/report/text/reason_text.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

constexpr std::string_view kNarrowingLead = ", at ";

using TitleQuoter = decltype(TitleStyle::quote);

// "v >= 0 in Valid(y)": the innermost false formula, and the applications that lead to it from `whole`.
std::string InnermostFalseText(const tla::Span& whole, bool is_whole_named,
                               const std::vector<eval::ConjunctValue::Cause>& causes, const CheckCase& c,
                               TitleQuoter quote) {
  std::vector<tla::Span> chain = {whole};
  for (const eval::ConjunctValue::Cause& cause : causes) {
    if (cause.role != eval::ConjunctValue::Cause::Role::kReason || cause.depth > 0 || cause.is_true) continue;
    if (refine::IsWithin(cause.span, chain.back())) chain.pop_back();
    chain.push_back(cause.span);
  }
  std::ranges::reverse(chain);
  std::string text;
  for (const tla::Span& span : chain) {
    if (!is_whole_named || span != whole) text += (text.empty() ? "" : " in ") + quote(span, c);
  }
  return text;
}

// ".owner[...].name". A key that is no field of a record in the specification or in `formula` may be an id.
std::string FieldPathText(const std::vector<eval::Value>& steps, const std::string& formula, const CheckCase& c) {
  const auto is_field = [&](const std::string& name) {
    return formula.find(name + " |->") != std::string::npos ||
           std::ranges::any_of(c.program->spec->exprs,
                               [&](const resolve::Expr& expr) { return std::ranges::count(expr.fields, name) > 0; });
  };
  std::string text;
  std::size_t named_size = 0;
  for (const eval::Value& step : steps) {
    const bool is_named = step.kind() == eval::ValueKind::kString && is_field(step.symbol().text());
    const bool is_position = text.empty() && step.is_int() && formula.starts_with("<<");
    text += is_named ? "." + step.symbol().text() : is_position ? "[" + eval::ToString(step) + "]" : "[...]";
    if (is_named || is_position) named_size = text.size();
  }
  return text.substr(0, named_size);
}

std::vector<observe::Mismatch> DifferingPlaces(const observe::Mismatch& whole) {
  constexpr std::size_t kPlacesMax = 64;
  return refine::PlacesOf(whole, kPlacesMax);
}

// " (occurrence 2)" if the definition around the formula has the same text several times.
std::string OccurrenceText(const tla::Span& span, const CheckCase& c) {
  std::set<std::pair<std::uint32_t, std::uint32_t>> places;
  const std::string text = FormulaText(span, c);
  const auto add = [&](const tla::Span& other, const tla::Span& body) {
    if (refine::IsWithin(other, body) && FormulaText(other, c) == text) places.emplace(other.line, other.column);
  };
  for (const resolve::Definition& definition : c.program->spec->definitions) {
    if (!definition.body.is_valid() || !refine::IsWithin(span, c.program->expr(definition.body).span)) continue;
    for (const resolve::Expr& e : c.program->spec->exprs) {
      if (e.level == resolve::Level::kAction) add(e.span, c.program->expr(definition.body).span);
      for (const auto& update : e.updates) add(update.span, c.program->expr(definition.body).span);
    }
  }
  const auto number = std::distance(places.begin(), places.upper_bound({span.line, span.column}));
  return places.size() > 1 ? " (occurrence " + std::to_string(number) + ")" : "";
}

// Adds what tells a wrong effect from those of other branches. Returns whether it may decide several variables.
bool AddEffectRoute(const refine::Explanation& why, const tla::Span& named, const CheckCase& c,
                    std::set<std::string>& parts) {
  std::vector<tla::Span> chain(why.clause.is_known() ? 1 : 0, why.clause);
  for (const eval::ConjunctValue::Cause& cause : why.clause_causes) {
    if (cause.role == eval::ConjunctValue::Cause::Role::kReason && cause.depth == 0) chain.push_back(cause.span);
  }
  if (named != why.clause) chain.push_back(named);
  std::string text;
  for (std::size_t i = chain.size(); i-- > 0;) {
    const tla::Span& span = chain[i];
    const std::string occurrence = OccurrenceText(span, c);
    if (span != named || !occurrence.empty())
      text.append(text.empty() ? "" : " in ").append(FormulaText(span, c) + occurrence);
  }
  parts.insert(text);
  const std::string effect = FormulaText(chain.back(), c);
  return effect.starts_with("UNCHANGED") || (!effect.starts_with('!') && effect.find('\'') == std::string::npos);
}

void AddObservedFields(const refine::Explanation& explanation, bool is_shared, const CheckCase& c,
                       std::set<std::string>& parts) {
  if (!explanation.mismatch) return;
  const auto name_of = [&](const observe::Mismatch& one) { return c.program->spec->variables[one.path.slot].name; };
  std::set<std::string> places;
  for (const observe::Mismatch& mismatch : refine::MismatchesOf(explanation)) {
    for (const observe::Mismatch& place : DifferingPlaces(mismatch))
      places.insert(name_of(mismatch) + FieldPathText(place.path.steps, "", c));
  }
  // One UNCHANGED decides several variables.
  is_shared |= explanation.clause.is_known() && c.sources->TextOf(explanation.clause).starts_with("UNCHANGED");
  if (is_shared || places != std::set{name_of(*explanation.mismatch)}) parts.merge(places);
}

void AddComparedFields(const observe::FalseFormula& formula, const CheckCase& c, TitleQuoter quote,
                       std::set<std::string>& parts) {
  if (!formula.sides) return;
  const auto& [computed, logged] = *formula.sides;
  const std::string sides = OneLine(c.sources->TextOf(computed.span)) + OneLine(c.sources->TextOf(logged.span));
  for (const observe::Mismatch& place : DifferingPlaces({.found_value = logged.value, .expected = computed.value})) {
    if (const std::string path = FieldPathText(place.path.steps, sides, c); !path.empty())
      parts.insert(quote(computed.span, c) + path);
  }
}

bool HasTitle(std::string_view titles, std::string_view begin, std::string_view end = "\n") {
  return std::string("\n").append(titles).append("\n").find(std::string("\n").append(begin).append(end)) !=
         std::string::npos;
}

using Conjunct = eval::ConjunctValue;

bool IsNamedState(const Conjunct::Part& part, const program::Program& program) {
  if (part.variable.empty() || part.is_primed || part.value.is_unset() || part.value.kind() != eval::ValueKind::kString)
    return false;
  return std::ranges::any_of(program.spec->exprs, [&](const resolve::Expr& expr) {
    return expr.kind == resolve::ExprKind::kString && expr.text == part.value.symbol().text();
  });
}

}  // namespace

std::string NamedStatesText(const refine::Explanation& explanation, const CheckCase& c) {
  const Conjunct* const conjunct = eval::FirstFalseOf(explanation.conjuncts);
  if (conjunct == nullptr) return "";
  std::set<std::string> states;
  const std::vector<Conjunct::Cause>& causes = conjunct->causes;
  for (std::size_t i = 0; i <= causes.size(); ++i) {
    // Stored titles lack what only the set of a quantifier reads.
    if (i > 0 && causes[i - 1].role == Conjunct::Cause::Role::kBinding) continue;
    const bool has_reason = i < causes.size() && causes[i].role == Conjunct::Cause::Role::kReason &&
                            (i == 0 || causes[i].depth > causes[i - 1].depth ||
                             (causes[i].depth == causes[i - 1].depth && causes[i - 1].role == causes[i].role));
    for (const Conjunct::Part& part : i == 0 ? conjunct->parts : causes[i - 1].parts) {
      // A key may be an id.
      if (!(has_reason && part.is_indirect) && IsNamedState(part, *c.program))
        states.insert(part.variable + (part.path.empty() ? " = " : "[...] = ") + eval::ToString(part.value));
    }
  }
  std::string text;
  for (const std::string& state : states) text += (text.empty() ? ", with " : " and ") + state;
  return text;
}

std::string ViolationTitle(const CheckCase& c, const TitleStyle& style) {
  KELPIE_ASSERT(!c.result.explanations.empty(), "a title needs an explanation");
  const refine::Explanation& first = c.result.explanations.front();
  const TitleQuoter quote = style.quote;
  tla::Span false_part;
  std::set<std::string> parts;
  // The broad title names the first false conjunct of an action, and an invariant or a property as a whole.
  const std::optional<resolve::DefinitionId> named = c.program->spec->FindDefinition(first.name);
  const tla::Span body = named ? c.program->expr(c.program->spec->definition(*named).body).span : tla::Span();
  for (const eval::ConjunctValue& conjunct : first.conjuncts) {
    if (conjunct.truth != eval::ConjunctValue::Truth::kFalse) continue;
    const tla::Span& span = c.program->expr(conjunct.expr).span;
    parts.insert(InnermostFalseText(span, first.name.empty() || span == body, conjunct.causes, c, quote));
    if (!false_part.is_known()) false_part = span;
    if (!style.names_all_conjuncts) break;
  }
  if (!false_part.is_known()) false_part = first.clause;
  if (first.formula) {
    if (!false_part.is_known()) false_part = first.formula->span;
    parts.insert(InnermostFalseText(first.formula->span, true, first.formula->causes, c, quote));
    AddComparedFields(*first.formula, c, quote, parts);
  }
  const bool is_effect = style.names_effect_route && first.mismatch && false_part.is_known();
  AddObservedFields(first, is_effect && AddEffectRoute(first, false_part, c, parts), c, parts);
  parts.erase("");
  const std::string& action = first.action.empty() && c.result.failed_at ? c.result.failed_at->action : first.action;
  std::string title = CauseTitle(c);
  if (first.name.empty() && false_part.is_known())
    title = action + (action.empty() ? "" : ": ") + quote(false_part, c) + " is false" + NamedStatesText(first, c);
  std::string_view lead = kNarrowingLead;
  for (const std::string& part : parts) title.append(std::exchange(lead, " and ")).append(part);
  return title;
}

std::string NarrowCauseTitle(const CheckCase& c) {
  const refine::CheckResult& r = c.result;
  if (r.verdict == refine::Verdict::kEvaluation && r.error && r.error->span.is_known())
    return "cannot be evaluated: " + FormulaText(r.error->span, c);
  if (r.verdict != refine::Verdict::kViolates || r.explanations.empty()) return CauseTitle(c);
  const std::string title = ViolationTitle(c, {.quote = FormulaText, .names_effect_route = true});
  // The title of a guess may be that of another branch, which --accept may name.
  return r.explanations.front().is_effect_guessed ? "guessed: " + title : title;
}

std::string PrintedTitle(std::string_view titles) { return std::string(titles.substr(0, titles.find('\n'))); }

void AddFormerTitle(std::string_view titles, EntityCause& cause) {
  if (titles.size() > cause.title.size()) cause.former_titles.emplace(titles.substr(cause.title.size() + 1));
}

std::string TitlesOf(const EntityCause& cause) {
  std::string titles = cause.title;
  for (const std::string& former : cause.former_titles) titles.append("\n").append(former);
  return titles;
}

bool CoversTitle(std::string_view listed, std::string_view title) {
  return HasTitle(title, listed) || HasTitle(title, listed, kNarrowingLead);
}

CoveredTitles FindCoveredTitles(std::string_view listed, std::span<const std::string> violated) {
  CoveredTitles covered;
  std::set<std::string> narrower;
  for (const std::string& titles : violated) {
    if (CoversTitle(listed, titles)) (HasTitle(titles, listed) ? covered.own : narrower).insert(PrintedTitle(titles));
  }
  // A stored result may have one of the causes again, under its former title.
  for (const std::string& titles : violated) {
    const auto is_same_cause = [&](const std::string& title) { return HasTitle(titles, title); };
    if (narrower.size() > 1 && std::ranges::all_of(narrower, is_same_cause)) covered.own.merge(narrower);
  }
  std::ranges::set_difference(narrower, covered.own, std::back_inserter(covered.narrower));
  covered.has_own = !covered.own.empty();
  return covered;
}

trace::Doubt AcceptCauses(const std::string& listed, const trace::Place& place, std::vector<EntityCause>& causes) {
  std::vector<std::string> violated;
  for (const EntityCause& cause : causes) {
    if (cause.verdict == refine::Verdict::kViolates) violated.push_back(TitlesOf(cause));
  }
  const CoveredTitles covered = FindCoveredTitles(listed, violated);
  if (!covered.has_own && covered.narrower.empty()) {
    trace::Doubt unused(trace::DoubtKind::kUnusedAcceptance, place, "the check found no violation with this title");
    unused.key = unused.PlaceText();
    return unused;
  }
  for (EntityCause& cause : causes) {
    if (cause.verdict == refine::Verdict::kViolates && covered.Accepts(listed, cause.title)) cause.is_accepted = true;
  }
  std::string message = "this cause is accepted";
  if (covered.narrower.size() == 1) {
    message = "this title is accepted, but can cover several causes; replace it with `" +
              trace::PrintableLine(covered.narrower.front()) + "`";
  } else if (covered.narrower.size() > 1) {
    message = "this title covers " + std::to_string(covered.narrower.size()) +
              " causes, so it accepts none of them; replace it with the titles of those that are known";
  } else if (covered.own != std::set{listed}) {
    message = "this title of an earlier release is accepted; the table of causes has the present one";
  }
  return trace::Doubt(trace::DoubtKind::kListedCause, place, std::move(message)).WithKey(listed);
}

trace::Doubt UncheckedLinesDoubt(trace::Place first, std::uint64_t count) {
  trace::Doubt doubt(trace::DoubtKind::kAcceptedCause, std::move(first),
                     "this line was not checked, because its entity has failed for a cause that --accept names");
  doubt.count = count;
  return doubt;
}

}  // namespace kelpie::report
