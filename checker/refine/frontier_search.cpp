#include "checker/refine/frontier_search.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "checker/base/assert.h"
#include "checker/eval/work_limit.h"
#include "checker/observe/types/misfit.h"
#include "checker/refine/branch_search.h"
#include "checker/refine/explain/abridged_text.h"
#include "checker/refine/explain/ambiguous_value.h"
#include "checker/refine/explain/behavior.h"
#include "checker/refine/explain/blocked_actions.h"
#include "checker/refine/explain/branch_choice.h"
#include "checker/refine/explain/explainer.h"
#include "checker/refine/explain/impossible_path.h"
#include "checker/refine/explain/repair_search.h"
#include "checker/refine/rejected_input.h"
#include "checker/refine/start.h"
#include "checker/value/value_order.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

using observe::ObservedStep;

namespace {

// A step that is rejected, or cannot be evaluated, is not blamed on the system if a value in it has the wrong kind.
[[gnu::cold]] void RefuseMisfit(const ObservedStep& step, const EventReference& where, Stepper& stepper,
                                VerdictBuilder& verdict) {
  if (verdict.kind() != Verdict::kViolates && verdict.kind() != Verdict::kEvaluation) return;
  std::optional<observe::BadInput> misfit = observe::FindMisfit(stepper.program(), stepper.evaluator(), step);
  if (!misfit) return;
  verdict.report().explanations.clear();
  verdict.report().error.reset();
  verdict.RejectInput(std::move(*misfit), where);
}

}  // namespace

namespace {

// The way to the state that the report explains, or else one with the fewest hidden steps.
[[gnu::cold]] Way ReportedWay(const Frontier& frontier, const std::vector<Explanation>& explanations) {
  const eval::State* const explained = explanations.empty() ? nullptr : &explanations.front().before;
  for (const Candidate& one : frontier) {
    if (one.way && explained != nullptr && !explained->empty() && eval::SameState(one.state, *explained))
      return one.way;
  }
  return frontier.empty() ? nullptr : BestCandidate(frontier)->way;
}

[[gnu::cold]] Explanation ExplainNoDisjunct(const resolve::ResolvedSpec& spec, const std::string& action) {
  return {.check = Check::kDisjunct,
          .action = action,
          .span = spec.definition(*spec.FindDefinition(action)).name_span,
          .remark = action + " is defined, but Next has no disjunct of that name"};
}

// `position`: of the step at which an event of several steps ends, from 0 on.
[[gnu::cold]] void NamePart(std::size_t position, std::size_t count, EventReference& where) {
  if (count < 2 || count > UINT16_MAX) return;
  where.part = static_cast<std::uint16_t>(position + 1);
  where.part_count = static_cast<std::uint16_t>(count);
}

[[gnu::cold]] void NameFailedStep(const program::Program& program, const std::vector<ObservedStep>& steps,
                                  const ObservedStep& step, std::optional<EventReference>& failed_at) {
  if (!failed_at || steps.size() < 2) return;
  NamePart(static_cast<std::size_t>(&step - steps.data()), steps.size(), *failed_at);
  if (step.action) DescribeAction(program, *step.action, *failed_at);
  failed_at->action = step.action_name;
}

}  // namespace

FrontierSearch::FrontierSearch(Stepper& stepper, const std::string& claimed_spec, std::unique_ptr<Totals> earlier)
    : stepper_(stepper),
      hidden_(stepper),
      totals_(earlier ? std::move(earlier) : std::make_unique<Totals>(stepper)),
      history_(stepper.program()),
      liveness_(stepper.progress(), stepper.budget().assumes_end),
      symbolic_(stepper, coverage_, history_) {
  verdict_.report().spec = stepper.program().spec->name;
  verdict_.report().claimed_spec = claimed_spec;
  if (stepper.budget().is_sensitivity_wanted) probe_.emplace(stepper.program());
  if (hidden_.bad_input()) verdict_.RejectInput(*hidden_.bad_input(), std::nullopt);
}

