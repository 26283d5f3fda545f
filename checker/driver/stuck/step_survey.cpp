#include "checker/driver/stuck/step_survey.h"

#include <algorithm>
#include <utility>

#include "checker/eval/running.h"

namespace kelpie::driver {

namespace {

// `like` has all but the miss.
void TakeRankedMisses(auto& ranking, const StepSurvey::Candidate& like, StepSurvey::Misses& into) {
  const auto candidate = [&](eval::BranchRanking::Miss& miss) {
    StepSurvey::Candidate one = like;
    one.miss = std::move(miss);
    return one;
  };
  for (eval::BranchRanking::Miss& miss : ranking.TakeMisses()) into.selected.push_back(candidate(miss));
  if (auto miss = ranking.TakeUnselected(); miss && !into.unselected) into.unselected = candidate(*miss);
}

}  // namespace

void StepSurvey::Add(const FoundPath& path, std::size_t index) {
  constexpr std::size_t kSuccessorsMax = 1'000;
  std::vector<eval::State> successors;
  evaluator_.options().running->LookAt(path.size());
  eval::Status status = evaluator_.Successors(path.Last(), ranking_.Request(), [&](const eval::Successor& successor) {
    if (successors.size() < kSuccessorsMax) successors.push_back(successor.state);
    return true;
  });
  if (!error) error = std::move(status);
  TakeRankedMisses(ranking_, {.path = index}, of_next_);
  is_past_bound = is_past_bound && ranking_.is_past_bound();
  has_step = has_step || !successors.empty();
  for (const eval::State& next : successors) {
    const std::int64_t after = log_.Of(next, path.size() + 1).value_or(position_);
    goes_back = goes_back || after < position_;
    if (after > std::max(position_, furthest) && IsAllowed(path, index, next, after > log_.length())) furthest = after;
  }
}

bool StepSurvey::IsAllowed(const FoundPath& path, std::size_t index, const eval::State& after, bool is_past_end) {
  const program::Program& program = evaluator_.program();
  const eval::State before = path.Last();
  const auto rejects = [&](resolve::DefinitionId id, bool is_of_state) {
    const resolve::ExprId formula = program.Body(id);
    const eval::State& state = is_of_state ? after : before;
    evaluator_.options().running->LookAt(path.size() + (is_of_state ? 1 : 0));
    const auto holds = evaluator_.Holds(formula, &state, &after);
    if (!holds.ok() || holds.value() || (is_past_end && IsAboutCursorAlone(program, log_, formula))) return false;
    if (constraint.empty())
      constraint = (is_of_state ? "the CONSTRAINT " : "the ACTION_CONSTRAINT ") + program.spec->definition(id).name;
    // Only a constraint that reads the line has selectors.
    if (!constraints_.contains(id)) {
      const bool selects = !is_of_state && !explore::LogAccessesOf(program, formula).empty();
      constraints_.try_emplace(id, evaluator_, formula, selects ? std::optional(log_.variables()) : std::nullopt);
    }
    FormulaRanking& ranked = constraints_.at(id);
    if (eval::Status status = ranked.Rank(state, after); !error) error = std::move(status);
    TakeRankedMisses(ranked, {.path = index, .after = after, .is_about_after = is_of_state}, of_constraints_);
    return true;
  };
  return std::ranges::none_of(program.action_constraints, [&](auto id) { return rejects(id, false); }) &&
         std::ranges::none_of(program.constraints, [&](auto id) { return rejects(id, true); });
}

}  // namespace kelpie::driver
