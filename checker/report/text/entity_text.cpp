#include "checker/report/text/entity_text.h"

#include <algorithm>

#include "checker/report/phrases.h"
#include "checker/report/text.h"
#include "trace/value/doubt_text.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::report {

namespace {

constexpr std::size_t kKeyLengthMax = 200;
constexpr std::size_t kExampleLineLengthMax = 200;

// A long line begins with its stamp and ids, and ends with its message.
std::string WithoutMiddle(std::string_view text) {
  constexpr std::size_t kBeginLength = 60;
  if (text.size() <= kExampleLineLengthMax) return Shorten(text, kExampleLineLengthMax);
  const std::size_t end_at = trace::Utf8Prefix(text, text.size() - (kExampleLineLengthMax - kBeginLength)).size();
  return Shorten(text, kBeginLength) + trace::PrintableLine(std::string(text.substr(end_at)));
}

std::string LinePlaceText(const std::string& file, std::uint64_t line) {
  return trace::PrintableLine(file) + (line > 0 ? ":" + std::to_string(line) : "");
}

std::string LogVerdictText(const CheckCase& c) {
  const refine::CheckResult& r = c.result;
  switch (r.verdict) {
    case refine::Verdict::kConforms: return PassText(c);
    case refine::Verdict::kViolates: return r.spec + " violated";
    case refine::Verdict::kInconclusive: return "inconclusive about " + r.spec;
    case refine::Verdict::kEvaluation: return r.spec + " cannot be evaluated";
    case refine::Verdict::kBadInput: break;
  }
  return "cannot be checked against " + r.spec;
}

}  // namespace

std::string CauseTable(const std::vector<EntityCause>& causes) {
  std::size_t count_width = 5;
  std::size_t place_width = 5;
  for (const EntityCause& cause : causes) {
    count_width = std::max(count_width, std::to_string(cause.count).size());
    place_width = std::max({place_width, FailurePlaceText(cause.first).size(), FailurePlaceText(cause.last).size()});
  }
  const auto row = [&](const std::string& count, const std::string& first, const std::string& last) {
    return PadLeft(count, 2 + count_width) + "  " + Pad(first, place_width + 2) + Pad(last, place_width + 2);
  };
  std::string out = row("count", "first", "last") + "cause\n";
  for (const EntityCause& cause : causes) {
    out += row(std::to_string(cause.count), FailurePlaceText(cause.first), FailurePlaceText(cause.last));
    out += trace::PrintableLine(cause.title) + (cause.is_accepted ? "   (accepted)\n" : "\n");
  }
  return out;
}

bool DoCausesDecide(const EntityReport& report, refine::Verdict verdict, const std::string& limit_name) {
  return std::ranges::any_of(report.causes, [&](const EntityCause& cause) {
    const std::optional<refine::LimitReached>& limit = cause.example.check.result.limit;
    return !cause.is_accepted && cause.verdict == verdict &&
           (verdict != refine::Verdict::kInconclusive || (limit && limit->name == limit_name));
  });
}

refine::Verdict VerdictOfCause(const EntityCause& cause, refine::Verdict of_log) {
  const bool is_withdrawn = cause.verdict == refine::Verdict::kViolates && of_log != refine::Verdict::kViolates;
  return is_withdrawn ? refine::Verdict::kInconclusive : cause.verdict;
}

std::vector<const EntityCause*> CausesToExplain(const EntityReport& report) {
  std::vector<const EntityCause*> causes;
  for (const EntityCause& cause : report.causes) {
    if (!cause.is_accepted) causes.push_back(&cause);
  }
  std::stable_partition(causes.begin(), causes.end(),
                        [](const EntityCause* cause) { return cause->verdict == refine::Verdict::kViolates; });
  causes.resize(std::min(causes.size(), kExamplesShownMax));
  return causes;
}

std::string FailurePlaceText(const EntityFailure& failure) { return LinePlaceText(failure.file, failure.line); }

std::string CauseSummary(const EntityCause& cause) {
  return trace::PrintableLine(cause.title) + " (" + trace::Counted(cause.count, "entity", "entities") + ")";
}

std::string CauseText(const EntityCause& cause) {
  const std::string places =
      cause.count == 1 ? ""
                       : "  first " + FailurePlaceText(cause.first) + ", last " + FailurePlaceText(cause.last) + "\n";
  return CauseSummary(cause) + "\n" + places + ExampleText(cause.example);
}

std::string ExampleLinesText(const EntityExample& example) {
  const bool lacks_key = LacksKey(example.key, example.check.result.verdict);
  std::string out = (lacks_key ? "  a line without a key" : "  entity " + Shorten(example.key, kKeyLengthMax)) +
                    (example.is_assumed ? ", assumed to have begun before the log" : "") + "\n";
  if (!example.lines.empty() && example.lines.front().event > 1)
    out += "    " + Counted(example.lines.front().event - 1, "earlier line") + " not shown\n";
  const auto name = [](const QuotedLine& one) {
    return EventText({.index = one.event, .file = one.file, .line = one.line});
  };
  std::size_t width = 0;
  for (const QuotedLine& line : example.lines) width = std::max(width, name(line).size());
  for (const QuotedLine& line : example.lines)
    out += "    " + Pad(name(line), width + 2) + WithoutMiddle(line.text) + "\n";
  return out;
}

