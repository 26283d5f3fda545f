#include "checker/driver/witness_trace.h"

#include <algorithm>
#include <set>

#include "checker/program/claim_arguments.h"
#include "trace/order/merged_trace.h"
#include "trace/value/event_names.h"

namespace kelpie::driver {

namespace {

// One without a node has the word already.
std::string NameOf(const trace::EventId& id) { return (id.node.empty() ? "" : "event ") + ToText(id); }

}  // namespace

std::unique_ptr<WitnessTrace> WitnessTrace::Read(const std::string& path, bool is_salvaged, std::string& error) {
  auto trace = std::make_unique<WitnessTrace>();
  trace::order::MergeOptions reading{.adds_lost_nodes = is_salvaged, .allow_lost_causes = true};
  reading.lanes.reader.salvage = is_salvaged;
  auto merged = trace::order::MergedTrace::Open({path}, reading);
  std::vector<trace::EventId> order;
  while (merged.ok()) {
    auto next = merged->Next();
    if (!next.ok()) {
      error = next.error().message;
      return nullptr;
    }
    if (!next->has_value()) {
      trace->header_ = merged->header();
      trace->warnings_ = merged->Warnings();
      if (auto bad = trace->JoinGroups(order)) {
        error = *bad;
        return nullptr;
      }
      trace->AddUnrecorded();
      return trace;
    }
    trace::Event& event = (**next).event;
    order.push_back(event.id);
    trace->events_.emplace(order.back(), Entry{std::move(event)});
  }
  error = merged.error().message;
  return nullptr;
}

// An event that others name and no file holds was lost by its node.
void WitnessTrace::AddUnrecorded() {
  std::set<trace::EventId> unrecorded;
  std::vector<trace::EventId> named;  // by one event
  for (const auto& [id, entry] : events_) {
    named.insert(named.end(), entry.event.causes.begin(), entry.event.causes.end());
    for (const auto& [node, at] : entry.event.vclock) named.push_back({node, at.first, at.second});
    std::erase_if(named, [&node = id.node](const trace::EventId& one) { return one.node == node || one.seq == 0; });
    unrecorded.insert(named.begin(), named.end());
    named.clear();
  }
  for (const trace::EventId& id : unrecorded) {
    trace::Event lost;
    lost.id = id;
    lost.kind = trace::EventKind::kLost;
    events_.emplace(id, Entry{std::move(lost)});
  }
}

void WitnessTrace::Use(std::shared_ptr<const program::Program> program) {
  program_ = std::move(program);
  observer_.emplace(program_, header_);
  for (const auto& [id, entry] : events_) {
    const bool is_return = entry.event.kind == trace::EventKind::kReturn && !entry.event.operation.empty();
    if (is_return) returns_.emplace(entry.event.operation, &entry);
  }
}

std::optional<std::string> WitnessTrace::Begin(const eval::State& state) {
  for (auto& [id, entry] : events_) {
    if (entry.event.kind != trace::EventKind::kInit) continue;
    const auto seen = observer_->Observe(entry.event);
    if (!seen.ok()) return seen.error().message;
    for (const observe::ObservedStep& step : seen.value().steps) {
      if (observe::FirstReadMismatch(step.reads, state) || observe::FirstUpdateMismatch(step, state, state))
        return "the state is not what the init " + NameOf(id) + " shows";
    }
  }
  return std::nullopt;
}

void WitnessTrace::Hear(const trace::Event& event) {
  const auto hear = [&](const std::string& node, Position at) {
    if (node != event.id.node) heard_[node] = std::max(heard_[node], at);
  };
  for (const trace::EventId& cause : event.causes) hear(cause.node, {cause.incarnation, cause.seq});
  for (const auto& [node, at] : event.vclock) hear(node, at);
}

std::optional<std::string> WitnessTrace::KeepOrder(const trace::Event& event) {
  const Position here = {event.id.incarnation, event.id.seq};
  const std::string name = NameOf(event.id);
  if (last_.count(event.id.node) > 0 && here <= last_[event.id.node])
    return name + " comes after a later one of its node";
  if (here <= heard_[event.id.node]) return name + " comes after an event that knew of it";
  last_[event.id.node] = here;
  Hear(event);
  for (const auto& [object, version] : event.versions) {
    const auto known = versions_.find(object);
    if (known != versions_.end() && version < known->second) return name + " comes after a later version of " + object;
    versions_[object] = version;
  }
  return std::nullopt;
}

std::optional<WitnessTrace::Role> WitnessTrace::RoleOf(const std::string& kind) {
  if (kind == "step") return Role::kStep;
  if (kind == "observe") return Role::kObserve;
  if (kind == "place") return Role::kPlace;
  if (kind == "effect") return Role::kEffect;
  return kind == "lost" ? std::optional(Role::kLost) : std::nullopt;
}

std::optional<std::string> WitnessTrace::Take(const trace::EventId& id, Role role, const eval::State& before,
                                              const eval::State& after, recheck::ClaimedStep& claim) {
  const auto known = events_.find(id);
  if (known == events_.end()) return "the trace has no event " + ToText(id);
  Entry& entry = known->second;
  if (role == Role::kEffect) return JudgeEffect(entry.event, before, after, claim);
  if (role == Role::kLost) return TakeLost(entry.event);
  if (entry.taken == 0) {
    if (auto refusal = KeepOrderOfGroup(entry)) return refusal;
    if (auto refusal = KeepOrder(entry.event)) return refusal;
  }
  if (role == Role::kPlace) {
    if (entry.taken++ > 0) return NameOf(id) + " is taken once too often";
    return TakePlace(entry.event);
  }
  const auto seen = observer_->Observe(entry.event);
  if (!seen.ok()) return seen.error().message;
  const observe::Observation& observation = seen.value();
  const bool is_init = observation.kind == trace::EventKind::kInit;
  const bool may_stutter = observation.is_seen && entry.taken < observation.steps.size() &&
                           observation.steps[entry.taken].may_stutter;
  if (is_init || (!may_stutter && (role == Role::kObserve) != (observation.kind == trace::EventKind::kObserve)))
    return NameOf(id) + " is of another kind";
  if (!observation.is_seen || entry.taken >= observation.steps.size())
    return NameOf(id) + " was no step, or is taken once too often";
  return Agree(entry.event, observation.steps[entry.taken++], before, after, claim);
}

std::optional<std::string> WitnessTrace::Agree(const trace::Event& event, const observe::ObservedStep& step,
                                               const eval::State& before, const eval::State& after,
                                               recheck::ClaimedStep& claim) {
  if (const auto mismatch = observe::FirstReadMismatch(step.reads, before))
    return NameOf(event.id) + " read " + mismatch->found + ", which the state before does not have";
  if (const auto mismatch = observe::FirstUpdateMismatch(step, before, after))
    return NameOf(event.id) + " shows " + mismatch->found + ", which the state after does not have";
  if (!step.action) return std::nullopt;
  claim.action = step.action_name;
  const auto& parameters = program_->spec->definition(step.action->paths->definition).parameters;
  for (std::size_t i = 0; i < step.action->parameters.size(); ++i) {
    const auto& values = step.action->parameters;
    const auto earlier = program::FindArgument(*program_, *step.action->paths, parameters[i].name, i);
    if (values[i] || (earlier && *earlier < i && values[*earlier]))
      claim.arguments.emplace_back(parameters[i].name, values[i].value_or(eval::Value::Unset()));
  }
  claim.arguments.insert(claim.arguments.end(), step.action->bound.begin(), step.action->bound.end());
  return std::nullopt;
}

// --- operations that take time, and losses

std::optional<observe::ObservedStep> WitnessTrace::SaidBy(const trace::Event& event) {
  trace::Event step = event;
  step.kind = trace::EventKind::kStep;
  const auto seen = observer_->Observe(step);
  if (!seen.ok() || !seen.value().is_seen) return std::nullopt;
  return seen.value().steps.front();
}

std::optional<std::string> WitnessTrace::TakePlace(const trace::Event& event) {
  if (event.kind == trace::EventKind::kLost) lost_[event.id.node] = event.lost_count.value_or(UINT64_MAX);
  if (event.operation.empty()) return std::nullopt;
  Operation& operation = operations_[event.operation];
  if (event.kind == trace::EventKind::kCall) {
    operation = {.call = &event};
    const auto [first, last] = returns_.equal_range(event.operation);
    const auto result = std::find_if(first, last, [](const auto& one) { return one.second->taken == 0; });
    if (result != last && result->second->event.outcome != trace::Outcome::kUnknown)
      operation.result = &result->second->event;
  } else if (event.kind == trace::EventKind::kReturn && operation.result == &event) {
    operation.is_over = true;
    const bool is_due = event.outcome.value_or(trace::Outcome::kOk) == trace::Outcome::kOk &&
                        (SaidBy(event) || SaidBy(*operation.call));
    if (is_due && !operation.is_effective) return NameOf(event.id) + " returns, and the operation had no effect";
  }
  return std::nullopt;
}

std::optional<std::string> WitnessTrace::JudgeEffect(const trace::Event& event, const eval::State& before,
                                                     const eval::State& after, recheck::ClaimedStep& claim) {
  const auto known = operations_.find(event.operation);
  const std::string name = "the operation of " + NameOf(event.id);
  if (known == operations_.end() || known->second.call == nullptr) return name + " has an effect before its call";
  Operation& operation = known->second;
  if (operation.is_over || operation.is_effective) return name + " has an effect twice, or behind its return";
  operation.is_effective = true;
  if (operation.result != nullptr && operation.result->outcome == trace::Outcome::kFailed)
    return name + " failed, and has an effect";
  for (const trace::Event* part : {operation.call, operation.result}) {
    const auto said = part != nullptr ? SaidBy(*part) : std::nullopt;
    if (!said) continue;
    if (auto refusal = Agree(*part, *said, before, after, claim)) return refusal;
  }
  return std::nullopt;
}

std::optional<std::string> WitnessTrace::TakeLost(const trace::Event& event) {
  const auto known = lost_.find(event.id.node);
  const bool is_open =
      known != lost_.end() && known->second > 0 && last_[event.id.node] == Position{event.id.incarnation, event.id.seq};
  if (!is_open) return "more steps are in the place of " + NameOf(event.id) + " than were lost there";
  --known->second;
  return std::nullopt;
}

std::optional<std::string> WitnessTrace::Finish() {
  const bool has_places = !operations_.empty();
  for (const auto& [id, entry] : events_) {
    const bool is_part =
        (entry.event.kind == trace::EventKind::kCall || entry.event.kind == trace::EventKind::kReturn) &&
        !entry.event.operation.empty() && entry.taken == 0 && SaidBy(entry.event);
    if (is_part) return NameOf(id) + " is not explained";
    if (has_places && !entry.event.operation.empty()) continue;
    const auto seen = observer_->Observe(entry.event);
    if (!seen.ok()) return seen.error().message;
    const observe::Observation& observation = seen.value();
    const bool is_due = observation.is_seen &&
                        (observation.kind == trace::EventKind::kStep || observation.kind == trace::EventKind::kObserve);
    if (is_due && entry.taken < observation.steps.size()) return NameOf(id) + " is not explained";
  }
  return std::nullopt;
}

}  // namespace kelpie::driver
