#include "impl/node/node_lease_emit.h"

#include <string_view>

#include "impl/machines/migration/migration_rows.h"
#include "impl/node/lease_terms.h"

namespace kelpie::node {
namespace {

constexpr std::string_view kSessionPrefix = "session/";

void DropRequest(StepList& steps, const std::string& node, const machines::LeaseRequest& request, const char* status) {
  steps.Add("Lease!DropMessage", {{"n", NodeTerm(node)}, {"request", RequestTerm(node, request, status)}});
}

// A renewal compares its own session, and a takeover the one that it has waited for. Null: there is none.
const store::Compare* ComparedSession(const store::Transaction& transaction) {
  for (const store::Compare& compare : transaction.compares) {
    if (compare.key.starts_with(kSessionPrefix)) return &compare;
  }
  return nullptr;
}

std::uint64_t WrittenIncarnation(const store::Transaction& transaction, const std::string& node) {
  for (const store::Write& write : transaction.writes) {
    if (write.key != machines::SessionKey(node)) continue;
    return machines::DecodeSession({.value = write.value}).value_or(machines::SessionRow{}).incarnation;
  }
  return 0;
}

machines::LeaseRow StoredLease(const WorldView& view, const std::string& actor) {
  return machines::DecodeLease(view.RowAt(machines::LeaseKey(actor))).value_or(machines::LeaseRow{});
}

trace::Value HolderTerm(const std::string& node) { return NodeTerm(node.empty() ? kNoHolder : node); }

// The same steps in KelpieLease, which has no row for activations.
trace::Claim AsLeaseClaim(trace::Claim claim) {
  claim.spec = kLeaseSpec;
  claim.action.erase(0, claim.action.find('!') + 1);
  std::erase_if(claim.updates, [](const trace::Update& update) { return update.location.variable == "activations"; });
  for (trace::Claim& step : claim.steps) step = AsLeaseClaim(std::move(step));
  return claim;
}

}  // namespace

// A replaced process can write no more events, so the world shows what it asks of the store.
void NodeLeaseEmitter::Write(const Tag& tag, StepList& steps) {
  if (steps.empty()) return;
  if (std::exchange(clock_ms_, view_.TrueMs()) != view_.TrueMs()) {
    trace::Claim clock = ClockClaim(writer_, view_, nodes_);
    clock.spec = kNodeLeasesSpec;
    clock.action = "Lease!AdvanceClock";
    writer_.Step(kWorldTag, {clock, AsLeaseClaim(clock)});
  }
  std::vector<trace::Claim> claims(2);
  claims[0] = steps.Take();
  claims[1] = AsLeaseClaim(claims[0]);
  writer_.Step(writer_.IsReplaced(tag) ? kWorldTag : tag, std::move(claims));
}

void NodeLeaseEmitter::Request(const Tag& tag, const machines::MembershipRequest& request,
                               const store::Transaction& transaction, bool commits) {
  const bool opens = request.action == machines::MembershipAction::kOpenSession;
  if (!commits || (!opens && request.action != machines::MembershipAction::kRenewSession)) return;
  const std::string& node = tag.first;
  const NamedValues of_node = {{"n", NodeTerm(node)}};
  Process& process = processes_[node];
  StepList steps(kNodeLeasesSpec);
  if (process.renewal) DropRequest(steps, node, *process.renewal, "done");
  // A process that never heard that it opened its session opens another, as if it had restarted.
  if (process.number != 0 && (opens || tag.second != process.number)) {
    steps.Add("Lease!NodeCrash", of_node);
    steps.Add("Lease!NodeRestart", of_node);
  }
  process.number = tag.second;
  process.incarnation = WrittenIncarnation(transaction, node);
  const store::Compare* read = ComparedSession(transaction);
  process.renewal = {
      .kind = machines::RequestKind::kSession, .incarnation = process.incarnation, .sent_at_ms = request.sent_at_ms};
  process.renewal->version = read == nullptr ? 0 : static_cast<std::int64_t>(read->version);
  process.renewal_id = transaction.operation;
  steps.Add("Lease!RequestSession", {of_node.front(), {"version", trace::Value::Int(process.renewal->version)}});
  Write(tag, steps);
}

void NodeLeaseEmitter::Fact(const Tag& tag, const machines::MembershipFact& fact) {
  if (writer_.IsReplaced(tag)) return;
  const trace::Value node = NodeTerm(tag.first);
  StepList steps(kNodeLeasesSpec);
  if (fact.kind == machines::MembershipFactKind::kObserveSession) {
    const trace::Value peer = NodeTerm(fact.peer);
    AddUpdate(steps.Add("Lease!ObserveSession", {{"n", node}, {"m", peer}, {"version", Count(fact.version)}}),
              Place("observed", {node, peer, trace::Value::String("at")}), trace::Value::Int(fact.reading_ms));
  } else if (fact.kind == machines::MembershipFactKind::kLearnSession) {
    processes_[tag.first].renewal.reset();
    AddUpdate(steps.Add("Lease!LearnSession", {{"n", node}}),
              Place("nodeBeliefs", {node, trace::Value::String("deadline")}), trace::Value::Int(fact.reading_ms));
  }
  Write(tag, steps);
}

void NodeLeaseEmitter::Request(const Tag& tag, const machines::MigrationRequest& request,
                               const store::Transaction& transaction, bool commits) {
  const bool is_write = request.action == machines::MigrationAction::kWriteState;
  if (!commits && (!is_write || writer_.IsReplaced(tag))) return;
  const std::string& node = tag.first;
  NamedValues args = {{"n", NodeTerm(node)}, {"a", ActorTerm(request.actor)}};
  machines::LeaseRequest sent{.kind = machines::RequestKind::kWrite,
                              .incarnation = processes_[node].incarnation,
                              .sent_at_ms = view_.NodeClock(node) / 1000,
                              .actor = request.actor,
                              .token = request.token};
  StepList steps(kNodeLeasesSpec);
  if (is_write) {
    steps.Add("Lease!RequestWrite", std::move(args));
    if (!commits) DropRequest(steps, node, sent, "sent");
  } else if (request.action == machines::MigrationAction::kClaimActor) {
    sent.kind = machines::RequestKind::kAcquire;
    sent.token = StoredLease(view_, request.actor).token;
    if (const store::Compare* waited = ComparedSession(transaction); waited != nullptr) {
      sent.holder = waited->key.substr(kSessionPrefix.size());
      sent.version = static_cast<std::int64_t>(waited->version);
    }
    args.insert(args.end(), {{"token", trace::Value::Int(sent.token)}, {"holder", HolderTerm(sent.holder)}});
    steps.Add("Lease!RequestLease", std::move(args));
  }
  if (commits) pending_.emplace(transaction.operation, Pending{node, request.action, std::move(sent)});
  Write(tag, steps);
}

void NodeLeaseEmitter::Read(const Tag& tag, const std::string& actor) {
  if (writer_.IsReplaced(tag)) return;
  StepList steps(kNodeLeasesSpec);
  steps.Add("AnswerRead", {{"n", NodeTerm(tag.first)}, {"a", ActorTerm(actor)}});
  Write(tag, steps);
}

void NodeLeaseEmitter::Committed(const store::Transaction& transaction) {
  StepList steps(kNodeLeasesSpec);
  const std::string& node = transaction.operation.client;
  const auto process = processes_.find(node);
  if (const auto pending = pending_.extract(transaction.operation); !pending.empty()) {
    AddCommit(steps, pending.mapped());
  } else if (process != processes_.end() && process->second.renewal_id == transaction.operation) {
    AddUpdate(steps.Add("Lease!" + transaction.label, {{"n", NodeTerm(node)}}), Place("sessions", {NodeTerm(node)}),
              SessionTerm(view_.RowAt(machines::SessionKey(node))));
  }
  Write(kStoreTag, steps);
}

void NodeLeaseEmitter::AddCommit(StepList& steps, const Pending& pending) const {
  using Action = machines::MigrationAction;
  const std::string& actor = pending.request.actor;
  const NamedValues place = {{"n", NodeTerm(pending.node)}, {"a", ActorTerm(actor)}};
  switch (pending.action) {
    case Action::kClaimActor:
      ShowLease(steps.Add("Lease!AcquireLease", place), actor);
      return DropRequest(steps, pending.node, pending.request, "done");
    case Action::kWriteState: {
      const machines::ActorStateRow state = machines::DecodeActorState(view_.RowAt(machines::StateKey(actor)));
      const trace::Value token = trace::Value::Int(state.token);
      AddUpdate(steps.Add("Lease!CommitWrite", {place[0], place[1], {"token", token}}),
                Place("writes", {ActorTerm(actor)}),
                trace::Value::Record({{"token", token}, {"version", Count(state.version)}}));
      return DropRequest(steps, pending.node, pending.request, "done");
    }
    case Action::kActivateActor:
    case Action::kActivateTarget: return ShowActivation(steps.Add("Activate", place), pending.node, actor);
    case Action::kDeactivateSource: return ShowActivation(steps.Add("StopSource", place), pending.node, actor);
    case Action::kReleaseActor:
      ShowLease(steps.Add("ReturnLease", place), actor);
      return ShowActivation(steps.last(), pending.node, actor);
    case Action::kMoveOwnership: {
      const machines::LeaseRow lease = StoredLease(view_, actor);
      steps.Add("MoveLease",
                {place[1], {"target", HolderTerm(lease.holder)}, {"incarnation", Count(lease.incarnation)}});
      return ShowLease(steps.last(), actor);
    }
    case Action::kAbortMigration: return ShowLease(steps.Add("AbortMove", {place[1]}), actor);
    default: return;  // it writes the journal only
  }
}

// The node keeps the counter in the lease's row, also while the lease is free.
void NodeLeaseEmitter::ShowLease(trace::Claim& claim, const std::string& actor) const {
  const machines::LeaseRow lease = StoredLease(view_, actor);
  AddUpdate(claim, Place("fencingTokens", {ActorTerm(actor)}), trace::Value::Int(lease.token));
  if (lease.holder.empty()) {
    AddUpdate(claim, Place("leases", {ActorTerm(actor), trace::Value::String("holder")}), HolderTerm(""));
  } else {
    AddUpdate(claim, Place("leases", {ActorTerm(actor)}), LeaseTerm(view_.RowAt(machines::LeaseKey(actor))));
  }
}

void NodeLeaseEmitter::ShowActivation(trace::Claim& claim, const std::string& node, const std::string& actor) const {
  const auto row = machines::DecodeActivation(view_.RowAt(machines::ActivationKey(actor)));
  AddUpdate(claim, Place("activations", {ActorTerm(actor)}), HolderTerm(row ? row->node : ""));
  if (!row) return;
  AddUpdate(claim, Place("nodeBeliefs", {NodeTerm(node), trace::Value::String("tokens"), ActorTerm(actor)}),
            trace::Value::Int(row->token));
}

}  // namespace kelpie::node