// --- events

void FrontierSearch::Start(const observe::Observation& first, const EventReference& where) {
  is_started_ = true;
  StartSearch start(stepper_, symbolic_, verdict_);
  const ObservedStep* const initial = first.kind == trace::EventKind::kInit ? &first.steps.front() : nullptr;
  frontier_ = stepper_.budget().start ? start.FromPredicate(first, where) : start.FromInit(initial);
  // Under --start, the first states are those that fit what the event reads.
  if (stepper_.budget().start) RefuseMisfit(first.steps.front(), where, stepper_, verdict_);
  if (verdict_.is_final()) verdict_.report().failed_at = where;
  if (keeps_ways_) StartWays(0);
}

void FrontierSearch::StartWays(std::uint64_t event_count) {
  for (Candidate& candidate : frontier_) candidate.way = StartWay(candidate.state, event_count);
  NoteOpenSlots();
}

void FrontierSearch::KeepSteps(std::uint64_t event_count) {
  KELPIE_ASSERT(!keeps_ways_ && !stepper_.budget().is_witness_wanted, "no other ways are kept");
  keeps_ways_ = true;
  StartWays(event_count);
}

void FrontierSearch::DropSteps() {
  keeps_ways_ = false;
  for (Candidate& candidate : frontier_) candidate.way = nullptr;
}

void FrontierSearch::NoteOpenSlots() {
  if (frontier_.empty() || is_narrowed_ || is_sample() || verdict_.incomplete() || verdict_.is_final()) return;
  const eval::State& first = frontier_.front().state;
  const auto slots = std::make_shared<std::vector<std::uint32_t>>();
  for (std::uint32_t slot = 0; slot < first.size(); ++slot) {
    const auto differs = [&](const Candidate& other) { return !eval::Same(other.state[slot], first[slot]); };
    if (std::ranges::any_of(frontier_, differs)) slots->push_back(slot);
  }
  for (const Candidate& candidate : frontier_) {
    if (candidate.way) candidate.way->open_slots = slots;
  }
}

bool FrontierSearch::TryAdvance(observe::Observation& observation, const EventReference& where, WitnessKind kind) {
  // One step alone leaves the frontier as it is until it has succeeded.
  const Frontier before = hidden_.empty() && observation.steps.size() == 1 ? Frontier() : frontier_;
  // No other search can go on from a sample.
  if (!is_sample()) overflow_ = Overflow::kIsAllowed;
  Take(observation, where, kind, nullptr);
  if (std::exchange(overflow_, Overflow::kIsLimit) != Overflow::kHasHappened) return true;
  next_.clear();
  if (!before.empty()) frontier_ = before;
  return false;
}

void FrontierSearch::AdvanceTo(const eval::State& after, const observe::Observation& observation,
                               const EventReference& where, WitnessKind kind, HiddenSteps::Use hidden) {
  is_narrowed_ = true;
  observe::Observation pinned = observation;
  for (std::uint32_t slot = 0; slot < after.size(); ++slot)
    pinned.steps.back().updates.push_back({{slot, {}}, trace::UpdateOp::kSet, observe::Pattern::Exact(after[slot])});
  Take(pinned, where, kind, &observation.steps.back(), hidden);
  history_.ForgetEvents();  // a repair must not change what no event has shown
}

void FrontierSearch::AdvanceAlong(std::span<const eval::State> path, const std::optional<eval::State>& after,
                                  const observe::Observation& observation, const EventReference& where,
                                  WitnessKind kind) {
  Narrow(path.front());
  frontier_.resize(1);
  coverage_.NoteBranching();
  StepResult result;
  if (!eval::SameState(frontier_.front().state, path.front()) ||
      !hidden_.Follow(frontier_.front(), path, observation, where, result))
    return verdict_.Contradict("the directed search found hidden steps that are rejected before event " +
                               std::to_string(where.index));
  verdict_.NoteError(result.error, &where);
  if (after) return AdvanceTo(*after, observation, where, kind, HiddenSteps::Use::kNone);
  observe::Observation own = observation;
  Take(own, where, kind, nullptr, HiddenSteps::Use::kNone);
}