std::string ExampleText(const EntityExample& example) {
  if (!example.saved_text.empty()) return example.saved_text;
  CheckCase c = example.check;
  if (!example.lines.empty() && c.line_text.size() <= kExampleLineLengthMax) c.line_text.clear();
  return ExampleLinesText(example) + FailureText(c) + trace::DoubtLines(c.result.doubts, "  ") +
         (example.hint.empty() ? "" : "  hint: " + example.hint + "\n") +
         (c.replay.empty() ? "" : "  replay: " + c.replay + "\n");
}

std::string PendingText(const CheckCase& c) {
  const EntityReport& report = *c.entities;
  if (report.pending.empty()) return "";
  std::string out = report.counts.pending > report.pending.size() ? "  the oldest pending obligations:\n"
                                                                  : "  pending obligations:\n";
  for (const PendingEntity& entity : report.pending) {
    out += "    " + trace::PrintableLine(entity.property) + " of entity " + Shorten(entity.key, kKeyLengthMax) +
           ", whose last line is " + LinePlaceText(entity.file, entity.line) + "\n";
  }
  return out + AssumeEndHint(c);
}

std::string EntitiesHeadline(const CheckCase& c) {
  using enum refine::Verdict;
  const EntityReport& report = *c.entities;
  std::string out = LogVerdictText(c) + ": " + trace::Counted(report.counts.all, "entity", "entities");
  if (report.shard)
    out += " in shard " + std::to_string(report.shard->index) + " of " + std::to_string(report.shard->count);
  const auto add = [&](std::uint64_t count, const char* what) {
    if (count > 0) out += ", " + std::to_string(count) + " " + what;
  };
  add(report.CountOf(kViolates), c.result.verdict == kViolates ? "violating" : "possibly violating");
  add(report.CountAccepted(), "accepted");
  add(report.CountOf(kEvaluation) + report.CountOf(kBadInput), "with an error");
  add(report.CountOf(kInconclusive), "inconclusive");
  add(report.counts.assumed, "assumed");
  add(report.has_done ? report.counts.open : 0, "open");
  add(report.counts.pending, "pending");
  add(report.counts.forgotten, "forgotten");
  return c.result.verdict == kConforms ? out + AcceptedSuffix(c, "; ") : out;
}

std::string LogReason(const CheckCase& c) {
  const refine::CheckResult& r = c.result;
  if (r.verdict == refine::Verdict::kConforms || DoCausesDecide(*c.entities, r.verdict, r.limit ? r.limit->name : ""))
    return "";
  if (!r.limit) return NoVerdictReason(c);
  if (r.limit->is(refine::LimitKind::kInterrupted))
    return "interrupted after event " + std::to_string(r.limit->value) + "; go on with " + r.limit->option;
  // `failed_at` counts the lines of one entity, and the limit concerns the log.
  refine::CheckResult of_log;
  of_log.limit = r.limit;
  of_log.vacuity = r.vacuity;
  of_log.doubts = r.doubts;
  if (c.entities->CountOf(refine::Verdict::kViolates) > 0) of_log.explanations.emplace_back();  // it is no pass
  return LimitText(of_log);
}

std::string EntitiesSummary(const CheckCase& c) {
  std::string out = EntitiesHeadline(c);
  if (const std::string reason = LogReason(c); !reason.empty()) out += "; " + Shorten(reason, 400);
  for (const EntityCause& cause : c.entities->causes) {
    if (!cause.is_accepted) out += "; " + CauseSummary(cause);
  }
  return out;
}

std::string EntitiesText(const CheckCase& c, bool with_time) {
  const EntityReport& report = *c.entities;
  const refine::CheckResult& r = c.result;
  std::string out = trace::PrintableLine(c.trace + c.instance_suffix()) + ": " + EntitiesHeadline(c) + "\n";
  if (const std::string reason = LogReason(c); !reason.empty()) {
    out += r.limit ? "  " + trace::PrintableLine(reason) + "\n" : FailureText(c);
    if (r.limit && !r.limit->cause.empty()) out += "  cause: " + trace::PrintableLine(r.limit->cause) + "\n";
  }
  if (!report.causes.empty()) out += "\n" + CauseTable(report.causes) + "\n";
  const std::vector<const EntityCause*> explained = CausesToExplain(report);
  for (const EntityCause* cause : explained) out += CauseSummary(*cause) + "\n" + ExampleText(cause->example) + "\n";
  const auto failing_count =
      static_cast<std::size_t>(std::ranges::count(report.causes, false, &EntityCause::is_accepted));
  if (failing_count > explained.size())
    out += "--json has the examples of " + Counted(failing_count - explained.size(), "more cause") + "\n\n";
  if (!explained.empty()) out += "the whole log:\n";
  return out + WholeLogText(c, with_time);
}

std::string WholeLogText(const CheckCase& c, bool with_time) {
  return PendingText(c) + CountsText(c, CausesToExplain(*c.entities).empty(), with_time);
}

}  // namespace kelpie::report
