#include "checker/report/text.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "checker/liveness/progress.h"
#include "checker/refine/coverage/sensitivity.h"
#include "checker/refine/event_number.h"
#include "checker/refine/explain/abridged_text.h"
#include "checker/refine/explain/shown_formulas.h"
#include "checker/report/basis.h"
#include "checker/report/check_report.h"
#include "checker/report/divergences.h"
#include "checker/report/entity_causes.h"
#include "checker/report/part_name.h"
#include "checker/report/phrases.h"
#include "checker/report/shown_repairs.h"
#include "checker/report/stuck.h"
#include "checker/report/text/entity_text.h"
#include "checker/report/text/reason_text.h"
#include "checker/report/value_phrases.h"
#include "checker/value/value_order.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_text.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::report {

using trace::PrintableLine;
using Truth = eval::ConjunctValue::Truth;

namespace {

void WriteConjunct(const eval::ConjunctValue& conjunct, const refine::Explanation& explanation, const CheckCase& c,
                   WrittenElements& written, std::string& out) {
  const tla::Span& span = c.program->expr(conjunct.expr).span;
  out += ReasonText({conjunct.expr, conjunct.parts, span, conjunct.truth == Truth::kTrue}, conjunct.causes,
                    explanation, c, written);
  if (conjunct.expected && explanation.changes.empty()) out += "        the spec says " + ShownText(*conjunct.expected, 200) + "\n";
}

// The conjuncts before it explain nothing, and later ones may be false only because it is.
void WriteFirstFalse(const std::vector<eval::ConjunctValue>& conjuncts, const refine::Explanation& explanation,
                     const CheckCase& c, WrittenElements& written, std::string& out) {
  if (const auto* const first = eval::FirstFalseOf(conjuncts)) WriteConjunct(*first, explanation, c, written, out);
}

// Removes the elements of the collections that only later conjuncts read.
refine::Explanation WithoutLaterElements(refine::Explanation explanation, const CheckCase& c) {
  if (explanation.elements.empty()) return explanation;
  const resolve::ResolvedSpec& spec = *c.program->spec;
  const std::vector<refine::ShownFormula> formulas = refine::ShownFormulas(spec, nullptr, explanation);
  std::erase_if(explanation.elements, [&](const refine::BlamedElement& element) {
    const auto reader = std::ranges::find_if(formulas, [&](const refine::ShownFormula& formula) {
      return std::ranges::any_of(formula.parts, [&](const eval::ConjunctValue::Part& part) {
        return part.variable == spec.variables[element.path.slot].name &&
               refine::IsPathWithin(element.path, {element.path.slot, part.path});
      });
    });
    return reader != formulas.end() && !reader->is_of_first;
  });
  return explanation;
}

void WriteFormula(const refine::Explanation& explanation, const CheckCase& c, WrittenElements& written,
                  std::string& out) {
  if (!explanation.formula) return;
  const tla::Span& span = explanation.formula->span;
  out += ReasonText({{}, explanation.formula->parts, span}, explanation.formula->causes, explanation, c, written);
  for (const SideDifference& difference : SideDifferences(*explanation.formula, c))
    out += "      " + PrintableLine(difference.text) + "\n";
  if (!explanation.constant.empty() && !c.config_file.empty() &&
      !c.program->model->given.contains(explanation.constant))
    out += "        the model file " + PrintableLine(c.config_file) + " sets " + explanation.constant + "\n";
  const observe::Candidates& candidates = explanation.formula->candidates;
  if (candidates.nearest.empty()) return;
  out += "    " + CandidatesText(candidates, *c.sources) + ":\n";
  for (const observe::Candidates::Candidate& candidate : candidates.nearest) {
    out += "      " + ShownText(candidate.value, 100) + "\n";
    for (const observe::Candidates::Difference& difference : candidate.differences)
      out += "        " + DifferenceText(difference, *c.sources) + "\n";
  }
}

// Where the event gives none of the action's arguments, their names show that it has some.
std::string ClaimText(refine::EventReference event, const CheckCase& c) {
  for (auto& [name, text] : event.arguments) {
    for (const auto& [claimed, value] : c.result.explanations.front().claimed_arguments) {
      if (claimed == name && !value.is_scalar()) text = refine::AbridgedText(value, 120);
    }
  }
  const auto action = c.program && event.arguments.empty() ? c.program->spec->FindDefinition(event.action) : std::nullopt;
  if (!action) return EventName(event);
  for (const resolve::Parameter& parameter : c.program->spec->definition(*action).parameters)
    event.arguments.emplace_back(parameter.name, "?");
  return EventName(event);
}

void WriteLine(const CheckCase& c, std::string& out) {
  // The last line of a run is not to blame for the work that is pending there.
  if (const refine::EventReference* const since = OldestObligation(c)) {
    if (!c.obligation_line.empty()) out += "  pending since      " + StuckText({*since, c.obligation_line}) + "\n";
    return;
  }
  if (!c.line_text.empty()) out += "  the line           " + Shorten(c.line_text, 600) + "\n";
}

void WriteRule(const tla::Span& rule, const CheckCase& c, std::string& out) {
  if (!rule.is_known()) return;
  out += FormulaLines("  the rule           ", AlignedText(rule, c), PlaceText(*c.sources, rule));
}

// Conjuncts that cannot hold together, none of them dispensable: the reason, by the solver.
void WriteCore(const refine::Explanation& explanation, const CheckCase& c, std::string& out) {
  if (!explanation.has_core) return;
  out += "    cannot hold together";
  out += explanation.core_has_observation ? ", with the places that were observed:\n" : ":\n";
  for (const auto expr : explanation.core) {
    const tla::Span& span = c.program->expr(expr).span;
    out += FormulaLines("      core ", AlignedText(span, c), "       " + PlaceText(*c.sources, span));
  }
}

void WriteDifference(const observe::Mismatch& m, const refine::Explanation& explanation, const CheckCase& c,
                     WrittenElements& written, std::string& out) {
  const std::string path = observe::PathText(*c.program, m.path);
  out += "    " + PrintableLine(path + (m.remark.empty() ? "" : " " + m.remark)) + "\n";
  for (const refine::BlamedElement& element : explanation.elements) {
    if (element.location == path && written.insert(&element).second)
      out += "        " + ElementText(element, c.result.failed_at) + "\n";
  }
  const bool are_long = m.found_value && m.expected && !refine::FitsIn(*m.expected, 200);
  const std::string found = are_long                                ? refine::ContrastText(*m.found_value, *m.expected)
                            : m.found_value && m.found.size() > 200 ? ShownText(*m.found_value, 200)
                                                                    : Shorten(m.found, 600);
  const std::string expected = are_long     ? refine::ContrastText(*m.expected, *m.found_value)
                               : m.expected ? ShownText(*m.expected, 200)
                                            : "no such place";
  out += "        the event says  " + PrintableLine(found) + "\n";
  out += "        the spec has    " + PrintableLine(expected) + "\n";
  for (const auto& writer : explanation.written_by) {
    if (writer.location != path || writer.is_of_element) continue;
    // The writer is that of the value before the step.
    const eval::Value* const was = observe::ValueAt(explanation.before, m.path);
    const bool is_kept = was == nullptr || (m.expected && eval::Same(*was, *m.expected));
    out += "        " + (is_kept ? "" : "before, it was  " + ShownText(*was, 80) + "   ") + SetByText(writer, c) +
           "\n";
  }
  if (const std::string hint = WritingHint(m, *c.program); !hint.empty()) out += "        hint: " + hint + "\n";
}

void WriteAlike(const refine::Explanation& explanation, std::string& out) {
  if (explanation.alike_count == 1)
    out += "    another state that explains the events before is refused in the same way\n";
  if (explanation.alike_count > 1)
    out += "    " + std::to_string(explanation.alike_count) +
           " other states that explain the events before are refused in the same way\n";
}

void WriteExplanation(const refine::Explanation& whole, const CheckCase& c, std::string& out) {
  const refine::Explanation explanation = WithoutLaterElements(whole, c);
  WrittenElements written;
  const bool is_initial = explanation.check == refine::Check::kActionProperty && explanation.before.empty();
  out += std::string("  ") +
         (is_initial ? "the initial condition of a property does not hold" : FailureOf(explanation.check));
  if (!explanation.name.empty()) out += ": " + explanation.name;
  const std::string place = PlaceText(*c.sources, explanation.span);
  if (!place.empty()) out += "   " + place;
  out += "\n";
  if (!explanation.remark.empty()) out += "    " + PrintableLine(explanation.remark) + "\n";
  if (!explanation.nearest_action.empty() && explanation.remark.find(explanation.nearest_action) == std::string::npos)
    out += "    the nearest action is " + NearestActionText(explanation) + "\n";
  WriteFirstFalse(explanation.conjuncts, explanation, c, written, out);
  WriteFormula(explanation, c, written, out);
  for (const refine::ForbiddenChange& change : explanation.changes) out += "    but " + ChangeText(change) + "\n";
  WriteCore(explanation, c, out);
  if (explanation.clause.is_known() && explanation.conjuncts.empty())
    out += ReasonText({{}, explanation.clause_parts, explanation.clause}, explanation.clause_causes, explanation, c,
                      written);
  for (const observe::Mismatch& m : refine::MismatchesOf(explanation)) WriteDifference(m, explanation, c, written, out);
  if (explanation.is_blame_cut_short) out.append("    ").append(kBlameLimitText).append("\n");
  WriteAlike(explanation, out);
  for (const refine::BlockedAction& blocked : explanation.blocked) {
    out += "  the hidden action " + NearestActionText({.arguments = blocked.arguments, .nearest_action = blocked.action}) +
           (explanation.blocked.size() > 1 ? " comes near" : " comes nearest") +
           " to explaining this, but could not happen\n";
    WriteFirstFalse(blocked.conjuncts, {}, c, written, out);
  }
}

void WriteEntity(const refine::EntityHistory& entity, std::string& out) {
  out += std::string(entity.is_whole ? "  earlier" : "  the last") + " steps with " +
         (refine::FitsIn(entity.value, 60) ? entity.name + " = " + ShownText(entity.value) : "this " + entity.name) + ":\n";
  for (const refine::EventReference& event : entity.events)
    out += "    " + EventText(event) + ", " + EventName(WithoutRepeated(event, entity.value)) + "\n";
}

// Choices that lead to the refused event, and were all tried.
void WriteOpenArguments(const CheckCase& c, std::string& out) {
  const refine::CheckResult& r = c.result;
  if (r.open_arguments.empty()) return;
  out += "  what earlier events do not say was tried, and none of it helps:\n";
  for (const refine::OpenArgument& open : r.open_arguments) {
    out += "    " + EventText(open.where) + ", " + open.action + ": " + open.name;
    for (std::size_t i = 0; i < open.values.size(); ++i)
      out += (i == 0                        ? " = "
              : i + 1 == open.values.size() ? " or "
                                            : ", ") +
             ShownText(open.values[i], 40);
    out += "\n";
  }
}

void WriteStuck(const CheckCase& c, std::string& out) {
  if (!c.stuck.empty()) out += "  the fault may also be in the next event of another node, which is not explained either:\n";
  for (const StuckEvent& next : c.stuck) out += "    " + StuckText(next) + "\n";
}

// What helps first; then what was tried in vain.
void WriteRepairs(const CheckCase& c, std::string& out) {
  const refine::CheckResult& r = c.result;
  const std::vector<const refine::Repair*> shown = ChooseRepairs(r.repairs);
  for (const refine::Repair* repair : shown) out += "  accepted if " + RepairText(*repair) + "\n";
  const std::size_t omitted = std::ranges::count_if(r.repairs, &refine::Repair::helps) - shown.size();
  if (omitted > 0 && !shown.empty()) out += "  and " + std::to_string(omitted) + " more; --json lists all\n";
  std::string in_vain;
  for (const refine::Repair& repair : r.repairs) {
    if (!repair.helps) in_vain += (in_vain.empty() ? "" : "; ") + PrintableLine(repair.text);
  }
  const auto may_be_late = [](const refine::Repair* repair) {
    return repair->kind == refine::RepairKind::kHidden && (repair->is_partly_tried || repair->refused_then > 0);
  };
  if (r.failed_at && !r.failed_at->id.node.empty() && std::ranges::any_of(shown, may_be_late)) {
    out += "  hint: search the later lines for the unreported step; if it is there, it happened or was logged "
           "too late\n";
  }
  if (!in_vain.empty()) out += "  tried, does not help: " + in_vain + "\n";
}

void WriteHidden(const CheckCase& c, std::string& out) {
  const refine::CheckResult& r = c.result;
  constexpr std::size_t kShownMax = 20;
  for (std::size_t i = 0; i < r.hidden.size() && i < kShownMax; ++i) {
    const refine::HiddenUse& use = r.hidden[i];
    out += use.is_lost ? "  lost at " : "  hidden before ";
    out += EventText({.id = use.before_id, .index = use.before, .file = use.before_file, .line = use.before_line});
    out += ": " + use.action + "(" + ShownBindings(use.arguments);
    out += use.count > 1 ? ") x" + std::to_string(use.count) + "\n" : ")\n";
  }
  std::set<std::string> unshown;
  for (std::size_t i = kShownMax; i < r.hidden.size(); ++i) unshown.insert(r.hidden[i].action);
  for (std::size_t i = 0; i < r.hidden.size() && i < kShownMax; ++i) unshown.erase(r.hidden[i].action);
  const std::string others = unshown.empty() ? "" : ", also of " + trace::Joined(unshown);
  if (r.hidden_unlisted > 0) {
    std::uint64_t more = r.hidden_unlisted;
    for (std::size_t i = kShownMax; i < r.hidden.size(); ++i) more += r.hidden[i].count;
    out += "  and " + std::to_string(more) + " more steps" + others + "; --json lists as many as --list-hidden says\n";
  } else if (r.hidden.size() > kShownMax) {
    out += "  and " + std::to_string(r.hidden.size() - kShownMax) + " more" + others + "; --json lists all\n";
  }
}

// The places of which a trace says least come first.
void WriteSensitivity(const refine::CheckResult& r, std::string& out) {
  if (!r.sensitivity) return;
  std::vector<refine::SensitivityCount> counts = *r.sensitivity;
  std::stable_sort(counts.begin(), counts.end(),
                   [](const auto& a, const auto& b) { return a.rejected * b.tried < b.rejected * a.tried; });
  out +=
      "  sensitivity: what was observed, altered, and how often the spec rejects that, there or at one of the next " +
      std::to_string(refine::SensitivityProbe::kAheadMax) + " events\n";
  for (const refine::SensitivityCount& c : counts) {
    out +=
        "    " + Pad(PrintableLine(c.place), 56) + " " + std::to_string(c.rejected) + " of " + std::to_string(c.tried);
    if (c.late > 0) out += ", " + std::to_string(c.late) + " of them at a later event";
    if (c.undecided > 0) out += ", " + std::to_string(c.undecided) + " undecided";
    out += c.rejected == 0 && c.undecided == 0 ? "   none of these is refused\n" : "\n";
  }
}

// What the behavior that explains the trace still owes of each liveness property.
void WriteLiveness(const CheckCase& c, std::string& out) {
  for (const liveness::PropertyProgress& property : c.result.liveness) {
    out += "  property " + property.name + ": " + liveness::NameOf(property.status);
    const bool is_violated = property.status == liveness::LivenessStatus::kViolated;
    if (is_violated && c.result.verdict == refine::Verdict::kInconclusive) out += " in the behavior that was found";
    if (is_violated && property.at > 0) out += " by " + KnownEventText(property.at, c.owed_since) + ", whatever comes";
    if (is_violated && property.at == 0) out += ", for the run is over";
    if (!property.reason.empty()) out += ", " + property.reason;
    out += "\n";
    for (const liveness::Obligation& owed : property.owed) {
      const std::string text = owed.span.is_known() ? FormulaText(owed.span, c) : "a part of it";
      out += "    pending since " + SinceText(owed, c.owed_since) + BoundText(owed) + ": " + text + "   " +
             PlaceText(*c.sources, owed.span) + "\n";
    }
  }
  const auto is_open = [](const liveness::PropertyProgress& property) {
    return property.status == liveness::LivenessStatus::kPending && !property.owed.empty();
  };
  if (c.result.verdict == refine::Verdict::kConforms && std::ranges::any_of(c.result.liveness, is_open))
    out += "  a pending property is decided once each process has ended" +
           (c.result.unended.empty() ? "" : ": " + PrintableLine(c.result.unended)) +
           "\n" + AssumeEndHint(c);
}

// The most frequent kinds, and among equals the earliest. If not all fit, those that IgnoredLines describes give way.
void WriteIgnored(std::vector<observe::IgnoredLines> kinds, std::string& out) {
  constexpr std::size_t kKindsMin = 5;
  constexpr std::size_t kKindsMax = 20;
  const auto is_undeclared = [](const observe::IgnoredLines& one) { return one.declared_count < one.count; };
  const auto shown_max = std::clamp(static_cast<std::size_t>(std::ranges::count_if(kinds, is_undeclared)), kKindsMin, kKindsMax);
  std::ranges::stable_sort(kinds, std::ranges::greater(), &observe::IgnoredLines::count);
  if (kinds.size() > shown_max) std::stable_partition(kinds.begin(), kinds.end(), is_undeclared);
  std::uint64_t unlisted_count = 0;
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    const observe::IgnoredLines& lines = kinds[i];
    if (i >= shown_max) {
      unlisted_count += lines.count;
      continue;
    }
    out += "  ignored " + Counted(lines.count, lines.is_operation ? "operation" : "line") + " with " +
           PrintableLine(lines.kind);
    if (lines.line > 0)
      out += ", first " + PrintableLine(lines.file.substr(lines.file.rfind('/') + 1)) + ":" + std::to_string(lines.line);
    out += "\n";
  }
  if (unlisted_count > 0) {
    out += "  ignored " + Counted(unlisted_count, "more line") + " of " + Counted(kinds.size() - shown_max, "other kind") +
           "; --json lists them\n";
  }
}

