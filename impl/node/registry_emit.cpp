#include "impl/node/registry_emit.h"

#include "impl/env/check.h"
#include "impl/machines/lease/lease_rules.h"
#include "impl/machines/registry/registry_rows.h"
#include "impl/node/lease_terms.h"

namespace kelpie::node {

using machines::ActorStage;
using machines::AnswerKind;
using machines::HandledRow;
using machines::MessageId;
using machines::RegistryAction;
using machines::RegistryFact;
using machines::RegistryFactKind;
using trace::Claim;
using trace::Value;

namespace {

constexpr const char* kNoNode = "NoNode";

Value CopyTerm(const std::string& node, std::uint64_t generation) {
  return Value::Record({{"node", NodeTerm(node.empty() ? kNoNode : node)}, {"generation", Count(generation)}});
}

Value CallTerm(const char* kind, const std::string& actor, const std::string& from, const std::string& to,
               std::uint64_t generation) {
  return Value::Record({{"kind", Value::String(kind)},
                        {"actor", ActorTerm(actor)},
                        {"from", NodeTerm(from)},
                        {"to", NodeTerm(to)},
                        {"generation", Count(generation)}});
}

Value MessageIdTerm(const MessageId& message) {
  return Value::Record({{"client", NodeTerm(message.client)}, {"number", Count(message.number)}});
}

std::vector<Value> MessageIdTerms(const std::vector<MessageId>& messages) {
  std::vector<Value> values;
  for (const MessageId& message : messages) values.push_back(MessageIdTerm(message));
  return values;
}

// What a state still knows of the messages that it was made of: some of them, each in its place.
void ShowHandled(Claim& claim, const std::string& variable, const std::vector<Value>& path, const HandledRow& row) {
  for (const auto& [client, window] : row.windows) {
    for (const auto& [number, position] : window.results) {
      std::vector<Value> place = path;
      place.push_back(Value::String("handled"));
      place.push_back(Count(position));
      AddUpdate(claim, Place(variable, std::move(place)), MessageIdTerm({client, number}));
    }
  }
}

const char* StageName(ActorStage stage) {
  switch (stage) {
    case ActorStage::kInactive: return "Inactive";
    case ActorStage::kActivating: return "Activating";
    case ActorStage::kActive: return "Active";
    case ActorStage::kDeactivating: return "Deactivating";
  }
  return "";
}

}  // namespace

std::vector<std::pair<std::string, Value>> RegistryConstants(const machines::RegistryOptions& options) {
  return {{"Nodes", NamesTerm(options.nodes)},
          {"Actors", NamesTerm(options.actors)},
          {"MaxHeartbeatMiss", Count(options.misses_max)},
          {"Capacity", Count(options.capacity)},
          {"MailboxSize", Count(options.mailbox_size)},
          {"IdleTimeoutMs", Value::Int(options.idle_ms)},
          {"CrashLimit", Count(options.crash_limit)},
          {"WindowSize", Count(options.window_size)}};
}

RegistryEmitter::RegistryEmitter(const machines::RegistryOptions& options, const RegistryView& view, EventSink& sink)
    : nodes_(options.nodes),
      view_(view),
      writer_(kRegistrySpec, view, sink),
      activations_([&view](const store::Key& key) { return view.RowAt(key); }, writer_) {
  for (const std::string& node : nodes_) {
    beliefs_[node] = machines::HolderMs(options.ttl_ms, options.rho_per_thousand);
  }
}

void RegistryEmitter::PassTime() {
  if (view_.TrueMs() == clock_ms_) return;
  clock_ms_ = view_.TrueMs();
  const auto claim_of = [&](const char* action, Args args) {
    Claim claim = writer_.MakeClaim(action, std::move(args));
    claim.spec = kLifecycleSpec;
    return claim;
  };
  Claim claim = claim_of("AdvanceClock", {{"t", Value::Int(clock_ms_)}});
  AddUpdate(claim, Place("clock"), Value::Int(clock_ms_));
  std::vector<Value::Entry> clocks;
  for (const std::string& node : nodes_) clocks.emplace_back(NodeTerm(node), Value::Int(view_.NodeClock(node)));
  AddUpdate(claim, Place("nodeClocks"), Value::Map(std::move(clocks)));
  writer_.Step(kWorldTag, std::move(claim));
  for (auto it = beliefs_.begin(); it != beliefs_.end();) {
    const auto& [node, deadline_ms] = *it;
    if (view_.NodeClock(node) / 1000 < deadline_ms) {
      ++it;
      continue;
    }
    writer_.Step(kWorldTag, claim_of("LapseSession", {{"n", NodeTerm(node)}}));
    it = beliefs_.erase(it);
  }
}

Claim RegistryEmitter::Lifecycle(const char* action, Args args) {
  PassTime();
  Claim claim = writer_.MakeClaim(action, std::move(args));
  claim.spec = kLifecycleSpec;
  return claim;
}

void RegistryEmitter::Fact(const Tag& tag, const RegistryFact& fact) {
  switch (fact.kind) {
    case RegistryFactKind::kRequest:
      requests_[fact.operation] = {tag.first, fact.request};
      if (fact.request.action == RegistryAction::kClaim) activations_.Requested(fact.operation, fact.request.look);
      witness_.Call(tag, fact.operation);
      if (fact.request.action == RegistryAction::kBeat) {
        writer_.Step(tag, Lifecycle("KeepSession", {{"n", NodeTerm(tag.first)}}));
      }
      break;
    case RegistryFactKind::kReturn: witness_.Return(tag, fact.operation, fact.outcome); break;
    case RegistryFactKind::kBelief:
    case RegistryFactKind::kRenewed:
    case RegistryFactKind::kObserved:
    case RegistryFactKind::kMissed:
    case RegistryFactKind::kDraining: SeatFact(tag, fact); break;
    case RegistryFactKind::kLookedUp:
    case RegistryFactKind::kRouted:
    case RegistryFactKind::kLearned:
    case RegistryFactKind::kTimedOut: CallerFact(tag, fact); break;
    case RegistryFactKind::kAnswered: Answered(tag, fact); break;
    case RegistryFactKind::kTold:
      writer_.Step(tag, Lifecycle("TellClient", {{"a", ActorTerm(fact.actor)},
                                                 {"id", MessageIdTerm(fact.message)},
                                                 {"position", Count(fact.answer.position)}}));
      break;
    default: ActorFact(tag, fact); break;
  }
}

void RegistryEmitter::SeatFact(const Tag& tag, const RegistryFact& fact) {
  const Value n = NodeTerm(tag.first);
  const Value m = NodeTerm(fact.peer);
  if (fact.kind == RegistryFactKind::kBelief) {
    beliefs_[tag.first] = fact.deadline_ms;
  } else if (fact.kind == RegistryFactKind::kRenewed) {
    Claim claim = Lifecycle("RenewSession", {{"n", n}});
    beliefs_[tag.first] = fact.deadline_ms;
    expired_.erase(tag.first);
    writer_.Step(tag, std::move(claim));
  } else if (fact.kind == RegistryFactKind::kDraining) {
    writer_.Step(tag, Lifecycle("StartDrain", {{"n", n}}));
  } else {
    const bool is_new = fact.kind == RegistryFactKind::kObserved;
    Claim claim = Registry(is_new ? "ObserveHeartbeat" : "HeartbeatTick", {{"n", n}, {"m", m}});
    AddUpdate(claim, Place("heartbeatCount", {n, m}), is_new ? Count(0) : Count(fact.count));
    if (is_new) {
      const bool is_newest = view_.RowAt(machines::BeatKey(fact.peer)).version == fact.count;
      AddUpdate(claim, Place("unread", {n, m}), Value::Bool(!is_newest));
    }
    writer_.Step(tag, std::move(claim));
  }
}

void RegistryEmitter::CallerFact(const Tag& tag, const RegistryFact& fact) {
  const std::string& node = tag.first;
  const Value n = NodeTerm(node);
  const Value a = ActorTerm(fact.actor);
  Args args = {{"n", n}, {"a", a}};
  const char* action = "TimeOut";
  if (fact.kind == RegistryFactKind::kLookedUp) {
    action = "LookUp";
    args.emplace_back("row", CopyTerm(fact.entry.node, fact.entry.generation));
  } else if (fact.kind == RegistryFactKind::kRouted) {
    action = "Route";
  } else if (fact.kind == RegistryFactKind::kLearned) {
    action = "LearnReply";
    const char* kind = fact.answer.kind == AnswerKind::kGone ? "gone" : "here";
    args.emplace_back("answer", CallTerm(kind, fact.actor, node, fact.peer, fact.answer.generation));
  }
  Claim claim = Registry(action, std::move(args));
  const Value entry = CopyTerm(fact.entry.node, fact.entry.generation);
  AddUpdate(claim, Place(fact.kind == RegistryFactKind::kRouted ? "waiting" : "cache", {n, a}), entry);
  writer_.Step(tag, std::move(claim));
}

void RegistryEmitter::Answered(const Tag& tag, const RegistryFact& fact) {
  const std::string& node = tag.first;
  Args args = {{"n", NodeTerm(node)}, {"a", ActorTerm(fact.actor)}};
  std::vector<Claim> claims;
  const AnswerKind kind = fact.answer.kind;
  if (kind != AnswerKind::kHere && kind != AnswerKind::kGone) {
    const char* refused = kind == AnswerKind::kExpired ? "SayExpired" : "AbandonCall";
    args.emplace_back("id", MessageIdTerm(fact.message));
    claims.push_back(Lifecycle(kind == AnswerKind::kDone ? "SayDone" : refused, args));
    args.pop_back();
    ShowActivation(claims.back(), node, fact);
  }
  args.emplace_back("call", CallTerm("call", fact.actor, fact.call.message.client, node, fact.call.generation));
  claims.push_back(Registry(kind == AnswerKind::kGone ? "Refuse" : "Confirm", std::move(args)));
  writer_.Step(tag, std::move(claims));
}

void RegistryEmitter::ShowActivation(Claim& claim, const std::string& node, const RegistryFact& fact) const {
  const Value n = NodeTerm(node);
  const Value a = ActorTerm(fact.actor);
  const auto field = [&](const char* name, Value value) {
    AddUpdate(claim, Place("actor_activation", {n, a, Value::String(name)}), std::move(value));
  };
  field("state", Value::String(StageName(fact.view.stage)));
  field("mailbox", Value::Sequence(MessageIdTerms(fact.view.mailbox)));
  field("running", Value::Set(MessageIdTerms(fact.view.running)));
  AddUpdate(claim, Place("calls", {n, a}), Value::Set(MessageIdTerms(fact.view.callers)));
}

void RegistryEmitter::ActorFact(const Tag& tag, const RegistryFact& fact) {
  const std::string& node = tag.first;
  const Value n = NodeTerm(node);
  const Value a = ActorTerm(fact.actor);
  const Args args = {{"n", n}, {"a", a}};
  Args with_id = args;
  with_id.emplace_back("id", MessageIdTerm(fact.message));
  std::vector<Claim> claims;
  switch (fact.kind) {
    case RegistryFactKind::kActivating: {
      over_.erase({node, fact.actor});
      claims.push_back(Lifecycle("StartActivation", args));
      Args placed = args;
      placed.emplace_back("generation", Count(fact.entry.generation));
      claims.push_back(Registry("Activate", std::move(placed)));
      break;
    }
    case RegistryFactKind::kActivated:
      claims.push_back(Lifecycle("CompleteActivation", args));
      AddUpdate(claims.back(), Place("actor_activation", {n, a, Value::String("committed")}),
                Count(fact.handled.count));
      ShowHandled(claims.back(), "actor_activation", {n, a}, fact.handled);
      if (std::optional<Claim> activated = activations_.Activated(node, fact.actor)) claims.push_back(*activated);
      break;
    case RegistryFactKind::kEnqueued: claims.push_back(Lifecycle("EnqueueMessage", with_id)); break;
    case RegistryFactKind::kStarted: claims.push_back(Lifecycle("StartInvoke", with_id)); break;
    case RegistryFactKind::kSkipped: claims.push_back(Lifecycle("SkipHandled", with_id)); break;
    case RegistryFactKind::kCompleted: claims.push_back(Lifecycle("CompleteInvoke", with_id)); break;
    case RegistryFactKind::kDoubted: claims.push_back(Lifecycle("LoseAnswer", args)); break;
    case RegistryFactKind::kSettled: claims.push_back(Lifecycle("LearnCommitted", args)); break;
    case RegistryFactKind::kDrained: claims.push_back(Lifecycle("DrainMessage", args)); break;
    case RegistryFactKind::kDeactivating: claims.push_back(Lifecycle("StartDeactivation", args)); break;
    case RegistryFactKind::kAbandoned: claims.push_back(Lifecycle("AbandonCall", with_id)); break;
    case RegistryFactKind::kFenced:
      if (over_.contains({node, fact.actor})) return;
      claims.push_back(Lifecycle("LearnFenced", args));
      break;
    case RegistryFactKind::kDropped: writer_.Step(tag, Registry("DropActivation", args)); return;
    default: IMPL_CHECK(false, "a fact of no actor");
  }
  ShowActivation(claims.front(), node, fact);
  writer_.Step(tag, std::move(claims));
}

void RegistryEmitter::BeforeDecision(const store::Transaction& transaction) {
  const auto& [node, request] = requests_.at(transaction.operation);
  if (request.actor.empty()) {
    was_evicted_ = machines::DecodeSeat(view_.RowAt(machines::SeatKey(node))).is_evicted;
    return;
  }
  counted_ = {node};
  const std::string holder = machines::DecodePlacement(view_.RowAt(machines::PlacementKey(request.actor))).node;
  if (!holder.empty()) counted_.insert(holder);
}

void RegistryEmitter::AfterDecision(const store::Transaction& transaction, const store::TransactionReply& reply) {
  const auto found = requests_.find(transaction.operation);
  IMPL_CHECK(found != requests_.end(), "nobody asked for " + ToString(transaction.operation));
  const UnderWay under_way = found->second;
  if (reply.outcome != store::Outcome::kOk) return Lost(transaction.operation);
  requests_.erase(found);
  if (under_way.request.actor.empty()) {
    SeatCommit(under_way);
  } else {
    ActorCommit(under_way, transaction);
  }
}

// A renewal, or the way back of a node that was evicted.
Claim RegistryEmitter::Entry(const UnderWay& under_way) const {
  const Value n = NodeTerm(under_way.node);
  Claim claim = Registry(was_evicted_ ? "NodeJoin" : "SendHeartbeat", {{"n", n}});
  const machines::SeatRow seat = machines::DecodeSeat(view_.RowAt(machines::SeatKey(under_way.node)));
  AddUpdate(claim, Place("nodeStatus", {n}), Value::String(seat.is_evicted ? "Failed" : "Active"));
  return claim;
}

void RegistryEmitter::SeatCommit(const UnderWay& under_way) {
  const std::string& node = under_way.node;
  const Value n = NodeTerm(node);
  std::vector<Claim> claims;
  if (under_way.request.action == RegistryAction::kEnter) {
    // The process of before is known to be gone now, and what it has sent lands no more.
    claims.push_back(Lifecycle("NodeRestart", {{"n", n}}));
    const machines::SeatRow seat = machines::DecodeSeat(view_.RowAt(machines::SeatKey(node)));
    AddUpdate(claims.back(), Place("incarnation", {n}), Count(seat.incarnation));
    beliefs_[node] = under_way.request.deadline_ms;
    expired_.erase(node);
    std::erase_if(over_, [&](const auto& one) { return one.first == node; });
    Claim claim = Registry("", {});
    claim.steps = {Registry("NodeCrash", {{"n", n}}), Registry("NodeRestart", {{"n", n}}), Entry(under_way)};
    claims.push_back(std::move(claim));
    claims.push_back(activations_.Entered(node, was_evicted_));
  } else if (under_way.request.action == RegistryAction::kEvict) {
    const std::string& peer = under_way.request.peer;
    if (expired_.insert(peer).second) claims.push_back(Lifecycle("ExpireSession", {{"n", NodeTerm(peer)}}));
    claims.push_back(Registry("DetectFailure", {{"n", n}, {"m", NodeTerm(peer)}}));
    const machines::SeatRow seat = machines::DecodeSeat(view_.RowAt(machines::SeatKey(peer)));
    AddUpdate(claims.back(), Place("nodeStatus", {NodeTerm(peer)}),
              Value::String(seat.is_evicted ? "Failed" : "Active"));
    claims.push_back(activations_.Evicted(peer));
  } else {
    claims.push_back(Entry(under_way));
    claims.push_back(activations_.Renewed(node, was_evicted_));
  }
  writer_.Step(kStoreTag, std::move(claims));
}

void RegistryEmitter::ShowRows(Claim& claim, const std::string& actor) const {
  const Value a = ActorTerm(actor);
  const store::Row row = view_.RowAt(machines::PlacementKey(actor));
  const machines::PlacementRow placement = machines::DecodePlacement(row);
  if (claim.spec == kRegistrySpec) {
    AddUpdate(claim, Place("placement", {a}), CopyTerm(placement.node, row.version));
    for (const std::string& node : counted_) {
      const store::Row load = view_.RowAt(machines::LoadKey(node));
      AddUpdate(claim, Place("load", {NodeTerm(node)}), Count(machines::DecodeCount(load)));
    }
    return;
  }
  AddUpdate(claim, Place("leases", {a}),
            Value::Record({{"holder", NodeTerm(placement.node.empty() ? kNoHolder : placement.node)},
                           {"incarnation", Count(placement.incarnation)},
                           {"token", Value::Int(placement.token)}}));
  const HandledRow state = machines::DecodeHandled(view_.RowAt(machines::HandledKey(actor)));
  AddUpdate(claim, Place("actor_state", {a, Value::String("token")}), Value::Int(state.token));
  ShowHandled(claim, "actor_state", {a}, state);
  AddUpdate(claim, Place("crashes", {a}), Count(machines::DecodeCount(view_.RowAt(machines::CrashesKey(actor)))));
}

void RegistryEmitter::ActorCommit(const UnderWay& under_way, const store::Transaction& transaction) {
  const machines::RegistryRequest& request = under_way.request;
  const Args args = {{"n", NodeTerm(under_way.node)}, {"a", ActorTerm(request.actor)}};
  std::vector<Claim> claims;
  const auto both = [&](const char* lifecycle, const char* registry) {
    claims.push_back(Lifecycle(lifecycle, args));
    if (registry != nullptr) claims.push_back(Registry(registry, args));
  };
  switch (request.action) {
    case RegistryAction::kClaim: both("ClaimActor", "ClaimActor"); break;
    case RegistryAction::kCommit: both("CommitState", "Serve"); break;
    case RegistryAction::kDeactivate: both("CompleteDeactivation", "ReleaseActor"); break;
    case RegistryAction::kGiveBack: both("ReturnLease", "ReleaseActor"); break;
    case RegistryAction::kFailActivation: both("FailActivation", nullptr); break;
    case RegistryAction::kFailInvoke: {
      Args with_id = args;
      with_id.emplace_back("id", MessageIdTerm(request.message));
      claims.push_back(Lifecycle("FailInvoke", std::move(with_id)));
      break;
    }
    case RegistryAction::kPardon: claims.push_back(Lifecycle("ReleaseQuarantine", {args.back()})); break;
    default: IMPL_CHECK(false, "a transaction of no actor");
  }
  const bool is_end = request.action == RegistryAction::kDeactivate || request.action == RegistryAction::kFailInvoke ||
                      request.action == RegistryAction::kFailActivation;
  if (is_end) over_.insert({under_way.node, request.actor});
  for (Claim& claim : claims) ShowRows(claim, request.actor);
  if (request.action == RegistryAction::kClaim) {
    claims.push_back(activations_.Claimed(under_way.node, request.actor, transaction, counted_));
  } else if (request.action == RegistryAction::kCommit) {
    const HandledRow state = machines::DecodeHandled(view_.RowAt(machines::HandledKey(request.actor)));
    AddUpdate(claims.front(), Place("actor_activation", {args[0].second, args[1].second, Value::String("committed")}),
              Count(state.count));
    claims.push_back(activations_.Written(under_way.node, request.actor));
  } else if (request.action == RegistryAction::kDeactivate || request.action == RegistryAction::kGiveBack) {
    claims.push_back(activations_.Released(under_way.node, request.actor, counted_));
  }
  writer_.Step(kStoreTag, std::move(claims));
}

}  // namespace kelpie::node
