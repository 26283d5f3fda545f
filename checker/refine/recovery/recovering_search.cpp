#include "checker/refine/recovery/recovering_search.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/observe/state_terms.h"
#include "checker/refine/explain/behavior.h"
#include "checker/refine/recovery/recovery.h"
#include "checker/refine/time_limit.h"
#include "checker/value/value_order.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::refine {

namespace {

// The fields of the line that the mapping compares only once it has a state.
void AddComputedFields(const observe::StateTerms& terms, std::vector<eval::Value>& values) {
  const observe::PlannedStep& plan = terms.plan();
  const eval::Value& event = terms.states().EventOf(terms.frame());
  const auto add = [&](resolve::ExprId id) {
    if (!id.is_valid()) return;
    const observe::Uses& uses = terms.states().uses().Of(id);
    if (uses.reads_whole_event) values.push_back(event);
    for (const observe::FieldPath& field : uses.fields)
      values.push_back(field.In(event) != nullptr ? *field.In(event) : values[0]);
  };
  std::ranges::for_each(plan.formulas, add);
  std::ranges::for_each(plan.goals, add, &observe::Goal::expr);
  std::ranges::for_each(plan.late_goals, add, &observe::Goal::expr);
  std::ranges::for_each(plan.computed_arguments, add, &observe::RuleArgument::value);
  for (const observe::RuleFact& fact : plan.computed_facts) {
    add(fact.value);
    std::ranges::for_each(fact.path.steps, add, &observe::RulePath::Step::expr);
  }
}

// Collects the actions that the steps may take, and the values that they show.
void SurveyClaims(const std::vector<observe::ObservedStep>& steps, bool is_observation, std::set<std::string>& actions,
                  std::vector<eval::Value>& values) {
  for (const observe::ObservedStep& step : steps) {
    if (const observe::StateTerms::Branches* const branches = observe::BranchesOf(step)) {
      for (const auto& branch : *branches) SurveyClaims(branch, false, actions, values);
      continue;
    }
    const bool is_still = is_observation || (step.terms && step.terms->plan().is_observation);
    actions.insert(is_still ? "(no step)" : step.action_name.empty() ? "(any action)" : step.action_name);
    values.push_back(eval::Value::String(step.action_name));
    if (step.action) {
      for (const auto& argument : step.action->parameters) values.push_back(argument.value_or(values.front()));
      for (const auto& [name, value] : step.action->bound)
        values.insert(values.end(), {eval::Value::String(name), value});
    }
    const auto add = [&](const observe::Fact& fact) {
      values.insert(values.end(), {eval::Value::Int(fact.path.slot), eval::Value::Int(static_cast<int>(fact.op))});
      values.insert(values.end(), fact.path.steps.begin(), fact.path.steps.end());
      values.push_back(fact.pattern.is_exact() ? fact.pattern.value() : eval::Value::String(fact.pattern.ToString()));
    };
    std::ranges::for_each(step.reads, add);
    std::ranges::for_each(step.updates, add);
    if (step.terms) AddComputedFields(*step.terms, values);
  }
}

CheckResult FindingOf(const std::string& spec, Explanation why, const EventReference& where) {
  VerdictBuilder finding;
  finding.report().spec = spec;
  finding.Violate(std::move(why), where);
  return std::move(finding.report());
}

}  // namespace

RecoveringSearch::RecoveringSearch(Stepper& stepper, const SplitProgram& split, const trace::Header& header,
                                   std::optional<std::int64_t> clock_error_ns, std::uint64_t proved_index,
                                   Listener listener)
    : stepper_(stepper),
      observer_(stepper.shared_program(), header, &stepper.evaluator()),
      search_(stepper, observer_.claimed_spec()),
      guesses_(stepper, split),
      ties_(clock_error_ns),
      proved_index_(proved_index),
      listener_(std::move(listener)) {
  search_.ExpectNodes(header);
}

