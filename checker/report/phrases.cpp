#include "checker/report/phrases.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "checker/refine/event_number.h"
#include "checker/refine/explain/abridged_text.h"
#include "checker/refine/order/all_orders.h"
#include "checker/report/divergences.h"
#include "checker/report/results.h"
#include "checker/report/value_phrases.h"
#include "checker/value/value_order.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::report {

std::string PlaceText(const tla::SourceMap& sources, const tla::Span& span) {
  if (!span.is_known()) return "";
  const tla::Place place = sources.PlaceOf(span);
  return place.file.substr(place.file.rfind('/') + 1) + ":" + std::to_string(place.line);
}

std::string OneLine(std::string_view text) {
  std::string out;
  bool is_space = false;
  for (const char c : text) {
    const bool space = c == ' ' || c == '\n' || c == '\t' || c == '\r';
    if (space) {
      is_space = !out.empty();
      continue;
    }
    if (is_space) out += ' ';
    is_space = false;
    out += c;
  }
  return out;
}

std::string ShortenLines(std::string_view text, std::size_t length_max) {
  return text.size() <= length_max ? std::string(text) : std::string(trace::Utf8Prefix(text, length_max - 3)) + "...";
}

std::string Shorten(std::string_view text, std::size_t length_max) {
  return trace::PrintableLine(ShortenLines(text, length_max));
}

std::string Pad(std::string_view text, std::size_t width) { return fmt::format("{:<{}}", text, width); }

std::string PadLeft(std::string_view text, std::size_t width) { return fmt::format("{:>{}}", text, width); }

std::string FixedText(double number, int decimal_count) { return fmt::format("{:.{}f}", number, decimal_count); }

std::string Seconds(double seconds) {
  return seconds < 1 ? FixedText(seconds * 1000, 0) + " ms" : FixedText(seconds, 1) + " s";
}

std::string EventText(const refine::EventReference& event) {
  if (event.is_model_step) return "the step to state " + std::to_string(event.index);
  // The log of a trace specification is a sequence, whose file is not known.
  if (event.file.empty() && event.line > 0 && event.id.node.empty()) return "line " + std::to_string(event.line);
  return "event " + trace::PrintableLine(refine::EventNumber(event));
}

std::string KnownEventText(std::uint64_t index, const std::vector<refine::EventReference>& known) {
  const auto event = std::ranges::find(known, index, &refine::EventReference::index);
  return EventText(event != known.end() ? *event : refine::EventReference{.index = index});
}

std::string FailedEventText(const CheckCase& c) {
  const refine::EventReference event = c.result.failed_at.value_or(refine::EventReference());
  if (event.index == 0) return EventText({});
  return refine::EventPlace(event).empty() ? KnownEventText(event.index, c.owed_since) : EventText(event);
}

std::string EventName(const refine::EventReference& event) {
  if (event.kind == trace::EventKind::kInit) return "the initial state (an init event)";
  if (event.kind == trace::EventKind::kObserve) return "a state and no step (an observe event)";
  const std::string part =
      event.part_count > 1 ? " [step " + std::to_string(event.part) + " of " + std::to_string(event.part_count) + "]" : "";
  if (event.action.empty()) return "a step" + part;
  const auto binding = [](const auto& argument) { return argument.first + " = " + argument.second; };
  return trace::PrintableLine(event.action + "(" + trace::Joined(event.arguments, ", ", binding) + ")") + part;
}

std::string WriterText(const refine::EventReference& event, const std::optional<refine::EventReference>& rejected) {
  if (!rejected || rejected->index != event.index || event.is_hidden_step)
    return EventText(event) + ", " + EventName(event);
  if (event.part == 0 || event.part == rejected->part) return "this event";
  return "step " + std::to_string(event.part) + " of this event, " + EventName(event);
}

std::string ElementText(const refine::BlamedElement& element, const std::optional<refine::EventReference>& rejected) {
  return ShownText(element.value, 120) + ElementPredicate(element, rejected);
}

