#include "checker/refine/stepper.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "checker/eval/action/draw_enumerator.h"
#include "checker/eval/action/false_assertion.h"
#include "checker/eval/analysis/comparisons.h"
#include "checker/liveness/progress.h"
#include "checker/observe/state_terms.h"
#include "checker/refine/branch_search.h"
#include "checker/refine/coverage/antecedents.h"
#include "checker/refine/event_number.h"
#include "checker/refine/furthest_line.h"
#include "checker/refine/pinned_search.h"
#include "checker/symbolic/solver.h"

namespace kelpie::refine {

using eval::State;
using observe::ObservedStep;

namespace {

std::string GapWarning(const EventReference& where, const std::string& reason) {
  return "event " + EventNumber(where) + ": not all steps were found: " + reason;
}

bool FormulasHold(const ObservedStep& step, const State& before, const State& after, StepResult& result) {
  if (!step.formulas) return true;
  const eval::Result<bool> hold = step.formulas->Hold(before, after);
  if (!hold.ok()) result.error = hold.error();
  return hold.ok() && hold.value();
}

bool CanStartSolver() {
  static const bool can_start = [] {
    const symbolic::TermPool pool;
    symbolic::SolverCounts counts;
    return symbolic::StartSolver(pool, {}, counts).solver != nullptr;
  }();
  return can_start;
}

}  // namespace

void StepResult::AddGap(const symbolic::Incomplete& incomplete, const EventReference& where) {
  const std::string option = incomplete.option.empty() ? "" : " (" + incomplete.option + ")";
  AddGap({ToLimit(incomplete), GapWarning(where, incomplete.reason + option)});
}

std::string QueryName(const EventReference& where, const ObservedStep& step) {
  return "event " + std::to_string(where.index) + (step.action_name.empty() ? "" : ", " + step.action_name);
}

Stepper::Stepper(std::shared_ptr<const program::Program> program, eval::ConstantValues constants, Budget budget,
                 eval::EvalOptions options, GuardOptions guards)
    : program_(std::move(program)),
      constants_(std::move(constants)),
      budget_(std::move(budget)),
      guard_options_(guards),
      evaluator_(program_, constants_, eval::AlongBehaviors(std::move(options))),
      inversion_(*program_),
      properties_(evaluator_),
      pinned_(program_->spec->variables.size()) {
  // The solver knows Next alone, which says nothing of the variables of a mapping.
  if (program_->carried_count > 0) guard_options_.engine = GuardEngine::kConcrete;
  // Without Z3 nothing would be compared. The engine z3 reports that it is missing.
  if (guard_options_.engine == GuardEngine::kBoth && !CanStartSolver()) guard_options_.engine = GuardEngine::kZ3;
  if (guard_options_.engine == GuardEngine::kZ3 || guard_options_.engine == GuardEngine::kBoth) (void)Solver();
  if (!program_->liveness.empty()) progress_ = std::make_unique<liveness::Progress>(evaluator_);
}

Stepper::~Stepper() = default;

// --- frontiers

void Stepper::Step(const Frontier& frontier, const ObservedStep& step, const StepContext& context, StepResult& result,
                   Frontier& next) {
  observe::FindPinnedValues(step, pinned_);
  for (std::uint32_t parent = 0; parent < frontier.size(); ++parent) {
    StepFrom(frontier, parent, step, pinned_, context, result, next);
    if (result.is_unbounded) return;
    if (next.size() <= budget_.frontier_max) continue;
    MergeEqual(next);
    if (next.size() <= budget_.frontier_max) continue;
    result.limit = FrontierLimit(budget_);
    return;
  }
}

void Stepper::StepFrom(const Frontier& frontier, std::uint32_t parent, const ObservedStep& step, const Pinned& pinned,
                       const StepContext& context, StepResult& result, Frontier& next) {
  const Candidate& from = frontier[parent];
  const std::size_t known = next.size();
  Expand(from.state, step, pinned, context, result, next);
  for (std::size_t i = known; i < next.size(); ++i) {
    next[i].parent = parent;
    const bool is_stutter = step.may_stutter && eval::SameState(from.state, next[i].state);
    Link(from, is_stutter ? WitnessKind::kObserve : context.kind, step.action, context.where, next[i]);
  }
}

void Stepper::Observe(const Frontier& frontier, const ObservedStep& step, const EventReference& where,
                      StepResult& result, Frontier& next) {
  for (const Candidate& candidate : frontier) {
    if (!IsObservedIn(candidate.state, step, result)) continue;
    next.push_back(candidate);
    Link(candidate, WitnessKind::kObserve, std::nullopt, where, next.back());
  }
}

void Stepper::Link(const Candidate& from, WitnessKind kind, const std::optional<eval::ClaimedAction>& claim,
                   const EventReference& where, Candidate& to) {
  if (kind != WitnessKind::kHidden) to.hidden = from.hidden;
  to.pending = from.pending;
  to.tested = TestedBy(from);
  if (from.owed && kind != WitnessKind::kObserve && kind != WitnessKind::kPlace) {
    eval::WorkMeter::Count(eval::Work::kObligations);
    to.owed = progress_->After(from.owed, from.state, to.state, where.index);
  }
  if (budget_.is_witness_wanted || from.way) [[unlikely]] {
    to.way = ExtendWay(from.way, from.state, to.state, kind, claim, where, to.action,
                       budget_.is_witness_wanted ? 0 : budget_.kept_steps_min);
  } else if (unkept_arguments_ && claim) [[unlikely]] {
    unkept_arguments_->Add(*claim);
  }
}

void Stepper::WatchPremises(const InvariantSet& invariants) {
  if (!antecedents_ && invariants.any() && !program_->invariants.empty()) {
    antecedents_ =
        std::make_unique<Antecedents>(*program_, constants_, evaluator_.uses_caches(), evaluator_.options().costs);
  }
  if (antecedents_) watched_premises_ = invariants & antecedents_->examined();
}

InvariantSet Stepper::TestedBy(const Candidate& candidate) {
  const InvariantSet untested = watched_premises_ & ~candidate.tested;
  return untested.none() ? candidate.tested : candidate.tested | antecedents_->FindMet(candidate.state, untested);
}

// --- single states

void Stepper::Expand(const State& state, const ObservedStep& step, const Pinned& pinned, const StepContext& context,
                     StepResult& result, Frontier& next) {
  if (budget_.furthest != nullptr) budget_.furthest->Tick(&context.where);
  if (observe::BranchesOf(step) != nullptr) return BranchSearch(this, step, context, result).Run({state}, next);
  std::optional<ObservedStep> computed;
  if (Bind(state, step, computed, result) == nullptr) return;
  if (computed) return Expand(state, *computed, observe::PinnedValues(*computed, state.size()), context, result, next);
  const auto has_value = [](const auto& value) { return value.has_value(); };
  if (step.may_stutter && !CheckSuccessor(state, step, state, result)) {
    next.emplace_back().state = state;
    if (std::all_of(pinned.begin(), pinned.end(), has_value)) return;
  }
  if (guard_options_.engine == GuardEngine::kZ3) return Solve(state, step, pinned, context, result, next);
  if (guard_options_.engine == GuardEngine::kBoth) CompareEngines(state, step, pinned, context.where);
  const bool infers = step.action && budget_.infers_arguments;
  const auto completed = infers ? inversion_.Complete(*step.action, state, step.updates) : std::nullopt;
  eval::SuccessorRequest request;
  request.claim = completed ? &*completed : (step.action ? &*step.action : nullptr);
  const bool is_any_pinned = std::any_of(pinned.begin(), pinned.end(), has_value);
  if (is_any_pinned) request.pinned = &pinned;
  const std::size_t found_before = next.size();
  const auto visit = [&](const eval::Successor& successor) {
    eval::WorkMeter::Count(eval::Work::kState);
    if (!next.empty()) ShareEqual(next.back().state, successor.shared_state());
    const auto failed = CheckSuccessor(state, step, successor.state, result);
    if (failed) {
      result.furthest_failed = std::max(result.furthest_failed, failed);
      return true;
    }
    eval::CopyChanged(successor.state, spare_state_);
    next.emplace_back().state.swap(spare_state_);
    next.back().action = successor.definition;
    if ((next.size() - found_before) / 2 <= budget_.frontier_max) return true;
    // Only distinct states count against the limit: the caller sees that it was reached by their number.
    MergeEqual(next, found_before);
    return next.size() - found_before <= budget_.frontier_max;
  };
  const auto search = [&] {
    eval::Status status = evaluator_.Successors(state, request, std::cref(visit));
    // As with an invariant, the specification itself has a fault if another branch explains the event.
    if (eval::DropFalseAssertion(*program_, status))
      result.furthest_failed = std::max(result.furthest_failed, std::optional(Check::kInvariant));
    return status;
  };
  const SearchErrors errors = SearchPinned(request, RetryOn::kAnyError, search, [&] { next.resize(found_before); });
  const eval::Status& status = errors.pinned;
  if (status && status->kind == eval::ErrorKind::kNotEnumerable && may_solve()) {
    next.resize(found_before);
    return Solve(state, step, pinned, context, result, next);
  }
  if (status) result.error = status;
  NoteSampledDraw(context.where, result);
}

const ObservedStep* Stepper::Bind(const State& before, const ObservedStep& step, std::optional<ObservedStep>& memory,
                                  StepResult& result) {
  if (bool is_impossible = false; !observe::ReadsAgree(step.reads, before, is_impossible)) {
    if (is_impossible) result.impossible = observe::FirstReadMismatch(step.reads, before);
    return nullptr;
  }
  if (!step.terms) return &step;
  auto bound = step.terms->In(before, step);
  if (!bound.ok()) result.error = bound.error();
  if (!bound.ok() || !bound.value()) return nullptr;
  memory = std::move(bound.value());
  return &*memory;
}

bool Stepper::IsObservedIn(const State& state, const ObservedStep& step, StepResult& result) {
  if (observe::BranchesOf(step) != nullptr) {  // of an init event, so all are observations
    const EventReference nowhere;
    Frontier agreeing;
    BranchSearch(nullptr, step, {nowhere}, result).Run({state}, agreeing);
    return !agreeing.empty();
  }
  std::optional<ObservedStep> computed;
  const ObservedStep* const bound = Bind(state, step, computed, result);
  return bound != nullptr && !observe::FirstUpdateMismatch(*bound, state, state) &&
         FormulasHold(*bound, state, state, result);
}

std::optional<Check> Stepper::CheckSuccessor(const State& state, const ObservedStep& step, const State& next,
                                             StepResult& result) {
  if (const auto mismatch = observe::FirstUpdateMismatch(step, state, next)) {
    if (mismatch->is_impossible) result.impossible = mismatch;
    return Check::kEffect;
  }
  if (step.formulas && !FormulasHold(step, state, next, result)) return Check::kEffect;
  if (!budget_.checks_properties) return std::nullopt;
  return properties_.CheckStep(state, next, result.error);
}

void Stepper::NoteSampledDraw(const EventReference& where, StepResult& result) const {
  const std::optional<tla::Span>& draw = evaluator_.sampled_draw();
  if (!draw) return;
  const std::string choice = "the random choice at line " + std::to_string(draw->line);
  result.AddGap({{"random", eval::DrawEnumerator::kRunsMax, "\\E or \\in in place of " + choice},
                 GapWarning(where, "only some outcomes of " + choice + " were tried; write it with \\E or \\in")});
}

// --- the solver

Guards& Stepper::Solver() {
  if (!guards_) {
    AddLoggedConstants(evaluator_, constants_);
    guards_ = std::make_unique<Guards>(program_, constants_, evaluator_, guard_options_, evaluator_.options().limits);
    guards_->Suppose(likely_);
  }
  return *guards_;
}

symbolic::UnknownStates Stepper::MakeUnknownStates(const symbolic::GuardLimits& limits) {
  return {program_, constants_, evaluator_, evaluator_.options().limits, limits, Solver().counts()};
}

void Stepper::Suppose(std::vector<eval::Value> likely) {
  likely_ = std::move(likely);
  if (guards_) guards_->Suppose(likely_);
}

void Stepper::Solve(const State& state, const ObservedStep& step, const Pinned& pinned, const StepContext& context,
                    StepResult& result, Frontier& next) {
  const symbolic::GuardAnswer answer =
      Solver().Solve(state, step, pinned, QueryName(context.where, step), context.may_be_unbounded);
  // As in pinned_search.h: a pinned value of another kind only disagrees with the step.
  const bool is_any_pinned = std::ranges::any_of(pinned, [](const auto& value) { return value.has_value(); });
  if (is_any_pinned && answer.error && answer.error->kind == eval::ErrorKind::kIncomparable)
    return Solve(state, step, Pinned(pinned.size()), context, result, next);
  const auto is_open = [&](const char* limit) { return answer.incomplete && answer.incomplete->name == limit; };
  if (context.may_be_unbounded && (is_open("max-witnesses") || is_open("max-unknown-sequence"))) {
    result.is_unbounded = true;
    return;
  }
  for (const symbolic::FoundStep& found : answer.steps) {
    const auto failed = CheckSuccessor(state, step, found.next, result);
    if (!failed) next.push_back({.state = found.next, .action = found.action});
    result.furthest_failed = std::max(result.furthest_failed, failed);
  }
  if (answer.error) result.error = answer.error;
  if (answer.incomplete) result.AddGap(*answer.incomplete, context.where);
}

// The concrete search once more, for its states alone: what breaks an invariant is compared too.
void Stepper::CompareEngines(const State& state, const ObservedStep& step, const Pinned& pinned,
                             const EventReference& where) {
  eval::SuccessorRequest request{.claim = step.action ? &*step.action : nullptr, .pinned = &pinned};
  std::vector<State> states;
  const auto visit = [&](const eval::Successor& successor) {
    if (!observe::FirstUpdateMismatch(step, state, successor.state)) states.push_back(successor.state);
    return true;
  };
  const auto search = [&] {
    eval::Status status = evaluator_.Successors(state, request, visit);
    eval::DropFalseAssertion(*program_, status);
    return status;
  };
  const eval::Status status = SearchPinned(request, RetryOn::kAnyError, search, [&] { states.clear(); }).last();
  // What cannot be listed cannot be compared: the solver alone goes on then.
  if (status && status->kind == eval::ErrorKind::kNotEnumerable) return;
  const std::string event = QueryName(where, step);
  const symbolic::GuardAnswer answer = guards_->Solve(state, step, pinned, event);
  guards_->Compare(state, step, pinned, event, states, status, answer);
}

}  // namespace kelpie::refine