void WriteDoubts(const refine::CheckResult& r, std::string& out) {
  out += trace::DoubtLines(r.doubts, "  ");
  if (!r.limit || !r.limit->withholds_pass()) return;
  const bool is_strict = !r.limit->is(refine::LimitKind::kDoubt);
  if (trace::PreventsPass(r.doubts, is_strict)) out += "  " + trace::AcceptanceAdvice(r.doubts, is_strict) + "\n";
}

void WriteCoverage(const CheckCase& c, bool with_time, std::string& out) {
  const auto& r = c.result;
  std::size_t taken = 0;
  for (const auto& [name, count] : r.coverage) taken += count > 0 ? 1 : 0;
  std::string unchecked;
  for (const std::string& name : r.config_ignored) {
    // These only shape an exploration; they state nothing that a trace could break.
    const bool is_setting = name == "SYMMETRY" || name == "VIEW" || name == "ALIAS" ||
                            (name == "CHECK_DEADLOCK" && c.program && !c.program->check_deadlock());
    if (!is_setting) unchecked += (unchecked.empty() ? "" : ", ") + name;
  }
  if (!unchecked.empty()) out += "  not checked: " + unchecked + "\n";
  const std::uint64_t reached = ReachedCount(r);
  // The numbers of events count the ignored ones too, so the total does the same.
  const bool is_short = reached < r.event_count;
  out += "  checked " + Counted(reached, "event") +
         (is_short ? " of " + std::to_string(r.event_count + r.ignored_count) + " read" : "") + " (" +
         std::to_string(r.ignored_count) + " ignored" +
         (is_short ? ", " + std::to_string(r.event_count - reached) + " not reached)" : ")") +
         (with_time ? " in " + Seconds(c.seconds) : "");
  // Only the walk along an order counts actions, and it may have had no time.
  const bool is_counted = !r.orders || !r.limit || r.limit->name != "seconds" || !r.explanations.empty();
  const bool has_lost_track = IsFirstCauseAccepted(c) && r.coverage.empty();
  if (is_counted && !has_lost_track) out += "; " + std::to_string(taken) + " of " + std::to_string(r.coverage.size()) + " actions seen";
  // What a rejected trace has not exercised says nothing about its fault.
  const bool is_rejected = r.verdict == refine::Verdict::kViolates && !r.explanations.empty() && !c.entities;
  if (is_counted && !is_rejected && !r.vacuity.never_taken.empty())
    out += " (never: " + trace::Joined(r.vacuity.never_taken) + ")";
  out += "\n";
  const auto write_list = [&](const char* title, const std::vector<std::string>& names) {
    if (!names.empty() && !r.failed_at) out += title + trace::Joined(names) + "\n";
  };
  const UnloggedNames unlogged = UnloggedNamesOf(r);
  write_list("  never taken, and declared as not logged: ", unlogged.actions);
  write_list("  invariants that held vacuously, and that only unlogged actions exercise: ", unlogged.invariants);
  if (const std::optional<SlowFormula>& slow = c.slow_formula; slow && with_time && c.sources) {
    constexpr std::size_t kFormulaBytesMax = 100;
    const std::string formula = FormulaText(slow->span, c);
    out += "  slow: " + std::to_string(std::lround(100 * slow->share)) + " % of the time went to " +
           PrintableLine(trace::Utf8Prefix(formula, kFormulaBytesMax)) +
           (formula.size() > kFormulaBytesMax ? "..." : "") + "   " + PlaceText(*c.sources, slow->span);
    const std::string times = Counted(slow->evaluation_count, "time");
    if (slow->size_max == 0) {
      out += "\n    the solver Z3 was asked about it " + times + "\n";
    } else if (slow->size_max == 1) {  // a whole action or property
      out += "\n    it was evaluated " + times + "; docs/limits.md says what makes a check slow\n";
    } else {
      out += "\n    it was evaluated " + times + ", over up to " + Counted(slow->size_max, "element") +
             "; docs/long-traces.md says which loops visit every element\n";
    }
  }
  if (r.solver.queries > 0) {
    const std::uint64_t answered = r.solver.queries - r.solver.unknown;
    out += "  Z3 answered " + std::to_string(answered) + (answered == 1 ? " query\n" : " queries\n");
  }
  for (const std::string& line : BasisLines(c)) out += "  " + line + "\n";
  if (c.is_config_of_mapping) out += "  model file: " + PrintableLine(c.config_file) + "\n";
  if (r.assumed_start == "LogInit" && r.verdict == refine::Verdict::kConforms)
    out += "  the first state is assumed: it is the one that LogInit describes\n";
  WriteIgnored(c.ignored, out);
  out += HiddenText(c);
  WriteSensitivity(r, out);
  for (const std::string& name : r.vacuity.trivial_invariants) {
    if (!is_rejected) out += "  note: " + name + " never had a true antecedent; it says nothing about this trace\n";
  }
  WriteDoubts(r, out);
}