std::string ChangeText(const refine::ForbiddenChange& change) {
  const std::string place = trace::PrintableLine(change.location);
  // A sequence is shown by the items that it gains or loses.
  if (!change.is_element && change.before && change.after && change.before->is_sequence() &&
      change.after->is_sequence() && !(refine::FitsIn(*change.before, 40) && refine::FitsIn(*change.after, 40))) {
    std::span<const eval::Value> was = change.before->items();
    std::span<const eval::Value> is = change.after->items();
    const auto begin = static_cast<std::size_t>(std::ranges::mismatch(was, is, eval::ValueSame()).in1 - was.begin());
    const bool gains = is.size() > was.size();
    if (!gains) std::swap(was, is);
    if (is.size() == was.size() + 1 && std::ranges::equal(was.subspan(begin), is.subspan(begin + 1), eval::ValueSame()))
      return place + (gains ? " gains item " : " loses item ") + std::to_string(begin + 1) + ", " + ShownText(is[begin]);
  }
  const auto text = [](const std::optional<eval::Value>& value, const std::optional<eval::Value>& other) {
    return value ? trace::PrintableLine(refine::ContrastText(*value, other.value_or(eval::Value()))) : "";
  };
  const std::string before = text(change.before, change.after);
  const std::string after = text(change.after, change.before);
  if (change.is_element) return place + (change.after ? " gains " + after : " loses " + before);
  if (!change.before) return place + " is new, with " + after;
  return place + (change.after ? " changes from " + before + " to " + after : " is removed, and was " + before);
}

std::string NearestActionText(const refine::Explanation& explanation) {
  if (explanation.nearest_action.empty() || explanation.arguments.empty()) return explanation.nearest_action;
  return explanation.nearest_action + "(" + ShownBindings(explanation.arguments) + ")";
}

std::string CandidatesText(const observe::Candidates& candidates, const tla::SourceMap& sources) {
  const std::size_t shown = candidates.nearest.size();
  return (shown < candidates.count ? "the nearest " + std::to_string(shown) + " of " : "") +
         std::to_string(candidates.count) + (candidates.count == 1 ? " candidate for " : " candidates for ") +
         Shorten(OneLine(sources.TextOf(candidates.source)), 64);
}

std::string DifferenceText(const observe::Candidates::Difference& difference, const tla::SourceMap& sources) {
  const std::string name =
      Shorten(difference.span.is_known() ? OneLine(sources.TextOf(difference.span)) : difference.name, 100);
  if (!difference.has) return name + " is FALSE";
  if (difference.wanted.is_unset()) return "  with " + name + " = " + ShownText(*difference.has, 80);
  return name + " is " + ShownText(*difference.has, 80) +
         (difference.is_of_event ? ", the line says " : ", the rule needs ") +
         ShownText(difference.wanted, 80);
}

std::string WritingHint(const observe::Mismatch& mismatch, const program::Program& program) {
  if (!mismatch.found_value || !mismatch.expected) return "";
  const eval::Value& found = *mismatch.found_value;
  const eval::Value& expected = *mismatch.expected;
  if (!found.is_function()) return "";
  if (expected.is_set()) {
    // Of an update that adds or removes, which has a remark, `found` is one element.
    const bool is_array_for_set = found.is_sequence() && mismatch.remark.empty();
    return is_array_for_set ? R"(an array is a sequence; a set is written {"#set": [..]})" : "";
  }
  const bool is_part = expected.is_function() && found.size() > 0 && found.size() < expected.size();
  if (!is_part || !mismatch.path.steps.empty()) return "";
  for (std::size_t i = 0; i < found.size(); ++i) {
    const eval::Value* known = expected.Apply(found.Key(i));
    if (known == nullptr || !eval::Same(*known, found.item(i))) return "";
  }
  return R"(an object is the whole value; one place alone is [{"path": [")" +
         program.spec->variables[mismatch.path.slot].name + R"(", KEY], "value": ..}])";
}

std::string RepairText(const refine::Repair& repair) {
  const std::string text = trace::PrintableLine(repair.text);
  if (repair.kind == refine::RepairKind::kConstant) return text + "; tried on this event only";
  if (repair.is_partly_tried && repair.behind == 0) return text + "; tried on no later event";
  if (repair.is_partly_tried) return text + "; tried only on the next " + Counted(repair.behind, "event");
  if (repair.refused_then == 0) return text;
  return text + "; " + EventText(repair.refused_then_where) + " is rejected then";
}

std::uint64_t ReachedCount(const refine::CheckResult& result) {
  if (!result.orders) return result.event_count;
  const bool is_stopped = result.verdict == refine::Verdict::kInconclusive && !result.is_complete && result.failed_at;
  if ((is_stopped || result.verdict == refine::Verdict::kViolates) && result.orders->reached_count > 0)
    return result.orders->reached_count;
  return is_stopped ? std::min(result.failed_at->index, result.event_count) : result.event_count;
}

