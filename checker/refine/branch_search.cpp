#include "checker/refine/branch_search.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "checker/eval/action/false_assertion.h"
#include "checker/eval/scoped_value.h"
#include "checker/eval/work_limit.h"
#include "checker/eval/work_meter.h"
#include "checker/observe/mapping/candidate_ranking.h"
#include "checker/refine/backtrack/state_set.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using observe::Goal;
using observe::ObservedStep;

namespace {

// How far a step of a branch came; a successor that fails a check counts as kTaken plus the number of the check.
constexpr int kGuarded = 0;
constexpr int kTaken = 1;
constexpr int kConcluded = kTaken + static_cast<int>(Check::kEffect) + 1;

}  // namespace

struct BranchSearch::Rounds {
  std::size_t first_step = 0;
  const std::vector<std::size_t>& options;
  std::vector<StateSet> begun;  // by round: states, with the outer variables behind them
};

void BranchSearch::Run(const Candidate& from, Frontier& next) {
  next_ = &next;
  first_found_ = next.size();
  is_stopped_ = false;
  const observe::StateTerms::Branches& branches = *observe::BranchesOf(line_);
  for (std::size_t i = 0; i < branches.size(); ++i) {
    const std::vector<ObservedStep>& branch = branches[i];
    if (options_.empty() ? !path_.empty() && path_.size() != branch.size() + 1 : !options_.IsFirst(i)) continue;
    steps_ = &branch;
    mapped_ = &branch.front().terms->states();
    frame_ = branch.front().terms->frame();
    states_.resize(branch.size() + 1);
    states_.front() = from.state;
    Enter(0, from);
  }
}

void BranchSearch::Enter(std::size_t at, const Candidate& from) {
  if (is_stopped_) return;
  if (!path_.empty() &&
      (!eval::SameState(from.state, path_[DepthOf(at)]) || (at == steps_->size()) != (DepthOf(at) + 1 == path_.size())))
    return;
  if (at == steps_->size()) {
    // The order search may have chosen the state.
    if (observe::FirstUpdateMismatch(line_, states_.front(), from.state)) return;
    next_->push_back(from);
    if (stepper_ == nullptr || (next_->size() - first_found_) / 2 <= stepper_->budget().frontier_max) return;
    MergeEqual(*next_, first_found_);
    is_stopped_ = next_->size() - first_found_ > stepper_->budget().frontier_max;
    if (is_stopped_) result_.AddGap({.limit = FrontierLimit(stepper_->budget()), .overrides = true});
    return;
  }
  const observe::StateTerms& terms = *(*steps_)[at].terms;
  const auto begin = [&] { terms.plan().repetition ? EnterRound(at, from) : Begin(at, from); };
  if (terms.first_step() == plan_begin_) return begin();
  // Each element of a line's `steps` is an event of its own for the mapping.
  const eval::ScopedValue frame(frame_, terms.frame());
  const eval::ScopedValue plan_begin(plan_begin_, terms.first_step());
  begin();
}

void BranchSearch::EnterRound(std::size_t at, const Candidate& from) {
  const observe::StateTerms::Branches& branches = *observe::BranchesOf(line_);
  const observe::PlannedStep& plan = (*steps_)[at].terms->plan();
  const observe::Repetition& repetition = *plan.repetition;
  if (plan.round > 0 && !IsNewRound(plan, at, from)) return;
  const auto outer = std::tuple(steps_, rounds_, round_at_, round_depth_);
  std::optional<Rounds> own;
  if (plan.round == 0) {
    rounds_ = &own.emplace(Rounds{at, options_.At(steps_ - branches.data(), at), {}});
    rounds_->begun.resize(repetition.round_steps.size());
  }
  const std::size_t first = rounds_->first_step;
  round_depth_ = DepthOf(at);
  const eval::ScopedValue states(states_, {});
  const eval::ScopedValue frame(frame_, {});
  for (const std::size_t option : rounds_->options) {
    if (is_stopped_) break;
    steps_ = &branches[option];
    const std::vector<std::uint32_t>& round_steps = (*steps_)[first].terms->plan().repetition->round_steps;
    round_at_ = first + round_steps[plan.round] - round_steps.front();
    // No later goal reads the states or the variables of an earlier round.
    states_.assign(states.saved().begin(), states.saved().begin() + static_cast<std::ptrdiff_t>(first) + 1);
    states_.resize(steps_->size() + 1);
    states_[round_at_] = from.state;
    frame_ = (*steps_)[first].terms->frame();
    for (const std::uint32_t slot : repetition.outer_slots) frame_[slot] = frame.saved()[slot];
    Begin(round_at_, from);
  }
  std::tie(steps_, rounds_, round_at_, round_depth_) = outer;
}