void WriteBadInput(const CheckCase& c, std::string& out) {
  const auto& bad = *c.result.bad_input;
  std::string place;
  if (c.result.failed_at && !c.result.failed_at->file.empty()) {
    place = c.result.failed_at->file + (c.result.failed_at->line > 0
                                            ? ":" + std::to_string(c.result.failed_at->line)
                                            : " offset " + std::to_string(c.result.failed_at->offset));
  }
  out += "  " + PrintableLine((place.empty() ? "" : place + ": ") + "error[" + bad.code + "]: " + bad.message) + "\n";
  if (!bad.found.empty()) out += "    found:    " + PrintableLine(bad.found) + "\n";
  if (!bad.expected.empty()) out += "    expected: " + PrintableLine(bad.expected) + "\n";
  if (!bad.hint.empty()) out += "    hint:     " + PrintableLine(bad.hint) + "\n";
}

void WriteRejection(const CheckCase& c, std::string& out) {
  const refine::CheckResult& r = c.result;
  WriteLine(c, out);
  if (!r.explanations.empty()) WriteRule(r.explanations.front().rule, c, out);
  if (!r.explanations.empty() && r.failed_at && r.failed_at->id.seq > 0)
    out += "  the event claims   " + ClaimText(*r.failed_at, c) + "\n";
  for (const auto& explanation : r.explanations) WriteExplanation(explanation, c, out);
  if (r.explanations.empty()) return;
  if (const auto& entity = r.explanations.front().entity) WriteEntity(*entity, out);
}

