#include "checker/tlc/run_report.h"

#include <algorithm>
#include <filesystem>

#include "checker/explore/action_counter.h"
#include "checker/explore/monitor.h"
#include "checker/explore/tlc/spec_record.h"
#include "checker/report/phrases.h"
#include "checker/tlc/state_text.h"

namespace kelpie::tlc {

namespace {

using explore::Outcome;
using report::Counted;
using Event = explore::Progress::Event;

std::string PerMinute(double per_second) { return Grouped(static_cast<std::uint64_t>(per_second * 60)); }

std::string FolderOf(const std::string& file) { return std::filesystem::path(file).parent_path().string(); }

// Does evaluating the expression end in the same error as the run did?
bool FailsAlike(eval::Evaluator& evaluator, resolve::ExprId expr, const eval::State& state, const eval::State* next,
                const eval::EvalError& error) {
  const eval::Result<bool> holds = evaluator.Holds(expr, &state, next);
  return !holds.ok() && holds.error().span == error.span && holds.error().kind == error.kind;
}

}  // namespace

void RunReport::Observe(const explore::Progress& progress) {
  const driver::CheckpointOptions& checkpoint = settings_.explore.checkpoint;
  switch (progress.event) {
    case Event::kPeriodic: return PrintProgress(progress);
    case Event::kAssumptionsHold:
      stage_ = Stage::kInitialStates;
      if (checkpoint.resume.empty())
        return messages_.Info(Code::kComputingInitialStates, "Computing initial states...");
      return messages_.Info(Code::kRecoveryStart, "Starting recovery from checkpoint " + FolderOf(checkpoint.resume));
    case Event::kInitialStates: return PrintInitialStates(progress);
    case Event::kResumed:
      stage_ = Stage::kSearch;
      return messages_.Info(Code::kRecoveryEnd, "Recovery completed. " + std::to_string(progress.distinct_count) +
                                                    " states examined. " + std::to_string(progress.queue_count) +
                                                    " states on queue.");
    case Event::kCheckpoint:
      messages_.Info(Code::kCheckpointStart, "Checkpointing of run " + FolderOf(checkpoint.file));
      return messages_.Info(Code::kCheckpointEnd, "Checkpointing completed at (" + Now() + ")");
    case Event::kCheckpointFailed: return messages_.Warning(Code::kGeneral, progress.failure);
    case Event::kSearchEnded:
      stage_ = Stage::kAfterSearch;
      if (program_.liveness.empty()) return;
      liveness_start_seconds_ = progress.seconds;
      return messages_.Info(Code::kCheckingLiveness, "Checking temporal properties for the complete state space with " +
                                                         std::to_string(progress.distinct_count) +
                                                         " total distinct states at (" + Now() + ")");
  }
}

void RunReport::PrintInitialStates(const explore::Progress& progress) {
  stage_ = Stage::kSearch;
  initial_ = progress;
  const std::string start = "Finished computing initial states: ";
  if (progress.generated_count == progress.distinct_count) {
    messages_.Info(Code::kInitialStates,
                   start + Counted(progress.distinct_count, "distinct state") + " generated at " + Now() + ".");
  } else {
    messages_.Info(Code::kInitialStatesWithDuplicates,
                   start + Counted(progress.generated_count, "state") + " generated, with " +
                       std::to_string(progress.distinct_count) + " of them distinct at " + Now() + ".");
  }
}

void RunReport::PrintProgress(const explore::Progress& p) {
  if (!is_simulation()) {
    messages_.Info(Code::kProgress, "Progress(" + std::to_string(p.depth) + ") at " + Now() + ": " +
                                        Grouped(p.generated_count) + " states generated (" +
                                        PerMinute(p.generated_per_second) + " s/min), " + Grouped(p.distinct_count) +
                                        " distinct states found (" + PerMinute(p.distinct_per_second) + " ds/min), " +
                                        Grouped(p.queue_count) + " states left on queue.");
  } else if (messages_.is_tool()) {
    messages_.Info(Code::kSimulationProgress,
                   "Progress(" + std::to_string(p.behavior_count) + ") at " + Now() + ": " +
                       std::to_string(p.generated_count) +
                       " states generated, -1 distinct states found, -1 states left on queue.");
  } else {
    messages_.Info(Code::kSimulationProgress, "Progress: " + std::to_string(p.generated_count) + " states checked, " +
                                                  std::to_string(p.behavior_count) + " traces generated");
  }
}

std::string RunReport::LocationOf(const tla::Span& span) const {
  return span.is_known() ? LocationText(spec_.sources->origins().InFile(span), ModuleOf(*spec_.sources, span))
                         : "an unknown location";
}

// The result names a false assumption. One that fails is the innermost around the error, or around a caller.
std::string RunReport::AssumptionLocation(const explore::ExploreResult& result) const {
  for (const resolve::Assumption& assumption : program_.spec->assumptions) {
    const tla::Span& span = program_.expr(assumption.body).span;
    const auto contains = [&](const tla::Span& inner) {
      return inner.file == span.file && tla::Cover(span, inner) == span;
    };
    const std::string name = assumption.name.empty()
                                 ? "ASSUME at line " + std::to_string(spec_.sources->origins().InFile(span).line)
                                 : assumption.name;
    const bool is_it =
        !result.error ? name == result.violated
                      : contains(result.error->frames.empty() ? result.error->span : result.error->frames.back().span);
    if (is_it) return LocationOf(span);
  }
  return result.error ? LocationOf(result.error->span) : result.violated;
}

ExitCode RunReport::Verdict(const explore::ExploreResult& result) {
  // As in TLC, -continue reports violations and ends with success, unless one is a deadlock.
  ExitCode exit = kExitSuccess;
  for (const explore::Violation& violation : result.violations) {
    if (PrintViolation(violation.outcome, violation.violated, violation.trace) == kExitDeadlock) exit = kExitDeadlock;
    if (violation.count > 1) messages_.Line("This error occurs " + Counted(violation.count, "time") + ".");
  }
  switch (result.outcome) {
    case Outcome::kOk: break;
    case Outcome::kInvariant:
    case Outcome::kProperty:
    case Outcome::kDeadlock:
      if (!result.violations.empty()) break;
      if (!result.loop_to) return PrintViolation(result.outcome, result.violated, result.trace);
      PrintLasso(result);
      return result.is_safety_violation ? kExitSafety : kExitLiveness;
    case Outcome::kAssumption:
      messages_.Error(Code::kAssumptionFalse, "Assumption " + AssumptionLocation(result) + " is false.");
      return kExitAssumption;
    case Outcome::kPostcondition: {
      const std::optional<resolve::DefinitionId> id = program_.spec->FindDefinition(result.violated);
      const std::string place = id ? " at " + LocationOf(program_.expr(program_.Body(*id)).span) : "";
      messages_.Error(Code::kPostconditionFalse, "Postcondition " + result.violated + place + " is false.");
      return kExitAssumption;
    }
    case Outcome::kAssert:
    case Outcome::kEvaluation: return PrintError(result);
    case Outcome::kLimit:
      if (result.limit_name == explore::kInterrupted) {
        messages_.Error(Code::kGeneral, "The search was interrupted.");
        return kExitInterrupted;
      }
      if (result.limit_name == "memory") {
        messages_.Error(Code::kGeneral, "The search is incomplete: the system has no more memory.");
        return kExitTooLarge;
      }
      messages_.Error(Code::kGeneral, "The search is incomplete: it reached the limit " + result.limit_name + " " +
                                          std::to_string(result.limit_value) + ".");
      return kExitTooLarge;
  }
  if (is_simulation() || exit != kExitSuccess) return exit;
  // Without a violation, the doubt stopped-search says this.
  if (result.is_stopped && settings_.explore.stop_seconds && !result.violations.empty()) {
    messages_.Warning(Code::kGeneral, "The search was stopped before its end, with " +
                                          Counted(result.queue_count, "state") + " left on the queue.");
  }
  for (const std::string& name : result.undecided) {
    if (!settings_.explore.replay) messages_.Warning(Code::kGeneral, "The property " + name + " was not checked.");
  }
  // Editors read the probability from the fourth line.
  messages_.Info(Code::kSuccess, std::string("Model checking completed.") +
                                     (result.violations.empty() ? " No error has been found." : "") +
                                     "\n  Kelpie stores whole states in place of fingerprints."
                                     "\n  The probability that a collision has hidden a state is"
                                     "\n  calculated (optimistic):  val = 0.0");
  return exit;
}

ExitCode RunReport::PrintViolation(Outcome outcome, const std::string& violated,
                                   const std::vector<explore::TraceState>& trace) {
  const bool is_invariant = outcome == Outcome::kInvariant;
  if (outcome != Outcome::kDeadlock && trace.size() == 1) {
    messages_.Error(is_invariant ? Code::kInvariantViolatedInitially : Code::kPropertyViolatedInitially,
                    (is_invariant ? "Invariant " : "Property ") + violated + " is violated by the initial state:\n" +
                        StateText(program_, trace.front()));
    return is_invariant ? kExitSafety : kExitLiveness;
  }
  if (outcome == Outcome::kDeadlock) {
    messages_.Error(Code::kDeadlock, "Deadlock reached.");
  } else {
    messages_.Error(is_invariant ? Code::kInvariantViolated : Code::kActionPropertyViolated,
                    (is_invariant ? "Invariant " : "Action property ") + violated + " is violated.");
  }
  PrintBehavior(trace);
  return outcome == Outcome::kDeadlock ? kExitDeadlock : is_invariant ? kExitSafety : kExitLiveness;
}

void RunReport::PrintLasso(const explore::ExploreResult& result) {
  messages_.Error(Code::kTemporalPropertyViolated, "Temporal property " + result.violated + " was violated.\n");
  messages_.Error(Code::kCounterexample, "The following behavior constitutes a counter-example:\n");
  PrintStates(result.trace);
  const std::string target = std::to_string(*result.loop_to + 1);
  if (*result.loop_to + 1 == result.trace.size()) {
    messages_.State(Code::kStuttering, std::to_string(result.trace.size() + 1) + ": Stuttering");
  } else {
    messages_.State(Code::kBackToState,
                    (messages_.is_tool() ? target + ": Back to state: " : "Back to state " + target + ": ") +
                        ActionLabel(program_, result.loop_action) + "\n");
  }
}

ExitCode RunReport::PrintError(const explore::ExploreResult& result) {
  const eval::EvalError& error = *result.error;
  const bool is_deep = error.kind == eval::ErrorKind::kDepth;
  const std::string hint = is_deep ? "if the recursion ends, give it a larger stack, as with -Xss512m" : error.hint;
  const std::string text = error.message + (hint.empty() ? "" : "\nhint: " + hint);
  ExitCode exit = kExitEvaluation;
  if (stage_ == Stage::kAssumptions) {
    messages_.Error(Code::kAssumptionError,
                    "Evaluating assumption " + AssumptionLocation(result) + " failed.\n" + text);
    exit = kExitAssumption;
  } else if (stage_ == Stage::kAfterSearch && result.trace.empty() && result.undecided.empty()) {
    messages_.Error(Code::kPostconditionError, "Evaluating postcondition failed.\n" + text);
    exit = kExitAssumption;
  } else if (stage_ == Stage::kInitialStates) {
    const std::string state = result.trace.empty() ? "" : "\nWhile working on the initial state:\n";
    messages_.Error(state.empty() ? Code::kGeneral : Code::kInitialStateError,
                    text + state + (state.empty() ? "" : StateText(program_, result.trace.back())));
  } else {
    exit = PrintErrorInSearch(result, text);
    if (!result.trace.empty()) PrintBehavior(result.trace);
  }
  PrintPositions(error);
  return exit;
}

ExitCode RunReport::PrintErrorInSearch(const explore::ExploreResult& result, const std::string& text) {
  const eval::EvalError& error = *result.error;
  if (result.outcome == Outcome::kAssert) {
    messages_.Error(Code::kAssertFailed,
                    "The first argument of Assert evaluated to FALSE; the second argument was:\n" + error.subject);
    return kExitAssert;
  }
  if (error.kind == eval::ErrorKind::kIncompleteState) {
    messages_.Error(Code::kIncompleteSuccessor, "Successor state is not completely specified: " + text);
    return kExitEvaluation;
  }
  // TLC has no exit code for an error in a temporal formula or in an operator of a standard module.
  const bool has_code = stage_ != Stage::kAfterSearch && error.kind != eval::ErrorKind::kArithmetic;
  const std::vector<explore::TraceState>& trace = result.trace;
  eval::Evaluator evaluator(spec_.program, {}, {.limits = settings_.explore.evaluation.limits});
  for (const program::Invariant& invariant : program_.invariants) {
    if (trace.empty() || !FailsAlike(evaluator, invariant.expr, trace.back().state, nullptr, error)) continue;
    messages_.Error(Code::kInvariantError, "Evaluating invariant " + invariant.name + " failed.\n" + text);
    return has_code ? kExitInvariantEvaluation : kExitOther;
  }
  for (const program::ActionProperty& property : program_.action_properties) {
    if (trace.size() < 2 ||
        !FailsAlike(evaluator, property.action, trace.rbegin()[1].state, &trace.back().state, error))
      continue;
    messages_.Error(Code::kActionPropertyError, "Evaluating action property " + property.name + " failed.\n" + text);
    return has_code ? kExitEvaluation : kExitOther;
  }
  messages_.Error(Code::kGeneral, text);
  return has_code ? kExitEvaluation : kExitOther;
}

void RunReport::PrintPositions(const eval::EvalError& error) {
  std::vector<tla::Span> spans = {error.span};
  for (const eval::ErrorFrame& frame : error.frames) spans.push_back(frame.span);
  std::reverse(spans.begin(), spans.end());
  std::erase_if(spans, [](const tla::Span& span) { return !span.is_known(); });
  if (spans.empty()) return;
  std::string text = "The error occurred in these nested expressions:\n";
  for (std::size_t i = 0; i < spans.size(); ++i) {
    const tla::Span span = spec_.sources->origins().InFile(spans[i]);
    text += std::to_string(i) + ". Line " + std::to_string(span.line) + ", column " + std::to_string(span.column) +
            " to line " + std::to_string(span.end_line) + ", column " + std::to_string(span.end_column - 1) + " in " +
            ModuleOf(*spec_.sources, span) + "\n";
  }
  messages_.Error(Code::kNestedExpression, text);
}

void RunReport::PrintBehavior(const std::vector<explore::TraceState>& trace) {
  messages_.Error(Code::kBehavior, "The behavior up to this point is:");
  PrintStates(trace);
}

void RunReport::PrintStates(const std::vector<explore::TraceState>& trace) {
  for (std::size_t i = 0; i < trace.size(); ++i) {
    const std::string label = i > 0             ? ActionLabel(program_, trace[i].action)
                              : is_simulation() ? InitLabel(program_)
                                                : "<Initial predicate>";
    const explore::TraceState* before = settings_.only_changes && i > 0 ? &trace[i - 1] : nullptr;
    messages_.State(Code::kState, std::to_string(i + 1) + ": " + label + "\n" + StateText(program_, trace[i], before));
  }
}

void RunReport::PrintCoverage(const explore::ExploreResult& result) {
  const auto print = [&](Code code, const std::string& name, resolve::DefinitionId id, std::uint64_t distinct_count,
                         std::uint64_t generated_count) {
    const resolve::Definition& definition = program_.spec->definition(id);
    messages_.Info(code, "<" + name.substr(name.rfind('!') + 1) + " " +
                             LocationText(spec_.sources->origins().InFile(definition.name_span), definition.module) +
                             ">: " + std::to_string(distinct_count) + ":" + std::to_string(generated_count));
  };
  messages_.Info(Code::kCoverageStart, "The coverage statistics at " + Now());
  const std::string init = explore::InitRecord(program_).Apply(eval::Value::String("name"))->symbol().text();
  if (const std::optional<resolve::DefinitionId> id = program_.spec->FindDefinition(init))
    print(Code::kCoverageOfInit, init, *id, initial_.distinct_count, initial_.generated_count);
  for (const explore::ActionCount& count : result.actions) {
    const program::ActionOperator* action = program_.FindAction(count.name);
    print(Code::kCoverageOfAction, count.name, action != nullptr ? action->definition : explore::OwnerOfNext(program_),
          count.distinct_count, count.generated_count);
  }
  messages_.Info(Code::kCoverageEnd, "End of statistics.");
}

void RunReport::Summary(const ExploreResult& explored) {
  const explore::ExploreResult& result = explored.result;
  if (liveness_start_seconds_) {
    const double seconds = std::max(0.0, explored.seconds - *liveness_start_seconds_);
    messages_.Info(Code::kCheckingLivenessEnd,
                   "Finished checking temporal properties in " + DurationText(seconds, false) + " at " + Now());
  }
  if (stage_ < Stage::kSearch && result.outcome != Outcome::kOk) return;
  if (settings_.with_coverage) PrintCoverage(result);
  const double seconds = std::max(explored.seconds, 0.001);
  if (messages_.is_tool() || is_simulation()) {
    PrintProgress({.generated_count = result.generated_count,
                   .distinct_count = result.distinct_count,
                   .queue_count = result.queue_count,
                   .depth = result.depth,
                   .behavior_count = result.behavior_count,
                   .generated_per_second = static_cast<double>(result.generated_count) / seconds,
                   .distinct_per_second = static_cast<double>(result.distinct_count) / seconds});
  }
  if (is_simulation()) {
    // The seed of a failing behavior repeats it at once.
    const auto seed = static_cast<std::int64_t>(result.seed.value_or(settings_.explore.seed));
    messages_.Info(Code::kSimulationStatistics,
                   "The number of states generated: " + std::to_string(result.generated_count) +
                       "\nSimulation using seed " + std::to_string(seed) + " and aril 0");
    return;
  }
  messages_.Info(Code::kStatistics, std::to_string(result.generated_count) + " states generated, " +
                                        std::to_string(result.distinct_count) + " distinct states found, " +
                                        std::to_string(result.queue_count) + " states left on queue.");
  messages_.Info(Code::kDepth, "The depth of the complete state graph search is " + std::to_string(result.depth) + ".");
}

}  // namespace kelpie::tlc
