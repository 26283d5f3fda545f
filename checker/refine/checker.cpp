#include "checker/refine/checker.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "checker/eval/analysis/comparisons.h"
#include "checker/eval/incremental/step_changes.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/explain/impossible_path.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using observe::ObservedStep;

const char* NameOf(Verdict verdict) {
  switch (verdict) {
    case Verdict::kConforms: return "conforms";
    case Verdict::kViolates: return "violates";
    case Verdict::kInconclusive: return "inconclusive";
    case Verdict::kEvaluation: return "evaluation";
    case Verdict::kBadInput: return "bad_input";
  }
  return "?";
}

Checker::Checker(std::shared_ptr<const program::Program> program, const trace::Header& header,
                 eval::ConstantValues constants, Budget budget, eval::EvalOptions options, GuardOptions guards)
    : program_(program),
      constants_(constants),
      evaluator_(std::make_unique<eval::Evaluator>(program, constants, eval::AlongBehaviors(std::move(options)))),
      inversion_(*program_),
      coverage_(program, constants, *evaluator_),
      guard_options_(guards),
      observer_(program, header, evaluator_.get()),
      invariant_parts_(program::SplitInvariants(*program)),
      budget_(budget),
      pinned_(program->spec->variables.size()),
      writers_(program->spec->variables.size()) {
  evaluator_->step_changes().set_parts_fixed();
  if (guards.engine == GuardEngine::kZ3 || guards.engine == GuardEngine::kBoth) (void)Solving();
  for (const program::PredicatePart& part : invariant_parts_) {
    std::uint64_t& reads = invariant_reads_.emplace_back(0);
    for (const std::uint32_t slot : part.slots) reads |= eval::VariableBit(slot);
  }
  for (program::PredicatePart& part : program::PropertyActions(*program_)) {
    KnownStep& known = known_steps_.emplace_back();
    const resolve::ExprId subscript = program_->action_properties[part.source].subscript;
    const std::vector<bool> reads = program::VariablesRead(*program_, subscript);
    for (std::uint32_t slot = 0; program::IsVariables(*program_, subscript) && slot < reads.size(); ++slot) {
      if (reads[slot]) known.watched_bits |= eval::VariableBit(slot);
    }
    known.part = std::move(part);
  }
  if (!program_->liveness.empty()) progress_ = std::make_unique<liveness::Progress>(*evaluator_);
  result_.spec = program_->spec->name;
  result_.claimed_spec = observer_.claimed_spec();
  antecedent_met_.assign(program_->invariants.size(), !budget_.is_vacuity_wanted);
  if (budget_.is_sensitivity_wanted) probe_.emplace(*program_);
  PrepareHidden();
}

bool Checker::Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms) {
  if (is_final_) return LookAhead(event, where, terms);
  FeedEvent(event, where, terms);
  if (result_.failed_at && result_.failed_at->index == where.index) DescribeClaim(event, *result_.failed_at);
  return wants_more();
}

void Checker::FeedEvent(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms) {
  NoteUnread(event, false, false);
  NoteClosing(event, where);
  if (IsLeftToOrders(event, where)) return;
  if (auto bad = observer_.Observe(event, observation_)) return Fail(std::move(*bad), where);
  if (!observation_.is_seen) {
    ++result_.ignored_count;
  } else {
    ++result_.event_count;
    for (std::size_t i = 0; i < terms.size(); ++i) observation_.steps[i].terms = terms[i];
    Advance(observation_, where);
    if (guards_ && guards_->counts().is_interrupted && (!is_final_ || result_.verdict == Verdict::kInconclusive))
      FailAtLimit("interrupted", where.index - 1, "the same command", where);
  }
  if (!is_final_) NoteCut(where.id);
}

void Checker::NoteCut(const trace::EventId& id) {
  if (auto* const* known = cut_of_node_.Find(id.node)) {
    **known = {id.incarnation, id.seq};
  } else {
    cut_of_node_.Add(id.node, &(cut_[id.node] = {id.incarnation, id.seq}));
  }
}