std::string Heading(const CheckCase& c) { return PrintableLine(c.trace + c.instance_suffix()) + ": "; }

void WriteViolation(const CheckCase& c, std::string& out) {
  const auto& r = c.result;
  const std::string stopped = StoppedSummary(c);
  out += (stopped.empty() ? r.spec + " violated at " : stopped + "\n  the first of them is at ") + FailedEventText(c);
  if (IsFirstSuspect(r)) out += "; this is only the first suspect, and the fault may lie later";
  out += "\n\n";
  if (c.entities && c.entities->selected) out += ExampleLinesText(*c.entities->selected) + "\n";
  if (r.assumed_start)
    out += "  if the run was in a state that satisfies " + *r.assumed_start + " when the trace begins:\n";
  WriteRejection(c, out);
  WriteStuck(c, out);
  WriteOpenArguments(c, out);
}

std::string ResultText(const CheckCase& c, bool with_time) {
  const auto& r = c.result;
  if (!c.expectation.empty()) return Heading(c) + PrintableLine(c.expectation) + "\n";
  if (IsByEntity(c)) return EntitiesText(c, with_time);
  // `check` may have printed the beginning of a violation already, so only one function renders it.
  std::string out = r.verdict == refine::Verdict::kViolates ? TextBeforeRepairs(c) : Heading(c);
  switch (r.verdict) {
    case refine::Verdict::kConforms: out += CheckSummary(c) + "\n"; break;
    case refine::Verdict::kViolates:
      WriteRepairs(c, out);
      if (c.entities) {
        if (!c.entities->selected->hint.empty()) out += "  hint: " + c.entities->selected->hint + "\n";
      } else if (r.event_count == 1 && !r.assumed_start && r.check == refine::Check::kGuard) {
        out += "  hint: if the run had begun before this trace, --start PREDICATE says what held then\n";
      }
      if (!r.explanations.empty()) out += "\n";
      break;
    case refine::Verdict::kInconclusive:
      if (r.limit && r.limit->is(refine::LimitKind::kInterrupted)) {
        out += "inconclusive about " + r.spec + ": interrupted behind event " + std::to_string(r.limit->value) +
               "; go on with " + r.limit->option + "\n";
        break;
      }
      out += "inconclusive about " + r.spec + ": " + LimitText(r) + "\n";
      if (r.limit && r.limit->is(refine::LimitKind::kCoverage))
        return out;  // it is about several traces, and has no counts
      if (!r.explanations.empty() && r.failed_at) {
        out += "\n  not proved: the search got furthest to " + FailedEventText(c) + ", and rejected it there\n";
        WriteRejection(c, out);
        out += "\n";
      }
      if (r.limit && !r.limit->cause.empty()) out += "  cause: " + r.limit->cause + "\n";
      break;
    case refine::Verdict::kEvaluation:
      out += r.spec + " cannot be evaluated";
      if (r.failed_at && r.failed_at->index > 0) out += " at " + FailedEventText(c);
      out += "\n";
      WriteLine(c, out);
      if (r.error) out += ErrorText(*r.error, *c.sources);
      break;
    case refine::Verdict::kBadInput:
      out += "cannot be checked" + (r.spec.empty() ? std::string() : " against " + r.spec) + "\n";
      if (r.bad_input) WriteBadInput(c, out);
      out += tla::Render(*c.sources, c.diagnostics);
      WriteDoubts(r, out);
      return out;
  }
  if (c.entities && r.verdict != refine::Verdict::kViolates) out += ExampleLinesText(*c.entities->selected);
  if (r.orders && (c.has_directed_search || !std::ranges::all_of(r.hidden, &refine::HiddenUse::is_lost))) {
    out += "  the search for the order and the hidden steps visited " + Counted(r.orders->cuts, "state") + "\n";
  } else if (r.orders) {
    out += "  several orders were possible";
    if (r.orders->cuts > 0) out += ": the search among them visited " + Counted(r.orders->cuts, "state");
    out += "\n";
  }
  WriteLiveness(c, out);
  WriteCoverage(c, with_time, out);
  return out;
}