void RecoveringSearch::Feed(const trace::Event& event, EventReference where, const observe::EventTerms& terms) {
  search_.NoteEvent(event, where, event.has_input());
  observe::Observation observation;
  if (auto bad = observer_.Observe(event, terms, observation)) {
    CheckResult finding;
    VerdictBuilder::RejectInput(finding, std::move(*bad), where);
    listener_.add(finding);
    return;
  }
  CheckResult& report = search_.verdict().report();
  ++(observation.is_seen ? report.event_count : report.ignored_count);
  search_.NoteCut(where.id);
  if (observation.is_seen) {
    OutlineClaim(stepper_.program(), observer_.claimed_spec(), event, where);
    const bool is_init = observation.kind == trace::EventKind::kInit;
    if (!is_init && !search_.is_started()) search_.Start(observation, where);
    if (!ties_ || is_init || search_.verdict().is_final()) return Take(observation, where, true);
    if (ties_->EndsBefore(event)) TakeTies();
  }
  if (ties_ && !stop_) ties_->Add(event, std::move(observation), where);
}

void RecoveringSearch::TakeTies() {
  while (ties_ && !ties_->empty() && !stop_) {
    TiedEvents::Plan plan = ties_->Order(steps_, search_.frontier(), proved_index_);
    for (TiedEvents::Move& move : plan.moves) {
      if (!move.before.empty()) search_.Resume(std::move(move.before));
      Take(move.event->observation, move.event->where, plan.is_complete);
      if (!stop_ && search_.is_sample()) stop_ = FindStop(move.event->where, false);
      if (stop_) return;
    }
    if (!plan.after.empty()) search_.Resume(std::move(plan.after));
    stepper_.properties().ResumeInvariants(search_.frontier());
  }
}

void RecoveringSearch::Take(observe::Observation& observation, const EventReference& where, bool has_all_orders) {
  constexpr std::size_t kRecentMax = 8;
  std::set<std::string> actions;
  std::vector<eval::Value> values;
  const bool is_still = observation.kind == trace::EventKind::kObserve || observation.kind == trace::EventKind::kInit;
  SurveyClaims(observation.steps, is_still, actions, values);
  const std::string name = trace::Joined(actions);
  if (recent_.size() > kRecentMax) recent_.pop_front();
  recent_.push_back(eval::HashState(values));
  for (const std::string& invariant : stepper_.properties().SuspendedInvariants()) ++counts_.suspended[invariant];
  rejections_ <<= 1U;

  VerdictBuilder& verdict = search_.verdict();
  if (has_recovered_) verdict.Reopen();  // an error in a guessed state only refutes that guess
  if (counts_.actions.contains(name) && counts_.actions[name].rejected > 0) RejectIfKnown(observation, where);
  if (!verdict.is_final()) search_.Advance(observation, where);
  if (!has_recovered_) limit_.NoteOwnWidth(search_.width());
  if (!verdict.is_final()) {
    ++counts_.actions[name].explained;
    if (has_recovered_) ReportBroken(nullptr, search_.frontier(), where);
    if (limit_.NoteEvent(search_.frontier()) && !search_.is_sample()) {
      Frontier kept = search_.frontier();
      counts_.dropped_guesses += limit_.Apply(kept, true);
      search_.Resume(std::move(kept));
    }
    if (!ties_) stepper_.properties().ResumeInvariants(search_.frontier());
    return;
  }
  stop_ = FindStop(where, has_all_orders);
  if (stop_) return;
  ++counts_.actions[name].rejected;
  CheckResult& finding = verdict.report();
  if (const auto& action = observation.steps.front().action;
      action && observation.steps.size() == 1 && finding.failed_at)
    DescribeAction(stepper_.program(), *action, *finding.failed_at);
  if (!finding.explanations.empty()) guesses_.SkipKnownConjuncts(finding.explanations.front());
  rejections_[0] = !listener_.add(finding) && (finding.explanations.empty() || !RepeatsOffset(finding.explanations[0]));
  if (2 * rejections_.count() < rejections_.size())
    return Recover(observation, where, std::ranges::count(recent_, recent_.back()) > 1);
  stop_ = {RecoveryStop::kLostTrack,
           "10 of the last 20 lines are rejected; if their causes are known, name them with --accept", where};
}

std::optional<RecoveryStop> RecoveringSearch::FindStop(const EventReference& where, bool has_all_orders) {
  const TimeLimit* const time = stepper_.budget().time_limit;
  if (TimeLimit::IsReached(time)) return {{RecoveryStop::kLimit, time->Reason(), where}};
  if (search_.is_sample())
    return {{RecoveryStop::kSolver, "the possible states are too many to list, so Z3 holds them", where}};
  if (const std::optional<LimitReached>& limit = search_.verdict().report().limit)
    return {{RecoveryStop::kLimit, "it needs all possible states, and they exceed the limit " + limit->name, where}};
  if (search_.frontier().empty() || where.kind == trace::EventKind::kInit)
    return {{RecoveryStop::kStart, "no initial state explains the trace", where}};
  if (has_recovered_ || proved_index_ == 0 ? has_all_orders : where.index == proved_index_) return std::nullopt;
  return {{RecoveryStop::kOrders, "the lines around it have too many possible orders; --assume-order checks only one",
           where}};
}