void FrontierSearch::Narrow(const eval::State& state) {
  is_narrowed_ = true;
  const auto is_other = [&](const Candidate& candidate) { return !eval::SameState(candidate.state, state); };
  if (!std::ranges::all_of(frontier_, is_other)) std::erase_if(frontier_, is_other);
}

void FrontierSearch::AddCandidates(const std::vector<eval::State>& states) {
  Candidate added = frontier_.front();
  added.way = nullptr;
  for (const eval::State& state : states) {
    added.state = state;
    frontier_.push_back(added);
  }
  MergeEqual(frontier_);
}

void FrontierSearch::Resume(Frontier frontier) {
  for (Candidate& candidate : frontier) {
    candidate.pending = frontier_.empty() ? nullptr : frontier_.front().pending;
    if (!frontier_.empty()) candidate.tested |= stepper_.TestedBy(frontier_.front());
  }
  frontier_ = std::move(frontier);
  is_started_ = is_narrowed_ = true;
  history_.ForgetEvents();
  verdict_.Reopen();
}

bool FrontierSearch::StopsAtLimit(StepResult& result, const EventReference& where) {
  if (!result.limit && !result.gap) [[likely]]
    return false;
  if (overflow_ == Overflow::kIsAllowed && (result.limit ? *result.limit : result.gap->limit).name == "max-frontier") {
    overflow_ = Overflow::kHasHappened;
    return true;
  }
  verdict_.NoteGap(result.gap);
  if (result.limit) verdict_.HitLimit(*result.limit, where);
  return result.limit.has_value();
}

void FrontierSearch::Take(observe::Observation& observation, const EventReference& where, WitnessKind kind,
                          const ObservedStep* reported, HiddenSteps::Use hidden) {
  if (observation.kind == trace::EventKind::kInit) [[unlikely]] {
    if (is_started_) return verdict_.RejectInput(LateInitError(), where);
    Start(observation, where);
    RefuseMisfit(observation.steps.front(), where, stepper_, verdict_);
    return vacuity_.NoteStep(observation.steps.front());
  }
  if (!is_started_) [[unlikely]] {
    Start(observation, where);
    if (verdict_.is_final()) return;
  }
  const bool has_branches = observe::BranchesOf(observation.steps.front()) != nullptr;
  history_.BeginEvent(observation.steps.size() == 1 && !has_branches);
  if (!is_sample()) history_.NoteFrontier(frontier_);
  StepResult result;
  if (!hidden_.empty()) {
    history_.NoteHiddenRule(observation);
    if (hidden == HiddenSteps::Use::kAny) TakeHidden(where, &observation, result);
    closure_size_ = frontier_.size();
    if (is_stopped()) return;
  }
  const auto as_reported = [&](const ObservedStep& step) -> const ObservedStep& {
    return reported != nullptr && &step == &observation.steps.back() ? *reported : step;
  };
  if (observation.kind == trace::EventKind::kObserve) kind = WitnessKind::kObserve;
  std::optional<Frontier> probed;
  if (probe_ && observation.variants && !symbolic_.is_active()) probed = frontier_;
  Frontier closure;  // once the frontier has moved on with the first of several steps
  for (const ObservedStep& step : observation.steps) {
    const StepContext context{where, kind, frontier_.size() > 1};
    if (!step.is_disjunct) {
      verdict_.Violate(ExplainNoDisjunct(*stepper_.program().spec, step.action_name), where);
    } else if (has_branches) {
      StepBranches(step, as_reported(step), context, result);
    } else {
      Step(step, as_reported(step), context, result);
    }
    if (!is_stopped()) {
      const bool is_first_of_several = &step == &observation.steps.front() && observation.steps.size() > 1;
      if (is_first_of_several && !hidden_.empty() && !symbolic_.is_active()) closure = history_.TakeKeptFrontier();
      continue;
    }
    RefuseMisfit(step, where, stepper_, verdict_);
    if (!hidden_.empty())
      AddBlockedActions(stepper_, hidden_.claims(), closure.empty() ? frontier_ : closure, observation, context,
                        verdict_.report());
    return NameFailedStep(stepper_.program(), observation.steps, step, verdict_.report().failed_at);
  }
  if (probed) ProbeLine(stepper_, *probed, *observation.variants, where, *probe_);
  for (const ObservedStep& step : observation.steps) vacuity_.NoteStep(as_reported(step));
  history_.EndEvent(observation, where);
}