std::string SinceText(const liveness::Obligation& owed, const std::vector<refine::EventReference>& known) {
  if (owed.since == 0) return "the beginning";
  const auto event = std::find_if(known.begin(), known.end(), [&](const auto& one) { return one.index == owed.since; });
  if (event == known.end()) return "event " + std::to_string(owed.since);
  return EventText(*event) + (event->action.empty() ? "" : ", " + EventName(*event));
}

namespace {

// Empty if the option has found nothing but doubts, which need no option.
std::string VacuityText(const char* option, const refine::Vacuity& vacuity, const trace::Doubts& all,
                        std::size_t shown_max = 3) {
  std::string found;
  const auto add = [&](const std::vector<std::string>& names, const char* what) {
    if (names.empty()) return;
    found.append(found.empty() ? "" : "; ").append(what).append(": ").append(trace::JoinedAtMost(names, shown_max));
  };
  std::vector<std::string> advice;
  std::vector<std::string> rules;
  for (const std::string& subject : vacuity.unread_fields) {
    const auto is_rule = [&](const trace::Doubt& one) {
      return one.is(trace::DoubtKind::kUnusedRule) && one.subject == subject;
    };
    const auto is_doubt = [&](const trace::Doubt& one) { return one.prevents_pass(false) && one.SubjectText() == subject; };
    if (std::ranges::any_of(all, is_doubt)) continue;
    // A result about several traces has no doubts of its own, and lists only rules.
    (all.empty() || std::ranges::any_of(all, is_rule) ? rules : advice).push_back(subject);
  }
  add(advice, "advice to follow");
  add(rules, "rules that no line used");
  add(vacuity.never_taken, "actions that were never taken");
  add(vacuity.trivial_invariants, "invariants that held only vacuously");
  // An action that has a rule is probably logged in other runs.
  const bool may_have_other_runs = vacuity.never_taken.empty() ? !vacuity.trivial_invariants.empty() : !rules.empty();
  if (may_have_other_runs && std::string_view(option) == "--strict")
    found += "; if other runs test them, check all runs together with --require-coverage";
  if (!vacuity.never_taken.empty() && std::string_view(option) == "--require-coverage")
    found += "; add a run that tests them";
  // The base has shown that the log can have these actions.
  if (!vacuity.never_taken.empty() && std::string_view(option) != "--base-coverage") {
    found += std::string("; if the program never logs an action, ") + (rules.empty() ? "" : "remove any rule for it and ") +
             "list it in the mapping, as in Unlogged == {\"" + vacuity.never_taken[0] + "\"}";
  }
  return found.empty() ? "" : option + (" found " + found);
}

// Why a result that the search has reached is no verdict.
std::string WithheldText(const refine::CheckResult& result, const refine::LimitReached& limit) {
  std::set<std::string> codes;
  for (const trace::Doubt& doubt : result.doubts) {
    if (doubt.prevents_pass(false)) codes.insert(doubt.code);
  }
  const refine::Vacuity advice{.unread_fields = result.vacuity.unread_fields};
  const std::string strict =
      limit.is(refine::LimitKind::kDoubt)
          ? ""
          : VacuityText("--strict", limit.is(refine::LimitKind::kStrict) ? result.vacuity : advice, result.doubts);
  if (codes.empty() && !strict.empty()) return "no violation, but " + strict;
  return (result.explanations.empty() ? "no violation was found, but that is in doubt: " : "the rejection is in doubt: ") +
         trace::Joined(codes) + (strict.empty() ? "" : "; and " + strict);
}

}  // namespace