void RecoveringSearch::RejectIfKnown(observe::Observation observation, const EventReference& where) {
  // The search itself has to take any steps before the rejected one.
  if (steps_.has_hidden_steps() || observation.steps.size() > 1 || search_.is_sample() || probe_.is_sample()) return;
  Frontier states;
  for (const Candidate& one : search_.frontier()) states.push_back({.state = one.state});
  probe_.Resume(std::move(states));
  probe_.Advance(observation, where);
  CheckResult& found = probe_.verdict().report();
  if (probe_.verdict().kind() == Verdict::kViolates && !search_.verdict().incomplete() && listener_.is_known(found))
    search_.verdict().Violate(std::move(found.explanations.front()), found.failed_at.value_or(where));
}

void RecoveringSearch::Recover(const observe::Observation& observation, const EventReference& where, bool is_repeated) {
  const CheckResult& finding = search_.verdict().report();
  const Explanation* why = finding.explanations.empty() ? nullptr : &finding.explanations.front();
  const bool is_observation = observation.kind == trace::EventKind::kObserve;
  const StepContext context{where, is_observation ? WitnessKind::kObserve : WitnessKind::kStep};
  // The search has taken the earlier steps of the event.
  const std::size_t part = observation.steps.size() > 1 && finding.failed_at ? finding.failed_at->part : 1;
  Frontier frontier = search_.frontier();
  for (std::size_t i = std::max<std::size_t>(part, 1) - 1; i < observation.steps.size(); ++i) {
    const Frontier before = std::move(frontier);
    std::vector<Explanation> further;
    frontier =
        RecoverFrom(stepper_, before, observation.steps[i], context, std::exchange(why, nullptr), is_repeated, further);
    for (Explanation& one : further)
      listener_.add(FindingOf(finding.spec, std::move(one), finding.failed_at.value_or(where)));
    counts_.dropped_guesses += limit_.Apply(frontier, false);
    search_.vacuity().NoteStep(observation.steps[i]);
    search_.history().NoteStep(before.front().state, frontier.front().state, observation.steps[i], where);
    stepper_.properties().SuspendInvariants(frontier);
    ReportBroken(&before, frontier, finding.failed_at.value_or(where));
  }
  search_.Resume(std::move(frontier));
  has_recovered_ = true;
}

void RecoveringSearch::ReportBroken(const Frontier* before, const Frontier& after, const EventReference& where) {
  const CheckResult& report = search_.verdict().report();
  for (Explanation& why : guesses_.FindBroken(before, after)) {
    if (!report.explanations.empty() && IsSameFault(report.explanations.front(), why)) continue;
    listener_.add(FindingOf(report.spec, std::move(why), where));
  }
}

bool RecoveringSearch::RepeatsOffset(const Explanation& why) {
  constexpr std::size_t kOffsetsMax = 10'000;
  if (!why.formula || !why.formula->sides) return false;
  const auto& [computed, logged] = *why.formula->sides;
  if (!computed.variable.empty() || !computed.value.is_int() || !logged.value.is_int()) return false;
  std::string paths;
  for (const eval::ConjunctValue::Part& part : why.formula->parts) paths += observe::PathText(part.variable, part.path);
  if (offsets_.size() == kOffsetsMax) offsets_.clear();
  const auto offset =
      static_cast<std::uint64_t>(logged.value.as_int()) - static_cast<std::uint64_t>(computed.value.as_int());
  return std::exchange(offsets_[paths], offset) == offset;
}

CheckResult RecoveringSearch::Finish() {
  TakeTies();
  if (!stop_) search_.Finish();
  for (const std::string& name : guesses_.undecided()) {
    search_.verdict().Warn(trace::DoubtKind::kUndecidedProperty,
                           name + " was not decided: a part of it has no value in the state after a rejected line");
  }
  return search_.verdict().Build();
}

}  // namespace kelpie::refine
