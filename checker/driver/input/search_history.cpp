#include "checker/driver/input/search_history.h"

#include <algorithm>

#include "checker/driver/spec_side.h"
#include "checker/eval/formula_costs.h"
#include "checker/refine/time_limit.h"
#include "checker/report/phrases.h"
#include "checker/report/text.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

// Whether a doubt, --strict or a condition on coverage fails this pass for a reason that another behavior may lack.
bool MayPassWithOtherBehavior(const CheckOptions& options, const refine::FirstTurn& turn,
                              const refine::CheckResult& result) {
  const bool is_coverage_shared = options.is_coverage_joint || options.has_base_coverage;
  trace::Doubts doubts = result.doubts;
  trace::AcceptDoubts(options.accepted_doubts, doubts);
  const auto is_of_behavior = [](const trace::Doubt& one) {
    return one.is(trace::DoubtKind::kUndecidedProperty) && !one.is_accepted;
  };
  const bool has_undecided = std::erase_if(doubts, is_of_behavior) > 0;
  if (!options.is_strict && !is_coverage_shared) return has_undecided;
  if (!is_coverage_shared && trace::PreventsPass(doubts, true)) return false;
  // The hidden actions of a mapping need not be taken.
  const bool may_take_others = turn.has_chosen_actions || !options.budget.hidden.actions.empty();
  return has_undecided || !result.vacuity.trivial_invariants.empty() ||
         (may_take_others && !result.vacuity.never_taken.empty());
}

// Whether a limit has ended the search for a behavior. Other inconclusive results have a place of their own.
bool IsSearchStopped(const refine::CheckResult& result) {
  return result.verdict == refine::Verdict::kInconclusive && !result.is_complete && result.limit &&
         !result.limit->is(refine::LimitKind::kInterrupted) && !result.limit->is(refine::LimitKind::kReadings);
}

}  // namespace

void SearchHistory::Attach(const std::string& spec_file, refine::Budget& budget) {
  Entry& entry = entries_[spec_file];
  budget.furthest = &entry.furthest;
  budget.first_turn = may_retry_ ? &entry.turn : nullptr;
}

SearchHistory::Entry* SearchHistory::Find(const SpecSide& side) {
  const auto is_own = [&](const auto& one) { return &one.second.furthest == side.search.budget.furthest; };
  const auto found = std::ranges::find_if(entries_, is_own);
  return found != entries_.end() && side.checker ? &found->second : nullptr;
}

void WatchSlowFormulas(const SpecSide& side) {
  refine::SearchProgress* const progress = side.search.budget.progress;
  if (progress != nullptr && progress->on_slow && side.c.sources) {
    side.search.eval.costs->Listen([progress, sources = side.c.sources](const eval::FormulaCosts::Cost* cost) {
      progress->on_slow(cost != nullptr ? report::PlaceText(*sources, cost->span) : "");
    });
  }
}

void NoteSlowFormula(const SpecSide& side, double seconds, report::CheckCase& c) {
  if (const eval::FormulaCosts::Cost* const cost = side.search.eval.costs->Dominant(seconds))
    c.slow_formula = {cost->span, std::min(1.0, cost->seconds / seconds), cost->evaluation_count, cost->size_max};
}

void SearchHistory::Watch(const SpecSide& side, bool has_unordered_logs) {
  Entry* const entry = Find(side);
  if (entry == nullptr) return;
  if (entry->turn.stage == refine::FirstTurn::Stage::kRunning) entry->turn = {};
  // An explanation names its files by their numbers, which another load may have changed.
  const tla::FileId file = side.c.program->spec->exprs.back().span.file;
  if (std::exchange(entry->file, file) != file) entry->furthest = {};
  refine::SearchProgress* const progress = side.search.budget.progress;
  WatchSlowFormulas(side);
  if (progress == nullptr || !progress->on_stuck) return;
  const char* const advice =
      has_unordered_logs
          ? "; the logs may have any order, unless `clock_error` in LogFields orders them by their stamps"
          : "";
  entry->furthest.Listen([progress, advice, c = side.c](const refine::CheckResult* furthest, bool is_due) mutable {
    if (furthest != nullptr) c.result = *furthest;
    progress->on_stuck(furthest != nullptr ? report::FurthestLineText(c) + advice : "", is_due);
  });
}

bool SearchHistory::Conclude(const CheckOptions& options, const SpecSide& side, report::CheckCase& c) {
  Entry* const entry = Find(side);
  if (entry == nullptr) return false;
  refine::CheckResult& result = c.result;
  const bool violates = result.verdict == refine::Verdict::kViolates;
  const bool conforms = result.verdict == refine::Verdict::kConforms;
  if (entry->turn.stage == refine::FirstTurn::Stage::kRunning && !violates &&
      !refine::TimeLimit::IsReached(options.budget.time_limit) &&
      (!conforms || MayPassWithOtherBehavior(options, entry->turn, result))) {
    entry->turn.stage = refine::FirstTurn::Stage::kOver;
    needs_retry_ = true;
  }
  if (refine::SearchProgress* const progress = options.budget.progress;
      progress != nullptr && progress->on_stuck && (conforms || violates))
    progress->on_stuck("", false);
  entry->furthest.Listen(nullptr);
  if (conforms) entry->furthest = {};
  if (violates || !result.explanations.empty()) entry->furthest.Offer(result);
  return IsSearchStopped(result) && entry->furthest.MoveResult(result);
}

void SearchHistory::Forget() {
  for (auto& [spec_file, entry] : entries_) entry = {};
  needs_retry_ = false;
}

void SearchHistory::ContinueFrom(const SearchHistory& narrower) {
  for (const auto& [spec_file, entry] : narrower.entries_) entries_[spec_file] = {entry.furthest, {}, entry.file};
}

}  // namespace kelpie::driver