bool BranchSearch::IsNewRound(const observe::PlannedStep& plan, std::size_t at, const Candidate& from) {
  State key = from.state;
  for (const std::uint32_t slot : plan.repetition->outer_slots) key.push_back(frame_[slot]);
  if (!path_.empty()) key.push_back(Value::Int(static_cast<std::int64_t>(DepthOf(at))));
  StateSet& begun = rounds_->begun[plan.round];
  if (!begun.Insert(std::move(key)).second) return false;
  if (stepper_ == nullptr || begun.size() <= stepper_->budget().frontier_max) return true;
  is_stopped_ = true;
  result_.AddGap({.limit = FrontierLimit(stepper_->budget()), .overrides = true});
  return false;
}

void BranchSearch::Begin(std::size_t at, const Candidate& from) {
  const ObservedStep& step = (*steps_)[at];
  // Whether a path without a value is an error depends on the guards, so an explanation goes on to them.
  if (bool is_impossible = false;
      !observe::ReadsAgree(step.reads, from.state, is_impossible) && !(is_impossible && nearest_ != nullptr)) {
    NoteMiss(at, from, kGuarded, 0);
    return;
  }
  const auto take = [&] { Take(at, from, nullptr); };
  Solve({at, from, step.terms->plan().goals, false, take}, 0, nullptr);
}

void BranchSearch::Take(std::size_t at, const Candidate& from, const observe::StateTerms::DeferredError* deferred) {
  eval::WorkMeter::Count(eval::Work::kBranch);
  ObservedStep solved = (*steps_)[at];
  solved.terms = solved.terms->Solved(frame_, deferred);
  if (default_action_ != nullptr && !solved.action) solved.action = *default_action_;
  StepResult own;
  std::optional<ObservedStep> computed;
  const ObservedStep* const step = Stepper::Bind(from.state, solved, computed, own);
  Frontier successors;
  if (step != nullptr && solved.terms->plan().is_observation) {
    if (Stepper::IsObservedIn(from.state, *step, own)) successors.emplace_back().state = from.state;
  } else if (step != nullptr && step->is_disjunct) {
    const StepContext context{.where = context_.where, .is_one_of_many = context_.is_one_of_many};
    auto pinned =
        path_.empty() ? observe::PinnedValues(*step, from.state.size()) : PinToPath(DepthOf(at), computed.value());
    // If a search has chosen the last state, the other successors need not be listed.
    if (at + 1 == steps_->size() && !line_.updates.empty()) {
      const auto chosen = observe::PinnedValues(line_, from.state.size());
      for (std::uint32_t slot = 0; slot < pinned.size(); ++slot) {
        if (pinned[slot] || !chosen[slot] || stepper_->program().IsCarried(slot)) continue;
        pinned[slot] = chosen[slot];
        if (!eval::Same(*chosen[slot], from.state[slot])) computed.value().may_stutter = false;
      }
    }
    stepper_->Expand(from.state, *step, pinned, context, own, successors);
    if (successors.size() > 1) MergeEqual(successors);
    if (successors.size() > stepper_->budget().frontier_max)
      own.AddGap({.limit = FrontierLimit(stepper_->budget()), .overrides = true});
  }
  if (own.error) result_.error = std::move(own.error);
  if (own.gap) result_.AddGap(std::move(*own.gap));
  result_.furthest_failed = std::max(result_.furthest_failed, own.furthest_failed);
  if (successors.empty()) {
    const int phase =
        step == nullptr ? kGuarded : kTaken + (own.furthest_failed ? static_cast<int>(*own.furthest_failed) : 0);
    if (Miss* const miss = NoteMiss(at, from, phase, solved.terms->plan().goals.size() + 1)) {
      miss->step = step != nullptr ? *step : solved;
      miss->furthest_failed = own.furthest_failed;
      miss->impossible = std::move(own.impossible);
    }
    return;
  }
  for (Candidate& to : successors) Leave(at, from, *step, std::move(to));
}

