#include "checker/driver/witness/witness_trace.h"

#include <algorithm>
#include <set>

#include "checker/program/claim_arguments.h"
#include "trace/value/event_names.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

// One without a node has the word already.
std::string NameOf(const trace::EventId& id) { return (id.node.empty() ? "" : "event ") + ToText(id); }

bool IsOfOperation(const trace::Event& event) {
  return (event.kind == trace::EventKind::kCall || event.kind == trace::EventKind::kReturn) && !event.operation.empty();
}

void AddReturned(const trace::Claim& returned, trace::Claim& called) {
  const auto append = [](auto& to, const auto& from) { to.insert(to.end(), from.begin(), from.end()); };
  if (called.action.empty()) called.action = returned.action;
  append(called.args.positional, returned.args.positional);
  append(called.args.named, returned.args.named);
  append(called.reads, returned.reads);
  append(called.updates, returned.updates);
  called.frame_closed.insert(returned.frame_closed.begin(), returned.frame_closed.end());
}

}  // namespace

std::unique_ptr<WitnessTrace> WitnessTrace::Read(EventStream& events) {
  auto trace = std::make_unique<WitnessTrace>();
  std::map<std::string, std::vector<std::uint32_t>> groups;
  events.AllowReadingAhead();  // all events are held anyway
  while (trace::Event* const event = events.Next()) {
    const std::string& group = events.written().event.group;
    if (!group.empty()) groups[group].push_back(static_cast<std::uint32_t>(trace->order_.size()));
    trace->order_.push_back(event->id);
    trace->events_.emplace(trace->order_.back(), Entry{std::move(*event), events.where()});
  }
  if (events.error()) return nullptr;
  const trace::order::MergedTrace& merged = events.merged();
  trace->header_ = merged.header();
  trace->warnings_ = merged.Warnings();
  // The check has settled this guess by the stamps or by a declared order. A witness has only one order to show.
  for (trace::Doubt& doubt : trace->warnings_) {
    if (doubt.is(trace::DoubtKind::kGuessedNodes)) doubt = doubt.AsSettled();
  }
  trace->is_total_ = merged.is_total() || merged.is_as_written();
  if (!merged.is_as_written()) trace->clock_error_ns_ = merged.header().clock_error_ns;
  trace->LinkGroups(groups);
  trace->AddUnrecorded();
  return trace;
}

// An event that others name and no file holds was lost by its node.
void WitnessTrace::AddUnrecorded() {
  std::set<trace::EventId> unrecorded;
  for (const auto& [id, entry] : events_) {
    std::vector<trace::EventId> named = entry.event.causes;
    for (const auto& [node, at] : entry.event.vclock) named.push_back({node, at.first, at.second});
    std::erase_if(named, [&node = id.node](const trace::EventId& one) { return one.node == node || one.seq == 0; });
    unrecorded.insert(named.begin(), named.end());
  }
  for (const trace::EventId& id : unrecorded) events_.emplace(id, Entry{{.id = id, .kind = trace::EventKind::kLost}});
}

void WitnessTrace::Use(std::shared_ptr<const program::Program> program) {
  program_ = std::move(program);
  observer_.emplace(program_, header_);
  for (const auto& [id, entry] : events_) {
    const bool is_return = entry.event.kind == trace::EventKind::kReturn && !entry.event.operation.empty();
    if (is_return) returns_.emplace(entry.event.operation, &entry);
  }
}

std::optional<std::string> WitnessTrace::UseMapping(WitnessMapping& mapping) {
  mapping_ = &mapping;
  std::map<std::string, Entry*> calls;  // that have not returned
  for (const trace::EventId& id : order_) {
    Entry& entry = events_.at(id);
    mapping.mapper().NoteOperation(entry.event, entry.where);
    entry.mapped = std::make_shared<WitnessMapping::Line>();
    if (auto error = mapping.Translate(entry.event, entry.where, *entry.mapped)) return error;
    if (entry.event.kind == trace::EventKind::kCall && !entry.event.operation.empty())
      calls[entry.event.operation] = &entry;
    const auto call = entry.event.kind == trace::EventKind::kReturn ? calls.find(entry.event.operation) : calls.end();
    if (call == calls.end()) continue;
    if (auto error = TranslateOperation(*call->second, &entry)) return error;
    calls.erase(call);
  }
  for (const auto& [name, call] : calls) {
    if (auto error = TranslateOperation(*call, nullptr)) return error;
  }
  return std::nullopt;
}