// --- the frontier

void Checker::Advance(observe::Observation& observation, const EventReference& where) {
  if (observation.kind == trace::EventKind::kInit) {
    if (is_started_) {
      Fail({"late-init", "an init event comes after the first step or observation", "", "", ""}, where);
      return;
    }
    if (budget_.start) {
      StartAnywhere(observation, where);
    } else {
      Start(&observation.steps.front());
      if (result_.check == Check::kCompletion) ExplainStart(observation.steps.front(), where);
    }
    if (is_final_) result_.failed_at = where;
    Count(observation);
    return;
  }
  if (!is_started_) {
    if (budget_.start) {
      StartAnywhere(observation, where);
    } else {
      Start(nullptr);
    }
    if (is_final_) {
      if (!result_.failed_at || result_.failed_at->index == 0) result_.failed_at = where;
      return;
    }
  }
  NoteTriviality(frontier_.front().state);
  step_error_.reset();
  refused_.is_alone = observation.steps.size() == 1;
  if (!refused_.is_alone) recent_.Forget();
  awaited_ = &observation;
  TakeHidden(where);
  if (is_final_) return;
  for (const ObservedStep& step : observation.steps) {
    if (observation.kind == trace::EventKind::kObserve) {
      Stutter(step, where);
    } else if (!step.is_disjunct) {
      result_.verdict = Verdict::kViolates;
      result_.check = Check::kDisjunct;
      result_.failed_at = where;
      Explanation explanation;
      explanation.check = Check::kDisjunct;
      explanation.action = step.action_name;
      explanation.span = program_->spec->definition(*program_->spec->FindDefinition(step.action_name)).name_span;
      explanation.remark = step.action_name + " is defined, but Next has no disjunct of that name";
      result_.explanations.push_back(std::move(explanation));
      is_final_ = true;
    } else {
      Step(step, where);
    }
    if (is_final_) return;
  }
  Count(observation);
  if (!refused_.is_alone) return;
  MetEvent& met = recent_.present();
  met.index = where.index;
  met.id = where.id;
  met.is_observation = observation.kind == trace::EventKind::kObserve;
  swap(met.step, observation.steps.front());
  recent_.Keep();
}

std::shared_ptr<const Writing> Checker::WritingOf(const ObservedStep& step, const EventReference& where) {
  std::shared_ptr<Writing> writing = writers_.Write(where, step.action_name);
  if (!step.action) return writing;
  const auto& parameters = program_->spec->definition(step.action->paths->definition).parameters;
  writing->arguments.reserve(parameters.size() + step.action->bound.size());
  for (std::size_t i = 0; i < step.action->parameters.size(); ++i) {
    const std::optional<Value>& value = step.action->parameters[i];
    if (value) writing->arguments.emplace_back(writers_.SymbolOf(parameters[i].name), *value);
  }
  for (const auto& [name, value] : step.action->bound) writing->arguments.emplace_back(writers_.SymbolOf(name), value);
  return writing;
}

