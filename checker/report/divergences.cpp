#include "checker/report/divergences.h"

#include <algorithm>

#include "checker/report/entity_text.h"
#include "checker/report/phrases.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

std::string RecoveryStopText(const refine::RecoveryStop& stop) {
  const char* const what = stop.code == refine::RecoveryStop::kLostTrack ? "lost track at " : "stopped at ";
  return trace::PrintableLine((stop.where.index == 0 ? "cannot go on" : what + EventText(stop.where)) + ": " +
                              stop.reason);
}

std::string RecoveryCountsText(const refine::RecoveryCounts& counts) {
  const auto cell = [](std::uint64_t count) {
    const std::string text = std::to_string(count);
    return std::string(11 - std::min<std::size_t>(text.size(), 10), ' ') + text;
  };
  std::string out = counts.actions.empty() ? "" : "  explained   rejected  action\n";
  for (const auto& [action, events] : counts.actions)
    out += cell(events.explained) + cell(events.rejected) + "  " + trace::PrintableLine(action) + "\n";
  for (const auto& [name, count] : counts.suspended)
    out += "  the invariant " + name + " was already false before " + Counted(count, "line") +
           ", which may break it again\n";
  return out;
}

// It ends the report, because the reader of a failed CI job looks there first.
std::string UnacceptedCausesText(std::vector<EntityCause> causes) {
  if (std::erase_if(causes, [](const EntityCause& cause) { return cause.is_accepted; }) == 0 || causes.empty())
    return "";
  return "\nThe check fails for " + Counted(causes.size(), "cause") + " that --accept does not cover:\n" +
         CauseTable(causes) + "\n";
}

}  // namespace

const Divergences* DivergencesOf(const CheckCase& c) {
  return c.divergences && c.divergences->scope >= Divergences::Scope::kOtherLines ? c.divergences.get() : nullptr;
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
  const bool is_checked = all->scope == Divergences::Scope::kAll;
  std::string stop =
      all->stop ? (is_checked ? "  --keep-going " : "  the list ") + RecoveryStopText(*all->stop) + "\n" : "";
  if (all->causes.empty()) return stop;
  if (!is_checked) return "\n" + CauseTable(all->causes) + stop;
  std::string out;
  std::uint64_t finding_count = 0;
  std::size_t example_count = 0;
  for (const EntityCause& cause : all->causes) {
    finding_count += cause.count;
    if (&cause != &all->causes.front() && !cause.is_accepted && ++example_count <= kExamplesShownMax)
      out += "\n" + DivergenceText(cause);
  }
  if (example_count > kExamplesShownMax)
    out += "\n--json has the examples of " + Counted(example_count - kExamplesShownMax, "more cause") + "\n";
  return "\n--keep-going has " + Counted(finding_count, "finding") + " with " + Counted(all->causes.size(), "cause") +
         ". Only the first finding is proved; after it the states are guessed.\n" + stop + "\n" +
         CauseTable(all->causes) + "\n" + RecoveryCountsText(all->counts) + out + UnacceptedCausesText(all->causes);
}

std::string KeepGoingHint(const CheckCase& c) {
  const bool is_offered = c.divergences && c.divergences->scope == Divergences::Scope::kOffered;
  return is_offered ? "  the trace goes on: --keep-going lists its further divergences\n" : "";
}

std::string UnacceptedSummary(const CheckCase& c) {
  const Divergences* const all = DivergencesOf(c);
  if (all == nullptr || all->causes.empty() || !all->causes.front().is_accepted) return "";
  const auto other = std::ranges::find(all->causes, false, &EntityCause::is_accepted);
  if (other != all->causes.end()) return "; this cause is accepted, but not " + DivergenceSummary(*other);
  return all->stop ? "; this cause is accepted, but --keep-going " + RecoveryStopText(*all->stop) : "";
}

}  // namespace kelpie::report
