#include "checker/driver/driven/possible_states.h"

#include <algorithm>
#include <unordered_set>
#include <utility>

#include "checker/driver/driven/driven_run.h"
#include "checker/observe/exchange.h"
#include "checker/observe/operation_join.h"
#include "checker/refine/order/cut_search.h"
#include "checker/refine/rejected_input.h"
#include "checker/refine/verdict_builder.h"
#include "checker/value/value_order.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

refine::Stepper MakeSilentStepper(const SpecSide& side, bool checks_properties) {
  refine::Budget budget = side.search.budget;
  budget.checks_properties = budget.checks_properties && checks_properties;
  eval::EvalOptions options = side.search.eval;
  options.print = nullptr;
  options.counts_truths = false;
  return {side.loaded.program, side.constants, std::move(budget), std::move(options), side.search.guards};
}

}  // namespace

PossibleStates::PossibleStates(SpecSide& side, const trace::Header& header)
    : side_(side),
      stepper_(MakeSilentStepper(side, true)),
      unchecked_stepper_(MakeSilentStepper(side, false)),
      observer_(side.loaded.program, header, &stepper_.evaluator()) {
  observer_.AllowRejectedInputs();
}

// The searches report an event that cannot be read.
observe::Observation PossibleStates::Observe(const trace::Event& event, const observe::EventTerms& terms) {
  observe::Observation observation;
  if (!observer_.Observe(event, terms, observation)) return observation;
  now_.is_complete = false;
  return {.steps = {{.is_disjunct = false}}, .is_seen = true};
}

observe::Observation PossibleStates::ObserveMapped(const EventMapper::Mapped& mapped) {
  if (mapped.ok()) return Observe(mapped.value().event, mapped.value().terms);
  now_.is_complete = false;
  return {};
}

observe::Observation PossibleStates::ObserveOperation(trace::Event call, std::optional<trace::Event> returned) {
  if (side_.mapper) side_.mapper->NoteOperation(call, where_);
  if (side_.mapper && returned) side_.mapper->NoteOperation(*returned, where_);
  trace::Event step{.id = call.id, .claims = {std::move(call.claims.front())}};
  if (returned && !returned->claims.empty() &&
      observe::AddResult(returned->claims.front(), call.operation, step.claims.front()))
    now_.is_complete = false;
  if (!side_.mapper) return Observe(step);
  step.operation = call.operation;
  return ObserveMapped(side_.mapper->MapOperation(side_.mapper->JoinOperation(std::move(step))));
}

void PossibleStates::Start(const observe::Observation& first) {
  const observe::ObservedStep* const shown =
      first.is_seen && first.kind == trace::EventKind::kInit ? &first.steps.front() : nullptr;
  refine::StepResult result;
  const auto add = [&](const eval::State& state) {
    if (shown == nullptr || refine::Stepper::IsObservedIn(state, *shown, result)) now_.candidates.push_back({state});
    return now_.candidates.size() <= stepper_.budget().frontier_max;
  };
  if (const auto& start = stepper_.budget().log_start) {
    std::ranges::for_each(start->states, add);
  } else {
    refine::Stepper::Pinned pinned(stepper_.program().spec->variables.size());
    if (shown != nullptr) observe::FindPinnedValues(*shown, pinned);
    if (stepper_.evaluator().InitialStates(add, {.pinned = &pinned})) now_.candidates.clear();
  }
  if (result.error || now_.candidates.empty() || now_.candidates.size() > stepper_.budget().frontier_max)
    now_.is_complete = false;
}

void PossibleStates::Take(const trace::Event& event) {
  const observe::Observation observation =
      side_.mapper ? ObserveMapped(side_.mapper->MapLine(event, where_)) : Observe(event);
  if (where_.index == 1) Start(observation);
  if (!observation.is_seen || event.kind == trace::EventKind::kInit) return;
  for (const Candidate& from : std::exchange(now_.candidates, {})) {
    for (refine::Candidate& next : steps_.After(from.state, observation, where_))
      now_.candidates.push_back({std::move(next.state), from.applied});
  }
  if (event.outcome == trace::Outcome::kRefused) ExcludeEnabling(observer_.rejected_input());
  if (IsIdleEvent(event)) ExcludeBusy(event);
  if (IsOverdueEvent(event)) ExcludeDue();
}

