#include "checker/driver/stuck/stuck_log.h"

#include <algorithm>
#include <utility>

#include "checker/driver/stuck/broken_formula.h"
#include "checker/driver/stuck/disabled_actions.h"
#include "checker/eval/running.h"
#include "checker/explore/store/state_store.h"
#include "checker/program/expr_facts.h"
#include "checker/refine/explain/clause.h"
#include "checker/report/phrases.h"
#include "checker/report/value_phrases.h"
#include "checker/value/value_order.h"

namespace kelpie::driver {

using StuckKind = report::Stuck::Kind;

namespace {

constexpr std::size_t kExaminedStatesMax = 16;

// The invariant that was violated. Null: the failure is another one.
const program::Invariant* BrokenInvariantOf(const program::Program& program, const explore::ExploreResult& result) {
  const auto found = std::ranges::find(program.invariants, result.violated, &program::Invariant::name);
  return result.outcome == explore::Outcome::kInvariant && found != program.invariants.end() ? &*found : nullptr;
}

using ShownPart = eval::ConjunctValue::Part;

// The report has the line and its position, so Log[l].n needs no values for Log, l and Log[l].
void DropPartsAroundFields(const std::string& cursor, std::vector<ShownPart>& parts) {
  const std::vector<ShownPart> all = parts;
  std::erase_if(parts, [&](const ShownPart& part) {
    const auto is_field_of_it = [&](const ShownPart& other) {
      return other.span != part.span && refine::IsWithin(part.span, other.span) && other.span.line == part.span.line &&
             other.span.column == part.span.column;
    };
    if (!part.variable.empty()) return part.variable == cursor && !part.is_primed && all.size() > 1;
    return !part.is_local && part.value.is_function() && std::ranges::any_of(all, is_field_of_it);
  });
}

// Requires: it has its writers.
void ShortenExplanation(const std::string& cursor, refine::Explanation& explanation) {
  for (eval::ConjunctValue& conjunct : explanation.conjuncts) {
    DropPartsAroundFields(cursor, conjunct.parts);
    for (eval::ConjunctValue::Cause& cause : conjunct.causes) DropPartsAroundFields(cursor, cause.parts);
  }
}

// Whether the first false conjunct compares anything of the state but an element that an \E has chosen.
bool ReadsVariable(const std::string& cursor, const std::vector<eval::ConjunctValue>& conjuncts) {
  const eval::ConjunctValue* const first = eval::FirstFalseOf(conjuncts);
  return first != nullptr && std::ranges::any_of(first->parts, [&](const ShownPart& part) {
           return !part.variable.empty() && part.variable != cursor;
         });
}

}  // namespace

void StuckLog::SetPosition(StuckKind kind, std::int64_t position) {
  stuck_.kind = kind;
  stuck_.length = static_cast<std::uint64_t>(log_.length());
  stuck_.position = static_cast<std::uint64_t>(std::clamp<std::int64_t>(position, 1, log_.length() + 1));
  if (kind == StuckKind::kNoStep || kind == StuckKind::kFailedStep) stuck_.line = log_.LineAt(position);
}

void StuckLog::Explain(const explore::StateStore* store, const explore::ExploreResult& result) {
  const program::Invariant* const invariant = BrokenInvariantOf(evaluator_.program(), result);
  const program::Facts facts =
      invariant != nullptr ? program::ExprFacts(evaluator_.program()).Of(invariant->expr) : program::Facts();
  // An invariant such as `l <= Len(Log)` is meant to be violated, so that the behavior is printed.
  if (invariant != nullptr && !facts.has_enabled && IsAboutCursorAlone(evaluator_.program(), log_, invariant->expr))
    return;
  const bool asks_for_step = result.outcome == explore::Outcome::kDeadlock || facts.has_enabled;
  const bool asks_for_end = result.loop_to || result.trace.empty();
  if (store != nullptr && store->size() == 0 && result.trace.empty()) {
    if (result.is_complete && result.generated_count == 0) ExplainNoInitialState();
  } else if (store != nullptr && (asks_for_step || asks_for_end)) {
    ExplainFurthest(*store, result);
  } else if (asks_for_step) {
    stuck_.is_search_complete = false;
    const std::optional<std::int64_t> position = log_.Of(result.trace.back().state, result.trace.size());
    if (position) ExplainStates({FoundPath(result.trace, result.trace.size())}, *position);
  }
  // An invariant with ENABLED may also be about something else.
  const bool is_other_invariant = invariant != nullptr && stuck_.kind != StuckKind::kNoStep;
  if (is_other_invariant || (!asks_for_step && !asks_for_end)) ExplainFailedStep(result);
  if (path_) stuck_.steps = namer_.LastSteps(*path_);
}

void StuckLog::ExplainNoInitialState() {
  SetPosition(StuckKind::kNoInitialState, 1);
  eval::BranchRanking::Miss miss;
  evaluator_.options().running->LookAt(0);
  const auto ignore = [](const eval::State&) { return true; };
  if (const eval::Status error = evaluator_.InitialStates(ignore, {.nearest = &miss.nearest}))
    return NoteIncomplete(*error, stuck_);
  stuck_.explained.result.explanations.push_back(ExplanationOf(std::move(miss), {}, stuck_.explained));
  ShortenExplanation("", stuck_.explained.result.explanations.back());
}

void StuckLog::ExplainFailedStep(const explore::ExploreResult& result) {
  const std::vector<explore::TraceState>& trace = result.trace;
  // An error is either in the steps of the last state, or in a formula about the step that leads there.
  evaluator_.options().running->LookAt(trace.size());
  const auto ignore = [](const eval::Successor&) { return true; };
  const bool is_in_next =
      result.error && result.violated.empty() && evaluator_.Successors(trace.back().state, {}, ignore);
  // An invariant that reads the line at the cursor is about that line, and not about the one before.
  const program::Invariant* const invariant = BrokenInvariantOf(evaluator_.program(), result);
  const auto is_at_cursor = [&](const explore::LogAccess& one) {
    return one.is_log && one.offset >= log_.access().offset;
  };
  const bool is_about_next_line =
      invariant != nullptr && trace.size() > 1 && log_.Of(trace.back().state, trace.size()) <= log_.length() &&
      std::ranges::any_of(explore::LogAccessesOf(evaluator_.program(), invariant->expr), is_at_cursor);
  const std::size_t level = trace.size() - (is_in_next || is_about_next_line ? 0 : 1);
  const std::optional<std::int64_t> position = level > 0 ? log_.Of(trace[level - 1].state, level) : std::nullopt;
  stuck_ = {.explained = std::move(stuck_.explained)};
  path_.reset();
  if (!position) return;
  SetPosition(*position > log_.length() ? StuckKind::kWholeLog : StuckKind::kFailedStep, *position);
  path_.emplace(trace, trace.size());
  stuck_.states = {trace.back().state};
  stuck_.state_count = 1;
  if (result.violated.empty()) return;
  const FoundPath path(trace, ExplainBrokenFormula(evaluator_, result, stuck_));
  namer_.AddWriters(path, stuck_.explained.result.explanations.back());
}

void StuckLog::ExplainFurthest(const explore::StateStore& store, const explore::ExploreResult& result) {
  const Furthest furthest = FindFurthest(store, log_, kExaminedStatesMax);
  const bool is_deadlock = result.outcome == explore::Outcome::kDeadlock;
  const bool has_failed_state = is_deadlock || result.outcome == explore::Outcome::kInvariant;
  const std::int64_t position =
      has_failed_state ? log_.Of(result.trace.back().state, result.trace.size()).value_or(0) : furthest.position;
  if (position < 1) return;
  // The state in which the search has failed still counts as unexpanded, and for an invariant its parent does too.
  const std::uint64_t unexpanded_count = is_deadlock ? 1 : has_failed_state ? 2 : 0;
  stuck_.is_search_complete =
      position == furthest.position && (result.is_complete || result.queue_count <= unexpanded_count);
  stuck_.state_count = furthest.count;
  is_cut_short_ = !stuck_.is_search_complete && (result.is_stopped || result.outcome == explore::Outcome::kLimit);
  std::vector<FoundPath> paths;
  if (has_failed_state && (position != furthest.position || position > log_.length())) {
    paths.emplace_back(result.trace, result.trace.size());
  } else if (position <= log_.length()) {
    for (const std::uint32_t state : furthest.states) paths.emplace_back(store, state);
  }
  ExplainStates(paths, position);
  if (stuck_.kind == StuckKind::kNoStep && position < furthest.position && stuck_.remark.empty())
    stuck_.remark = "another behavior reads further, so this one may only have made a wrong choice";
}

void StuckLog::ExplainStates(const std::vector<FoundPath>& paths, std::int64_t position) {
  StepSurvey survey(evaluator_, log_, position);
  for (std::size_t i = 0; i < paths.size() && position <= log_.length(); ++i) survey.Add(paths[i], i);
  if (survey.goes_back) return;  // the sequence is a table, and no log
  if (survey.error) NoteIncomplete(*survey.error, stuck_);
  StepSurvey::Misses& misses = survey.misses();
  const bool is_last_line_read_ahead =
      log_.reads_ahead() && position == log_.length() && survey.is_past_bound && survey.constraint.empty();
  if (std::max(position, survey.furthest) > log_.length() || is_last_line_read_ahead) {
    SetPosition(StuckKind::kWholeLog, log_.length() + 1);
    if (paths.empty()) return;
    path_ = paths.front();
    stuck_.states = {paths.front().Last()};
    return;
  }
  const bool is_taken = survey.furthest > position;
  if ((is_taken && !stuck_.is_search_complete) || (survey.has_step && is_cut_short_))
    return SetPosition(StuckKind::kUnfinished, position);
  SetPosition(StuckKind::kNoStep, position);
  for (const FoundPath& path : paths) stuck_.states.push_back(path.Last());
  path_ = paths.front();
  if (is_taken) {
    const resolve::Model& model = *evaluator_.program().model;
    stuck_.remark = "a step takes the line, but its state counts as one that was found before; ";
    stuck_.remark += model.symmetry ? "remove the SYMMETRY, and keep the position in any VIEW"
                     : model.view   ? "add the position to the VIEW"
                                    : "add a VIEW of all variables and the position";
    return;
  }
  if (const std::optional<eval::Value> next = log_.LineAt(position + 1); next && log_.reads_ahead()) {
    constexpr std::size_t kNextLineBytesMax = 400;
    stuck_.remark = "the step may also read line " + std::to_string(position + 1) + ", " +
                    report::ShownText(*next, kNextLineBytesMax);
  }
  if (!survey.constraint.empty()) stuck_.remark = survey.constraint + " excludes each step that Next allows";
  if (!misses.selected.empty()) return AddExplanations(paths, std::move(misses.selected));
  if (survey.error) return;
  stuck_.remark = "no action takes the line: each one has a condition that the line does not meet";
  if (misses.unselected) AddExplanations(paths, {std::move(*misses.unselected)});
}

void StuckLog::AddExplanations(const std::vector<FoundPath>& paths, std::vector<StepSurvey::Candidate> candidates) {
  constexpr std::size_t kReportedMax = 3;
  std::ranges::stable_sort(candidates, &eval::BranchRanking::Miss::IsNearerThan, &StepSurvey::Candidate::miss);
  const std::size_t nearest = candidates.front().path;
  const std::uint64_t progress = candidates.front().miss.progress;
  path_ = paths[nearest];
  std::swap(stuck_.states.front(), stuck_.states[nearest]);
  std::vector<refine::Explanation>& explanations = stuck_.explained.result.explanations;
  std::vector<resolve::DefinitionId> actions;
  // Either the logged values or the choice of the disjunct is wrong, so both are explained.
  const bool has_other_disjunct = candidates.front().miss.gives_logged_values && !candidates.front().miss.is_of_element;
  for (StepSurvey::Candidate& candidate : candidates) {
    // Another action is listed if it comes as near as the first, or if the line names it and no other element is meant.
    const resolve::DefinitionId action = candidate.miss.nearest.action.definition;
    const bool is_meant =
        (candidate.miss.line_weight > 0 && !candidate.miss.is_of_element) || candidate.miss.progress >= progress;
    const bool is_first_action = actions.empty() || action == actions.front();
    const int listed_max = has_other_disjunct && !candidate.miss.nearest.is_guard && is_first_action ? 2 : 1;
    if (!is_meant || explanations.size() == kReportedMax || std::ranges::count(actions, action) >= listed_max) continue;
    actions.push_back(action);
    const FoundPath& path = paths[candidate.path];
    if (ReadsVariable(log_.variable_name(), candidate.miss.nearest.conjuncts)) candidate.miss.state_set = {};
    const eval::State state = candidate.is_about_after ? candidate.after.value_or(path.Last()) : path.Last();
    explanations.push_back(ExplanationOf(std::move(candidate.miss), state, stuck_.explained));
    explanations.back().after = std::move(candidate.after);
    if (!candidate.is_about_after) namer_.AddWriters(path, explanations.back());
    ShortenExplanation(log_.variable_name(), explanations.back());
  }
}

}  // namespace kelpie::driver