// Next leaves the variables of the mapping alone; the late goals give them their values.
std::vector<std::optional<Value>> BranchSearch::PinToPath(std::size_t at, ObservedStep& step) const {
  std::vector<std::optional<Value>> pinned(path_[at + 1].begin(), path_[at + 1].end());
  for (std::uint32_t slot = 0; slot < pinned.size(); ++slot) {
    if (stepper_->program().IsCarried(slot)) {
      pinned[slot] = path_[at][slot];
    } else if (!eval::Same(path_[at][slot], path_[at + 1][slot])) {
      step.may_stutter = false;
    }
  }
  return pinned;
}

void BranchSearch::Leave(std::size_t at, const Candidate& from, const ObservedStep& step, Candidate to) {
  const observe::PlannedStep& plan = (*steps_)[at].terms->plan();
  const bool is_still = plan.is_observation || (step.may_stutter && eval::SameState(from.state, to.state));
  states_[at + 1] = std::move(to.state);
  const auto go_on = [&] {
    Candidate reached{.state = states_[at + 1], .action = is_still ? from.action : to.action};
    if (linker_) linker_(from, is_still ? nullptr : &step, reached);
    Enter(at + 1, reached);
  };
  Solve({at, from, plan.late_goals, true, go_on}, 0, nullptr);
}

// `pending`: the error of an earlier test, which counts only if no later one is false.
void BranchSearch::Solve(const Phase& phase, std::size_t index, const eval::EvalError* pending) {
  if (is_stopped_) return;
  if (index == phase.goals.size()) return pending == nullptr ? phase.then() : FailAt(phase, index, *pending);
  const Goal& goal = phase.goals[index];
  if (goal.kind == Goal::Kind::kTest) {
    const State before = ModuleState(goal.from);
    const eval::Result<bool> holds =
        mapped_->Holds(goal.expr, before, goal.to == goal.from ? before : ModuleState(goal.to));
    if (holds.ok() && !holds.value()) return NoteFalseGoal(phase, index);
    return Solve(phase, index + 1, pending != nullptr || holds.ok() ? pending : &holds.error());
  }
  const eval::Result<std::vector<Value>> values =
      goal.kind == Goal::Kind::kArguments ? ArgumentsOf((*steps_)[phase.at], goal) : ValuesOf(goal);
  if (!values.ok() && !mapped_->IsEmptyChoice(values.error())) {
    FailAt(phase, index, pending != nullptr ? *pending : values.error());
  } else if (values.ok() && !values.value().empty()) {
    if (nearest_ != nullptr && NoteNearestValue(phase, index, values.value())) return;
    for (const Value& value : values.value()) {
      // Nested quantifiers of a mapping multiply here, where the evaluator counts nothing.
      if (!eval::WorkLimit::TrySpend(0)) {
        result_.error = {eval::ErrorKind::kSize, "the limit on evaluation work was reached", {}, "", {}};
        is_stopped_ = true;
        return;
      }
      Assign(goal, value);
      Solve(phase, index + 1, pending);
    }
  } else if (goal.kind == Goal::Kind::kArguments && values.ok()) {
    // The action explains this best: Next applies it to nothing.
    if (Miss* const miss = NoteMiss(phase.at, phase.from, kGuarded, index + 1)) miss->step.terms = nullptr;
  } else {
    NoteFalseGoal(phase, index);
  }
}