void FrontierSearch::TakeHidden(const EventReference& where, const observe::Observation* next_event,
                                StepResult& result) {
  coverage_.NoteBranching();
  hidden_.Closure(frontier_, where, next_event, result, true);
  (void)StopsAtLimit(result, where);
}

void FrontierSearch::Step(const ObservedStep& step, const ObservedStep& reported, StepContext context,
                          StepResult& result) {
  const EventReference& where = context.where;
  const bool is_step = !context.is_observation();
  if (is_step && (symbolic_.is_active() || context.is_one_of_many)) coverage_.NoteBranching();
  result.impossible.reset();
  result.furthest_failed.reset();
  if (symbolic_.is_active()) {
    std::shared_ptr<const ObservedStep> rule = history_.HiddenRule().hidden;
    history_.BeginEvent(false);
    return Conclude(symbolic_.Advance(frontier_, step, context, result, std::move(rule)), step, context, result);
  }
  if (probe_) ProbeStep(stepper_, hidden_, history_.HiddenRule(), frontier_, reported, context, *probe_);
  if (is_step) {
    context.may_be_unbounded = symbolic_.is_available() && !step.terms && !step.formulas && !step.may_stutter;
    stepper_.Step(frontier_, step, context, result, next_);
    if (result.gap && step.terms && SolveWithFormulas(step, context, result)) return;
  } else {
    stepper_.Observe(frontier_, step, where, result, next_);
  }
  if (StopsAtLimit(result, where)) return;
  if (result.is_unbounded) {
    result.is_unbounded = false;
    next_.clear();
    return Conclude(symbolic_.BeginAtStep(frontier_, step, context, result), step, context, result);
  }
  if (next_.empty()) return RejectIfComplete(result, where, [&] { Reject(step, context, result); });
  verdict_.NoteError(result.error, &where);
  if (is_step) {
    if (result.furthest_failed >= Check::kInvariant) verdict_.WarnOfBreak(where);
    MergeEqual(next_);
    const Candidate& first = frontier_[next_.front().parent];
    coverage_.Advance(frontier_, step, next_, true);
    if (!hidden_.empty()) history_.NoteHiddenSteps(first, frontier_, where);
    history_.NoteStep(first.state, next_.front().state, step, where);
    verdict_.NoteFrontierSize(next_.size());
  } else if (!hidden_.empty()) {
    coverage_.EndEvent(next_);
    history_.NoteHiddenSteps(next_.front(), frontier_, where);
  }
  MoveOn();
}

bool FrontierSearch::SolveWithFormulas(const ObservedStep& step, const StepContext& context, StepResult& result) {
  const std::string& limit = result.gap->limit.name;
  const bool is_unbounded = limit == "max-witnesses" || limit == "max-unknown-sequence";
  if (!is_unbounded || !symbolic_.is_available() || step.may_stutter || verdict_.incomplete()) return false;
  const std::optional<SymbolicFrontier::Outcome> outcome = symbolic_.TryAtStep(frontier_, step, context);
  if (!outcome) return false;
  next_.clear();
  result = {.furthest_failed = result.furthest_failed};
  Conclude(*outcome, step, context, result);
  return true;
}

