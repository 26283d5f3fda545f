#include "impl/node/node_lease_emit.h"

#include <algorithm>

#include "impl/machines/migration/migration_rows.h"
#include "impl/node/lease_terms.h"

namespace kelpie::node {
namespace {

void DropRequest(StepList& steps, const std::string& node, const machines::LeaseRequest& request, const char* status) {
  steps.Add("DropMessage", {{"n", NodeTerm(node)}, {"request", RequestTerm(node, request, status)}});
}

const store::Compare* CompareOf(const store::Transaction& transaction, const store::Key& key) {
  const auto found = std::find_if(transaction.compares.begin(), transaction.compares.end(),
                                  [&key](const store::Compare& compare) { return compare.key == key; });
  return found == transaction.compares.end() ? nullptr : &*found;
}

}  // namespace

void NodeLeaseEmitter::Write(const Tag& tag, StepList& steps) {
  if (steps.empty()) return;
  if (std::exchange(clock_ms_, view_.TrueMs()) != view_.TrueMs()) {
    trace::Claim clock = ClockClaim(writer_, view_, nodes_);
    clock.spec = kLeaseSpec;
    writer_.Step(kWorldTag, std::move(clock));
  }
  steps.Write(writer_, tag);
}

machines::LeaseRequest NodeLeaseEmitter::RequestOf(const std::string& node, machines::RequestKind kind,
                                                   const std::string& actor) {
  const Process& process = processes_[node];
  const auto token = process.tokens.find(actor);
  return {.kind = kind,
          .incarnation = process.incarnation,
          .sent_at_ms = view_.NodeClock(node) / 1000,
          .actor = actor,
          .token = token == process.tokens.end() ? 0 : token->second};
}

void NodeLeaseEmitter::Request(const Tag& tag, const machines::MembershipRequest& request,
                               const store::Transaction& transaction, bool commits) {
  const bool opens = request.action == machines::MembershipAction::kOpenSession;
  if (!commits || (!opens && request.action != machines::MembershipAction::kRenewSession)) return;
  const std::string& node = tag.first;
  const NamedValues of_node = {{"n", NodeTerm(node)}};
  Process& process = processes_[node];
  StepList steps(kLeaseSpec);
  if (process.renewal) DropRequest(steps, node, *process.renewal, "done");
  if (opens && process.incarnation != 0) {
    steps.Add("NodeCrash", of_node);
    steps.Add("NodeRestart", of_node);
  }
  if (opens) process = {.incarnation = process.incarnation + 1};
  const store::Compare* read = CompareOf(transaction, machines::SessionKey(node));
  process.renewal = RequestOf(node, machines::RequestKind::kSession, "");
  process.renewal->version = read == nullptr ? 0 : static_cast<std::int64_t>(read->version);
  process.renewal_id = transaction.operation;
  steps.Add("RequestSession", {of_node.front(), {"version", trace::Value::Int(process.renewal->version)}});
  Write(writer_.IsReplaced(tag) ? kWorldTag : tag, steps);
}

void NodeLeaseEmitter::Committed(const store::Transaction& transaction) {
  const std::string& node = transaction.operation.client;
  const auto process = processes_.find(node);
  if (process == processes_.end() || process->second.renewal_id != transaction.operation) return;
  StepList steps(kLeaseSpec);
  AddUpdate(steps.Add(transaction.label.c_str(), {{"n", NodeTerm(node)}}), Place("sessions", {NodeTerm(node)}),
            SessionTerm(view_.RowAt(machines::SessionKey(node))));
  Write(kStoreTag, steps);
}

void NodeLeaseEmitter::Fact(const Tag& tag, const machines::MembershipFact& fact) {
  if (writer_.IsReplaced(tag)) return;
  const trace::Value node = NodeTerm(tag.first);
  StepList steps(kLeaseSpec);
  if (fact.kind == machines::MembershipFactKind::kObserveSession) {
    const trace::Value peer = NodeTerm(fact.peer);
    AddUpdate(steps.Add("ObserveSession", {{"n", node}, {"m", peer}, {"version", Count(fact.version)}}),
              Place("observed", {node, peer, trace::Value::String("at")}), trace::Value::Int(fact.reading_ms));
  } else if (fact.kind == machines::MembershipFactKind::kLearnSession) {
    Process& process = processes_[tag.first];
    if (view_.NodeClock(tag.first) / 1000 >= process.deadline_ms) process.tokens.clear();
    process.deadline_ms = fact.reading_ms;
    process.renewal.reset();
    AddUpdate(steps.Add("LearnSession", {{"n", node}}), Place("nodeBeliefs", {node, trace::Value::String("deadline")}),
              trace::Value::Int(fact.reading_ms));
  }
  Write(tag, steps);
}

void NodeLeaseEmitter::Request(const Tag& tag, const machines::MigrationRequest& request,
                               const store::Transaction& transaction, bool commits) {
  using machines::MigrationAction;
  if (writer_.IsReplaced(tag) || (!commits && request.action != MigrationAction::kWriteState)) return;
  const std::string& node = tag.first;
  const std::string& actor = request.actor;
  const std::string holder = leases_[actor].holder;
  StepList steps(kLeaseSpec);
  switch (request.action) {
    case MigrationAction::kClaimActor:
    case MigrationAction::kActivateActor:
    case MigrationAction::kActivateTarget: {
      const bool has_waited = !holder.empty() && CompareOf(transaction, machines::SessionKey(holder)) != nullptr;
      Acquire(steps, node, actor, has_waited ? holder : "");
      break;
    }
    case MigrationAction::kDeactivateSource:
    case MigrationAction::kReleaseActor:
      if (holder == node) Release(steps, node, actor);
      break;
    case MigrationAction::kWriteState:
      Serve(steps, node, actor, commits && !transaction.writes.empty() ? &transaction.writes.front() : nullptr);
      break;
    default: break;
  }
  Write(tag, steps);
}

void NodeLeaseEmitter::Read(const Tag& tag, const std::string& actor) {
  if (writer_.IsReplaced(tag)) return;
  StepList steps(kLeaseSpec);
  Serve(steps, tag.first, actor, nullptr);
  Write(tag, steps);
}

void NodeLeaseEmitter::Acquire(StepList& steps, const std::string& node, const std::string& actor,
                               const std::string& waited_for) {
  Lease& lease = leases_[actor];
  if (!processes_[node].tokens.emplace(actor, lease.token + 1).second) return;
  const NamedValues place = {{"n", NodeTerm(node)}, {"a", ActorTerm(actor)}};
  steps.Add("RequestLease", {place[0],
                             place[1],
                             {"token", trace::Value::Int(lease.token)},
                             {"holder", NodeTerm(waited_for.empty() ? kNoHolder : waited_for)}});
  steps.Add("AcquireLease", place);
  steps.Add("LearnLease", place);
  lease = {node, lease.token + 1};
}

// Only who believes in a lease can release it in KelpieLease, so a node that had lost its belief acquires it first.
void NodeLeaseEmitter::Release(StepList& steps, const std::string& node, const std::string& actor) {
  Acquire(steps, node, actor, "");
  const NamedValues place = {{"n", NodeTerm(node)}, {"a", ActorTerm(actor)}};
  steps.Add("RequestRelease", place);
  steps.Add("ReleaseLease", place);
  DropRequest(steps, node, RequestOf(node, machines::RequestKind::kRelease, actor), "done");
  processes_[node].tokens.erase(actor);
  leases_[actor].holder.clear();
}

void NodeLeaseEmitter::Serve(StepList& steps, const std::string& node, const std::string& actor,
                             const store::Write* state) {
  const machines::LeaseRequest request = RequestOf(node, machines::RequestKind::kWrite, actor);
  const NamedValues place = {{"n", NodeTerm(node)}, {"a", ActorTerm(actor)}};
  steps.Add("RequestWrite", place);
  if (state != nullptr) {
    AddUpdate(steps.Add("CommitWrite", {place[0], place[1], {"token", trace::Value::Int(request.token)}}),
              Place("writes", {ActorTerm(actor), trace::Value::String("version")}),
              Count(machines::DecodeActorState({.value = state->value}).version));
  }
  DropRequest(steps, node, request, state == nullptr ? "sent" : "done");
}

}  // namespace kelpie::node
