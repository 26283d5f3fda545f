// Collects the result of a check, and is the only code that assigns its verdict.
//
//   VerdictBuilder verdict;
//   if (next.empty() && !verdict.StopIfIncomplete(error, where)) verdict.Violate(Check::kGuard, where);
//   CheckResult result = verdict.Build();
//
// The verdict is kConforms until one of the methods below says otherwise. The builder also keeps the gaps and errors of
// earlier events, because an empty frontier is a violation only if the search has missed nothing.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "checker/refine/verdict.h"

namespace kelpie::refine {

struct Checkpoint;

class VerdictBuilder {
 public:
  using Where = std::optional<EventReference>;  // absent: no event is to blame

  // --- verdicts; each makes the result final

  [[gnu::cold]] void Violate(std::optional<Check> check, Where where);
  [[gnu::cold]] void Violate(Explanation explanation, Where where);
  [[gnu::cold]] void RejectInput(observe::BadInput error, Where where);
  [[gnu::cold]] void HitLimit(LimitReached limit, const EventReference& where);
  // The limit leaves open whether the event is rejected. An explanation that it has got stays, as not proved.
  [[gnu::cold]] void HitLimitAfterRejection(LimitReached limit, const EventReference& where);
  [[gnu::cold]] void Fail(eval::EvalError error, const EventReference& where);
  // The behaviors that were found violate a liveness property, but there may be others.
  void LeaveUndecided(std::optional<LimitReached> limit);
  // For an empty frontier: fails with `error` if there is one, or else stops at the limit that made the search
  // incomplete. False: there is neither.
  bool StopIfIncomplete(const eval::Status& error, const EventReference& where);
  // A branch that failed to evaluate earlier may have had valid successors. False: none failed.
  bool FailWithEarlierError(const EventReference& where);
  // Two searches have given different answers. If the eval::WorkLimit is reached, one of them was cut short, and the
  // check ends at that limit. Otherwise one of them is unsound, and this throws Disagreement.
  [[gnu::cold]] void Contradict(const std::string& what);
  // Makes the present verdict final.
  void Close() { is_final_ = true; }
  // Takes back the verdict and the errors so far, for a search that goes on from guessed states.
  [[gnu::cold]] void Reopen();

  // --- the same for a finished result, whose verdict they replace

  [[gnu::cold]] static void RejectInput(CheckResult& result, observe::BadInput error, Where where);
  [[gnu::cold]] static void HitLimit(CheckResult& result, LimitReached limit, Where where);
  [[gnu::cold]] static void Fail(CheckResult& result, eval::EvalError error, Where where);
  static void LeaveUndecided(CheckResult& result, std::optional<LimitReached> limit);
  [[gnu::cold]] static void Contradict(CheckResult& result, const std::string& what);
  // A pass becomes inconclusive if it has a doubt. With `is_strict` it also does for advice and, if it
  // `needs_coverage`, for an action that was never taken or an invariant that held only vacuously.
  static void WeighDoubts(CheckResult& result, bool is_strict, bool needs_coverage);

  // --- what does not end the check

  // These two clear their argument. `where` null: at the start.
  void NoteGap(std::optional<Gap>& gap) {
    if (gap) [[unlikely]]
      AddGap(gap);
  }
  void NoteError(eval::Status& error, const EventReference* where) {
    if (error) [[unlikely]]
      AddError(error, where);
  }
  void NoteFrontierSize(std::uint64_t size) { report_.frontier_max = std::max(report_.frontier_max, size); }
  void Warn(trace::DoubtKind kind, std::string message) { report_.AddDoubt({kind, std::move(message)}); }
  // A candidate broke an invariant or property, and others did not.
  [[gnu::cold]] void WarnOfBreak(const EventReference& where);

  [[nodiscard]] Verdict kind() const { return report_.verdict; }
  [[nodiscard]] bool is_final() const { return is_final_; }
  // Absent: the search has been complete so far.
  [[nodiscard]] const std::optional<LimitReached>& incomplete() const { return incomplete_; }
  // Counts, explanations and the like. Only this class assigns its `verdict`.
  [[nodiscard]] CheckResult& report() { return report_; }
  [[nodiscard]] CheckResult Build() const { return report_; }

  void Save(Checkpoint& checkpoint) const;
  void Restore(const Checkpoint& checkpoint);

 private:
  [[gnu::cold]] void AddGap(std::optional<Gap>& gap);
  [[gnu::cold]] void AddError(eval::Status& error, const EventReference* where);

  bool is_final_ = false;
  CheckResult report_;
  std::optional<LimitReached> incomplete_;
  eval::Status earlier_error_;           // the first one
  std::set<std::string> warned_errors_;  // each message is reported once
};

}  // namespace kelpie::refine