void FrontierSearch::StepBranches(const ObservedStep& line, const ObservedStep& reported, const StepContext& context,
                                  StepResult& result) {
  const EventReference& where = context.where;
  coverage_.NoteBranching();
  result.furthest_failed.reset();
  if (symbolic_.is_active()) {
    symbolic_.Abandon();
    result.AddGap({{"mapping-branches", 0, "events that show the variables before a rule with several branches"}});
  }
  if (probe_) ProbeStep(stepper_, hidden_, history_.HiddenRule(), frontier_, reported, context, *probe_);
  std::optional<ObservedStep> named;  // the step that leads to the first successor, if it is only one
  BranchSearch search(&stepper_, line, context, result);
  search.set_linker([&](const Candidate& from, const ObservedStep* step, Candidate& to) {
    to.parent = from.parent;
    to.owed = from.owed;
    stepper_.Link(from, step != nullptr ? context.kind : WitnessKind::kObserve,
                  step != nullptr ? step->action : std::nullopt, where, to);
    if (step != nullptr) coverage_.Extend(from, *step, to);
    if (step == nullptr || !next_.empty()) return;
    // Of several steps, only the way shows which one wrote what.
    const bool is_first = &from == &frontier_[from.parent];
    named = is_first ? std::optional(*step) : std::nullopt;
  });
  for (std::uint32_t parent = 0; parent < frontier_.size() && !result.limit; ++parent) {
    frontier_[parent].parent = parent;
    search.Run(frontier_[parent], next_);
    if (next_.size() > stepper_.budget().frontier_max) MergeEqual(next_);
    if (next_.size() > stepper_.budget().frontier_max) result.limit = FrontierLimit(stepper_.budget());
  }
  if (StopsAtLimit(result, where)) return;
  if (next_.empty()) return RejectIfComplete(result, where, [&] { RejectBranches(line, context); });
  verdict_.NoteError(result.error, &where);
  if (result.furthest_failed >= Check::kInvariant) verdict_.WarnOfBreak(where);
  MergeEqual(next_);
  const Candidate& first = frontier_[next_.front().parent];
  coverage_.EndEvent(next_);
  if (!hidden_.empty()) history_.NoteHiddenSteps(first, frontier_, where);
  history_.NoteStep(first.state, next_.front().state, named ? *named : line, where);
  verdict_.NoteFrontierSize(next_.size());
  MoveOn();
}

// The branch that came furthest is explained, as a claim of its own would be.
void FrontierSearch::RejectBranches(const ObservedStep& line, const StepContext& context) {
  if (line.guess) return verdict_.RejectInput(line.guess->error, context.where);
  std::optional<BranchSearch::Miss> miss = FindNearestBranch(stepper_, line, context, frontier_);
  if (!miss) return verdict_.Violate({.check = Check::kEffect, .before = frontier_.front().state}, context.where);
  const ObservedStep& step = miss->step;
  const Frontier from = {miss->from};
  EventReference where = context.where;
  where.action = step.action_name;
  where.kind = miss->is_observation ? trace::EventKind::kObserve : where.kind;
  for (std::size_t i = 0; step.action && i < step.action->parameters.size(); ++i) {
    const auto& parameters = stepper_.program().spec->definition(step.action->paths->definition).parameters;
    if (const auto& value = step.action->parameters[i])
      where.arguments.emplace_back(parameters[i].name, AbridgedText(*value));
  }
  NamePart(std::get<0>(miss->progress), miss->step_count, where);
  if (where.part > 1) history_.NoteStep(frontier_[miss->from.parent].state, miss->from.state, line, context.where);
  if (!step.is_disjunct) return verdict_.Violate(ExplainNoDisjunct(*stepper_.program().spec, step.action_name), where);
  if (miss->impossible && !miss->is_observation &&
      !IsPathPossible(miss->impossible->path, from, step, stepper_.evaluator()))
    return verdict_.RejectInput(ImpossiblePathError(stepper_.program(), miss->impossible->path), where);
  if (MayBeMisread(step, from, stepper_.evaluator())) return verdict_.RejectInput(step.guess->error, where);
  const StepContext own{where, miss->is_observation ? WitnessKind::kObserve : context.kind};
  if (!miss->formula) return Explain(from, step, own, miss->furthest_failed);
  const bool is_guard = !miss->after && !miss->is_observation;
  Explanation explanation{.check = is_guard ? Check::kGuard : Check::kEffect, .action = step.action_name};
  explanation.rule = step.rule;
  explanation.formula = std::move(miss->formula);
  explanation.remark =
      miss->after ? "the step is not what the mapping says" : "the state before the step is not what the mapping says";
  explanation.before = miss->from.state;
  explanation.after = std::move(miss->after);
  Explainer(stepper_, from, history_.writers(), step, own).AddWriters(explanation);
  verdict_.Violate(std::move(explanation), where);
}

