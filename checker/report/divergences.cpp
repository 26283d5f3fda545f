#include "checker/report/divergences.h"

#include <algorithm>

#include "checker/report/phrases.h"
#include "checker/report/text/entity_text.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

std::string RecoveryStopText(const refine::RecoveryStop& stop) {
  const char* const what = stop.code == refine::RecoveryStop::kLostTrack ? "lost track at " : "stopped at ";
  return trace::PrintableLine((stop.where.index == 0 ? "cannot go on" : what + EventText(stop.where)) + ": " +
                              stop.reason);
}

std::string RecoveryCountsText(const refine::RecoveryCounts& counts) {
  const auto cell = [](std::uint64_t count) { return " " + PadLeft(std::to_string(count), 10); };
  std::string out = counts.actions.empty() ? "" : "  explained   rejected  action\n";
  for (const auto& [action, events] : counts.actions)
    out += cell(events.explained) + cell(events.rejected) + "  " + trace::PrintableLine(action) + "\n";
  for (const auto& [name, count] : counts.suspended)
    out += "  the invariant " + name + " was already false before " + Counted(count, "line") +
           ", which may break it again\n";
  if (counts.dropped_guesses > 0)
    out += "  the check dropped " + Counted(counts.dropped_guesses, "guessed state") + " that no line had ruled out\n";
  return out;
}

}  // namespace

const Divergences* DivergencesOf(const CheckCase& c) {
  return c.divergences && c.divergences->scope == Divergences::Scope::kAll ? c.divergences.get() : nullptr;
}

bool IsFirstCauseAccepted(const CheckCase& c) {
  return c.divergences && !c.divergences->causes.empty() && c.divergences->causes.front().is_accepted;
}

std::string DivergenceSummary(const EntityCause& cause) {
  return trace::PrintableLine(cause.title) + " (" + Counted(cause.count, "line") + ")";
}

std::string DivergenceText(const EntityCause& cause) {
  const CheckCase& c = cause.example.check;
  return DivergenceSummary(cause) + ", first at " + FailedEventText(c) + "\n" + FailureText(c);
}

std::string DivergencesText(const CheckCase& c) {
  const Divergences* const all = DivergencesOf(c);
  if (all == nullptr) return "";
  std::string stop = all->stop ? "  --keep-going " + RecoveryStopText(*all->stop) + "\n" : "";
  if (all->causes.empty()) return stop;
  std::string out;
  std::uint64_t finding_count = 0;
  std::size_t example_count = 0;
  // The report begins with the first cause that is not accepted.
  std::vector<EntityCause> causes = all->causes;
  std::ranges::stable_sort(causes, {}, &EntityCause::is_accepted);
  for (const EntityCause& cause : causes) {
    finding_count += cause.count;
    if (&cause != &causes.front() && !cause.is_accepted && ++example_count <= kExamplesShownMax)
      out += "\n" + DivergenceText(cause);
  }
  if (example_count > kExamplesShownMax)
    out += "\n--json has the examples of " + Counted(example_count - kExamplesShownMax, "more cause") + "\n";
  return "\n--keep-going has " + Counted(finding_count, "finding") + " with " + Counted(all->causes.size(), "cause") +
         ". Only the earliest finding is proved; after it the states are guessed.\n" + stop + "\n" +
         CauseTable(causes) + "\n" + RecoveryCountsText(all->counts) +
         (IsFirstCauseAccepted(c)
              ? ""
              : "  this table goes on after the first finding, where the count of checked events ends\n") +
         out;
}

std::string KeepGoingHint(const CheckCase& c) {
  const bool is_offered = c.divergences && c.divergences->scope == Divergences::Scope::kOffered;
  return is_offered ? "  the trace goes on: --keep-going lists its further divergences\n" : "";
}

std::string StoppedSummary(const CheckCase& c) {
  if (!IsFirstCauseAccepted(c)) return "";
  const Divergences& all = *c.divergences;
  if (!all.stop || !std::ranges::all_of(all.causes, &EntityCause::is_accepted)) return "";
  return "the check against " + c.result.spec + " " + RecoveryStopText(*all.stop) + "; all causes so far are accepted";
}

}  // namespace kelpie::report