bool Checker::Step(const ObservedStep& step, const EventReference& where) {
  if (unsettled_ || frontier_.size() > 1) coverage_.NoteBranching();
  if (unsettled_) return GoOnHeld(step, where, false);
  Probe(reported_ != nullptr ? *reported_ : step, false);
  observe::FindPinnedValues(step, pinned_);
  Frontier next = std::move(spare_frontier_);
  impossible_.reset();
  furthest_failed_.reset();
  present_.index = where.index;
  present_.id = where.id;
  may_hold_ = MayHold() && !step.terms && !step.formulas && !step.may_stutter;
  is_endless_ = false;
  for (std::uint32_t parent = 0; parent < frontier_.size(); ++parent) {
    const Candidate& candidate = frontier_[parent];
    const std::size_t known = next.size();
    ExpandCandidate(candidate.state, step, pinned_, next);
    if (is_endless_) break;
    for (std::size_t i = known; i < next.size(); ++i) {
      next[i].parent = parent;
      const bool is_stutter = step.may_stutter && eval::SameState(candidate.state, next[i].state);
      GoOn(candidate, is_stutter ? WitnessKind::kObserve : step_kind_, step.action, where, next[i]);
    }
    if (next.size() > budget_.frontier_max) MergeEqual(next);
    if (next.size() > budget_.frontier_max) {
      FailAtLimit("max-frontier", budget_.frontier_max, "--max-frontier", where);
      return false;
    }
  }
  may_hold_ = false;
  if (is_endless_) {
    HoldSteps(std::exchange(frontier_, {}), step, where);
    return !is_final_;
  }
  if (next.empty() && step_error_) {
    FailWithError(where);
    return false;
  }
  if (next.empty() && lost_) {
    FailAtLimit(lost_->name, lost_->value, lost_->option, where);
    return false;
  }
  if (next.empty() && impossible_ && !met_error_ && !IsPathPossible(impossible_->path, frontier_, step, *evaluator_)) {
    Fail(ImpossiblePathError(*program_, impossible_->path), where);
    return false;
  }
  if (next.empty()) {
    Violate(step, where, false);
    return false;
  }
  WarnOfError(&where);
  if (furthest_failed_ >= Check::kInvariant) WarnOfBreak(where);
  MergeEqual(next);
  const Candidate& first = frontier_[next.front().parent];
  taken_ = next.front().action;
  coverage_.Advance(frontier_, step, next, true);
  SettleHidden(first, where);
  writers_.Note(first.state, next.front().state, WritingOf(step, where), &evaluator_->step_changes());
  MoveOn(next);
  result_.frontier_max = std::max<std::uint64_t>(result_.frontier_max, frontier_.size());
  return true;
}

// The frontier is kept for repairs, and the oldest that was kept gives its memory to the next one.
void Checker::MoveOn(Frontier& next) {
  next.swap(frontier_);
  next.swap(recent_.present().frontier);
  if (!next.empty()) spare_state_.swap(next.front().state);
  next.clear();
  spare_frontier_.swap(next);
}

void Checker::Stutter(const ObservedStep& step, const EventReference& where) {
  furthest_failed_.reset();
  if (unsettled_) return (void)GoOnHeld(step, where, true);
  Probe(reported_ != nullptr ? *reported_ : step, true);
  Frontier next;
  for (const Candidate& candidate : frontier_) {
    if (!IsObservedIn(candidate.state, step)) continue;
    next.push_back(candidate);
    GoOn(candidate, WitnessKind::kObserve, std::nullopt, where, next.back());
  }
  present_ = where;
  if (next.empty() && step_error_) return FailWithError(where);
  if (next.empty() && lost_) return FailAtLimit(lost_->name, lost_->value, lost_->option, where);
  if (next.empty()) {
    Violate(step, where, true);
    return;
  }
  WarnOfError(&where);
  SettleHidden(next.front(), where);
  MoveOn(next);
}