void PossibleStates::Open(std::span<const trace::Event> events) {
  const trace::Event& event = events.front();
  if (where_.index == 1 || event.claims.empty()) {
    now_.is_complete = false;
    return;
  }
  Call& call = now_.calls[event.operation] = {observe::RequestedClaim(event.input)};
  const auto end = std::ranges::find(events.begin() + 1, events.end(), event.operation, &trace::Event::operation);
  const trace::Outcome outcome =
      end == events.end() ? trace::Outcome::kUnknown : end->outcome.value_or(trace::Outcome::kOk);
  if (outcome == trace::Outcome::kFailed && IsMarkedAsRefused(event)) {
    const trace::Event refusal{
        .id = event.id, .claims = {call.request}, .outcome = trace::Outcome::kRefused, .input = event.input};
    observe::Observation effect =
        side_.mapper ? ObserveMapped(side_.mapper->MapLine(refusal, where_)) : Observe(refusal);
    if (!effect.is_seen) return;
    call.effect = std::move(effect);
    call.refused = observer_.rejected_input();
  }
  if (outcome != trace::Outcome::kOk && outcome != trace::Outcome::kUnknown) return;
  observe::Observation effect =
      ObserveOperation(event, outcome == trace::Outcome::kOk ? std::optional(*end) : std::nullopt);
  if (effect.is_seen) call.effect = std::move(effect);
}

void PossibleStates::Close(const trace::Event& returned) {
  const auto call = now_.calls.find(returned.operation);
  if (call == now_.calls.end()) return;
  call->second.is_open = false;
  if (returned.outcome == trace::Outcome::kUnknown) return;
  const auto is_unapplied = [&](const Candidate& one) { return !one.applied.contains(call->first); };
  if (const std::optional<observe::ObservedStep>& refused = call->second.refused) {
    std::unordered_set<std::uint64_t> kept;
    for (const Candidate& one : now_.candidates) {
      if (!is_unapplied(one)) kept.insert(eval::HashState(one.state));
    }
    const auto excluded = std::ranges::find_if(
        now_.candidates, [&](const Candidate& one) { return !kept.contains(eval::HashState(one.state)); });
    if (excluded != now_.candidates.end()) NoteRefusal(excluded->state, *refused);
  }
  if (call->second.effect) std::erase_if(now_.candidates, is_unapplied);
  for (Candidate& candidate : now_.candidates) candidate.applied.erase(call->first);
  now_.calls.erase(call);
}

bool PossibleStates::Candidate::IsSame(const Candidate& other) const {
  return applied == other.applied && eval::SameState(state, other.state);
}

void PossibleStates::ApplyCalls() {
  refine::CutSearch<Candidate> search;
  for (Candidate& candidate : std::exchange(now_.candidates, {})) search.Add(std::move(candidate));
  std::vector<Candidate>& all = search.nodes();
  const std::uint64_t count_max = stepper_.budget().frontier_max;
  search.Run(count_max, [&](std::size_t from) {
    if (all.size() > count_max) return;  // some of the states are of no use
    for (const auto& [operation, call] : now_.calls) {
      if (!call.effect || all[from].applied.contains(operation)) continue;
      std::set<std::string> applied = all[from].applied;
      applied.insert(operation);
      for (refine::Candidate& next : steps_.After(all[from].state, *call.effect, where_)) {
        if (!call.refused || !IsEnabled(next.state, *call.refused)) search.Add({std::move(next.state), applied});
      }
    }
  });
  if (all.size() <= count_max) {
    now_.candidates = std::move(all);
  } else {
    now_.is_complete = false;
  }
}

void PossibleStates::NoteExclusion(const std::string& action, const eval::State& state, std::string remark) {
  if (std::exchange(now_.excluding_event, where_.index) == where_.index) return;
  const program::Program& program = stepper_.program();
  now_.exclusion = {.check = refine::Check::kInput, .action = action, .remark = std::move(remark), .before = state};
  if (const program::ActionOperator* const found = program.FindClaimable(action))
    now_.exclusion.span = program.spec->definition(found->definition).name_span;
}

bool PossibleStates::IsEnabled(const eval::State& state, const observe::ObservedStep& input) {
  refine::StepResult result;
  const std::optional<bool> is_enabled = refine::IsInputEnabled(stepper_, state, input, where_, result);
  has_undecided_step_ = has_undecided_step_ || !is_enabled;
  return is_enabled == true;
}

void PossibleStates::NoteRefusal(const eval::State& state, const observe::ObservedStep& refused) {
  now_.excluding_event = where_.index;
  now_.exclusion = refine::ExplainRefusal(stepper_.program(), refused, {{.state = state}});
}

void PossibleStates::ExcludeEnabling(const observe::ObservedStep& refused) {
  std::erase_if(now_.candidates, [&](const Candidate& one) {
    const bool is_enabled = IsEnabled(one.state, refused);
    if (is_enabled) NoteRefusal(one.state, refused);
    return is_enabled;
  });
}

bool PossibleStates::HasFairStep(const eval::State& state, const trace::Claim& claim) {
  fair_trials_.Reset();
  const refine::Frontier steps =
      fair_trials_.After(state, Observe({.claims = {claim}}), where_, refine::HiddenSteps::Use::kNone);
  if (std::ranges::any_of(steps, [&](const auto& next) { return fair_.IsFair(state, next.state); })) return true;
  const bool has_missed_steps = fair_trials_.error() || fair_trials_.incomplete() != nullptr;
  has_undecided_step_ = has_undecided_step_ || (has_missed_steps && fair_.Mentions(claim.action));
  return false;
}