// The frontier is kept for repairs, and the oldest that was kept gives its memory to the next one.
void FrontierSearch::MoveOn() {
  next_.swap(frontier_);
  history_.KeepFrontier(next_);
  if (!next_.empty()) stepper_.Recycle(next_.front().state);
  next_.clear();
  if (keeps_ways_) NoteOpenSlots();
}

void FrontierSearch::NotePlace(const EventReference& where) {
  if (!stepper_.budget().is_witness_wanted && !keeps_ways_) return;
  for (Candidate& candidate : frontier_) {
    const Candidate from = candidate;
    stepper_.Link(from, WitnessKind::kPlace, std::nullopt, where, candidate);
  }
}

void FrontierSearch::NoteCut(const trace::EventId& id) {
  if (auto* const* known = cut_of_node_.Find(id.node)) {
    **known = {id.incarnation, id.seq};
  } else {
    cut_of_node_.Add(id.node, &(cut_[id.node] = {id.incarnation, id.seq}));
  }
}

void FrontierSearch::RefuseInput(const ObservedStep& input, const EventReference& where) {
  if (is_sample()) return verdict_.HitLimit({"refused", 0, "answers that show the variables before a refusal"}, where);
  if (!input.is_disjunct)
    return verdict_.Violate(ExplainNoDisjunct(*stepper_.program().spec, input.action_name), where);
  vacuity_.NoteStep(input);
  history_.ForgetEvents();  // a repair would not know of the refusal
  StepResult result;
  Frontier kept;
  for (const Candidate& candidate : frontier_) {
    if (IsInputEnabled(stepper_, candidate.state, input, where, result) == false) kept.push_back(candidate);
  }
  verdict_.NoteGap(result.gap);
  if (!kept.empty()) {
    frontier_ = std::move(kept);
    if (keeps_ways_) NoteOpenSlots();
    return verdict_.NoteError(result.error, &where);
  }
  if (verdict_.StopIfIncomplete(result.error, where) || verdict_.FailWithEarlierError(where)) return;
  verdict_.Violate(ExplainRefusal(stepper_.program(), input, frontier_), where);
}

std::unique_ptr<FrontierSearch::Totals> FrontierSearch::TakeTotals() {
  coverage_.EndRun(BestCandidate(frontier_));
  vacuity_.NoteEnd(BestCandidate(frontier_));
  stepper_.WatchPremises(vacuity_.untested());
  return std::move(totals_);
}

// --- verdicts