void BranchSearch::FailAt(const Phase& phase, std::size_t index, const eval::EvalError& error) {
  // Without a list of its arguments, the action cannot be searched either.
  if (phase.is_late || error.kind == eval::ErrorKind::kNotEnumerable) {
    result_.error = error;
    return;
  }
  observe::StateTerms::DeferredError deferred{error};
  for (const Goal& goal : phase.goals.subspan(index)) {
    if (goal.source.is_valid()) deferred.unbound.insert(goal.slot);
    for (const observe::RuleArgument& unknown : goal.unknown)
      deferred.unbound.insert(mapped_->module().expr(unknown.value).variable.index);
  }
  Take(phase.at, phase.from, &deferred);
}

eval::Result<std::vector<Value>> BranchSearch::ValuesOf(const Goal& goal) {
  const State before = ModuleState(goal.from);
  const resolve::Expr& source = mapped_->module().expr(goal.source);
  // UNCHANGED of a variable of the mapping, which need not have a value yet.
  if (goal.kind == Goal::Kind::kEqual && source.kind == resolve::ExprKind::kVariable &&
      source.variable.index == goal.slot)
    return std::vector{before[goal.slot]};
  const eval::Result<Value> value = mapped_->Evaluate(goal.source, before, ModuleState(goal.to));
  if (!value.ok()) return value.error();
  if (value.value().is_unset()) {
    const observe::FieldPath* const absent = mapped_->AbsentField(goal.source, before);
    if (absent != nullptr) return observe::AbsentFieldError(*absent);
    return observe::UnsupportedForm("this value is null in an operation without a result", source.span,
                                    "read the result from event.return");
  }
  if (goal.kind == Goal::Kind::kEqual) return std::vector{value.value()};
  if (!value.value().is_set())
    return eval::EvalError{
        eval::ErrorKind::kType, "expected a set, found " + eval::ShortText(value.value()), source.span, "", {}};
  const std::span<const Value> elements = value.value().items();
  return std::vector(elements.begin(), elements.end());
}

// Each value is a tuple with an item for each of Goal::unknown.
eval::Result<std::vector<Value>> BranchSearch::ArgumentsOf(const ObservedStep& step, const Goal& goal) {
  if (step.terms->failure()) return step.terms->failure()->error;
  eval::ClaimedAction claim = step.action.value_or(eval::ClaimedAction());
  const State before = ModuleState(goal.from);
  for (const observe::RuleArgument& known : goal.known) {
    eval::Result<Value> value = mapped_->Evaluate(known.value, before, before);
    if (!value.ok()) return value.error();
    if (!value.value().is_unset()) claim.parameters[known.position] = std::move(value.value());
  }
  eval::ArgumentListing listing;
  for (const observe::RuleArgument& unknown : goal.unknown) listing.positions.push_back(unknown.position);
  const eval::Status error =
      stepper_->evaluator().Successors(states_[plan_begin_ + goal.from], {.claim = &claim, .listing = &listing},
                                       [](const eval::Successor&) { return true; });
  if (error && !eval::IsFalseAssertion(stepper_->program(), *error)) return *error;
  stepper_->NoteSampledDraw(context_.where, result_);
  const std::set<Value, eval::ValueLess> distinct(listing.tuples.begin(), listing.tuples.end());
  std::vector<Value> tuples;
  for (const Value& tuple : distinct) {
    // A variable may stand for several arguments.
    Assign(goal, tuple);
    bool agrees = true;
    for (std::size_t i = 0; i < goal.unknown.size(); ++i)
      agrees =
          agrees && eval::Same(frame_[mapped_->module().expr(goal.unknown[i].value).variable.index], tuple.item(i));
    if (agrees) tuples.push_back(tuple);
  }
  return tuples;
}