// The part of the specification or mapping that is false; unknown if the explanation has none.
tla::Span FalsePart(const refine::Explanation& explanation, const CheckCase& c) {
  if (const auto* const first = eval::FirstFalseOf(explanation.conjuncts)) return c.program->expr(first->expr).span;
  return explanation.clause.is_known() || !explanation.formula ? explanation.clause : explanation.formula->span;
}

std::string ViolationReason(const CheckCase& c) {
  if (c.result.explanations.empty()) {
    const auto property =
        std::ranges::find(c.result.liveness, liveness::LivenessStatus::kViolated, &liveness::PropertyProgress::status);
    return property == c.result.liveness.end() ? "" : "the property " + property->name + " does not hold";
  }
  const refine::Explanation& first = c.result.explanations.front();
  if (!first.name.empty()) {
    const bool is_invariant = first.check == refine::Check::kInvariant;
    return (is_invariant ? "the invariant " : "the property ") + first.name + " does not hold";
  }
  if (const tla::Span part = FalsePart(first, c); part.is_known())
    return Shorten(OneLine(c.sources->TextOf(part)), 120) + " is false";
  if (first.mismatch) return Shorten(observe::PathText(*c.program, first.mismatch->path), 120) + " has another value";
  return first.remark.empty() ? FailureOf(first.check) : Shorten(first.remark, 400);
}

}  // namespace