void FrontierSearch::Conclude(SymbolicFrontier::Outcome outcome, const ObservedStep& step, const StepContext& context,
                              StepResult& result) {
  verdict_.NoteGap(result.gap);
  switch (outcome) {
    case SymbolicFrontier::Outcome::kExplained: return verdict_.NoteFrontierSize(frontier_.size());
    case SymbolicFrontier::Outcome::kRefuted:
      // States may have been lost before the solver took over.
      return RejectIfComplete({}, context.where, [&] { Violate(step, context, result); });
    case SymbolicFrontier::Outcome::kError: return verdict_.Fail(*result.error, context.where);
    case SymbolicFrontier::Outcome::kLimit:
      if (!frontier_.empty() && !stepper_.is_interrupted()) Explain(frontier_, step, context, result.furthest_failed);
      return verdict_.HitLimitAfterRejection(*result.limit, context.where);
  }
}

// After a gap the rejection is explained all the same, but it is not proved.
void FrontierSearch::RejectIfComplete(const StepResult& result, const EventReference& where,
                                      eval::FunctionRef<void()> reject) {
  if (result.error) return verdict_.Fail(*result.error, where);
  const std::optional<LimitReached> gap = verdict_.incomplete();
  if (gap ? !stepper_.is_interrupted() : !verdict_.FailWithEarlierError(where)) reject();
  if (gap) verdict_.HitLimitAfterRejection(*gap, where);
}

void FrontierSearch::Reject(const ObservedStep& step, const StepContext& context, const StepResult& result) {
  if (result.impossible && !context.is_observation() &&
      !IsPathPossible(result.impossible->path, frontier_, step, stepper_.evaluator())) {
    return verdict_.RejectInput(ImpossiblePathError(stepper_.program(), result.impossible->path), context.where);
  }
  if (MayBeMisread(step, frontier_, stepper_.evaluator()))
    return verdict_.RejectInput(step.guess->error, context.where);
  Violate(step, context, result);
}

void FrontierSearch::Violate(const ObservedStep& step, const StepContext& context, const StepResult& result) {
  if (verdict_.FailWithEarlierError(context.where)) return;
  Explain(frontier_, step, context, result.furthest_failed);
  if (stepper_.budget().repairs_max > 0) history_.Reject(step, context.where, context.is_observation());
}

void FrontierSearch::Explain(const Frontier& from, const ObservedStep& step, const StepContext& context,
                             std::optional<Check> furthest_failed) {
  CheckResult& report = verdict_.report();
  report.refused_reads = step.reads;
  report.truths = stepper_.evaluator().TruthCounts();  // without what explanations and repairs evaluate
  const eval::WorkLimit limit(stepper_.budget().explain_work_max);
  Explainer explainer(stepper_, from, history_.writers(), step, context);
  report.explanations = explainer.Explain(furthest_failed, report.refused_updates);
  report.open_arguments = FindOpenArguments(stepper_.evaluator(), frontier_, history_.recent());
  if (eval::WorkLimit::is_reached()) {
    report.open_arguments.clear();
    verdict_.Warn(trace::DoubtKind::kIncompleteReport,
                  WorkLimitWarning("the explanation is incomplete", stepper_.budget()));
  }
  verdict_.Violate(report.explanations.front().check, context.where);
  vacuity_.NoteBroken(report.explanations.front().name);
}

