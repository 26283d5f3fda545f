#include "checker/minimize/retelling.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "checker/observe/event_value.h"
#include "checker/refine/explain/behavior.h"
#include "checker/refine/explain/shown_formulas.h"
#include "checker/value/value_order.h"
#include "trace/value/lookup.h"

namespace kelpie::minimize {

using eval::ClaimedAction;
using eval::State;
using eval::Value;

namespace {

constexpr std::size_t kNowhere = SIZE_MAX;

// It only proposes steps, so it tries few of them and leaves the invariants to the check that follows.
refine::Stepper StepperOf(const report::CheckCase& refused, driver::SearchSettings search,
                          const trace::Header& header) {
  constexpr std::uint64_t kSuccessorsMax = 8;
  search.budget.frontier_max = kSuccessorsMax;
  search.budget.checks_properties = false;
  auto constants = observe::ReadConstants(*refused.program, header);
  return {refused.program, constants.ok() ? std::move(constants.value()) : eval::ConstantValues(),
          std::move(search.budget), std::move(search.eval), search.guards};
}

void AddNames(const Value& value, std::vector<Value>& names) {
  if (value.kind() == eval::ValueKind::kString || value.kind() == eval::ValueKind::kModelValue) names.push_back(value);
}

std::string NameOfPlace(const trace::Location& location) {
  for (auto step = location.path.rbegin(); step != location.path.rend(); ++step) {
    if (step->kind() == trace::ValueKind::kString) return step->text();
  }
  return location.variable;
}

}  // namespace

Retelling::Retelling(const driver::EventJudge& judge, const report::CheckCase& refused, const driver::SearchSettings& check,
                     const trace::Header& header, const std::vector<trace::Event>& events)
    : judge_(judge),
      case_(refused),
      events_(events),
      stepper_(StepperOf(refused, check, header)),
      observer_(refused.program, header, &stepper_.evaluator()) {}

bool Retelling::Begin(const driver::Refusal& why) {
  why_ = why;
  told_ = events_;
  said_.resize(events_.size());
  const std::size_t last = events_.size() - 1;
  for (std::size_t i = 0; i <= last; ++i) {
    auto observation = observer_.Observe(events_[i]);
    if (!observation.ok()) return false;
    const bool is_observation = observation.value().kind == trace::EventKind::kObserve;
    if (!observation.value().is_seen || (is_observation && i < last)) continue;  // it changes nothing
    if (observation.value().kind != trace::EventKind::kStep) return false;
    const trace::Claim* const mine = trace::ClaimAbout(events_[i], observer_.claimed_spec());
    std::vector<observe::ObservedStep>& steps = observation.value().steps;
    for (std::size_t part = 0; part < steps.size(); ++part) {
      if (!steps[part].action) return false;
      Said& said = said_[i].emplace_back();
      said.step = std::move(steps[part]);
      said.claim = mine->steps.empty() ? mine : &mine->steps[part];
      for (const auto& [name, value] : refine::ClaimedArguments(*case_.program, *said.step.action))
        AddNames(value, said.names);
    }
    // Arguments come anew each time.
    trace::Claim claim = *mine;
    const auto forget_facts = [](trace::Claim& one) {
      one.reads.clear();
      one.updates.clear();
      one.frame_closed.clear();
    };
    forget_facts(claim);
    std::for_each(claim.steps.begin(), claim.steps.end(), forget_facts);
    told_[i].claims.assign(1, std::move(claim));
  }
  if (said_[last].size() != 1) return false;
  std::size_t count = 0;
  const auto status = stepper_.evaluator().InitialStates([&](const State& state) {
    initial_ = state;
    return ++count < 2;
  });
  if (status || count != 1) return false;
  const std::vector<bool> all(events_.size(), true);
  (void)judge_.Judge(events_, all, &states_);
  for (std::size_t i = 0; i < last; ++i) {
    if (!said_[i].empty() && states_[i].empty()) return false;  // a limit was reached
  }
  return true;
}

trace::Claim Retelling::WholeClaim(std::size_t i, const trace::Event& told) const {
  const trace::Claim& now = told.claims.front();
  trace::Claim whole = now;
  const auto add_facts = [&](std::size_t part, trace::Claim& claim) {
    claim.reads = said_[i][part].claim->reads;
    claim.updates = said_[i][part].claim->updates;
  };
  if (whole.steps.empty()) add_facts(0, whole);
  for (std::size_t part = 0; part < whole.steps.size(); ++part) add_facts(part, whole.steps[part]);
  return whole;
}

std::optional<State> Retelling::Follow(const Said& said, const ClaimedAction& action, const State& now,
                                       bool is_pinned) {
  observe::Observation event;
  observe::ObservedStep& step = event.steps.emplace_back();
  step.action = action;
  step.action_name = said.step.action_name;
  const auto is_whole = [](const observe::Fact& fact) { return fact.path.steps.empty(); };
  if (is_pinned) std::ranges::copy_if(said.step.updates, std::back_inserter(step.updates), is_whole);
  // Of several the one that shows most of what the event showed.
  std::optional<State> best;
  std::size_t agreeing_most = 0;
  for (refine::Candidate& next : steps_.After(now, event, {})) {
    std::size_t agreeing = 0;
    for (const observe::Fact& fact : said.step.updates) {
      const Value* there = observe::ValueAt(next.state, fact.path);
      agreeing += there != nullptr && fact.pattern.is_exact() && eval::Same(*there, fact.pattern.value()) ? 1 : 0;
    }
    if (!best || agreeing > agreeing_most) best = std::move(next.state);
    agreeing_most = std::max(agreeing_most, agreeing);
  }
  return best;
}

std::vector<ClaimedAction> Retelling::OtherArguments(const Said& said, const Counterparts& counterparts) const {
  const ClaimedAction& told = *said.step.action;
  const auto& parameters = case_.program->spec->definition(told.paths->definition).parameters;
  ClaimedAction best = told;
  std::vector<ClaimedAction> ways;
  std::vector<std::pair<Value*, std::vector<Value>>> choices;  // places in `best`
  for (std::size_t i = 0; i < told.parameters.size(); ++i) {
    if (!told.parameters[i]) continue;
    choices.emplace_back(&*best.parameters[i], counterparts.Of(*told.parameters[i], parameters[i].name, said.names));
  }
  for (std::size_t i = 0; i < told.bound.size(); ++i) {
    choices.emplace_back(&best.bound[i].second, counterparts.Of(told.bound[i].second, told.bound[i].first, said.names));
  }
  bool is_any_other = false;
  for (auto& [place, values] : choices) {
    is_any_other = is_any_other || values.size() > 1;
    *place = values.front();
  }
  if (!is_any_other) return ways;
  ways.push_back(best);
  // One at a time.
  for (auto& [place, values] : choices) {
    for (std::size_t other = 1; other < values.size(); ++other) {
      *place = values[other];
      ways.push_back(best);
    }
    *place = values.front();
  }
  return ways;
}

std::optional<Retelling::Taken> Retelling::Take(const Said& said, const State& now, const Counterparts& counterparts) {
  const auto is_whole = [](const observe::Fact& fact) { return fact.path.steps.empty(); };
  const bool shows_whole = std::any_of(said.step.updates.begin(), said.step.updates.end(), is_whole);
  const auto try_it = [&](const ClaimedAction& action) -> std::optional<Taken> {
    for (const bool is_pinned : {true, false}) {
      if (is_pinned && !shows_whole) continue;
      if (auto next = Follow(said, action, now, is_pinned)) return Taken{std::move(*next), action, is_pinned};
    }
    return std::nullopt;
  };
  if (auto taken = try_it(*said.step.action)) return taken;
  for (const ClaimedAction& action : OtherArguments(said, counterparts)) {
    if (auto taken = try_it(action)) return taken;
  }
  return std::nullopt;
}

std::optional<State> Retelling::TakeEvent(std::size_t i, const State& now, const Counterparts& counterparts) {
  const auto is_whole = [](const trace::Update& update) {
    return update.location.path.empty() && update.op == trace::UpdateOp::kSet;
  };
  trace::Claim& whole = told_[i].claims.front();
  State state = now;
  for (std::size_t part = 0; part < said_[i].size(); ++part) {
    const Said& said = said_[i][part];
    auto taken = Take(said, state, counterparts);
    if (!taken) return std::nullopt;
    trace::Claim& claim = whole.steps.empty() ? whole : whole.steps[part];
    claim.args = Written(said, taken->action);
    claim.updates.clear();
    if (taken->is_pinned)
      std::copy_if(said.claim->updates.begin(), said.claim->updates.end(), std::back_inserter(claim.updates), is_whole);
    state = std::move(taken->state);
  }
  return state;
}

trace::Arguments Retelling::Written(const Said& said, const ClaimedAction& action) const {
  const ClaimedAction& told = *said.step.action;
  const auto& parameters = case_.program->spec->definition(told.paths->definition).parameters;
  trace::Arguments args = said.claim->args;
  const auto tell = [&](const Value& was, const Value& is, std::size_t parameter, const std::string& name) {
    if (eval::Same(was, is)) return;
    if (parameter < args.positional.size()) args.positional[parameter] = observe::ToTrace(is);
    for (auto& [named, value] : args.named) {
      if (named == name) value = observe::ToTrace(is);
    }
  };
  for (std::size_t p = 0; p < told.parameters.size(); ++p) {
    if (told.parameters[p]) tell(*told.parameters[p], *action.parameters[p], p, parameters[p].name);
  }
  for (std::size_t b = 0; b < told.bound.size(); ++b)
    tell(told.bound[b].second, action.bound[b].second, kNowhere, told.bound[b].first);
  return args;
}

std::vector<trace::Update> Retelling::ShownAtReason(const Counterparts& counterparts, bool is_as_told) const {
  const std::vector<observe::Mismatch> wrong = refine::MismatchesOf(case_.result.explanations.front());
  const Said& said = said_.back().front();
  std::vector<trace::Update> shown;
  for (std::size_t i = 0; i < said.step.updates.size(); ++i) {
    const observe::Fact& fact = said.step.updates[i];
    const bool is_wrong = std::ranges::any_of(wrong, [&](const observe::Mismatch& one) {
      return refine::IsPathWithin(one.path, fact.path) || refine::IsPathWithin(fact.path, one.path);
    });
    if (!is_wrong) continue;
    trace::Update update = said.claim->updates[i];
    if (!is_as_told && fact.pattern.is_exact()) {
      std::vector<Value> about = said.names;
      for (const Value& step : fact.path.steps) AddNames(step, about);
      update.value = observe::ToTrace(counterparts.Of(fact.pattern.value(), NameOfPlace(update.location), about)[0]);
    }
    shown.push_back(std::move(update));
  }
  return shown;
}

std::vector<Retelling::Ending> Retelling::Endings(const Counterparts& counterparts) const {
  const Said& said = said_.back().front();
  std::vector<ClaimedAction> ways = OtherArguments(said, counterparts);
  ways.push_back(*said.step.action);
  std::vector<std::vector<trace::Update>> shown;
  for (const bool is_as_told : {false, true}) {
    std::vector<trace::Update> updates = ShownAtReason(counterparts, is_as_told);
    if (shown.empty() || !(shown.front() == updates)) shown.push_back(std::move(updates));
  }
  std::vector<Ending> endings;
  for (const ClaimedAction& action : ways) {
    for (const std::vector<trace::Update>& updates : shown) {
      trace::Claim& ending = endings.emplace_back(Ending{action, told_.back().claims.front()}).claim;
      ending.args = Written(said, action);
      ending.updates = updates;
    }
  }
  return endings;
}

bool Retelling::MayBeRefused(const ClaimedAction& action, const State& now) {
  if (why_.check != static_cast<int>(refine::Check::kGuard) || why_.conjunct == UINT32_MAX) return true;
  eval::NearestMiss nearest;
  eval::Status status;
  const bool is_taken = stepper_.evaluator().HasSuccessor(now, {.claim = &action, .nearest = &nearest}, &status);
  if (status) return true;
  const eval::ConjunctValue* const miss = eval::FirstFalseOf(nearest.conjuncts);
  return !is_taken && (miss == nullptr || miss->expr.index == why_.conjunct);
}

bool Retelling::Tell(std::vector<bool>& is_kept, std::vector<trace::Event>& told) {
  std::vector<bool> is_left(events_.size(), false);
  Counterparts counterparts(*case_.program);
  const std::size_t last = events_.size() - 1;
  State now = initial_;
  const State* noted = &initial_;
  const State* whole = &initial_;
  for (std::size_t i = 0; i < last; ++i) {
    if (said_[i].empty()) continue;
    if (is_kept[i]) {
      // What others changed is noted where somebody may ask for it, all at once.
      if (noted != whole) counterparts.Note({*noted, *whole}, {now, now});
      const State before = now;
      if (auto next = TakeEvent(i, now, counterparts)) {
        now = std::move(*next);
        is_left[i] = true;
      }
      counterparts.Note({*whole, states_[i]}, {before, now});
      noted = &states_[i];
    }
    whole = &states_[i];
  }
  if (noted != whole) counterparts.Note({*noted, *whole}, {now, now});
  is_left[last] = true;
  const std::vector<Ending> endings = Endings(counterparts);
  for (std::size_t way = 0; way < endings.size(); ++way) {
    // First the one that did before.
    const std::size_t at = ending_ >= endings.size() || way > ending_ ? way : way == 0 ? ending_ : way - 1;
    if (!MayBeRefused(endings[at].action, now)) continue;
    told_[last].claims.front() = endings[at].claim;
    const driver::EventJudge::Outcome outcome = judge_.Judge(told_, is_left);
    if (outcome.last != last) return false;
    if (driver::RefusalOf(case_, outcome.result) != why_) continue;
    ending_ = at;
    for (std::size_t i = 0; i <= last; ++i) {
      if (is_left[i]) told[i] = told_[i];
    }
    is_kept = std::move(is_left);
    return true;
  }
  return false;
}

}  // namespace kelpie::minimize