void Checker::ExpandCandidate(const State& state, const ObservedStep& step,
                              const std::vector<std::optional<Value>>& pinned, Frontier& next) {
  std::optional<ObservedStep> computed;
  if (SaidIn(state, step, computed) == nullptr) return;
  if (computed) {
    return ExpandCandidate(state, *computed, observe::PinnedValues(*computed, program_->spec->variables.size()), next);
  }
  if (step.may_stutter && !JudgeSuccessor(state, step, state)) {
    next.emplace_back().state = state;
    if (std::all_of(pinned.begin(), pinned.end(), [](const auto& value) { return value.has_value(); })) return;
  }
  if (guard_options_.engine == GuardEngine::kZ3) return SolveCandidate(state, step, pinned, next);
  if (guard_options_.engine == GuardEngine::kBoth) CompareEngines(state, step, pinned);
  const auto told = step.action ? inversion_.Complete(*step.action, state, step.updates) : std::nullopt;
  eval::SuccessorRequest request;
  request.is_one_of_many = frontier_.size() > 1;
  request.claim = told ? &*told : (step.action ? &*step.action : nullptr);
  const bool is_any_pinned =
      std::any_of(pinned.begin(), pinned.end(), [](const auto& value) { return value.has_value(); });
  if (is_any_pinned) request.pinned = &pinned;
  const std::size_t found_before = next.size();
  const auto visit = [&](const eval::Successor& successor) {
    if (!next.empty()) ShareEqual(next.back().state, successor.shared_state());
    const auto failed = JudgeSuccessor(state, step, successor.state);
    if (failed) {
      furthest_failed_ = std::max(furthest_failed_, failed);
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
  auto status = evaluator_->Successors(state, request, std::cref(visit));
  // An error that only a pushed-in value provoked is none: text order decides.
  if (status && is_any_pinned) {
    next.resize(found_before);
    request.pinned = nullptr;
    const auto unpinned = evaluator_->Successors(state, request, std::cref(visit));
    if (!unpinned) status = std::nullopt;
  }
  if (status && status->kind == eval::ErrorKind::kNotEnumerable && guard_options_.engine != GuardEngine::kConcrete) {
    next.resize(found_before);
    return SolveCandidate(state, step, pinned, next);
  }
  if (status) step_error_ = status;
  NoteSampledDraw();
}

void Checker::Count(const observe::Observation& observation) {
  for (const ObservedStep& step : observation.steps) {
    has_observed_ = has_observed_ || SaysAnything(reported_ != nullptr ? *reported_ : step);
  }
}

// --- the end

void Checker::AddVacuity() {
  static constexpr const char* kNames[kUnreadCount] = {"group",   "hybrid_ns", "operation",
                                                       "outcome", "true_ns",   "wall_ns"};
  for (std::size_t field = 0; field < kUnreadCount; ++field) {
    if (is_unread_present_[field]) result_.vacuity.unread_fields.emplace_back(kNames[field]);
  }
  for (const auto& [action, count] : result_.coverage) {
    if (count == 0) result_.vacuity.never_taken.push_back(action);
  }
  if (result_.event_count == 0 || antecedents_ == nullptr) return;  // no state was looked at, or all say something
  for (std::size_t i = 0; i < program_->invariants.size(); ++i) {
    if (!antecedent_met_[i]) result_.vacuity.trivial_invariants.push_back(program_->invariants[i].name);
  }
}

CheckResult Checker::Finish() {
  if (!is_final_ && !is_started_ && result_.event_count > 0) Start(nullptr);
  if (!is_final_ && result_.event_count == 0) {
    Fail({"no-event", "the spec " + program_->spec->name + " sees none of the trace's events", "",
          "events whose claims name " + observer_.claimed_spec(), "check the claims' `spec`"},
         {});
    result_.failed_at.reset();
  } else if (!is_final_ && !has_observed_) {
    Fail({"nothing-observed", "no variable, action or argument of " + program_->spec->name + " is ever observed", "",
          "at least one action name or update", ""},
         {});
    result_.failed_at.reset();
  }
  if (guards_) result_.solver = guards_->counts();  // without the queries for repairs
  if (result_.verdict == Verdict::kConforms) {
    if (!frontier_.empty()) NoteTriviality(frontier_.front().state);
    if (probe_) probe_->Settle();
    ReportHidden();
    TellOwed();
  } else if (result_.verdict == Verdict::kViolates) {
    TryRepairs();
  }
  is_final_ = true;
  result_.cut = cut_;
  coverage_.Report(BestCandidate(), result_);
  if (probe_) result_.sensitivity = probe_->Counts();
  AddVacuity();
  return result_;
}

}  // namespace kelpie::refine