std::string ErrorText(const eval::EvalError& error, const tla::SourceMap& sources) {
  std::string out = std::string("error[evaluation-") + eval::NameOf(error.kind) + "]: " + error.message + "\n";
  if (error.span.is_known()) {
    const tla::Place at = sources.PlaceOf(error.span);
    out.insert(0, at.file + ":" + std::to_string(at.line) + ":" + std::to_string(at.column) + ": ");
    out += "  | " + std::string(sources.CitedLine(error.span)) + "\n  | ";
    out.append(at.column > 0 ? at.column - 1 : 0, ' ');
    const std::uint32_t width = at.end_line == at.line && at.end_column > at.column ? at.end_column - at.column : 1;
    out.append(width, '^');
    out += "\n";
  }
  if (!error.hint.empty()) out += "  hint: " + error.hint + "\n";
  for (const auto& frame : error.frames) {
    out += "  in " + frame.operator_name;
    for (std::size_t i = 0; i < frame.arguments.size(); ++i) {
      out += (i == 0 ? "(" : ", ") + (frame.arguments[i].empty() ? "..." : PrintableLine(frame.arguments[i]));
    }
    out += (frame.arguments.empty() ? "" : ")") + std::string(", applied at ") + PlaceText(sources, frame.span) + "\n";
  }
  return out;
}

std::string UnseenText(const CheckCase& c) {
  if (c.unseen_specs.empty()) return "";
  return PrintableLine(c.trace) + ": no event for " + trace::Joined(c.unseen_specs) + "\n";
}

std::string VerdictsText(const std::vector<CheckCase>& cases) {
  std::string out;
  for (auto first = cases.begin(); first != cases.end();) {
    const auto last = std::find_if(first, cases.end(), [&](const CheckCase& c) { return c.trace != first->trace; });
    const auto conforms = [](const CheckCase& c) { return c.result.verdict == refine::Verdict::kConforms; };
    if (const auto count = std::count_if(first, last, std::not_fn(conforms)); count > 1) {
      out += PrintableLine(first->trace) + " does not pass " + std::to_string(count) + " of its " +
             std::to_string(last - first) + " specifications:\n";
      for (auto c = first; c != last; ++c) {
        if (conforms(*c)) continue;
        const refine::CheckResult& r = c->result;
        out += "  " + Pad(refine::NameOf(r.verdict), 13) + (r.spec.empty() ? c->spec_file : r.spec) +
               PrintableLine(c->instance_suffix());
        if (r.failed_at && r.failed_at->index > 0) out += ", at " + FailedEventText(*c);
        out += "\n";
      }
    }
    first = last;
  }
  return out;
}

namespace {

// `elsewhere`: the doubts that the violations of the same trace show.
std::string ShortPassText(const CheckCase& c, const trace::Doubts& elsewhere) {
  CheckReport shown = ReportOf(c);
  std::erase_if(shown.doubts, [&](const trace::Doubt& doubt) { return std::ranges::count(elsewhere, doubt) > 0; });
  const std::uint64_t answered = c.result.solver.queries - c.result.solver.unknown;
  const std::string line =
      PassLine(shown) + (answered > 0 ? "; Z3 answered " + trace::Counted(answered, "query", "queries") : "");
  std::erase_if(shown.doubts, [](const trace::Doubt& doubt) { return !doubt.prevents_pass(true); });
  return line + "\n" + trace::DoubtLines(shown.doubts, "  ");
}

}  // namespace

