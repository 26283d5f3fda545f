#include "checker/driver/stuck/exploration_report.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "checker/base/allocation_failure.h"
#include "checker/driver/stuck/broken_formula.h"
#include "checker/driver/stuck/disabled_actions.h"
#include "checker/driver/stuck/file_lines.h"
#include "checker/driver/stuck/stuck_log.h"
#include "checker/eval/running.h"
#include "checker/eval/work_limit.h"
#include "checker/explore/monitor.h"
#include "checker/explore/store/state_store.h"
#include "checker/explore/tlc/trace_spec.h"
#include "checker/refine/explain/abridged_text.h"
#include "checker/refine/explain/blame.h"
#include "checker/report/phrases.h"

namespace kelpie::driver {

ExplorationReport::ExplorationReport(report::CheckCase names, StuckOptions options, eval::EvalOptions& evaluation)
    : names_(std::move(names)), options_(std::move(options)), effects_(QuietEffects::Install(evaluation)) {
  const program::Program& program = *names_.program;
  if (!options_.cursor.empty() || explore::MayHaveLog(program)) accesses_ = explore::FindLogAccesses(program);
  for (const std::string& text : options_.expressions) expressions_.push_back(Compile(text, "--eval", evaluation));
  if (options_.cursor.empty()) return;
  cursor_ = Compile(options_.cursor, "--cursor", evaluation);
  if (error_.empty() && std::ranges::count(accesses_.all, cursor_->SlotsIn(program), &explore::LogAccess::slots) == 0) {
    error_ = "--cursor " + options_.cursor +
             ": Next reads no constant sequence at such a position; give the index of the log, such as `l` for Log[l]";
  }
}

std::unique_ptr<Expression> ExplorationReport::Compile(const std::string& text, const char* option,
                                                       const eval::EvalOptions& evaluation) {
  CheckOptions loading;
  for (const std::string& module : names_.program->spec->module_files)
    loading.library.push_back(std::filesystem::absolute(module).parent_path().string());
  auto expression = std::make_unique<Expression>(names_, text, option, loading, &evaluation);
  if (!expression->is_ready() && error_.empty()) error_ = expression->error();
  return expression;
}

void ExplorationReport::Make(eval::Evaluator& evaluator, const explore::StateStore* store,
                             explore::ExploreResult& result, report::Exploration& explored) {
  if (result.limit_name == explore::kInterrupted || result.outcome == explore::Outcome::kAssumption) return;
  effects_->BecomeQuiet();
  eval::RunningExploration& running = *evaluator.options().running;
  // These ask the search, which is over.
  running.behavior = nullptr;
  running.action = nullptr;
  if (store == nullptr) running.spec = nullptr;
  auto stuck = std::make_shared<report::Stuck>();
  stuck->explained = names_;
  std::uint64_t level = 0;
  try {
    level = Explain(evaluator, store, result, *stuck);
  } catch (const std::exception& error) {
    if (!base::IsOutOfMemory(error)) throw;
    *stuck = {.explained = names_};
    NoteIncomplete("there is not enough memory for it", *stuck);
  }
  if (level > 0 && !stuck->states.empty()) {
    AddValues(running, stuck->states.front(), level, explored.values);
  } else {
    for (std::size_t i = 0; i < result.trace.size(); ++i)
      AddValues(running, result.trace[i].state, i + 1, explored.values);
  }
  if (stuck->kind != report::Stuck::Kind::kUnknown || !stuck->warnings.empty() || !stuck->explanations().empty())
    explored.stuck = std::move(stuck);
}

namespace {

refine::GivenPath PathOfCounterexample(const program::Program& program, std::span<const explore::TraceState> trace) {
  const auto step = [&program, trace](std::size_t index) {
    refine::EventReference event{.index = index + 1, .is_model_step = true};
    event.id.seq = event.index;
    const std::optional<eval::ActionInstance>& action = trace[index].action;
    if (!action || !action->definition.is_valid()) return event;
    event.action = program.spec->definition(action->definition).name;
    for (const auto& [name, value] : action->arguments) event.arguments.emplace_back(name, refine::AbridgedText(value));
    return event;
  };
  return {.state_count = trace.size(),
          .state = [trace](std::size_t index) { return trace[index].state; },
          .step = step,
          .rejected = {.index = trace.size() + 1, .is_model_step = true}};
}

// A pass says nothing of the lines that were not read.
void WarnOfUnreadLog(report::Stuck& stuck) {
  if (stuck.kind == report::Stuck::Kind::kWholeLog) {
    const bool is_empty = stuck.length == 0;
    stuck = {.explained = std::move(stuck.explained)};
    if (is_empty) stuck.warnings.push_back({"empty-log", "the log has no line, so nothing was checked"});
  } else if (stuck.has_position()) {
    stuck.warnings.push_back({"unread-log", "only " + std::to_string(stuck.position - 1) + " of " +
                                                std::to_string(stuck.length) +
                                                " lines were read, and nothing in the model fails for that"});
  }
}

}  // namespace

std::uint64_t ExplorationReport::Explain(eval::Evaluator& evaluator, const explore::StateStore* store,
                                         explore::ExploreResult& result, report::Stuck& stuck) {
  std::optional<eval::State> first;
  if (!result.trace.empty()) {
    first = result.trace.front().state;
  } else if (store != nullptr && store->size() > 0) {
    first = store->state(0);
  } else if (result.error || store == nullptr) {
    return 0;
  }
  evaluator.options().running->LookAt(0);
  const std::vector<LogPosition> candidates =
      LogPosition::Candidates(evaluator, accesses_.all, cursor_.get(), first ? &*first : nullptr);
  const eval::WorkLimit limit(options_.work_max);
  std::uint64_t level = 0;
  if (candidates.size() == 1) {
    StuckLog log(evaluator, candidates.front(), stuck);
    log.Explain(store, result);
    if (eval::WorkLimit::is_reached()) NoteIncomplete(eval::EvalError(), stuck);
    stuck.cursor = CursorText(candidates.front());
    AddFileLines(evaluator, candidates.front(), stuck);
    if (const std::optional<FoundPath>& path = log.path()) {
      level = path->size();
      const eval::WorkLimit as_in_the_search(eval::WorkLimit::kNone);
      if (options_.is_behavior_wanted && result.outcome == explore::Outcome::kPostcondition)
        result.trace = log.namer().WholeBehavior(*path);
    }
    if (result.outcome == explore::Outcome::kOk) WarnOfUnreadLog(stuck);
  } else {
    WarnOfUnknownCursor(candidates, result, stuck);
  }
  if (stuck.has_position() || result.trace.empty()) return level;
  std::span<const explore::TraceState> before = result.trace;
  const bool breaks_step = result.outcome == explore::Outcome::kProperty && !result.loop_to && before.size() > 1;
  if (result.outcome == explore::Outcome::kDeadlock) {
    evaluator.options().running->LookAt(before.size());
    ExplainDisabled(evaluator, before.back().state, stuck);
  } else if (result.outcome == explore::Outcome::kInvariant || breaks_step) {
    before = before.first(ExplainBrokenFormula(evaluator, result, stuck));
  }
  for (refine::Explanation& explanation : stuck.explained.result.explanations)
    refine::AddWritersAlong(evaluator.program(), PathOfCounterexample(evaluator.program(), before), explanation);
  return level;
}

std::string ExplorationReport::CursorText(const LogPosition& log) const {
  if (cursor_) return options_.cursor;
  const std::int64_t offset = log.access().offset;
  return report::OneLine(names_.sources->TextOf(names_.program->expr(log.access().base).span)) +
         (offset == 0 ? "" : (offset > 0 ? " + " : " - ") + std::to_string(std::abs(offset)));
}

void ExplorationReport::WarnOfUnknownCursor(const std::vector<LogPosition>& candidates,
                                            const explore::ExploreResult& result, report::Stuck& stuck) const {
  // A model that asks for the end of its log has passed by itself.
  const bool follows_log = explore::LookForLog(*names_.program).follows_log;
  if (result.outcome == explore::Outcome::kOk && follows_log) return;
  std::string reason;
  if (candidates.size() > 1) {
    reason = "Next reads sequences at";
    for (const LogPosition& one : candidates)
      reason += (&one == &candidates.front() ? " `" : ", and at `") + CursorText(one) + "`";
    reason += "; name the position in the log with --cursor";
  } else if (cursor_) {
    reason = "--cursor " + options_.cursor + " is no integer, or what Next reads with it is no sequence";
  } else if (!result.error && (accesses_.has_other_index || accesses_.reads_lines || follows_log)) {
    reason = "neither Next nor a constraint reads it at one index, such as Log[l]";
  }
  if (reason.empty()) return;
  stuck.warnings.push_back({"unknown-cursor", "it is not known how far the log was read: " + reason});
}

void ExplorationReport::AddValues(eval::RunningExploration& running, const eval::State& state, std::uint64_t level,
                                  std::vector<report::ShownValue>& values) {
  for (std::size_t i = 0; i < expressions_.size(); ++i) {
    running.LookAt(level);
    std::optional<eval::Value> value = expressions_[i]->In(state, *names_.program);
    const std::string error = value ? "" : expressions_[i]->reason();
    values.push_back({options_.expressions[i], level, std::move(value), error});
  }
}

}  // namespace kelpie::driver