std::string LimitText(const refine::CheckResult& result) {
  if (!result.limit) return "the search did not end";
  const refine::LimitReached& limit = *result.limit;
  if (limit.withholds_pass()) return WithheldText(result, limit);
  if (limit.is(refine::LimitKind::kCoverage))
    return "no violation, but " + VacuityText(limit.required_by.c_str(), result.vacuity, {}, 50);
  if (limit.is(refine::LimitKind::kEnd) && limit.option.starts_with("--"))
    return "a last line is cut off, and may have done the pending work; remove it, or use " + limit.option;
  if (limit.is(refine::LimitKind::kEnd)) return "no violation, but --require-end found that the run has not ended";
  // The search followed one order, which is no limit that the user could raise.
  if (limit.name == "orders" && limit.value == 1)
    return "other orders or states were not ruled out; to decide, run " + limit.option;
  std::string out = "the limit " + limit.name;
  if (limit.value > 0) out += " (" + std::to_string(limit.value) + ")";
  out += " was reached";
  // These have no size that was exceeded.
  if (limit.is(refine::LimitKind::kHidden)) out = "not all hidden steps could be tried";
  if (limit.name == "orders") out = "another order of the events may avoid the rejection";
  if (limit.is(refine::LimitKind::kReadings)) out = "missing or misread lines may explain the rejection";
  if (limit.name == "signal") out = "a signal has ended the search";
  if (limit.name == "start") out = "not all first states could be tried";
  if (limit.name == "refused") out = "not all states could be tried for the refusal";
  if (result.failed_at && result.failed_at->index > 0) out += " at " + EventText(*result.failed_at);
  const bool is_option =
      limit.option.starts_with("--") && limit.name != "orders" && !limit.is(refine::LimitKind::kReadings);
  const bool is_reason = limit.is(refine::LimitKind::kUnsupported) || limit.is(refine::LimitKind::kSolver);
  return out + (is_option ? "; raise it with " : is_reason ? ": " : "; to get a verdict: ") + limit.option;
}

std::vector<std::string> AcceptedTitles(const CheckCase& c) {
  std::vector<std::string> titles;
  const auto add = [&](const std::vector<EntityCause>& causes) {
    for (const EntityCause& cause : causes) {
      if (cause.is_accepted) titles.push_back(trace::PrintableLine(cause.title));
    }
  };
  if (c.entities) add(c.entities->causes);
  if (c.divergences) add(c.divergences->causes);
  return titles;
}

std::string AssumeEndHint(const CheckCase& c) {
  return std::string("  if the run is over, --assume-end ") + (c.is_followed ? "in place of --follow " : "") +
         "makes pending work a violation\n";
}

std::string PassText(const CheckCase& c) {
  return (AcceptedTitles(c).empty() ? "conforms to " : "only accepted violations of ") + c.result.spec;
}

std::string AcceptedSuffix(const CheckCase& c, std::string_view separator) {
  constexpr std::size_t kShownMax = 3;
  const std::vector<std::string> titles = AcceptedTitles(c);
  std::string out;
  for (std::size_t i = 0; i < std::min(titles.size(), kShownMax); ++i) out.append(i == 0 ? separator : "; ") += titles[i];
  return titles.size() > kShownMax ? out + "; and " + Counted(titles.size() - kShownMax, "more cause") : out;
}

UnloggedNames UnloggedNamesOf(const refine::CheckResult& result) {
  UnloggedNames names;
  for (const std::string& name : result.vacuity.unlogged)
    (result.coverage.contains(name) ? names.actions : names.invariants).push_back(name);
  return names;
}

bool IsLimitOfSize(const refine::LimitReached& limit) {
  using Kind = refine::LimitKind;
  const auto kinds = {Kind::kCoverage, Kind::kInterrupted, Kind::kEnd};
  return std::ranges::none_of(kinds, [&](Kind kind) { return limit.is(kind); }) && limit.name != "orders" &&
         !limit.is(Kind::kReadings) && !limit.withholds_pass();
}

bool IsFirstSuspect(const refine::CheckResult& result) {
  return std::ranges::count(result.doubts, refine::kFirstSuspectKey, &trace::Doubt::key) > 0;
}

std::string BoundText(const liveness::Obligation& owed) {
  return owed.bound.empty() ? "" : " for " + ShownBindings(owed.bound);
}

const char* FailureOf(refine::Check check) {
  switch (check) {
    case refine::Check::kWellFormed: return "the event is not about this spec";
    case refine::Check::kDisjunct: return "the claimed operator is no disjunct of Next";
    case refine::Check::kGuard: return "the guard does not hold";
    case refine::Check::kEffect: return "the effect is not what was observed";
    case refine::Check::kCompletion: return "the unobserved cannot be completed";
    case refine::Check::kInvariant: return "an invariant does not hold";
    case refine::Check::kActionProperty: return "an action property does not hold";
    case refine::Check::kInput: return "the system did not accept an input, or take a fair step";
  }
  return "";
}

}  // namespace kelpie::report