std::string ChecksText(const std::vector<CheckCase>& cases) {
  const auto violates = [](const CheckCase& c) { return c.result.verdict == refine::Verdict::kViolates; };
  std::string out;
  for (auto first = cases.begin(); first != cases.end();) {
    const auto last = std::find_if(first, cases.end(), [&](const CheckCase& c) { return c.trace != first->trace; });
    const bool is_sorted = last - first > 1 && std::any_of(first, last, violates);
    std::multimap<std::uint64_t, std::string> violations;  // by event
    trace::Doubts of_violations;
    for (const CheckCase& c : std::span(first, last)) {
      if (violates(c)) of_violations.insert(of_violations.end(), c.result.doubts.begin(), c.result.doubts.end());
    }
    for (; first != last; ++first) {
      if (is_sorted && violates(*first)) {
        violations.emplace(first->result.failed_at ? first->result.failed_at->index : 0, CheckText(*first));
      } else {
        const bool is_plain_pass = first->result.verdict == refine::Verdict::kConforms && !first->divergences;
        out += is_sorted && is_plain_pass ? ShortPassText(*first, of_violations) : CheckText(*first);
      }
      out += UnseenText(*first);
    }
    for (const auto& [event, text] : violations) out += (out.empty() ? "" : "\n") + text;
  }
  return out + VerdictsText(cases);
}

std::string CheckText(const CheckCase& c) {
  const bool is_violation = c.result.verdict == refine::Verdict::kViolates;
  return ResultText(c, true) + DivergencesText(c) + (is_violation ? KeepGoingHint(c) + "  replay: " + c.replay + "\n" : "");
}

std::string TextBeforeRepairs(const CheckCase& c) {
  if (c.result.verdict != refine::Verdict::kViolates) return "";
  std::string out = Heading(c);
  WriteViolation(c, out);
  return out;
}

std::string FailureText(const CheckCase& c) {
  const refine::CheckResult& r = c.result;
  std::string out;
  if (r.verdict == refine::Verdict::kInconclusive) {
    out += "  " + LimitText(r) + "\n";
    if (r.limit && !r.limit->cause.empty()) out += "  cause: " + r.limit->cause + "\n";
    if (!r.explanations.empty() && r.failed_at)
      out += "  not proved: the search rejected " + FailedEventText(c) + "\n";
  }
  WriteRejection(c, out);
  WriteOpenArguments(c, out);
  WriteRepairs(c, out);
  if (r.error) out += ErrorText(*r.error, *c.sources);
  if (r.bad_input) WriteBadInput(c, out);
  if (r.explanations.empty() && r.verdict == refine::Verdict::kViolates) WriteLiveness(c, out);
  return out;
}

std::string LivenessText(const CheckCase& c) {
  std::string out;
  WriteLiveness(c, out);
  return out;
}

std::string HiddenText(const CheckCase& c) {
  const refine::CheckResult& r = c.result;
  if (c.entities && r.hidden.empty() && r.hidden_unlisted > 0)
    return "  " + Counted(r.hidden_unlisted, "hidden step") + " in all entities\n";
  std::string out;
  WriteHidden(c, out);
  return out;
}

std::string CountsText(const CheckCase& c, bool with_liveness, bool with_time) {
  std::string out;
  if (with_liveness) WriteLiveness(c, out);
  WriteCoverage(c, with_time, out);
  return out;
}

std::string StoredCheckText(const CheckCase& c) { return ResultText(c, false) + DivergencesText(c); }

std::string CheckSummary(const CheckCase& c) {
  if (!c.expectation.empty()) return c.expectation;
  if (IsByEntity(c)) return EntitiesSummary(c);
  const refine::CheckResult& r = c.result;
  const bool has_event = r.failed_at && r.failed_at->index > 0;
  const std::string at = has_event ? " at " + FailedEventText(c) : "";
  switch (r.verdict) {
    case refine::Verdict::kConforms: return PassText(c) + AcceptedSuffix(c);
    case refine::Verdict::kViolates: {
      if (std::string stopped = StoppedSummary(c); !stopped.empty()) return stopped;
      const bool has_claim = has_event && !r.explanations.empty() && !r.failed_at->action.empty();
      const refine::EventReference* const since = OldestObligation(c);
      const std::string reason = ViolationReason(c) + (since != nullptr ? ", with work pending since " + EventText(*since) : "");
      return r.spec + " violated" + at + (IsFirstSuspect(r) ? " (the first suspect)" : "") + (has_claim ? ", " + ClaimText(*r.failed_at, c) : "") +
             (reason.empty() ? "" : ": " + reason) +
             (IsFirstCauseAccepted(c) ? "; found after an accepted cause, and not proved" : "");
    }
    case refine::Verdict::kInconclusive:
      return "inconclusive about " + r.spec + ": " + NoVerdictReason(c) +
             (r.explanations.empty() ? "" : "; not proved" + at + ": " + ViolationReason(c));
    case refine::Verdict::kEvaluation: return r.spec + " cannot be evaluated" + at + ": " + NoVerdictReason(c);
    case refine::Verdict::kBadInput: break;
  }
  return "cannot be checked" + (r.spec.empty() ? "" : " against " + r.spec) + ": " + NoVerdictReason(c);
}

std::string CauseTitle(const CheckCase& c) {
  const refine::CheckResult& r = c.result;
  if (r.verdict == refine::Verdict::kInconclusive) return "inconclusive: " + (r.limit ? r.limit->name : "a limit");
  if (r.verdict == refine::Verdict::kBadInput) return "bad input: " + (r.bad_input ? r.bad_input->code : "");
  if (r.verdict == refine::Verdict::kEvaluation) {
    const bool has_place = r.error && r.error->span.is_known();
    return "cannot be evaluated" + (has_place ? ": " + Shorten(OneLine(c.sources->TextOf(r.error->span)), 120) : "");
  }
  if (r.explanations.empty()) return ViolationReason(c);
  const refine::Explanation& first = r.explanations.front();
  const std::string action = first.action.empty() && r.failed_at ? r.failed_at->action : first.action;
  const std::string prefix = action.empty() ? "" : action + ": ";
  if (!first.name.empty()) return prefix + ViolationReason(c);
  if (FalsePart(first, c).is_known()) return prefix + ViolationReason(c) + NamedStatesText(first, c);
  if (!first.mismatch) return prefix + FailureOf(first.check);
  return prefix + c.program->spec->variables[first.mismatch->path.slot].name + " has another value";
}