void BranchSearch::Assign(const Goal& goal, const Value& value) {
  if (goal.kind == Goal::Kind::kArguments) {
    for (std::size_t i = 0; i < goal.unknown.size(); ++i)
      frame_[mapped_->module().expr(goal.unknown[i].value).variable.index] = value.item(i);
  } else if (mapped_->uses().KindOf(goal.slot) == observe::UseFinder::Slot::kOwn) {
    states_[plan_begin_ + goal.to][mapped_->uses().SpecSlot(goal.slot)] = value;
  } else {
    frame_[goal.slot] = value;
  }
}

BranchSearch::Miss* BranchSearch::NoteMiss(std::size_t at, const Candidate& from, int phase, std::size_t solved) {
  const auto progress = std::tuple(DepthOf(at), phase, solved);
  if (nearest_ == nullptr) return nullptr;
  const ObservedStep& step = (*steps_)[at];
  const bool is_listed =
      refused_ != nullptr && refused_->size() < kRefusedMax && phase != kGuarded && phase != kConcluded;
  if (!is_listed && nearest_->has_value() && nearest_->value().progress >= progress) return nullptr;
  Miss miss{progress, from, step, step.terms->plan().is_observation};
  miss.step_count = DepthOf(steps_->size());
  return is_listed ? &refused_->emplace_back(std::move(miss)) : &nearest_->emplace(std::move(miss));
}

bool BranchSearch::NoteNearestValue(const Phase& phase, std::size_t index, const std::vector<Value>& values) {
  const Goal& goal = phase.goals[index];
  const std::span<const Goal> later = phase.goals.subspan(index + 1);
  const auto is_test = [](const Goal& one) { return one.kind == Goal::Kind::kTest; };
  const std::span<const Goal> tests(later.begin(), std::ranges::find_if_not(later, is_test));
  if (goal.kind == Goal::Kind::kEqual || tests.empty()) return false;
  observe::CandidateRanking ranking(*mapped_, mapped_->module().expr(goal.expr).span);
  const Value* nearest = &values.front();
  for (const Value& value : values) {
    Assign(goal, value);
    for (const Goal& test : tests) ranking.Test(test.expr, ModuleState(test.from), ModuleState(test.to));
    const bool is_wrapped = goal.kind == Goal::Kind::kArguments && value.size() == 1;
    if (ranking.Add(is_wrapped ? value.item(0) : value)) nearest = &value;
    if (ranking.fewest_failed() == 0) return false;
  }
  Assign(goal, *nearest);
  const auto first_false = std::ranges::find_if(tests, [&](const Goal& test) {
    return !mapped_->Holds(test.expr, ModuleState(test.from), ModuleState(test.to)).value_or(true);
  });
  if (first_false == tests.end()) return false;
  const std::size_t solved = index + 2 + tests.size() - ranking.fewest_failed();
  if (Miss* const miss = NoteMiss(phase.at, phase.from, phase.is_late ? kConcluded : kGuarded, solved)) {
    miss->formula = mapped_->Explain(first_false->expr, ModuleState(first_false->from), ModuleState(first_false->to));
    miss->formula->candidates = ranking.candidates();
    if (phase.is_late) miss->after = states_[phase.at + 1];
  }
  return true;
}

void BranchSearch::NoteFalseGoal(const Phase& phase, std::size_t index) {
  Miss* const miss = NoteMiss(phase.at, phase.from, phase.is_late ? kConcluded : kGuarded, index + 1);
  if (miss == nullptr) return;
  const Goal& goal = phase.goals[index];
  const bool has_source = goal.source.is_valid() && goal.kind != Goal::Kind::kTest;
  // A variable that has found no value shows none.
  miss->formula = mapped_->Explain(has_source ? goal.source : goal.expr, ModuleState(goal.from), ModuleState(goal.to));
  miss->formula->span = mapped_->module().expr(goal.expr).span;
  if (phase.is_late) miss->after = states_[phase.at + 1];
}

}  // namespace kelpie::refine