void PossibleStates::ExcludeBusy(const trace::Event& idle) {
  if (!own_actions_) {
    std::vector<std::string> inputs;
    for (const trace::Value& name : FieldOrUnknown(idle.input, "inputs").elements()) inputs.push_back(name.text());
    own_actions_ = fair_.OwnActions(inputs);
  }
  const std::vector<std::string>& own_actions = *own_actions_;
  std::erase_if(now_.candidates, [&](const Candidate& one) {
    for (const auto& [operation, call] : now_.calls) {
      const std::string& action = call.request.action;
      if (!call.is_open || !fair_.Mentions(action)) continue;
      if (!one.applied.contains(operation) && !HasFairStep(one.state, call.request)) continue;
      NoteExclusion(action, one.state,
                    "the system is idle, but an open call of the fair action " + action + " can return");
      return true;
    }
    const auto due = std::ranges::find_if(
        own_actions, [&](const std::string& action) { return HasFairStep(one.state, {.action = action}); });
    if (due == own_actions.end()) return false;
    NoteExclusion(*due, one.state, "the system is idle, but the fair action " + *due + " is enabled");
    return true;
  });
  has_undecided_step_ = has_undecided_step_ || !fair_.is_complete();
}

void PossibleStates::Follow(std::span<const trace::Event> events) {
  if (now_.event_count == events.size()) return;
  // A return adds outputs to its call, so the events since the first open call are taken again.
  if (now_.event_count != settled_.event_count) now_ = settled_;
  while (now_.event_count < events.size()) {
    const std::span<const trace::Event> rest = events.subspan(now_.event_count);
    where_.index = ++now_.event_count;
    where_.line = where_.index + 1;
    steps_.Reset();
    switch (rest.front().kind) {
      case trace::EventKind::kCall: Open(rest); break;
      case trace::EventKind::kReturn: Close(rest.front()); break;
      case trace::EventKind::kLost: now_.is_complete = false; break;
      default: Take(rest.front());
    }
    ApplyCalls();
    if (steps_.error() || steps_.incomplete() != nullptr) now_.is_complete = false;
    if (std::ranges::none_of(now_.calls, [](const auto& call) { return call.second.is_open; })) settled_ = now_;
  }
}

std::vector<eval::State> PossibleStates::States() const {
  if (!now_.is_complete) return {};
  refine::Frontier frontier;
  for (const Candidate& candidate : now_.candidates) frontier.emplace_back().state = candidate.state;
  refine::MergeEqual(frontier);
  return refine::StatesOf(frontier);
}

const PossibleStates::Call* PossibleStates::FindDueCall(const Candidate& candidate) {
  for (const auto& [operation, call] : now_.calls) {
    if (!call.is_open || !call.effect || call.refused) continue;
    if (candidate.applied.contains(operation) ||
        !trials_.After(candidate.state, *call.effect, where_, refine::HiddenSteps::Use::kNone).empty())
      return &call;
  }
  return nullptr;
}

bool PossibleStates::IsReturnDue() {
  return !now_.candidates.empty() &&
         std::ranges::all_of(now_.candidates, [this](const Candidate& one) { return FindDueCall(one) != nullptr; });
}

void PossibleStates::ExcludeDue() {
  std::erase_if(now_.candidates, [this](const Candidate& one) {
    const Call* const due = FindDueCall(one);
    if (due == nullptr) return false;
    const std::string& action = due->request.action;
    NoteExclusion(action, one.state, "a call of " + action + " stayed open beyond --timeout, although it can return");
    return true;
  });
}

void PossibleStates::Conclude(std::span<const trace::Event> events, refine::CheckResult& result) {
  const auto violate = [&](refine::Explanation explanation, std::size_t index) {
    refine::VerdictBuilder verdict;
    verdict.report() = std::move(result);
    verdict.Violate(std::move(explanation), refine::EventReference{.id = events[index - 1].id, .index = index});
    result = verdict.Build();
    result.orders.reset();
  };
  if (is_refuted() && now_.excluding_event > 0) return violate(now_.exclusion, now_.excluding_event);
  if (const auto death = std::ranges::find_if(events, observe::HasSystemDied); death != events.end()) {
    const observe::ObservedStep input{.action_name = observe::RequestedClaim(death->input).action};
    return violate(refine::ExplainDeath(stepper_.program(), input),
                   static_cast<std::size_t>(death - events.begin()) + 1);
  }
  const auto needs_states = [](const trace::Event& event) {
    return IsIdleEvent(event) || IsOverdueEvent(event) || event.outcome == trace::Outcome::kRefused ||
           IsMarkedAsRefused(event);
  };
  if (has_undecided_step_ || (now_.candidates.empty() && std::ranges::any_of(events, needs_states))) {
    result.AddDoubt({trace::DoubtKind::kUncheckedAnswer,
                     "a refusal or an idle event was not checked, because the states or steps cannot be listed"});
  }
}

}  // namespace kelpie::driver