std::string StuckText(const StuckEvent& next) {
  return EventText(next.event) + "   " +
         (next.line_text.empty() ? EventName(next.event) : Shorten(next.line_text, 600));
}

std::string FurthestLineText(const CheckCase& c) {
  const refine::CheckResult& r = c.result;
  const std::string reason = ViolationReason(c);
  const auto broken =
      std::ranges::find(r.liveness, liveness::LivenessStatus::kViolated, &liveness::PropertyProgress::status);
  if (r.explanations.empty() && broken != r.liveness.end()) {
    const std::string whom =
        broken->owed.empty() ? "" : BoundText(broken->owed.front()) + " since " + SinceText(broken->owed.front(), {});
    return PrintableLine("stuck at the end of the log, where " + reason + whom + " in the behavior that was found");
  }
  const refine::EventReference event = r.failed_at.value_or(refine::EventReference());
  std::string text = "stuck at " + (event.line > 0 ? refine::EventPlace(event) : EventText(event));
  if (r.explanations.empty()) return PrintableLine(text + ", where many states are possible");
  const refine::Explanation& first = r.explanations.front();
  const tla::Span part = FalsePart(first, c);
  const std::string place = PlaceText(*c.sources, part.is_known() ? part : first.span);
  return PrintableLine(text + ", where " + reason + (place.empty() ? "" : " (" + place + ")"));
}

std::string NoVerdictReason(const CheckCase& c) {
  constexpr std::size_t kLengthMax = 400;
  const refine::CheckResult& r = c.result;
  if (r.verdict == refine::Verdict::kInconclusive) return Shorten(LimitText(r), kLengthMax);
  if (r.verdict == refine::Verdict::kEvaluation && r.error) return Shorten(r.error->message, kLengthMax);
  const auto error = std::ranges::find(c.diagnostics, tla::Severity::kError, &tla::Diagnostic::severity);
  if (error != c.diagnostics.end()) return Shorten(error->message, kLengthMax);
  if (!r.bad_input) return "";
  return Shorten(r.bad_input->message + (r.bad_input->found.empty() ? "" : ": " + r.bad_input->found), kLengthMax);
}

std::vector<std::uint64_t> OrderTaken(const refine::CheckResult& result) {
  std::vector<std::uint64_t> order;
  if (!result.orders) return order;
  for (const refine::OrderedEvent& one : result.orders->order) {
    if (one.kind == refine::OrderedEvent::Kind::kEvent) order.push_back(one.event.index);
  }
  return order;
}

std::string ConjunctText(const eval::ConjunctValue& conjunct, const refine::Explanation& explanation,
                         const CheckCase& c) {
  std::string text;
  WrittenElements written;
  WriteConjunct(conjunct, WithoutLaterElements(explanation, c), c, written, text);
  if (explanation.is_blame_cut_short) text.append("    ").append(kBlameLimitText).append("\n");
  return text;
}

std::string StatesAtText(const StatesAt& at) {
  constexpr std::size_t kShownMax = 20;
  const CheckCase& c = *at.check;
  std::string text = c.trace + ": " + c.result.spec + (at.is_rejected() ? " before event " : " after event ") +
                     std::to_string(at.event_index());
  if (at.is_rejected()) text += ", which is refused";
  // Later events of other nodes may come before it, and are not looked at.
  if (at.is_rejected() && c.result.orders) text += " among the first " + Counted(c.at, "event");
  text += ": " + Counted(c.frontier.size(), "state");
  if (!c.result.is_complete) text += " found, and others may be possible";
  if (const auto order = OrderTaken(c.result); !std::is_sorted(order.begin(), order.end())) {
    text += ", of the events in the order";
    for (std::size_t i = 0; i < std::min(order.size(), kShownMax); ++i) text += " " + std::to_string(order[i]);
    if (order.size() > kShownMax) text += " ...";
  }
  text += "\n";
  for (std::size_t i = 0; i < c.frontier.size(); ++i) {
    if (at.values) {
      text += "  " + eval::ToString((*at.values)[i]) + "\n";
      if (i >= at.disabled.size() || !at.disabled[i]) continue;
      text += StuckReportText(*at.disabled[i]);
      for (const Warning& warning : at.disabled[i]->warnings) text += "  warning: " + warning.text + "\n";
      continue;
    }
    if (i > 0) text += "\n";
    for (std::size_t slot = 0; slot < c.frontier[i].size(); ++slot)
      text += "  /\\ " + c.program->spec->variables[slot].name + " = " + eval::ToString(c.frontier[i][slot]) + "\n";
  }
  return text;
}

std::string RecheckText(const std::string& witness_file, const WitnessVerdict& verdict) {
  using Outcome = WitnessVerdict::Outcome;
  if (verdict.has_message()) {
    return witness_file + ":" + std::to_string(verdict.line) +
           (verdict.outcome == Outcome::kRejected ? ": refused: " : ": error: ") + verdict.message + "\n";
  }
  std::string text = witness_file + (verdict.outcome == Outcome::kHolds ? ": holds, " : ": inconclusive, ") +
                     std::to_string(verdict.step_count) + " steps";
  if (verdict.undecided_count > 0)
    text += ", " + std::to_string(verdict.undecided_count) + " of them bind a variable in a set without end";
  return text + "\n";
}

}  // namespace kelpie::report