void FrontierSearch::Finish() {
  CheckResult& report = verdict_.report();
  if (!verdict_.is_final() && !is_started_ && report.event_count > 0) {
    is_started_ = true;
    frontier_ = StartSearch(stepper_, symbolic_, verdict_).FromInit(nullptr);
  }
  if (!verdict_.is_final() && report.event_count == 0) {
    verdict_.RejectInput({"no-event", "the spec " + report.spec + " sees none of the trace's events", "",
                          "events whose claims name " + report.claimed_spec,
                          "check the claims' `spec`; for the events of another specification or an ordinary log, "
                          "give a mapping with --map, which `kelpie init` drafts"},
                         std::nullopt);
  } else if (!verdict_.is_final() && !vacuity_.has_observed()) {
    verdict_.RejectInput(NothingObservedError(report.spec), std::nullopt);
  }
  if (keeps_ways_) report.way = ReportedWay(frontier_, report.explanations);
  report.solver = stepper_.solver_counts();  // without the queries for repairs
  if (verdict_.kind() == Verdict::kConforms) {
    FinishConforming();
  } else if (verdict_.kind() == Verdict::kViolates && !defers_repairs_) {
    AddRepairs(report);
  }
  verdict_.Close();
  report.cut = cut_;
  coverage_.Report(BestCandidate(frontier_), report);
  if (probe_) report.sensitivity = probe_->Counts();
  if (probe_ && stepper_.budget().alterations) stepper_.budget().alterations->tried = probe_->tried();
  vacuity_.NoteEnd(BestCandidate(frontier_));
  vacuity_.Report(report);
}

void FrontierSearch::AddRepairs(CheckResult& report) { FindRepairs(stepper_, hidden_, frontier_, history_, report); }

void FrontierSearch::FinishConforming() {
  if (probe_) probe_->Settle();
  if (frontier_.empty()) return;
  hidden_.Report(*BestCandidate(frontier_), verdict_.report());
  const std::function take_hidden = [this](const EventReference& where) {
    StepResult result;
    TakeHidden(where, nullptr, result);
    if (!verdict_.is_final()) verdict_.NoteError(result.error, &where);
  };
  const Candidate* const live = liveness_.Finish(frontier_, hidden_.empty() ? nullptr : take_hidden, verdict_);
  if (stepper_.budget().is_witness_wanted && !verdict_.is_final()) {
    const Candidate& end = live != nullptr ? *live : *BestCandidate(frontier_);
    verdict_.report().witness = WitnessOf(end.way, end.state, stepper_.evaluator(), stepper_.inversion());
  }
  if (!is_sample() || verdict_.kind() != Verdict::kViolates) return;
  verdict_.Warn(trace::DoubtKind::kIncompleteSearch,
                "a liveness property is violated by the behaviors that were found, but the first states are too many "
                "to list");
  verdict_.HitLimit({"start", 0, "finite sets for the first states"},
                    verdict_.report().failed_at.value_or(EventReference()));
}

// --- checkpoints

Checkpoint FrontierSearch::Save() const {
  Checkpoint checkpoint;
  verdict_.Save(checkpoint);
  vacuity_.Save(checkpoint);
  checkpoint.is_started = is_started_;
  checkpoint.cut = cut_;
  checkpoint.frontier = frontier_;
  checkpoint.coverage = coverage_.CountsOf(BestCandidate(frontier_));
  auto& counts = checkpoint.coverage_by_candidate;
  for (const Candidate& candidate : frontier_) counts.push_back(coverage_.CountsOf(&candidate));
  if (std::ranges::all_of(counts, [&](const auto& one) { return one == checkpoint.coverage; })) counts.clear();
  for (Candidate& candidate : checkpoint.frontier) candidate.pending.reset();
  checkpoint.written = history_.writers().All();
  return checkpoint;
}

void FrontierSearch::Restore(Checkpoint checkpoint) {
  verdict_.Restore(checkpoint);
  vacuity_.Restore(checkpoint);
  is_started_ = checkpoint.is_started;
  cut_ = std::move(checkpoint.cut);
  cut_of_node_ = {};
  frontier_ = std::move(checkpoint.frontier);
  if (keeps_ways_) StartWays(checkpoint.event_count + checkpoint.ignored_count);
  coverage_.Restore(checkpoint.coverage, nullptr);
  for (std::size_t i = 0; i < checkpoint.coverage_by_candidate.size() && i < frontier_.size(); ++i)
    coverage_.Restore(checkpoint.coverage_by_candidate[i], &frontier_[i]);
  for (const WrittenPlace& place : checkpoint.written) history_.RestoreWriter(place);
}

}  // namespace kelpie::refine