// Leaves the claims that are read by name with the call.
std::optional<std::string> WitnessTrace::TranslateOperation(Entry& call, Entry* result) {
  trace::Event effect;
  effect.id = call.event.id;
  effect.operation = call.event.operation;
  effect.claims = std::exchange(call.event.claims, {});
  if (result != nullptr) {
    result->mapped = call.mapped;
    const std::vector<trace::Claim> claims = std::exchange(result->event.claims, {});
    if (result->event.outcome == trace::Outcome::kFailed) return std::nullopt;
    if (effect.claims.empty()) {
      effect.claims = claims;
    } else if (!claims.empty() && result->event.outcome != trace::Outcome::kUnknown) {
      AddReturned(claims.front(), effect.claims.front());
    }
  }
  if (effect.claims.empty()) return std::nullopt;
  effect = mapping_->mapper().JoinOperation(std::move(effect));
  std::optional<std::string> error = mapping_->Translate(effect, call.where, *call.mapped);
  call.event.claims = std::move(effect.claims);
  return error;
}

std::optional<std::string> WitnessTrace::FollowMapping(Entry& entry, Role role, const eval::State& before,
                                                       const eval::State& after) {
  if (auto refusal = mapping_->Close()) return refusal;
  if (role != Role::kPlace) {
    if (auto refusal = mapping_->CheckHidden(entry.mapped.get())) return refusal;
  }
  if (!entry.is_mapped() || role == Role::kPlace || role == Role::kLost)
    return mapping_->KeepsOwnVariables(before, after);
  mapping_->Open(*entry.mapped, NameOf(entry.event.id), before);
  mapping_->Extend(after);
  return std::nullopt;
}

std::optional<std::string> WitnessTrace::TakeHidden(const eval::State& before, const eval::State& after) {
  if (mapping_ == nullptr) return std::nullopt;
  if (auto refusal = mapping_->Close()) return refusal;
  mapping_->NoteHidden(before, after);
  return mapping_->KeepsOwnVariables(before, after);
}

std::optional<std::string> WitnessTrace::Begin(const eval::State& state) {
  for (auto& [id, entry] : events_) {
    if (entry.event.kind != trace::EventKind::kInit) continue;
    if (entry.is_mapped()) {
      ++entry.taken;
      if (auto refusal = FollowMapping(entry, Role::kObserve, state, state)) return refusal;
      if (auto refusal = mapping_->Close()) return refusal;
    }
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
  if (clock_error_ns_ >= 0 && event.hybrid_ns) {
    latest_ns_ = std::max(latest_ns_, *event.hybrid_ns);
    const std::uint64_t lag_ns = static_cast<std::uint64_t>(latest_ns_) - static_cast<std::uint64_t>(*event.hybrid_ns);
    if (lag_ns > static_cast<std::uint64_t>(clock_error_ns_.value_or(0)) + static_cast<std::uint64_t>(event.uncertainty_ns))
      return name + " comes after an event that is later by more than the clock error";
  }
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
  if (mapping_ != nullptr) {
    if (entry.is_mapped() && role != Role::kPlace && role != Role::kLost && mapping_->IsOpen(*entry.mapped)) {
      mapping_->Extend(after);
      return std::nullopt;
    }
    if (auto refusal = FollowMapping(entry, role, before, after)) return refusal;
    // The effect of an operation may be an observation.
    if (role == Role::kObserve && entry.is_mapped() && IsOfOperation(entry.event)) role = Role::kEffect;
  }
  if (role == Role::kEffect) return JudgeEffect(entry.event, before, after, claim);
  if (role == Role::kLost) return TakeLost(entry.event);
  if (entry.taken == 0) {
    if (auto refusal = KeepOrderOfGroup(entry)) return refusal;
    if (auto refusal = KeepOrder(entry.event)) return refusal;
    if (is_total_ && mapping_ != nullptr && entry.where.index < std::exchange(last_index_, entry.where.index))
      return NameOf(id) + " comes after a later line of the log";
  }
  if (role == Role::kPlace) {
    if (entry.taken++ > 0) return NameOf(id) + " is taken once too often";
    if (entry.is_mapped() && !IsOfOperation(entry.event)) return NameOf(id) + " is not explained";
    return TakePlace(entry);
  }
  if (entry.is_mapped()) {
    if (IsOfOperation(entry.event)) return NameOf(id) + " is of another kind";
    return entry.taken++ > 0 ? std::optional(NameOf(id) + " is taken once too often") : std::nullopt;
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

std::optional<std::string> WitnessTrace::TakePlace(const Entry& entry) {
  const trace::Event& event = entry.event;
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
                        (entry.is_mapped() || SaidBy(event) || SaidBy(*operation.call));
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
  if (mapping_ != nullptr) {
    if (auto refusal = mapping_->Close()) return refusal;
    if (auto refusal = mapping_->CheckHidden(nullptr)) return refusal;
  }
  const bool has_places = !operations_.empty();
  for (const auto& [id, entry] : events_) {
    const bool is_part = IsOfOperation(entry.event) && entry.taken == 0 && SaidBy(entry.event);
    if (is_part || (entry.is_mapped() && entry.taken == 0)) return NameOf(id) + " is not explained";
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
